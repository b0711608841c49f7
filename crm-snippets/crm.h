/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The commands of qarb-crm, and what they share. */
#ifndef QARB_CRM_CRM_H
#define QARB_CRM_CRM_H

#include <stdbool.h>

#include <libxml/parser.h>

#include "cli/command.h"
#include "crm-snippets/cluster_config.h"
#include "crm-snippets/text.h"

/* Additional exit codes of "qarb-crm check". */
enum { CRM_FOUND_WARNING = 6, CRM_FOUND_ERROR = 7 };

/* Parser options. libxml2 stays quiet, because we report a parse error in one line. */
enum {
	CRM_XML = XML_PARSE_NOBLANKS | XML_PARSE_NONET | XML_PARSE_HUGE | XML_PARSE_NOERROR |
		  XML_PARSE_NOWARNING
};

int check_main(int argc, char **argv);
int generate_main(int argc, char **argv);
int failback_main(int argc, char **argv);

/* Print one line on standard error, after the program's name. */
void crm_message(const char *format, ...) __attribute__((format(printf, 1, 2)));
/* Print a line like crm_message(), remove the temporary files and exit. */
_Noreturn void crm_quit(int code, const char *message);
#define crm_end(code, ...) crm_quit(code, text_make(__VA_ARGS__))
/* Begin to catch signals, and read the CIB and corosync.conf. Exits on an error, or if a name
 * cannot be used in a command.
 * in: cib, NULL for the live CIB; config, NULL for the default; newest, upgrade the CIB to the
 * newest schema.
 * returns: the configuration. Its corosync is NULL if the default is missing. */
struct cluster_config *crm_open(const char *cib, const char *config, bool newest);

/* ---- schema.c ---- */

/* The schema's name; "none" if the CIB names none. */
const char *schema_name(const xmlNode *cib);
/* Does the schema have the role Promoted? Before pacemaker-3.7 it is called Master. */
bool schema_has_promoted(const xmlNode *cib);
/* Upgrade a CIB to the newest major schema version, as Pacemaker does when it loads one. Exits if
 * the CIB is not valid. in, out: cib, the root element; its document may be replaced. */
void schema_upgrade(xmlNode **cib);

#endif
