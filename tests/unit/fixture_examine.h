/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Lets `qarbctl health` examine a CIB with the real crm_simulate and crm_mon. */
#ifndef QARB_TESTS_FIXTURE_EXAMINE_H
#define QARB_TESTS_FIXTURE_EXAMINE_H

#include "cib/seen.h"
#include "fixture_health.h"
#include "fixture_scheduler.h"
#include "qarbctl/health/health.h"

/* Without on_node, Pacemaker 3 takes the failure to be older than the last start. */
#define FAILED_START(node, rsc)                                                                    \
	ON(node, "fail-count-" rsc "#start_0", "INFINITY"),                                        \
		"//node_state[@id='" node "']//lrm_resource[@id='" rsc "']",                       \
		"<lrm_rsc_op id='" rsc "_last_failure_0' on_node='node" node                       \
		"' operation='start' call-id='90' op-status='0' interval='0' "                     \
		"rc-code='1' last-rc-change='1766000000' "                                         \
		"transition-key='1:1:0:00000000-0000-0000-0000-000000000000'/>"
/* As Pacemaker records it for a device that stays stopped afterwards. */
#define FAILED_MONITOR(node, rsc)                                                                  \
	"//node_state[@id='" node "']//lrm_resource[@id='" rsc "']",                               \
		"<lrm_rsc_op id='" rsc "_last_failure_0' on_node='node" node                       \
		"' operation='monitor' call-id='90' op-status='0' interval='3000' rc-code='1' "    \
		"transition-key='1:1:0:00000000-0000-0000-0000-000000000000'/>"
#define FAILED_PROBE(node, rsc, code)                                                              \
	"//node_state[@id='" node "']//lrm_resource[@id='" rsc "']/lrm_rsc_op", "rc-code=" code
#define WORN_OUT(node, rsc) ON(node, "fail-count-" rsc "#start_0", "INFINITY")
#define SECOND_DEVICE RESOURCES("<primitive id='pdu' class='stonith' type='fence_apc'/>")
#define WITH(rsc, other, score)                                                                    \
	CONSTRAINT("<rsc_colocation id='c' rsc='" rsc "' with-rsc='" other "' score='" score "'/"  \
		   ">")
#define ACCEPTING(codes) "quorum {\ndevice {\nqarb {\naccept: " codes "\n}\n}\n}\n"

static uint64_t skipped_ms;
static uint64_t detector_ms; /* what each of the detectors takes that are left out here */
static bool fencer_runs;
static bool asks_bridge;	 /* otherwise each copy has started long ago */
static const char *fence_events; /* for the output of crm_mon, which has no fencer to ask */

bool __wrap_health_fencer_runs(void);
uint64_t __real_clock_now_ms(void);
uint64_t __wrap_clock_now_ms(void);
void __wrap_detect_links(struct health *h);
[[gnu::alias("__wrap_detect_links")]]
void __wrap_detect_this_node(struct health *h);
[[gnu::alias("__wrap_detect_links")]]
void __wrap_detect_cib(struct health *h);
[[gnu::alias("__wrap_detect_links")]]
void __wrap_detect_failed_actions(struct health *h);
[[gnu::alias("__wrap_detect_links")]]
void __wrap_detect_unmanaged(struct health *h);

/* The clock is slow, so that no simulation times out on a busy machine. */
uint64_t __wrap_clock_now_ms(void)
{
	return __real_clock_now_ms() / 100 + skipped_ms;
}

void __wrap_detect_links(struct health *)
{
	skipped_ms += detector_ms;
}

bool __wrap_health_fencer_runs(void)
{
	return fencer_runs;
}

uint64_t __real_cibseen_at_ms(const xmlNode *op);
uint64_t __wrap_cibseen_at_ms(const xmlNode *op);

uint64_t __wrap_cibseen_at_ms(const xmlNode *op)
{
	return asks_bridge ? __real_cibseen_at_ms(op) : 0;
}

char *__real_crmcheck_state(uint32_t timeout_ms);
char *__wrap_crmcheck_state(uint32_t timeout_ms);

/* The real crm_mon reads the CIB of the test. */
char *__wrap_crmcheck_state(uint32_t timeout_ms)
{
	char path[] = "/tmp/qarb-crm-mon.XXXXXX", *state;
	int fd = mkstemp(path);

	assert_int_equal(write(fd, cluster_cib, strlen(cluster_cib)), strlen(cluster_cib));
	assert_int_equal(close(fd) + setenv("CIB_file", path, 1), 0);
	state = __real_crmcheck_state(100 * timeout_ms);
	assert_int_equal(unlink(path) + unsetenv("CIB_file"), 0);
	assert_non_null(state);
	if (fence_events != nullptr) {
		const char *end = strstr(state, "<status "), *whole;

		whole = text_make("%.*s<fence_history>%s</fence_history>%s", (int)(end - state),
				  state, fence_events, end);
		free(state);
		state = strdup(whole);
	}
	return state;
}

/* A healthy pair, of which node1 is asked. returns: the cluster, for the caller to free. */
static inline struct lab *begin_with_pair(void)
{
	struct lab *l;

	skip_without_scheduler();
	l = cluster_new((struct shape){ .nodes = 2, .arbiters = 1 });
	cluster_ask(l, 0, 0);
	return l;
}

/* The same after the node with this index has lost power. The other one is asked. */
static inline struct lab *begin_without(uint32_t lost)
{
	struct lab *l = begin_with_pair();

	power_off(l, lost);
	lab_run(l, 14000);
	cluster_ask(l, 1 - lost, 0);
	return l;
}

static inline const struct health *examine(void)
{
	skipped_ms += 3600000;
	return health_examine(&shown);
}

static inline int show_examined(int, char **)
{
	health_print(examine(), NODES_MAX);
	return 0;
}

#endif
