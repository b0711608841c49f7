/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The service's part of a renewal. rules/renewal.h has the rules. */
#include "qarbd/service/service.h"

#include <errno.h>
#include <string.h>

#include "qarbd/shared/log.h"
#include "sys/clock.h"

enum { RENEW_WRITABLE_MS = 60000 };

void renew_recall(struct shm *m, const char *dir)
{
	struct renewal_record record;

	renewal_record_read(dir, &record);
	LATEST_PUT(&m->renewal.record, &record);
}

static struct disk_id renew_recorded(const struct renew *r)
{
	struct renewal_record record = {};

	(void)LATEST_GET(&r->m->renewal.record, &record);
	return renewal_record_disk(&record, r->config->cluster_name);
}

static bool renew_write(struct renew *r, const struct disk_id *disk)
{
	struct renewal_record record = { .disk = *disk };

	memcpy(record.cluster_name, r->config->cluster_name, sizeof(record.cluster_name));
	if (renewal_record_write(r->dir, &record) != RC_OK) {
		if (!r->logged_failure)
			log_err("%s/" RENEWAL_RECORD_FILE " cannot be written, so this node cannot "
				"use a new disk of the witness: %s",
				r->dir, strerror(errno));
		r->logged_failure = true;
		return false;
	}
	r->logged_failure = false;
	r->writable_until_ms = clock_now_ms() + RENEW_WRITABLE_MS;
	LATEST_PUT(&r->m->renewal.record, &record);
	return true;
}

/* After a failure the worker asks again. */
void renew_record(struct renew *r)
{
	struct disk_id recorded;
	struct disk_id found;

	if (r->config->own_node_id == 0 ||
	    !LATEST_TAKE(&r->m->renewal.to_record, r->to_record_count, &found))
		return;
	recorded = renew_recorded(r);
	if (renewal_judge(&recorded, &found) == DISK_MUST_BE_RECORDED)
		r->owes_news = renew_write(r, &found);
}

/* A node that could not record the new disk would keep all nodes from using it. */
static bool renew_can_record(struct renew *r)
{
	struct disk_id recorded = renew_recorded(r);

	return clock_now_ms() < r->writable_until_ms || renew_write(r, &recorded);
}

/* out: voter, which the result points into. */
static struct renewal_facts renew_facts(const struct renew *r, struct voter_report *voter)
{
	struct renewal_facts f = { .now_ms = clock_now_ms(),
				   .node_id = r->config->own_node_id,
				   .nodes = &r->config->nodes,
				   .ring = &voter->members,
				   .recorded = renew_recorded(r).generation };

	memset(voter, 0, sizeof(*voter));
	(void)LATEST_GET(&r->m->voter, voter);
	if (atomic_load(&r->m->leaving) == 0)
		(void)LATEST_GET(&r->m->renewal.sight, &f.sight);
	return f;
}

/* A node that rests, or tries once a second, would notice late what has happened to the witness. */
static void renew_wake(struct renew *r, bool has_new_disk)
{
	atomic_store(&r->m->wake_wanted, true);
	shm_wake(r->m, PROC_DECIDER);
	if (!has_new_disk)
		return;
	atomic_store(&r->m->renewal.look_wanted, true);
	shm_wake(r->m, PROC_DISK0);
}

void renew_take(struct renew *r, uint32_t node_id, const struct renewal_message *message)
{
	struct voter_report voter;
	const struct renewal_facts f = renew_facts(r, &voter);
	struct renewal_message consent;
	struct renewal_order order;

	if (message->asker_id == 0) {
		renew_wake(r, true);
		return;
	}
	if (message->is_consent) {
		if (!renewal_count(&r->poll, &f, node_id, message, &order))
			return;
		LATEST_PUT(&r->m->renewal.order, &order);
		shm_wake(r->m, PROC_DISK0);
		return;
	}
	renew_wake(r, false);
	if (!renewal_answer(&r->poll, &f, message, &consent))
		return;
	/* Of two questions at once, that of the lower ID goes on. */
	if (!r->owes_consent || consent.asker_id <= r->consent.asker_id)
		r->consent = consent;
	r->owes_consent = true;
}

bool renew_next(struct renew *r, struct renewal_message *message)
{
	struct voter_report voter;
	const struct renewal_facts f = renew_facts(r, &voter);
	bool consents = r->owes_consent && renew_can_record(r);

	r->owes_consent = false;
	if (consents) {
		*message = r->consent;
		return true;
	}
	if (!r->owes_news)
		return renewal_ask(&r->poll, &f, message);
	r->owes_news = false;
	memset(message, 0, sizeof(*message));
	return true;
}

uint64_t renew_deadline_ms(const struct renew *r)
{
	struct voter_report voter;

	return renew_facts(r, &voter).sight.stance == RENEWAL_WANTS ? r->poll.due_ms : UINT64_MAX;
}
