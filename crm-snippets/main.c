/* SPDX-License-Identifier: GPL-2.0-or-later */
/* qarb-crm: keeps Pacemaker's constraints consistent with the quorum arbiter. */
#include <stdbool.h> /* the header of Pacemaker 2.0 lacks it */

#include <crm/common/logging.h>

#include "crm-snippets/crm.h"

static const char main_help[] =
	"Usage: qarb-crm COMMAND [OPTION]...\n"
	"       qarb-crm help [COMMAND]\n"
	"Keep Pacemaker's constraints consistent with the quorum arbiter.\n"
	"\n"
	"  check     find conflicts between the CIB and the arbiter\n"
	"  generate  generate a resource's constraints from tie_breaker in corosync.conf\n"
	"  failback  check a node, move a resource to it and wait\n"
	"  drain     move all services off a node, so that it may reboot\n"
	"  forget    make Pacemaker forget a node that has left the cluster\n"
	"\n"
	"  -V, --version  print the version and exit\n"
	"  -h, --help     print this and exit; 'qarb-crm help COMMAND' shows more\n"
	"\n"
	"Exit status: 0 done, 1 failed, 2 usage, 3 cluster not running, 4 refused because unsafe,\n"
	"5 not permitted; check: 6 warnings, 7 errors.\n";

static const struct command_choice main_commands[] = {
	{ "check", check_main }, { "generate", generate_main }, { "failback", failback_main },
	{ "drain", drain_main }, { "forget", forget_main },	{ nullptr, nullptr },
};

int main(int argc, char **argv)
{
	int code;

	command_program = "qarb-crm";
	/* Make libcrmcommon log only errors. */
	(void)crm_log_init("qarb-crm", LOG_ERR, FALSE, FALSE, 0, nullptr, TRUE);
	code = command_choose(main_commands, "", main_help, argc, argv);
	return command_end(code);
}
