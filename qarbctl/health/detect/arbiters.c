/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Finds the arbiters that members have lost and why, the witnesses that cannot write, and their
 * dead addresses. A node knows only the cause of its own loss. */
#include <inttypes.h>

#include "arbiter/access.h"
#include "model/kind.h"
#include "qarbctl/disk/disk.h"
#include "qarbctl/health/health.h"
#include "qarbctl/predict/times.h"

/* The problem for a failure on this node, if no member reaches the arbiter and if one does.
 * PROBLEM_NONE: the path of this node is to blame. DISK_SILENT and DISK_SLOW stand for the problems
 * of a witness too. */
static const struct {
	enum problem_id lost_by_all, lost_here;
} causes[] = {
#define CAUSE(failure, by_all, here) [FAILURE_##failure] = { PROBLEM_##by_all, PROBLEM_##here }
	CAUSE(NONE, DISK_SILENT, NONE),
	CAUSE(OTHER, DISK_SILENT, NONE),
	CAUSE(NO_NAME, WITNESS_NAME, WITNESS_NAME),
	CAUSE(NO_ROUTE, NONE, NONE),
	CAUSE(NO_ANSWER, DISK_SILENT, NONE),
	CAUSE(LARGE_PACKETS, WITNESS_MTU, WITNESS_MTU),
	CAUSE(NOT_LISTENING, WITNESS_STOPPED, NONE),
	CAUSE(NOT_A_WITNESS, WITNESS_SETTINGS, WITNESS_SETTINGS),
	CAUSE(TLS_DIFFERS, WITNESS_SETTINGS, WITNESS_SETTINGS),
	CAUSE(NO_KEY, WITNESS_KEY, WITNESS_KEY),
	CAUSE(BAD_KEY, WITNESS_KEY, WITNESS_KEY),
	CAUSE(BAD_CERTIFICATE, WITNESS_CERTIFICATE, WITNESS_CERTIFICATE),
	CAUSE(REFUSED, WITNESS_REFUSES, WITNESS_REFUSES),
	CAUSE(BANNED, SAME_NODE_ID, SAME_NODE_ID),
	CAUSE(WITNESS_STORAGE, STORAGE_FAILS, STORAGE_FAILS),
	CAUSE(IO, DISK_SILENT, NONE),
	CAUSE(NOT_FOUND, DISK_SILENT, NONE),
	CAUSE(READ_ONLY, DISK_READ_ONLY, DISK_READ_ONLY),
	CAUSE(UNSUITABLE, WRONG_DISK, WRONG_DISK),
	CAUSE(BUSY, DISK_BUSY, DISK_BUSY),
	CAUSE(NOT_INITIALISED, ARBITER_EMPTIED, ARBITER_NOT_SHARED),
	CAUSE(BAD_HEADER, ARBITER_CORRUPT, ARBITER_CORRUPT),
	CAUSE(REPLACED, ARBITER_EMPTIED, ARBITER_CHANGED),
	CAUSE(NOT_ACCEPTED, DISK_NOT_ACCEPTED, DISK_NOT_ACCEPTED),
	CAUSE(OTHER_CLUSTER, WRONG_DISK, ARBITER_NOT_SHARED),
	CAUSE(SAME_LABEL, SAME_LABEL, SAME_LABEL),
	CAUSE(SAME_DISK, WRONG_DISK, ARBITER_NOT_SHARED),
	CAUSE(OTHER_SET, ARBITER_EMPTIED, ARBITER_OUT),
	CAUSE(NOT_SHARED, ARBITER_NOT_SHARED, ARBITER_NOT_SHARED),
	CAUSE(OLDER_STATE, OLDER_STATE, OLDER_STATE),
	CAUSE(SLOT_CORRUPT, ARBITER_CORRUPT, ARBITER_CORRUPT),
	CAUSE(SLOT_IN_USE, SAME_NODE_ID, SAME_NODE_ID),
	CAUSE(SLOT_TAKEN, ARBITER_CHANGED, ARBITER_CHANGED),
	CAUSE(NO_SLOT, NO_SLOT, NO_SLOT),
	CAUSE(SLOW, DISK_SLOW, DISK_SLOW),
	CAUSE(RETIRED, ARBITER_RETIRED, ARBITER_RETIRED),
	CAUSE(OLD_SERVER, QNETD_OLD, QNETD_OLD),
	CAUSE(SETTINGS_DIFFER, QNETD_NAMESAKE, QNETD_NAMESAKE),
	CAUSE(SAME_NODE, QNETD_NAMESAKE, QNETD_NAMESAKE),
	CAUSE(NO_LIBCURL, NO_LIBCURL, NO_LIBCURL),
	CAUSE(NO_CREDENTIALS, BUCKET_NO_CREDENTIALS, BUCKET_NO_CREDENTIALS),
	CAUSE(WRONG_CREDENTIALS, BUCKET_WRONG_CREDENTIALS, BUCKET_WRONG_CREDENTIALS),
	CAUSE(EXPIRED_CREDENTIALS, BUCKET_EXPIRED, BUCKET_EXPIRED),
	CAUSE(ACCESS_DENIED, BUCKET_DENIED, BUCKET_DENIED),
	CAUSE(WRONG_CLOCK, BUCKET_CLOCK, BUCKET_CLOCK),
	CAUSE(STORE_CERTIFICATE, BUCKET_CERTIFICATE, BUCKET_CERTIFICATE),
	CAUSE(NO_BUCKET, BUCKET_MISSING, BUCKET_MISSING),
	CAUSE(WRONG_REGION, BUCKET_REGION, BUCKET_REGION),
	CAUSE(THROTTLED, BUCKET_THROTTLED, BUCKET_THROTTLED),
	CAUSE(STORE_UNAVAILABLE, BUCKET_UNAVAILABLE, BUCKET_UNAVAILABLE),
	CAUSE(NOT_A_STORE, NOT_A_STORE, NOT_A_STORE),
	CAUSE(CONDITIONS_IGNORED, BUCKET_UNSAFE, BUCKET_UNSAFE),
	CAUSE(OBJECT_LOST, BUCKET_OBJECT_LOST, BUCKET_OBJECT_LOST),
	CAUSE(HEADER_LOST, DISK_SILENT, NONE),
	CAUSE(NO_RECORD, WITNESS_RECORD, WITNESS_RECORD),
};
static_assert(ARRAY_SIZE(causes) == FAILURE_COUNT, "a failure has no problem");

/* The same causes have other remedies with another kind of arbiter. */
static const struct {
	enum arbiter_type type;
	enum problem_id usual, own;
} kinds[] = {
	{ ARBITER_QNETD, PROBLEM_DISK_SILENT, PROBLEM_QNETD_SILENT },
	{ ARBITER_QNETD, PROBLEM_DISK_SLOW, PROBLEM_QNETD_SLOW },
	{ ARBITER_QNETD, PROBLEM_WITNESS_STOPPED, PROBLEM_QNETD_STOPPED },
	{ ARBITER_QNETD, PROBLEM_WITNESS_SETTINGS, PROBLEM_QNETD_SETTINGS },
	{ ARBITER_QNETD, PROBLEM_WITNESS_KEY, PROBLEM_QNETD_CERTIFICATE },
	{ ARBITER_QNETD, PROBLEM_WITNESS_CERTIFICATE, PROBLEM_QNETD_CERTIFICATE },
	{ ARBITER_QNETD, PROBLEM_WITNESS_REFUSES, PROBLEM_QNETD_REFUSES },
	{ ARBITER_WITNESS, PROBLEM_DISK_SILENT, PROBLEM_WITNESS_SILENT },
	{ ARBITER_WITNESS, PROBLEM_DISK_SLOW, PROBLEM_WITNESS_SLOW },
	{ ARBITER_BUCKET, PROBLEM_DISK_SILENT, PROBLEM_BUCKET_SILENT },
	{ ARBITER_BUCKET, PROBLEM_DISK_SLOW, PROBLEM_BUCKET_SLOW },
	{ ARBITER_BUCKET, PROBLEM_WITNESS_STOPPED, PROBLEM_BUCKET_SILENT },
	{ ARBITER_BUCKET, PROBLEM_WITNESS_NAME, PROBLEM_BUCKET_NAME },
};

enum problem_id problem_for_arbiter(enum problem_id id, const char *device)
{
	for (size_t i = 0; i < ARRAY_SIZE(kinds); i++)
		if (kinds[i].usual == id && kinds[i].type == kind_of(device)->type)
			return kinds[i].own;
	return id;
}

static bool is_reached(const struct health *h, uint32_t k)
{
	return (h->reached >> k & 1) != 0;
}

/* Would the nodes give this arbiter a new disk? */
static bool can_be_renewed(const struct health *h)
{
	return h->s->arb.arbiter_count == 1 && policy_has_slots(&h->s->arb.policy) &&
	       access_ops_of(h->s->disk[0].device)->has_generations;
}

/* With `qarbctl alone`, the administrator has vouched for the missing nodes, and need not wait for
 * them. */
static void raise_renewal(struct health *h)
{
	if (h->missing == 0)
		PROBLEM_RAISE(h, WITNESS_RENEWING, .arbiters = 1);
	else if (h->s->arb.alone)
		PROBLEM_RAISE(h, ARBITER_EMPTIED, .arbiters = 1);
	else
		PROBLEM_RAISE(h, WITNESS_AWAITS_NODES, .arbiters = 1, .nodes = h->missing,
			      .what = __builtin_popcountll(h->missing) == 1 ? "is" : "are");
}

/* The witness refuses this command if it has a key for the cluster, or has revoked one.
 * returns: the beginning of an advice, or nullptr. */
static const char *return_of_the_key(const struct ipc_disk *d)
{
	const struct access_ops *ops = access_ops_of(d->device);
	struct access_key_source source;

	if (d->rejected_key[0] == 0 || !ops->key_source(d->device, &source))
		return nullptr;
	return text_make("if the witness was installed again, run 'ssh root@%s %s --from=- <%s'; "
			 "otherwise ",
			 text_argument(source.host), source.command,
			 text_argument(d->rejected_key));
}

/* returns: why arbiter k is lost, or PROBLEM_NONE if only the paths of some nodes are to blame. */
static enum problem_id cause_of(const struct health *h, uint32_t k)
{
	const struct ipc_disk *d = &h->s->disk[k];
	enum arbiter_failure failure = status_failure(h->s, k);
	enum problem_id id = is_reached(h, k) ? causes[failure].lost_here
					      : causes[failure].lost_by_all;

	/* qarbd may have no reason for this, and a remedy cannot name a missing device. */
	if ((failure == FAILURE_OTHER && h->s->arb.disk[k].phase == DISK_OUT) ||
	    (id == PROBLEM_ARBITER_EMPTIED && d->device[0] == 0))
		return PROBLEM_ARBITER_OUT;
	if ((failure == FAILURE_NONE || failure == FAILURE_NO_ANSWER) &&
	    health_late_write_ms(h, k) != 0)
		return PROBLEM_WAIT_LATE_WRITE;
	return problem_for_arbiter(id, d->device);
}

static const char *detail_of(const struct ipc_disk *d)
{
	return d->failure[0] == 0 && d->failure_code != FAILURE_NONE && d->rc != RC_OK
		       ? rc_text(d->rc)
		       : d->failure;
}

/* Only a hello of the node that has caused it makes an arbiter shared again. Without that node,
 * qarbd must be restarted (protocol.md#hellos). */
static void raise_not_shared(struct health *h, uint32_t k, struct problem_facts *f)
{
	for (uint32_t i = 0; i < h->s->node_count; i++) {
		const struct peer_status *p = disk_status_peer(&h->s->arb.disk[k],
							       h->node[i].node_id);

		f->nodes |= p != nullptr && p->unshared ? slot_bit(i) : 0;
	}
	f->what = f->nodes != 0 ? health_names(h, f->nodes, false, "and") : "the other nodes";
	if (f->nodes != 0 && (f->nodes & h->members) == 0)
		problem_raise(h, PROBLEM_UNSHARED_WITH_ABSENT, f);
	else
		problem_raise(h, PROBLEM_ARBITER_NOT_SHARED, f);
}

static void raise_cause(struct health *h, const struct health_node *n, uint32_t k,
			enum problem_id id)
{
	const struct ipc_disk *d = &h->s->disk[k];
	struct problem_facts f = { .arbiters = 1U << k, .detail = detail_of(d) };

	if (id == PROBLEM_QNETD_SILENT && status_is_unasked(h->s))
		return;
	if (id == PROBLEM_STORAGE_FAILS && (h->without_storage >> k & 1) != 0)
		return; /* detect_arbiters() has raised it */
	if (id == PROBLEM_STORAGE_FAILS)
		f.what = storage_state_text(STORAGE_FAILS);
	if (id == PROBLEM_WITNESS_SILENT || id == PROBLEM_DISK_SILENT ||
	    id == PROBLEM_WITNESS_STOPPED || id == PROBLEM_QNETD_SILENT ||
	    id == PROBLEM_QNETD_STOPPED || id == PROBLEM_BUCKET_SILENT)
		f.age_ms = n->lost_ms[k];
	if (id == PROBLEM_ARBITER_EMPTIED || id == PROBLEM_ARBITER_RETIRED)
		f.detail = "";
	if (id == PROBLEM_WAIT_LATE_WRITE)
		f.left_ms = health_late_write_ms(h, k);
	if (id == PROBLEM_WITNESS_SLOW || id == PROBLEM_DISK_SLOW || id == PROBLEM_QNETD_SLOW ||
	    id == PROBLEM_BUCKET_SLOW) {
		f.detail = text_make("answers take %" PRIu64 " ms, and the times allow %u",
				     d->answer_ms, status_answer_limit_ms(h->s));
		f.value = text_make("%" PRIu64, min_u64(d->answer_ms, TIMES_ROUND_TRIP_MS_MAX));
	}
	if (id == PROBLEM_WITNESS_KEY && !is_reached(h, k))
		f.value = return_of_the_key(d);
	if (id == PROBLEM_ARBITER_NOT_SHARED)
		raise_not_shared(h, k, &f);
	else if (id == PROBLEM_ARBITER_EMPTIED && can_be_renewed(h) &&
		 status_failure(h->s, k) == FAILURE_NOT_INITIALISED)
		raise_renewal(h);
	else if (id == PROBLEM_OLDER_STATE && can_be_renewed(h) && h->missing == 0)
		PROBLEM_RAISE(h, WITNESS_RENEWING, .arbiters = 1);
	else
		problem_raise(h, id, &f);
}

static void raise_paths(struct health *h, const struct health_node *n, uint32_t paths)
{
	const struct ipc_disk *d = &h->s->disk[slot_first(paths)];
	bool remote = kind_of(d->device)->is_remote;
	struct problem_facts f = { .node = n,
				   .arbiters = paths,
				   .age_ms = n->lost_ms[slot_first(paths)],
				   .what = remote ? "network" : "storage" };

	if (n == h->this_node)
		f.detail = detail_of(d);
	else if (remote) /* its key or its name service may be to blame */
		f.value = ", or what 'qarbctl health' names there";
	problem_raise(h, PROBLEM_ARBITER_CUT_OFF, &f);
}

/* in and out: explained, the arbiters that all have lost, and whose cause has been raised. */
static void check_member(struct health *h, const struct health_node *n, uint32_t *explained)
{
	uint32_t paths = 0;

	if (health_writes_nowhere(h, n))
		return;
	for (uint32_t rest = n->lost & ~n->elsewhere & ~*explained; rest != 0; rest &= rest - 1) {
		uint8_t k = slot_first(rest);
		enum problem_id id = cause_of(h, k);

		if (id == PROBLEM_NONE || (n != h->this_node && is_reached(h, k))) {
			paths |= 1U << k;
			continue;
		}
		raise_cause(h, n, k, id);
		if (!is_reached(h, k))
			*explained |= 1U << k;
	}
	if (paths != 0)
		raise_paths(h, n, paths);
}

static void check_addresses(struct health *h)
{
	for (uint32_t k = 0; k < h->s->arb.arbiter_count; k++) {
		const struct ipc_disk *d = &h->s->disk[k];

		if (d->dead_host[0] != 0 && status_failure(h->s, k) == FAILURE_NONE)
			PROBLEM_RAISE(h, DEAD_ADDRESS, .node = h->this_node, .arbiters = 1U << k,
				      .what = d->dead_host, .detail = d->dead_host_why);
	}
}

static void check_renewed_disk(struct health *h)
{
	if (!can_be_renewed(h) || status_failure(h->s, 0) != FAILURE_NONE)
		return;
	if (h->s->disk[0].in_memory)
		PROBLEM_RAISE(h, DISK_IN_MEMORY, .arbiters = 1);
	if (h->s->arb.disk[0].awaits_all)
		raise_renewal(h);
}

void detect_arbiters(struct health *h)
{
	/* A member without the vote comes first. Only this node knows why it has none. */
	const uint64_t order[] = { h->self & ~h->voters, h->members & ~h->voters & ~h->self,
				   h->voters };
	uint32_t explained = 0;

	if (!status_has_corosync(h->s))
		return;
	for (uint32_t rest = h->without_storage; rest != 0; rest &= rest - 1) {
		uint8_t k = slot_first(rest);
		enum storage_state storage = h->s->disk[k].storage;

		if (storage == STORAGE_FULL)
			PROBLEM_RAISE(h, STORAGE_FULL, .arbiters = 1U << k);
		else
			PROBLEM_RAISE(h, STORAGE_FAILS, .arbiters = 1U << k,
				      .what = storage_state_text(storage));
	}
	for (size_t i = 0; i < ARRAY_SIZE(order); i++)
		for (uint64_t rest = order[i]; rest != 0; rest &= rest - 1)
			check_member(h, &h->node[slot_first(rest)], &explained);
	check_renewed_disk(h);
	check_addresses(h);
}
