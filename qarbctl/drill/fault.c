/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "qarbctl/drill/fault.h"

#include <errno.h>
#include <fcntl.h>
#include <glob.h>
#include <poll.h>
#include <stdlib.h>
#include <string.h>
#include <sys/ptrace.h>
#include <unistd.h>

#include "client/peer.h"
#include "qarbctl/node/local.h"
#include "sys/smallfile.h"

#define TABLE "table inet qarb_drill"

/* Drop corosync's packets, and no others, so that fencing and ssh go on working. The ports are
 * elements of a set, which expire. */
static bool block_corosync(uint32_t seconds)
{
	static struct config_items items;
	const char *ports = "5405, 5406, 5407, 5408, 5409, 5410, 5411, 5412";
	const char *rules;

	ctl_read(nullptr, &items);
	for (uint32_t i = 0; i < items.count; i++)
		if (strstr(items.item[i].key, ".mcastport") != nullptr)
			ports = text_make("%s, %lu", ports,
					  strtoul(items.item[i].value, nullptr, 10));
	rules = text_make(
		"add " TABLE "; delete " TABLE "; " TABLE " {"
		" set ports { type inet_service; timeout %us; elements = { %s }; };"
		" chain cut { meta l4proto { udp, sctp } th dport @ports drop; };"
		" chain in { type filter hook input priority raw; iif != lo jump cut; };"
		" chain out { type filter hook output priority raw; oif != lo jump cut; };"
		" }",
		seconds, ports);
	return LOCAL_RUN("nft", rules);
}

/* in: stat, the path of a process's file of that name. returns: its parent, if its name begins with
 * the prefix, or else 0. */
static long parent_of(const char *stat, const char *prefix)
{
	char text[128] = "";
	const char *name, *end;

	(void)smallfile_read(AT_FDCWD, stat, 0, text, sizeof(text) - 1);
	name = strchr(text, '(');
	end = strrchr(text, ')');
	if (name == nullptr || end == nullptr || strncmp(name + 1, prefix, strlen(prefix)) != 0)
		return 0;
	return strtol(end + strlen(") S"), nullptr, 10);
}

/* Unlike SIGSTOP, a tracer's stop ends with the tracer. */
static bool pause_process(pid_t pid)
{
	return ptrace(PTRACE_SEIZE, pid, nullptr, nullptr) == 0 &&
	       ptrace(PTRACE_INTERRUPT, pid, nullptr, nullptr) == 0;
}

/* Pause the children whose name begins with the prefix. in: parent, 0 if it was not found. */
static bool pause_children(long parent, const char *prefix)
{
	uint32_t paused = 0;
	glob_t all;

	errno = ESRCH;
	if (parent != 0 && glob("/proc/[0-9]*/stat", 0, nullptr, &all) == 0) {
		for (size_t i = 0; i < all.gl_pathc; i++) {
			pid_t pid = (pid_t)strtol(all.gl_pathv[i] + strlen("/proc/"), nullptr, 10);

			if (parent_of(all.gl_pathv[i], prefix) == parent)
				paused += pause_process(pid);
		}
		globfree(&all);
	}
	if (paused == 0)
		(void)command_refuse(COMMAND_FAILED, "cannot pause %s: %s", prefix,
				     strerror(errno));
	return paused != 0;
}

/* A container on this machine may run another qarbd, so start from the one that answers here. The
 * supervisor goes on, because systemd would restart it. It leaves a traced child alone. */
static bool pause_in_qarbd(const char *prefix)
{
	int32_t service;
	long supervisor = 0;

	if (peer_find("qarb", &service) == RC_OK)
		supervisor = parent_of(text_make("/proc/%d/stat", service), "qarbd");
	return pause_children(supervisor, prefix);
}

/* Pause those daemons that run. pacemakerd comes first, because it would restart the others. They
 * are found by their sockets, because they outlive a restart of their parent. */
static bool pause_pacemaker(void)
{
	static const char *const sockets[] = { "pacemakerd", "crmd", "stonith-ng" };

	for (size_t i = 0; i < ARRAY_SIZE(sockets); i++) {
		int32_t pid = 0;

		if (peer_find(sockets[i], &pid) == RC_NOTFOUND || pause_process(pid))
			continue;
		(void)command_refuse(COMMAND_FAILED, "cannot pause Pacemaker: %s", strerror(errno));
		return false;
	}
	return true;
}

static bool fault_begin(enum fault fault, uint32_t seconds)
{
	if (fault == FAULT_SPLIT)
		return block_corosync(seconds);
	if (fault == FAULT_ARBITER)
		return pause_in_qarbd("qarbd-disk");
	return pause_pacemaker();
}

int fault_cause(enum fault fault, uint32_t seconds)
{
	struct pollfd reader = { .fd = STDOUT_FILENO };

	local_catch_signals();
	(void)signal(SIGTSTP, SIG_IGN);
	if (!fault_begin(fault, seconds))
		return COMMAND_FAILED;
	(void)fputs(FAULT_BEGUN, stdout);
	(void)fflush(stdout);
	if (local_signal == 0)
		(void)poll(&reader, 1, (int)seconds * 1000);
	return fault != FAULT_SPLIT || LOCAL_RUN("nft", "delete " TABLE) ? COMMAND_DONE
									 : COMMAND_FAILED;
}
