/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * `qarbctl health` in the states of tests/golden/health, and what `status` and `explain` show in
 * them. With UPDATE_GOLDEN=1 in the environment, the test writes those files.
 */
#include <errno.h>

#include "config/confile.h"
#include "fixture_cluster.h"
#include "qarbctl/change/node.h"
#include "qarbctl/explain/explain.h"

#define NO_ANSWER "no answer: check host and port"

/* The files of the node that is asked. */
static struct {
	const char *corosync_conf;
	bool alone, unfinished;
} files;

int __real_access(const char *path, int mode);
int __wrap_access(const char *path, int mode);
bool __wrap_change_is_unfinished(void);
enum rc __wrap_confile_read(const char *path, struct config_items *items, char *error, size_t size);

int __wrap_access(const char *path, int mode)
{
	if (strcmp(path, CHANGE_ALONE) != 0)
		return __real_access(path, mode);
	errno = ENOENT;
	return files.alone ? 0 : -1;
}

bool __wrap_change_is_unfinished(void)
{
	return files.unfinished;
}

enum rc __wrap_confile_read(const char *path, struct config_items *items, char *error, size_t size)
{
	(void)path;
	if (files.corosync_conf == NULL)
		return RC_NOTFOUND;
	return confile_parse(files.corosync_conf, strlen(files.corosync_conf), items, error, size);
}

static int show_health(int argc, char **argv)
{
	(void)argc;
	(void)argv;
	health_print(health_judge(&shown), NODES_MAX);
	return 0;
}

static void health_of(struct lab *l, uint32_t i, uint32_t version)
{
	cluster_ask(l, i, version);
	assert_int_equal(call(show_health, "health", NULL), 0);
}

static void status_of(struct lab *l, uint32_t i)
{
	cluster_ask(l, i, 0);
	assert_int_equal(call(show, "status", NULL), 0);
}

static void assert_golden(struct lab *l, uint32_t i, const char *name)
{
	static char golden[OUTPUT_SIZE];
	char path[128];
	bool update = getenv("UPDATE_GOLDEN") != NULL;
	FILE *f;

	health_of(l, i, 0);
	(void)snprintf(path, sizeof(path), "tests/golden/health/%s", name);
	f = fopen(path, update ? "w+e" : "re");
	assert_non_null(f);
	if (update)
		(void)fputs(out, f);
	rewind(f);
	golden[fread(golden, 1, sizeof(golden) - 1, f)] = 0;
	assert_int_equal(fclose(f), 0);
	if (strcmp(golden, out) != 0)
		fail_msg("%s is not:\n%s", path, out);
}

/* Corosync drops the node after token + consensus. */
static void power_off(struct lab *l, uint32_t i)
{
	uint64_t rest = 0;

	l->node[i].up = false;
	lab_run(l, timing_detection_ms(&l->policy));
	for (uint32_t k = 0; k < l->count; k++)
		rest |= l->node[k].up ? slot_bit(k) : 0;
	cluster_ring(l, rest);
}

static void healthy(void **state)
{
	struct lab *l = cluster_new((struct shape){ .nodes = 2, .arbiters = 1 });

	(void)state;
	feed_weight(&l->node[1].feed, 10);
	lab_run(l, 1000);
	assert_golden(l, 0, "healthy");
	status_of(l, 0);
	assert_printed("quorate)\nhealth: HEALTHY\narbiters: ");
	cluster_bridge(l, 1, UNABLE_STANDBY);
	lab_run(l, 1000);
	assert_golden(l, 0, "standby");
	free(l);
}

static void weights_without_heuristics_get_an_advice(void **state)
{
	struct lab *l = cluster_new((struct shape){ .nodes = 2, .arbiters = 1 });

	(void)state;
	health_of(l, 0, 0);
	assert_null(strstr(out, "advice:"));
	shown.status.arb.policy.workload_auto = true;
	assert_int_equal(call(show_health, "health", NULL), 0);
	assert_printed(": HEALTHY\nadvice:  without heuristics, ");
	shown.status.fitness = (struct fitness){ .count = 1, .known = true, .fit = true };
	assert_int_equal(call(show_health, "health", NULL), 0);
	assert_printed(": HEALTHY\n\n");
	free(l);
}

static void a_node_is_fenced(void **state)
{
	struct lab *l = cluster_new((struct shape){ .nodes = 2, .arbiters = 1 });

	(void)state;
	power_off(l, 1);
	lab_run(l, 8000);
	assert_golden(l, 0, "node-fenced");
	status_of(l, 0);
	assert_printed("\nhealth: UNPROTECTED, node2 is down");
	assert_printed(" node2            dead  silent ");
	assert_printed(" cast expired ");
	cluster_cut(0, 0, NO_ANSWER);
	lab_run(l, 7000);
	assert_golden(l, 0, "last-node-loses-arbiter");
	lab_run(l, 22000);
	assert_true(l->node[0].arb.quorate);
	lab_run(l, 2000);
	assert_false(l->node[0].arb.quorate);
	free(l);
}

static void a_node_loses_one_and_then_two_of_three_witnesses(void **state)
{
	struct lab *l = cluster_new((struct shape){ .nodes = 2, .arbiters = 3 });

	(void)state;
	cluster_cut(1, 1, NO_ANSWER);
	lab_run(l, 45000);
	assert_golden(l, 0, "one-of-three-cut");
	status_of(l, 0);
	assert_printed("\nhealth: AT RISK, node2 does not reach w2");
	cluster_cut(1, 2, NO_ANSWER);
	lab_run(l, 3000);
	/* The round begins again with each ownership check. w1 is never to blame. */
	for (uint32_t t = 0; t < 120; t++) {
		for (uint32_t i = 0; i < 2; i++) {
			cluster_ask(l, i, 0);
			assert_int_equal(health_judge(&shown)->node[1].lost, 6);
			assert_int_equal(health_judge(&shown)->node[0].lost, 0);
		}
		lab_run(l, 97);
	}
	assert_golden(l, 1, "two-of-three-cut");
	status_of(l, 1);
	assert_not_printed("error: w1");
	assert_printed("error: w2: ");
	assert_not_printed("cast grant");
	status_of(l, 0);
	assert_printed("\nerror: node 2 (node2) is a member and cannot use the vote");
	assert_not_printed("fenced");
	free(l);
}

/* returns: the seconds of the countdown in `out`. */
static unsigned countdown(void)
{
	const char *at = strstr(out, "node2 will be fenced in ");

	assert_non_null(at);
	return (unsigned)strtoul(at + strlen("node2 will be fenced in "), NULL, 10);
}

static void both_nodes_count_down_to_the_eviction(void **state)
{
	struct lab *l = cluster_new((struct shape){ .nodes = 2, .arbiters = 1, .disks = true });
	unsigned seconds;

	(void)state;
	lab_run(l, 10000);
	cluster_cut(1, 0, NULL);
	lab_run(l, 8000);
	assert_golden(l, 0, "disk-lost-eviction-ahead");
	seconds = countdown();
	status_of(l, 1);
	assert_in_range(countdown(), seconds - 1, seconds + 1);
	lab_run(l, 1000 * (uint64_t)seconds - 100);
	assert_int_equal(l->node[0].orders, 0);
	lab_run(l, 1500);
	assert_int_equal(l->node[0].orders, 1);
	health_of(l, 0, 0);
	assert_printed("node2 is due to be fenced");
	free(l);
}

static void the_manual_shows_a_real_output(void **state)
{
	(void)state;
	assert_int_equal(
		system("for page in doc/qarbctl.8 doc/troubleshooting.md; do "
		       "sed -n '/# qarbctl health$/,/^ *node2 /{/# qarbctl/d;p}' $page | "
		       "diff -w - tests/golden/health/disk-lost-eviction-ahead || exit; done"),
		0);
}

static void a_witness_is_made_anew(void **state)
{
	struct lab *l = cluster_new((struct shape){ .nodes = 2, .arbiters = 3 });

	(void)state;
	cluster_replace(0, 2);
	cluster_initialise(l, 2);
	cluster_start(l, 1, 102);
	lab_run(l, 8000);
	assert_golden(l, 1, "witness-made-anew");
	status_of(l, 1);
	assert_printed("error: w3: the arbiter is new, was emptied");
	assert_not_printed("until the daemon restarts");
	status_of(l, 0);
	assert_printed("\nhealth: AT RISK, arbiter w3 is new or was emptied");
	assert_not_printed("w3/web): in use");
	free(l);
}

/* returns: the index of the node that wins a split of two nodes, or 2. */
static uint32_t winner(struct lab *l, uint32_t i)
{
	struct explain_split split = { .count = 2, .part = { { 1, { 1 } }, { 1, { 2 } } } };
	struct explain_result r;

	cluster_ask(l, i, 0);
	assert_true(explain_live(health_judge(&shown), &split, &r));
	return r.winner;
}

static void the_only_arbiter_is_away(void **state)
{
	struct lab *l = cluster_new((struct shape){ .nodes = 2, .arbiters = 1 });

	(void)state;
	assert_int_equal(winner(l, 0), 0);
	cluster_cut(0, 0, "no witness is listening");
	lab_run(l, 4000);
	assert_int_equal(winner(l, 0), 1);
	assert_int_equal(winner(l, 1), 1);
	cluster_cut(1, 0, "no witness is listening");
	lab_run(l, 180000);
	assert_int_equal(winner(l, 0), 2);
	assert_golden(l, 0, "only-arbiter-away");
	free(l);
}

/* The nodes have the vote, because the witness keeps their heartbeats in memory. */
static void the_only_witness_cannot_write(void **state)
{
	struct lab *l = cluster_new((struct shape){ .nodes = 2, .arbiters = 1 });

	(void)state;
	paths[0][0].storage = STORAGE_READ_ONLY;
	assert_golden(l, 0, "witness-storage");
	assert_int_equal(winner(l, 0), 2);
	status_of(l, 0);
	assert_printed("the storage of the witness is read-only, so it cannot decide a failover");
	paths[0][0].storage = STORAGE_FULL;
	health_of(l, 0, 0);
	assert_printed("do:      on the host of w1, free space in the state directory\n");
	paths[0][0].storage = STORAGE_WORKS;
	health_of(l, 0, 0);
	assert_printed("HEALTHY\n");
	free(l);
}

static void one_and_then_two_of_three_witnesses_cannot_write(void **state)
{
	struct lab *l = cluster_new((struct shape){ .nodes = 3, .arbiters = 3 });

	(void)state;
	paths[0][1].storage = STORAGE_HANGS;
	health_of(l, 0, 0);
	assert_printed("AT RISK, but has quorum\nproblem: the storage of arbiter w2 hangs");
	assert_true(health_judge(&shown)->survives_split);
	paths[0][2].storage = STORAGE_FAILS;
	cluster_ask(l, 0, 0);
	assert_false(health_judge(&shown)->survives_split);
	paths[0][1].storage = paths[0][2].storage = STORAGE_WORKS;
	free(l);
}

static void the_loser_of_a_split(void **state)
{
	struct lab *l = cluster_new((struct shape){ .nodes = 2, .arbiters = 1 });

	(void)state;
	cluster_ring(l, 1);
	cluster_ring(l, 2);
	lab_run(l, 4000);
	assert_golden(l, 1, "split-lost");
	free(l);
}

static void a_member_has_no_qarbd(void **state)
{
	struct lab *l = cluster_new(
		(struct shape){ .nodes = 4, .arbiters = 1, .algorithm = ALGORITHM_FFSPLIT });

	(void)state;
	lab_step(l, &l->node[2], &(struct event){ .type = EVENT_LEAVE });
	lab_run(l, 1000);
	assert_true(l->node[2].left);
	l->node[2].up = false;
	lab_run(l, 20000);
	assert_golden(l, 0, "qarbd-stopped");
	free(l);
}

static void a_cold_start_waits(void **state)
{
	struct lab *l = cluster_new((struct shape){ .nodes = 2, .arbiters = 1 });

	(void)state;
	power_off(l, 1);
	lab_run(l, 4000);
	l->node[0].up = false;
	cluster_start(l, 1, 202);
	cluster_ring(l, 2);
	lab_run(l, 45000);
	assert_golden(l, 1, "cold-start");
	free(l);
}

static void assert_first(const char *code, const char *command)
{
	const struct health *h = health_judge(&shown);
	const char *words = "";

	assert_int_not_equal(h->problem_count, 0);
	assert_string_equal(problem_types[h->problems[0]->id].code, code);
	assert_true(h->problems[0]->remedy.ready);
	for (uint32_t i = 0; i < h->problems[0]->remedy.argc; i++)
		words = status_text("%s%s%s", words, i != 0 ? " " : "",
				    h->problems[0]->remedy.argv[i]);
	assert_string_equal(words, command);
}

/* The cable is still broken, and the winner serves. */
static void the_fenced_loser_boots(void **state)
{
	struct lab *l = cluster_new((struct shape){ .nodes = 2, .arbiters = 1 });

	(void)state;
	power_off(l, 1);
	lab_run(l, 8000);
	cluster_start(l, 1, 202);
	cluster_ring(l, 2);
	lab_run(l, 20000);
	health_of(l, 1, 0);
	assert_first("split", "");
	assert_not_printed("whole cluster was down");
	assert_not_printed("alone");
	free(l);
}

static void an_emptied_witness_is_replaced_without_a_node_only_as_the_last_resort(void **state)
{
	struct lab *l = cluster_new((struct shape){ .nodes = 2, .arbiters = 1 });

	(void)state;
	cluster_replace(0, 0);
	cluster_replace(1, 0);
	lab_run(l, 8000);
	cluster_ask(l, 0, 0);
	assert_first("arbiter-emptied", "qarbctl arbiter replace w1 witness:w1/web");
	power_off(l, 1);
	health_of(l, 0, 0);
	assert_first("node-absent", "");
	assert_printed("\nalso:    arbiter w1 is new or was emptied");
	assert_printed("\n         run 'qarbctl arbiter replace w1 witness:w1/web' with "
		       "--others-are-off\n");
	show_all_forms();
	free(l);
}

static void assert_no_failover_is_promised(void)
{
	assert_int_equal(call(show_health, "health", NULL), 0);
	assert_printed(": UNPROTECTED");
	assert_printed("does not survive: the loss of node1 or node2\n");
	assert_not_printed(" wins)");
}

static void pacemaker_must_be_able_to_fail_over(void **state)
{
	struct lab *l = cluster_new((struct shape){ .nodes = 2, .arbiters = 1 });

	(void)state;
	cluster_ask(l, 0, 0);
	shown.status.arb.evict.fencing_enabled = false;
	assert_first("no-fencing", "");
	assert_no_failover_is_promised();
	shown.status.arb.evict.known = false;
	assert_int_equal(health_judge(&shown)->verdict, HEALTH_HEALTHY);
	cluster_ask(l, 0, 0);
	shown.status.arb.evict.maintenance = true;
	assert_first("maintenance-mode", "crm_attribute --name maintenance-mode --delete");
	assert_no_failover_is_promised();
	/* The end of maintenance mode would get this node fenced. */
	cluster_cut(1, 0, NULL);
	lab_run(l, 4000);
	cluster_ask(l, 0, 0);
	shown.status.arb.evict.maintenance = true;
	assert_first("arbiter-cut-off", "");
	free(l);
}

static void a_ring_that_stands_still_promises_nothing(void **state)
{
	struct lab *l = cluster_new((struct shape){ .nodes = 2, .arbiters = 1 });

	(void)state;
	cluster_ask(l, 0, 0);
	shown.status.gathers_since_ms = shown.status.arb.now_ms - 3000;
	assert_first("stands-still", "");
	assert_no_failover_is_promised();
	free(l);
}

static void without_an_able_node_nothing_is_promised(void **state)
{
	struct lab *l = cluster_new((struct shape){ .nodes = 2, .arbiters = 1 });

	(void)state;
	cluster_bridge(l, 0, UNABLE_STANDBY);
	cluster_bridge(l, 1, UNABLE_STANDBY);
	lab_run(l, 1000);
	cluster_ask(l, 1, 0);
	assert_first("node-standby", "crm_standby --node node1 --delete");
	assert_no_failover_is_promised();
	/* Without Pacemaker, crm_standby finds no CIB on this node. */
	cluster_bridge(l, 1, UNABLE_STOPPED);
	lab_run(l, 1000);
	cluster_ask(l, 1, 0);
	assert_first("pacemaker-stopped", "systemctl start pacemaker");
	assert_false(health_judge(&shown)->problems[1]->remedy.ready);
	assert_no_failover_is_promised();
	cluster_bridge(l, 0, UNABLE_STOPPED);
	lab_run(l, 1000);
	cluster_ask(l, 1, 0);
	assert_no_failover_is_promised();
	free(l);
}

static void fast_patient_is_for_a_pair(void **state)
{
	struct lab *l = cluster_new((struct shape){ .nodes = 3, .arbiters = 1 });

	(void)state;
	cluster_ask(l, 0, 0);
	shown.status.arb.policy.end_consensus = true;
	assert_first("no-pair", "qarbctl timing --apply --profile=default");
	assert_int_equal(health_judge(&shown)->verdict, HEALTH_AT_RISK);
	free(l);
}

#define PAIR(device, qarb, node1)                                                                  \
	"totem {\n cluster_name: web\n}\nquorum {\n provider: corosync_votequorum\n device {\n"    \
	"  model: qarb\n" device "  qarb {\n   witness: w1\n" qarb "  }\n }\n}\nnodelist {\n"      \
	" node {\n  nodeid: 1\n" node1 " }\n node {\n  nodeid: 2\n }\n}\n"

static uint64_t hash_of(const char *text)
{
	static struct config_problems problems;
	static struct config_items items;
	static struct config c;
	char error[CONFIG_LINE_SIZE];

	assert_int_equal(confile_parse(text, strlen(text), &items, error, sizeof(error)), RC_OK);
	if (config_parse(&items, &c, &problems) != RC_OK)
		fail_msg("%s", problems.line[0]);
	return c.policy.hash;
}

/* Ask node index i, while node1 runs with the first file and node2 with the second. */
static void ask_with_files(struct lab *l, uint32_t i, const char *const file[2])
{
	cluster_ask(l, i, 0);
	files.corosync_conf = file[i];
	shown.status.arb.policy.hash = hash_of(file[i]);
	for (uint32_t k = 0; k < 2; k++)
		shown.status.arb.disk[0].peer[k].config_hash = hash_of(file[k]);
	if (strstr(file[i], "quorum_votes: 2") != NULL)
		shown.status.node[0].votes = 2;
}

static void after_alone_every_node_asks_for_the_undo(void **state)
{
	const char *usual = PAIR("  votes: 1\n", "   cold_start: last\n", "");
	const char *alone = PAIR("  votes: 0\n", "   cold_start: any\n", "  quorum_votes: 2\n");
	const char *other = PAIR("  votes: 1\n", "   cold_start: all\n", "");
	struct lab *l = cluster_new((struct shape){ .nodes = 2, .arbiters = 1 });

	(void)state;
	for (uint32_t i = 0; i < 2; i++) {
		files.alone = i == 0;
		ask_with_files(l, i, (const char *[]){ alone, usual });
		assert_first("alone", "qarbctl alone --undo");
		assert_no_failover_is_promised();
		assert_printed("\ndo:      on node1, run 'qarbctl alone --undo'\n\n");
	}
	/* The undo would say "Nothing to do" about a copy of that file. */
	ask_with_files(l, 1, (const char *[]){ usual, alone });
	assert_first("device-without-votes", "");
	ask_with_files(l, 1, (const char *[]){ other, usual });
	assert_first("configuration-differs", "");
	assert_null(health_winner(health_judge(&shown)));
	/* The undo would be refused, and `alone` is not offered again. */
	power_off(l, 1);
	cluster_cut(0, 0, NO_ANSWER);
	lab_run(l, 40000);
	files.alone = true;
	ask_with_files(l, 0, (const char *[]){ alone, usual });
	assert_int_equal(call(show_health, "health", NULL), 0);
	assert_printed("\nalso:    'qarbctl alone' is in force on node1");
	assert_not_printed("run 'qarbctl alone");
	memset(&files, 0, sizeof(files));
	free(l);
}

static void an_unfinished_change_is_not_healthy(void **state)
{
	struct lab *l = cluster_new((struct shape){ .nodes = 2, .arbiters = 1 });

	(void)state;
	files.unfinished = true;
	cluster_ask(l, 0, 0);
	shown.status.arb.evict.maintenance = true;
	assert_first("change-unfinished", "qarbctl setup --undo");
	power_off(l, 1);
	lab_run(l, 8000);
	cluster_ask(l, 0, 0);
	assert_first("node-down", "");
	files.unfinished = false;
	free(l);
}

/* Give two nodes random weights, paths and states, ask either of them, and split them. */
static void the_winner_that_it_names_wins(void **state)
{
	unsigned seed = 52, wins[3] = { 0 };

	(void)state;
	for (uint32_t run = 0; run < 48; run++) {
		struct lab *l = cluster_new((struct shape){ .nodes = 2 + run / 4 % 2,
							    .arbiters = 1 + 2 * (run / 2 % 2),
							    .algorithm = run % 2 });
		const struct health_node *named;
		uint32_t index;

		if (shape.nodes == 3)
			power_off(l, 2);
		for (uint32_t i = 0; i < 2; i++) {
			feed_weight(&l->node[i].feed, (uint32_t)rand_r(&seed) % 3);
			if (rand_r(&seed) % 4 == 0)
				cluster_bridge(l, i, UNABLE_STANDBY);
			if (rand_r(&seed) % 3 == 0)
				cluster_cut(i, (uint32_t)rand_r(&seed) % shape.arbiters, NULL);
		}
		lab_run(l, 8000);
		cluster_ask(l, (uint32_t)rand_r(&seed) % 2, 0);
		named = health_winner(health_judge(&shown));
		index = named != NULL ? named->node_id - 1 : 2;
		cluster_ring(l, 1);
		cluster_ring(l, 2);
		lab_run(l, 12000);
		if (index < 2 && (!l->node[index].arb.quorate || l->node[1 - index].arb.quorate))
			fail_msg("run %u: node%u was named, and has not won", run, index + 1);
		wins[index]++;
		free(l);
	}
	assert_true(wins[0] >= 8 && wins[1] >= 8 && wins[2] >= 4);
}

/* It knows less, and must not claim more than it knows. */
static void a_daemon_of_release_0_2_0(void **state)
{
	struct lab *l = cluster_new((struct shape){ .nodes = 2, .arbiters = 3 });

	(void)state;
	health_of(l, 0, IPCWIRE_0_2);
	assert_printed("HEALTHY\n");
	assert_printed("a network split (node1 wins)");
	assert_printed("node2  yes     yes   ?  ");
	assert_printed("qarbd is from an earlier release");
	cluster_cut(0, 1, NULL);
	lab_run(l, 4000);
	health_of(l, 0, IPCWIRE_0_2);
	assert_printed("AT RISK, but has quorum\nproblem: arbiter w2 does not answer");
	power_off(l, 1);
	lab_run(l, 4000);
	health_of(l, 0, IPCWIRE_0_2);
	assert_printed("UNPROTECTED, ");
	assert_printed("is down\n");
	free(l);
}

static bool all_quorate(const struct lab *l)
{
	bool some = false;

	for (uint32_t i = 0; i < l->count; i++) {
		if (l->node[i].up && !l->node[i].arb.quorate)
			return false;
		some = some || l->node[i].up;
	}
	return some;
}

static void lose_arbiter(struct lab *l, uint32_t k)
{
	for (uint32_t i = 0; i < l->count; i++)
		cluster_cut(i, k, NULL);
}

/* Damage a cluster at random, ask a node, cause one more failure, and compare. */
static void what_it_says_it_survives_it_survives(void **state)
{
	unsigned seed = 36, outcomes[2] = { 0 };

	(void)state;
	for (uint32_t run = 0; run < 36; run++) {
		struct lab *l = cluster_new((struct shape){ .nodes = 2 + run % 3,
							    .arbiters = 1 + run / 3 % 3,
							    .algorithm = run / 9 % 2 });
		uint32_t victim = (uint32_t)rand_r(&seed) % (shape.nodes + shape.arbiters);
		const struct health *h;
		bool survives;

		if (rand_r(&seed) % 3 == 0)
			power_off(l, shape.nodes - 1);
		for (int cuts = rand_r(&seed) % 3; cuts > 0; cuts--)
			cluster_cut((uint32_t)rand_r(&seed) % shape.nodes,
				    (uint32_t)rand_r(&seed) % shape.arbiters, NULL);
		lab_run(l, 4000);
		cluster_ask(l, 0, 0);
		h = health_judge(&shown);
		if (victim >= shape.nodes) {
			survives = (h->fatal_arbiters >> (victim - shape.nodes) & 1) == 0;
			lose_arbiter(l, victim - shape.nodes);
		} else {
			victim = l->node[victim].up ? victim : 0;
			survives = (h->fatal_nodes >> victim & 1) == 0;
			power_off(l, victim);
		}
		lab_run(l, l->node[0].arb.extended.on ? OUTAGE_MS_DEFAULT + 1000 : 3000);
		if (survives != all_quorate(l))
			fail_msg("run %u: survives=%d is wrong", run, survives);
		outcomes[survives]++;
		free(l);
	}
	assert_true(outcomes[false] >= 6 && outcomes[true] >= 6);
}

static void votes_and_self_fencing_count(void **state)
{
	struct lab *l = cluster_new(
		(struct shape){ .nodes = 3, .arbiters = 1, .algorithm = ALGORITHM_FFSPLIT });

	(void)state;
	cluster_ask(l, 0, 0);
	assert_int_equal(health_judge(&shown)->fatal_nodes, 0);
	assert_int_equal(health_judge(&shown)->fatal_arbiters, 0);
	shown.status.node[2].votes = 4;
	shown.status.device_votes = 1;
	assert_int_equal(health_judge(&shown)->fatal_nodes, 4);
	shown.status.arb.policy.on_loss = SELF_REBOOT;
	assert_int_equal(health_judge(&shown)->fatal_arbiters, 1);
	free(l);
}

static int show_two_rows(int argc, char **argv)
{
	(void)argc;
	(void)argv;
	health_print(health_judge(&shown), 2);
	return 0;
}

static void the_largest_cluster_fits(void **state)
{
	struct lab *l = cluster_new((struct shape){ .nodes = 2, .arbiters = 1 });
	struct ipc_status *s = &shown.status;

	(void)state;
	cluster_ask(l, 0, 0);
	s->node_count = NODES_MAX;
	for (uint32_t i = 2; i < NODES_MAX; i++) {
		s->node[i] = (struct ipc_node){ .node_id = i + 1, .votes = 1 };
		(void)snprintf(s->node[i].name, NAME_SIZE, "%063u", i);
		s->arb.disk[0].peer[i] = s->arb.disk[0].peer[1];
		s->arb.disk[0].peer[i].node_id = i + 1;
		(void)members_add(&s->arb.view.members, i + 1);
	}
	assert_int_equal(call(show_two_rows, "health", NULL), 0);
	assert_printed("HEALTHY\n");
	assert_printed(" or 60 more\n");
	assert_printed("\nand 62 more: ");
	free(l);
}

static void programs_get_the_same_verdict(void **state)
{
	struct lab *l = cluster_new((struct shape){ .nodes = 2, .arbiters = 1 });

	(void)state;
	cluster_cut(1, 0, NULL);
	lab_run(l, 4000);
	cluster_ask(l, 0, 0);
	assert_int_equal(call(show, "status", "prometheus", NULL), 0);
	assert_printed("\nqarb_health 2\n");
	assert_int_equal(call(show, "status", "json", NULL), 0);
	assert_printed("\n  \"health\": \"unprotected\",\n");
	assert_printed("\"node_loss\": false,\n    \"arbiter_loss\": true,\n    \"split\": true,\n"
		       "    \"winner\": \"node1\",\n    \"nodes\": [\n      \"node2\"\n    ],");
	assert_printed("\"code\": \"arbiter-cut-off\",\n      \"verdict\": \"unprotected\",\n"
		       "      \"node\": \"node2\",");
	show_all_forms();
	free(l);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(healthy),
		cmocka_unit_test(weights_without_heuristics_get_an_advice),
		cmocka_unit_test(a_node_is_fenced),
		cmocka_unit_test(a_node_loses_one_and_then_two_of_three_witnesses),
		cmocka_unit_test(both_nodes_count_down_to_the_eviction),
		cmocka_unit_test(the_manual_shows_a_real_output),
		cmocka_unit_test(a_witness_is_made_anew),
		cmocka_unit_test(the_only_arbiter_is_away),
		cmocka_unit_test(the_only_witness_cannot_write),
		cmocka_unit_test(one_and_then_two_of_three_witnesses_cannot_write),
		cmocka_unit_test(the_loser_of_a_split),
		cmocka_unit_test(a_member_has_no_qarbd),
		cmocka_unit_test(a_cold_start_waits),
		cmocka_unit_test(the_fenced_loser_boots),
		cmocka_unit_test(
			an_emptied_witness_is_replaced_without_a_node_only_as_the_last_resort),
		cmocka_unit_test(pacemaker_must_be_able_to_fail_over),
		cmocka_unit_test(a_ring_that_stands_still_promises_nothing),
		cmocka_unit_test(without_an_able_node_nothing_is_promised),
		cmocka_unit_test(fast_patient_is_for_a_pair),
		cmocka_unit_test(after_alone_every_node_asks_for_the_undo),
		cmocka_unit_test(an_unfinished_change_is_not_healthy),
		cmocka_unit_test(the_winner_that_it_names_wins),
		cmocka_unit_test(a_daemon_of_release_0_2_0),
		cmocka_unit_test(what_it_says_it_survives_it_survives),
		cmocka_unit_test(votes_and_self_fencing_count),
		cmocka_unit_test(the_largest_cluster_fits),
		cmocka_unit_test(programs_get_the_same_verdict),
		cmocka_unit_test(all_answers_match_their_schemas),
	};

	return cmocka_run_group_tests(tests, make_folder, remove_folder);
}
