/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cib/scheduler/simulate.h"

#include <stdio.h>
#include <sys/mman.h>
#include <time.h>
#include <unistd.h>

#include "cib/programs.h"
#include "sys/clock.h"

/* A file in memory, which a child inherits. A CIB holds passwords, so none is left on a disk. */
struct memory_file {
	int fd;
	char path[sizeof("/proc/self/fd/-2147483648")];
};

static struct memory_file cibsimulate_open_file(void)
{
	struct memory_file f = { .fd = memfd_create("cib", 0) };

	(void)snprintf(f.path, sizeof(f.path), "/proc/self/fd/%d", f.fd);
	return f;
}

/* Without --save-output, crm_simulate writes its working copy beside Pacemaker's own CIB.
 * returns: as child_run(). */
static int cibsimulate_run(const char *from, const char *to, uint64_t deadline_ms)
{
	struct cibprograms_call call = { PROGRAM_CRM_SIMULATE,
					 .args = { "--quiet", "--xml-file", from, "--run",
						   "--save-graph", to, "--save-output", from } };
	uint64_t now_ms = clock_now_ms();

	if (now_ms >= deadline_ms)
		return CHILD_TIMED_OUT;
	call.timeout_ms = (uint32_t)(deadline_ms - now_ms);
	return cibprograms_try(&call);
}

/* Unlike the printed output, the graph has the same form from Pacemaker 2.0 to 3.0. */
xmlNode *cibsimulate_plan(const xmlNode *cib, uint64_t deadline_ms, const char **failure)
{
	struct memory_file from = cibsimulate_open_file(), to = cibsimulate_open_file();
	int code = CHILD_NOT_RUN;
	xmlNode *graph = nullptr;

	if (from.fd >= 0 && to.fd >= 0 && xmlSaveFile(from.path, cib->doc) >= 0)
		code = cibsimulate_run(from.path, to.path, deadline_ms);
	if (code == 0)
		graph = cibxml_read(to.path);
	if (code == CHILD_NOT_RUN)
		*failure = "crm_simulate cannot be run";
	else if (code == CHILD_TIMED_OUT)
		*failure = "crm_simulate did not answer in time";
	else if (graph == nullptr)
		*failure = "crm_simulate has failed";
	if (from.fd >= 0)
		(void)close(from.fd);
	if (to.fd >= 0)
		(void)close(to.fd);
	return graph;
}

void cibsimulate_set_state(xmlNode *state, bool up)
{
	while (state->children != nullptr)
		cibxml_remove(state->children);
	cibxml_set(state, "in_ccm", up ? "true" : "false");
	cibxml_set(state, "crmd", up ? "online" : "offline");
	cibxml_set(state, "join", up ? "member" : "down");
	cibxml_set(state, "expected", up ? "member" : "down");
}

/* crm_simulate holds no election. */
static void replace_dc(xmlNode *cib, const xmlNode *state)
{
	if (!cibxml_has(cib, "dc-uuid", cibxml_id(state)))
		return;
	for (CIBXML_EACH(other, state->parent, "node_state")) {
		if (other != state && cibxml_has(other, "expected", "member") &&
		    cibvalue_online(cibxml_attribute(other, "crmd"))) {
			cibxml_set(cib, "dc-uuid", cibxml_id(other));
			return;
		}
	}
}

/* Guest nodes die with their host. A remote node only loses its connection. */
void cibsimulate_lose_node(const struct cibservices_cluster *c, xmlNode *cib, xmlNode *state)
{
	for (CIBXML_EACH(history, cibservices_histories(state), "lrm_resource")) {
		char name[CIBSERVICES_ID_SIZE];
		bool failed = false;
		const xmlNode *rsc = cibservices_resource(c, cibxml_id(history), name);
		xmlNode *guest = cibservices_child_with(c->status, "node_state", "uname", name);

		if (guest != nullptr && guest != state &&
		    cibservices_role(c, rsc, history, &failed) != ROLE_STOPPED)
			cibsimulate_set_state(guest, false);
	}
	cibsimulate_set_state(state, false);
	replace_dc(cib, state);
}

/* This is FNV-1a. */
uint64_t cibsimulate_digest(const char *text)
{
	uint64_t digest = 0xcbf29ce484222325U;

	for (; *text != 0; text++)
		digest = (digest ^ (uint8_t)*text) * 0x100000001b3U;
	return digest | 1;
}

/* A rule with a date can change its result at any time, so each minute counts as a change. */
uint64_t cibsimulate_digest_cib(const char *text, const xmlNode *cib)
{
	const xmlNode *all = cibxml_child(cib, "configuration"), *n = all;

	while (n != nullptr && !cibxml_is(n, "date_expression"))
		n = cibxml_walk(all, n);
	return cibsimulate_digest(text) + (n != nullptr ? 2 * ((uint64_t)time(nullptr) / 60) : 0);
}
