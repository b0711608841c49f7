/* SPDX-License-Identifier: GPL-2.0-or-later */
/* `qarbctl health` finds what is wrong on a node although its qarbd works. */
#include "client/peer.h"
#include "fixture_clock.h"
#include "fixture_health.h"
#include "qarbctl/health/health.h"
#include "sys/child.h"

#define WITH(line)                                                                                 \
	"totem {\n cluster_name: web\n}\nquorum {\n provider: corosync_votequorum\n device {\n"    \
	"  model: qarb\n  qarb {\n   witness: w1\n   " line "\n  }\n }\n}\nnodelist {\n"           \
	" node {\n  nodeid: 1\n }\n node {\n  nodeid: 2\n }\n}\n"
#define QNETD(algorithm, line)                                                                     \
	"totem {\n cluster_name: web\n}\nquorum {\n provider: corosync_votequorum\n " line         \
	"\n device {\n  model: net\n  votes: 1\n  net {\n   host: q1\n   algorithm: " algorithm    \
	"\n  }\n }\n}\nnodelist {\n node {\n  nodeid: 1\n }\n node {\n  nodeid: 2\n }\n}\n"

static enum rc fencer = RC_NOTFOUND;

enum rc __wrap_peer_find(const char *name, int32_t *pid);

enum rc __wrap_peer_find(const char *name, int32_t *pid)
{
	assert_string_equal(name, "stonith-ng");
	*pid = 0;
	return fencer;
}

static const char *unit = "";
static const char *enabled = ""; /* units, each followed by a blank */
static uint32_t unit_asked;

int __wrap_child_run(const char *const argv[], const struct child_options *o, char **output);

int __wrap_child_run(const char *const argv[], const struct child_options *o, char **output)
{
	assert_string_equal(argv[0], "systemctl");
	assert_in_range(o->timeout_ms, 1, 1000);
	unit_asked++;
	*output = strdup(unit);
	if (strcmp(argv[1], "is-enabled") == 0)
		return strstr(enabled, text_make("%s ", argv[2])) != nullptr ? 0 : 1;
	return unit[0] != 0 ? 0 : 1;
}

void __wrap_detect_links(struct health *h);
[[gnu::alias("__wrap_detect_links")]]
void __wrap_detect_pauses(struct health *h);

void __wrap_detect_links(struct health *)
{
}

static void ask_without_bridge(void)
{
	struct lab *l = cluster_new((struct shape){ .nodes = 2, .arbiters = 1 });

	cluster_ask(l, 0, 0);
	shown.status.arb.evict.bridge = false;
	files.corosync_conf = WITH("cold_start: last");
	free(l);
}

static void assert_only(enum problem_id id, const char *words)
{
	const struct health *h = health_examine(&shown);

	if (h->problem_count != 1 || h->problems[0]->id != id ||
	    strstr(h->problem, words) == nullptr)
		fail_msg("%u problems, and the first is: %s", h->problem_count, h->problem);
	assert_int_equal(h->verdict, HEALTH_AT_RISK);
}

bool __wrap_nowayout_is(const char *class, const char *device);

bool __wrap_nowayout_is(const char *, const char *device)
{
	return strcmp(device, "/dev/watchdog7") == 0;
}

static void a_file_that_the_next_start_would_refuse_is_a_risk(void **)
{
	ask_without_bridge();
	assert_int_equal(health_examine(&shown)->problem_count, 0);
	files.corosync_conf = WITH("}");
	assert_only(PROBLEM_FILE_INVALID, "corosync.conf");
	files.corosync_conf = WITH("cold_start: lsat");
	assert_only(PROBLEM_FILE_INVALID, "lsat");
	shown.status.config_refused = true;
	assert_only(PROBLEM_CONFIG_REFUSED, "reload");
}

static void the_bridge_is_missed_wherever_pacemaker_runs(void **)
{
	ask_without_bridge();
	shown.status.arb.policy.evict = true;
	assert_int_equal(health_examine(&shown)->problem_count, 0);
	fencer = RC_OK;
	assert_only(PROBLEM_NO_BRIDGE, "node1");
	shown.status.arb.policy.evict = shown.status.arb.policy.workload_auto = false;
	assert_only(PROBLEM_NO_BRIDGE, "node1");
	shown.status.arb.evict.bridge = true;
	shown.status.arb.evict.known = false;
	assert_only(PROBLEM_CIB_UNCHECKED, "cannot read the CIB");
}

/* In maintenance mode, the fence bridge goes on reporting that this node can run resources. */
static void a_node_whose_pacemaker_is_stopped_is_never_healthy(void **)
{
	ask_without_bridge();
	fencer = RC_NOTFOUND;
	cib_is_saved = true;
	shown.status.arb.evict.known = false;
	for (int bridge = 0; bridge < 2; bridge++) {
		const struct health *h;

		shown.status.arb.evict.bridge = bridge;
		h = health_examine(&shown);
		assert_int_equal(h->verdict, HEALTH_UNPROTECTED);
		assert_int_equal(h->problem_count, 1);
		assert_int_equal(h->problems[0]->id, PROBLEM_PACEMAKER_STOPPED);
		assert_int_equal(h->fatal_nodes | h->unchecked_nodes, h->members);
		assert_false(h->survives_split);
	}
	cib_is_saved = false;
}

static void a_qarbd_that_no_unit_starts_is_a_risk(void **)
{
	static const char *const started[] = {
		"RequiredBy=\nWantedBy=corosync.service\nLoadState=loaded\n",
		"RequiredBy=\nWantedBy=corosync-qdevice.service\nLoadState=loaded\n",
		"RequiredBy=own.service\nWantedBy=\nLoadState=loaded\n",
		"RequiredBy=\nWantedBy=\nLoadState=not-found\n",
		"", /* no systemd */
	};

	ask_without_bridge();
	fencer = RC_NOTFOUND;
	unit = "RequiredBy=\nWantedBy=\nLoadState=loaded\n";
	slept_ms += HEALTH_KEEP_MS;
	unit_asked = 0;
	assert_only(PROBLEM_NOT_ENABLED, "node1");
	slept_ms += 1000;
	assert_only(PROBLEM_NOT_ENABLED, "node1");
	assert_int_equal(unit_asked, 1);
	for (size_t i = 0; i < ARRAY_SIZE(started); i++) {
		unit = started[i];
		slept_ms += HEALTH_KEEP_MS;
		assert_int_equal(health_examine(&shown)->problem_count, 0);
	}
}

static void a_qnetd_without_pacemaker_needs_neither_bridge_nor_heuristics(void **)
{
	ask_without_bridge();
	fencer = RC_NOTFOUND;
	shown.status.arb.policy.qnetd = true;
	shown.status.arb.policy.workload = shown.status.arb.policy.workload_auto = true;
	assert_false(health_has(health_examine(&shown), PROBLEM_NO_BRIDGE));
}

static void a_qnetd_gets_advice_on_evictions_until_the_owner_has_chosen(void **)
{
	struct ipc_status *s = &shown.status;

	ask_without_bridge();
	shown.version = IPCWIRE_VERSION;
	s->arb.policy.qnetd = s->arb.evict.bridge = s->fences_first = true;
	s->arb.policy.evict = false;
	assert_true(health_has(health_judge(&shown), PROBLEM_NO_EVICTIONS));
	(void)strcpy(s->hang_obstacle, "sbd");
	assert_false(health_has(health_judge(&shown), PROBLEM_NO_EVICTIONS));
	s->hang_obstacle[0] = 0;
	s->evict_is_set = true;
	assert_false(health_has(health_judge(&shown), PROBLEM_NO_EVICTIONS));
	s->evict_is_set = s->fences_first = false;
	assert_false(health_has(health_judge(&shown), PROBLEM_NO_EVICTIONS));
}

static void sbd_with_a_qnetd_gets_the_advice_to_take_a_witness(void **)
{
	struct ipc_status *s = &shown.status;
	const struct health *h;

	ask_without_bridge();
	s->arb.evict.bridge = s->arb.evict.known = s->fencing_leaves_running = true;
	s->fences_first = false;
	assert_false(health_has(health_judge(&shown), PROBLEM_QNETD_WAIT));
	s->arb.policy.qnetd = true;
	s->arb.policy.outage_ms = 30000;
	h = health_judge(&shown);
	assert_int_equal(h->verdict, HEALTH_HEALTHY);
	assert_int_equal(h->problems[0]->id, PROBLEM_QNETD_WAIT);
	assert_non_null(strstr(h->problems[0]->text, "can wait 41 s"));
	(void)snprintf(s->sbd_cure, sizeof(s->sbd_cure), "raise it to 40s");
	assert_non_null(
		strstr(health_judge(&shown)->problems[0]->remedy.text, "raise it to 40s; or"));
	s->sbd_cure[0] = 0;
	s->arb.sbd_covers = true;
	assert_false(health_has(health_judge(&shown), PROBLEM_QNETD_WAIT));
	s->fencing_leaves_running = s->arb.sbd_covers = false;
	assert_false(health_has(health_judge(&shown), PROBLEM_QNETD_WAIT));
}

static void a_disabled_standin_does_not_start_qarbd_at_boot(void **)
{
	static const struct {
		const char *enabled;
		bool warned;
	} rows[] = {
		{ "corosync ", true },
		{ "pacemaker ", true },
		{ "corosync corosync-qdevice ", false },
		{ "", false },
	};

	ask_without_bridge();
	unit = "RequiredBy=\nWantedBy=corosync-qdevice.service\nLoadState=loaded\n";
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		enabled = rows[i].enabled;
		slept_ms += HEALTH_KEEP_MS;
		assert_int_equal(health_has(health_examine(&shown), PROBLEM_NOT_ENABLED),
				 rows[i].warned);
	}
}

static void a_harmful_setting_is_a_risk(void **)
{
	ask_without_bridge();
	files.corosync_conf = WITH("watchdog: /dev/watchdog");
	assert_only(PROBLEM_WATCHDOG_RESETS_ALL, "watchdog = /dev/watchdog: if an arbiter fails");
	files.corosync_conf = WITH("on_loss: reboot");
	assert_only(PROBLEM_ON_LOSS_STOPS_ALL, "on_loss = reboot");
	files.corosync_conf = WITH("watchdog: /dev/watchdog7");
	assert_true(health_has(health_examine(&shown), PROBLEM_NOWAYOUT));
}

static void lms_with_wait_for_all_is_a_risk_with_a_qnetd(void **)
{
	ask_without_bridge();
	files.corosync_conf = QNETD("lms", "wait_for_all: 1");
	assert_only(PROBLEM_LAST_NODE_WAITS, "then waits for all nodes");
	files.corosync_conf = QNETD("lms", "wait_for_all: 0");
	assert_int_equal(health_examine(&shown)->problem_count, 0);
	files.corosync_conf = QNETD("ffsplit", "wait_for_all: 1");
	assert_int_equal(health_examine(&shown)->problem_count, 0);
}

static void a_third_node_with_ffsplit_gets_advice(void **)
{
	static const struct {
		uint32_t nodes;
		enum algorithm algorithm;
		bool advised;
	} rows[] = {
		{ 2, ALGORITHM_FFSPLIT, false },
		{ 3, ALGORITHM_FFSPLIT, true },
		{ 3, ALGORITHM_LMS, false },
		{ 4, ALGORITHM_FFSPLIT, false },
	};

	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		struct lab *l = cluster_new(
			(struct shape){ .nodes = rows[i].nodes, .arbiters = 1 });

		cluster_ask(l, 0, 0);
		shown.status.arb.policy.algorithm = rows[i].algorithm;
		assert_int_equal(call(show_health, "health", nullptr), 0);
		assert_non_null(strstr(out, "HEALTHY"));
		assert_int_equal(strstr(out, "run 'qarbctl set algorithm=lms'") != nullptr,
				 rows[i].advised);
		free(l);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_harmful_setting_is_a_risk),
		cmocka_unit_test(lms_with_wait_for_all_is_a_risk_with_a_qnetd),
		cmocka_unit_test(a_file_that_the_next_start_would_refuse_is_a_risk),
		cmocka_unit_test(the_bridge_is_missed_wherever_pacemaker_runs),
		cmocka_unit_test(a_node_whose_pacemaker_is_stopped_is_never_healthy),
		cmocka_unit_test(a_qarbd_that_no_unit_starts_is_a_risk),
		cmocka_unit_test(a_qnetd_without_pacemaker_needs_neither_bridge_nor_heuristics),
		cmocka_unit_test(a_qnetd_gets_advice_on_evictions_until_the_owner_has_chosen),
		cmocka_unit_test(sbd_with_a_qnetd_gets_the_advice_to_take_a_witness),
		cmocka_unit_test(a_disabled_standin_does_not_start_qarbd_at_boot),
		cmocka_unit_test(a_third_node_with_ffsplit_gets_advice),
	};

	return cmocka_run_group_tests(tests, make_folder, remove_folder);
}
