/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "tests/sim/beside/release.h"

#include "base/mutant.h"
#include "base/util.h"

/* clang-format off */
#define VALUE(name) { #name, sizeof(struct name), 0 }
static const struct extent values[] = {
	VALUE(action), VALUE(actions), VALUE(event), VALUE(event_hello),
	VALUE(event_io), VALUE(event_poll), VALUE(evict_order), VALUE(evict_report),
	VALUE(evict_request), VALUE(extras), VALUE(fencing_seen), VALUE(fitness), VALUE(identity),
	VALUE(log_event), VALUE(node_facts), VALUE(nodelist), VALUE(pair_heard), VALUE(pair_past),
	VALUE(pair_votequorum), VALUE(policy), VALUE(publication), VALUE(qnet_news),
	VALUE(qnet_order), VALUE(sight), VALUE(slot_read), VALUE(view),
	VALUE(decree), VALUE(decree_scope), { 0 },
};

#define FIELD(name) \
	{ #name, sizeof(((struct bridge_facts *)nullptr)->name), offsetof(struct bridge_facts, name) }
static const struct extent bridge_fields[] = {
	FIELD(connected), FIELD(fencer), FIELD(fences_first), FIELD(known), FIELD(fencing_enabled),
	FIELD(maintenance), FIELD(running), FIELD(unable), FIELD(weight),
	FIELD(leaves_running), FIELD(sbd_covers), FIELD(count), FIELD(node), { 0 },
};
/* clang-format on */

static const char *find_word(enum numbering numbering, uint32_t number)
{
	static const char *const events[] = { EVENT_TYPES(ROW_WORD) };
	static const char *const actions[] = { ACTION_TYPES(ROW_WORD) };

	if (numbering == NUMBERS_EVENT && number < ARRAY_SIZE(events))
		return events[number];
	if (numbering == NUMBERS_ACTION && number < ARRAY_SIZE(actions))
		return actions[number];
	if (numbering == NUMBERS_LOG && number < ARRAY_SIZE(log_event_types))
		return log_event_types[number].word;
	return nullptr;
}

static struct pair_seen pair_see(const struct pair *p)
{
	return (struct pair_seen){
		.members = p->view.members.count,
		.deadline_ms = pair_deadline_ms(p),
		.recheck_asked_ms = p->recheck.asked_ms,
		.timeouts = p->timeouts,
		.votequorum = p->votequorum,
		.decree = p->decree.scope,
		.fences_first = p->bridge.fences_first,
		.has_fitness = p->fitness.score_max != 0,
		.fit = p->fitness.fit,
		.left = p->left,
	};
}

static const struct decree *find_decree(const struct arb *a)
{
	return &a->decree;
}

static bool switch_off([[maybe_unused]] const char *rules)
{
#ifdef MUTANT_ENABLE
	return mutant_select(rules);
#else
	return false;
#endif
}

const struct release release_today = {
#ifndef RELEASE_WITHOUT_CORE
	.arb_size = sizeof(struct arb),
	.arb_init = arb_init,
	.arb_step = arb_step,
	.arb_deadline_ms = arb_deadline_ms,
	.arb_alive_until_ms = arb_alive_until_ms,
	.arb_recheck_asked_ms = arb_recheck_asked_ms,
	.arb_unwatched = arb_unwatched,
	.arb_is_outdated = arb_is_outdated,
	.arb_extras = arb_extras,
	.arb_sight = arb_sight,
#endif
	.arb_decree = find_decree,
	.pair_size = sizeof(struct pair),
	.pair_init = pair_init,
	.pair_step = pair_step,
	.pair_remember = pair_remember,
	.pair_vote_outlasts_daemon = pair_vote_outlasts_daemon,
	.pair_see = pair_see,
	.switch_off = switch_off,
	.word = find_word,
	.values = values,
	.bridge_fields = bridge_fields,
};
