/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The command line of qarb-witness. */
#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/util.h"
#include "sys/child.h"
#include "wire/witness/exportname.h"
#include "witness/options.h"
#include "witness/storage/statedir.h"
#include "witness/unit_options.h"

enum { MAIN_SYSTEMD_MS = 30000 };

static const char main_help[] =
	"Usage: qarb-witness [-f] [OPTION]...\n"
	"       qarb-witness list [--state=DIRECTORY]\n"
	"       qarb-witness status [--state=DIRECTORY] [--output-as=text|json|prometheus]\n"
	"       qarb-witness status [--state=DIRECTORY] CLUSTER\n"
	"       qarb-witness add [--from=FILE] [--state=DIRECTORY] [--keys=DIRECTORY] CLUSTER\n"
	"       qarb-witness rotate [--state=DIRECTORY] [--keys=DIRECTORY] CLUSTER\n"
	"       qarb-witness revoke [--old] [--force] [--state=DIRECTORY] [--keys=DIRECTORY] "
	"CLUSTER\n"
	"       qarb-witness remove [--force] [--state=DIRECTORY] [--keys=DIRECTORY] CLUSTER\n"
	"       qarb-witness export|import [--force] [--state=DIRECTORY] [--keys=DIRECTORY] FILE\n"
	"Serve quorum disks from a third machine, for clusters without shared storage.\n"
	"\n"
	"  -f, --foreground       stay in the foreground, log to standard error\n"
	"      --state=DIRECTORY  where the disks are (default " WITNESS_STATE ")\n"
	"      --keys=DIRECTORY   where the keys are (default: tls in the state directory)\n"
	"      --listen=ADDRESS   listen on this IP address only; may be given up to 8 times\n"
	"      --port=N           port (default 10809)\n"
	"      --clusters=N       how many clusters may have a disk here (default 256)\n"
	"      --tls=on|off       off: no encryption and no authentication\n"
	"      --from=FILE        add the key that the nodes have; -: standard input\n"
	"      --old              revoke only the previous key, after add or rotate\n"
	"      --force            go ahead although the command has refused as unsafe\n"
	"      --output-as=FORM   for status: text, json or prometheus\n"
	"  -V, --version          print the version and exit\n"
	"  -h, --help             print this and exit\n"
	"\n"
	"list shows the disks, and remove deletes a cluster's disk.\n"
	"status shows the service, or who has the vote in one cluster.\n"
	"add makes a key that opens only this cluster's disk, rotate makes its next key,\n"
	"and revoke ends its keys.\n"
	"export moves a stopped witness into a file, and import takes it from there.\n"
	"Without --state, the commands take the service's options from\n"
	"/etc/default/qarb-witness or /etc/sysconfig/qarb-witness.\n"
	"\n"
	"Exit status: 0 done, 1 failed or not running, 2 usage, 4 refused because unsafe,\n"
	"5 not permitted.\n";

static const struct main_command {
	const char *name;
	int (*run)(const struct witness_options *c, int dir);
	int (*run_for)(const struct witness_options *c, int dir, const char *argument);
	bool takes_file; /* its argument is not a cluster */
} main_commands[] = {
	{ "list", .run = commands_list },
	{ "status", .run = commands_status, .run_for = commands_status_of },
	{ "add", .run_for = keys_add },
	{ "rotate", .run_for = keys_rotate },
	{ "revoke", .run_for = keys_revoke },
	{ "remove", .run_for = keys_remove },
	{ "export", .run_for = move_export, .takes_file = true },
	{ "import", .run_for = move_import, .takes_file = true },
};

/* Let systemd make the directory, with the settings of the unit. It would have to move any other
 * directory to /var/lib/private, which the SELinux policy of RHEL forbids. The service itself must
 * not start before an import. The caller notices a failure when it opens the directory. */
static void make_default_state(void)
{
	static const char *const argv[] = { "systemd-run",
					    "--collect",
					    "--property=Type=oneshot",
					    "--property=DynamicUser=yes",
					    "--property=User=qarb-witness",
					    "--property=StateDirectory=qarb-witness",
					    "--property=StateDirectoryMode=0700",
					    "true",
					    nullptr };
	const struct child_options options = { .timeout_ms = MAIN_SYSTEMD_MS };
	char *output = nullptr;

	if (access(WITNESS_STATE, F_OK) == 0)
		return;
	if (geteuid() == 0 && access("/run/systemd/system", F_OK) == 0 &&
	    child_run(argv, &options, &output) != 0)
		command_warn("systemd-run could not make " WITNESS_STATE
			     ", so SELinux may keep the service from starting");
	free(output);
	(void)mkdir(WITNESS_STATE, 0700);
}

/* in: word, the arguments that are not options. returns: the exit code. */
static int run_command(const struct witness_options *c, int words, char **word)
{
	struct main_command command = { "", .run = words == 0 ? serve_run : nullptr };
	int dir;

	for (size_t i = 0; words != 0 && i < ARRAY_SIZE(main_commands); i++) {
		if (strcmp(word[0], main_commands[i].name) == 0)
			command = main_commands[i];
	}
	if (command.run == nullptr && command.run_for == nullptr)
		return command_refuse(COMMAND_USAGE,
				      "unknown command '%s': must be one of list, status, add, "
				      "rotate, revoke, remove, export, import",
				      word[0]);
	if (command.run_for != nullptr && words == 2)
		command.run = nullptr;
	if (command.run != nullptr && words > 1)
		return command_refuse(COMMAND_USAGE, "unexpected argument '%s'", word[1]);
	if (command.run == nullptr && words != 2)
		return command_refuse(COMMAND_USAGE, "%s needs exactly one %s", word[0],
				      command.takes_file ? "file" : "cluster name");
	if (command.run == nullptr && !command.takes_file && !exportname_cluster_allowed(word[1]))
		return command_refuse(
			COMMAND_USAGE,
			"'%s' is not a valid cluster name: it must have up to 63 letters, digits, "
			"dots, underscores and dashes, and begin with a letter or digit",
			word[1]);
	if (c->form != FORM_TEXT && command.run != commands_status)
		return command_refuse(
			COMMAND_USAGE,
			"--output-as is only for the command status, without a cluster");
	if (c->old && command.run_for != keys_revoke)
		return command_refuse(COMMAND_USAGE, "--old is only for the command revoke");
	if (c->from != nullptr && command.run_for != keys_add)
		return command_refuse(COMMAND_USAGE, "--from is only for the command add");
	if ((command.run_for == keys_add || command.run_for == move_import) &&
	    strcmp(c->state, WITNESS_STATE) == 0)
		make_default_state();
	/* The directory stays open until the program exits. Monitoring needs an answer even before
	 * the directory exists. */
	dir = open(c->state, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
	if (dir < 0 && (errno != ENOENT || c->form == FORM_TEXT))
		return commands_refuse_state(c, errno);
	return command.run != nullptr ? command.run(c, dir) : command.run_for(c, dir, word[1]);
}

/* Options that are not given keep their values.  in: most, the number of arguments.
 * returns: as command_read(). */
static int read_options(struct witness_options *o, int most, int *argc, char ***argv)
{
	static const char *const off_on[] = { "off", "on", nullptr };
	const struct command_option options[] = {
		{ "foreground", 'f', .flag = &o->foreground },
		{ "state", 0, .text = &o->state },
		{ "keys", 0, .text = &o->keys },
		{ "listen", 0, .list = &o->listen, .most = WITNESS_LISTEN_MAX },
		{ "port", 0, .number = &o->port, .least = 1, .most = 65535 },
		{ "clusters", 0, .number = &o->clusters, .least = 1,
		  .most = STATEDIR_CLUSTERS_MAX },
		{ "tls", 0, .word = &o->tls, .words = off_on, .allowed = "on or off" },
		{ "from", 0, .text = &o->from },
		{ "old", 0, .flag = &o->old },
		{ "force", 0, .flag = &o->force },
		{ "output-as", 0, .form = &o->form, .allowed = "text, json or prometheus" },
		{ "version", 'V', .flag = &command_version_wanted },
		{ 0 },
	};
	const struct command_line line = { "", main_help, options, 0, most, nullptr };

	return command_read(&line, argc, argv);
}

static const struct witness_options main_defaults = { .port = WITNESS_PORT,
						      .clusters = STATEDIR_CLUSTERS_DEFAULT,
						      .tls = true };

/* out: o, the options with which systemd starts the service.  returns: as command_read(). */
static int read_unit(struct witness_options *o)
{
	static const char *const files[] = { "/etc/default/qarb-witness",
					     "/etc/sysconfig/qarb-witness" };
	static struct unit_options unit;
	char **argv = unit.argv;
	int error = ENOENT;
	int exit_code = COMMAND_GO_ON;

	*o = main_defaults;
	for (size_t i = 0; i < ARRAY_SIZE(files) && error == ENOENT; i++) {
		command_source = files[i];
		error = unit_options_read(files[i], &unit);
	}
	if (error == 0)
		exit_code = read_options(o, 0, &unit.argc, &argv);
	else if (error != ENOENT)
		exit_code = command_refuse(error == EACCES ? COMMAND_NOT_PERMITTED : COMMAND_FAILED,
					   "%s (with --state, this file is not read)",
					   strerror(error));
	command_source = nullptr;
	return exit_code;
}

/* A command without --state is about the service of the systemd unit, so it begins with the
 * options of that.  returns: as command_read(). */
static int read_command_line(struct witness_options *o, int *argc, char ***argv)
{
	struct witness_options unit;
	char **words = *argv;
	int count = *argc;
	int exit_code;

	*o = main_defaults;
	exit_code = read_options(o, 2, argc, argv);
	if (exit_code != COMMAND_GO_ON || *argc == 0 || o->state != nullptr)
		return exit_code;
	exit_code = read_unit(&unit);
	if (exit_code != COMMAND_GO_ON)
		return exit_code;
	*o = (struct witness_options){ .state = unit.state,
				       .keys = unit.keys,
				       .port = unit.port,
				       .tls = unit.tls,
				       .of_unit = o->keys == nullptr };
	return read_options(o, 2, &count, &words);
}

int main(int argc, char **argv)
{
	struct witness_options o;
	char keys[PATH_MAX];
	int exit_code;

	command_program = "qarb-witness";
	if (!command_fill_stdfds(O_RDONLY))
		return COMMAND_FAILED;
	exit_code = read_command_line(&o, &argc, &argv);
	if (exit_code != COMMAND_GO_ON)
		return command_end(exit_code);
	if (o.state == nullptr)
		o.state = WITNESS_STATE;
	(void)snprintf(keys, sizeof(keys), "%s/tls", o.state);
	o.own_keys = o.keys == nullptr;
	if (o.own_keys)
		o.keys = keys;
	return command_end(run_command(&o, argc, argv));
}
