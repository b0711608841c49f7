/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What node1, which runs the service `web`, and node2 report about its needs. */
#include "fence-bridge/needs.h"
#include "fence-bridge/ocfquery.h"
#include "fixture_scheduler.h"
#include "sys/child.h"

#define AGENT(id, type, pairs)                                                                     \
	"<primitive id='" id "' class='ocf' provider='heartbeat' type='" type                      \
	"'><instance_attributes>" pairs "</instance_attributes></primitive>"
#define MOUNT(path) AGENT("fs", "Filesystem", PAIR("directory", path))
#define PROGRAM(path) AGENT("web", "anything", PAIR("binfile", path))
#define ADDRESS(nic)                                                                               \
	AGENT("web", "IPaddr2", PAIR("ip", "192.0.2.9") PAIR("cidr_netmask", "24") PAIR("nic", nic))
#define NETWORK " web a network interface that passes 'crm_resource --validate'\n"

static int runs;
static uint32_t agent_ms; /* an agent times out if it gets less */

int __real_child_run(const char *const argv[], const struct child_options *o, char **output);
int __wrap_child_run(const char *const argv[], const struct child_options *o, char **output);

int __wrap_child_run(const char *const argv[], const struct child_options *o, char **output)
{
	runs++;
	if (o->timeout_ms < agent_ms) {
		*output = NULL;
		return CHILD_TIMED_OUT;
	}
	return __real_child_run(argv, o, output);
}

static const char *report(const char *resources, const char *node_id)
{
	static char text[4096];
	struct cibactive a;
	FILE *out;

	(void)snprintf(text, sizeof(text),
		       "<cib><configuration><resources><group id='g'>%s</group></resources>"
		       "</configuration><status><node_state id='1' in_ccm='true'><lrm>"
		       "<lrm_resources><lrm_resource id='web'><lrm_rsc_op operation='start' "
		       "call-id='1' rc-code='0' op-status='0' interval='0'/></lrm_resource>"
		       "</lrm_resources></lrm></node_state><node_state id='2'/></status></cib>",
		       resources);
	cibactive_open(&a, cibxml_parse(text));
	text[0] = 0;
	out = fmemopen(text, sizeof(text), "w");
	if (!needs_report(&a, cibusage_child_with(a.c.status, "node_state", "id", node_id),
			  cibxml_find(a.c.ids, "web"), out))
		(void)fputs("late", out);
	assert_int_equal(fclose(out), 0);
	cibactive_close(&a);
	return text;
}

static void begin(uint64_t age_ms, uint64_t wait_ms)
{
	if (access(OCFQUERY_ROOT "/resource.d/heartbeat/IPaddr2", X_OK) != 0)
		skip_because("needs resource-agents");
	ocfquery_begin(age_ms, clock_now_ms() + wait_ms);
	runs = 0;
}

static void what_another_resource_provides_is_not_reported(void **state)
{
	static const struct {
		const char *resources, *node_id, *expected;
	} rows[] = {
		{ PROGRAM("/usr/bin/env"), "1", "has web the program /usr/bin/env\n" },
		{ PROGRAM("env"), "1", "has web the program env\n" },
		{ PROGRAM("/usr/bin/env"), "2", "" },
		{ PROGRAM("/none/d"), "1", "" },
		{ MOUNT("/no") PROGRAM("/none/d"), "2", "misses web the program /none/d\n" },
		{ MOUNT("/none/") PROGRAM("/none/d"), "2", "" },
		{ MOUNT("/usr") PROGRAM("/etc/../usr/bin/env"), "1", "" },
		{ AGENT("web", "anything", PAIR("config", "/proc/version")), "1", "" },
		{ ADDRESS("lo"), "1", "has" NETWORK },
		{ ADDRESS("none0"), "1", "" },
		{ MOUNT("/srv") ADDRESS("none0"), "2", "misses" NETWORK },
		{ ADDRESS("none0") AGENT("r", "Route", ""), "2", "misses" NETWORK },
		{ AGENT("v", "iface-vlan", "") ADDRESS("none0"), "2", "" },
		{ AGENT("v", "own", PAIR("device", "none0")) ADDRESS("none0"), "2", "" },
		{ AGENT("web", "IPaddr2", "<rule/>" PAIR("nic", "lo")), "2", "" },
	};

	(void)state;
	begin(0, SCHEDULER_WAIT_MS);
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++)
		assert_string_equal(report(rows[i].resources, rows[i].node_id), rows[i].expected);
	if (access("/usr/bin/pg_ctl", F_OK) != 0)
		assert_non_null(strstr(report(MOUNT("/var/lib") AGENT("web", "pgsql", ""), "2"),
				       "/pg_ctl\n"));
}

static void only_a_success_serves_the_next_answer(void **state)
{
	(void)state;
	assert_true(ocfquery_init());
	begin(0, 0);
	assert_string_equal(report(ADDRESS("lo"), "2"), "late");
	for (int answer = 0; answer < 2; answer++) {
		begin(SCHEDULER_WAIT_MS, SCHEDULER_WAIT_MS);
		for (int i = 0; i < 2; i++) {
			(void)report(ADDRESS("lo"), "2");
			(void)report(ADDRESS("none0"), "2");
		}
		assert_int_equal(runs, 2 - answer);
	}
}

static void assert_answer(uint64_t wait_ms, const char *resources, const char *expected)
{
	begin(0, wait_ms);
	assert_string_equal(report(resources, "2"), expected);
	ocfquery_finish();
}

static void a_slow_agent_serves_the_next_answer(void **state)
{
	(void)state;
	/* With 0, other checks have used up the time. */
	for (uint64_t wait_ms = 0; wait_ms <= 4000; wait_ms += 4000) {
		assert_true(ocfquery_init());
		agent_ms = 5000;
		assert_answer(wait_ms, ADDRESS("none0"), "late");
		assert_answer(wait_ms, ADDRESS("none0"), "misses" NETWORK);
		assert_answer(wait_ms, ADDRESS("lo"), "late");
		agent_ms = UINT32_MAX;
		assert_answer(wait_ms, ADDRESS("lo"), "");
		assert_answer(wait_ms, ADDRESS("lo"), "late");
	}
	agent_ms = 0;
}

static void a_unit_needs_only_what_is_not_optional(void **state)
{
	const char *text;

	(void)state;
	program_replace("systemctl",
			"echo 'ExecStartPre={ path=/none/a ; argv[]=a ; ignore_errors=yes }\n"
			"ExecStart={ path=/none/b ; argv[]=b ; ignore_errors=no }\n"
			"EnvironmentFiles=/none/c (ignore_errors=yes)\n"
			"EnvironmentFiles=/none/d (ignore_errors=no)\n"
			"User=no-such-user\nLoadState=bad-setting'");
	text = report("<primitive id='web' class='systemd' type='web'/>", "2");
	program_replace("systemctl", NULL);
	assert_string_equal(text,
			    "misses web the program /none/b\nmisses web the file /none/d\n"
			    "misses web the user no-such-user\nmisses web a valid unit file\n");
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(what_another_resource_provides_is_not_reported),
		cmocka_unit_test(only_a_success_serves_the_next_answer),
		cmocka_unit_test(a_slow_agent_serves_the_next_answer),
		cmocka_unit_test(a_unit_needs_only_what_is_not_optional),
	};

	return ocfquery_init() ? cmocka_run_group_tests(tests, NULL, NULL) : 1;
}
