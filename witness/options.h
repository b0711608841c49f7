/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The options and commands of qarb-witness. */
#ifndef QARB_WITNESS_OPTIONS_H
#define QARB_WITNESS_OPTIONS_H

#include "cli/command.h"
#include "witness/server/control_socket.h"

#define WITNESS_STATE "/var/lib/qarb-witness"

enum { WITNESS_PORT = 10809, WITNESS_LISTEN_MAX = 8 };

struct witness_options {
	const char *state;
	const char *from; /* of add: the file with the key, or nullptr */
	const char *keys;
	bool own_keys; /* --keys was not given, so the keys are in the state directory */
	bool of_unit;  /* both directories are those of the systemd unit */
	struct command_list listen; /* addresses; none: all */
	uint64_t port;
	uint64_t clusters;
	bool foreground;
	int tls; /* 0: off */
	bool force;
	bool old;
	enum command_form form; /* of status */
};

/* Serve in this process, or in a child in the background.
 * in: dir, the open state directory, here and below.
 * returns: the exit code, if the service does not start. It may also exit. */
int serve_run(const struct witness_options *c, int dir);

struct server_config;
/* Add the listening sockets to the server, or exit. */
void listen_all(const struct witness_options *c, struct server_config *server);

/* Create keys.psk, or exit. */
void keys_generate_shared(const struct witness_options *c, int dir);

/* The commands add, rotate, revoke and remove. They may exit. returns: the exit code. */
int keys_add(const struct witness_options *c, int dir, const char *cluster);
int keys_rotate(const struct witness_options *c, int dir, const char *cluster);
int keys_revoke(const struct witness_options *c, int dir, const char *cluster);
int keys_remove(const struct witness_options *c, int dir, const char *cluster);

/* The commands export and import. They may exit. returns: the exit code. */
int move_export(const struct witness_options *c, int dir, const char *file);
int move_import(const struct witness_options *c, int dir, const char *file);

/* The commands list and status.
 * in: dir, the open state directory. For status it may be -1: the directory does not exist.
 * returns: the exit code. */
int commands_list(const struct witness_options *c, int dir);
int commands_status(const struct witness_options *c, int dir);
int commands_status_of(const struct witness_options *c, int dir, const char *cluster);

struct store;
/* Load a disk as the service would. journal_open() must have been called.
 * out: store, whose disk the caller unloads; kind, the words that go before the result in a list,
 * may be nullptr.  returns: why the disk is of no use, or nullptr. */
const char *commands_load_disk(struct store *store, int dir, const char *cluster,
			       const char **kind);

/* Report an errno of the state directory. returns: the exit code. */
int commands_refuse_state(const struct witness_options *c, int error);

/* A cluster that has a disk here. */
struct status_cluster {
	char name[NAME_SIZE];
	uint32_t nodes; /* that are connected */
};

/* What `qarb-witness status` shows. */
struct status {
	const char *directory;
	struct control_socket service;
	bool space_known;
	uint64_t free_bytes;
	uint32_t count;
	struct status_cluster *cluster;
};

enum status_verdict { STATUS_SERVED = 0, STATUS_FAILING, STATUS_SILENT, STATUS_STOPPED };

enum status_verdict status_judge(const struct status *s);
void status_print_json(const struct status *s);
void status_print_metrics(const struct status *s);

#endif
