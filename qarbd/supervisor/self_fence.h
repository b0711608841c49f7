/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * How the supervisor ends this node: it reboots at once, or stops the cluster stack first.
 * Stopping is no fencing, because it is not confirmed to any other node.
 */
#ifndef QARBD_SUPERVISOR_SELF_FENCE_H
#define QARBD_SUPERVISOR_SELF_FENCE_H

#include "model/config.h"

enum self_fence_phase {
	SELF_FENCE_NONE = 0,
	SELF_FENCE_PACEMAKER, /* its services end first */
	SELF_FENCE_COROSYNC,  /* never while pacemakerd still runs */
	SELF_FENCE_STOPPED,   /* the stack is down */
	SELF_FENCE_FENCE,     /* one method after the other, for ever */
};

struct self_fence {
	int sysrq_fd; /* -1: cannot be used */
	bool contained;
	enum self_fence_phase phase;
	uint64_t since_ms;
	uint64_t next_ms; /* of the next signal or method */
	uint32_t tried;
};

/* Is this a container? The kernel behind /proc/sysrq-trigger is that of the host and of all its
 * other containers. reboot(2) ends only this container. */
bool self_fence_contained(void);
/* Open what must be ready when nothing else works any more.
 * in: sysrq, the trigger's path; NULL: this is a container, and only reboot(2) may be used. */
void self_fence_open(struct self_fence *s, const char *sysrq);
/* Begin, or turn a stop into a reboot. Any other call changes nothing. */
void self_fence_begin(struct self_fence *s, enum self_act act, uint64_t now_ms);
/* Do what is due. returns: when to call again; UINT64_MAX: nothing is in progress. */
uint64_t self_fence_step(struct self_fence *s, const struct config *c, uint64_t now_ms);

/* Ask the kernel for an immediate reboot.  returns: RC_OK: asked | RC_NOTFOUND | RC_IO. */
enum rc self_fence_sysrq(const struct self_fence *s);

enum { SELF_FENCE_UNKNOWN = -1 };
/* returns: the pid of a process of this name in this process's pid namespace that root or this
 * process's user has started; 0 if there is none; SELF_FENCE_UNKNOWN if that cannot be found out.
 */
int self_fence_find(const char *name);

#endif
