/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Watches the hosts of a witness that the worker does not use. Otherwise a dead second address
 * would show only when the first one fails. A thread reads the header through each of them, on a
 * connection of its own, so that no heartbeat is delayed.
 */
#include <sched.h>
#include <stdio.h>
#include <string.h>

#include "base/util.h"
#include "qarbd/shared/log.h"
#include "qarbd/worker/witness.h"
#include "sys/clock.h"

enum {
	SPARE_LOOK_MS = 30000,	/* while all hosts work */
	SPARE_LOOK_RESTS = 30,	/* a look costs as much traffic as many heartbeats */
	SPARE_RETRY_MS = 5000,	/* after a failure */
	SPARE_FAILURES_DEAD = 2 /* one failure may be a lost packet, or a restart of the witness */
};

/* ---- the thread ---- */

static bool has_address(const struct net_hosts *hosts, const char *address)
{
	for (uint32_t i = 0; i < hosts->count; i++)
		if (strcmp(hosts->address[i], address) == 0)
			return true;
	return false;
}

/* in and out: addresses, those of this host alone. */
static void try_host(const struct witness_link *r, struct spare_trial *t, uint32_t host,
		     struct net_hosts *addresses)
{
	struct witness_address one = { .host_count = 1 };
	struct witness w = {};

	memcpy(one.host[0], r->address.host[host], sizeof(one.host[0]));
	witness_resolve(&one, addresses);
	if (addresses->count == 0)
		witness_explain(&w, addresses->failure, "%s", addresses->why);
	else if (has_address(addresses, t->in_use) ||
		 witness_link_peek(r, &w, addresses, &t->credentials, t->head))
		witness_explain(&w, FAILURE_NONE, "%s", "");
	t->failure[host] = w.failure;
	memcpy(t->why[host], w.why, sizeof(t->why[host]));
}

void *spare_watch(void *context)
{
	struct net_hosts addresses[WITNESSADDR_HOSTS_MAX] = {};
	struct witness_link *r = context;
	struct spare_trial *t = &r->spare.trial;

	/* This thread must not compete with the worker, whose priority it has inherited. */
	(void)sched_setscheduler(0, SCHED_OTHER, &(struct sched_param){});
	for (;;) {
		if (sem_wait(&r->spare.wake) != 0)
			continue;
		for (uint32_t host = 0; host < r->address.host_count; host++)
			try_host(r, t, host, &addresses[host]);
		atomic_store(&t->busy, false);
	}
	return nullptr;
}

/* ---- the worker ---- */

static void take_host(struct witness_link *r, uint32_t host)
{
	struct spare *s = &r->spare;
	const char *name = r->address.host[host];

	if (s->trial.failure[host] == FAILURE_NONE) {
		if (s->failures[host] == SPARE_FAILURES_DEAD)
			log_info("device=witness:%s: this address works again", name);
		s->failures[host] = 0;
		return;
	}
	s->next_look_ms = clock_now_ms() + SPARE_RETRY_MS;
	if (s->failures[host] < SPARE_FAILURES_DEAD && ++s->failures[host] == SPARE_FAILURES_DEAD)
		log_warning("device=witness:%s: this address cannot replace the one in use: %s",
			    name, s->trial.why[host]);
	if (s->failures[host] < SPARE_FAILURES_DEAD || s->dead_host[0] != 0)
		return;
	memcpy(s->dead_host, name, sizeof(s->dead_host));
	memcpy(s->why, s->trial.why[host], sizeof(s->why));
}

static void take_result(struct witness_link *r)
{
	struct spare *s = &r->spare;

	s->trial.wanted = false;
	s->next_look_ms = clock_now_ms() +
			  max_u64(SPARE_LOOK_MS, (uint64_t)SPARE_LOOK_RESTS * r->rest_ms);
	s->dead_host[0] = s->why[0] = 0;
	for (uint32_t host = 0; host < r->address.host_count; host++)
		take_host(r, host);
}

void spare_connected(struct witness_link *r)
{
	struct spare *s = &r->spare;

	/* A look that overlaps with an outage of the witness says nothing about its addresses. */
	s->trial.wanted = false;
	if (strcmp(s->trial.in_use, r->w.address) != 0)
		s->next_look_ms = 0;
}

void spare_renew(struct witness_link *r)
{
	struct spare *s = &r->spare;
	struct spare_trial *t = &s->trial;

	if (r->address.host_count < 2 || r->uuid == nullptr || atomic_load(&t->busy))
		return;
	if (t->wanted)
		take_result(r);
	if (clock_now_ms() < s->next_look_ms)
		return;
	s->next_look_ms = clock_now_ms() + SPARE_RETRY_MS; /* if this look is discarded */
	memcpy(t->in_use, r->w.address, sizeof(t->in_use));
	t->credentials = r->rekey.working;
	t->wanted = true;
	atomic_store(&t->busy, true);
	(void)sem_post(&s->wake);
}
