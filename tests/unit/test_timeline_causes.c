/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The causes that `qarbctl timeline` finds in the journals of tests/golden/timeline. The README
 * there describes these files. */
#include <glob.h>

#include "fixture_tool.h"
#include "qarbctl/timeline/timeline.h"

#define GOLDEN "tests/golden/timeline/"

static struct timeline t;
static glob_t cases;

static int find_cases(void **)
{
	return glob(GOLDEN "*/*.log", 0, nullptr, &cases);
}

static int forget_cases(void **)
{
	globfree(&cases);
	timeline_clear(&t);
	return 0;
}

/* returns: the file, as text_make(). */
static char *load(const char *path)
{
	static char text[OUTPUT_SIZE];
	FILE *f = fopen(path, "re");
	size_t size;

	assert_non_null(f);
	size = fread(text, 1, sizeof(text), f);
	(void)fclose(f);
	assert_true(size < sizeof(text));
	return text_make("%.*s", (int)size, text);
}

static void begin(void)
{
	static struct timeline empty;

	if (empty.names.nodes.count == 0)
		node_names_read(&empty, GOLDEN "corosync.conf");
	timeline_clear(&t);
	t = empty;
}

/* Read the lines of one host, or with "all" of all hosts. */
static void read_lines(const char *text, const char *host)
{
	char *rest = text_make("%s", text);
	const char *word = text_make(" %s ", host);
	FILE *f = tmpfile();

	assert_non_null(f);
	for (const char *line; (line = strsep(&rest, "\n")) != nullptr;)
		if (strcmp(host, "all") == 0 ||
		    strncmp(line + strcspn(line, " "), word, strlen(word)) == 0)
			(void)fprintf(f, "%s\n", line);
	rewind(f);
	(void)read_log(&t, f, host);
	(void)fclose(f);
}

/* returns: the answer about the latest incident, in the form of the first lines of a case. */
static const char *answer(void)
{
	struct timeline_cause obstacle;
	const char *text = "";
	uint64_t lost = 0;

	find_incidents(&t);
	for (const struct timeline_incident *i = t.incident; i < t.incident + t.incident_count;
	     i++) {
		if (!incident_same_event(t.incident, i))
			continue;
		text = text_make("%s %s %s", text, node_names_one(&t, i->node_id),
				 i->cause.group->code);
		lost |= node_names_bit(&t, i->node_id);
	}
	obstacle = cause_find_obstacle(&t, lost);
	if (obstacle.line != nullptr && (lost == 0 || obstacle.line != t.incident->cause.line))
		text = text_make("%s %s", text, obstacle.group->code);
	return text[0] != 0 ? text + 1 : "nothing";
}

/* Move what was read so far to the second before this time, and give its rings other ids. */
static void make_earlier(uint64_t at_ms)
{
	uint64_t last_ms = 0;

	for (const struct timeline_entry *e = t.entry; e < TIMELINE_END(&t); e++)
		last_ms = max_u64(last_ms, e->at_ms);
	for (struct timeline_entry *e = t.entry; e < TIMELINE_END(&t); e++) {
		e->at_ms = at_ms - 1000 - (last_ms - e->at_ms);
		e->ring.seq += UINT32_MAX;
	}
}

/* Compare each "-- HOST: ANSWER" of a case.  in: earlier, the text of another case, or nullptr. */
static void check_case(const char *name, const char *text, const char *earlier)
{
	char host[NAME_SIZE], want[SENTENCE_SIZE];
	unsigned int checked = 0;
	const char *got;

	for (const char *line = text; strncmp(line, "-- ", 3) == 0; line = strchr(line, '\n') + 1) {
		if (sscanf(line, "-- %63[a-z0-9]: %239[^\n]", host, want) != 2)
			continue;
		begin();
		if (earlier != nullptr) {
			uint64_t first_ms;

			read_lines(text, "all");
			events_settle(&t);
			first_ms = t.entry[0].at_ms;
			begin();
			read_lines(earlier, host);
			make_earlier(first_ms);
		}
		read_lines(text, host);
		got = answer();
		if (strcmp(got, want) != 0)
			fail_msg("%s, the lines of %s: '%s', not '%s'", name, host, got, want);
		checked++;
	}
	assert_int_not_equal(checked, 0);
}

static void each_case_gets_its_answer(void **)
{
	for (size_t i = 0; i < cases.gl_pathc; i++)
		check_case(cases.gl_pathv[i], load(cases.gl_pathv[i]), nullptr);
}

static void of_two_crashes_the_one_before_the_fencing_is_quoted(void **)
{
	begin();
	read_lines(load(GOLDEN "incidents/two-daemons-killed.log"), "all");
	find_incidents(&t);
	assert_non_null(strstr(t.incident->cause.line->text, "pacemaker-based"));
}

/* returns: whether the case ends with a whole cluster. */
static bool ends_whole(const char *text)
{
	const struct timeline_entry *last = nullptr;

	begin();
	read_lines(text, "all");
	events_settle(&t);
	for (const struct timeline_entry *e = t.entry; e < TIMELINE_END(&t); e++)
		if (e->fact == FACT_RING)
			last = e;
	return last != nullptr && events_joiners(&t, last) == 3 &&
	       cause_find_obstacle(&t, 0).line == nullptr;
}

static void an_incident_just_before_does_not_change_the_answer(void **)
{
	unsigned int pairs = 0;
	glob_t found;

	assert_int_equal(glob(GOLDEN "debian12/*.log", 0, nullptr, &found), 0);
	for (size_t i = 0; i < found.gl_pathc; i++) {
		const char *earlier = load(found.gl_pathv[i]);

		if (!ends_whole(earlier))
			continue;
		for (size_t k = 0; k < found.gl_pathc; k++, pairs++) {
			size_t mark = text_mark();

			check_case(text_make("%s after %s", found.gl_pathv[k], found.gl_pathv[i]),
				   load(found.gl_pathv[k]), earlier);
			text_release(mark);
		}
	}
	globfree(&found);
	assert_int_not_equal(pairs, 0);
}

static void each_cause_has_a_case_and_is_in_the_manual(void **)
{
	const char *manual = load("doc/man/qarbctl.8");
	const char *answers = "";

	for (size_t i = 0; i < cases.gl_pathc; i++) {
		char *rest = load(cases.gl_pathv[i]);

		while (strncmp(rest, "-- ", 3) == 0)
			answers = text_make("%s%s ", answers, strsep(&rest, "\n"));
	}
	for (const struct phrase *p = phrases; p < phrases + phrase_count; p++) {
		if (p->code == nullptr)
			continue;
		if (strstr(answers, text_make(" %s ", p->code)) == nullptr)
			fail_msg("no case in " GOLDEN " has the answer %s", p->code);
		if (strstr(manual, text_make("Cm %s", p->code)) == nullptr)
			fail_msg("qarbctl(8) does not list %s", p->code);
	}
}

static bool is_code(const char *word)
{
	for (const struct phrase *p = phrases; p < phrases + phrase_count; p++)
		if (p->code != nullptr && strcmp(p->code, word) == 0)
			return true;
	return false;
}

static void the_table_is_complete(void **)
{
	const uint32_t explains = WHY_FENCED | WHY_SILENT | WHY_LEFT | WHY_SHUT_DOWN | WHY_STOPPED |
				  WHY_AWAY | WHY_IDLE;

	for (const struct phrase *p = phrases; p < phrases + phrase_count; p++) {
		if (p->code != nullptr)
			assert_non_null(strstr(p->meaning, "%n"));
		if (p->program == nullptr)
			continue;
		assert_int_not_equal(p->versions[0], 0);
		assert_true((p->use & explains) == 0 || phrase_group(p)->code != nullptr);
		assert_true(p->details == nullptr || is_code(p->details));
		assert_true(p->fact != FACT_DECISION || phrase_group(p)->code != nullptr);
		if (phrase_group(p)->code != nullptr &&
		    strstr(phrase_group(p)->brief, "%r") != nullptr)
			assert_non_null(strstr(p->pattern, "%r"));
		assert_true(strncmp(p->program, "pacemaker", 9) != 0 || p->pattern[0] != '*');
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(each_case_gets_its_answer),
		cmocka_unit_test(of_two_crashes_the_one_before_the_fencing_is_quoted),
		cmocka_unit_test(an_incident_just_before_does_not_change_the_answer),
		cmocka_unit_test(each_cause_has_a_case_and_is_in_the_manual),
		cmocka_unit_test(the_table_is_complete),
	};

	return cmocka_run_group_tests(tests, find_cases, forget_cases);
}
