/* SPDX-License-Identifier: GPL-2.0-or-later
 *
 * Many clusters of two nodes for one witness, without corosync. Each node is a process that runs
 * the daemon's own network code and writes blocks as the core does. All nodes start at once.
 *
 * usage: load HOST CLUSTERS INTERVAL_MS HOLD_MS       the disks c1, c2 and so on must exist
 *
 * SIGUSR1 prints one line about the time since the previous one:
 *	running   nodes that hold a lease now
 *	missed    nodes whose lease ended before the next round was complete
 *	gap_ms    the longest time from the start of a round to the end of the next one
 *	start_ms  when the last node completed its first round, since the start of this program
 *	rounds    complete rounds
 *	faults    requests that failed, and reads that showed a corrupt slot or an older block
 * SIGUSR2 switches between heartbeats and blocks that each change a promise. SIGTERM ends it.
 */
#include <inttypes.h>
#include <signal.h>
#include <stdatomic.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>

#include "base/number.h"
#include "base/util.h"
#include "qarbd/shared/proc.h"
#include "qarbd/worker/witness.h"
#include "sys/clock.h"
#include "wire/slotwire.h"

enum {
	PAIR = 2,
	CLUSTERS_MAX = 1000,
	SLOT_SIZE = SLOTWIRE_COPIES * SLOTWIRE_SIZE,
	RETRY_MS = 1000,   /* as in the daemon's worker */
	START_CHANGES = 8, /* a starting daemon registers, joins and votes */
};

struct tally {
	_Atomic uint64_t begin_ms; /* of the last complete round; 0: none yet */
	_Atomic uint64_t first_ms; /* end of the first round */
	_Atomic uint64_t gap_ms, rounds, faults;
};

static struct {
	atomic_bool changes, ending;
	struct tally node[PAIR * CLUSTERS_MAX];
} *shared;

static uint64_t interval_ms, hold_ms;

struct node {
	struct witness_link uplink;
	struct disk_header header;
	struct tally *tally;
	uint32_t index; /* of its slot */
	struct slot own;
	struct slot_read seen[PAIR];
	uint8_t block[SLOTWIRE_SIZE];
	uint8_t slots[PAIR * SLOT_SIZE];
};

static bool must_end(void *)
{
	return shared->ending;
}

/* returns: false if a slot is corrupt or went back. */
static bool take_slots(struct node *n)
{
	bool good = true;

	for (uint32_t i = 0; i < PAIR; i++) {
		uint64_t least = i == n->index ? n->own.sequence : n->seen[i].slot.sequence;
		uint64_t fingerprint;

		if (slotwire_choose(n->slots + (size_t)i * SLOT_SIZE, n->header.facts.uuid, i,
				    &n->seen[i], &fingerprint) != RC_OK ||
		    n->seen[i].slot.sequence < least)
			good = false;
	}
	return good;
}

static void next_block(struct node *n)
{
	struct slot *s = &n->own;
	uint64_t last = max_u64(s->sequence, n->seen[n->index].slot.sequence);
	bool change = shared->changes || s->beats < START_CHANGES;

	s->weight += change;
	s->beats++;
	s->sequence = change || last + 1 >= sequence_ceiling(last) ? sequence_ceiling(last) + 1
								   : last + 1;
}

/* Write the block, if any, and read both slots. */
static bool exchange(struct node *n, struct transfer block)
{
	struct witness_request q = {
		.part = { [REQUEST_WRITE] = block,
			  [REQUEST_READ] = { n->slots, sizeof(n->slots), HEADWIRE_SLOT_OFFSET } },
	};

	return witness_link_do(&n->uplink, &q) == RC_OK && q.rc[REQUEST_WRITE] == RC_OK &&
	       q.rc[REQUEST_READ] == RC_OK && take_slots(n);
}

static bool run_round(struct node *n)
{
	uint32_t copy = 1U - n->seen[n->index].copy;

	next_block(n);
	slotwire_encode(&n->own, n->header.facts.uuid, n->index, copy, n->block);
	return exchange(n, (struct transfer){ n->block, SLOTWIRE_SIZE,
					      headwire_slot_offset(n->index, copy) });
}

static bool open_disk(struct node *n)
{
	if (witness_link_open(&n->uplink, &n->header) != RC_OK)
		return false;
	n->uplink.uuid = n->header.facts.uuid;
	return exchange(n, (struct transfer){});
}

static void count_round(struct node *n, uint64_t begin_ms)
{
	struct tally *t = n->tally;
	uint64_t end_ms = clock_now_ms();
	uint64_t before_ms = atomic_exchange(&t->begin_ms, begin_ms);

	if (before_ms == 0)
		t->first_ms = end_ms;
	else if (end_ms - before_ms > t->gap_ms)
		t->gap_ms = end_ms - before_ms;
	t->rounds++;
	n->own.beat_ms_max = max_u32(n->own.beat_ms_max - n->own.beat_ms_max / 8,
				     (uint32_t)(end_ms - begin_ms));
}

static int run_node(const char *host, uint32_t number)
{
	static struct node node;
	struct node *n = &node;
	char device[200];

	n->tally = &shared->node[number];
	n->index = number % PAIR;
	n->own = (struct slot){
		.node_id = n->index + 1,
		.state = SLOT_RUNNING,
		.incarnation = proc_random(),
		.host_life = proc_random(),
		.config_hash = proc_random(),
		.timings = { .hold_ms = (uint32_t)hold_ms,
			     .poll_ms = (uint32_t)hold_ms / 5,
			     .counted_ms = (uint32_t)hold_ms * 3,
			     .interval_ms = (uint32_t)interval_ms },
		.registered = true,
		.fit = true,
		.reads = READS_AHEAD | READS_CUT_OFF | READS_RANGES,
	};
	(void)snprintf(device, sizeof(device), "witness:%s/c%u", host, number / PAIR + 1);
	n->uplink = (struct witness_link){
		.name = { .node_id = n->own.node_id, .start = n->own.incarnation },
		.hold_ms = (uint32_t)hold_ms,
		.must_end = must_end,
		.rekey = { .dir = CREDENTIALS_DIR, .key_file = "" },
	};
	if (prctl(PR_SET_PDEATHSIG, SIGKILL) != 0 || !witness_link_start(&n->uplink, device))
		return 1;
	while (!shared->ending && !open_disk(n)) {
		(void)fprintf(stderr, "%s: %s\n", device, n->uplink.w.why);
		clock_sleep_ms(RETRY_MS);
	}
	while (!shared->ending) {
		uint64_t begin_ms = clock_now_ms();

		if (run_round(n)) {
			count_round(n, begin_ms);
		} else if (!shared->ending) {
			(void)fprintf(stderr, "%s: round failed: %s\n", device, n->uplink.w.why);
			n->tally->faults++;
		}
		clock_sleep_ms(interval_ms - min_u64(clock_now_ms() - begin_ms, interval_ms));
	}
	return 0;
}

static void report(uint32_t nodes, uint64_t started_ms)
{
	uint64_t gap_ms = 0, first_ms = started_ms, rounds = 0, faults = 0;
	uint32_t running = 0, missed = 0;

	for (struct tally *t = shared->node; t < shared->node + nodes; t++) {
		uint64_t begin_ms = t->begin_ms;
		/* A round that never ends must count, too. */
		uint64_t open_ms = begin_ms != 0 ? clock_now_ms() - begin_ms : 0;
		uint64_t ms = max_u64(atomic_exchange(&t->gap_ms, 0), open_ms);

		running += begin_ms != 0 && open_ms < hold_ms;
		missed += ms >= hold_ms;
		gap_ms = max_u64(gap_ms, ms);
		first_ms = max_u64(first_ms, t->first_ms);
		rounds += atomic_exchange(&t->rounds, 0);
		faults += atomic_exchange(&t->faults, 0);
	}
	(void)printf("running=%u missed=%u gap_ms=%" PRIu64 " start_ms=%" PRIu64 " rounds=%" PRIu64
		     " faults=%" PRIu64 "\n",
		     running, missed, gap_ms, first_ms - started_ms, rounds, faults);
	(void)fflush(stdout);
}

/* returns: false if a process could not be started. */
static bool start_nodes(const char *host, uint32_t nodes)
{
	int gate[2];
	char byte;

	if (pipe(gate) != 0)
		return false;
	for (uint32_t i = 0; i < nodes; i++) {
		pid_t pid = fork();

		if (pid < 0)
			return false;
		if (pid == 0) {
			(void)close(gate[1]);
			_exit(read(gate[0], &byte, 1) == 0 ? run_node(host, i) : 1);
		}
	}
	return close(gate[1]) == 0;
}

int main(int argc, char **argv)
{
	uint64_t clusters, started_ms;
	sigset_t orders;
	int order;

	if (argc != 5 || !number_read(argv[2], CLUSTERS_MAX, &clusters) ||
	    !number_read(argv[3], 60000, &interval_ms) || !number_read(argv[4], 60000, &hold_ms)) {
		(void)fprintf(stderr, "usage: load HOST CLUSTERS INTERVAL_MS HOLD_MS\n");
		return 2;
	}
	(void)signal(SIGPIPE, SIG_IGN);
	(void)sigemptyset(&orders);
	(void)sigaddset(&orders, SIGUSR1);
	(void)sigaddset(&orders, SIGUSR2);
	(void)sigaddset(&orders, SIGTERM);
	(void)sigprocmask(SIG_BLOCK, &orders, nullptr);
	shared = mmap(nullptr, sizeof(*shared), PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS,
		      -1, 0);
	(void)printf("%d\n", getpid());
	(void)fflush(stdout);
	if (shared == MAP_FAILED || !start_nodes(argv[1], (uint32_t)clusters * PAIR)) {
		perror("load");
		return 1;
	}
	started_ms = clock_now_ms();
	while (sigwait(&orders, &order) == 0 && order != SIGTERM) {
		if (order == SIGUSR1)
			report((uint32_t)clusters * PAIR, started_ms);
		else
			shared->changes = !shared->changes;
	}
	shared->ending = true;
	while (wait(nullptr) > 0)
		continue;
	return 0;
}
