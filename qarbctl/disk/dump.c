/* SPDX-License-Identifier: GPL-2.0-or-later */
/* `qarbctl disk dump`: shows the header and all slots of a quorum disk. */
#include <inttypes.h>
#include <time.h>

#include "qarbctl/disk/disk.h"

static const char *const state_words[] = {
	[SLOT_NEVER] = "never started",
	[SLOT_STARTING] = "starting",
	[SLOT_RUNNING] = "running",
	[SLOT_LEAVING] = "leaving",
};

static const char *const ahead_words[] = {
	[AHEAD_NONE] = "",
	[AHEAD_ON] = ", also valid in their next ring",
	[AHEAD_WITHDRAWN] = ", withdrawn for their next ring",
};

/* returns: whether the slot belongs to a node, or is not empty. */
static bool is_shown(const struct disk_seen *seen, uint32_t i)
{
	const enum rc *rc = seen->slot[i].rc;

	return (slot_map_used(&seen->h.facts.map) & slot_bit(i)) != 0 || rc[0] != RC_BADMAGIC ||
	       rc[1] != RC_BADMAGIC;
}

static const char *ballot_text(const struct ballot *b)
{
	return ballot_none(b) ? "none" : text_make("%" PRIu64 ".%u", b->counter, b->node_id);
}

static const char *proposal_text(const struct proposal_id *n)
{
	const char *ballot = ballot_text(&n->ballot);

	return number_none(n) ? ballot : text_make("%s/%" PRIu64, ballot, n->k);
}

/* Each of these functions prints `before`, and then its value or "none". */
static void put_ring(const char *before, const struct ring_id *r, const struct members *m)
{
	if (ring_none(r)) {
		(void)printf("%snone", before);
		return;
	}
	(void)printf("%s%x.%" PRIx64 " of", before, r->node_id, r->seq);
	for (uint32_t i = 0; i < m->count; i++)
		(void)printf("%s%u", i == 0 ? " " : ",", m->node_id[i]);
}

/* Print a set of slots as node ids. */
static void put_set(const char *before, uint64_t set, const struct slot_map *map)
{
	if (set == 0)
		(void)printf("%snone", before);
	for (uint8_t i = slot_first(set); i < NODES_MAX; i = slot_next(set, i), before = ",")
		if (i < map->count && map->node_id[i] != 0)
			(void)printf("%s%u", before, map->node_id[i]);
		else
			(void)printf("%sslot %u", before, i);
}

static void put_map(const char *before, const struct slot_map *map)
{
	uint64_t used = slot_map_used(map);

	if (used == 0)
		(void)printf("%snone", before);
	for (uint8_t i = slot_first(used); i < NODES_MAX; i = slot_next(used, i), before = " ")
		(void)printf("%s%u:%u", before, i, map->node_id[i]);
}

static void put_slot(uint32_t index, const struct disk_slot *both)
{
	const char *first = rc_text(both->rc[0]), *second = rc_text(both->rc[1]);
	const struct slot *s = &both->newest.slot;
	const struct agreed_state *v = &s->value;

	if (both->newest.rc != RC_OK) {
		(void)printf("\nslot %u: no copy verifies (%s; %s)\n", index, first, second);
		return;
	}
	(void)printf("\nslot %u, node %u: %s, sequence %" PRIu64 " in copy %u (copies: %s, %s)\n",
		     index, s->node_id, COMMAND_WORD(state_words, s->state), s->sequence,
		     both->newest.copy, first, second);
	(void)printf("  incarnation %016" PRIx64 ", host life %016" PRIx64 ", %" PRIu64
		     " beats, slowest %u ms, configuration %016" PRIx64 "\n",
		     s->incarnation, s->host_life, s->beats, s->beat_ms_max, s->config_hash);
	(void)printf("  hold %u, poll %u, d %u, interval %u ms\n", s->timings.hold_ms,
		     s->timings.poll_ms, s->timings.counted_ms, s->timings.interval_ms);
	put_ring("  view: ", &s->view.ring, &s->view.members);
	(void)printf(" (written by %016" PRIx64 ")\n", s->view.incarnation);
	(void)printf("  device %sregistered, %sfit (score %u of %u), weight %u, watchdog %s\n",
		     s->registered ? "" : "not ", s->fit ? "" : "not ", s->score, s->score_max,
		     s->weight, s->watchdog_armed ? text_make("%u ms", s->watchdog_ms) : "off");
	(void)printf("  mbal %s, leading %s, bal %s, seen %s\n  grant %s", ballot_text(&s->mbal),
		     ballot_text(&s->leading), proposal_text(&s->bal), proposal_text(&s->seen),
		     proposal_text(&v->grant.number));
	put_ring(": ring ", &v->grant.ring, &v->grant.members);
	put_set(", to ", v->grant.set, &v->map);
	(void)fputs(COMMAND_WORD(ahead_words, v->grant.ahead), stdout);
	put_set("; pending ", v->pending, &v->map);
	put_map("; map ", &v->map);
	(void)printf("\n  casts: %s", COMMAND_WORD(cast_kind_words, s->cast));
	if (s->cast == CAST_GRANT)
		(void)printf(" %s", proposal_text(&s->cast_number));
	(void)printf("; reads %s\n", slot_reads(s, READS_AHEAD) ? "formats 1 and 2" : "format 1");
	for (uint32_t i = 0; i < s->poison_count; i++)
		(void)printf("  poisons node %u, incarnation %016" PRIx64 "\n",
			     s->poison[i].node_id, s->poison[i].incarnation);
}

static void show_text(const struct disk_seen *seen)
{
	const struct disk_header *h = &seen->h;
	const struct timings *t = &h->facts.timings;
	time_t created_s = (time_t)h->created_s;
	char created[64];
	struct tm tm;

	if (!gmtime_r(&created_s, &tm) ||
	    strftime(created, sizeof(created), "%Y-%m-%d %T UTC", &tm) == 0)
		(void)snprintf(created, sizeof(created), "%" PRIu64 " s since 1970", h->created_s);
	(void)printf("label %s, cluster %s, uuid %s%s\n", h->label,
		     h->cluster_name[0] ? h->cluster_name : "-", seen->uuid,
		     h->lab ? ", for tests" : "");
	(void)printf("format %u (readable from %u), made %s\n", h->version, h->version_oldest,
		     created);
	if (h->generation != 0)
		(void)printf("generation %" PRIu64 "%s\n", h->generation,
			     h->facts.renewed ? ", renewed by the nodes" : "");
	(void)printf("%u slots of 2 x %u bytes from byte %" PRIu64
		     "; at init: hold %u, poll %u, d %u, interval %u ms",
		     h->facts.slot_count, h->block_size, h->slot_offset, t->hold_ms, t->poll_ms,
		     t->counted_ms, t->interval_ms);
	put_map("; map ", &h->facts.map);
	(void)printf("\nheader copies: %s, %s\n", rc_text(seen->header_rc[0]),
		     rc_text(seen->header_rc[1]));
	for (uint32_t i = 0; i < NODES_MAX; i++)
		if (is_shown(seen, i))
			put_slot(i, &seen->slot[i]);
}

/* in: k, of a proposal under this ballot, or nullptr. */
static void json_ballot(struct emit *j, const char *key, const struct ballot *b, const uint64_t *k)
{
	emit_object(j, key);
	emit_number(j, "counter", b->counter);
	emit_number(j, "node", b->node_id);
	if (k != nullptr)
		emit_number(j, "k", *k);
	emit_close(j);
}

static void json_ring(struct emit *j, const struct ring_id *r, const struct members *m)
{
	emit_object(j, "ring");
	emit_number(j, "node", r->node_id);
	emit_number(j, "seq", r->seq);
	emit_close(j);
	emit_numbers(j, "members", m->node_id, m->count);
}

static void json_set(struct emit *j, const char *key, uint64_t set)
{
	emit_list(j, key);
	for (uint8_t i = slot_first(set); i < NODES_MAX; i = slot_next(set, i))
		emit_number(j, nullptr, i);
	emit_close(j);
}

static void json_timings(struct emit *j, const struct timings *t)
{
	emit_object(j, "timings_ms");
	emit_number(j, "hold", t->hold_ms);
	emit_number(j, "poll", t->poll_ms);
	emit_number(j, "d", t->counted_ms);
	emit_number(j, "interval", t->interval_ms);
	emit_close(j);
}

static void json_value(struct emit *j, const struct agreed_state *v)
{
	emit_object(j, "value");
	emit_object(j, "grant");
	json_ballot(j, "number", &v->grant.number.ballot, &v->grant.number.k);
	json_ring(j, &v->grant.ring, &v->grant.members);
	json_set(j, "slots", v->grant.set);
	emit_bool(j, "next_ring", v->grant.ahead == AHEAD_ON);
	emit_list(j, "host_lives");
	FOR_EACH_SLOT (i, value_named(v))
		emit_digits(j, nullptr, v->grant.host_life[i]);
	emit_close(j);
	emit_close(j);
	json_set(j, "pending_slots", v->pending);
	emit_numbers(j, "map", v->map.node_id, v->map.count);
	emit_close(j);
}

static void json_slot(struct emit *j, const struct slot *s)
{
	static const struct proposal_id none;

	emit_number(j, "node", s->node_id);
	emit_text(j, "state", COMMAND_WORD(state_words, s->state));
	emit_digits(j, "incarnation", s->incarnation);
	emit_digits(j, "host_life", s->host_life);
	emit_number(j, "sequence", s->sequence);
	emit_number(j, "beats", s->beats);
	emit_number(j, "beat_ms_max", s->beat_ms_max);
	json_timings(j, &s->timings);
	emit_digits(j, "configuration", s->config_hash);
	emit_object(j, "view");
	json_ring(j, &s->view.ring, &s->view.members);
	emit_digits(j, "incarnation", s->view.incarnation);
	emit_close(j);
	emit_bool(j, "registered", s->registered);
	emit_bool(j, "fit", s->fit);
	emit_number(j, "score", s->score);
	emit_number(j, "score_max", s->score_max);
	emit_number(j, "weight", s->weight);
	emit_bool(j, "watchdog_armed", s->watchdog_armed);
	emit_number(j, "watchdog_ms", s->watchdog_ms);
	json_ballot(j, "mbal", &s->mbal, nullptr);
	json_ballot(j, "leading", &s->leading, nullptr);
	json_ballot(j, "bal", &s->bal.ballot, &s->bal.k);
	json_ballot(j, "seen", &s->seen.ballot, &s->seen.k);
	json_value(j, &s->value);
	emit_text(j, "cast", COMMAND_WORD(cast_kind_words, s->cast));
	json_ballot(j, "cast_number", &s->cast_number.ballot, &s->cast_number.k);
	/* Always zero; the field stays for programs that read it. */
	emit_list(j, "other");
	for (uint32_t i = 0; i < ARBITERS_MAX; i++)
		json_ballot(j, nullptr, &none.ballot, &none.k);
	emit_close(j);
	emit_number(j, "reads_format", slot_reads(s, READS_AHEAD) ? 2 : 1);
	emit_list(j, "poison");
	for (uint32_t i = 0; i < s->poison_count; i++) {
		emit_object(j, nullptr);
		emit_number(j, "node", s->poison[i].node_id);
		emit_digits(j, "incarnation", s->poison[i].incarnation);
		emit_close(j);
	}
	emit_close(j);
}

static void json_copies(struct emit *j, const enum rc *rc)
{
	emit_list(j, "copies");
	emit_text(j, nullptr, rc_text(rc[0]));
	emit_text(j, nullptr, rc_text(rc[1]));
	emit_close(j);
}

static void show_json(const struct disk_seen *seen)
{
	const struct disk_header *h = &seen->h;
	struct emit j;

	emit_begin(&j, FORM_JSON, stdout, nullptr);
	emit_object(&j, nullptr);
	emit_object(&j, "header");
	emit_text(&j, "label", h->label);
	emit_text(&j, "cluster", h->cluster_name);
	emit_text(&j, "uuid", seen->uuid);
	emit_number(&j, "version", h->version);
	emit_number(&j, "version_oldest", h->version_oldest);
	emit_bool(&j, "lab", h->lab);
	emit_number(&j, "created", h->created_s);
	emit_number(&j, "generation", h->generation);
	emit_bool(&j, "renewed", h->facts.renewed);
	emit_number(&j, "slot_count", h->facts.slot_count);
	emit_number(&j, "slot_offset", h->slot_offset);
	emit_number(&j, "block_size", h->block_size);
	json_timings(&j, &h->facts.timings);
	emit_numbers(&j, "map", h->facts.map.node_id, h->facts.map.count);
	json_copies(&j, seen->header_rc);
	emit_close(&j);
	emit_list(&j, "slots");
	for (uint32_t i = 0; i < NODES_MAX; i++) {
		const struct slot_read *newest = &seen->slot[i].newest;

		if (!is_shown(seen, i))
			continue;
		emit_object(&j, nullptr);
		emit_number(&j, "slot", i);
		json_copies(&j, seen->slot[i].rc);
		emit_bool(&j, "verified", newest->rc == RC_OK);
		if (newest->rc == RC_OK) {
			emit_number(&j, "copy", newest->copy);
			json_slot(&j, &newest->slot);
		}
		emit_close(&j);
	}
	emit_end(&j);
}

int disk_dump_main(int argc, char **argv)
{
	static struct disk_device storage;
	struct disk_device *dev = disk_begin(&storage);
	enum command_form form = FORM_TEXT;
	const struct command_option options[] = {
		{ "output-as", 'o', .form = &form, .allowed = "text or json" },
		{ 0 },
	};
	const struct command_line line = { "disk dump", disk_help, options, 1, 1, "one DEVICE" };

	ctl_parse(&line, &argc, &argv);
	ctl_require(disk_load(dev, argv[0]));
	(form == FORM_JSON ? show_json : show_text)(&dev->seen);
	return COMMAND_DONE;
}
