/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "witness/storage/clusters.h"

#include <errno.h>
#include <sched.h>
#include <stdlib.h>
#include <string.h>
#include <sys/resource.h>
#include <time.h>

#include "base/util.h"
#include "sys/clock.h"
#include "witness/log.h"
#include "witness/storage/watch.h"

enum {
	TICK_MS = 125,
	SAMPLE_US = 10000000,
	STOP_WAIT_MS = 100,
	NO_ROOM_MS = 30000, /* a node that is turned away comes again sooner */
};

struct clusters clusters = { .disks_max = STATEDIR_CLUSTERS_DEFAULT };

/* Held to change the list, but never while a thread waits for the storage or a cluster's lock. */
static pthread_mutex_t list_lock = PTHREAD_MUTEX_INITIALIZER;
/* Held for a whole pass over the clusters. Only its holder removes one from the list, and new ones
 * are added at the front. So a pass needs no other lock to follow the list. */
static pthread_mutex_t pass_lock = PTHREAD_MUTEX_INITIALIZER;
static struct cluster *_Atomic list;
static const char *_Atomic overload; /* during the last sample */
static _Atomic uint64_t no_room_until_ms;

/* ---- connections ---- */

/* The last quarter of the connections is kept for the clusters that are served. */
static uint32_t connections_for_all(void)
{
	return clusters.connections_max - clusters.connections_max / 4;
}

static bool is_crowded(void)
{
	return clusters.connections >= connections_for_all();
}

uint32_t clusters_pairs_max(void)
{
	return connections_for_all() / 2;
}

bool clusters_lack_room(void)
{
	return clock_now_ms() < no_room_until_ms;
}

static struct cluster *find_or_add(const char *name, bool is_node, const char **why)
{
	struct cluster *c = list;

	while (c != nullptr && strcmp(c->store.name, name) != 0)
		c = c->next;
	*why = "the witness has no room for more connections";
	if (clusters.connections >= clusters.connections_max || (c == nullptr && is_crowded())) {
		if (is_node)
			no_room_until_ms = clock_now_ms() + NO_ROOM_MS;
		return nullptr;
	}
	*why = "this cluster has too many connections";
	if (c != nullptr)
		return c->connections < SESSIONS_OF_CLUSTER_MAX ? c : nullptr;
	*why = "the witness is out of memory";
	c = calloc(1, sizeof(*c));
	if (c == nullptr)
		return nullptr;
	store_init(&c->store, clusters.dir, name);
	c->next = list;
	list = c;
	return c;
}

struct cluster *clusters_get(const char *name, bool is_node, const char **why)
{
	struct cluster *c;

	(void)pthread_mutex_lock(&list_lock);
	c = find_or_add(name, is_node, why);
	if (c != nullptr) {
		c->connections++;
		clusters.connections++;
	}
	(void)pthread_mutex_unlock(&list_lock);
	return c;
}

void clusters_put(struct cluster *c)
{
	c->connections--;
	clusters.connections--;
}

const char *clusters_overloaded(void)
{
	return is_crowded() ? "three quarters of its connections are in use" : overload;
}

/* ---- disks in memory ---- */

uint32_t clusters_in_memory(char name[NAME_SIZE])
{
	uint32_t count = 0;

	(void)pthread_mutex_lock(&list_lock);
	for (const struct cluster *c = list; c != nullptr; c = c->next) {
		if (c->store.in_memory && count++ == 0)
			memcpy(name, c->store.name, NAME_SIZE);
	}
	(void)pthread_mutex_unlock(&list_lock);
	return count;
}

/* A directory that cannot be read has no room to run out of. */
bool clusters_have_room(const struct cluster *c)
{
	char name[NAME_SIZE];

	return c->store.in_memory ||
	       (clusters_in_memory(name) < clusters.disks_max &&
		statedir_check_room(clusters.dir, c->store.name, clusters.disks_max) != EDQUOT);
}

/* A later run of the service may find the file, or may not. So only the file counts from now on. */
static void drop_half_saved(struct cluster *c, int error)
{
	log_error("cluster %s: its disk was only partly saved, and is read again: %s",
		  c->store.name, strerror(error));
	for (struct session *s = c->first; s != nullptr; s = s->next)
		s->ended = true;
	(void)store_load(&c->store);
}

/* Once it is saved, the disk depends on the journal. So the journal must work first. */
void clusters_save(struct cluster *c)
{
	struct store *s = &c->store;
	int error = EIO;

	if (!s->in_memory)
		return;
	c->save_ms = clock_now_ms() + STORAGE_RETRY_MS;
	if (storage_watch_state() == STORAGE_WORKS)
		error = store_leave_memory(s);
	if (s->in_memory && !c->logged_memory)
		log_line(LOG_WARNING,
			 "cluster %s: its disk cannot be saved, and a restart would lose it",
			 s->name);
	else if (!s->in_memory && error != 0)
		drop_half_saved(c, error);
	else if (!s->in_memory && c->logged_memory)
		log_info("cluster %s: its disk is saved", s->name);
	c->logged_memory = s->in_memory;
}

/* ---- passes over all clusters; pass_lock is held ---- */

/* Save the heartbeats of silent nodes, or of all nodes, with one flush. */
static void save_heartbeats(bool stopping)
{
	struct cluster *first = list;

	for (struct cluster *c = first; c != nullptr; c = c->next) {
		/* A cluster whose disk is being created or loaded can wait for the next pass. */
		if ((stopping ? pthread_mutex_lock : pthread_mutex_trylock)(&c->store.lock) != 0)
			continue;
		while (stopping && c->store.busy != 0)
			store_wait(&c->store, STOP_WAIT_MS);
		store_save_begin(&c->store, stopping);
		(void)pthread_mutex_unlock(&c->store.lock);
	}
	for (struct cluster *c = first; c != nullptr; c = c->next) {
		int error;

		if (c->store.saving == 0)
			continue;
		(void)pthread_mutex_lock(&c->store.lock);
		error = store_save_end(&c->store);
		(void)pthread_mutex_unlock(&c->store.lock);
		if (error != 0)
			log_rarely(LOG_ERR, "the journal cannot be written: %s", strerror(error));
	}
}

/* in: the cluster's lock is held.  returns: whether the holders or their ring have changed. */
static bool refresh_votes(struct cluster *c)
{
	struct votes before = c->votes;

	c->votes_stale = false;
	votes_read(c->store.disk.image, c->store.uuid, &c->votes, nullptr);
	for (struct session *s = c->first; s != nullptr; s = s->next)
		s->has_vote = members_contain(&c->votes.holders, s->name.node_id);
	return !members_same(&before.holders, &c->votes.holders) ||
	       (before.holders.count != 0 && !ring_same(&before.ring, &c->votes.ring));
}

/* This is not done with the write itself, so that no failover waits for the log. */
static void log_votes(void)
{
	for (struct cluster *c = list; c != nullptr; c = c->next) {
		char text[VOTES_TEXT_SIZE];
		bool changed;

		if (pthread_mutex_trylock(&c->store.lock) != 0)
			continue;
		changed = c->votes_stale && c->store.disk.image != nullptr && refresh_votes(c);
		if (changed)
			(void)votes_text(&c->votes, text);
		(void)pthread_mutex_unlock(&c->store.lock);
		if (changed)
			log_info("cluster %s: %s", c->store.name, text);
	}
}

/* in: the cluster's lock is held, so a client that connects now has changed nothing. */
static bool remove_if_unused(struct cluster *c)
{
	struct cluster *_Atomic *at = &list;
	bool unused;

	(void)pthread_mutex_lock(&list_lock);
	unused = c->connections == 0;
	while (*at != c)
		at = &(*at)->next;
	if (unused)
		*at = c->next;
	(void)pthread_mutex_unlock(&list_lock);
	return unused;
}

/* Remove the unused clusters from memory. Left alone, the kernel would write out the files of all
 * clusters at the same time, and the journal would have to wait. So do that for one in each pass.
 */
static void tidy_up(void)
{
	bool written = false;

	for (struct cluster *c = list, *next; c != nullptr; c = next) {
		struct store *s = &c->store;
		bool removed = false;
		bool write_out;

		next = c->next;
		if (pthread_mutex_trylock(&s->lock) != 0)
			continue;
		if (s->in_memory && !written && clock_now_ms() >= c->save_ms) {
			clusters_save(c);
			written = true;
		}
		if (c->connections == 0 && s->unsaved == 0 && !s->in_memory) {
			store_write_back(s);
			removed = !s->dirty && remove_if_unused(c);
		}
		write_out = s->dirty && !written;
		s->dirty = s->dirty && written;
		(void)pthread_mutex_unlock(&s->lock);
		if (write_out)
			statedir_write_out(clusters.dir, s->name);
		written = written || write_out;
		if (removed) {
			statedir_unload(&s->disk);
			free(c);
		}
	}
}

void clusters_stop(void)
{
	clusters.stopping = true;
	(void)pthread_mutex_lock(&pass_lock);
	save_heartbeats(true);
	for (struct cluster *c = list; c != nullptr; c = c->next) {
		(void)pthread_mutex_lock(&c->store.lock);
		clusters_save(c);
		store_write_back(&c->store);
		(void)pthread_mutex_unlock(&c->store.lock);
	}
}

/* ---- the thread ---- */

static struct overload_sample take_sample(void)
{
	struct journal_stats stats;
	struct timespec t;
	cpu_set_t cpus;
	int count = sched_getaffinity(0, sizeof(cpus), &cpus) == 0 ? CPU_COUNT(&cpus) : CPU_SETSIZE;

	journal_stats(&stats);
	(void)clock_gettime(CLOCK_PROCESS_CPUTIME_ID, &t);
	return (struct overload_sample){
		.now_us = clock_now_us(),
		.cpu_us = ((uint64_t)t.tv_sec * 1000000 + (uint64_t)t.tv_nsec / 1000) /
			  (uint64_t)count,
		.flushes = stats.flushes,
		.flush_us = stats.flush_us_sum,
	};
}

const char *overload_between(const struct overload_sample *a, const struct overload_sample *b)
{
	/* A change may wait for two flushes, and at the default times a round may take 843 ms. */
	const uint64_t slow_flush_us = 400000;
	uint64_t half_us = (b->now_us - a->now_us) / 2;
	uint64_t flush_us = b->flush_us - a->flush_us;

	if (b->cpu_us - a->cpu_us > half_us)
		return "it uses more than half of the processor time";
	if (flush_us > half_us && flush_us > (b->flushes - a->flushes) * slow_flush_us)
		return "its storage is busy, and a flush takes more than 400 ms";
	return nullptr;
}

static void check_overload(struct overload_sample *before)
{
	struct overload_sample now = take_sample();
	const char *why = overload_between(before, &now);

	*before = now;
	if (why != nullptr && why != overload)
		log_line(LOG_WARNING, "the witness is overloaded and takes no new cluster: %s",
			 why);
	else if (why == nullptr && overload != nullptr)
		log_info("the witness is no longer overloaded");
	overload = why;
}

static void *run(void *unused)
{
	struct overload_sample sample = take_sample();

	while (!clusters.stopping) {
		clock_sleep_ms(TICK_MS);
		(void)pthread_mutex_lock(&pass_lock);
		save_heartbeats(false);
		log_votes();
		tidy_up();
		(void)pthread_mutex_unlock(&pass_lock);
		journal_commit();
		if (clock_now_us() < sample.now_us + SAMPLE_US)
			continue;
		check_overload(&sample);
		log_repeats();
	}
	return unused;
}

int clusters_start(void)
{
	struct rlimit files = { .rlim_cur = RLIM_INFINITY };
	pthread_t thread;

	/* The other descriptors are for disks and for handshakes. */
	(void)getrlimit(RLIMIT_NOFILE, &files);
	clusters.connections_max = (uint32_t)min_u64(SESSIONS_MAX, files.rlim_cur / 4);
	clusters.start_ms = clock_now_ms();
	return pthread_create(&thread, nullptr, run, nullptr);
}
