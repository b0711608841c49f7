/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copies a unit's [Service] section and its conditions as text into a temporary unit, and starts
 * that unit. systemd interprets the copied settings, so this file does not need to know them. */
#include "qarbctl/change/preflight/unit_copy.h"

#include <errno.h>
#include <limits.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "qarbctl/node/unit.h"

#define UNIT_COPY_PATH UNIT_RUNTIME "/" UNITCOPY ".service"
/* systemd ignores a section with such a name. */
#define UNIT_COPY_IGNORED "[X-Ignored]"

/* Exit codes of systemd.exec(5). */
enum { EXIT_STDIN = 208, EXIT_STDOUT = 209 };

/* These lines take back whatever would run another program, or act beyond the copy. For example,
 * systemd removes a RuntimeDirectory when the copy ends. */
static const char unit_copy_reset[] =
	"[Unit]\n"
	"Description=Rehearsal of qarbctl\n"
	"DefaultDependencies=no\n"
	"FailureAction=none\nStartLimitAction=none\nStartLimitIntervalSec=0\n"
	"[Service]\n"
	"Type=oneshot\nRemainAfterExit=no\nPIDFile=\n"
	"Restart=no\nRestartForceExitStatus=\nWatchdogSec=0\n"
	"ExecCondition=\nExecStartPre=\nExecStart=\nExecStartPost=\nExecStop=\nExecStopPost=\n"
	"RuntimeDirectory=\nStateDirectory=\nCacheDirectory=\nLogsDirectory=\nRemoveIPC=no\n"
	"KillMode=mixed\nTimeoutStartSec=300\nTimeoutStopSec=5\n"
	"SuccessExitStatus=1 4\n"
	"StandardError=inherit\n";

static bool unit_copy_begins(const char *line, const char *word)
{
	return strncmp(line + strspn(line, " \t"), word, strlen(word)) == 0;
}

/* Keep the sections Service and the conditions. Dependencies would start or stop other units.
 * in: rest, the output of `systemctl cat`. */
static const char *unit_copy_filter(char *rest)
{
	const char *section = UNIT_COPY_IGNORED, *text = UNIT_COPY_IGNORED "\n";

	for (const char *line; (line = strsep(&rest, "\n")) != nullptr;) {
		if (unit_copy_begins(line, "[Service]"))
			section = line;
		else if (unit_copy_begins(line, "[Unit]") || unit_copy_begins(line, "[Install]"))
			section = line = UNIT_COPY_IGNORED;
		else if (unit_copy_begins(line, "Condition") || unit_copy_begins(line, "Assert"))
			line = text_make("[Unit]\n%s\n\n%s", line, section);
		text = text_make("%s%s\n", text, line);
	}
	return text;
}

static void unit_copy_write(const char *unit, const char *arguments, int input_fd,
			    const char *output)
{
	char self[PATH_MAX] = "";
	const char *text;

	if (readlink("/proc/self/exe", self, sizeof(self) - 1) < 0)
		COMMAND_FAIL(COMMAND_FAILED, "/proc/self/exe: %s", strerror(errno));
	if (!LOCAL_RUN("systemctl", "cat", unit))
		command_exit(COMMAND_FAILED);
	text = text_make("%s\n%sStandardInput=file:/proc/%d/fd/%d\nStandardOutput=file:%s\n"
			 "ExecStart=\"%s\" %s\n",
			 unit_copy_filter(local_output), unit_copy_reset, getpid(), input_fd,
			 output, self, arguments);
	/* A drop-in may have a password among its variables. */
	if (!local_write(UNIT_COPY_PATH, text, 0600))
		command_exit(COMMAND_FAILED);
}

char *unit_copy_run(const char *unit, const char *arguments, int input_fd)
{
	const char *output, *printed;
	long status = 0;
	bool started;

	if (!unit_has_systemd() || !unit_has(unit, "LoadState", "loaded"))
		return nullptr;
	/* An earlier command was killed. */
	if (access(UNIT_COPY_PATH, F_OK) == 0) {
		(void)LOCAL_ASK("systemctl", "stop", UNITCOPY);
		(void)LOCAL_ASK("systemctl", "reset-failed", UNITCOPY);
	}
	output = ctl_memory_file("");
	unit_copy_write(unit, arguments, input_fd, output);
	started = LOCAL_ASK("systemctl", "start", UNITCOPY);
	if (!started) {
		status = strtol(unit_property(UNITCOPY, "ExecMainStatus"), nullptr, 10);
		(void)LOCAL_ASK("systemctl", "reset-failed", UNITCOPY);
	}
	(void)unlink(UNIT_COPY_PATH);
	if (status == EXIT_STDIN || status == EXIT_STDOUT)
		return nullptr;
	printed = node_load(output);
	if (!started || printed == nullptr || printed[0] == 0)
		COMMAND_FAIL(COMMAND_FAILED,
			     "a program does not run with the settings of %s.service: see "
			     "'journalctl -u " UNITCOPY "' and 'systemctl cat %s'",
			     unit, unit);
	return text_make("%s", printed);
}
