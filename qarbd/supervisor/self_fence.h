/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Self-fencing: the supervisor reboots this node at once, or stops its cluster stack. Stopping does
 * not replace fencing, because no other node gets a confirmation of it.
 */
#ifndef QARBD_SUPERVISOR_SELF_FENCE_H
#define QARBD_SUPERVISOR_SELF_FENCE_H

#include "model/config.h"

enum self_fence_phase {
	SELF_FENCE_NONE = 0,
	SELF_FENCE_PACEMAKER, /* Pacemaker stops its resources and exits */
	SELF_FENCE_COROSYNC,  /* begins only after pacemakerd has exited */
	SELF_FENCE_STOPPED,   /* the stack is down */
	SELF_FENCE_FENCE,     /* rebooting: the methods are tried in turn, forever */
};

struct self_fence {
	int sysrq_fd; /* -1: cannot be used */
	bool contained;
	enum self_fence_phase phase;
	uint64_t since_ms;
	uint64_t next_ms; /* when to send the next signal or try the next method */
	uint32_t tried;
};

/* Does this process run in a container? There, /proc/sysrq-trigger would reboot the host with all
 * its containers, whereas reboot(2) ends only this container. */
bool self_fence_contained(void);
/* Open /proc/sysrq-trigger in advance, because open() may hang once the storage has failed.
 * in: sysrq, the path of the trigger; NULL in a container, where only reboot(2) may be used. */
void self_fence_open(struct self_fence *s, const char *sysrq);
/* Begin self-fencing, or escalate a stop to a reboot. Any other call has no effect. */
void self_fence_begin(struct self_fence *s, enum self_act act, uint64_t now_ms);
/* Do what is due. returns: when to call again; UINT64_MAX: nothing is in progress. */
uint64_t self_fence_step(struct self_fence *s, const struct config *c, uint64_t now_ms);

/* Ask the kernel for an immediate reboot.  returns: RC_OK | RC_NOTFOUND | RC_IO. */
enum rc self_fence_sysrq(const struct self_fence *s);

enum { SELF_FENCE_UNKNOWN = -1 };
/* Find a process by name. It must be in the caller's pid namespace, and must have been started by
 * root or by the caller's user.
 * returns: its pid | 0: there is none | SELF_FENCE_UNKNOWN: /proc cannot be read. */
int self_fence_find(const char *name);

#endif
