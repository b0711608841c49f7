/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The bridge's copy of the CIB on node2, with Pacemaker's real patching and a mock CIB manager. */
#include <glib.h>

#include <crm/cib.h>

#include "cib/cluster_state.h"
#include "fence-bridge/cib_link.h"
#include "fixture_cibedit.h"

#define CHANGE(operation, path, xml)                                                               \
	"<change operation='" operation "' position='0' path=\"" path "\">" xml "</change>"
#define CREATE(path, xml) CHANGE("create", path, xml)
#define NVPAIR(name, value) "<nvpair id='" name "' name='" name "' value='" value "'/>"
#define OPTIONS "/cib/configuration/crm_config/cluster_property_set[@id='cib-bootstrap-options']"
#define MODE OPTIONS "/nvpair[@id='maintenance-mode']"
#define MAINTAIN CREATE(OPTIONS, NVPAIR("maintenance-mode", "true"))
#define SET_MODE(value)                                                                            \
	CHANGE("modify", MODE,                                                                     \
	       "<change-result>" NVPAIR("maintenance-mode", value) "</change-result>")
#define TRANSIENT(node) "/cib/status/node_state[@id='" node "']/transient_attributes"
#define ON(node, name, value) CREATE(TRANSIENT(node) "/instance_attributes", NVPAIR(name, value))
#define STOP ON("2", "shutdown", "1798292801")
#define UNMANAGE(id)                                                                               \
	CREATE("/cib/configuration/resources/primitive[@id='" id "']",                             \
	       META(NVPAIR("is-managed", "false")))
#define DISABLE CREATE(OPTIONS, NVPAIR("stonith-enabled", "false"))

static struct {
	void (*lost)(gpointer user);
	void (*changed)(const char *event, xmlNode *notice);
	void (*answer)(xmlNode *message, int call_id, int rc, xmlNode *output, void *user);
	int queries, reads, updates;
	bool gone;
	struct cluster_state last; /* of the last CIB that was read */
} t;

static int sign_on(cib_t *cib, const char *name, enum cib_conn_type type)
{
	(void)cib, (void)name, (void)type;
	return pcmk_ok;
}

static int sign_off(cib_t *)
{
	return pcmk_ok;
}

static int on_lost(cib_t *, typeof(t.lost) callback)
{
	t.lost = callback;
	return pcmk_ok;
}

static int on_change(cib_t *cib, const char *event, typeof(t.changed) callback)
{
	(void)cib, (void)event;
	t.changed = callback;
	return pcmk_ok;
}

static int query(cib_t *cib, const char *section, xmlNode **output, int options)
{
	(void)cib, (void)section, (void)output, (void)options;
	return ++t.queries;
}

static gboolean on_answer(cib_t *cib, int call_id, int timeout, gboolean only_success, void *user,
			  const char *name, typeof(t.answer) callback)
{
	(void)cib, (void)call_id, (void)timeout, (void)only_success, (void)user, (void)name;
	t.answer = callback;
	return TRUE;
}

cib_t *__wrap_cib_new(void);

cib_t *__wrap_cib_new(void)
{
	static cib_api_operations_t operations = {
		.signon = sign_on,
		.signoff = sign_off,
		.free = sign_off,
		.set_connection_dnotify = on_lost,
		.add_notify_callback = on_change,
		.query = query,
		.register_callback = on_answer,
	};
	static cib_t cib = { .cmds = &operations };

	return &cib;
}

static void read_cib(const xmlNode *cib)
{
	t.reads++;
	t.gone = cib == nullptr;
	if (cib != nullptr)
		cluster_state_read(cib, &t.last);
}

static void answer(void)
{
	xmlNode *cib = cibxml_read("tests/golden/cib/running.xml");

	cibxml_set(cib, "epoch", "1");
	cibxml_set(cib, "num_updates", "5");
	t.updates = 5;
	t.answer(nullptr, t.queries, pcmk_ok, cib, nullptr);
	cibxml_free(cib);
}

static void announce(int rc, const char *change)
{
	char *text = g_strdup_printf(
		"<notify cib_rc='%d'><cib_update_result><diff format='2'><version>"
		"<source admin_epoch='0' epoch='1' num_updates='%d'/>"
		"<target admin_epoch='0' epoch='1' num_updates='%d'/></version>%s"
		"<change operation='modify' path='/cib'><change-result>"
		"<cib admin_epoch='0' epoch='1' num_updates='%d'/></change-result></change>"
		"</diff></cib_update_result></notify>",
		rc, t.updates, t.updates + 1, change, t.updates + 1);
	xmlNode *parsed = cibxml_parse(text), *notice = copy_xml(parsed);

	t.updates += rc == pcmk_ok;
	t.changed("cib_diff_notify", notice);
	free_xml(notice);
	cibxml_free(parsed);
	g_free(text);
}

static void end_burst(void)
{
	g_usleep(110000);
	while (g_main_context_iteration(nullptr, FALSE))
		continue;
}

static int setup(void **)
{
	memset(&t, 0, sizeof(t));
	assert_true(cib_link_connect(read_cib));
	answer();
	return 0;
}

static void a_burst_is_read_once_without_a_query(void **)
{
	announce(pcmk_ok, ON("2", "standby", "on"));
	announce(-pcmk_err_schema_validation, MAINTAIN);
	announce(pcmk_ok, DISABLE);
	end_burst();
	assert_int_equal(t.queries, 1);
	assert_int_equal(t.reads, 2);
	assert_int_equal(t.last.node[1].serving.unable, UNABLE_STANDBY);
	assert_non_null(t.last.disabled);
	assert_false(t.last.maintenance);
}

static void a_change_that_does_not_fit_causes_one_query(void **state)
{
	static const struct {
		int missed;
		const char *change;
	} rows[] = { { 1, DISABLE }, { -3, DISABLE }, { 0, DISABLE SET_MODE("true") } };

	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		(void)setup(state);
		announce(pcmk_ok, ON("2", "standby", "on"));
		t.updates += rows[i].missed;
		announce(pcmk_ok, rows[i].change);
		announce(pcmk_ok, STOP);
		end_burst();
		assert_null(cib_link_copy());
		assert_int_equal(t.reads, 1);
		answer();
		announce(pcmk_ok, MAINTAIN);
		assert_true(t.last.maintenance);
		assert_int_equal(t.queries, 2);
	}
}

static void many_changes_at_once_are_fetched(void **)
{
	GString *changes = g_string_new("");

	for (int i = 0; i < 1000; i++)
		g_string_append_printf(changes,
				       "<change operation='create' position='%d' "
				       "path='/cib/configuration/resources'>"
				       "<primitive id='s%d'/></change>",
				       i, i);
	announce(pcmk_ok, changes->str);
	(void)g_string_free(changes, TRUE);
	end_burst();
	assert_int_equal(t.queries, 2);
}

static void a_failed_query_is_repeated_while_connected(void **)
{
	t.answer(nullptr, t.queries, -ETIME, nullptr, nullptr);
	assert_true(t.gone);
	end_burst();
	assert_int_equal(t.queries, 2);
	t.lost(nullptr);
	t.answer(nullptr, t.queries, -ETIME, nullptr, nullptr);
	end_burst();
	assert_int_equal(t.queries, 2);
	assert_false(cib_link_is_connected());
}

static void the_last_changes_are_read_before_the_cib_goes(void **)
{
	announce(pcmk_ok, DISABLE);
	t.lost(nullptr);
	assert_non_null(t.last.disabled);
	assert_true(t.gone);
}

static void a_shutdown_is_judged_with_all_changes_before_it(void **state)
{
	enum outcome { RUNS, ENDS, DETACHED };
	static const struct {
		const char *what;
		enum outcome expected;
		const char *change[4];
	} rows[] = {
		{ "a shutdown", ENDS, { STOP } },
		{ "of another node", RUNS, { ON("1", "shutdown", "1798292801") } },
		{ "no shutdown", RUNS, { ON("2", "shutdown", "0") } },
		{ "maintenance mode", DETACHED, { MAINTAIN, STOP } },
		{ "set in the shutdown", DETACHED, { STOP, MAINTAIN } },
		{ "ended", ENDS, { MAINTAIN, SET_MODE("false"), STOP } },
		{ "deleted", ENDS, { MAINTAIN, CHANGE("delete", MODE, ""), STOP } },
		{ "of this node", DETACHED, { ON("2", "maintenance", "on"), STOP } },
		{ "of the other node", ENDS, { ON("1", "maintenance", "on"), STOP } },
		{ "an unmanaged service", DETACHED, { UNMANAGE("vm"), STOP } },
		{ "on the other node", ENDS, { UNMANAGE("service"), STOP } },
	};
	const struct node_serving *s = &t.last.node[1].serving;

	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		(void)setup(state);
		for (const char *const *change = rows[i].change; *change != nullptr; change++)
			announce(pcmk_ok, *change);
		announce(pcmk_ok, CHANGE("delete", TRANSIENT("2"), ""));
		assert_non_null(cib_link_copy());
		if ((s->unable == UNABLE_SHUTDOWN) != (rows[i].expected == ENDS) ||
		    s->detached != (rows[i].expected == DETACHED))
			fail_msg("%s", rows[i].what);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test_setup(a_burst_is_read_once_without_a_query, setup),
		cmocka_unit_test_setup(a_change_that_does_not_fit_causes_one_query, setup),
		cmocka_unit_test_setup(many_changes_at_once_are_fetched, setup),
		cmocka_unit_test_setup(a_failed_query_is_repeated_while_connected, setup),
		cmocka_unit_test_setup(the_last_changes_are_read_before_the_cib_goes, setup),
		cmocka_unit_test(a_shutdown_is_judged_with_all_changes_before_it),
	};

	/* This also prepares Pacemaker's XML functions. */
	crm_log_preinit("test_cib_link", 0, nullptr);
	return cmocka_run_group_tests(tests, nullptr, nullptr);
}
