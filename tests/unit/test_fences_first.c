/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Whether Pacemaker fences first, for a cluster of the nodes n1 and n2. */
#include "fixture_tool.h"
#include "base/util.h"
#include "cib/fencing/fences_first.h"
#include "cib/xml.h"

/* clang-format off */
#define PAIR(name, value) "<nvpair name='" name "' value='" value "'/>"
#define IN(element, content) "<" element ">" content "</" element ">"
#define META(name, value) IN("meta_attributes", PAIR(name, value))
#define PARAM(name, value) IN("instance_attributes", PAIR(name, value))
#define PROPERTIES(content) IN("crm_config", IN("cluster_property_set", content))
#define PROPERTY(name, value) PROPERTIES(PAIR(name, value))
#define DEVICE(id, content) \
	"<primitive id='" id "' class='stonith' type='fence_" id "'>" content "</primitive>"
#define POWER DEVICE("apc", "")
#define SCSI DEVICE("scsi", "")
#define WEB(content) "<primitive id='web' class='ocf'>" content "</primitive>"
#define LEVELS(content) IN("fencing-topology", content)
#define LEVEL_FOR(target, devices) "<fencing-level " target " devices='" devices "'/>"
#define LEVEL(devices) LEVEL_FOR("target-pattern='^n[12]+'", devices)
#define BAN(node) IN("constraints", "<rsc_location rsc='apc' node='" node "' score='-INFINITY'/>")
#define HEALTH_RULE IN("constraints", "<rsc_location rsc-pattern='!health-.*'>" \
	"<rule score-attribute='#health'><expression attribute='#uname' operation='defined'/>" \
	"</rule></rsc_location>")
#define NODES "<node uname='n1'/><node uname='n2'>" PARAM("rack", "b") "</node>" \
	"<node uname='far' type='remote'/>"

#define OVERRULED(rest, old, new) \
	"<crm_config><cluster_property_set><nvpair name='stonith-" rest "' value='" old "'/>" \
	"<nvpair name='fencing-" rest "' value='" new "'/></cluster_property_set></crm_config>"

static const struct {
	const char *resources, *sections;
	const char *reason; /* a part of it; nullptr: Pacemaker fences first */
} table[] = {
	{ POWER WEB(""), "", nullptr },
	{ POWER, PROPERTY("stonith-enabled", "No"), "stonith-enabled is false" },
	{ POWER, OVERRULED("enabled", "false", "true"), nullptr },
	{ POWER, OVERRULED("watchdog-timeout", "10", "0"), nullptr },
	{ POWER, PROPERTY("fencing-enabled", "0"), "fencing-enabled is false" },
	{ POWER, PROPERTY("startup-fencing", "off"), "startup-fencing is false" },
	{ POWER, PROPERTIES("<rule/>" PAIR("startup-fencing", "off")), "startup-fencing" },
	{ POWER, PROPERTY("startup-fencing", "true"), nullptr },
	{ POWER, PROPERTY("stop-orphan-resources", "false"), nullptr },
	{ POWER, PROPERTY("maintenance-mode", "true"), nullptr },
	{ POWER, PROPERTY("no-quorum-policy", "ignore"), nullptr },
	/* sbd */
	{ "", PROPERTY("have-watchdog", "true"), "force n1 off" },
	{ "", PROPERTY("stonith-watchdog-timeout", "10s"), "loss of quorum" },
	{ POWER, PROPERTY("stonith-watchdog-timeout", "-1"), "loss of quorum" },
	{ DEVICE("sbd", ""), PROPERTY("fencing-watchdog-timeout", "10"), "loss of quorum" },
	{ POWER, PROPERTY("stonith-watchdog-timeout", "0s"), nullptr },
	{ DEVICE("sbd", ""), "", "leave n1 running" },
	{ "<primitive id='s' class='stonith' type='external/sbd'/>", "", "leave n1 running" },
	{ POWER DEVICE("sbd", ""), LEVELS(LEVEL("apc") LEVEL("sbd")), "leave n1 running" },
	{ POWER DEVICE("sbd", ""), LEVELS(LEVEL("sbd,apc")), nullptr },
	/* Which nodes a device can fence */
	{ WEB(""), "", "force n1 off" },
	{ DEVICE("apc", PARAM("pcmk_host_list", "N1, n2")), "", nullptr },
	{ DEVICE("apc", PARAM("pcmk_host_list", "n1 n22 n")), "", "force n2 off" },
	{ DEVICE("apc", PARAM("pcmk_host_map", "n1:1,2;n2=3")), "", nullptr },
	{ DEVICE("apc", PARAM("pcmk_host_map", "n1:n2,n2")), "", "force n2 off" },
	{ DEVICE("apc", PARAM("pcmk_host_check", "static-list")), "", "force n1 off" },
	{ DEVICE("apc", PARAM("pcmk_host_check", "none") PARAM("pcmk_host_list", "x")), "", nullptr },
	{ DEVICE("apc", META("target-role", "stopped")), "", "force n1 off" },
	{ IN("clone", META("target-role", "Stopped") POWER), "", "force n1 off" },
	{ POWER, BAN("n1"), "force n2 off" },
	{ POWER DEVICE("ilo", PARAM("pcmk_host_list", "n2")), BAN("n1"), nullptr },
	{ "<template id='t' class='stonith'/>", "", "force n1 off" },
	{ "<template id='t' class='stonith'/><primitive id='p' template='t'/>", "", nullptr },
	/* What it does to them */
	{ SCSI, "", "leave n1 running" },
	{ POWER DEVICE("mpath", ""), "", "leave n1 running" },
	{ DEVICE("san", META("provides", "unfencing")), "", "leave n1 running" },
	{ DEVICE("kdump", ""), "", "force n1 off" },
	{ DEVICE("qarb", ""), "", "force n1 off" },
	{ POWER DEVICE("qarb", PARAM("unsafe_silence", "1")), "", "leave n1 running" },
	/* Levels */
	{ POWER DEVICE("qarb", ""), LEVELS(LEVEL("apc") LEVEL("qarb")), nullptr },
	{ POWER DEVICE("kdump", ""), LEVELS(LEVEL("kdump") LEVEL("apc")), nullptr },
	{ POWER DEVICE("kdump", ""), LEVELS(LEVEL_FOR("target='n2'", "kdump")), "force n2 off" },
	{ POWER SCSI, LEVELS(LEVEL("scsi,apc")), nullptr },
	{ POWER SCSI, LEVELS(LEVEL("apc") LEVEL("scsi")), "leave n1 running" },
	{ POWER, LEVELS(LEVEL("apc,gone")), "force n1 off" },
	{ POWER, LEVELS(LEVEL_FOR("target-attribute='rack' target-value='b'", "x")), "n2 off" },
	{ POWER, LEVELS(LEVEL_FOR("target-pattern='('", "x")), nullptr },
	{ POWER DEVICE("kdump", ""), LEVELS(LEVEL_FOR("target='n2'", "kdump") LEVEL("apc")),
	  "force n2 off" },
	{ POWER DEVICE("kdump", ""), LEVELS(LEVEL("kdump,apc")), "force n1 off" },
	{ POWER, LEVELS(LEVEL_FOR("target='n1' index='1'", "apc")
			LEVEL_FOR("target='n1' index='1'", "x")), "force n1 off" },
	{ POWER SCSI, LEVELS(LEVEL_FOR("target-pattern='n' index='9'", "apc")), nullptr },
	{ POWER SCSI, LEVELS(LEVEL_FOR("target-pattern='n' index='10'", "apc")), "leave n1" },
	{ POWER SCSI, LEVELS(LEVEL_FOR("target='n1' index='10'", "apc") LEVEL("scsi")), "leave n1" },
	{ POWER, LEVELS(LEVEL_FOR("target='n1' index='10'", "x")), nullptr },
	{ POWER, LEVELS(LEVEL_FOR("target-pattern='2'", "x") LEVEL("apc")), nullptr },
	{ POWER SCSI, LEVELS(LEVEL_FOR("target-pattern='2'", "scsi") LEVEL("apc")), "leave n2" },
	/* A device that may be unusable counts, for better and for worse. */
	{ POWER, HEALTH_RULE, nullptr },
	{ POWER SCSI, HEALTH_RULE, "leave n1 running" },
	{ POWER DEVICE("sbd", ""), HEALTH_RULE LEVELS(LEVEL("apc") LEVEL("sbd")), "leave n1" },
	{ POWER, HEALTH_RULE PROPERTY("stonith-watchdog-timeout", "10s"), "loss of quorum" },
	{ DEVICE("kdump", ""), HEALTH_RULE, "force n1 off" },
	/* requires */
	{ POWER WEB(META("requires", "quorum")), "", "resource web" },
	{ POWER WEB(META("requires", "unfencing")), "", nullptr },
	{ POWER IN("group", META("requires", "nothing") WEB("")), "", "resource web" },
	{ POWER "<bundle id='b'>" META("requires", "quorum") "</bundle>", "", "resource b" },
	{ POWER "<template id='t'>" META("requires", "quorum") "</template>"
	  "<primitive id='p' template='t'/>", "", "resource p" },
	{ POWER WEB(""), IN("rsc_defaults", META("requires", "quorum")), "resource web" },
	{ POWER WEB(META("requires", "fencing")), IN("rsc_defaults", META("requires", "quorum")),
	  nullptr },
};
/* clang-format on */

static struct fences_first decide(const char *text)
{
	char path[BLKDEV_PATH_SIZE];

	assert_true(fixture_file("disk", 0, path));
	assert_true(fixture_put(path, text, strlen(text), 0));
	return fences_first_decide(path);
}

static struct fences_first decide_with(const char *resources, const char *sections)
{
	char text[2048];

	(void)snprintf(text, sizeof(text),
		       "<cib crm_feature_set='3.20.5'><configuration>%s"
		       "<resources>%s</resources>%s</configuration></cib>",
		       IN("nodes", NODES), resources, sections);
	return decide(text);
}

static void without_a_cib_nothing_is_known(void **)
{
	static const char *const texts[] = { "", "<cib><configuration>", "<cib/>",
					     "<x><configuration/></x>" };

	for (size_t i = 0; i < ARRAY_SIZE(texts); i++) {
		struct fences_first f = decide(texts[i]);

		assert_false(f.known || f.fences_first || fences_first_evicts_hangs(&f));
		assert_non_null(strstr(f.reason, "no CIB can be read"));
	}
	assert_false(fences_first_decide("/nonexistent").known);
	assert_false(decide(IN("cib", IN("configuration", IN("resources", POWER)))).fences_first);
}

static void the_configuration_decides(void **)
{
	for (size_t i = 0; i < ARRAY_SIZE(table); i++) {
		const char *reason = table[i].reason;
		struct fences_first f = decide_with(table[i].resources, table[i].sections);

		if (!f.known || f.fences_first != (reason == nullptr) ||
		    (reason != nullptr && strstr(f.reason, reason) == nullptr))
			fail_msg("%s %s: '%s'", table[i].resources, table[i].sections, f.reason);
		assert_int_equal(f.leaves_running, strstr(f.reason, "may leave") != nullptr ||
							   strstr(f.reason, "may rely") != nullptr);
	}
}

static void another_reason_does_not_hide_that_a_node_is_left_running(void **)
{
	static const char text[] = "<cib><configuration>" PROPERTY("startup-fencing", "false")
		IN("nodes", NODES) IN("resources", SCSI) "</configuration></cib>";

	assert_true(decide(text).leaves_running);
}

static bool has_diskless_sbd(const char *text)
{
	xmlNode *configuration = cibxml_parse(text);
	bool has = fences_first_has_diskless_sbd(nullptr, configuration);

	cibxml_free(configuration);
	return has;
}

#define SBD_AND(runs, devices)                                                                     \
	IN("configuration", PROPERTY("have-watchdog", runs) IN("resources", devices))

static void sbd_has_a_disk_if_a_device_uses_one(void **)
{
	assert_true(has_diskless_sbd(SBD_AND("true", "")));
	assert_true(has_diskless_sbd(SBD_AND("true", POWER)));
	assert_false(has_diskless_sbd(SBD_AND("true", POWER DEVICE("sbd", ""))));
	assert_false(has_diskless_sbd(SBD_AND("false", POWER)));
}

static void only_the_conditions_of_the_bridge_forbid_the_eviction_of_a_hang(void **)
{
	static const struct {
		const char *resources, *sections, *obstacle;
	} cases[] = {
		{ POWER, "", "" },
		{ POWER, PROPERTY("startup-fencing", "false"), "" },
		{ POWER WEB(META("requires", "quorum")), "", "" },
		{ POWER, PROPERTY("stonith-enabled", "false"), "fencing is disabled in Pacemaker" },
		{ POWER, PROPERTY("have-watchdog", "true"),
		  "sbd without a disk watches Pacemaker" },
		{ SCSI, "", "fencing may leave the node running" },
	};

	for (size_t i = 0; i < ARRAY_SIZE(cases); i++) {
		struct fences_first f = decide_with(cases[i].resources, cases[i].sections);

		assert_string_equal(f.hang_obstacle, cases[i].obstacle);
		assert_int_equal(fences_first_evicts_hangs(&f), cases[i].obstacle[0] == 0);
	}
}

/* clang-format off */
#define WAIT(value) PROPERTY("stonith-watchdog-timeout", value)
#define WAIT_SET(value) IN("cluster_property_set", "<rule/>" PAIR("stonith-watchdog-timeout", value))
#define WAIT_AND(name, value) PROPERTIES(PAIR("stonith-watchdog-timeout", "70") PAIR(name, value))

static const struct {
	const char *resources, *sections;
	bool waits, has_wait;
	uint32_t wait_s;
} sbd_table[] = {
	{ WEB(""), WAIT("70"), true, true, 70 },
	{ WEB(""), WAIT("2min"), true, true, 120 },
	{ WEB(""), WAIT("69999ms"), true, true, 69 },
	{ WEB(""), WAIT("-1"), true, true, 0 },
	{ WEB(""), WAIT("in 70s"), true, true, 0 },
	{ WEB(""), PROPERTY("fencing-watchdog-timeout", "40s"), true, true, 40 },
	{ WEB(""), IN("crm_config", WAIT_SET("70") WAIT_SET("20") WAIT_SET("90")), true, true, 20 },
	{ POWER DEVICE("watchdog", ""), WAIT("70"), true, true, 70 },
	{ DEVICE("sbd", ""), "", true, false, 0 },
	{ DEVICE("sbd", "") SCSI, "", false, false, 0 },
	{ SCSI, WAIT("70"), false, true, 70 },
	{ WEB(META("requires", "quorum")), WAIT("70"), false, true, 70 },
	{ WEB(""), WAIT_AND("startup-fencing", "false"), false, true, 70 },
	{ WEB(""), WAIT_AND("stonith-enabled", "false"), false, true, 70 },
	{ WEB(""), WAIT("0"), false, false, 0 },
	{ POWER, "", false, false, 0 },
};
/* clang-format on */

static void pacemaker_waits_for_sbd_only_if_nothing_starts_sooner(void **)
{
	for (size_t i = 0; i < ARRAY_SIZE(sbd_table); i++) {
		struct fences_first f = decide_with(sbd_table[i].resources, sbd_table[i].sections);

		if (f.waits_for_sbd != sbd_table[i].waits ||
		    f.has_watchdog_wait != sbd_table[i].has_wait ||
		    f.watchdog_wait_s != sbd_table[i].wait_s || (f.waits_for_sbd && f.fences_first))
			fail_msg("row %zu: waits %d, for %u s", i, f.waits_for_sbd,
				 f.watchdog_wait_s);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(without_a_cib_nothing_is_known),
		cmocka_unit_test(the_configuration_decides),
		cmocka_unit_test(another_reason_does_not_hide_that_a_node_is_left_running),
		cmocka_unit_test(sbd_has_a_disk_if_a_device_uses_one),
		cmocka_unit_test(only_the_conditions_of_the_bridge_forbid_the_eviction_of_a_hang),
		cmocka_unit_test(pacemaker_waits_for_sbd_only_if_nothing_starts_sooner),
	};

	return cmocka_run_group_tests(tests, make_folder, remove_folder);
}
