/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "sys/execenv.h"

#include <fcntl.h>
#include <glob.h>
#include <stdlib.h>
#include <string.h>

#include "sys/checkrun.h"
#include "sys/envfile.h"
#include "sys/smallfile.h"

#define EXECENV_UNIT "/etc/systemd/system/corosync-qdevice.service"

/* out: text, empty if the file cannot be read. */
static void execenv_read(const char *path, char text[ENVFILE_SIZE])
{
	ssize_t length = smallfile_read(AT_FDCWD, path, 0, text, ENVFILE_SIZE - 1);

	text[length > 0 ? length : 0] = 0;
}

static void execenv_assign(char *assignment)
{
	const char *name = strsep(&assignment, "=");

	if (assignment != nullptr)
		(void)setenv(name, assignment, 1);
}

/* in: list, a value of Environment=. */
static void execenv_take_list(const char *list)
{
	char buffer[ENVFILE_SIZE];
	char *word[ARGWORDS_MAX + 1];

	if (argwords_split(list, buffer, sizeof(buffer), word) != nullptr)
		return;
	for (char **w = word; *w != nullptr; w++)
		execenv_assign(*w);
}

/* in: path, a value of EnvironmentFile=. */
static void execenv_take_file(const char *path)
{
	char text[ENVFILE_SIZE], assignment[ENVFILE_SIZE];

	execenv_read(path + strspn(path, " \t-"), text);
	for (const char *at = text; envfile_next(&at, assignment);)
		execenv_assign(assignment);
}

/* Take each value of a setting from the files that `systemctl edit` writes. */
static void execenv_take_edits(const char *setting, void (*take)(const char *value))
{
	char text[ENVFILE_SIZE];
	glob_t files = {};

	(void)glob(EXECENV_UNIT, 0, nullptr, &files);
	(void)glob(EXECENV_UNIT ".d/*.conf", GLOB_APPEND, nullptr, &files);
	for (size_t i = 0; i < files.gl_pathc; i++) {
		char *rest = text;

		execenv_read(files.gl_pathv[i], text);
		for (char *continued = text; (continued = strstr(continued, "\\\n")) != nullptr;)
			memset(continued, ' ', 2);
		while (rest != nullptr) {
			char *value = strsep(&rest, "\r\n");
			char *name = strsep(&value, "=");

			name += strspn(name, " \t");
			if (value != nullptr && strcmp(strsep(&name, " \t"), setting) == 0)
				take(value);
		}
	}
	globfree(&files);
}

void execenv_leave_session(void)
{
	(void)clearenv();
	execenv_take_file("/etc/default/locale");
	execenv_take_file("/etc/locale.conf");
}

void execenv_apply(void)
{
	/* A check must not report to systemd in the name of qarbd. */
	(void)unsetenv("NOTIFY_SOCKET");
	(void)unsetenv("WATCHDOG_PID");
	(void)unsetenv("WATCHDOG_USEC");
	(void)setenv("PATH", CHECKRUN_PATH, 0);
	/* Files override Environment=, wherever they are named. */
	execenv_take_edits("Environment", execenv_take_list);
	execenv_take_file(envfile_of_qdevice());
	execenv_take_edits("EnvironmentFile", execenv_take_file);
}
