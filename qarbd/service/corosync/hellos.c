/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Carries hellos between the decider and corosync's process group. */
#include "qarbd/service/service.h"

#include "arbiter/disk/blkdev.h"
#include "qarbd/shared/log.h"
#include "sys/clock.h"
#include "sys/smallfile.h"

/* A hello that was sent before that says nothing about the ring. */
enum { EXCHANGE_ECHO_MS = 250 };

enum { EXCHANGE_NOTICE_MS = 1000 };

static void take_hello(const struct hello_record *r, void *user)
{
	struct exchange *x = user;

	if (r->hello.node_id == x->config->own_node_id) {
		x->echoed = r->arbiter_index == x->sent.arbiter_index &&
			    r->hello.sequence == x->sent.hello.sequence;
		return;
	}
	strangers_take_hello(&x->strangers, r->hello.node_id, r->hello.sequence != HELLO_CUT_OFF);
	if (r->hello.sequence != HELLO_CUT_OFF)
		atomic_store(&x->m->diskio[r->arbiter_index].named,
			     blkdev_short_uuid(r->hello.uuid));
	/* If the queue is full this hello is dropped: another one follows. */
	queue_put(&x->m->hellos.queue, r, sizeof(*r));
	shm_wake(x->m, PROC_DECIDER);
}

static void take_decree(uint32_t node_id, const struct decree_notice *n, void *user)
{
	struct exchange *x = user;

	if (node_id == x->config->own_node_id) {
		x->echoed_notice_ms = n->stamp_ms;
		strangers_take_echo(&x->strangers);
	} else if (!ring_none(&n->ring)) {
		LATEST_PUT(&x->m->decree_heard, &n->ring);
		shm_wake(x->m, PROC_DECIDER);
	}
}

static void take_pair_hello(const struct pair_heard *heard, void *user)
{
	struct exchange *x = user;

	if (heard->hello.node_id != x->config->own_node_id)
		strangers_take_pair_hello(&x->strangers, heard->hello.node_id);
	if (policy_has_slots(&x->config->policy))
		return;
	queue_put(&x->m->pair_hellos.queue, heard, sizeof(*heard));
	shm_wake(x->m, PROC_DECIDER);
}

static void take_notice(uint32_t node_id, const struct qnetd_notice *n, void *user)
{
	struct exchange *x = user;

	if (node_id != x->config->own_node_id)
		strangers_take_notice(&x->strangers, node_id, n);
}

static void take_group(const struct members *listeners, void *user)
{
	struct exchange *x = user;

	strangers_take_group(&x->strangers, listeners);
}

static void take_poison(uint32_t node_id, uint32_t target_id, void *user)
{
	struct exchange *x = user;

	if (target_id != x->config->own_node_id)
		return;
	log_crit("this node still runs after its fencing, and is poisoned by node %u", node_id);
	shm_fence_self(x->m, x->config->policy.on_poison, true);
}

static void take_renewal(uint32_t node_id, const struct renewal_message *message, void *user)
{
	struct exchange *x = user;

	renew_take(&x->renew, node_id, message);
}

/* A poison is not repeated, because the node may have rebooted by the next ring. */
static void send_poison(struct exchange *x)
{
	uint32_t target_id = atomic_exchange(&x->m->poison_id, 0);

	if (target_id != 0 && x->joined && cpg_messages_send_poison(target_id) == RC_OK)
		log_err("node %u still runs after its fencing, and is poisoned", target_id);
}

void hellos_send(struct exchange *x)
{
	struct pair_hello hello;

	send_poison(x);
	/* Hellos are rare, and only one that comes back shows the decider who listens. */
	if (x->peer_listens != cpg_messages_peer_listens()) {
		x->peer_listens = !x->peer_listens;
		x->pair_hello_count = 0;
	}
	if (x->joined && LATEST_TAKE(&x->m->pair_hello, x->pair_hello_count, &hello) &&
	    cpg_messages_send_pair(&hello) == RC_GONE) {
		cpg_messages_close();
		x->joined = false;
	}
	for (uint32_t i = 0; i < ARBITERS_MAX && x->joined; i++) {
		if (!LATEST_TAKE(&x->m->hello[i], x->hello_count[i], &x->sent))
			continue;
		x->sent_ms = clock_now_ms();
		if (cpg_messages_send(&x->sent) == RC_GONE) {
			cpg_messages_close();
			x->joined = false;
		}
	}
}

void hellos_init(struct exchange *x, struct shm *m, const struct config *config)
{
	*x = (struct exchange){ .m = m, .config = config };
	x->renew = (struct renew){ .m = m, .config = config, .dir = STATE_DIR };
	strangers_init(&x->strangers, m, config, STATE_DIR);
	cpg_messages_take_notices(take_notice);
	cpg_messages_take_group(take_group);
	cpg_messages_take_renewals(take_renewal);
	cpg_messages_take_decrees(take_decree);
	cpg_messages_take_poison(take_poison);
	cpg_messages_take_pair(take_pair_hello);
}

void hellos_join(struct exchange *x)
{
	if (!x->joined)
		x->joined = cpg_messages_connect(take_hello, x) == RC_OK;
}

uint64_t hellos_send_decree(struct exchange *x, bool wants_echo)
{
	struct shm_decree decree = {};
	uint64_t now_ms = clock_now_ms();

	(void)LATEST_GET(&x->m->decree, &decree);
	if (!x->joined || (ring_none(&decree.ring) && !wants_echo))
		return UINT64_MAX;
	if (now_ms < x->notice_due_ms)
		return x->notice_due_ms;
	x->notice_due_ms = now_ms + EXCHANGE_NOTICE_MS;
	if (cpg_messages_send_decree(&(struct decree_notice){ decree.ring, now_ms }) == RC_GONE) {
		cpg_messages_close();
		x->joined = false;
	}
	return x->notice_due_ms;
}

uint64_t hellos_send_notice(struct exchange *x)
{
	const struct qnetd_notice notice = strangers_own_notice(&x->strangers);
	enum rc rc;

	if (!x->joined || !x->strangers.owes_notice || !x->strangers.known.is_configured ||
	    policy_has_slots(&x->config->policy))
		return UINT64_MAX;
	rc = cpg_messages_send_notice(&notice);
	if (rc == RC_GONE) {
		cpg_messages_close();
		x->joined = false;
	}
	x->strangers.owes_notice = rc != RC_OK;
	return rc == RC_AGAIN ? clock_now_ms() + EXCHANGE_NOTICE_MS : UINT64_MAX;
}

uint64_t hellos_renew(struct exchange *x)
{
	struct renewal_message message;

	renew_record(&x->renew);
	while (x->joined && renew_next(&x->renew, &message)) {
		if (cpg_messages_send_renewal(&message) == RC_GONE) {
			cpg_messages_close();
			x->joined = false;
		}
	}
	return x->joined ? renew_deadline_ms(&x->renew) : UINT64_MAX;
}

void hellos_receive(struct exchange *x)
{
	if (cpg_messages_dispatch() != RC_OK) {
		cpg_messages_close();
		x->joined = false;
	}
}

bool hellos_take_echo(struct exchange *x)
{
	uint64_t sent_ms = x->echoed ? x->sent_ms : x->echoed_notice_ms;

	x->echoed = false;
	x->echoed_notice_ms = 0;
	return sent_ms != 0 && clock_now_ms() < sent_ms + EXCHANGE_ECHO_MS;
}
