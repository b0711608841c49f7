/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What the fence bridge of the node beta records, for a series of CIBs. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <errno.h>
#include <glib.h>
#include <glib/gstdio.h>
#include <stdatomic.h>
#include <sys/socket.h>

#include "cli/text.h"
#include "client/outagefile.h"
#include "fence-bridge/outage/outage.h"
#include "fence-bridge/outage/store.h"
#include "sys/clock.h"

#define APP "<primitive id='app' class='ocf' type='app'/>"
#define BAN "<rsc_location id='cli-ban-other-on-alpha' rsc='other' node='alpha'/>"
#define JOINED "in_ccm='true' crmd='online' join='member' expected='member'"
#define FENCED "in_ccm='false' crmd='offline' join='down' expected='down'"
#define ATTRIBUTE(name)                                                                            \
	"<transient_attributes><instance_attributes><nvpair name='" name "' value='1'/>"           \
	"</instance_attributes></transient_attributes>"
#define MONITOR_FAILED                                                                             \
	"<lrm_rsc_op id='app_last_failure_0' operation='monitor' interval='3000' call-id='50' "    \
	"op-status='0' rc-code='7' transition-key='1:1:0:x' last-rc-change='77'/>"

enum { ALPHA, BETA, DETECTION_MS = 2200, BURST_MS = 200 };

static struct world {
	const char *resources, *properties, *guest;
	const char *state[2], *attributes[2], *history[2];
	bool no_quorum, banned;
} w;
static struct bridge bridge;
static uint64_t now_ms;
static char *directory;
static struct outage_line last[OUTAGE_TYPE_COUNT];
static struct outage_total total[OUTAGE_CLASS_COUNT];
static uint32_t count[OUTAGE_TYPE_COUNT], logged;
static atomic_bool disk_hangs, disk_fails;

int __wrap_fdatasync(int fd);
ssize_t __wrap_sendto(int fd, const void *data, size_t size, int flags, const struct sockaddr *to,
		      socklen_t to_size);

int __wrap_fdatasync(int)
{
	while (disk_hangs)
		clock_sleep_ms(1);
	errno = ENOSPC;
	return disk_fails ? -1 : 0;
}

ssize_t __wrap_sendto(int, const void *data, size_t size, int, const struct sockaddr *, socklen_t)
{
	logged += strstr(data, "\nMESSAGE=outage-back service=app ") != nullptr ? 1 : 0;
	return (ssize_t)size;
}

/* in: call, 0 for an operation that is pending. */
static const char *op(const char *operation, uint32_t call, const char *more)
{
	return text_make("<lrm_rsc_op id='app_last_0' operation='%s' interval='0' call-id='%d' "
			 "op-status='%d' transition-key='%u:1:0:x' %s/>",
			 operation, call != 0 ? (int)call : -1, call != 0 ? 0 : -1, call,
			 strstr(more, "rc-code") != nullptr ? more
							    : text_make("rc-code='0' %s", more));
}

static const char *history_of(const char *id, const char *ops)
{
	return text_make("<lrm_resource id='%s'>%s</lrm_resource>", id, ops);
}

static const char *node_state(uint32_t i)
{
	return text_make("<node_state id='%u' uname='%s' %s>%s<lrm><lrm_resources>%s"
			 "</lrm_resources></lrm></node_state>",
			 i + 1, i == ALPHA ? "alpha" : "beta", w.state[i], w.attributes[i],
			 w.history[i]);
}

static void look(void)
{
	xmlNode *cib = cibxml_parse(text_make(
		"<cib have-quorum='%d' "
		"epoch='7'><configuration><crm_config><cluster_property_set>%s"
		"</cluster_property_set></crm_config><nodes><node id='1' uname='alpha'/>"
		"<node id='2' uname='beta'/></nodes><resources>%s</resources>"
		"<constraints>%s</constraints></configuration><status>%s%s%s</status></cib>",
		!w.no_quorum, w.properties, w.resources, w.banned ? BAN : "", node_state(ALPHA),
		node_state(BETA), w.guest));

	assert_non_null(cib);
	cluster_state_read(cib, &bridge.cib);
	outage_follow(cib, &bridge, now_ms);
	cibxml_free(cib);
}

static void pass(uint64_t ms)
{
	for (uint64_t end_ms = now_ms + ms; now_ms < end_ms;) {
		now_ms = min_u64(now_ms + 500, end_ms);
		outage_tick(&bridge, now_ms);
		if (!disk_hangs)
			store_wait();
	}
}

/* After this time, the node has this history of app. */
static void after(uint64_t ms, uint32_t node, const char *ops)
{
	pass(ms);
	w.history[node] = ops != nullptr ? history_of("app", ops) : "";
	look();
}

static void take(void *, const struct outage_line *line)
{
	last[line->type] = *line;
	count[line->type]++;
	outage_count(total, line);
}

/* returns: the last outage in the file, which must have so many. */
static const struct outage_span *recorded(uint32_t outages)
{
	pass(1500);
	memset(count, 0, sizeof(count));
	memset(total, 0, sizeof(total));
	outagefile_read(outagefile_path, take, nullptr);
	assert_int_equal(count[OUTAGE_HEAD], 1);
	assert_int_equal(count[OUTAGE_BACK], outages);
	return &last[OUTAGE_BACK].outage;
}

static void expect_outage(enum outage_kind kind, uint64_t least_ms, uint64_t most_ms)
{
	const struct outage_span *o = recorded(1);

	assert_string_equal(outage_kind_words[o->kind], outage_kind_words[kind]);
	assert_int_equal(o->least_ms, least_ms);
	assert_int_equal(o->most_ms, most_ms);
	assert_false(o->unbounded);
}

static void lose_alpha(void)
{
	bridge.answer.node[ALPHA].member = false;
	bridge.answer.node[ALPHA].loss = (struct evict_loss){ 13, now_ms, now_ms };
	look();
}

static void fence_alpha(uint64_t after_ms)
{
	w.state[ALPHA] = FENCED;
	after(after_ms, ALPHA, nullptr);
}

static void start_on_beta(uint64_t after_ms)
{
	after(after_ms, BETA, op("start", 0, ""));
	after(2000, BETA, op("start", 9, "exec-time='2000'"));
}

static void restart_bridge(uint64_t away_ms)
{
	outage_stop(now_ms);
	now_ms += away_ms;
	outage_start();
}

/* app runs on alpha. */
static int begin(void **)
{
	w = (struct world){ APP, "", "", { JOINED, JOINED }, { "", "" }, { "", "" }, false, false };
	bridge = (struct bridge){ .qarbd = true };
	bridge.answer.own_node_id = bridge.answer.node_count = 2;
	bridge.answer.detection_ms = DETECTION_MS;
	for (uint32_t i = 0; i < 2; i++)
		bridge.answer.node[i] = (struct evict_node){ .node_id = i + 1, .member = true };
	now_ms = 1000000;
	logged = 0;
	directory = g_dir_make_tmp("qarb-outages.XXXXXX", nullptr);
	outagefile_path = text_make("%s/outages", directory);
	outage_start();
	w.history[BETA] = history_of("app", op("monitor", 2, "rc-code='7'"));
	after(0, ALPHA, op("start", 5, "op-digest='a' op-restart-digest='r'"));
	pass(60000);
	return directory != nullptr ? 0 : -1;
}

static int end(void **)
{
	outage_stop(now_ms);
	(void)g_remove(text_make("%s" OUTAGEFILE_OLD, outagefile_path));
	(void)g_remove(outagefile_path);
	(void)g_rmdir(directory);
	g_free(directory);
	return 0;
}

static void a_lost_node_may_serve_until_it_is_fenced(void **)
{
	const uint64_t steps_ms[OUTAGE_STEP_COUNT] = { [OUTAGE_STEP_NOTICED] = 2200,
						       [OUTAGE_STEP_VOTED] = 2200,
						       [OUTAGE_STEP_FENCED] = 5200,
						       [OUTAGE_STEP_STARTING] = 6200 };

	lose_alpha();
	fence_alpha(3000);
	start_on_beta(1000);
	expect_outage(OUTAGE_NODE_LOST, 1000, DETECTION_MS + 6000);
	assert_memory_equal(last[OUTAGE_BACK].outage.step_ms, steps_ms, sizeof(steps_ms));
	assert_int_equal(last[OUTAGE_BACK].outage.ring_seq, 13);
	assert_int_equal(total[OUTAGE_FAILURE].count, 1);
	assert_int_equal(logged, 1);
}

/* The third node dies while the ring without alpha is being formed, so Corosync waits again. */
static void each_node_that_leaves_with_the_same_ring_may_have_delayed_it(void **)
{
	bridge.answer.node_count = 4;
	bridge.answer.node[2] = (struct evict_node){ .node_id = 3, .loss = { 13, now_ms, 0 } };
	bridge.answer.node[3] = (struct evict_node){ .node_id = 4, .loss = { 9, 1000, 0 } };
	lose_alpha();
	fence_alpha(0);
	start_on_beta(0);
	expect_outage(OUTAGE_NODE_LOST, 0, 2 * DETECTION_MS + 2000);
}

static void a_fencing_that_is_seen_with_the_start_keeps_its_part(void **)
{
	lose_alpha();
	w.state[ALPHA] = FENCED;
	after(1400, BETA, op("start", 9, "exec-time='50'"));
	assert_int_equal(recorded(1)->step_ms[OUTAGE_STEP_FENCED], DETECTION_MS + 1350);
}

static void the_services_of_a_node_that_hangs_may_hang_too(void **)
{
	bridge.contact[ALPHA] = (struct contact){ .misses = 9,
						  .first_ms = now_ms - 50000,
						  .missed_ms = now_ms };
	pass(1000);
	bridge.contact[ALPHA] = (struct contact){};
	pass(3000);
	lose_alpha();
	fence_alpha(0);
	start_on_beta(0);
	expect_outage(OUTAGE_NODE_LOST, 0, CONTACT_FRESH_MS + 56000);
}

static void without_the_wait_of_corosync_a_loss_has_no_bound(void **)
{
	bridge.answer.detection_ms = 0;
	lose_alpha();
	fence_alpha(0);
	start_on_beta(0);
	assert_true(recorded(1)->unbounded);
}

static void a_node_that_was_only_out_of_sight_has_had_no_outage(void **)
{
	lose_alpha();
	pass(20000);
	bridge.answer.node[ALPHA].member = true;
	look();
	(void)recorded(0);
	assert_int_equal(count[OUTAGE_DOWN], 1);
}

static void a_failure_adds_the_interval_of_its_monitor(void **)
{
	after(0, ALPHA, text_make("%s" MONITOR_FAILED, op("start", 5, "")));
	after(1000, ALPHA, text_make("%s" MONITOR_FAILED, op("stop", 51, "")));
	after(1000, ALPHA, text_make("%s" MONITOR_FAILED, op("start", 52, "")));
	expect_outage(OUTAGE_FAILED, 2000 - BURST_MS, 3000 + BURST_MS + 2000);
	/* alpha counts it. */
	assert_int_equal(total[OUTAGE_FAILURE].count, 0);
	/* The old failure does not explain the next stop. */
	after(0, ALPHA, text_make("%s" MONITOR_FAILED, op("stop", 53, "")));
	start_on_beta(0);
	assert_int_equal(recorded(2)->kind, OUTAGE_MOVED);
}

static void a_failure_waits_for_the_ring_before_the_cib_has_it(void **)
{
	bridge.answer.node_count = 3;
	bridge.answer.node[2] = (struct evict_node){ .node_id = 3, .loss = { 13, now_ms, 0 } };
	after(500, ALPHA, text_make("%s" MONITOR_FAILED, op("start", 5, "")));
	after(1000, ALPHA, text_make("%s" MONITOR_FAILED, op("start", 52, "")));
	assert_int_equal(recorded(1)->most_ms, 3000 + DETECTION_MS + 500 + BURST_MS + 1000);
	pass(60000);
	after(0, ALPHA, op("start", 5, ""));
	(void)recorded(2);
	pass(60000);
	after(0, ALPHA, text_make("%s" MONITOR_FAILED, op("start", 5, "")));
	after(1000, ALPHA, text_make("%s" MONITOR_FAILED, op("start", 52, "")));
	assert_int_equal(recorded(3)->most_ms, 3000 + BURST_MS + 1000);
}

/* After a cleanup, a probe has found the run. A join then leaves only the failed monitor. */
static void a_failed_monitor_alone_is_no_failed_stop_or_start(void **)
{
	after(0, ALPHA, MONITOR_FAILED);
	after(1000, ALPHA, text_make("%s" MONITOR_FAILED, op("start", 52, "")));
	assert_false(recorded(1)->troubled);
}

static void a_slow_stop_counts_only_for_the_most_time_and_outlasts_a_join(void **)
{
	w.attributes[ALPHA] = ATTRIBUTE("standby");
	after(0, ALPHA, op("stop", 0, ""));
	after(10000, ALPHA, op("start", 5, ""));
	after(10000, ALPHA, op("stop", 6, "exec-time='20000'"));
	start_on_beta(500);
	expect_outage(OUTAGE_STANDBY, 500, BURST_MS + 22500);
	assert_int_equal(total[OUTAGE_PLANNED].most_ms, BURST_MS + 22500);
}

static void a_shutdown_between_two_looks_is_no_loss(void **)
{
	w.attributes[ALPHA] = ATTRIBUTE("shutdown");
	look();
	w.state[ALPHA] = FENCED;
	lose_alpha();
	start_on_beta(0);
	expect_outage(OUTAGE_SHUTDOWN, 0, BURST_MS + 2000);
}

static void planned_work_with_a_failed_start_is_a_failure(void **)
{
	w.attributes[ALPHA] = ATTRIBUTE("standby");
	after(0, ALPHA, op("stop", 6, ""));
	after(0, BETA, op("start", 7, "rc-code='1'"));
	start_on_beta(0);
	assert_int_equal(outage_class_of(recorded(1)), OUTAGE_FAILURE);
}

static void a_request_explains_a_move_but_no_restart(void **)
{
	w.banned = true;
	after(0, ALPHA, op("stop", 6, ""));
	start_on_beta(0);
	assert_int_equal(recorded(1)->kind, OUTAGE_REQUESTED);
	after(0, BETA, op("stop", 10, ""));
	after(0, BETA, op("start", 11, ""));
	assert_int_equal(recorded(2)->kind, OUTAGE_MOVED);
}

static void a_request_does_not_explain_a_move_that_follows_a_failure(void **)
{
	const char *runs = history_of("fs", op("start", 4, ""));
	const char *failed = history_of("fs", text_make("%s" MONITOR_FAILED, op("start", 4, "")));

	w.resources = APP "<primitive id='fs' class='ocf' type='app'/>";
	w.banned = true;
	w.history[ALPHA] = text_make("%s%s", w.history[ALPHA], runs);
	look();
	w.history[ALPHA] = text_make("%s%s", history_of("app", op("stop", 51, "")), failed);
	look();
	start_on_beta(0);
	assert_int_equal(recorded(1)->kind, OUTAGE_MOVED);
}

static void a_cleanup_a_reload_and_a_live_migration_are_no_outages(void **)
{
	after(0, ALPHA, op("monitor", 0, ""));
	after(3000, ALPHA, op("start", 6, "op-digest='b' op-restart-digest='r'"));
	after(0, ALPHA, nullptr);
	after(3000, ALPHA, op("monitor", 7, ""));
	after(0, ALPHA, op("migrate_to", 0, ""));
	after(3000, ALPHA, op("migrate_to", 8, ""));
	after(0, BETA, op("migrate_from", 9, ""));
	after(0, ALPHA, op("stop", 10, ""));
	(void)recorded(0);
	assert_string_equal(last[OUTAGE_RUN].host, "beta");
}

static void a_restart_between_two_looks_is_an_outage(void **)
{
	after(0, ALPHA, op("start", 7, "op-digest='a' op-restart-digest='r'"));
	expect_outage(OUTAGE_MOVED, 0, BURST_MS);
}

static void a_member_that_joins_a_group_or_is_deleted_interrupts_nothing(void **)
{
	w.resources = "<group id='g'>" APP "<primitive id='new' class='ocf' type='app'/></group>";
	look();
	w.history[ALPHA] = text_make("%s%s", w.history[ALPHA],
				     history_of("new", op("start", 8, "")));
	look();
	w.resources = APP;
	look();
	(void)recorded(0);
	assert_string_equal(last[OUTAGE_GONE].service, "new");
}

static void the_service_of_a_bundle_is_lost_with_the_node_of_its_container(void **)
{
	static const char guest[] = "<node_state id='b-0' uname='b-0' remote_node='true' "
				    "in_ccm='true'><lrm><lrm_resources>%s</lrm_resources></lrm>"
				    "</node_state>";

	w.resources = "<bundle id='b'><podman image='i'/>" APP "</bundle>";
	w.history[ALPHA] = history_of("b-podman-0", op("start", 3, ""));
	w.history[BETA] = history_of("b-podman-0", op("monitor", 2, "rc-code='7'"));
	w.guest = text_make(guest, history_of("app", op("start", 5, "")));
	look();
	lose_alpha();
	w.guest = "";
	fence_alpha(1000);
	w.history[BETA] = history_of("b-podman-0", op("start", 8, ""));
	pass(4000);
	w.guest = text_make(guest, history_of("app", op("start", 9, "")));
	look();
	assert_int_equal(recorded(1)->most_ms, DETECTION_MS + 5000);
	assert_string_equal(last[OUTAGE_BACK].from, "alpha");
	assert_string_equal(last[OUTAGE_BACK].host, "beta");
}

static void a_time_in_maintenance_is_recorded_but_not_counted(void **)
{
	w.properties = "<nvpair name='maintenance-mode' value='true'/>";
	look();
	pass(5000);
	w.properties = "";
	look();
	expect_outage(OUTAGE_UNMANAGED, 0, BURST_MS + 5000);
	assert_int_equal(last[OUTAGE_BACK].outage.mark, 7);
}

/* Pacemaker fences such a node only when the maintenance ends. */
static void a_loss_in_maintenance_was_not_watched_all_the_time(void **)
{
	const struct outage_span *o;

	w.properties = "<nvpair name='maintenance-mode' value='true'/>";
	look();
	pass(5000);
	lose_alpha();
	pass(60000);
	w.properties = "";
	look();
	fence_alpha(3000);
	start_on_beta(1000);
	o = recorded(2);
	assert_int_equal(o->kind, OUTAGE_NODE_LOST);
	assert_int_equal(o->most_ms, DETECTION_MS + 66000);
	assert_true(o->hole);
}

static void a_loss_after_maintenance_was_watched(void **)
{
	w.properties = "<nvpair name='maintenance-mode' value='true'/>";
	look();
	w.properties = "";
	look();
	pass(5000);
	lose_alpha();
	fence_alpha(3000);
	start_on_beta(1000);
	assert_false(recorded(2)->hole);
}

static void a_new_bridge_continues_an_outage(void **)
{
	lose_alpha();
	restart_bridge(4000);
	look();
	fence_alpha(0);
	start_on_beta(1000);
	expect_outage(OUTAGE_NODE_LOST, 1000, DETECTION_MS + 7000);
	assert_false(last[OUTAGE_BACK].outage.by_day);
}

/* This node may have been the one that was cut off, and alpha may have served for days. */
static void after_a_long_absence_a_loss_without_fencing_explains_nothing(void **)
{
	lose_alpha();
	restart_bridge(3600000);
	fence_alpha(0);
	start_on_beta(0);
	assert_int_equal(recorded(1)->kind, OUTAGE_UNSEEN);
}

static void a_node_that_starts_alone_sees_the_start_without_the_probe(void **)
{
	w.state[ALPHA] = FENCED;
	w.history[ALPHA] = w.history[BETA] = "";
	restart_bridge(9000);
	look();
	after(100, BETA, op("start", 9, ""));
	assert_true(recorded(1)->saw_end);
}

static void a_new_bridge_that_finds_another_run_knows_only_a_bound(void **)
{
	restart_bridge(30000);
	look();
	(void)recorded(0);
	restart_bridge(30000);
	after(0, ALPHA, op("start", 7, ""));
	expect_outage(OUTAGE_UNSEEN, 0, BURST_MS + 30000 + DETECTION_MS);
}

static void a_bridge_that_has_stalled_adds_that_time(void **)
{
	now_ms += 8000;
	after(0, ALPHA, op("start", 7, ""));
	expect_outage(OUTAGE_MOVED, 0, BURST_MS + 8000);
}

/* The test would hang if the bridge waited. */
static void the_lines_wait_while_the_disk_hangs_or_is_full(void **)
{
	disk_hangs = true;
	lose_alpha();
	fence_alpha(3000);
	start_on_beta(1000);
	disk_fails = true;
	disk_hangs = false;
	(void)recorded(0);
	disk_fails = false;
	pass(10000);
	expect_outage(OUTAGE_NODE_LOST, 1000, DETECTION_MS + 6000);
}

static void a_line_that_a_power_cut_has_torn_spoils_no_other(void **)
{
	FILE *f = fopen(outagefile_path, "ae");

	assert_true(f != nullptr && fputs("outage-back service=app fr", f) >= 0 && fclose(f) == 0);
	after(0, ALPHA, op("start", 7, ""));
	(void)recorded(1);
}

static void a_full_file_is_followed_by_one_with_the_runs_and_totals(void **)
{
	FILE *f = fopen(outagefile_path, "ae");

	assert_true(f != nullptr && fprintf(f, "%*s\n", STORE_FILE_BYTES, "") > 0 &&
		    fclose(f) == 0);
	w.history[ALPHA] = history_of("app", op("stop", 6, ""));
	after(0, BETA, op("start", 9, ""));
	(void)recorded(0);
	assert_int_equal(last[OUTAGE_HEAD].file, 1);
	assert_string_equal(last[OUTAGE_RUN].host, "beta");
	outagefile_read(text_make("%s" OUTAGEFILE_OLD, outagefile_path), take, nullptr);
	assert_int_equal(count[OUTAGE_BACK], 1);
	restart_bridge(0);
	look();
	after(0, BETA, op("start", 11, ""));
	(void)recorded(1);
	assert_int_equal(total[OUTAGE_UNKNOWN].count, 2);
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, begin, end)

int main(void)
{
	const struct CMUnitTest tests[] = {
		TEST(a_lost_node_may_serve_until_it_is_fenced),
		TEST(each_node_that_leaves_with_the_same_ring_may_have_delayed_it),
		TEST(a_fencing_that_is_seen_with_the_start_keeps_its_part),
		TEST(the_services_of_a_node_that_hangs_may_hang_too),
		TEST(without_the_wait_of_corosync_a_loss_has_no_bound),
		TEST(a_node_that_was_only_out_of_sight_has_had_no_outage),
		TEST(a_failure_adds_the_interval_of_its_monitor),
		TEST(a_failure_waits_for_the_ring_before_the_cib_has_it),
		TEST(a_failed_monitor_alone_is_no_failed_stop_or_start),
		TEST(a_slow_stop_counts_only_for_the_most_time_and_outlasts_a_join),
		TEST(a_shutdown_between_two_looks_is_no_loss),
		TEST(planned_work_with_a_failed_start_is_a_failure),
		TEST(a_request_explains_a_move_but_no_restart),
		TEST(a_request_does_not_explain_a_move_that_follows_a_failure),
		TEST(a_cleanup_a_reload_and_a_live_migration_are_no_outages),
		TEST(a_restart_between_two_looks_is_an_outage),
		TEST(a_member_that_joins_a_group_or_is_deleted_interrupts_nothing),
		TEST(the_service_of_a_bundle_is_lost_with_the_node_of_its_container),
		TEST(a_time_in_maintenance_is_recorded_but_not_counted),
		TEST(a_loss_in_maintenance_was_not_watched_all_the_time),
		TEST(a_loss_after_maintenance_was_watched),
		TEST(a_new_bridge_continues_an_outage),
		TEST(after_a_long_absence_a_loss_without_fencing_explains_nothing),
		TEST(a_node_that_starts_alone_sees_the_start_without_the_probe),
		TEST(a_new_bridge_that_finds_another_run_knows_only_a_bound),
		TEST(a_bridge_that_has_stalled_adds_that_time),
		TEST(the_lines_wait_while_the_disk_hangs_or_is_full),
		TEST(a_line_that_a_power_cut_has_torn_spoils_no_other),
		TEST(a_full_file_is_followed_by_one_with_the_runs_and_totals),
	};

	return cmocka_run_group_tests(tests, nullptr, nullptr);
}
