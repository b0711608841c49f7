/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "fence-bridge/inquiry/readiness.h"

#include <unistd.h>

#include "cib/cibactive.h"
#include "cib/cibsim.h"
#include "client/inquiry.h"
#include "fence-bridge/fencetrial.h"
#include "fence-bridge/needs.h"
#include "fence-bridge/ocfquery.h"
#include "sys/child.h"
#include "sys/clock.h"

#define OCF_AGENTS OCFQUERY_ROOT "/resource.d"

/* The rest of the time is for the way back. */
enum { READINESS_WAIT_MS = INQUIRY_WAIT_MS * 4 / 5 };

struct question {
	uint32_t own_node_id;
	uint64_t age_ms, deadline_ms;
	char *trials; /* " TESTER:TARGET" for each */
};

/* ---- the software of the services ---- */

static bool readiness_lacks_agent(const xmlNode *agent)
{
	const char *type = cibxml_attribute(agent, "type");
	const char *provider = cibxml_attribute(agent, "provider");
	char path[PATH_MAX];

	if (type == NULL)
		return false;
	if (cibxml_has(agent, "class", "lsb") && type[0] != '/')
		(void)snprintf(path, sizeof(path), "/etc/init.d/%s", type);
	else if (provider != NULL && access(OCF_AGENTS "/pacemaker", F_OK) == 0)
		(void)snprintf(path, sizeof(path), OCF_AGENTS "/%s/%s", provider, type);
	else
		return false;
	return access(path, X_OK) != 0;
}

static bool readiness_mounts_filesystem(const xmlNode *resources)
{
	for (const xmlNode *n = resources; n != NULL; n = cibxml_walk(resources, n))
		if (cibxml_has(n, "type", "Filesystem") || cibxml_has(n, "type", "ZFS"))
			return true;
	return false;
}

/* Since Pacemaker 2.1.3 the scheduler takes the result "not installed" of a probe for "stopped",
 * because a filesystem may bring the software along. */
static bool readiness_probe_missed(const xmlNode *state, const xmlNode *rsc)
{
	const xmlNode *history = cibusage_child_with(cibusage_histories(state), "lrm_resource",
						     "id", cibxml_id(rsc));

	for (CIBXML_EACH(op, history, "lrm_rsc_op"))
		if (!cibxml_has(op, "operation", "monitor") || !cibxml_has(op, "rc-code", "5"))
			return false;
	return cibxml_child(history, "lrm_rsc_op") != NULL;
}

/* in: state, of this node.  returns: false if an agent has not answered in time. */
static bool readiness_check_services(const struct cibactive *a, const xmlNode *state, FILE *out)
{
	const struct cibusage_cluster *c = &a->c;
	const xmlNode *resources = cibxml_child(c->configuration, "resources");
	bool trusts_probes = !readiness_mounts_filesystem(resources);
	bool complete = true;

	for (const xmlNode *n = resources; n != NULL; n = cibxml_walk(resources, n)) {
		if (!cibxml_is(n, "primitive") || cibxml_is(n->parent, "bundle"))
			continue;
		if (readiness_lacks_agent(cibxml_agent(c->ids, n)) ||
		    (trusts_probes && readiness_probe_missed(state, n)))
			(void)fprintf(out, "lacks %s\n", cibxml_id(n));
		else if (!needs_report(a, state, n, out))
			complete = false;
	}
	return complete;
}

/* ---- the answer ---- */

static bool readiness_is_target(const struct question *q, const xmlNode *node)
{
	uint32_t node_id = (uint32_t)cibvalue_number(cibxml_id(node), 0);
	char *at = q->trials;

	if (node_id == q->own_node_id || cibxml_attribute(node, "uname") == NULL)
		return false;
	for (;;) {
		unsigned long tester = strtoul(at, &at, 10);

		if (at[0] != ':')
			return false;
		if (strtoul(at + 1, &at, 10) == node_id &&
		    (tester == 0 || tester == q->own_node_id))
			return true;
	}
}

static void readiness_ask_qarbctl(FILE *out)
{
	char path[PATH_MAX], *lines;
	const char *argv[] = { "qarbctl", "own-problems", NULL };

	if (child_find_sibling(argv[0], path) && access(path, X_OK) == 0)
		argv[0] = path;
	lines = cibsim_output_of(argv, READINESS_WAIT_MS);
	(void)fputs(lines != NULL ? lines : "unchecked its qarbctl gets no status\n", out);
	free(lines);
}

static void readiness_check(const struct question *q, const struct cibactive *a, FILE *out)
{
	const xmlNode *nodes = cibxml_child(a->c.configuration, "nodes");
	char *services;
	size_t size;
	FILE *later;

	for (CIBXML_EACH(node, nodes, "node"))
		if (readiness_is_target(q, node))
			fencetrial_begin(&a->c, node, q->age_ms);
	readiness_ask_qarbctl(out);
	later = open_memstream(&services, &size);
	if (later == NULL)
		abort();
	ocfquery_begin(q->age_ms, q->deadline_ms);
	for (CIBXML_EACH(state, a->c.status, "node_state"))
		if (cibactive_node_id(state) == q->own_node_id &&
		    !readiness_check_services(a, state, later))
			(void)fputs("unchecked its resource agents have not all answered yet\n",
				    out);
	if (fclose(later) != 0)
		abort();
	for (CIBXML_EACH(node, nodes, "node"))
		if (readiness_is_target(q, node))
			fencetrial_report(node, q->deadline_ms, out);
	/* These lines come last, because a message that is too long is cut off. */
	(void)fputs(services, out);
	free(services);
}

char *readiness_answer(const char *question, uint32_t own_node_id)
{
	static const char *const query[] = { "cibadmin", "--query", NULL };
	struct question q = { .own_node_id = own_node_id,
			      .deadline_ms = clock_now_ms() + READINESS_WAIT_MS };
	int tag_length = (int)strcspn(question, " ");
	char *text = cibsim_output_of(query, READINESS_WAIT_MS), *answer;
	struct cibactive a;
	size_t size;
	FILE *out = open_memstream(&answer, &size);

	if (out == NULL)
		abort();
	cibactive_open(&a, cibxml_parse(text != NULL ? text : ""));
	q.age_ms = strtoul(question + tag_length, &q.trials, 10);
	(void)fprintf(out, "answer %.*s %u\n", tag_length, question, own_node_id);
	if (a.cib == NULL)
		(void)fputs("unchecked its CIB manager does not answer\n", out);
	else if (!fencetrial_has_fencer())
		(void)fputs("unchecked its fencer does not answer\n", out);
	else
		readiness_check(&q, &a, out);
	if (fclose(out) != 0)
		abort();
	cibactive_close(&a);
	free(text);
	return answer;
}
