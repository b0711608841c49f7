/* SPDX-License-Identifier: GPL-2.0-or-later */
/* crm-snippets: qarb-crm, its commands and what they share. */
#ifndef QARB_CRM_CRM_H
#define QARB_CRM_CRM_H

#include <stdbool.h>

#include <libxml/parser.h>

#include "cli/command.h"
#include "crm-snippets/cluster_config.h"

/* Exit codes of check, beside those of all programs. */
enum { CRM_FOUND_WARNING = 6, CRM_FOUND_ERROR = 7 };

/* How XML is read: what is wrong with it we say in one line. */
enum {
	CRM_XML = XML_PARSE_NOBLANKS | XML_PARSE_NONET | XML_PARSE_HUGE | XML_PARSE_NOERROR |
		  XML_PARSE_NOWARNING
};

struct crm_input {
	const char *cib; /* NULL: the live one */
	const char *config;
};

/* The options that all commands have; in: a struct crm_input. */
#define CRM_OPTIONS(in)                                                                            \
	{ .name = "cib", .text = &(in).cib },                                                      \
	{                                                                                          \
		.name = "config", .text = &(in).config                                             \
	}

int check_main(int argc, char **argv);
int generate_main(int argc, char **argv);
int failback_main(int argc, char **argv);

/* One line on stderr, with the program's name. */
void crm_message(const char *format, ...) __attribute__((format(printf, 1, 2)));
/* The same, and the end of the program: nothing of it stays, and nothing has been changed. */
_Noreturn void crm_end(int code, const char *format, ...) __attribute__((format(printf, 2, 3)));
/* Read CIB and corosync.conf, and take the facts; ends the program where that cannot be, and where
 * a name is in them that no command could contain.  in: newest, bring the CIB into the form of the
 * newest schema.  out: cfg, to be given to cluster_free(); cfg->corosync is NULL where the default
 * file does not exist and none was named. */
void crm_open(const struct crm_input *in, bool newest, struct cluster_config *cfg);

#endif
