/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Reads the journal of this node and, by ssh, the records and journals of the others. Each has its
 * own process, so a node that hangs does not use up the time of the others. */
#include <errno.h>
#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/wait.h>
#include <unistd.h>

#include "client/outagefile.h"
#include "qarbctl/change/steps/ssh.h"
#include "qarbctl/timeline/timeline.h"
#include "sys/child.h"
#include "sys/clock.h"

enum {
	JOURNAL_SIZE_MAX = 128 << 20,
	JOURNAL_WORDS_MAX = 64,
	/* So many lines in a row must be too old before the reading ends. Fewer may come from a
	 * boot whose clock was behind. They also show whether Corosync ran on a node that is quiet.
	 */
	JOURNAL_OLD_LINES = 1000,
	/* If ssh fails within this time, it has not waited for a node that is off. */
	JOURNAL_AT_ONCE_MS = 500,
};

/* The exit code of a reader. */
enum journal_result {
	JOURNAL_READ = 0,
	JOURNAL_NOT_RUN,
	JOURNAL_NO_LOGIN,
	JOURNAL_TOO_SLOW,
	JOURNAL_TOO_LARGE,
	JOURNAL_RESULT_COUNT
};

static const char *const journal_reasons[JOURNAL_RESULT_COUNT] = {
	[JOURNAL_NOT_RUN] = "journalctl or ssh does not run, or sudo does not allow it",
	[JOURNAL_NO_LOGIN] = "ssh cannot connect, or cannot log in (see --ssh-user)",
	[JOURNAL_TOO_SLOW] = "no complete answer within 20 s",
	[JOURNAL_TOO_LARGE] = "the cluster's lines have more than 128 MiB",
};
static_assert(TIMELINE_JOURNALS_MS == 20000, "the reason above names this time");

/* Any user can log under the name of a daemon, so a line must come from root or from a unit of the
 * cluster. Some daemons run as hacluster, whose id can differ between the nodes. */
static const char journal_units[] =
	"_SYSTEMD_UNIT=pacemaker.service _SYSTEMD_UNIT=corosync.service "
	"_SYSTEMD_UNIT=qarbd.service "
	"_SYSTEMD_UNIT=qarb-fence-bridge.service";
/* systemd and the kernel log much else. So only their lines about our units and the boot, their
 * errors, and journald's line about its files are read. */
static const char journal_system[] =
	"_PID=1 UNIT=corosync.service UNIT=pacemaker.service UNIT=sbd.service UNIT=sysinit.target "
	"+ _TRANSPORT=kernel PRIORITY=3 "
	"+ _TRANSPORT=driver MESSAGE_ID=ec387f577b844b8fa948f33cad9a75e6";

struct journal_reader {
	uint32_t node_id;
	const struct timeline_node *remote; /* nullptr: this node */
	const char *name;		    /* of the remote node; may be empty */
	pid_t pid;
	FILE *output;
};

/* Without --boot, journalctl also reads the earlier boots. Without --all, it hides a message that
 * has a byte which is not UTF-8. With --reverse, a journal that is cut short has the newest lines.
 * --since would stop at the first older line, also at one that a wrong clock has made.
 * returns: the command line, with blanks between words that need no quotes. */
static char *journal_command(void)
{
	const char *programs = "";

	for (const struct phrase *p = phrases; p < phrases + phrase_count; p++) {
		const char *match;

		if (p->program == nullptr ||
		    strncmp(p->program, "systemd", strlen("systemd")) == 0 ||
		    strcmp(p->program, "kernel") == 0)
			continue;
		match = text_make("SYSLOG_IDENTIFIER=%s ", p->program);
		if (strstr(programs, match) == nullptr)
			programs = text_make("%s%s", programs, match);
	}
	return text_make("journalctl --quiet --all --no-pager --reverse --output=short-unix "
			 "%s_UID=0 + %s%s + %s",
			 programs, programs, journal_units, journal_system);
}

/* Each reader has its own process, and so its own copy of these. */
static uint64_t journal_from_s;
static size_t journal_old_lines;

/* A line whose time is cut between two parts of the output does not count. */
static bool journal_has_enough(const char *part)
{
	for (const char *line = part; (line = strchr(line, '\n')) != nullptr;) {
		char *end;
		uint64_t at_s = strtoull(++line, &end, 10);

		if (*end == '.' && *line != ' ')
			journal_old_lines = at_s < journal_from_s ? journal_old_lines + 1 : 0;
	}
	return journal_old_lines >= JOURNAL_OLD_LINES;
}

static enum journal_result journal_run(const char *const argv[], uint64_t end_ms, FILE *output)
{
	uint64_t now_ms = clock_now_ms();
	struct child_options o = { .drop_stderr = true,
				   .output_max = JOURNAL_SIZE_MAX,
				   .has_enough = journal_has_enough };
	enum journal_result result = JOURNAL_NOT_RUN;
	char *text;
	int code;

	if (now_ms >= end_ms)
		return JOURNAL_TOO_SLOW;
	o.timeout_ms = (uint32_t)(end_ms - now_ms);
	code = child_run(argv, &o, &text);
	if (code == CHILD_TIMED_OUT)
		result = JOURNAL_TOO_SLOW;
	else if (code == SSH_FAILED)
		result = JOURNAL_NO_LOGIN;
	else if (code == 0)
		result = strlen(text) == JOURNAL_SIZE_MAX ? JOURNAL_TOO_LARGE : JOURNAL_READ;
	if ((code == 0 || code == CHILD_TIMED_OUT) &&
	    (fputs(text, output) < 0 || fflush(output) != 0))
		result = JOURNAL_NOT_RUN;
	free(text);
	return result;
}

static enum journal_result journal_fetch_here(char *command, uint64_t end_ms, FILE *output)
{
	const char *argv[JOURNAL_WORDS_MAX + 1] = { nullptr };

	for (size_t i = 0; command != nullptr; i++) {
		if (i == JOURNAL_WORDS_MAX)
			abort();
		argv[i] = strsep(&command, " ");
	}
	return journal_run(argv, end_ms, output);
}

/* Firewalls limit the number of logins, so one login fetches the records too. The exit status is
 * that of journalctl. */
static const char *const *journal_remote_command(const struct ssh_login *login, const char *command)
{
	static const char *words[2];

	words[0] = text_make("cat %s" OUTAGEFILE_OLD " %s ; echo ; %s%s", outagefile_path,
			     outagefile_path, login->sudo ? "sudo -n " : "", command);
	return ssh_command(login, words);
}

/* As for `setup`, the node's name is tried first, and then its first address. */
static enum journal_result journal_fetch_by_ssh(const struct timeline *t,
						const struct journal_reader *r, const char *command,
						uint64_t end_ms)
{
	const char *const hosts[] = { r->name, r->remote->address[0] };
	enum journal_result result = JOURNAL_NO_LOGIN;
	uint64_t began_ms = clock_now_ms();

	for (size_t i = 0; i < ARRAY_SIZE(hosts) && result == JOURNAL_NO_LOGIN; i++) {
		struct ssh_login login;

		if (hosts[i] == nullptr || hosts[i][0] == 0)
			continue;
		login = ssh_login_to(r->name, hosts[i], t->ssh_user);
		login.hurried = !t->patient;
		result = journal_run(journal_remote_command(&login, command), end_ms, r->output);
		if (login.hurried && clock_now_ms() > began_ms + JOURNAL_AT_ONCE_MS)
			break;
	}
	return result;
}

static void journal_start(const struct timeline *t, struct journal_reader *r, char *command,
			  uint64_t end_ms)
{
	r->output = fdopen(memfd_create("journal", MFD_CLOEXEC), "w+");
	r->pid = r->output != nullptr ? fork() : -1;
	if (r->pid < 0)
		COMMAND_FAIL(COMMAND_FAILED, "cannot start a process: %s", strerror(errno));
	if (r->pid != 0)
		return;
	if (r->remote == nullptr)
		_exit((int)journal_fetch_here(command, end_ms, r->output));
	_exit((int)journal_fetch_by_ssh(t, r, command, end_ms));
}

/* Wait for a reader, and add its events. */
static void journal_finish(struct timeline *t, const struct journal_reader *r)
{
	const char *name = r->node_id != 0 ? node_names_one(t, r->node_id) : "this node";
	uint32_t i = node_names_index(t, r->node_id);
	int result = JOURNAL_NOT_RUN;
	uint64_t oldest_ms;
	int status;

	if (waitpid(r->pid, &status, 0) == r->pid && WIFEXITED(status) &&
	    WEXITSTATUS(status) < JOURNAL_RESULT_COUNT)
		result = WEXITSTATUS(status);
	rewind(r->output);
	oldest_ms = read_log_of_node(t, r->output, r->node_id);
	(void)fclose(r->output);
	if (result == JOURNAL_READ && i < NODES_MAX)
		t->node[i].read = true;
	if (result != JOURNAL_READ && oldest_ms == 0)
		events_add_gap(t, name, journal_reasons[result]);
	else if (result != JOURNAL_READ)
		events_add_gap(t, name,
			       text_make("its lines before %s: %s",
					 ctl_local_time((time_t)(oldest_ms / 1000)),
					 journal_reasons[result]));
}

/* A cluster without any records gets one line about that, in place of one for each node. */
static void journal_miss_records(struct timeline *t, const struct journal_reader *r)
{
	bool found = t->writer_count == 0 || !r->remote->read;

	for (size_t i = 0; i < t->writer_count; i++)
		found |= node_names_find_name(t, t->writer[i].head.node) == r->node_id;
	if (!found)
		events_add_gap(
			t, node_names_one(t, r->node_id),
			"its records of outages: there are none, or sudo does not allow cat");
}

void read_journal(struct timeline *t, uint64_t from_ms, uint64_t end_ms)
{
	struct journal_reader reader[NODES_MAX + 1] = { { .node_id = t->own_id } };
	char *command = journal_command();
	size_t count = 1;

	journal_from_s = from_ms / 1000;
	for (uint32_t i = 0; i < t->names.nodes.count && t->all_nodes; i++)
		if (t->node[i].id != t->own_id)
			reader[count++] = (struct journal_reader){ .node_id = t->node[i].id,
								   .remote = &t->node[i],
								   .name = t->names.node_name[i] };
	/* If SIGCHLD is ignored, waitpid() returns no status. */
	(void)signal(SIGCHLD, SIG_DFL);
	for (size_t i = 0; i < count; i++)
		journal_start(t, &reader[i], command, end_ms);
	for (size_t i = 0; i < count; i++)
		journal_finish(t, &reader[i]);
	for (size_t i = 1; i < count; i++)
		journal_miss_records(t, &reader[i]);
}
