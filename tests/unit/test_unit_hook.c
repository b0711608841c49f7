/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What qarbd.service does around the start and the stop, with the answers of a mock systemctl. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>

#include <cmocka.h>

#include "qarbctl/node/node.h"

#define CONF(line) "quorum {\ndevice {\nqarb {\n" line "\n}\n}\n}\n"

static const struct machine {
	const char *state;
	const char *corosync_job, *qarbd_job;
	const char *marks;
	const char *conf;
	uint64_t wait_ms;
} *machine;
static const char *marks;
static uint64_t waited_ms;

bool __wrap_local_run(const char *const argv[], bool report);
bool __wrap_node_mark(const char *path, bool present);
char *__wrap_node_load_conf(const char *path);
void __wrap_clock_sleep_ms(uint64_t ms);

bool __wrap_local_run(const char *const argv[], bool)
{
	const char *job;

	if (strcmp(argv[1], "is-system-running") == 0) {
		local_output = text_make("%s", machine->state);
		return strcmp(machine->state, "running") == 0;
	}
	job = strcmp(argv[3], "corosync.service") == 0 ? machine->corosync_job : machine->qarbd_job;
	local_output = job != nullptr ? text_make("412 %s %s waiting", argv[3], job)
				      : text_make("%s", "");
	return true;
}

bool __wrap_node_mark(const char *path, bool present)
{
	assert_true(present);
	marks = text_make("%s%s", marks, strrchr(path, '/'));
	return true;
}

char *__wrap_node_load_conf(const char *)
{
	return machine->conf != nullptr ? strdup(machine->conf) : nullptr;
}

void __wrap_clock_sleep_ms(uint64_t ms)
{
	waited_ms += ms;
}

static int run(const char *word)
{
	char *argv[] = { text_make("unit-hook"), text_make("%s", word), nullptr };

	marks = "";
	waited_ms = 0;
	return unit_hook_main(2, argv);
}

static void an_unknown_word_is_refused(void **)
{
	assert_int_equal(run("stop"), COMMAND_USAGE);
}

static void a_stop_is_marked_with_its_reason(void **)
{
	static const struct machine cases[] = {
		{ "running", nullptr, nullptr, .marks = "" },
		{ "running", nullptr, "stop", .marks = "" },
		{ "degraded", nullptr, "restart", .marks = "/restarting" },
		{ "running", "start", "restart", .marks = "/restarting" },
		{ "running", "stop", "stop", .marks = "/with-corosync" },
		{ "running", "restart", "restart", .marks = "/with-corosync" },
		{ "stopping", "stop", "stop", .marks = "/halting/with-corosync" },
		{ "stopping", nullptr, "stop", .marks = "/halting" },
	};

	for (machine = cases; machine < cases + ARRAY_SIZE(cases); machine++) {
		assert_int_equal(run("stopping"), COMMAND_DONE);
		assert_string_equal(marks, machine->marks);
	}
}

static void only_a_boot_with_a_watchdog_delays_pacemaker(void **)
{
	static const struct machine cases[] = {
		{ "starting", .conf = nullptr },
		{ "starting", .conf = CONF("watchdog: off") },
		{ "starting", .conf = CONF("# watchdog: /dev/watchdog") },
		{ "starting", .conf = CONF("watchdog_timeout_ms: 5000") },
		{ "starting", .conf = CONF("watchdog: /dev/watchdog"), .wait_ms = 10000 },
		{ "initializing", .conf = CONF("watchdog: /dev/watchdog"), .wait_ms = 10000 },
		{ "degraded", .conf = CONF("watchdog: /dev/watchdog") },
	};

	for (machine = cases; machine < cases + ARRAY_SIZE(cases); machine++) {
		assert_int_equal(run("started"), COMMAND_DONE);
		assert_int_equal(waited_ms, machine->wait_ms);
	}
}

#define NODE(id) "node {\nnodeid: " id "\nname: node" id "\nring0_addr: 10.0.0." id "\n}\n"
#define CLUSTER(device)                                                                            \
	"totem {\nversion: 2\ncluster_name: web\n}\nnodelist {\n" NODE("1") NODE(                  \
		"2") "}\nquorum {\nprovider: corosync_votequorum\ndevice {\nvotes: 1\n" device     \
		     "\n}\n}\n"
#define ARBITERS(lines) CLUSTER("model: qarb\nqarb {\n" lines "\n}")
#define THREE(last)                                                                                \
	ARBITERS("arbiter {\na {\ntype: witness\nhost: far\n}\nb {\ntype: witness\nhost: "         \
		 "farther\n}\nc {\n" last "\n}\n}")

static void only_a_valid_file_without_a_disk_ends_the_wait_for_iscsi(void **)
{
	static const struct machine without[] = {
		{ .conf = CLUSTER(
			  "model: net\nnet {\ntype: witness\nhost: far\nalgorithm: ffsplit\n}") },
		{ .conf = ARBITERS("witness: far") },
		{ .conf = THREE("type: witness\nhost: farthest") },
	};
	static const struct machine others[] = {
		{ .conf = ARBITERS("disk: /dev/disk/by-id/san1") },
		{ .conf = THREE("type: disk\nlabel: san1") },
		{ .conf = ARBITERS("witness: far\ndead_ms: soon") },
		{ .conf = nullptr },
	};

	for (machine = without; machine < without + ARRAY_SIZE(without); machine++)
		assert_int_equal(run("has-no-disk"), COMMAND_DONE);
	for (machine = others; machine < others + ARRAY_SIZE(others); machine++)
		assert_int_equal(run("has-no-disk"), COMMAND_FAILED);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(an_unknown_word_is_refused),
		cmocka_unit_test(a_stop_is_marked_with_its_reason),
		cmocka_unit_test(only_a_boot_with_a_watchdog_delays_pacemaker),
		cmocka_unit_test(only_a_valid_file_without_a_disk_ends_the_wait_for_iscsi),
	};

	return cmocka_run_group_tests(tests, nullptr, nullptr);
}
