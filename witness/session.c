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
#include "witness/journal.h"
#include "witness/log.h"
#include "witness/progress.h"
#include "witness/session_list.h"
#include "witness/statedir.h"

enum {
	PAST_STARTS = 8,
	SAVE_MS = 10000, /* how often the progress of the slots is recorded */
};

struct cluster;

struct session {
	struct session *next; /* of the same cluster */
	struct cluster *cluster;
	struct export_name name;
	char peer[SESSION_PEER_SIZE];
	char key_name[SESSION_KEY_NAME_SIZE];
	int64_t since_s;
	uint64_t last_ms;
	bool begun; /* it has requested a block */
	bool ended;
	bool writing;
	enum write_verdict reported; /* the last refusal that was logged */
	uint8_t *new_image;	     /* the image from disk init, until the disk is complete */
};

/* The start ids of a node's daemon: the current one, and earlier ones that are now refused. */
struct start_history {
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
	pthread_mutex_t lock; /* protects the fields below and the sessions */
	pthread_cond_t wrote;
	struct session *first;
	struct statedir_disk disk;
	uint64_t writing;   /* slots that are being written to the file */
	uint64_t uncertain; /* slots whose content is unknown after a failed write */
	uint64_t saved_ms;  /* last save of the progress; 0: none since loading */
	struct start_history start_history[NODES_MAX];
};

/* Take this lock before a cluster's lock. */
static pthread_mutex_t all_lock = PTHREAD_MUTEX_INITIALIZER;
static struct cluster *clusters;
static uint32_t session_count;
static int session_dir = -1;
static uint32_t session_clusters_max;

int session_init(int dir, uint32_t clusters_max)
{
	session_dir = dir;
	session_clusters_max = clusters_max;
	return journal_open(dir);
}

int session_start(void)
{
	return 0;
}

void session_stop(void)
{
}

static void lock(pthread_mutex_t *m)
{
	CHECK(pthread_mutex_lock(m) == 0);
}

static void unlock(pthread_mutex_t *m)
{
	CHECK(pthread_mutex_unlock(m) == 0);
}

/* ---- opening and closing sessions ---- */

/* in: all_lock is held. */
static void write_session_list(void)
{
	struct session_list r;

	session_list_begin(&r, session_dir);
	for (struct cluster *c = clusters; c != NULL; c = c->next) {
		lock(&c->lock);
		for (const struct session *s = c->first; s != NULL; s = s->next) {
			if (s->begun && !s->ended)
				session_list_add(&r, &s->name, s->peer, s->since_s);
		}
		unlock(&c->lock);
	}
	session_list_end(&r);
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
	error = c == NULL ? ENOMEM : statedir_load(session_dir, name, &c->disk, &why);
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

static void save_progress(struct cluster *c, uint64_t now_ms)
{
	c->saved_ms = now_ms;
	progress_save(session_dir, c->name, c->disk.image);
}

static void cluster_put(struct cluster *c)
{
	struct cluster **at = &clusters;

	if (c->sessions != 0)
		return;
	while (*at != c)
		at = &(*at)->next;
	*at = c->next;
	if (c->saved_ms != 0 && statedir_is_linked(&c->disk))
		save_progress(c, c->saved_ms);
	statedir_unload(&c->disk);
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
		s->new_image = statedir_image_make();
		if (s->new_image == NULL) {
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

struct session *session_open(const char *text, const char *peer, const char *key_name,
			     char refusal[SESSION_REFUSAL_SIZE])
{
	struct export_name name;
	struct session *s = NULL;

	(void)snprintf(refusal, SESSION_REFUSAL_SIZE, "refused: see the log of the witness");
	if (!exportname_parse(text, &name)) {
		log_error("%s: invalid export name: it must begin with a cluster name of up to %d "
			  "letters, digits, dots, underscores and dashes",
			  peer, NAME_SIZE - 1);
		return NULL;
	}
	lock(&all_lock);
	if (session_count >= SESSIONS_MAX)
		log_error("more than %d connections: %s is refused", SESSIONS_MAX, peer);
	else
		s = session_add(&name, peer);
	if (s != NULL)
		(void)snprintf(s->key_name, sizeof(s->key_name), "%s", key_name);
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
		write_session_list();
	unlock(&all_lock);
	statedir_image_free(s->new_image);
	free(s);
}

void session_walk(session_see *see, void *context)
{
	lock(&all_lock);
	for (struct cluster *c = clusters; c != NULL; c = c->next) {
		lock(&c->lock);
		for (const struct session *s = c->first; s != NULL; s = s->next) {
			struct session_info info = { &s->name, s->peer, s->key_name, s->since_s,
						     clock_now_ms() - s->last_ms };

			if (s->begun && !s->ended)
				see(context, &info);
		}
		unlock(&c->lock);
	}
	unlock(&all_lock);
}

void session_load(struct session_load *load)
{
	lock(&all_lock);
	*load = (struct session_load){ session_count, SESSIONS_MAX, 0, session_clusters_max, NULL };
	for (const struct cluster *c = clusters; c != NULL; c = c->next)
		load->clusters_served++;
	unlock(&all_lock);
}

const struct export_name *session_name(const struct session *s)
{
	return &s->name;
}

bool session_may_write(const struct session *s)
{
	return s->name.role != EXPORT_READ;
}

/* ---- the order of a node's sessions ---- */

/* in: the cluster's lock is held.
 * returns: false if a later start of this node's daemon has already connected. */
static bool start_is_new(struct cluster *c, const struct export_name *name)
{
	struct start_history *p = c->start_history;

	while (p < c->start_history + NODES_MAX - 1 && p->node_id != 0 &&
	       p->node_id != name->node_id)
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

/* End the older sessions of this node. When this returns, none of their writes is in progress, and
 * they cannot start another one.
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
		other = s->cluster->first; /* start over: the list may have changed */
	}
}

/* in: the cluster's lock is held. */
static int session_begin(struct session *s)
{
	if (s->name.role == EXPORT_NODE && !start_is_new(s->cluster, &s->name)) {
		log_error("cluster %s: %s is refused because a newer qarbd of node %u has "
			  "connected; if this repeats, two machines use this node id",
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

/* A failed write may have reached the file, or may still do so. So restore the previous content
 * before serving any other request.
 * in: the cluster's lock is held. */
static int rewrite_uncertain_slots(struct cluster *c)
{
	while (c->uncertain != 0) {
		uint32_t i = (uint32_t)__builtin_ctzll(c->uncertain);
		uint64_t offset = HEADWIRE_SLOT_OFFSET + (uint64_t)i * 2 * HEADWIRE_BLOCK_SIZE;
		int error = statedir_write(c->disk.fd, c->disk.image + offset,
					   2 * HEADWIRE_BLOCK_SIZE, offset);

		if (error != 0)
			return error;
		c->uncertain &= c->uncertain - 1;
	}
	return 0;
}

/* The file was removed or replaced. End all sessions, because a new file is never the same disk.
 * in: the cluster's lock is held. */
static void reload_disk(struct cluster *c)
{
	struct statedir_disk now;
	const char *why = NULL;

	log_error(
		"cluster %s: the file %s.disk was removed or replaced: the disk is no longer used",
		c->name, c->name);
	while (c->writing != 0)
		(void)pthread_cond_wait(&c->wrote, &c->lock);
	for (struct session *s = c->first; s != NULL; s = s->next)
		s->ended = true;
	c->uncertain = 0;
	c->saved_ms = 0;
	if (statedir_load(session_dir, c->name, &now, &why) == 0) {
		statedir_unload(&c->disk);
		c->disk = now;
		return;
	}
	(void)close(c->disk.fd);
	c->disk.fd = -1;
	memset(c->disk.image, 0, HEADWIRE_DISK_SIZE);
}

/* Check the session and the disk before each request. in: the cluster's lock is held. */
static int prepare_request(struct session *s)
{
	struct cluster *c = s->cluster;
	int error = 0;

	s->last_ms = clock_now_ms();
	if (!s->ended && c->disk.fd >= 0 && !statedir_is_linked(&c->disk))
		reload_disk(c);
	if (s->ended)
		return ESHUTDOWN;
	if (!s->begun)
		error = session_begin(s);
	if (error == 0 && c->uncertain != 0)
		error = rewrite_uncertain_slots(c);
	return error;
}

static bool is_within_disk(uint32_t size, uint64_t offset)
{
	return offset <= HEADWIRE_DISK_SIZE && size <= HEADWIRE_DISK_SIZE - offset;
}

/* A session is added to the list of connected clients at its first request. */
static void list_if_begun(bool begun, const struct session *s)
{
	if (begun == s->begun)
		return;
	lock(&all_lock);
	write_session_list();
	unlock(&all_lock);
}

int session_read(struct session *s, uint8_t *out, uint32_t size, uint64_t offset)
{
	struct cluster *c = s->cluster;
	bool begun = s->begun;
	int error;

	if (!is_within_disk(size, offset))
		return EINVAL;
	if (s->new_image != NULL) {
		memcpy(out, s->new_image + offset, size);
		return 0;
	}
	lock(&c->lock);
	error = prepare_request(s);
	if (error == 0)
		memcpy(out, c->disk.image + offset, size);
	unlock(&c->lock);
	list_if_begun(begun, s);
	return error;
}

/* A client repeats a refused request, so log only a new reason.
 * returns: the errno for the client. */
static int refuse_write(struct session *s, enum write_verdict verdict)
{
	if (s->reported != verdict)
		log_error("cluster %s: a block from %s is refused: %s", s->cluster->name, s->peer,
			  write_check_text(verdict));
	s->reported = verdict;
	return verdict == WRITE_READ_ONLY || verdict == WRITE_HEADER ? EPERM : EINVAL;
}

/* in: size and offset, within the disk. returns: the set of slots in this range. */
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

/* Record the slots' sequences if that is due. in: the cluster's lock is held. */
static void after_write(const struct session *s)
{
	uint64_t now_ms = clock_now_ms();

	/* A repaired slot may have a lower sequence than before. */
	if (s->cluster->saved_ms == 0 || now_ms >= s->cluster->saved_ms + SAVE_MS ||
	    s->name.role == EXPORT_REPAIR)
		save_progress(s->cluster, now_ms);
}

/* in: the cluster's lock is held; it is released while the file is written. */
static int write_blocks(struct session *s, const uint8_t *data, uint32_t size, uint64_t offset)
{
	struct cluster *c = s->cluster;
	uint64_t slots = slots_of(size, offset);
	enum write_verdict verdict;
	int error;

	while ((c->writing & slots) != 0)
		(void)pthread_cond_wait(&c->wrote, &c->lock);
	if (s->ended)
		return ESHUTDOWN;
	verdict = write_check(c->disk.image, &s->name, data, size, offset);
	if (!write_check_accepts(verdict))
		return refuse_write(s, verdict);
	s->reported = WRITE_ACCEPTED;
	if (verdict == WRITE_REPEAT)
		return 0;
	c->writing |= slots;
	s->writing = true;
	unlock(&c->lock);
	error = statedir_write(c->disk.fd, data, size, offset);
	lock(&c->lock);
	s->writing = false;
	c->writing &= ~slots;
	if (error == 0) {
		memcpy(c->disk.image + offset, data, size);
		after_write(s);
	} else {
		c->uncertain |= slots;
	}
	CHECK(pthread_cond_broadcast(&c->wrote) == 0);
	return error;
}

/* ---- disk init ---- */

/* Replace the present disk with the completed new image. in: both locks are held. */
static int make_disk(struct session *s)
{
	struct cluster *c = s->cluster;
	struct statedir_disk now;
	enum write_verdict verdict;
	int error = prepare_request(s);

	if (error != 0)
		return error;
	if (c->disk.fd >= 0 && s->name.role != EXPORT_INIT_FORCE)
		return refuse_write(s, WRITE_HEADER);
	verdict = write_check_new_disk(s->new_image, c->disk.image);
	if (verdict != WRITE_ACCEPTED)
		return refuse_write(s, verdict);
	while (c->writing != 0)
		(void)pthread_cond_wait(&c->wrote, &c->lock);
	error = statedir_create(session_dir, c->name, s->new_image, session_clusters_max, &now);
	if (error == EDQUOT)
		log_error("cluster %s: cannot create a disk: the limit of %u clusters is reached",
			  c->name, session_clusters_max);
	if (error != 0)
		return error;
	statedir_unload(&c->disk);
	c->disk = now;
	c->uncertain = 0;
	c->saved_ms = 0;
	for (struct session *other = c->first; other != NULL; other = other->next)
		other->ended = other != s;
	s->new_image = NULL;
	s->name.role = EXPORT_READ;
	log_info("cluster %s: new quorum disk created by %s", c->name, s->peer);
	return 0;
}

static int write_new_image(struct session *s, const uint8_t *data, uint32_t size, uint64_t offset)
{
	int error;

	memcpy(s->new_image + offset, data, size);
	if (!write_check_complete(s->new_image))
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

	if (!is_within_disk(size, offset))
		return EINVAL;
	if (s->new_image != NULL)
		return write_new_image(s, data, size, offset);
	lock(&c->lock);
	error = prepare_request(s);
	if (error == 0)
		error = write_blocks(s, data, size, offset);
	unlock(&c->lock);
	if (error != 0 && error != EINVAL && error != EPERM && error != ESHUTDOWN)
		log_error("cluster %s: its disk cannot be written: %s", c->name, strerror(error));
	list_if_begun(begun, s);
	return error;
}
