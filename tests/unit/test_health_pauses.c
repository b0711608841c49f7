/* SPDX-License-Identifier: GPL-2.0-or-later */
/* `qarbctl health` and the pauses that corosync has counted. The token is 3000. */
#include <corosync/cmap.h>
#include <time.h>

#include "client/peer.h"
#include "fixture_causes.h"
#include "qarbctl/health/inquiry.h"

enum { KEPT = 10, HOUR_S = 3600 };

static struct pause {
	uint32_t ago_s;
	float delay_ms; /* 0 ends the list */
} pauses[KEPT];
static struct inquiry answers;

enum rc __wrap_peer_name_check(const char *name);
cs_error_t __wrap_cmap_initialize_map(cmap_handle_t *handle, cmap_map_t map);
cs_error_t __wrap_cmap_get_uint64(cmap_handle_t handle, const char *key, uint64_t *value);
cs_error_t __wrap_cmap_get_float(cmap_handle_t handle, const char *key, float *value);
const struct inquiry *__wrap_inquiry_await(const struct health *h);
void __wrap_detect_links(struct health *h);
[[gnu::alias("__wrap_detect_links")]]
void __wrap_detect_this_node(struct health *h);

enum rc __wrap_peer_name_check(const char *)
{
	return RC_OK;
}

cs_error_t __wrap_cmap_initialize_map(cmap_handle_t *handle, cmap_map_t map)
{
	*handle = 0;
	return map == CMAP_MAP_STATS ? CS_OK : CS_ERR_ACCESS;
}

static const struct pause *pause_of(const char *key, const char *field)
{
	for (int i = 0; i < KEPT && pauses[i].delay_ms > 0; i++)
		if (strcmp(key, text_make("stats.schedmiss.%d.%s", i, field)) == 0)
			return &pauses[i];
	return nullptr;
}

cs_error_t __wrap_cmap_get_uint64(cmap_handle_t, const char *key, uint64_t *value)
{
	const struct pause *p = pause_of(key, "timestamp");

	*value = p != nullptr ? 1000 * ((uint64_t)time(nullptr) - p->ago_s) : 0;
	return p != nullptr ? CS_OK : CS_ERR_NOT_EXIST;
}

cs_error_t __wrap_cmap_get_float(cmap_handle_t, const char *key, float *value)
{
	const struct pause *p = pause_of(key, "delay");

	*value = p != nullptr ? p->delay_ms : 0;
	return p != nullptr ? CS_OK : CS_ERR_NOT_EXIST;
}

const struct inquiry *__wrap_inquiry_await(const struct health *)
{
	return &answers;
}

void __wrap_detect_links(struct health *)
{
}

/* returns: the texts of all problems, each followed by a newline. */
static const char *problems_of(struct lab *l)
{
	const struct health *h;
	const char *texts = "";

	cluster_ask(l, 0, 0);
	shown.status.arb.evict.bridge = false; /* Pacemaker is not asked */
	h = health_examine(&shown);
	assert_int_equal(h->verdict, HEALTH_HEALTHY);
	for (uint32_t i = 0; i < h->problem_count; i++)
		texts = text_make("%s%s\n", texts, h->problems[i]->text);
	return texts;
}

#define PAUSED(node, what)                                                                         \
	"corosync on " node " was paused " what "; a pause beyond 3.0 s can get that node "        \
	"fenced\n"

static void only_recent_pauses_near_the_present_token_count(void **)
{
	struct lab *l = cluster_new(pair);

	assert_string_equal(problems_of(l), "");
	pauses[0] = (struct pause){ 60, 900 }; /* from before the token was raised */
	pauses[1] = (struct pause){ 8 * 24 * HOUR_S, 5000 };
	assert_string_equal(problems_of(l), "");
	pauses[0] = (struct pause){ 610, 2500 };
	assert_string_equal(problems_of(l), PAUSED("node1", "for 2.5 s, 10 min ago"));
	pauses[1].ago_s = HOUR_S;
	assert_string_equal(problems_of(l),
			    PAUSED("node1", "2 times for up to 5.0 s, last 10 min ago"));
	for (int i = 2; i < KEPT; i++)
		pauses[i] = pauses[1];
	assert_non_null(strstr(problems_of(l), "at least 10 times"));
	free(l);
}

static void each_member_is_named_once(void **)
{
	static char own[] = "answer 1 1\npaused for 2.6 s, 11 min ago\n";
	static char other[] = "answer 1 2\npaused for 4.0 s, 5 s ago\n";
	struct lab *l = cluster_new(pair);

	memset(pauses, 0, sizeof(pauses));
	answers = (struct inquiry){ .asked = 3, .bridges = 3, .answer = { own, other } };
	assert_string_equal(problems_of(l), PAUSED("node1", "for 2.6 s, 11 min ago")
						    PAUSED("node2", "for 4.0 s, 5 s ago"));
	pauses[0] = (struct pause){ 610, 2500 };
	assert_string_equal(problems_of(l), PAUSED("node1", "for 2.5 s, 10 min ago")
						    PAUSED("node2", "for 4.0 s, 5 s ago"));
	free(l);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(only_recent_pauses_near_the_present_token_count),
		cmocka_unit_test(each_member_is_named_once),
	};

	return cmocka_run_group_tests(tests, make_folder, remove_folder);
}
