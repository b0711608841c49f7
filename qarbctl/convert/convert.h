/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Translates the configuration of another quorum device into that of qarb. */
#ifndef QARBCTL_CONVERT_CONVERT_H
#define QARBCTL_CONVERT_CONVERT_H

#include "model/config_key.h"
#include "qarbctl/node/conf.h"
#include "qarbctl/shared/ctl.h"

#define CONVERT_SEARCH_NOTE                                                                        \
	"heuristic %s: by default corosync-qdevice does not search for a program, so this check "  \
	"may always have failed. qarbd searches for it."

enum { CONVERT_NOTE_SIZE = TEXT_SENTENCE_SIZE };

/* A note on the choice of the algorithm begins like this. */
#define CONVERT_ALGORITHM_NOTE "algorithm: "

/* The result of a conversion. */
struct convert {
	struct policy totem; /* its token and consensus */
	uint32_t votes;	     /* of the device; 0: left out */
	struct conf *file;   /* receives the keys */
	struct heuristics heuristics;
};

/* Write the device with its times, its votes and its checks. */
void convert_finish(struct convert *c);
/* Print a comment, or add it to convert_notes if that is set. */
extern struct config_problems *convert_notes;
[[gnu::format(printf, 1, 2)]]
void convert_note(const char *format, ...);
/* Add a check from a line for /bin/sh, as qdiskd ran it. returns: the check, with default score and
 * times; nullptr: it is left out, and a note explains why. */
struct check_config *convert_shell_check(struct convert *c, const char *program);
/* Add a check from a command that corosync-qdevice split into words and ran without a shell. */
struct check_config *convert_exec_check(struct convert *c, const char *name, const char *command);
/* returns: how long a ping check may take according to its options, or 0 for other checks. */
uint32_t convert_run_ms(const struct check_config *k);

/* Read a cluster.conf with <quorumd>, or a corosync.conf with `model: net`. Any other text ends the
 * program.  in: path, for the message.  out: c. */
void convert_qdisk(const char *path, const char *text, size_t size, struct convert *c);
void convert_qdevice(const char *path, const char *text, size_t size, struct convert *c);
/* Take the token and the votes of a corosync.conf, and the algorithm and checks of its device. */
void convert_corosync(const struct config_items *items, struct convert *c);

#endif
