/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cib/scheduler/simulate.h"

#include <stdio.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <time.h>
#include <unistd.h>

#include "sys/child.h"
#include "sys/clock.h"

/* A file in memory, which a child inherits. A CIB holds passwords, so none is left on a disk. */
struct memory_file {
	int fd;
	char path[sizeof("/proc/self/fd/-2147483648")];
};

/* The PATH of a monitoring system often lacks the directory of Pacemaker's tools. */
void cibsimulate_prepare_child(void)
{
	const char *path = getenv("PATH");
	char *longer;

	if (asprintf(&longer, "%s:/usr/sbin", path != NULL ? path : "/usr/bin:/bin") >= 0) {
		(void)setenv("PATH", longer, 1);
		free(longer);
	}
}

char *cibsimulate_output_of(const char *const argv[], uint32_t timeout_ms)
{
	const struct child_options options = { .prepare = cibsimulate_prepare_child,
					       .drop_stderr = true,
					       .timeout_ms = timeout_ms };
	char *output = NULL;

	if (child_run(argv, &options, &output) == 0)
		return output;
	free(output);
	return NULL;
}

static void prepare_simulation(void)
{
	cibsimulate_prepare_child();
	/* Simulated events must not appear in the cluster's log. */
	(void)unsetenv("PCMK_logfile");
	(void)prctl(PR_SET_PDEATHSIG, SIGKILL);
}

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
	const char *const argv[] = { "crm_simulate", "--quiet", "--xml-file",	 from, "--run",
				     "--save-graph", to,	"--save-output", from, NULL };
	struct child_options options = { .prepare = prepare_simulation, .output_max = 1 };
	uint64_t now_ms = clock_now_ms();
	char *output;
	int code;

	if (now_ms >= deadline_ms)
		return CHILD_TIMED_OUT;
	options.timeout_ms = (uint32_t)(deadline_ms - now_ms);
	code = child_run(argv, &options, &output);
	free(output);
	return code;
}

/* Unlike the printed output, the graph has the same form from Pacemaker 2.0 to 3.0. */
xmlNode *cibsimulate_plan(const xmlNode *cib, uint64_t deadline_ms, const char **failure)
{
	struct memory_file from = cibsimulate_open_file(), to = cibsimulate_open_file();
	int code = CHILD_NOT_RUN;
	xmlNode *graph = NULL;

	if (from.fd >= 0 && to.fd >= 0 && xmlSaveFile(from.path, cib->doc) >= 0)
		code = cibsimulate_run(from.path, to.path, deadline_ms);
	if (code == 0)
		graph = cibxml_read(to.path);
	if (code == CHILD_NOT_RUN)
		*failure = "crm_simulate cannot be run";
	else if (code == CHILD_TIMED_OUT)
		*failure = "crm_simulate did not answer in time";
	else if (graph == NULL)
		*failure = "crm_simulate has failed";
	if (from.fd >= 0)
		(void)close(from.fd);
	if (to.fd >= 0)
		(void)close(to.fd);
	return graph;
}

void cibsimulate_set_state(xmlNode *state, bool up)
{
	while (state->children != NULL)
		cibxml_remove(state->children);
	cibxml_set(state, "in_ccm", up ? "true" : "false");
	cibxml_set(state, "crmd", up ? "online" : "offline");
	cibxml_set(state, "join", up ? "member" : "down");
	cibxml_set(state, "expected", up ? "member" : "down");
}

void cibsimulate_replace_dc(xmlNode *cib, const xmlNode *state)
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

/* This is FNV-1a. A rule with a date can change its result at any time, so it counts each minute
 * as a change. */
uint64_t cibsimulate_digest(const char *text)
{
	uint64_t digest = 0xcbf29ce484222325U;

	if (strstr(text, "<date_expression") != NULL)
		digest ^= (uint64_t)time(NULL) / 60;
	for (; *text != 0; text++)
		digest = (digest ^ (uint8_t)*text) * 0x100000001b3U;
	return digest | 1;
}
