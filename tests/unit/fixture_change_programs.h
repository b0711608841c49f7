/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The programs and the files of a node in the mock cluster of fixture_change.h. */
#ifndef QARB_TESTS_FIXTURE_CHANGE_PROGRAMS_H
#define QARB_TESTS_FIXTURE_CHANGE_PROGRAMS_H

#include <errno.h>
#include <fnmatch.h>

#include "cib/addresses.h"
#include "sys/parkmark.h"
#include "config/corosync_conf.h"
#include "fixture_change_ssh.h"

int __real_child_run(const char *const argv[], const struct child_options *o, char **output);
int __wrap_child_run(const char *const argv[], const struct child_options *o, char **output);
enum rc __wrap_corosync_conf_load(const char *path, char **text, size_t *size, char *error,
				  size_t n);
bool __wrap_local_write(const char *path, const char *text, unsigned int mode);
bool __real_local_write(const char *path, const char *text, unsigned int mode);
bool __wrap_local_remove(const char *path);
[[gnu::alias("__wrap_local_remove")]]
bool __wrap_local_remove_directory(const char *path);
bool __wrap_local_make_directory(const char *path, unsigned int mode);
char *const *__wrap_local_find(const char *pattern);
int __real_rmdir(const char *path);
int __wrap_rmdir(const char *path);
int __wrap_access(const char *path, int mode);
const char *__wrap_writable_why_not(const char *path);

enum { MOCK_NO = 105 }; /* Pacemaker's exit code for "no such thing" */

static inline void mock_systemctl(struct mock_node *n, const char *verb, const char *unit)
{
	bool qarbd = strcmp(unit, "qarbd") == 0;
	bool qdevice = strcmp(unit, "corosync-qdevice") == 0 && strstr(n->loaded, "model: net");

	/* The stand-in starts qarbd instead. */
	if (qdevice && strcmp(verb, "start") == 0 &&
	    strstr(mock_unit(mock_here), "Wants=") != nullptr) {
		n->qarbd |= !n->masked && !n->qdevice;
		return;
	}
	if (qarbd && strcmp(verb, "stop") == 0 && n->qarbd && mock->agents && !mock->maintenance)
		mock_violate("qarbd stops while its agents are monitored");
	if (qarbd && strcmp(verb, "start") == 0 && n->masked)
		mock_violate("a masked unit is started");
	if ((qarbd || qdevice) && (strcmp(verb, "start") == 0 || strcmp(verb, "stop") == 0))
		*(qarbd ? &n->qarbd : &n->qdevice) = strcmp(verb, "start") == 0;
	if (qarbd && (strcmp(verb, "stop") == 0 || strcmp(verb, "reset-failed") == 0))
		n->failed = strcmp(verb, "stop") == 0 && mock->silent;
	if (qarbd && strcmp(verb, "stop") == 0)
		n->decree = false;
	if (qarbd && strcmp(verb, "restart") == 0)
		n->qarbd = true;
	if (qarbd && strstr(verb, "start") != nullptr)
		n->parked = mock_text(mock_here, PARKMARK) != nullptr;
	if (qarbd && strstr(verb, "mask") != nullptr)
		n->masked = strcmp(verb, "mask") == 0;
	if (qarbd && strstr(verb, "able") != nullptr)
		n->enabled = strcmp(verb, "enable") == 0;
}

static inline void mock_program(const char *const argv[])
{
	struct mock_node *n = &mock->node[mock_here];

	if (strcmp(argv[0], "systemctl") == 0 && argv[2] != nullptr)
		mock_systemctl(n, argv[1], argv[2]);
	if (strcmp(argv[0], "crm_attribute") == 0 && strcmp(argv[2], "transition-delay") == 0)
		(void)strcpy(mock->delay, argv[4] != nullptr ? argv[4] : "");
	else if (strcmp(argv[0], "crm_attribute") == 0)
		*(strcmp(argv[2], "maintenance-mode") == 0
			  ? &mock->maintenance
			  : &mock->mark) = strcmp(argv[3], "--update") == 0;
	if (strcmp(argv[0], "timeout") == 0 && strcmp(argv[2], "pcs") == 0 && !mock->lost)
		mock_put(1 - mock_here, CTL_CONFIG, mock_text(mock_here, CTL_CONFIG));
	if (strcmp(argv[0], "corosync-cfgtool") == 0 && mock->reloads < 2)
		mock->reloaded_ms[mock->reloads++] = mock->slept_ms;
	for (int i = 0; i < (mock->lost ? 1 : 2) && strcmp(argv[0], "corosync-cfgtool") == 0; i++) {
		memcpy(mock->node[i].knet, mock->node[i].loaded, MOCK_TEXT_SIZE);
		memcpy(mock->node[i].loaded, mock_text(i, CTL_CONFIG), MOCK_TEXT_SIZE);
	}
	mock_audit();
}

void __wrap_service_addresses_read(const char *path, struct service_addresses *all);

void __wrap_service_addresses_read(const char *, struct service_addresses *all)
{
	all->count = mock->no_address ? 0 : 1;
}

static inline int mock_cmap(char **output)
{
	static struct config_items items;
	const char *text = mock->node[mock_here].loaded;
	const char *lines = "nodelist.local_node_pos (u32) = 0\n";
	struct corosync_conf_reader in = corosync_conf_begin(text, strlen(text), &items);

	while (corosync_conf_next(&in))
		if (in.mark == ':' && config_find(&items, in.path) != nullptr)
			lines = text_make("%s%s (str) = %s\n", lines, in.path,
					  config_find(&items, in.path));
	return mock_answer(output,
			   text_make("%s%s", lines, mock->cmap != nullptr ? mock->cmap : ""), 0);
}

/* A program that changes something.  returns: its exit code. */
static inline int mock_attempt(const char *const argv[], const char *line, char **output)
{
	struct mock_node *n = &mock->node[mock_here];

	if (mock_begins(line, n->revives_at))
		mock_systemctl(n, "start", QDEVICE);
	if (mock_begins(line, n->fails))
		return mock_answer(output, "one line\nanother line\n", 1);
	*output = strdup("planted");
	if (!mock_change(line))
		return 1;
	mock_program(argv);
	return 0;
}

int __wrap_child_run(const char *const argv[], const struct child_options *o, char **output)
{
	const char *timeout = mock->fences_by_timeout ? "10s\n" : "0\n";
	const struct {
		const char *line;
		bool good;
		const char *answer;
	} queries[] = {
		{ "crm_node", true, "1 node1 member\n2 node2 member\n" },
		{ "crm_attribute --query --quiet --default=unset --name transition-delay",
		  !mock->pacemaker_stopped,
		  mock->delay[0] != 0 ? text_make("%s\n", mock->delay) : "unset\n" },
		{ "crm_attribute --query --quiet --default=unset", true, "unset\n" },
		{ "crm_attribute --query --name", mock->mark, "" },
		{ "crm_attribute --query --quiet --default=0 --name stonith-watchdog-timeout",
		  !mock->pacemaker_stopped, timeout },
		{ "env CIB_file=/var/lib/pacemaker/cib/cib.xml crm_attribute --query", true,
		  timeout },
		{ "crm_attribute --query", true, mock->maintenance ? "true\n" : "false\n" },
		{ "cibadmin --query --scope", mock->cib != nullptr,
		  mock->cib != nullptr ? mock->cib : "" },
		{ "corosync -t", true, "" },
		{ "systemd-detect-virt", mock->is_guest, "" },
		{ "cibadmin", mock->agents, "" },
		{ "corosync-quorumtool -l", true,
		  mock->vote_list != nullptr ? mock->vote_list : "" },
		{ "qarb-check gateway", mock->node[mock_here].router_answers, "0 of 1 answer\n" },
		{ "systemctl is-active", mock->node[mock_here].qarbd, "inactive" },
		{ "systemctl is-failed", mock->node[mock_here].failed, "" },
		{ "systemctl is-enabled", true, "" },
		{ "systemctl show --value --property MainPID", true,
		  mock->node[mock_here].qdevice ? "7" : "0" },
		{ "systemctl show --value --property ActiveState qarbd", true,
		  mock->node[mock_here].qarbd ? "active" : "inactive" },
		{ "systemctl show --value --property LoadState", true, "loaded" },
		{ "corosync-cfgtool -a", true, "10.0.0.2 10.0.1.2\n" },
		{ "systemctl cat", true, mock_unit(mock_here) },
	};
	char line[512] = "";

	if (o->function != nullptr)
		return mock_call(argv, o, output);
	if (strcmp(argv[0], "ssh") == 0)
		return mock_ssh(argv, o, output);
	if (strstr(argv[0], "/qarb-crm") != nullptr && strcmp(argv[1], "forget") == 0) {
		mock->forgotten += strcmp(argv[2], "3") == 0 && argv[3] == nullptr;
		return mock_answer(output, mock->forget_code != 0 ? "qarb-crm refuses\n" : "",
				   mock->forget_code);
	}
	for (int i = 0; argv[i] != nullptr; i++)
		(void)snprintf(line + strlen(line), sizeof(line) - strlen(line), "%s ", argv[i]);
	if (mock_begins(line, mock->node[mock_here].silent)) {
		/* Elsewhere the mock does without systemd's directory, which saves the rehearsal.
		 */
		mock_put(mock_here, UNIT_RUNTIME, "");
		return mock_answer(output, "Connection timed out\n", 1);
	}
	for (size_t i = 0; i < ARRAY_SIZE(queries); i++)
		if (strncmp(line, queries[i].line, strlen(queries[i].line)) == 0) {
			*output = strdup(queries[i].answer);
			return queries[i].good ? 0 : MOCK_NO;
		}
	if (mock_begins(line, "corosync-cmapctl totem."))
		return mock_cmap(output);
	return mock_attempt(argv, line, output);
}

enum rc __wrap_corosync_conf_load(const char *path, char **text, size_t *size, char *error,
				  size_t n)
{
	const char *found = mock_text(mock_here, path);

	if (strcmp(path, "/proc/7/comm") == 0)
		found = "corosync-qdevic\n";
	if (found != nullptr && mock_begins(path, mock->node[mock_here].unreadable)) {
		(void)snprintf(error, n, "%s: %s", path, strerror(EIO));
		*text = nullptr;
		return RC_IO;
	}
	(void)snprintf(error, n, "%s: not found", path);
	*text = found != nullptr ? strdup(found) : nullptr;
	*size = found != nullptr ? strlen(found) : 0;
	return found != nullptr ? RC_OK : RC_NOTFOUND;
}

static inline long mock_version(const char *text)
{
	return strtol(strstr(text, "config_version:") + 15, nullptr, 10);
}

bool __wrap_local_write(const char *path, const char *text, unsigned int mode)
{
	bool pve = strcmp(path, MOCK_PVE) == 0;

	if (strstr(text, MOCK_SECRET) != nullptr && mode != 0600)
		mock_violate("others can read a key");
	if (!mock_change(path) || mock_is_frozen(path))
		return false;
	mock_put(mock_here, path, text);
	for (int n = 0; pve && n < 2; n++) {
		mock_put(n, path, text);
		if (mock_version(text) > mock_version(mock_text(n, CTL_CONFIG)))
			mock_put(n, CTL_CONFIG, text);
	}
	return true;
}

bool __wrap_local_remove(const char *path)
{
	struct mock_node *n = &mock->node[mock_here];
	const char *line = text_make("remove %s", path);
	bool found = false;

	for (int i = 0; i < MOCK_FILES; i++)
		found |= mock_begins(n->file[i].path, path);
	if (!found)
		return true;
	if (mock_begins(line, n->revives_at))
		mock_systemctl(n, "start", QDEVICE);
	if (!mock_change(line))
		return false;
	for (int i = 0; i < MOCK_FILES; i++)
		if (mock_begins(n->file[i].path, path))
			n->file[i] = (struct mock_file){};
	mock_audit();
	return true;
}

bool __wrap_local_make_directory(const char *path, unsigned int)
{
	return mock_change(text_make("create %s", path));
}

char *const *__wrap_local_find(const char *pattern)
{
	static char *found[MOCK_FILES + 1];
	struct mock_file *file = mock->node[mock_here].file;
	size_t count = 0;

	for (int i = 0; i < MOCK_FILES; i++)
		if (fnmatch(pattern, file[i].path, FNM_PATHNAME) == 0)
			found[count++] = file[i].path;
	found[count] = nullptr;
	return found;
}

/* The mock has no empty directories. */
int __wrap_rmdir(const char *)
{
	return 0;
}

int __wrap_access(const char *path, int)
{
	return mock != nullptr && mock_text(mock_here, path) != nullptr ? 0 : -1;
}

const char *__wrap_writable_why_not(const char *path)
{
	return mock_is_frozen(path) ? text_make("%s cannot be written", path) : nullptr;
}

#endif
