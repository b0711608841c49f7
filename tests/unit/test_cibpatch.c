/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What the fence bridge of node2 learns from notifications before it reads the CIB again. */
#include "cib/cluster_state.h"
#include "fixture_cibedit.h"

#define NOTICE(rc, operation, path, xml)                                                           \
	"<notify cib_rc='" rc                                                                      \
	"'><cib_update_result><diff format='2'><change operation='" operation                      \
	"' position='1' path=\"" path "\">" xml "</change></diff></cib_update_result></notify>"
#define CREATE(path, xml) NOTICE("0", "create", path, xml)
#define OPTIONS ID("cib-bootstrap-options")
#define MODE OPTIONS "/nvpair[@name='maintenance-mode']"
#define MAINTAIN CREATE(OPTIONS, PAIR("maintenance-mode", "true"))
#define SET_MODE(value)                                                                            \
	NOTICE("0", "modify", MODE,                                                                \
	       "<change-result>" PAIR("maintenance-mode", value) "</change-result>")
#define ON(node, name, value) CREATE("//*[@id='status-" node "']", PAIR(name, value))
#define STOP ON("2", "shutdown", "1798292801")
#define UNMANAGE(id) CREATE(ID(id), META(PAIR("is-managed", "false")))

static void a_shutdown_is_judged_with_all_changes_before_it(void **state)
{
	enum outcome { RUNS, ENDS, DETACHED };
	static const struct {
		const char *what;
		enum outcome expected;
		const char *notice[6];
	} rows[] = {
		{ "a shutdown", ENDS, { STOP } },
		{ "of another node", RUNS, { ON("1", "shutdown", "1798292801") } },
		{ "no shutdown", RUNS, { ON("2", "shutdown", "0") } },
		{ "maintenance mode", DETACHED, { MAINTAIN, STOP } },
		{ "set in the shutdown", DETACHED, { STOP, MAINTAIN } },
		{ "ended", ENDS, { MAINTAIN, SET_MODE("false"), STOP } },
		{ "deleted", ENDS, { MAINTAIN, NOTICE("0", "delete", MODE, ""), STOP } },
		{ "rejected",
		  ENDS,
		  { NOTICE("-203", "create", OPTIONS, PAIR("maintenance-mode", "true")), STOP } },
		{ "of this node", DETACHED, { ON("2", "maintenance", "on"), STOP } },
		{ "of the other node", ENDS, { ON("1", "maintenance", "on"), STOP } },
		{ "an unmanaged service", DETACHED, { UNMANAGE("vm"), STOP } },
		{ "on the other node", ENDS, { UNMANAGE("service"), STOP } },
		{ "changes that do not fit",
		  ENDS,
		  { SET_MODE("true"), CREATE(OPTIONS, ""), NOTICE("0", "modify", OPTIONS, ""),
		    NOTICE("0", "delete", "/cib", ""), STOP } },
	};

	(void)state;
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		xmlNode *cib = cibxml_read("tests/golden/cib/running.xml");
		struct cluster_state f;
		const struct node_serving *s = &f.node[1].serving;

		cluster_state_read(cib, &f);
		for (const char *const *text = rows[i].notice; *text != NULL; text++) {
			xmlNode *notice = cibxml_parse(*text);

			assert_non_null(notice);
			cluster_state_follow(cib, notice, &f);
			cibxml_free(notice);
		}
		cibxml_free(cib);
		if ((s->unable == UNABLE_SHUTDOWN) != (rows[i].expected == ENDS) ||
		    s->detached != (rows[i].expected == DETACHED))
			fail_msg("%s", rows[i].what);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_shutdown_is_judged_with_all_changes_before_it),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
