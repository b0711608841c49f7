/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Helpers for the commands of qarbctl: parsing arguments, reading the configuration, and querying
 * the daemon. A function that returns no exit code prints its error and ends the program.
 */
#ifndef QARBCTL_SHARED_CTL_H
#define QARBCTL_SHARED_CTL_H

#include <time.h>

#include "cli/field.h"
#include "cli/text.h"
#include "config/config.h"
#include "wire/ipcwire.h"

#define CTL_CONFIG "/etc/corosync/corosync.conf"

/* End the program unless exit_code is COMMAND_DONE. The reason must have been printed. */
void ctl_require(int exit_code);
/* Like command_read(). It returns only if the command is to go on. */
void ctl_parse(const struct command_line *c, int *argc, char ***argv);
/* Parse a command line whose only option is --output-as. */
enum command_form ctl_parse_form(const char *name, const char *help, const char *forms, int argc,
				 char **argv);

/* End the program unless a file was read. in: rc and error, as from corosync_conf_read(). */
void ctl_require_file(enum rc rc, const char *error);
/* returns: the text of a file, or with nullptr of standard input, until the next file is read. */
const char *ctl_load(const char *path, size_t *size);
/* Find the keys in a text.  in: name, for the message. */
void ctl_scan(const char *name, const char *text, size_t size, struct config_items *items);
/* Both of the above, for a configuration file.  in: path, or nullptr for CTL_CONFIG. */
const char *ctl_read(const char *path, struct config_items *items);
/* returns: as text_make(), the path of a file with this text that ends with this process. */
char *ctl_memory_file(const char *text);
/* The same file as a descriptor, for the caller to close. Its offset is at the end. */
int ctl_memory_fd(const char *text);
/* Validate the keys, or those of a file. Every problem is printed. */
void ctl_validate(const struct config_items *items, struct config *c);
void ctl_config(const char *path, struct config *c);

/* Find a node by its name or id. A name may be a number, so a word can match two nodes. That is an
 * error, whose message is put between `before` and `after`.
 * returns: the node's index, or the node count if no node matches. */
uint32_t ctl_find_node(const struct config *c, const char *word, const char *before,
		       const char *after);

/* returns: YYYY-MM-DD HH:MM:SS, as text_make(). */
const char *ctl_local_time(time_t at);

struct ctl_reply {
	int exit_code;
	bool other_version;		 /* the daemon and this program have no version in common */
	bool waits;			 /* the daemon runs, but has nothing to report yet */
	char message[IPCWIRE_TEXT_SIZE]; /* unless exit_code is COMMAND_DONE */
};

/* Like ctl_ask(), but prints nothing. */
struct ctl_reply ctl_try(const struct ipc_request *q, struct ipc_response *r);
/* Send a request to the daemon.
 * out: r, valid only with COMMAND_DONE.
 * returns: COMMAND_DONE, or the exit code; the reason was printed. */
int ctl_ask(const struct ipc_request *q, struct ipc_response *r);
/* Like ctl_ask(), but returns COMMAND_NOT_RUNNING without a message if the daemon is not running or
 * has no configuration yet. */
int ctl_ask_running(const struct ipc_request *q, struct ipc_response *r);
/* Like ctl_ask(), for a command that needs the answer, which is valid until the next call. */
const struct ipc_response *ctl_answer(const struct ipc_request *q);

/* End a rest, and wait until the status is that of new heartbeats. Monitoring must not call this,
 * or the cluster would never rest. */
void ctl_wake(void);

/* returns: the id of the daemon's node with this name or id. */
uint32_t ctl_find_node_id(const struct ipc_status *s, const char *word);

/* The commands. in: argv[0], the command's name. returns: the exit code. */
#define COMMAND_GROUP(heading)
#define COMMAND(name, help) int name##_main(int argc, char **argv);
#include "qarbctl/commands.def"
int rehearse_main(int argc, char **argv);     /* internal: within the copy of a unit */
int standin_main(int argc, char **argv);      /* internal: the unit corosync-qdevice */
int unit_hook_main(int argc, char **argv);    /* internal: the unit qarbd */
int own_problems_main(int argc, char **argv); /* internal: for the fence bridge */
int step_main(int argc, char **argv);	      /* internal: one task of a change */

#endif
