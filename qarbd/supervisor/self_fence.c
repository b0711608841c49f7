/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "qarbd/supervisor/supervisor.h"

#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <linux/reboot.h>
#include <signal.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <unistd.h>

#include "model/config_key.h"
#include "qarbd/shared/log.h"

enum {
	SELF_FENCE_CHECK_MS = 200,   /* how often to check whether a process has exited */
	SELF_FENCE_SIGNAL_MS = 5000, /* SIGTERM is repeated, in case it was lost */
	SELF_FENCE_METHOD_MS = 1000, /* after this time the next method is tried */
	SELF_FENCE_AGAIN_MS = 10000, /* pause after all methods have failed */
	/* A power-off shuts the devices down. That can stop the watchdog and then hang. So the
	 * reboot follows before the shortest watchdog_timeout_ms has passed. */
	SELF_FENCE_OFF_MS = 4000,
};

void self_fence_open(struct self_fence *s, const char *sysrq)
{
	memset(s, 0, sizeof(*s));
	s->contained = sysrq == nullptr;
	/* Open it now: when the storage is dead, opening anything may hang. */
	s->sysrq_fd = s->contained ? -1 : open(sysrq, O_WRONLY | O_CLOEXEC);
}

/* Read /proc/PID/status.
 * out: uid, the real uid; nested, whether the process is in a pid namespace below that of /proc,
 * as in a container. Then its NSpid line has more than one pid.
 * returns: RC_OK | RC_NOTFOUND: the process has exited | RC_REFUSED: the file is unreadable. */
static enum rc self_fence_read_status(const char *path, uint32_t *uid, bool *nested)
{
	char line[256];
	bool has_uid = false;
	enum rc rc;
	FILE *f;

	errno = 0;
	*uid = UINT32_MAX;
	*nested = false; /* a kernel without namespaces has no NSpid line */
	f = fopen(path, "re");
	while (f != nullptr && fgets(line, sizeof(line), f) != nullptr) {
		uint32_t inner_pid;

		if (sscanf(line, "Uid: %" SCNu32, uid) == 1)
			has_uid = true;
		if (sscanf(line, "NSpid: %*u %" SCNu32, &inner_pid) == 1)
			*nested = true;
	}
	rc = has_uid ? RC_OK : RC_REFUSED;
	if (!has_uid && (errno == ENOENT || errno == ESRCH))
		rc = RC_NOTFOUND;
	if (f != nullptr)
		(void)fclose(f);
	return rc;
}

/* Does the process belong to this node's cluster stack? Its name proves nothing, because any user
 * can run a program under any name, even a set-user-id program. Only the real uid shows who started
 * it. Processes in containers on this host do not count. */
static enum rc self_fence_check_owner(int32_t pid)
{
	char path[32];
	uint32_t uid;
	uint32_t own_uid;
	bool nested;
	bool own_nested;
	enum rc rc;

	(void)snprintf(path, sizeof(path), "/proc/%d/status", (int)pid);
	rc = self_fence_read_status(path, &uid, &nested);
	if (rc != RC_OK)
		return rc;
	if (self_fence_read_status("/proc/self/status", &own_uid, &own_nested) != RC_OK ||
	    own_nested)
		return RC_REFUSED;
	return !nested && (uid == 0 || uid == own_uid) ? RC_OK : RC_NOTFOUND;
}

int self_fence_find(const char *name)
{
	int32_t one;
	int pid = 0;
	DIR *d = opendir("/proc");

	if (d == nullptr)
		return SELF_FENCE_UNKNOWN;
	while (pid <= 0 && (one = proc_next(d)) != 0) {
		char comm[PROC_NAME_SIZE];
		enum rc rc;

		proc_name_of(one, comm);
		if (strcmp(comm, name) != 0)
			continue;
		rc = self_fence_check_owner(one);
		if (rc != RC_NOTFOUND)
			pid = rc == RC_OK ? one : SELF_FENCE_UNKNOWN;
	}
	(void)closedir(d);
	return pid;
}

bool self_fence_contained(void)
{
	const ino_t first = 0xeffffffc; /* the kernel's PROC_PID_INIT_INO */
	struct stat st;

	return stat("/proc/self/ns/pid", &st) == 0 && st.st_ino != first;
}

void self_fence_prefer_off(struct self_fence *s, const struct config *c)
{
	if (s->phase != SELF_FENCE_FENCE)
		s->off_is_due = !c->evict_action_is_set || c->policy.evict_action == FENCE_OFF;
}

void self_fence_begin(struct self_fence *s, enum self_act act, uint64_t now_ms)
{
	if (act == SELF_REBOOT && s->phase != SELF_FENCE_FENCE) {
		s->phase = SELF_FENCE_FENCE;
		s->tried = 0;
	} else if (act == SELF_STOP && s->phase == SELF_FENCE_NONE) {
		s->phase = SELF_FENCE_PACEMAKER;
		log_crit("stopping the cluster stack of this node: first Pacemaker, then corosync");
	} else {
		return;
	}
	s->since_ms = now_ms;
	s->next_ms = now_ms;
}

/* No sync comes first: it could hang for as long as the storage does.
 * returns: whether the kernel has accepted the request. */
static bool self_fence_ask_kernel(const struct self_fence *s, enum self_fence_method method,
				  bool off)
{
	if (method == SELF_FENCE_SYSRQ)
		return write(s->sysrq_fd, off ? "o" : "b", 1) == 1;
	return syscall(SYS_reboot, LINUX_REBOOT_MAGIC1, LINUX_REBOOT_MAGIC2,
		       off ? LINUX_REBOOT_CMD_POWER_OFF : LINUX_REBOOT_CMD_RESTART, nullptr) == 0;
}

static void self_fence_reboot(struct self_fence *s, const struct config *c, uint64_t now_ms)
{
	enum self_fence_method method;

	if (c->self_fence_count == 0)
		return;
	method = s->contained ? SELF_FENCE_REBOOT : c->self_fence[s->tried % c->self_fence_count];
	if (s->off_is_due) {
		s->off_is_due = false;
		s->next_ms = now_ms + SELF_FENCE_OFF_MS;
		log_crit("switching this node off: %s", config_key_word(KEY_self_fence, method));
		if (self_fence_ask_kernel(s, method, true))
			return;
	}
	if (s->tried < c->self_fence_count)
		log_crit("rebooting this node: %s", config_key_word(KEY_self_fence, method));
	(void)self_fence_ask_kernel(s, method, false);
	s->tried++;
	s->next_ms = now_ms + (s->tried % c->self_fence_count != 0 ? SELF_FENCE_METHOD_MS
								   : SELF_FENCE_AGAIN_MS);
}

/* Send SIGTERM to a program.
 * returns: whether it has exited. If that is unknown, the program counts as running, and the node
 * reboots after stop_timeout_ms. */
static bool self_fence_terminate(struct self_fence *s, const char *name, uint64_t now_ms)
{
	int pid = self_fence_find(name);

	if (pid == 0)
		return true;
	if (now_ms >= s->next_ms && pid != SELF_FENCE_UNKNOWN) {
		(void)kill(pid, SIGTERM);
		s->next_ms = now_ms + SELF_FENCE_SIGNAL_MS;
	}
	return false;
}

uint64_t self_fence_step(struct self_fence *s, const struct config *c, uint64_t now_ms)
{
	if ((s->phase == SELF_FENCE_PACEMAKER || s->phase == SELF_FENCE_COROSYNC) &&
	    now_ms >= s->since_ms + c->stop_timeout_ms) {
		log_crit("the cluster stack did not stop within %u ms", c->stop_timeout_ms);
		self_fence_begin(s, SELF_REBOOT, now_ms);
	}
	/* Without corosync, Pacemaker exits and leaves its services running. */
	if (s->phase == SELF_FENCE_PACEMAKER && self_fence_find("corosync") == 0) {
		log_crit("corosync has ended, so Pacemaker cannot stop the services");
		self_fence_begin(s, SELF_REBOOT, now_ms);
	}
	switch (s->phase) {
	case SELF_FENCE_NONE:
	case SELF_FENCE_STOPPED:
		return UINT64_MAX;
	case SELF_FENCE_PACEMAKER:
		if (!self_fence_terminate(s, "pacemakerd", now_ms))
			break;
		s->phase = SELF_FENCE_COROSYNC;
		s->next_ms = now_ms;
		break;
	case SELF_FENCE_COROSYNC:
		if (!self_fence_terminate(s, "corosync", now_ms))
			break;
		s->phase = SELF_FENCE_STOPPED;
		log_crit("the cluster stack of this node is stopped");
		return now_ms;
	case SELF_FENCE_FENCE:
		if (now_ms >= s->next_ms)
			self_fence_reboot(s, c, now_ms);
		return s->next_ms;
	}
	return now_ms + SELF_FENCE_CHECK_MS;
}
