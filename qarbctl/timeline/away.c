/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "qarbctl/timeline/away.h"

#include <inttypes.h>

enum { AWAY_NAMES_MAX = 4 }; /* further services are only counted */

static const char *const away_state_words[AWAY_STATE_COUNT] = { "unknown", "none", "back",
								"not-back" };

/* The name of the node follows each meaning. */
static const struct {
	const char *brief, *meaning;
} away_kinds[OUTAGE_KIND_COUNT] = {
	[OUTAGE_NODE_LOST] = { "was lost", "No log that was read says why the cluster lost" },
	[OUTAGE_FAILED] = { "a service failed", "Pacemaker found that a service had failed on" },
	[OUTAGE_NO_QUORUM] = { "had no quorum",
			       "For lack of quorum, Pacemaker stopped the services of" },
	[OUTAGE_SHUTDOWN] = { "was shut down", "Pacemaker was told to stop on" },
	[OUTAGE_STANDBY] = { "was put into standby", "A standby has stopped the services of" },
	[OUTAGE_DISABLED] = { "a service was disabled or restarted",
			      "Its target-role has stopped a service on" },
	[OUTAGE_REQUESTED] = { "a service was moved on request",
			       "A move, a ban or a failback has taken a service from" },
	[OUTAGE_MOVED] = { "Pacemaker moved or restarted a service",
			   "For a reason such as a constraint, a score or a new parameter, "
			   "Pacemaker stopped a service on" },
	[OUTAGE_UNSEEN] = { "no node saw the outage begin",
			    "While no fence bridge watched, a service stopped that had run on" },
	[OUTAGE_UNMANAGED] = { "not watched: in maintenance",
			       "For this time, Pacemaker did not manage a service on" },
	[OUTAGE_UNWATCHED] = { "not watched: records are missing",
			       "For this time, no record says what became of a service on" },
};

/* Where the time of a row went. Each part ends at a step, and the last one with the outage. */
struct away_parts {
	size_t count;
	struct away_part {
		uint64_t to_ms; /* since the beginning of the row */
		const char *text;
	} part[OUTAGE_STEP_COUNT + 1];
};

const char *away_brief(const struct timeline_row *r)
{
	return away_kinds[r->sum.kind].brief;
}

const char *away_meaning(const struct timeline_row *r)
{
	return text_make("%s %s.%s", away_kinds[r->sum.kind].meaning, r->outage->from,
			 r->sum.troubled ? " A stop, start or promotion has failed, too." : "");
}

bool away_explains(const struct timeline_row *r)
{
	if (r->incident == nullptr)
		return true;
	return r->sum.kind == OUTAGE_SHUTDOWN && incident_is_unexplained(r->incident);
}

enum outage_class away_class(const struct timeline *t, const struct timeline_row *r)
{
	if (!away_explains(r) && !incident_left_cleanly(t, r->incident))
		return OUTAGE_FAILURE;
	return outage_class_of(&r->sum);
}

const char *away_services(const struct timeline_row *r, size_t most)
{
	const char *names = "";

	for (size_t i = 0; i < min_u64(r->count, most); i++)
		names = text_make("%s%s%s", names, i != 0 ? ", " : "", r->outage[i].service);
	return r->count > most ? text_make("%s and %zu more", names, r->count - most) : names;
}

const char *away_seconds(uint64_t ms)
{
	return text_seconds(ms + 99);
}

const char *away_length(const struct timeline_row *r)
{
	const struct outage_span *o = &r->sum;
	const char *most = away_seconds(o->most_ms);

	if (r->state == AWAY_NONE)
		return "no service moved";
	if (r->state == AWAY_NOT_BACK)
		return "not back yet";
	if (r->state == AWAY_UNKNOWN)
		return r->count != 0 ? "no end is recorded" : "not known";
	if (o->unbounded)
		return o->least_ms >= 100 ? text_make("more than %s", text_seconds(o->least_ms))
					  : "not known";
	if (!outage_is_certain(o))
		return text_make("not known, at most %s", most);
	if (o->most_ms - o->least_ms <= 1000)
		return most;
	if (o->least_ms < 1000)
		return text_make("up to %s", most);
	return text_make("%" PRIu64 ".%" PRIu64 " to %s", o->least_ms / 1000,
			 o->least_ms % 1000 / 100, most);
}

static const char *away_step_text(const struct timeline_outage *last, enum outage_step step)
{
	static const char *const texts[OUTAGE_STEP_COUNT] = {
		[OUTAGE_STEP_SILENT] = "the node hangs, and may still serve",
		[OUTAGE_STEP_NOTICED] = "at most, until a monitor notices the failure",
		[OUTAGE_STEP_VOTED] = "the vote",
		[OUTAGE_STEP_STOPPED] = "until the service has stopped",
		[OUTAGE_STEP_FENCED] = "fencing",
		[OUTAGE_STEP_STARTING] = "until Pacemaker begins the last start",
	};

	if (step == OUTAGE_STEP_NOTICED && last->o.kind == OUTAGE_NODE_LOST)
		return text_make("at most, Corosync waits for %s", last->from);
	if (step == OUTAGE_STEP_FENCED && last->o.hole)
		return "until the fencing is seen, with any time in maintenance or not watched";
	return texts[step];
}

/* The steps are those of the service that was back last. */
static struct away_parts away_divide(const struct timeline_row *r)
{
	const struct timeline_outage *last = r->last;
	struct away_parts p = {};
	uint64_t before_ms = 0;

	if (r->state != AWAY_BACK || r->sum.unbounded)
		return p;
	for (enum outage_step step = 0; step < OUTAGE_STEP_COUNT; step++) {
		uint64_t to_ms = last->begin_ms - r->outage->begin_ms + last->o.step_ms[step];

		if (last->o.step_ms[step] == 0)
			continue;
		before_ms = min_u64(max_u64(before_ms, to_ms), r->sum.most_ms);
		p.part[p.count++] = (struct away_part){ before_ms, away_step_text(last, step) };
	}
	if (p.count != 0)
		p.part[p.count++] = (struct away_part){
			r->sum.most_ms,
			text_make("Pacemaker starts or promotes %s on %s", last->service, last->to)
		};
	return p;
}

/* The ends of the parts are rounded, and not their lengths, so that these add up. */
void away_print(const struct timeline_row *r)
{
	const struct away_parts p = away_divide(r);
	uint64_t before_ms = 0;

	(void)printf("away: %s%s%s%s\n", away_services(r, AWAY_NAMES_MAX),
		     r->count != 0 ? ", " : "", away_length(r),
		     r->sum.by_day ? ", by the time of day across a boot" : "");
	for (size_t i = 0; i < p.count; i++) {
		uint64_t end_ms = (p.part[i].to_ms + 99) / 100 * 100;

		(void)printf("%11s  %s\n", text_seconds(end_ms - before_ms), p.part[i].text);
		before_ms = end_ms;
	}
}

/* ---- JSON and XML ---- */

static void away_emit_parts(struct emit *e, const struct away_parts *p)
{
	field_open(e, FIELD_LIST, "parts", "Where the longest time went, in order.");
	for (size_t i = 0; i < p->count; i++) {
		field_open(e, FIELD_OBJECT, "part", "A part of the time.");
		FIELD(e, "ms", p->part[i].to_ms - (i != 0 ? p->part[i - 1].to_ms : 0),
		      "Its length.");
		FIELD(e, "text", p->part[i].text, "What happened, as free text.");
		field_close(e);
	}
	field_close(e);
}

/* This released object has one time. The most time is no answer if it spans a node's absence. */
void away_emit(struct emit *e, const struct timeline_row *r)
{
	const struct outage_span *o = &r->sum;
	bool back = r->state == AWAY_BACK;
	bool vague = back && (o->unbounded || o->kind == OUTAGE_UNSEEN || (o->hole && !o->saw_end));
	enum timeline_away_state state = vague && o->least_ms == 0 ? AWAY_UNKNOWN : r->state;
	const struct away_parts p = vague ? (struct away_parts){} : away_divide(r);
	uint64_t ms = vague ? o->least_ms : o->most_ms;
	bool known = state == AWAY_BACK || state == AWAY_NOT_BACK;

	field_open(e, FIELD_OBJECT, "away", "The services that the incident has interrupted.");
	FIELD(e, "state", FIELD_WORD(away_state_words, state),
	      "Whether the records do not say, no service was interrupted, all are back, or not.");
	FIELD(e, "services", known ? away_services(r, AWAY_NAMES_MAX) : "",
	      "Their names, as free text.");
	FIELD(e, "from_unix_ms", FIELD_IF(known, known ? timeline_earlier(r->last->end_ms, ms) : 0),
	      "When the first of them was interrupted.");
	FIELD(e, "ms", FIELD_IF(state == AWAY_BACK, ms),
	      "The most time until the last of them was started or promoted, if all are back.");
	FIELD(e, "at_least", (bool)(vague && known),
	      "Whether the fault came at an unknown earlier time, so that this is the least time.");
	away_emit_parts(e, &p);
	field_close(e);
}

static void away_emit_times(struct emit *e, const struct outage_span *o,
			    enum timeline_away_state state)
{
	FIELD(e, "least_ms", o->least_ms, "For how long it was certainly away.");
	FIELD(e, "most_ms", FIELD_IF(state == AWAY_BACK && !o->unbounded, o->most_ms),
	      "For how long it can have been away. Null without an end, or without a bound.");
}

void away_emit_outage(struct emit *e, const struct timeline *t, const struct timeline_row *r)
{
	const struct away_parts p = away_divide(r);

	field_open(e, FIELD_OBJECT, "outage", "The services of one node that were away together.");
	FIELD(e, "number", timeline_number(t, r), "The number of its row. The newest has 1.");
	FIELD(e, "incident",
	      FIELD_UNLESS(0, r->incident != nullptr ? timeline_number(t, r->incident->row) : 0),
	      "The number of the incident that has caused it, if the logs have one.");
	FIELD(e, "kind", field_name(outage_kind_words[r->sum.kind]),
	      "What happened, as qarbctl(8) lists it. Later releases may add kinds.");
	FIELD(e, "class", FIELD_WORD(outage_class_words, away_class(t, r)),
	      "Whether it was planned work, a failure, or has a cause that is not known.");
	FIELD(e, "certain", outage_is_certain(&r->sum),
	      "False for a time in which the services were not watched, and may have run.");
	FIELD(e, "state", FIELD_WORD(away_state_words, r->state),
	      "Whether no end is recorded (unknown), all are back, or not.");
	FIELD(e, "node", r->outage->from, "The node on which they had run.");
	FIELD(e, "begin_unix_ms", r->outage->begin_ms,
	      "The earliest time at which it can have begun. Without a bound, its first sign.");
	away_emit_times(e, &r->sum, r->state);
	FIELD(e, "by_time_of_day", r->sum.by_day,
	      "Whether most_ms spans a boot, and so rests on one node's time of day.");
	field_open(e, FIELD_LIST, "services", "The services, in the order in which they stopped.");
	for (const struct timeline_outage *o = r->outage; o < r->outage + r->count; o++) {
		field_open(e, FIELD_OBJECT, "service", "The outage of one service.");
		FIELD(e, "name", o->service, "The ID of its resource.");
		FIELD(e, "node", o->to, "The node on which it has resumed, or empty.");
		away_emit_times(e, &o->o, o->state);
		field_close(e);
	}
	field_close(e);
	away_emit_parts(e, &p);
	field_close(e);
}
