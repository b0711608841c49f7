/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Small clusters for the real crm_simulate. node1 has the promoted role of `db`, and `app` follows
 * it. Include this after cmocka.h. */
#ifndef QARB_TESTS_FIXTURE_SCHEDULER_H
#define QARB_TESTS_FIXTURE_SCHEDULER_H

#include <sys/stat.h>
#include <unistd.h>

#include "cib/scheduler/simulate.h"
#include "fixture_cibedit.h"
#include "fixture_skip.h"
#include "sys/child.h"
#include "sys/clock.h"

#define ON(node, name, value)                                                                      \
	"//*[@id='status-" node "']", "<nvpair id='" name "' name='" name "' value='" value "'/>"
#define SCORED(node, score) "//*[@id='score-" node "']", "value=" score
#define UNSCORED(node) "//*[@id='score-" node "']", ""
#define CONSTRAINT(xml) "//constraints", xml
#define LOCATION(id, rsc, node, more)                                                              \
	"<rsc_location id='" id "' rsc='" rsc "' node='node" node "' " more "/>"
#define BAN(id, rsc, node) CONSTRAINT(LOCATION(id, rsc, node, "score='-INFINITY'"))
#define PIN(rsc, node)                                                                             \
	CONSTRAINT(LOCATION("pin" node, rsc, node, "score='-INFINITY' resource-discovery='never'"))
#define BAN_IF(id, rsc, role, test)                                                                \
	CONSTRAINT("<rsc_location id='" id "' rsc='" rsc "'><rule id='r' score='-INFINITY' " role  \
		   "><expression id='e' " test "/></rule></rsc_location>")
#define BY_DRBD                                                                                    \
	BAN_IF("drbd-fence-by-handler-r0", "db-clone", "role='Master'",                            \
	       "attribute='#uname' operation='ne' value='node1'")
#define DUMMY(id) "<primitive id='" id "' class='ocf' provider='pacemaker' type='Dummy'/>"
#define RESOURCES(xml) "//resources", xml
#define CPUS(path) path, "<utilization>" PAIR("cpu", "1") "</utilization>"
/* One more service on node1. */
#define WEB RESOURCES(DUMMY("web")), CONSTRAINT(LOCATION("web-at", "web", "1", "score='9'"))
#define IS_DRBD ID("db"), "type=drbd", SCORED("1", "10000")
/* With equal scores, the scheduler would promote node2. */
#define IS_DRBD_R0                                                                                 \
	IS_DRBD, SCORED("2", "9999"), ID("db"),                                                    \
		"<instance_attributes id='p'><nvpair id='r0' name='drbd_resource' "                \
		"value='r0'/></instance_attributes>"
/* The edits after this one are made when the services run. */
#define THEN "", ""
/* Stickiness keeps the role on a primary that has lost its disk. */
#define LOSES_DISK IS_DRBD_R0, THEN, SET("app", "resource-stickiness", "15000"), SCORED("1", "10")

#define skip_without_scheduler()                                                                   \
	do {                                                                                       \
		if (access("/usr/sbin/crm_simulate", X_OK) != 0)                                   \
			skip_because("needs crm_simulate");                                        \
	} while (0)

enum { SCHEDULER_WAIT_MS = 600000 };

/* Let Pacemaker play a transition itself, so that the history is not of our own making. */
static inline xmlNode *scheduler_start(xmlNode *cib)
{
	char path[] = "/tmp/qarb-scheduler.XXXXXX";
	const char *const argv[] = { "crm_simulate", "--quiet",	      "--xml-file", path,
				     "--simulate",   "--save-output", path,	    nullptr };
	char *output;
	xmlNode *next;

	assert_int_equal(close(mkstemp(path)), 0);
	assert_true(xmlSaveFile(path, cib->doc) > 0);
	output = child_output_of(argv, SCHEDULER_WAIT_MS);
	next = cibxml_read(path);
	assert_int_equal(unlink(path), 0);
	assert_non_null(output);
	free(output);
	cibxml_free(cib);
	return next;
}

/* in: nodes, 2 or 3; edits, as in fixture_cibedit.h. returns: a CIB with running services. */
static inline xmlNode *scheduler_cib(uint32_t nodes, const char *const *edits)
{
	xmlNode *cib = cibxml_read("tests/golden/cib/database.xml");
	bool started = false;

	if (nodes == 2)
		edit(cib->doc, "//*[@uname='node3']", "");
	for (; edits[0] != nullptr; edits += 2) {
		if (edits[0][0] != 0) {
			edit(cib->doc, edits[0], edits[1]);
			continue;
		}
		cib = scheduler_start(cib);
		started = true;
	}
	return started ? cib : scheduler_start(cib);
}

/* Frees cib. returns: its text, which is valid until the next call. */
static inline const char *scheduler_text(xmlNode *cib)
{
	static xmlChar *text;
	int size;

	xmlFree(text);
	xmlDocDumpMemory(cib->doc, &text, &size);
	cibxml_free(cib);
	return (const char *)text;
}

/* Put a script in place of one program. nullptr brings the real program back. */
static inline void program_replace(const char *name, const char *script)
{
	static char directory[64], program[96], *path;
	FILE *file;

	if (script == nullptr) {
		assert_int_equal(unlink(program) + rmdir(directory) + setenv("PATH", path, 1), 0);
		free(path);
		return;
	}
	path = strdup(getenv("PATH"));
	(void)snprintf(directory, sizeof(directory), "/tmp/qarb-scheduler.XXXXXX");
	assert_non_null(mkdtemp(directory));
	(void)snprintf(program, sizeof(program), "%s/%s", directory, name);
	file = fopen(program, "we");
	assert_non_null(file);
	(void)fprintf(file, "#!/bin/sh\n%s\n", script);
	assert_int_equal(fclose(file), 0);
	assert_int_equal(chmod(program, 0700) + setenv("PATH", directory, 1), 0);
}

static inline void scheduler_replace(const char *script)
{
	program_replace("crm_simulate", script);
}

/* A script for drbdsetup, which needs a kernel module. The format is that of drbd-utils. */
#define DRBD_PRINTS(text) "printf '" text "\n'"
#define DRBD_OWN(role, disk) "r0 role:" role "\n  disk:" disk "\n"
#define DRBD_PEER(role, disk) "  peer role:" role "\n    peer-disk:" disk "\n"
#define DRBD_NO_PEER "  peer connection:Connecting\n"

#endif
