/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Reads a CIB of tests/golden/cib with some edits, as the fence bridge does. */
#ifndef QARB_TESTS_FIXTURE_CIB_H
#define QARB_TESTS_FIXTURE_CIB_H

#include "cib/cluster_state.h"
#include "fixture_cibedit.h"

#define PERMANENT(name, value)                                                                     \
	"//node[@id='2']", "<instance_attributes>" PAIR(name, value) "</instance_attributes>"
#define TRANSIENT(name, value) "//*[@id='status-2']", PAIR(name, value)
#define HISTORY(id) "//node_state[@id='2']//lrm_resource[@id='" id "']"
#define OP(words) "<lrm_rsc_op " words "/>"
#define DONE(operation, rc)                                                                        \
	OP("operation='" operation "' call-id='900' op-status='0' interval='0' rc-code='" rc "'")
#define PENDING(operation)                                                                         \
	OP("operation='" operation "' call-id='-1' op-status='-1' interval='0' rc-code='193'")
#define IDLE HISTORY("address") "|" HISTORY("server") "|" HISTORY("vm"), ""
#define STRATEGY(name) PROPERTY("node-health-strategy", name)
#define SCORE(value) TRANSIENT("master-db", value)
#define NO_SCORE "//*[@id='status-2']/*[@name='master-db']", ""
/* A resource history on one node. */
#define RAN(id, op) "<lrm_resource id='" id "'>" op "</lrm_resource>"
#define HISTORIES(node) "//node_state[@id='" node "']//lrm_resources"
#define STATE(name, histories)                                                                     \
	"<node_state id='" name "' uname='" name "'><lrm><lrm_resources>" histories                \
	"</lrm_resources></lrm></node_state>"
/* The remote node "far" has these histories, and node2 has this operation for its connection. */
#define REMOTE(op, histories)                                                                      \
	"//resources",                                                                             \
		"<primitive id='far' class='ocf' provider='pacemaker' type='remote'/>"             \
		"<primitive id='a'/><primitive id='b'/>",                                          \
		HISTORIES("2"), RAN("far", op), "//status", STATE("far", histories)
#define STARTED DONE("start", "0")

/* The weights that pacemaker.md gives. */
enum { PROMOTED = 100000, IRREPLACEABLE = 100000000 };

struct row {
	const char *what;
	unsigned expected;
	const char *edit[14];
};

static struct cluster_state facts;

/* returns: what node2 serves. */
static inline struct node_serving read_cib(const char *file, const char *const *edits)
{
	char path[100];
	xmlNode *cib;

	(void)snprintf(path, sizeof(path), "tests/golden/cib/%s.xml", file);
	cib = cibxml_read(path);
	assert_non_null(cib);
	for (; edits != nullptr && edits[0] != nullptr; edits += 2)
		edit(cib->doc, edits[0], edits[1]);
	cluster_state_read(cib, &facts);
	cibxml_free(cib);
	assert_int_equal(facts.node_count, 2);
	return facts.node[1].serving;
}

enum field { UNABLE, WEIGHT, PHASE };

static inline void check_rows(const char *file, enum field field, const struct row *rows,
			      size_t count)
{
	for (const struct row *r = rows; r < rows + count; r++) {
		struct node_serving s = read_cib(file, r->edit);
		const unsigned got[] = { s.unable, s.weight, s.phase };

		if (got[field] != r->expected)
			fail_msg("%s: %u, but expected %u", r->what, got[field], r->expected);
	}
}

#define CHECK_ROWS(file, field, rows)                                                              \
	check_rows(file, field, rows, sizeof(rows) / sizeof((rows)[0]))

#endif
