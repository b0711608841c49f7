/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "witness/session.h"

#include <errno.h>
#include <pthread.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>
#include <unistd.h>

#include "base/check.h"
#include "sys/clock.h"
#include "witness/write_check.h"
#include "witness/log.h"
#include "witness/progress.h"
#include "witness/session_list.h"
#include "witness/statedir.h"

enum {
	PAST_STARTS = 8,
	NOTE_MS = 10000, /* how often the progress of the slots is recorded */
};

struct cluster;

struct session {
	struct session *next; /* of the same cluster */
	struct cluster *cluster;
	struct export_name name;
	char peer[SESSION_PEER_SIZE];
	int64_t since_s;
	bool begun; /* it has requested a block */
	bool ended;
	bool writing;
	enum judge_verdict reported; /* the reason that was logged last: one line for each change */
	uint8_t *fresh;		     /* the image from disk init, until the disk is complete */
};

/* Starts of a node's daemon that a later start has replaced. They never come back. */
struct past {
	uint32_t node_id;
	uint32_t count;
	uint64_t now;
	uint64_t before[PAST_STARTS];
};

/* Exists as long as any client of the cluster is connected. */
struct cluster {
	struct cluster *next;
	char name[NAME_SIZE];
	uint32_t sessions;
	pthread_mutex_t lock; /* of all below, and of the sessions' state */
	pthread_cond_t wrote;
	struct session *first;
	struct store_disk disk;
	uint64_t writing;  /* slots with a block that is on its way to the file */
	uint64_t doubt;	   /* slots with a failed write: the file may have anything there */
	uint64_t noted_ms; /* 0: not since the disk was read */
	struct past past[NODES_MAX];
};

/* Take this lock before a cluster's lock. */
static pthread_mutex_t all_lock = PTHREAD_MUTEX_INITIALIZER;
static struct cluster *clusters;
static uint32_t session_count;
static int session_folder = -1;
static uint32_t session_clusters_max;

void session_init(int folder, uint32_t clusters_max)
{
	session_folder = folder;
	session_clusters_max = clusters_max;
}

static void lock(pthread_mutex_t *m)
{
	CHECK(pthread_mutex_lock(m) == 0);
}

static void unlock(pthread_mutex_t *m)
{
	CHECK(pthread_mutex_unlock(m) == 0);
}

/* ---- who is connected ---- */

/* in: all_lock is held. */
static void write_roster(void)
{
	struct roster r;

	roster_begin(&r, session_folder);
	for (struct cluster *c = clusters; c != NULL; c = c->next) {
		lock(&c->lock);
		for (const struct session *s = c->first; s != NULL; s = s->next) {
			if (s->begun && !s->ended)
				roster_add(&r, &s->name, s->peer, s->since_s);
		}
		unlock(&c->lock);
	}
	roster_end(&r);
}

static struct cluster *cluster_get(const char *name)
{
	struct cluster *c = clusters;
	const char *why = NULL;
	int error;

	while (c != NULL && strcmp(c->name, name) != 0)
		c = c->next;
	if (c != NULL)
		return c;
	c = calloc(1, sizeof(*c));
	error = c == NULL ? ENOMEM : store_load(session_folder, name, &c->disk, &why);
	if (error != 0) {
		log_error("cluster %s: its disk cannot be read: %s", name, strerror(error));
		free(c);
		return NULL;
	}
	if (why != NULL)
		log_error("cluster %s: the file %s.disk is not used: %s", name, name, why);
	(void)snprintf(c->name, sizeof(c->name), "%s", name);
	CHECK(pthread_mutex_init(&c->lock, NULL) == 0 && pthread_cond_init(&c->wrote, NULL) == 0);
	c->next = clusters;
	clusters = c;
	return c;
}

/* Record how far the slots of its disk have come. */
static void note_progress(struct cluster *c, uint64_t now_ms)
{
	c->noted_ms = now_ms;
	progress_note(session_folder, c->name, c->disk.image);
}

static void cluster_put(struct cluster *c)
{
	struct cluster **at = &clusters;

	if (c->sessions != 0)
		return;
	while (*at != c)
		at = &(*at)->next;
	*at = c->next;
	if (c->noted_ms != 0 && store_is_there(&c->disk))
		note_progress(c, c->noted_ms);
	store_unload(&c->disk);
	(void)pthread_cond_destroy(&c->wrote);
	(void)pthread_mutex_destroy(&c->lock);
	free(c);
}

/* in: all_lock is held. */
static struct session *session_add(const struct export_name *name, const char *peer)
{
	struct cluster *c = cluster_get(name->cluster);
	struct session *s = NULL;

	if (c == NULL)
		return NULL;
	if (c->sessions >= SESSIONS_OF_CLUSTER_MAX)
		log_error("cluster %s: more than %d connections: %s is refused", c->name,
			  SESSIONS_OF_CLUSTER_MAX, peer);
	else
		s = calloc(1, sizeof(*s));
	if (s != NULL && (name->role == EXPORT_INIT || name->role == EXPORT_INIT_FORCE)) {
		s->fresh = store_image_make();
		if (s->fresh == NULL) {
			free(s);
			s = NULL;
		}
	}
	if (s == NULL) {
		cluster_put(c);
		return NULL;
	}
	s->name = *name;
	s->cluster = c;
	s->since_s = (int64_t)time(NULL);
	(void)snprintf(s->peer, sizeof(s->peer), "%s", peer);
	lock(&c->lock);
	s->next = c->first;
	c->first = s;
	unlock(&c->lock);
	c->sessions++;
	session_count++;
	return s;
}

struct session *session_open(const char *text, const char *peer)
{
	struct export_name name;
	struct session *s = NULL;

	if (!exportname_parse(text, &name)) {
		log_error("%s: no name of an export, which begins with that of a cluster, up to "
			  "%d letters, digits, dots, underscores and dashes",
			  peer, NAME_SIZE - 1);
		return NULL;
	}
	lock(&all_lock);
	if (session_count >= SESSIONS_MAX)
		log_error("more than %d connections: %s is refused", SESSIONS_MAX, peer);
	else
		s = session_add(&name, peer);
	unlock(&all_lock);
	return s;
}

void session_close(struct session *s)
{
	struct cluster *c = s->cluster;
	struct session **at = &c->first;
	bool shown;

	lock(&all_lock);
	lock(&c->lock);
	while (*at != s)
		at = &(*at)->next;
	*at = s->next;
	shown = s->begun && !s->ended;
	unlock(&c->lock);
	c->sessions--;
	session_count--;
	cluster_put(c);
	if (shown)
		write_roster();
	unlock(&all_lock);
	store_image_free(s->fresh);
	free(s);
}

bool session_may_write(const struct session *s)
{
	return s->name.role != EXPORT_READ;
}

/* ---- the order of a node's sessions ---- */

/* in: the cluster's lock is held.
 * returns: false if this start of the node's daemon is older than the one that was
 * connected last. */
static bool start_is_new(struct cluster *c, const struct export_name *name)
{
	struct past *p = c->past;

	while (p < c->past + NODES_MAX - 1 && p->node_id != 0 && p->node_id != name->node_id)
		p++;
	if (p->node_id != name->node_id) {
		memset(p, 0, sizeof(*p));
		p->node_id = name->node_id;
		p->now = name->start;
	}
	if (p->now == name->start)
		return true;
	for (uint32_t i = 0; i < p->count && i < PAST_STARTS; i++) {
		if (p->before[i] == name->start)
			return false;
	}
	p->before[p->count++ % PAST_STARTS] = p->now;
	p->now = name->start;
	return true;
}

/* End the older sessions of this node. When this returns, none of their data is on its way to the
 * file, and none ever will be.
 * in: the cluster's lock is held. */
static void end_older(struct session *s)
{
	struct session *other = s->cluster->first;

	while (other != NULL) {
		if (other == s || !other->begun || other->name.role != EXPORT_NODE ||
		    other->name.node_id != s->name.node_id || (other->ended && !other->writing)) {
			other = other->next;
			continue;
		}
		other->ended = true;
		if (other->writing)
			(void)pthread_cond_wait(&s->cluster->wrote, &s->cluster->lock);
		other = s->cluster->first; /* it may be gone */
	}
}

/* in: the cluster's lock is held. */
static int begin(struct session *s)
{
	if (s->name.role == EXPORT_NODE && !start_is_new(s->cluster, &s->name)) {
		log_error("cluster %s: %s: an earlier start of the daemon of node %u than the one "
			  "that was connected last: refused; if it comes again, two machines have "
			  "this node id",
			  s->cluster->name, s->peer, s->name.node_id);
		s->ended = true;
		return ESHUTDOWN;
	}
	s->begun = true;
	if (s->name.role == EXPORT_NODE)
		end_older(s);
	return 0;
}

/* ---- blocks ---- */

/* A failed write may be in the file, or reach it later. So write the previous content once more
 * before anything else.
 * in: the cluster's lock is held. */
static int settle(struct cluster *c)
{
	while (c->doubt != 0) {
		uint32_t i = (uint32_t)__builtin_ctzll(c->doubt);
		uint64_t offset = HEADWIRE_SLOT_OFFSET + (uint64_t)i * 2 * HEADWIRE_BLOCK_SIZE;
		int error = store_write(&c->disk, c->disk.image + offset, 2 * HEADWIRE_BLOCK_SIZE,
					offset);

		if (error != 0)
			return error;
		c->doubt &= c->doubt - 1;
	}
	return 0;
}

/* The file was removed or replaced. If the new file is a disk at all, it is another disk.
 * in: the cluster's lock is held. */
static void reload(struct cluster *c)
{
	struct store_disk now;
	const char *why = NULL;

	log_error("cluster %s: the file %s.disk is gone: its disk is not used any more", c->name,
		  c->name);
	while (c->writing != 0)
		(void)pthread_cond_wait(&c->wrote, &c->lock);
	for (struct session *s = c->first; s != NULL; s = s->next)
		s->ended = true;
	c->doubt = 0;
	c->noted_ms = 0;
	if (store_load(session_folder, c->name, &now, &why) == 0) {
		store_unload(&c->disk);
		c->disk = now;
		return;
	}
	(void)close(c->disk.fd);
	c->disk.fd = -1;
	memset(c->disk.image, 0, HEADWIRE_DISK_SIZE);
}

/* Check the session and the disk before each request. in: the cluster's lock is held. */
static int enter(struct session *s)
{
	struct cluster *c = s->cluster;
	int error = 0;

	if (!s->ended && c->disk.fd >= 0 && !store_is_there(&c->disk))
		reload(c);
	if (s->ended)
		return ESHUTDOWN;
	if (!s->begun)
		error = begin(s);
	if (error == 0 && c->doubt != 0)
		error = settle(c);
	return error;
}

static bool within(uint32_t size, uint64_t offset)
{
	return offset <= HEADWIRE_DISK_SIZE && size <= HEADWIRE_DISK_SIZE - offset;
}

/* The list of connected clients changes with the first request of a session. */
static void show(bool begun, const struct session *s)
{
	if (begun == s->begun)
		return;
	lock(&all_lock);
	write_roster();
	unlock(&all_lock);
}

int session_read(struct session *s, uint8_t *out, uint32_t size, uint64_t offset)
{
	struct cluster *c = s->cluster;
	bool begun = s->begun;
	int error;

	if (!within(size, offset))
		return EINVAL;
	if (s->fresh != NULL) {
		memcpy(out, s->fresh + offset, size);
		return 0;
	}
	lock(&c->lock);
	error = enter(s);
	if (error == 0)
		memcpy(out, c->disk.image + offset, size);
	unlock(&c->lock);
	show(begun, s);
	return error;
}

/* A client repeats a refused request, so log only a new reason.
 * returns: the errno for the client. */
static int refuse(struct session *s, enum judge_verdict verdict)
{
	if (s->reported != verdict)
		log_error("cluster %s: a block from %s is refused: %s", s->cluster->name, s->peer,
			  judge_text(verdict));
	s->reported = verdict;
	return verdict == JUDGE_READER || verdict == JUDGE_HEADER ? EPERM : EINVAL;
}

/* in: size and offset, within the disk.  returns: the slots of these blocks. */
static uint64_t slots_of(uint32_t size, uint64_t offset)
{
	uint64_t slots = 0;

	for (uint64_t at = offset; at < offset + size; at += HEADWIRE_BLOCK_SIZE) {
		if (at >= HEADWIRE_SLOT_OFFSET)
			slots |= (uint64_t)1
				 << (at - HEADWIRE_SLOT_OFFSET) / (2 * HEADWIRE_BLOCK_SIZE);
	}
	return slots;
}

/* in: the cluster's lock is held; s has written. */
static void after_write(const struct session *s)
{
	uint64_t now_ms = clock_now_ms();

	/* A repaired slot may have a lower sequence than before. */
	if (s->cluster->noted_ms == 0 || now_ms >= s->cluster->noted_ms + NOTE_MS ||
	    s->name.role == EXPORT_REPAIR)
		note_progress(s->cluster, now_ms);
}

/* in: the cluster's lock is held; it is released while the file is written. */
static int write_blocks(struct session *s, const uint8_t *data, uint32_t size, uint64_t offset)
{
	struct cluster *c = s->cluster;
	uint64_t slots = slots_of(size, offset);
	enum judge_verdict verdict;
	int error;

	while ((c->writing & slots) != 0)
		(void)pthread_cond_wait(&c->wrote, &c->lock);
	if (s->ended)
		return ESHUTDOWN;
	verdict = judge_write(c->disk.image, &s->name, data, size, offset);
	if (verdict != JUDGE_TAKEN)
		return refuse(s, verdict);
	s->reported = JUDGE_TAKEN;
	c->writing |= slots;
	s->writing = true;
	unlock(&c->lock);
	error = store_write(&c->disk, data, size, offset);
	lock(&c->lock);
	s->writing = false;
	c->writing &= ~slots;
	if (error == 0) {
		memcpy(c->disk.image + offset, data, size);
		after_write(s);
	} else {
		c->doubt |= slots;
	}
	CHECK(pthread_cond_broadcast(&c->wrote) == 0);
	return error;
}

/* ---- disk init ---- */

/* The new disk is complete: it replaces the present one as a whole. in: both locks are held. */
static int make_disk(struct session *s)
{
	struct cluster *c = s->cluster;
	struct store_disk now;
	enum judge_verdict verdict;
	int error = enter(s);

	if (error != 0)
		return error;
	if (c->disk.fd >= 0 && s->name.role != EXPORT_INIT_FORCE)
		return refuse(s, JUDGE_HEADER);
	verdict = judge_fresh(s->fresh, c->disk.image);
	if (verdict != JUDGE_TAKEN)
		return refuse(s, verdict);
	while (c->writing != 0)
		(void)pthread_cond_wait(&c->wrote, &c->lock);
	error = store_create(session_folder, c->name, s->fresh, session_clusters_max, &now);
	if (error == EDQUOT)
		log_error("cluster %s: no disk is made: as many clusters as allowed, %u, have one",
			  c->name, session_clusters_max);
	if (error != 0)
		return error;
	store_unload(&c->disk);
	c->disk = now;
	c->doubt = 0;
	c->noted_ms = 0;
	for (struct session *other = c->first; other != NULL; other = other->next)
		other->ended = other != s;
	s->fresh = NULL;
	s->name.role = EXPORT_READ;
	log_info("cluster %s: a new quorum disk, made from %s", c->name, s->peer);
	return 0;
}

static int write_fresh(struct session *s, const uint8_t *data, uint32_t size, uint64_t offset)
{
	int error;

	memcpy(s->fresh + offset, data, size);
	if (!judge_complete(s->fresh))
		return 0;
	lock(&all_lock);
	lock(&s->cluster->lock);
	error = make_disk(s);
	unlock(&s->cluster->lock);
	unlock(&all_lock);
	return error;
}

int session_write(struct session *s, const uint8_t *data, uint32_t size, uint64_t offset)
{
	struct cluster *c = s->cluster;
	bool begun = s->begun;
	int error;

	if (!within(size, offset))
		return EINVAL;
	if (s->fresh != NULL)
		return write_fresh(s, data, size, offset);
	lock(&c->lock);
	error = enter(s);
	if (error == 0)
		error = write_blocks(s, data, size, offset);
	unlock(&c->lock);
	if (error != 0 && error != EINVAL && error != EPERM && error != ESHUTDOWN)
		log_error("cluster %s: its disk cannot be written: %s", c->name, strerror(error));
	show(begun, s);
	return error;
}
