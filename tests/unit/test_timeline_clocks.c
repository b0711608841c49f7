/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The series of tests/golden/timeline with clocks that step, or are wrong after a boot. */
#include "fixture_timeline.h"
#include "qarbctl/timeline/timeline.h"

#define SERIES "tests/golden/timeline/series/"

enum { ROUNDS = 12, LINES_MAX = 2000, NODES = 3 };

static const struct series {
	const char *name, *config;
} all_series[] = {
	{ "pair", SERIES "pair.conf" },
	{ "postgres", SERIES "pair.conf" },
	{ "three", SERIES "../corosync.conf" },
	{ "maintenance", SERIES "pair.conf" },
};

static const double steps_s[] = { 4, -4, 30, -30, 3600, -3600, -400 * 86400.0 };

static struct line {
	double at;
	unsigned int node;
	char rest[1200];
} lines[LINES_MAX];
static size_t line_count;

/* One node's clock is wrong by `by_s`, and changes to `then_s` at a true time. */
struct clock {
	double by_s, then_s, set_at, boot_at;
	bool runs; /* Corosync, and so qarbd */
};

enum trouble { NO_TROUBLE, LOGGED_STEP, SILENT_STEP, WRONG_AT_BOOTS };

static void load(const struct series *s)
{
	FILE *f = fopen(text_make(SERIES "%s.journal", s->name), "re");
	char text[sizeof(lines[0].rest)];

	assert_non_null(f);
	for (line_count = 0; fgets(text, sizeof(text), f) != nullptr;) {
		struct line *l = &lines[line_count];

		if (sscanf(text, "%lf node%u %[^\n]", &l->at, &l->node, l->rest) == 3)
			assert_true(++line_count < LINES_MAX);
	}
	(void)fclose(f);
}

static double any_step_s(void)
{
	return steps_s[(size_t)(drand48() * (int)ARRAY_SIZE(steps_s))];
}

static void set_clock(FILE *f, struct clock *c, unsigned int node, bool logs)
{
	double step_s = c->then_s - c->by_s;

	if (logs && c->runs && step_s != 0)
		(void)fprintf(f, "%.6f node%u qarbd[7]: the clock was set %s by %.0f ms\n",
			      c->set_at + c->then_s, node, step_s > 0 ? "forward" : "back",
			      1000 * (step_s > 0 ? step_s : -step_s));
	c->by_s = c->then_s;
	c->set_at = 0;
}

/* A step stays, or the next boot takes it back. A wrong clock at a boot is set within 25 s. */
static void write_log(FILE *f, enum trouble trouble)
{
	const struct line *chosen = &lines[(size_t)(drand48() * (double)line_count)];
	bool stays = drand48() < 0.5;
	struct clock clocks[NODES + 1] = {};

	for (const struct line *l = lines; l < lines + line_count; l++) {
		struct clock *c = &clocks[l->node];
		bool boots = strstr(l->rest, "System Init") || strstr(l->rest, "Runtime Jou");

		if (boots && l->at > c->boot_at + 5) {
			double by_s = trouble == WRONG_AT_BOOTS && drand48() < 0.25 ? any_step_s()
										    : 0;

			*c = (struct clock){ .by_s = trouble != WRONG_AT_BOOTS && stays ? c->by_s
											: by_s,
					     .set_at = by_s != 0 ? l->at + 25 * drand48() : 0 };
		} else if (!boots && c->set_at != 0 && l->at > c->set_at) {
			set_clock(f, c, l->node, true);
		}
		c->boot_at = boots ? l->at : c->boot_at;
		c->runs |= strstr(l->rest, "new membership") != nullptr;
		(void)fprintf(f, "%.6f node%u %s\n", l->at + c->by_s, l->node, l->rest);
		if (l == chosen && c->runs && (trouble == LOGGED_STEP || trouble == SILENT_STEP)) {
			c->then_s = any_step_s();
			c->set_at = l->at;
			set_clock(f, c, l->node, trouble == LOGGED_STEP);
		}
	}
}

static void find(struct timeline *t, const struct series *s, enum trouble trouble)
{
	FILE *f = tmpfile();

	assert_non_null(f);
	write_log(f, trouble);
	rewind(f);
	timeline_clear(t);
	node_names_read(t, s->config);
	assert_null(read_log(t, f, s->name));
	(void)fclose(f);
	find_incidents(t);
}

/* returns: how many causes are known. Each node's incidents keep their order. */
static size_t compare(const struct timeline *found, const struct timeline *truth, const char *what)
{
	size_t next[NODES + 1] = {}, known = 0;

	if (found->incident_count != truth->incident_count)
		fail_msg("%s: %zu incidents for %zu", what, found->incident_count,
			 truth->incident_count);
	for (size_t i = 0; i < found->incident_count; i++) {
		const struct timeline_cause *c = &found->incident[i].cause;
		size_t *k = &next[c->node_id];

		if (c->others != 0)
			continue;
		while (*k < truth->incident_count && (truth->incident[*k].node_id != c->node_id ||
						      truth->incident[*k].cause.others != 0))
			++*k;
		if (*k == truth->incident_count ||
		    (!c->group->symptom && c->group != truth->incident[*k].cause.group))
			fail_msg("%s: incident %zu is no %s", what, i + 1, c->group->code);
		known += c->group->symptom ? 0 : 1;
		++*k;
	}
	return known;
}

static void play(enum trouble trouble)
{
	static struct timeline truth, found;
	size_t known = 0, knowable = 0;

	for (const struct series *s = all_series; s < all_series + ARRAY_SIZE(all_series); s++) {
		load(s);
		find(&truth, s, NO_TROUBLE);
		for (long seed = 1; seed <= ROUNDS; seed++) {
			srand48(seed);
			find(&found, s, trouble);
			known += compare(&found, &truth, text_make("%s, seed %ld", s->name, seed));
			knowable += compare(&truth, &truth, s->name);
		}
	}
	assert_in_range(known, knowable * 9 / 10, SIZE_MAX);
}

static void a_step_that_qarbd_has_logged_invents_and_falsifies_nothing(void **)
{
	play(LOGGED_STEP);
}

static void nor_does_a_step_without_that_line(void **)
{
	play(SILENT_STEP);
}

static void nor_do_clocks_that_are_wrong_after_boots(void **)
{
	play(WRONG_AT_BOOTS);
}

static void nor_do_steps_right_beside_a_boot_or_a_ring(void **)
{
	static const struct {
		const struct series *series;
		enum trouble trouble;
		long seed;
	} rare[] = {
		{ &all_series[0], SILENT_STEP, 570 },	  /* a boot seems to precede its fencing */
		{ &all_series[1], WRONG_AT_BOOTS, 126 },  /* the same */
		{ &all_series[0], SILENT_STEP, 1210 },	  /* quorum seems to follow the loss */
		{ &all_series[2], SILENT_STEP, 430 },	  /* a boot falls on the ring before it */
		{ &all_series[2], WRONG_AT_BOOTS, 3406 }, /* or half a second before it */
		{ &all_series[2], SILENT_STEP, 1145 },	  /* two logs disagree about a pause */
	};
	static struct timeline truth, found;

	for (size_t i = 0; i < ARRAY_SIZE(rare); i++) {
		load(rare[i].series);
		find(&truth, rare[i].series, NO_TROUBLE);
		srand48(rare[i].seed);
		find(&found, rare[i].series, rare[i].trouble);
		(void)compare(&found, &truth, text_make("seed %ld", rare[i].seed));
	}
}

#define RING(time, host, text)                                                                     \
	"1766000" time ".0 " host " corosync[7]: [TOTEM ] A new membership " text "\n"
#define BOTH(one, two, ring)                                                                       \
	RING(one, "one", ring " was formed.") RING(two, "two", ring " was formed.")
/* two's Corosync crashes at 500 of one's clock. */
#define CRASH(time)                                                                                \
	"1766000" time ".0 two systemd[1]: corosync.service: Main process exited, code=dumped, "   \
	"status=11/SEGV\n"                                                                         \
	"1766000503.0 one corosync[7]: [TOTEM ] A processor failed, forming new configuration: "   \
	"token timed out (3000ms), waiting 3600ms for consensus.\n" RING(                          \
		"507", "one", "(1.d) was formed. Members left: 2")
#define STEP(time, ms) "1766000" time ".0 two qarbd[8]: the clock was set forward by " ms " ms\n"

static void expect_cause(const char *log, const char *code)
{
	put("other", log, other);
	assert_int_equal(call(history_main, "history", "-c", conf, "-o", "json", other, nullptr),
			 0);
	expect(text_make("\"%s\"", code));
}

/* The last line may also be from an older file, after which a shutdown could be missing. */
static void a_step_back_after_the_last_ring_invents_no_power_cut(void **)
{
	put("other",
	    "1766000900.0 one systemd[1]: Reached target sysinit.target - System Initialization.\n"
	    "1766000901.0 one corosync[7]: [MAIN  ] Corosync Cluster Engine 3.1.7 starting up\n"
	    "1766000902.0 one corosync[7]: [TOTEM ] A new membership (1.5) was formed. "
	    "Members joined: 1\n"
	    "1766000100.0 one corosync[7]: [QUORUM] This node is within the primary component\n",
	    other);
	assert_int_equal(call(history_main, "history", "-c", conf, other, nullptr), 0);
	expect("no incident is recorded");
}

static void nor_does_it_end_an_absence_before_the_boot(void **)
{
	static const char *const log[] = {
		RING("100", "one", "(1.5) was formed. Members joined: 2"),
		RING("100", "two", "(1.5) was formed. Members joined: 1"),
		RING("500", "one", "(1.9) was formed. Members left: 2"),
		"1766000900.0 two systemd[1]: Reached target sysinit.target - System "
		"Initialization.\n",
		BOTH("902", "902", "(1.d)"),
		"1766000898.0 two corosync[7]: [QUORUM] This node is within the primary "
		"component\n",
	};

	put("other", text_make("%s%s%s%s%s%s", log[0], log[1], log[2], log[3], log[4], log[5]),
	    other);
	assert_int_equal(call(history_main, "history", "-c", conf, other, nullptr), 0);
	expect("\n1  ");
	expect_not("\n2  ");
}

static void a_clock_that_was_set_right_hides_no_cause(void **)
{
	expect_cause(BOTH("100", "060", "(1.9)") STEP("130", "40000") CRASH("500"), "crashed");
}

static void nor_does_a_guest_that_makes_up_for_lost_time(void **)
{
	expect_cause(BOTH("100", "100", "(1.9)") STEP("170", "40000") CRASH("500"), "crashed");
}

/* The crash and the first ring lie a day before the last one. */
static void a_wrong_clock_moves_no_row_of_another_day(void **)
{
	static const char *const later[] = {
		"1766093000.0 one systemd[1]: Reached target sysinit.target - System "
		"Initialization.\n"
		"1766093010.0 one corosync[7]: [TOTEM ] A new membership (1.15) was formed.\n"
		"1766086010.0 two corosync[7]: [TOTEM ] A new membership (1.15) was formed.\n",
		("1766086000.0 one qarbd[8]: the clock was set forward by 28800000 ms\n"
		 "1766086000.0 two qarbd[8]: the clock was set forward by 28800000 ms\n"),
		"1766086000.0 one qarbd[8]: the clock was set back by 3600000 ms\n",
	};

	for (size_t i = 0; i < ARRAY_SIZE(later); i++) {
		expect_cause(text_make(BOTH("100", "100", "(1.9)") CRASH("500")
					       BOTH("600", "600", "(1.11)") "%s",
				       later[i]),
			     "crashed");
		expect("\"begin_unix_ms\": 1766000500000,");
	}
}

static void a_step_that_no_ring_confirms_is_named(void **)
{
	expect_cause(BOTH("100", "100", "(1.9)") STEP("170", "40000") CRASH("540"),
		     "clock-changed");
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		TEST(a_step_that_qarbd_has_logged_invents_and_falsifies_nothing),
		TEST(nor_does_a_step_without_that_line),
		TEST(nor_do_clocks_that_are_wrong_after_boots),
		TEST(nor_do_steps_right_beside_a_boot_or_a_ring),
		TEST(a_step_back_after_the_last_ring_invents_no_power_cut),
		TEST(nor_does_it_end_an_absence_before_the_boot),
		TEST(a_clock_that_was_set_right_hides_no_cause),
		TEST(nor_does_a_guest_that_makes_up_for_lost_time),
		TEST(a_wrong_clock_moves_no_row_of_another_day),
		TEST(a_step_that_no_ring_confirms_is_named),
	};

	return cmocka_run_group_tests(tests, nullptr, nullptr);
}
