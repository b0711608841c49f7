/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The options that the systemd unit gives the service: $OPTIONS from its EnvironmentFile. */
#ifndef QARB_WITNESS_UNIT_OPTIONS_H
#define QARB_WITNESS_UNIT_OPTIONS_H

#include "sys/envfile.h"

enum { UNIT_OPTIONS_MAX = 64 };

struct unit_options {
	/* As for main(). argv[0] is empty. */
	int argc;
	char *argv[UNIT_OPTIONS_MAX + 2];
	char words[ENVFILE_SIZE];
};

/* returns: 0 or an errno. EFBIG: the file is too long. E2BIG: it has too many options. */
int unit_options_read(const char *path, struct unit_options *u);

#endif
