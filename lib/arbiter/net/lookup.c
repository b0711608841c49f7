/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "arbiter/net/lookup.h"

#include <sched.h>
#include <stdio.h>

#include "sys/clock.h"
#include "sys/thread.h"

enum { LOOKUP_PAUSE_MS = 1000, LOOKUP_STACK_SIZE = 1024 * 1024 };

static void lookup_resolve(struct lookup *l)
{
	const char *name = l->name;

	hosts_resolve(&name, 1, &l->found);
	atomic_store(&l->done, true);
}

static void *lookup_thread(void *lookup)
{
	/* This thread must not compete with its caller, whose priority it has inherited. */
	(void)sched_setscheduler(0, SCHED_OTHER, &(struct sched_param){});
	lookup_resolve(lookup);
	return nullptr;
}

static void lookup_begin(struct lookup *l, const char *host)
{
	(void)snprintf(l->name, sizeof(l->name), "%s", host);
	l->found = l->hosts;
	atomic_store(&l->done, false);
	l->running = thread_start(lookup_thread, l, LOOKUP_STACK_SIZE);
	/* Without an address, the caller has nothing better to do than to wait. */
	if (!l->running && l->hosts.count == 0) {
		l->running = true;
		lookup_resolve(l);
	}
}

void lookup_advance(struct lookup *l, const char *host)
{
	if (l->running && atomic_load(&l->done)) {
		l->running = false;
		l->hosts = l->found;
		l->ended_ms = clock_now_ms();
	}
	if (!l->running && clock_now_ms() >= l->ended_ms + LOOKUP_PAUSE_MS)
		lookup_begin(l, host);
}

void lookup_remember(struct lookup *l, const char *address)
{
	if (address[0] == 0)
		return;
	(void)snprintf(l->hosts.address[0], sizeof(l->hosts.address[0]), "%s", address);
	l->hosts.count = 1;
}
