/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The options -S that the unit of corosync-qdevice gives to that program. Only those about
 * certificates apply to qarbd; qarb.conf(5) has the reasons.
 */
#ifndef QARB_ARBITER_QNETD_QDEVICE_OPTIONS_H
#define QARB_ARBITER_QNETD_QDEVICE_OPTIONS_H

#include <stddef.h>

#include "sys/envfile.h"

enum { QDEVICE_OPTION_SIZE = 256, QDEVICE_OPTIONS_FILE_SIZE = ENVFILE_SIZE };

struct qdevice_options {
	char nssdb_dir[QDEVICE_OPTION_SIZE];   /* has no single quote */
	char nickname[QDEVICE_OPTION_SIZE];    /* of this node's certificate */
	char server_name[QDEVICE_OPTION_SIZE]; /* in the server's certificate */
};

/* in: text, of an EnvironmentFile of systemd, shorter than QDEVICE_OPTIONS_FILE_SIZE.
 * out: o, with defaults for what is not given.  returns: nullptr, or what is wrong. */
const char *qdevice_options_parse(const char *text, struct qdevice_options *o);
/* Read this node's file, which may be missing.  out: why, if it fails. */
bool qdevice_options_load(struct qdevice_options *o, char *why, size_t size);

#endif
