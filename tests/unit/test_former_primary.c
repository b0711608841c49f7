/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Which score of PAF the fence bridge lowers. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <glib.h>

#include "cib/programs.h"
#include "fence-bridge/former_primary.h"
#include "fixture_cibedit.h"

#define OP(words) "<lrm_rsc_op id='last' interval='0' " words "/>"
#define DONE(operation, rc)                                                                        \
	OP("operation='" operation "' call-id='9' op-status='0' rc-code='" rc "'")
#define HISTORY(op)                                                                                \
	"<lrm><lrm_resources><lrm_resource id='pg'>" op "</lrm_resource></lrm_resources></lrm>"
#define SUCCESSOR(op) "//lrm_rsc_op", "", "//lrm_resource", op
#define ALPHA(words) "//node_state[@id='1']", "", "//status", "<node_state id='1' " words "/>"
#define SCORE(value) "//nvpair[@id='a']", "", "//*[@id='nodes-1']", PAIR("master-pg", value)
#define AGENT(xml) "//primitive", "", "//clone", xml

/* alpha was the primary and has been fenced, and beta is promoted. */
static const char failed_over[] =
	"<cib have-quorum='1'><configuration><nodes>"
	"<node id='1' uname='alpha'><instance_attributes id='nodes-1'>"
	"<nvpair id='other' name='weight' value='1001'/>"
	"<nvpair id='a' name='master-pg' value='1001'/></instance_attributes></node>"
	"<node id='2' uname='beta'><instance_attributes id='nodes-2'>"
	"<nvpair id='b' name='master-pg' value='1001'/></instance_attributes></node></nodes>"
	"<resources><template id='paf' class='ocf' provider='heartbeat' type='pgsqlms'/>"
	"<clone id='pg-clone'><primitive id='pg' class='ocf' provider='heartbeat' type='pgsqlms'/>"
	"</clone></resources></configuration><status>"
	"<node_state id='1' in_ccm='false' crmd='offline' join='down' expected='down'/>"
	"<node_state id='2' in_ccm='true' crmd='online' join='member' expected='member'>"
	"<lrm><lrm_resources><lrm_resource id='pg'>" DONE(
		"promote", "0") "</lrm_resource>"
				"</lrm_resources></lrm></node_state></status></cib>";

static void only_a_node_that_is_down_beside_a_primary_loses_its_score(void **)
{
	static const struct {
		const char *what;
		int lowered; /* 0: the score stays */
		const char *edit[5];
	} rows[] = {
		{ "after a failover", -1001, { nullptr } },
		{ "since Pacemaker 2.1.7", -1001, { ALPHA("in_ccm='0' expected='down'") } },
		{ "a probe has found the primary", -1001, { SUCCESSOR(DONE("monitor", "8")) } },
		{ "a template", -1001, { AGENT("<primitive id='pg' template='paf'/>") } },
		{ "another agent", 0, { AGENT("<primitive id='pg' type='pgsql'/>") } },
		{ "a deleted resource", 0, { "//primitive", "" } },
		{ "not fenced yet", 0, { ALPHA("in_ccm='false' expected='member'") } },
		{ "stopped cleanly", 1, { "//node_state[@id='1']", HISTORY(DONE("stop", "0")) } },
		{ "a member again", 0, { ALPHA("in_ccm='true' expected='down'") } },
		{ "a removed node", 0, { "//node[@id='1']", "" } },
		{ "a standby is down", 1, { SCORE("1000") } },
		{ "that is lowered already", 0, { SCORE("1") } },
		{ "lowered already", 0, { SCORE("-1001") } },
		{ "no promotion", 0, { SUCCESSOR(DONE("start", "0")) } },
		{ "a failed promotion", 0, { SUCCESSOR(DONE("promote", "1")) } },
		{ "a crashed primary", 0, { SUCCESSOR(DONE("monitor", "9")) } },
		{ "a pending promotion",
		  0,
		  { SUCCESSOR(
			  OP("operation='promote' call-id='-1' op-status='-1' rc-code='193'")) } },
	};

	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		xmlNode *cib = cibxml_parse(failed_over);
		struct old_score p;

		for (const char *const *e = rows[i].edit; e[0] != nullptr; e += 2)
			edit(cib->doc, e[0], e[1]);
		p = former_primary_find(cib, false);
		if (p.lowered != rows[i].lowered)
			fail_msg("%s", rows[i].what);
		if (p.lowered != 0) {
			assert_int_equal(p.epochs, p.lowered < 0);
			assert_string_equal(p.node, "alpha");
			assert_string_equal(cibxml_attribute(p.score, "name"), "master-pg");
		}
		cibxml_free(cib);
	}
}

static void nothing_is_written_without_quorum(void **)
{
	xmlNode *cib = cibxml_parse(failed_over);

	cibxml_set(cib, "have-quorum", "0");
	assert_null(former_primary_find(cib, false).node);
	assert_null(former_primary_find(nullptr, true).node);
	cibxml_free(cib);
}

static xmlNode *live_cib;
static GSourceFunc when_idle;
static char update[512];
static int exit_code;
static bool went_on;

int __wrap_access(const char *path, int mode);
int __wrap_unlink(const char *path);
const xmlNode *__wrap_cib_link_copy(void);
guint __wrap_g_idle_add(GSourceFunc function, gpointer user);
int __wrap_cibprograms_try(const struct cibprograms_call *call);

int __wrap_access(const char *, int)
{
	return went_on ? 0 : -1;
}

int __wrap_unlink(const char *)
{
	went_on = false;
	return 0;
}

const xmlNode *__wrap_cib_link_copy(void)
{
	return live_cib;
}

/* A timer would leave the old score while clients commit. */
guint __wrap_g_idle_add(GSourceFunc function, gpointer)
{
	assert_null(when_idle);
	when_idle = function;
	return 1;
}

int __wrap_cibprograms_try(const struct cibprograms_call *call)
{
	assert_int_equal(call->program, PROGRAM_CIBADMIN);
	assert_string_equal(call->args[0], "--modify");
	(void)snprintf(update, sizeof(update), "%s", call->args[2]);
	return exit_code;
}

[[gnu::format(printf, 2, 3)]]
static void no_log(int, const char *, ...)
{
}

static void one_update_lowers_the_lasting_score_and_outranks_the_old_cib(void **)
{
	live_cib = cibxml_parse(failed_over);
	cibxml_set(live_cib, "admin_epoch", "6");
	/* The first attempt fails, and the next change of the CIB brings another one. */
	for (exit_code = 1; exit_code >= 0; exit_code--) {
		former_primary_follow(live_cib, no_log);
		former_primary_follow(live_cib, no_log);
		assert_non_null(when_idle);
		assert_int_equal(when_idle(nullptr), G_SOURCE_REMOVE);
		assert_string_equal(update,
				    "<cib admin_epoch=\"7\"><configuration><nodes><node id=\"1\">"
				    "<instance_attributes id=\"nodes-1\">"
				    "<nvpair id=\"a\" name=\"master-pg\" value=\"-1001\"/>"
				    "</instance_attributes></node></nodes></configuration></cib>");
		when_idle = nullptr;
		update[0] = 0;
	}
	cibxml_free(live_cib);
}

/* This CIB is older than the promotion of alpha, which has raised admin_epoch in its own. */
static void after_alone_the_cib_outranks_that_of_an_unknown_successor(void **)
{
	static const char *const standby[] = { SCORE("1") };
	static const char *const joined[] = { ALPHA("in_ccm='true' join='member'") };

	live_cib = cibxml_parse(failed_over);
	edit(live_cib->doc, standby[0], standby[1]);
	edit(live_cib->doc, standby[2], standby[3]);
	former_primary_follow(live_cib, no_log);
	assert_null(when_idle);
	went_on = true;
	exit_code = 0;
	former_primary_follow(live_cib, no_log);
	assert_non_null(when_idle);
	assert_int_equal(when_idle(nullptr), G_SOURCE_REMOVE);
	when_idle = nullptr;
	assert_non_null(strstr(update, "admin_epoch=\"100\""));
	assert_non_null(strstr(update, "value=\"-1001\""));
	edit(live_cib->doc, joined[0], joined[1]);
	edit(live_cib->doc, joined[2], joined[3]);
	former_primary_follow(live_cib, no_log);
	assert_false(went_on);
	cibxml_free(live_cib);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(only_a_node_that_is_down_beside_a_primary_loses_its_score),
		cmocka_unit_test(one_update_lowers_the_lasting_score_and_outranks_the_old_cib),
		cmocka_unit_test(after_alone_the_cib_outranks_that_of_an_unknown_successor),
		cmocka_unit_test(nothing_is_written_without_quorum),
	};

	return cmocka_run_group_tests(tests, nullptr, nullptr);
}
