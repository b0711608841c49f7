/* SPDX-License-Identifier: GPL-2.0-or-later */
/* `qarbctl health` and the links of corosync. */
#include <corosync/cmap.h>
#include <unistd.h>

#include "client/peer.h"
#include "config/corosync_conf.h"
#include "fixture_cluster.h"
#include "qarbctl/health/health.h"

#define ONE_LINK "nodelist {\n node {\n  ring0_addr: a\n }\n}\n"
#define TWO_LINKS "nodelist {\n node {\n  ring0_addr: a\n  ring3_addr: b\n }\n}\n"

static struct {
	const char *conf;
	const char *links[5]; /* by node ID, a character for each link: 1 up, 0 down, else none */
	bool refuses, hangs;
	uint32_t reads; /* of conf */
} host;

enum rc __wrap_corosync_conf_read(const char *path, struct config_items *items, char *error,
				  size_t size);
enum rc __wrap_peer_name_check(const char *name);
cs_error_t __wrap_cmap_initialize_map(cmap_handle_t *handle, cmap_map_t map);
cs_error_t __wrap_cmap_get_uint8(cmap_handle_t handle, const char *key, uint8_t *value);

enum rc __wrap_corosync_conf_read(const char *, struct config_items *items, char *error,
				  size_t size)
{
	host.reads++;
	return corosync_conf_parse(host.conf, strlen(host.conf), items, error, size);
}

enum rc __wrap_peer_name_check(const char *)
{
	return RC_OK;
}

cs_error_t __wrap_cmap_initialize_map(cmap_handle_t *handle, cmap_map_t map)
{
	*handle = 0;
	if (host.hangs)
		(void)pause();
	return host.refuses || map != CMAP_MAP_STATS ? CS_ERR_ACCESS : CS_OK;
}

cs_error_t __wrap_cmap_get_uint8(cmap_handle_t, const char *key, uint8_t *value)
{
	for (size_t node = 0; node < ARRAY_SIZE(host.links); node++) {
		const char *links = host.links[node] != nullptr ? host.links[node] : "";

		for (size_t i = 0; links[i] != 0; i++) {
			const char *own = text_make("stats.knet.node%zu.link%zu.connected", node,
						    i);

			*value = links[i] == '1';
			if (links[i] != ' ' && strcmp(key, own) == 0)
				return CS_OK;
		}
	}
	return CS_ERR_NOT_EXIST;
}

void __wrap_detect_this_node(struct health *h);

void __wrap_detect_this_node(struct health *)
{
}

static struct lab *begin(uint32_t nodes, const char *text)
{
	enum algorithm algorithm = nodes % 2 == 0 ? ALGORITHM_FFSPLIT : ALGORITHM_LMS;

	memset(&host, 0, sizeof(host));
	host.conf = text;
	return cluster_new((struct shape){ .nodes = nodes, .arbiters = 1, .algorithm = algorithm });
}

/* Ask node1.  in: codes, of all problems, each followed by a blank. */
static const struct health *assert_problems(struct lab *l, const char *codes)
{
	const struct health *h;
	const char *found = "";

	cluster_ask(l, 0, 0);
	shown.status.arb.evict.bridge = false; /* Pacemaker is not asked */
	h = health_examine(&shown);
	for (uint32_t i = 0; i < h->problem_count; i++)
		found = text_make("%s%s ", found, problem_types[h->problems[i]->id].code);
	assert_string_equal(found, codes);
	return h;
}

static void one_dead_link_of_two_is_a_risk(void **)
{
	struct lab *l = begin(3, TWO_LINKS);
	const struct health *h;

	host.links[1] = "0"; /* the loopback link does not count */
	host.links[2] = host.links[3] = "1  1";
	assert_problems(l, "");
	host.links[2] = host.links[3] = "1  0";
	h = assert_problems(l, "dead-link ");
	assert_int_equal(h->verdict, HEALTH_AT_RISK);
	assert_string_equal(h->problem, "corosync's link 3 from node1 to node2 and node3 is down");
	assert_int_equal(h->fatal_nodes, 0);
	host.links[2] = "0  1";
	h = assert_problems(l, "dead-link dead-link ");
	assert_string_equal(h->problem, "corosync's link 0 from node1 to node2 is down");
	free(l);
}

static void a_node_that_is_off_is_reported_once(void **)
{
	struct lab *l = begin(4, TWO_LINKS);

	l->node[3].up = false;
	lab_run(l, 6000);
	host.links[4] = "0  1";
	assert_int_equal(assert_problems(l, "node-silent ")->verdict, HEALTH_AT_RISK);
	cluster_ring(l, 7);
	lab_run(l, 8000);
	host.links[4] = "0  0";
	assert_int_equal(assert_problems(l, "node-down ")->verdict, HEALTH_AT_RISK);
	free(l);
}

static void a_ring_of_four_goes_on_without_the_only_link_of_two_members(void **)
{
	struct lab *l = begin(4, ONE_LINK);

	assert_problems(l, ""); /* udpu has no such keys */
	host.links[2] = host.links[4] = "1";
	host.links[3] = "0";
	assert_problems(l, "dead-link ");
	assert_int_equal(host.reads, 1); /* for the key accept */
	free(l);
}

static void a_corosync_that_does_not_answer_is_a_risk(void **)
{
	struct lab *l = begin(2, ONE_LINK);

	host.refuses = true;
	assert_problems(l, "");
	host.conf = TWO_LINKS;
	assert_int_equal(assert_problems(l, "links-unchecked ")->verdict, HEALTH_AT_RISK);
	host.refuses = false;
	host.hangs = true;
	assert_problems(l, "links-unchecked ");
	free(l);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(one_dead_link_of_two_is_a_risk),
		cmocka_unit_test(a_node_that_is_off_is_reported_once),
		cmocka_unit_test(a_ring_of_four_goes_on_without_the_only_link_of_two_members),
		cmocka_unit_test(a_corosync_that_does_not_answer_is_a_risk),
	};

	return cmocka_run_group_tests(tests, make_folder, remove_folder);
}
