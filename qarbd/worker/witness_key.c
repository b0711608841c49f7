/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Chooses the key for a worker's witness. A key that has worked stays in use, also for new
 * connections, until the witness accepts the one in the key file. A thread watches that file and
 * tries a new key on a second connection, so that neither delays a heartbeat.
 */
#include <sched.h>
#include <stdio.h>
#include <string.h>

#include "qarbd/shared/log.h"
#include "qarbd/worker/witness.h"
#include "sys/clock.h"

enum {
	REKEY_LOOK_MS = 1000,
	REKEY_RETRY_MS = 10000, /* for a rejected key, which the witness may yet be given */
	REKEY_TIMEOUT_MS = 3000,
};

static bool same_key(const struct credentials *a, const struct credentials *b)
{
	return memcmp(&a->key, &b->key, sizeof(a->key)) == 0;
}

/* ---- the thread ---- */

/* Check the disk on a connection that only reads, so that the worker's session stays if this is
 * another disk.  returns: whether t->w can be used. */
static bool try_key(const struct witness_link *r, struct rekey_trial *t,
		    const struct credentials *c)
{
	const struct witness_params params = { .address = &r->address,
					       .hosts = &t->hosts,
					       .credentials = c,
					       .name = &r->name,
					       .timeout_ms = REKEY_TIMEOUT_MS };
	static uint8_t head[HEADWIRE_SLOT_OFFSET];

	return witness_link_peek(r, &t->w, &t->hosts, c, head) &&
	       witness_connect(&t->w, &params) == RC_OK;
}

void *rekey_watch(void *context)
{
	struct witness_link *r = context;
	struct rekey_trial *t = &r->rekey.trial;
	struct credentials found, rejected = {};
	uint64_t retry_ms = 0;

	/* This thread must not compete with the worker, whose priority it has inherited. */
	(void)sched_setscheduler(0, SCHED_OTHER, &(struct sched_param){});
	for (;;) {
		bool loaded, due;

		if (sem_wait(&r->rekey.wake) != 0)
			continue;
		loaded = credentials_load(&found, r->rekey.dir, t->key_file, &r->address,
					  t->warning);
		due = loaded && (!same_key(&found, &rejected) || clock_now_ms() >= retry_ms);
		if (!loaded) {
			retry_ms = 0;
		} else if (same_key(&found, &t->credentials) || (due && try_key(r, t, &found))) {
			t->credentials = found;
			t->warning[0] = 0;
			retry_ms = 0;
		} else if (due && t->w.rejected) {
			memcpy(t->warning, t->w.why, sizeof(t->warning));
			rejected = found;
			retry_ms = clock_now_ms() + REKEY_RETRY_MS;
		}
		atomic_store(&t->busy, false);
	}
	return nullptr;
}

/* ---- the worker ---- */

enum rc rekey_connect(struct witness_link *r, struct witness_params *params)
{
	struct rekey *k = &r->rekey;
	struct witness *w = &r->w;
	bool known = k->working.path[0] != 0 || !r->address.tls;
	bool rejected_before = w->rejected;
	struct credentials found;
	enum rc rc = RC_NOTFOUND;

	if (k->ban[0] != 0) {
		witness_explain(w, FAILURE_BANNED, "%s", k->ban);
		w->heard = true;
		return rc;
	}
	k->trial.wanted = false;
	k->rejected[0] = 0;
	params->credentials = &k->working;
	if (known)
		rc = witness_connect(w, params);
	if (!known || (rc == RC_NOTFOUND && w->rejected && !w->banned && r->address.tls)) {
		if (!credentials_load(&found, k->dir, k->key_file, &r->address, w->why)) {
			w->failure = found.failure;
			return RC_REFUSED;
		}
		params->credentials = &found;
		/* A witness that stops during the handshake seems to reject the key, but only once.
		 */
		if (!known || !rejected_before || !same_key(&found, &k->working))
			rc = witness_connect(w, params);
		if (rc == RC_OK) {
			k->working = found;
			k->warning[0] = 0;
		}
		if (rc != RC_OK && w->failure == FAILURE_BAD_KEY && found.key.size != 0)
			memcpy(k->rejected, found.path, sizeof(k->rejected));
		params->credentials = nullptr;
	}
	if (w->banned)
		memcpy(k->ban, w->why, sizeof(k->ban));
	return rc;
}

static void take_result(struct witness_link *r, struct rekey *k, struct rekey_trial *t)
{
	const struct witness old = r->w;

	t->wanted = false;
	k->working = t->credentials;
	if (t->w.nbd != nullptr) {
		/* The old connection keeps the session until the first request on the new one. */
		r->w = t->w;
		t->w = old;
		log_info("device=witness:%s: uses the new key in %s", r->address.host[0],
			 k->working.path);
	}
	if (t->warning[0] != 0 && strcmp(k->warning, t->warning) != 0)
		log_warning("device=witness:%s: qarbd could not connect after a restart: %s",
			    r->address.host[0], t->warning);
	memcpy(k->warning, t->warning, sizeof(k->warning));
}

void rekey_renew(struct witness_link *r)
{
	struct rekey *k = &r->rekey;
	struct rekey_trial *t = &k->trial;

	if (!r->address.tls || atomic_load(&t->busy))
		return;
	if (t->wanted) {
		take_result(r, k, t);
		return;
	}
	witness_close(&t->w);
	if (clock_now_ms() < k->next_look_ms)
		return;
	k->next_look_ms = clock_now_ms() + REKEY_LOOK_MS;
	(void)snprintf(t->key_file, sizeof(t->key_file), "%s", k->key_file);
	t->hosts = r->hosts;
	t->credentials = k->working;
	t->wanted = true;
	atomic_store(&t->busy, true);
	(void)sem_post(&k->wake);
}
