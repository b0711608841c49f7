/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What the commands that change a cluster refuse, and what their plan warns of. */
#include "fixture_change.h"
#include "qarbctl/change/change.h"

#define NODE(id)                                                                                   \
	" node {\n  ring0_addr: 10.0.0." #id "\n  name: node" #id "\n  nodeid: " #id "\n }\n"
#define FILE_OF(totem, nodes, quorum)                                                              \
	"totem {\n cluster_name: lab\n" totem "}\nnodelist {\n" nodes                              \
	"}\nquorum {\n provider: corosync_votequorum\n" quorum "}\n"
#define DEVICE_WITH(qarb)                                                                          \
	" device {\n  model: qarb\n  timeout: 1125\n  sync_timeout: 2250\n"                        \
	"  qarb {\n   witness: w1\n" qarb "  }\n }\n"
#define PAIR NODE(1) NODE(2)
#define SBD_FILE "/etc/default/sbd"
#define SBD_PID "/run/sbd.pid"

#define setup(...) mock_run(setup_main, (const char *const[]){ "setup", __VA_ARGS__, NULL })
#define apply(...)                                                                                 \
	mock_run(timing_main, (const char *const[]){ "timing", "--apply", __VA_ARGS__, NULL })
#define said(text) (strstr(mock_output, text) != NULL)
#define demand(condition)                                                                          \
	do {                                                                                       \
		if (!(condition))                                                                  \
			fail_msg("%s:\n%s%s", #condition, mock->log, mock_output);                 \
	} while (0)

static const char usual[] = FILE_OF(" config_version: 7\n", PAIR, DEVICE_WITH(""));

FILE *__real_fopen(const char *path, const char *mode);
FILE *__wrap_fopen(const char *path, const char *mode);

FILE *__wrap_fopen(const char *path, const char *mode)
{
	char *text = mock != NULL ? mock_text(mock_here, path) : NULL;

	return text != NULL ? fmemopen(text, strlen(text), "r") : __real_fopen(path, mode);
}

static void begin(const char *text)
{
	mock_reset(text);
	for (int n = 0; n < 2; n++)
		mock_put(n, CREDENTIALS_DIR "/w1.psk", "key");
}

static void start_sbd(int node, const char *settings)
{
	mock_put(node, SBD_FILE, settings);
	mock_put(node, SBD_PID, "7\n");
}

static void times_that_make_sbd_reset_a_node_are_refused(void **state)
{
	(void)state;
	begin(usual);
	start_sbd(1, "SBD_WATCHDOG_TIMEOUT=5\n");
	demand(apply("--yes", "--token=10000") == COMMAND_UNSAFE);
	demand(said("node2: SBD_WATCHDOG_TIMEOUT = 5 (" SBD_FILE "): must be above 7500 ms"));
	demand(apply("--dry-run", "--profile=cloud") == COMMAND_UNSAFE && mock->changes == 0);
	demand(apply("--yes", "--token=5000") == 0);
	begin(FILE_OF(" token: 10000\n", PAIR, " two_node: 1\n"));
	start_sbd(0, "SBD_PACEMAKER=yes\n");
	demand(setup("--yes", "witness:w1") == COMMAND_UNSAFE && mock->changes == 0);
}

static void the_plan_has_the_warnings_of_each_node(void **state)
{
	(void)state;
	begin(FILE_OF("", PAIR, DEVICE_WITH("   on_arbiter: /opt/tell\n")));
	mock_put(0, "/opt/tell", "");
	demand(apply("--dry-run", "--token=5000") == 0 && !said("warning: node1"));
	demand(said("warning: node2: quorum.device.qarb.on_arbiter = /opt/tell: cannot be run"));
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(times_that_make_sbd_reset_a_node_are_refused),
		cmocka_unit_test(the_plan_has_the_warnings_of_each_node),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
