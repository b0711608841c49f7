/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The command line of qarb-witness. */
#include <errno.h>
#include <fcntl.h>
#include <string.h>

#include "wire/exportname.h"
#include "witness/options.h"
#include "witness/statedir.h"

enum { MAIN_PORT = 10809 };

static const char main_help[] =
	"Usage: qarb-witness [-f] [OPTION]...\n"
	"       qarb-witness list [--state=DIRECTORY]\n"
	"       qarb-witness status [--state=DIRECTORY] [--output-as=text|json|prometheus]\n"
	"       qarb-witness remove [--force] [--state=DIRECTORY] CLUSTER\n"
	"Serve quorum disks from a third machine, for clusters without shared storage.\n"
	"\n"
	"  -f, --foreground       stay in the foreground, log to standard error\n"
	"      --state=DIRECTORY  where the disks and keys are (default " WITNESS_STATE ")\n"
	"      --listen=ADDRESS   listen on this IP address only; may be given up to 8 times\n"
	"      --port=N           port (default 10809)\n"
	"      --clusters=N       how many clusters may have a disk here (default 256)\n"
	"      --tls=on|off       off: no encryption and no authentication\n"
	"      --force            remove the disk even if nodes are connected\n"
	"      --output-as=FORM   for status: text, json or prometheus\n"
	"  -V, --version          print the version and exit\n"
	"  -h, --help             print this and exit\n"
	"\n"
	"list shows the disks, status shows the connections, remove deletes a cluster's disk.\n"
	"\n"
	"Exit status: 0 done, 1 failed or not running, 2 usage, 4 refused because unsafe,\n"
	"5 not permitted.\n";

/* in: word, the arguments that are not options. returns: the exit code. */
static int run_command(const struct witness_options *c, int words, char **word)
{
	bool is_remove = words != 0 && strcmp(word[0], "remove") == 0;
	int dir;

	if (c->form != FORM_TEXT && (words == 0 || strcmp(word[0], "status") != 0))
		return command_refuse(COMMAND_USAGE, "--output-as is only for the command status");
	if (words == 0)
		return serve_run(c);
	if (is_remove && words != 2)
		return command_refuse(COMMAND_USAGE, "remove needs exactly one cluster name");
	if (is_remove && !exportname_cluster_allowed(word[1]))
		return command_refuse(COMMAND_USAGE, "'%s' is not a valid cluster name", word[1]);
	if (!is_remove && words > 1)
		return command_refuse(COMMAND_USAGE, "unexpected argument '%s'", word[1]);
	if (!is_remove && strcmp(word[0], "list") != 0 && strcmp(word[0], "status") != 0)
		return command_refuse(COMMAND_USAGE,
				      "unknown command '%s': must be one of list, status, remove",
				      word[0]);
	/* The directory stays open until the program exits. */
	dir = open(c->state, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
	/* systemd creates it at the first start. Monitoring needs an answer before that too. */
	if (dir < 0 && (errno != ENOENT || c->form == FORM_TEXT))
		return commands_refuse_state(c, errno);
	if (is_remove)
		return commands_remove(c, dir, word[1]);
	return strcmp(word[0], "list") == 0 ? commands_list(c, dir) : commands_status(c, dir);
}

int main(int argc, char **argv)
{
	struct witness_options o = { .state = WITNESS_STATE,
				     .port = MAIN_PORT,
				     .clusters = STATEDIR_CLUSTERS_DEFAULT,
				     .tls = true };
	const char *tls = "on";
	bool version = false;
	const struct command_option options[] = {
		{ "foreground", 'f', .flag = &o.foreground },
		{ "state", 0, .text = &o.state },
		{ "listen", 0, .list = &o.listen, .most = WITNESS_LISTEN_MAX },
		{ "port", 0, .number = &o.port, .least = 1, .most = 65535 },
		{ "clusters", 0, .number = &o.clusters, .least = 1, .most = STATEDIR_CLUSTERS_MAX },
		{ "tls", 0, .text = &tls },
		{ "force", 0, .flag = &o.force },
		{ "output-as", 0, .form = &o.form, .allowed = "text, json or prometheus" },
		{ "version", 'V', .flag = &version },
		{ 0 },
	};
	const struct command_line line = { "", main_help, options, 0, 2, NULL };
	int exit_code;

	command_program = "qarb-witness";
	exit_code = command_read(&line, &argc, &argv);
	if (exit_code != COMMAND_GO_ON)
		return command_end(exit_code);
	o.tls = strcmp(tls, "on") == 0;
	if (!o.tls && strcmp(tls, "off") != 0)
		return command_refuse(COMMAND_USAGE, "--tls=%s: must be on or off", tls);
	if (version)
		(void)printf("qarb-witness %s\n", QARB_VERSION);
	return command_end(version ? COMMAND_DONE : run_command(&o, argc, argv));
}
