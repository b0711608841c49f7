/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * `qarbctl step RELEASE ACTION NODE-ID FLAGS`: does one action of a change on this node. Standard
 * input has the old file, the new file and the key of each new arbiter, each ended by NUL. So
 * nothing that an administrator wrote passes through ssh's shell. Every action can be repeated.
 *
 * Actions and flags may mean something else in another release. Every release must refuse a call
 * from another one with COMMAND_USAGE. Release 0.3.0 sends no RELEASE, and refuses a fourth word.
 */
#include "qarbctl/change/node.h"

#include <stdio_ext.h>
#include <stdlib.h>
#include <string.h>
#include <sys/wait.h>
#include <unistd.h>

#include "base/number.h"
#include "config/confile.h"
#include "disk/witness.h"
#include "model/timing.h"
#include "qarbctl/change/gateway.h"
#include "qarbctl/disk/disk.h"
#include "qarbctl/manage/check.h"
#include "qarbctl/timing/patient.h"
#include "sys/clock.h"

#define PVE_CONFIG "/etc/pve/corosync.conf"
#define PCS_HOSTS "/var/lib/pcsd/known-hosts" /* exists if pcs manages the cluster */
/* A copy of the key that an arbiter had, which is empty if it had none. */
#define SAVED_KEY NODE_SAVED "/key%u"
#define QDEVICE "corosync-qdevice"
#define STANDIN "/etc/systemd/system/" QDEVICE ".service"

enum { NODE_POLL_MS = 100, NODE_SPARE_MS = 20000 };

static struct node_file before, after;
static struct node_file *from, *to;
static const char *keys[ARBITERS_MAX];
static uint64_t node_id, flags;

void node_parse(struct node_file *f, const char *text)
{
	static struct conf parsed;
	static struct config totem;
	const char *model;

	conf_begin(&parsed, text);
	model = config_find(&parsed.items, "quorum.device.model");
	free(f->text);
	f->text = strdup(text);
	f->qarb = model != NULL && strcmp(model, "qarb") == 0;
	f->net = model != NULL && !f->qarb;
	config_totem(&parsed.items, &totem, &parsed.notes);
	f->token_ms = totem.policy.token_ms;
	if (config_parse(&parsed.items, &f->config, &parsed.notes) != RC_OK)
		memset(&f->config, 0, sizeof(f->config));
}

char *node_load(const char *path)
{
	char error[CONFIG_LINE_SIZE];
	char *text;
	size_t size;

	if (confile_load(path, &text, &size, error, sizeof(error)) == RC_OK)
		text[size] = 0;
	return text;
}

const char *node_raise_version(const char *text, const char *present)
{
	static struct conf f;
	const char *version;
	uint64_t number;

	conf_begin(&f, present);
	version = config_find(&f.items, "totem.config_version");
	if (version == NULL || !number_read(version, UINT32_MAX - 1, &number))
		return text;
	conf_begin(&f, text);
	conf_set_number(&f, "totem.config_version", (uint32_t)number + 1);
	return f.text;
}

bool node_same(const char *a, const char *b)
{
	char *first = a != NULL && b != NULL ? strdup(node_raise_version(a, a)) : NULL;
	bool same = first != NULL && strcmp(first, node_raise_version(b, a)) == 0;

	free(first);
	return same;
}

const char *node_address(const struct conf *f, uint32_t id)
{
	return config_find(&f->items, conf_node_key(f, id, "ring0_addr"));
}

bool node_has_arbiter(const struct config *c, const struct arbiter_config *a)
{
	for (uint32_t i = 0; i < c->policy.arbiter_count; i++)
		if (strcmp(c->arbiter[i].device, a->device) == 0 &&
		    strcmp(c->arbiter[i].label, a->label) == 0)
			return true;
	return false;
}

bool node_reaches(const struct config *c, uint32_t arbiter)
{
	char path[BLKDEV_PATH_SIZE];
	int fd;

	if (disk_locate(c, arbiter, path) != RC_OK || blkdev_open_reading(path, &fd) != RC_OK)
		return false;
	blkdev_close(fd);
	return true;
}

/* A key that works is never replaced. */
static bool needs_key(uint32_t i)
{
	return keys[i][0] != 0 && !node_reaches(&after.config, i);
}

static const char *key_path(uint32_t i)
{
	const struct arbiter_config *a = &after.config.arbiter[i];
	struct witness_address address;

	if (a->key[0] == 0 && witnessaddr_parse(a->device, &address) == NULL)
		return status_text(CREDENTIALS_DIR "/%s.psk", address.host[0]);
	return a->key;
}

static bool has_standin(void)
{
	return CHANGE_ASK("systemctl", "cat", QDEVICE) && strstr(change_output, "qarbd") != NULL;
}

static bool act_identify(void)
{
	struct disk_ring ring;

	if (disk_ring_ask((uint32_t)node_id, &ring) != RC_OK || ring.self != node_id ||
	    strcmp(ring.cluster_name, after.config.cluster_name) != 0)
		COMMAND_FAIL(COMMAND_FAILED, "no corosync runs here as node %u of cluster %s",
			     (uint32_t)node_id, after.config.cluster_name);
	return true;
}

/* If Pacemaker is stopped, its saved CIB answers. A node without Pacemaker has neither. */
static bool has_timeout(const char *property)
{
	return (CHANGE_ASK("crm_attribute", "--query", "--quiet", "--default=0", "--name",
			   property) ||
		CHANGE_ASK("env", "CIB_file=/var/lib/pacemaker/cib/cib.xml", "crm_attribute",
			   "--query", "--quiet", "--name", property)) &&
	       strtol(change_output, NULL, 10) != 0;
}

/* Pacemaker 3.0.2 renamed the property. */
static void refuse_fencing_by_timeout(void)
{
	static const char *const names[] = { "stonith-watchdog-timeout",
					     "fencing-watchdog-timeout" };

	for (size_t i = 0; i < ARRAY_SIZE(names); i++)
		if (has_timeout(names[i]))
			COMMAND_FAIL(COMMAND_UNSAFE,
				     "end_consensus is unsafe with the cluster property %s: fence "
				     "with a device and remove it, or choose another profile",
				     names[i]);
}

static void check_patience(struct config_problems *problems)
{
	static struct conf f;

	conf_begin(&f, after.text);
	(void)patient_check(&f.items, &after.config, problems);
}

/* A cluster that already has end_consensus must still be able to replace an arbiter. */
static void refuse_new_end_consensus(void)
{
	static struct config_problems problems;

	problems.count = 0;
	if (!before.config.policy.end_consensus)
		check_patience(&problems);
	if (problems.count != 0)
		COMMAND_FAIL(COMMAND_UNSAFE, "%s; choose another profile", problems.line[0]);
}

static void refuse_conflict_with_sbd(void)
{
	static struct config_problems problems;
	const struct policy *p = &after.config.policy;
	bool rises = p->sync_timeout_ms > before.config.policy.sync_timeout_ms;

	if (!sbdfile_spares(NULL, p, &problems) || !sbdfile_allows(NULL, p, &problems))
		COMMAND_FAIL(COMMAND_UNSAFE, "%s", problems.line[0]);
	if (rises && !sbdfile_is_in_force(p, &problems))
		COMMAND_FAIL(COMMAND_UNSAFE, "%s", problems.line[0]);
}

static uint64_t version_of(const char *text)
{
	static struct conf f;
	const char *version;
	uint64_t number = 0;

	conf_begin(&f, text);
	version = config_find(&f.items, "totem.config_version");
	if (version != NULL)
		(void)number_read(version, UINT32_MAX, &number);
	return number;
}

static bool is_old_or_new(const char *text)
{
	return node_same(text, before.text) || node_same(text, after.text);
}

/* returns: the path of a file that has something which the change would overwrite, or NULL. */
static const char *foreign_file(void)
{
	const char *present = node_load(CTL_CONFIG), *pve = node_load(PVE_CONFIG);

	if (!is_old_or_new(present))
		return CTL_CONFIG;
	/* Proxmox copies an edit to the nodes only later, and only if its version is higher. */
	if (pve != NULL)
		return is_old_or_new(pve) ? NULL : PVE_CONFIG;
	if ((flags & FLAG_RESUMED) == 0 && version_of(present) > version_of(after.text))
		return CTL_CONFIG;
	return NULL;
}

static bool act_unedited(void)
{
	const char *path = foreign_file();

	if (path != NULL)
		COMMAND_FAIL(COMMAND_UNSAFE,
			     "%s was edited meanwhile, and the plan would overwrite that", path);
	return true;
}

static bool act_check(void)
{
	const char *foreign = foreign_file();
	struct config *c = &after.config;
	char *path;

	if (foreign != NULL)
		COMMAND_FAIL(COMMAND_UNSAFE,
			     "%s differs from the other copies: copy the right one to all nodes, "
			     "and reload it",
			     foreign);
	if ((flags & FLAG_PAUSE) == 0 && !CHANGE_ASK("systemctl", "is-active", "qarbd"))
		COMMAND_FAIL(COMMAND_FAILED, "qarbd is not running: start it first");
	if ((flags & FLAG_PAUSE) != 0 && c->watchdog[0] != 0 && nowayout_is(NULL, c->watchdog))
		COMMAND_FAIL(COMMAND_UNSAFE, "%s has nowayout, and resets the node if qarbd stops",
			     c->watchdog);
	refuse_conflict_with_sbd();
	if (c->policy.end_consensus)
		refuse_fencing_by_timeout();
	refuse_new_end_consensus();
	for (uint32_t i = 0; (flags & FLAG_INITIALISE) != 0 && i < c->policy.arbiter_count; i++) {
		bool own = (flags & FLAG_RESUMED) != 0 ||
			   node_has_arbiter(&before.config, &c->arbiter[i]);

		if (needs_key(i))
			(void)snprintf(c->arbiter[i].key, sizeof(c->arbiter[i].key), "%s",
				       ctl_memory_file(keys[i]));
		disk_prepare(c, i, own ? DISK_CHECK_OWN : DISK_CHECK_NEW);
	}
	path = ctl_memory_file(after.text);
	return check_main(3, (char *[]){ (char[]){ "check" }, (char[]){ "-c" }, path, NULL }) == 0;
}

/* The engine discards the standard output of an action. */
static bool act_warn(void)
{
	static struct config_problems warnings;

	warnings.count = 0;
	(void)!check_warn_of_node(&after.config, NULL, true, &warnings);
	check_patience(&warnings);
	confile_show(stderr, "", &warnings);
	return true;
}

static bool act_forget(void)
{
	return CHANGE_RUN("rm", "-rf", NODE_SAVED);
}

static bool act_save(void)
{
	bool good = ((flags & FLAG_RESUMED) != 0 || act_forget()) &&
		    CHANGE_RUN("mkdir", "-p", "-m", "700", NODE_SAVED) &&
		    change_write(NODE_SAVED "/new.conf", after.text, 0600) &&
		    change_write(NODE_SAVED "/old.conf", before.text, 0600);

	for (uint32_t i = 0; good && i < after.config.policy.arbiter_count; i++) {
		const char *path = key_path(i), *mark = status_text(SAVED_KEY, i);

		if (needs_key(i))
			good = CHANGE_RUN("mkdir", "-p", "-m", "700", CREDENTIALS_DIR) &&
			       (access(mark, F_OK) == 0 || CHANGE_ASK("cp", path, mark) ||
				change_write(mark, "", 0600)) &&
			       change_write(path, keys[i], 0600);
	}
	return good;
}

static bool act_restore_keys(void)
{
	for (uint32_t i = 0; i < after.config.policy.arbiter_count; i++) {
		const char *path = key_path(i), *mark = status_text(SAVED_KEY, i);
		const char *old = node_load(mark);

		if (old != NULL &&
		    !(old[0] != 0 ? CHANGE_RUN("cp", mark, path) : CHANGE_RUN("rm", "-f", path)))
			return false;
	}
	return true;
}

bool node_maintenance_on(void)
{
	return CHANGE_RUN("crm_attribute", "--name", NODE_MAINTENANCE_MARK, "--update", "true") &&
	       CHANGE_RUN("crm_attribute", "--name", "maintenance-mode", "--update", "true") &&
	       CHANGE_RUN("crm_resource", "--wait", "--timeout=60s");
}

bool node_maintenance_off(void)
{
	return CHANGE_RUN("crm_attribute", "--name", "maintenance-mode", "--delete") &&
	       CHANGE_RUN("crm_attribute", "--name", NODE_MAINTENANCE_MARK, "--delete");
}

/* The mask keeps a node that drops out now from voting with a file that the others do not have. */
static bool act_stop(void)
{
	if (before.net && CHANGE_ASK("systemctl", "cat", QDEVICE) &&
	    !CHANGE_RUN("systemctl", "stop", QDEVICE))
		return false;
	return CHANGE_RUN("systemctl", "stop", "qarbd") && CHANGE_RUN("systemctl", "mask", "qarbd");
}

/* Take back act_enable(). Otherwise the stand-in would be started in place of corosync-qdevice. */
static bool undo_enable(void)
{
	if (access(STANDIN, F_OK) == 0 && has_standin() &&
	    !(CHANGE_RUN("systemctl", "disable", "--now", QDEVICE) &&
	      CHANGE_RUN("rm", "-f", STANDIN) && CHANGE_RUN("systemctl", "daemon-reload")))
		return false;
	if (before.net &&
	    (access(PCS_HOSTS, F_OK) != 0 || CHANGE_ASK("systemctl", "is-enabled", "corosync")))
		(void)CHANGE_ASK("systemctl", "enable", QDEVICE);
	return CHANGE_RUN("systemctl", "disable", "qarbd");
}

static bool act_start(void)
{
	if (!CHANGE_RUN("systemctl", "unmask", "qarbd") ||
	    (!to->qarb && (flags & FLAG_RESUMED) != 0 && !undo_enable()))
		return false;
	return (!to->qarb && !to->net) ||
	       CHANGE_RUN("systemctl", "start", to->qarb ? "qarbd" : QDEVICE);
}

/* The old arbiters are untouched, unless one of them is also a new one. */
static bool act_initialise(void)
{
	const struct config *c = &to->config;
	bool needed = to == &after;

	for (uint32_t i = 0; i < c->policy.arbiter_count; i++)
		needed |= node_has_arbiter(&from->config, &c->arbiter[i]);
	for (uint32_t i = 0; needed && i < c->policy.arbiter_count; i++)
		disk_prepare(c, i, DISK_RESET_OWN);
	return true;
}

/* Reset the arbiters that are left behind, so that they can be added again. They may be gone. */
static bool act_release(void)
{
	const struct config *c = &from->config;

	for (uint32_t i = 0; i < c->policy.arbiter_count; i++) {
		if (node_has_arbiter(&to->config, &c->arbiter[i]) || !node_reaches(c, i))
			continue;
		if (fork() == 0) {
			(void)dup2(STDOUT_FILENO, STDERR_FILENO); /* discarded */
			disk_prepare(c, i, DISK_RESET_OWN);
			_exit(0);
		}
		(void)wait(NULL);
	}
	return true;
}

/* Proxmox copies its file to all nodes, if the version is higher than before. */
static bool act_publish(void)
{
	const char *pve = node_load(PVE_CONFIG);

	if (pve != NULL)
		return node_same(pve, to->text) ||
		       change_write(PVE_CONFIG, node_raise_version(to->text, pve), 0640);
	if (!change_write(CTL_CONFIG, to->text, 0644))
		return false;
	/* Both tools wait a minute for a dead node. If they fail, act_write() does their work. */
	if ((flags & FLAG_LOST) == 0 && access(PCS_HOSTS, F_OK) == 0)
		(void)CHANGE_ASK("timeout", "10", "pcs", "cluster", "sync", "corosync");
	else if ((flags & FLAG_LOST) == 0)
		(void)CHANGE_ASK("timeout", "10", "crm", "corosync", "push");
	return true;
}

static bool act_write(void)
{
	if (access(PVE_CONFIG, F_OK) != 0)
		return change_write(CTL_CONFIG, to->text, 0644);
	for (uint32_t ms = 0; !node_same(node_load(CTL_CONFIG), to->text); ms += NODE_POLL_MS) {
		if (ms > NODE_SPARE_MS)
			COMMAND_FAIL(COMMAND_FAILED, "pve-cluster has not updated " CTL_CONFIG);
		clock_sleep_ms(NODE_POLL_MS);
	}
	return true;
}

/* Every node reloads, but the result is only that of the node that asks. Up to corosync 3.1.10, a
 * reload derives knet's timers from the previous token. So a new token needs a second reload. */
static bool act_reload(void)
{
	if (from->token_ms != to->token_ms && !CHANGE_RUN("corosync-cfgtool", "-R"))
		return false;
	return CHANGE_RUN("corosync-cfgtool", "-R");
}

/* returns: why the change is not in force here, or NULL. */
static const char *why_no_vote(void)
{
	static struct ipc_response r;
	const struct arb_status *s = &r.status.arb;
	const struct policy *p = &to->config.policy;

	if (ctl_ask_running(&(struct ipc_request){ .type = IPC_STATUS }, &r) != COMMAND_DONE)
		return "qarbd is not running, or refuses its configuration";
	if (s->policy.dead_ms != p->dead_ms || s->policy.timeout_ms != p->timeout_ms ||
	    s->policy.sync_timeout_ms != p->sync_timeout_ms ||
	    s->policy.end_consensus != p->end_consensus)
		return "qarbd has not taken the new times";
	if (!s->registered)
		return "corosync has not registered the quorum device";
	if (!status_has_vote(&r.status))
		return status_reason(s->reason);
	if ((flags & FLAG_INITIALISE) != 0 && to == &after && s->grants < s->arbiter_count)
		return "not every arbiter grants it";
	return NULL;
}

static bool act_voting(void)
{
	return why_no_vote() == NULL;
}

static bool act_await_vote(void)
{
	uint64_t left_ms = 2 * timing_own_takeover_ms(&to->config.policy) + NODE_SPARE_MS;
	const char *why = NULL;

	for (; to->qarb && (why = why_no_vote()) != NULL && left_ms > NODE_POLL_MS;
	     left_ms -= NODE_POLL_MS)
		clock_sleep_ms(NODE_POLL_MS);
	if (why != NULL)
		(void)command_refuse(COMMAND_FAILED, "no vote: %s (see 'journalctl -u qarbd')",
				     why);
	/* The cluster may have had no vote before the change, either. */
	return why == NULL || to == &before;
}

/* pcs starts and stops corosync-qdevice with any quorum device, and gives up if that fails. */
static bool install_standin(void)
{
	const char *unit = node_load("/usr/share/qarb/" QDEVICE ".service");

	if (unit == NULL)
		unit = node_load("/usr/local/share/qarb/" QDEVICE ".service");
	if (unit == NULL || access(STANDIN, F_OK) == 0)
		COMMAND_FAIL(COMMAND_FAILED, "copy qarb's " QDEVICE ".service to " STANDIN);
	return change_write(STANDIN, unit, 0644) && CHANGE_RUN("systemctl", "daemon-reload");
}

static bool act_enable(void)
{
	bool standin = has_standin();

	/* The unit may be missing. corosync-qdevice sometimes fails when it is stopped. */
	(void)CHANGE_ASK("systemctl", "reset-failed", QDEVICE);
	if (!standin)
		(void)CHANGE_ASK("systemctl", "disable", QDEVICE);
	if (!CHANGE_RUN("systemctl", "enable", "qarbd"))
		return false;
	if (CHANGE_ASK("systemctl", "is-enabled", "qarb-fence-bridge") &&
	    !CHANGE_RUN("systemctl", "start", "qarb-fence-bridge"))
		return false;
	if (access(PCS_HOSTS, F_OK) != 0)
		return true;
	return (standin || install_standin()) && CHANGE_RUN("systemctl", "start", QDEVICE) &&
	       (!CHANGE_ASK("systemctl", "is-enabled", "corosync") ||
		CHANGE_RUN("systemctl", "enable", QDEVICE));
}

static const struct {
	const char *name;
	bool (*run)(void);
} actions[] = {
	{ "identify", act_identify },
	{ "check", act_check },
	{ "unedited", act_unedited },
	{ "warn", act_warn },
	{ "voting", act_voting },
	{ "routers", gateway_try },
	{ "save", act_save },
	{ "restore-keys", act_restore_keys },
	{ "forget", act_forget },
	{ "maintenance-on", node_maintenance_on },
	{ "maintenance-off", node_maintenance_off },
	{ "stop", act_stop },
	{ "start", act_start },
	{ "initialise", act_initialise },
	{ "release", act_release },
	{ "publish", act_publish },
	{ "write", act_write },
	{ "reload", act_reload },
	{ "await-vote", act_await_vote },
	{ "enable", act_enable },
};

static const char *read_part(void)
{
	char *part = NULL;
	size_t size = 0;
	ssize_t length = getdelim(&part, &size, 0, stdin);

	if (length <= 0 || part[length - 1] != 0)
		COMMAND_FAIL(COMMAND_USAGE, "step: the input is incomplete");
	return part;
}

int step_main(int argc, char **argv)
{
	size_t a = 0;

	if (argc != 5 || strcmp(argv[1], QARB_VERSION) != 0)
		return command_refuse(COMMAND_USAGE,
				      "step is only for qarbctl of the same release, and this node "
				      "has " QARB_VERSION);
	while (a < ARRAY_SIZE(actions) && strcmp(argv[2], actions[a].name) != 0)
		a++;
	if (a == ARRAY_SIZE(actions) || !number_read(argv[3], UINT32_MAX, &node_id) ||
	    !number_read(argv[4], UINT32_MAX, &flags))
		return command_refuse(COMMAND_USAGE,
				      "step is only for qarbctl of the same release");
	__fpurge(stdin); /* the rest of the answer to the question */
	node_parse(&before, read_part());
	node_parse(&after, read_part());
	for (uint32_t i = 0; i < ARBITERS_MAX; i++)
		keys[i] = read_part();
	from = (flags & FLAG_BACK) != 0 ? &after : &before;
	to = (flags & FLAG_BACK) != 0 ? &before : &after;
	return actions[a].run() ? COMMAND_DONE : COMMAND_FAILED;
}
