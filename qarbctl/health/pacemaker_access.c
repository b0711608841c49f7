/* SPDX-License-Identifier: GPL-2.0-or-later */
/* When the detectors may ask Pacemaker, for how long, and the CIB that they share. */
#include <stdlib.h>

#include "cib/scheduler/simulate.h"
#include "qarbctl/health/crm_mon.h"
#include "qarbctl/health/health.h"
#include "qarbctl/shared/crmcheck.h"
#include "qarbctl/shared/quorumstate.h"
#include "sys/clock.h"

bool health_sees_pacemaker(const struct health *h)
{
	return h->s->arb.evict.bridge && h->s->arb.evict.known && h->s->arb.quorate;
}

/* Without quorum, the services may run in another partition. */
bool health_sees_services(const struct health *h)
{
	bool has_status = h->s->node_count != 0;

	if (has_status)
		return h->s->arb.quorate && (health_sees_pacemaker(h) || health_fencer_runs());
	return health_fencer_runs() && quorumstate_of(0).quorate;
}

/* In an emergency the answer must not wait for Pacemaker, and would come last anyway. */
bool health_may_ask_pacemaker(const struct health *h)
{
	return h->s->arb.evict.bridge && h->s->arb.evict.known && h->verdict <= HEALTH_AT_RISK;
}

/* A watchdog that is not armed is no emergency, and only the CIB shows what depends on it. */
bool health_may_check_cib(const struct health *h)
{
	return health_may_ask_pacemaker(h) ||
	       (health_has(h, PROBLEM_NO_WATCHDOG) && h->s->arb.evict.known && h->missing == 0);
}

/* returns: how long to wait for cibadmin or crm_mon. It is less in an emergency. */
static uint32_t health_wait_ms(const struct health *h)
{
	return health_may_check_cib(h) ? HEALTH_CIB_WAIT_MS : HEALTH_URGENT_WAIT_MS;
}

void health_raise_unchecked(struct health *h, const char *why)
{
	if (!health_has(h, PROBLEM_CIB_UNCHECKED))
		PROBLEM_RAISE(h, CIB_UNCHECKED, .detail = why);
}

/* The XML that one of Pacemaker's programs has printed. It is kept for the next calls in a ring. */
struct kept_answer {
	char *text; /* this and root are nullptr if the program has failed */
	xmlNode *root;
	bool hangs; /* the program has used up its time */
	uint64_t asked_ms, keep_until_ms;
	struct ring_id ring;
};

static struct kept_answer cib, state;
static uint64_t cib_digest;

/* returns: whether it has asked. */
static bool renew(const struct health *h, struct kept_answer *a, char *(*ask)(uint32_t timeout_ms))
{
	uint64_t now_ms = clock_now_ms();

	if (h->asked_ms < a->keep_until_ms && ring_same(&a->ring, &h->s->arb.view.ring))
		return false;
	free(a->text);
	cibxml_free(a->root);
	a->ring = h->s->arb.view.ring;
	a->asked_ms = now_ms;
	a->text = ask(health_wait_ms(h));
	a->root = a->text != nullptr ? cibxml_parse(a->text) : nullptr;
	a->hangs = a->text == nullptr && clock_now_ms() >= now_ms + health_wait_ms(h);
	a->keep_until_ms = clock_now_ms() + HEALTH_KEEP_MS;
	return true;
}

const char *health_cib(const struct health *h)
{
	if (renew(h, &cib, crmcheck_cib))
		cib_digest = cib.text != nullptr ? cibsimulate_digest_cib(cib.text, cib.root) : 0;
	return cib.text;
}

const xmlNode *health_cib_root(void)
{
	return cib.root;
}

uint64_t health_cib_digest(void)
{
	return cib_digest;
}

uint64_t health_cib_read_ms(void)
{
	return cib.asked_ms;
}

bool health_cib_hangs(void)
{
	return cib.hangs;
}

const xmlNode *health_crm_mon(const struct health *h)
{
	(void)renew(h, &state, crmcheck_state);
	return state.root;
}
