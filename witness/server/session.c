/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "witness/server/session.h"

#include <errno.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include "base/util.h"
#include "sys/clock.h"
#include "witness/storage/clusters.h"
#include "witness/log.h"
#include "witness/server/refusals.h"

enum {
	WAIT_MS = 20, /* between checks of a condition that depends on the time */
	/* A node is still sending until it was silent for this many of its intervals. */
	SENDING_INTERVALS = 3,
	SENDING_MIN_MS = 300,
	SENDING_MAX_MS = 30000,
	/* The last write and read of a dead daemon may still be on their way. */
	REQUESTS_OF_LIVING = 4,
	DUPLICATES_MAX = 256,
};

/* A start of a daemon that found its node id in use. */
struct duplicate {
	struct export_name name;
	char owner[SESSION_PEER_SIZE];
};

/* No other lock is taken while this one is held. */
static pthread_mutex_t duplicates_lock = PTHREAD_MUTEX_INITIALIZER;
static struct duplicate duplicates[DUPLICATES_MAX];
static uint32_t duplicate_count;

/* Disks are created one at a time, so that the limit holds. Take this before a cluster's lock. */
static pthread_mutex_t create_lock = PTHREAD_MUTEX_INITIALIZER;

/* ---- opening and closing sessions ---- */

/* returns: false, for the caller to return. */
[[gnu::format(printf, 2, 3)]]
static bool refuse(struct session *s, const char *format, ...)
{
	va_list ap;

	va_start(ap, format);
	(void)vsnprintf(s->refusal, sizeof(s->refusal), format, ap);
	va_end(ap);
	refusals_add(LOG_ERR, s->who, s->refusal);
	return false;
}

static bool refuse_duplicate(struct session *s, const char *owner)
{
	return refuse(s,
		      "refused until restart: node %u of another cluster, or a clone of this node, "
		      "uses the disk '%s' from %s; each cluster needs its own name or export",
		      s->name.node_id, s->name.cluster, owner);
}

static bool admit_node(struct session *s)
{
	char owner[SESSION_PEER_SIZE] = "";

	(void)pthread_mutex_lock(&duplicates_lock);
	for (uint32_t i = 0; i < min_u32(duplicate_count, DUPLICATES_MAX); i++) {
		const struct export_name *d = &duplicates[i].name;

		if (d->start == s->name.start && d->node_id == s->name.node_id &&
		    strcmp(d->cluster, s->name.cluster) == 0)
			memcpy(owner, duplicates[i].owner, sizeof(owner));
	}
	(void)pthread_mutex_unlock(&duplicates_lock);
	return owner[0] == 0 || refuse_duplicate(s, owner);
}

/* A cluster that has a disk may always replace it. */
static bool admit_init(struct session *s)
{
	const char *overloaded = clusters_overloaded();
	bool first = !statedir_has(clusters.dir, s->name.cluster);

	if (first && overloaded != nullptr)
		return refuse(s, "refused: the witness is overloaded and takes no new cluster: %s",
			      overloaded);
	if (first &&
	    statedir_check_room(clusters.dir, s->name.cluster, clusters.disks_max) == EDQUOT)
		return refuse(s,
			      "refused: the witness takes no new cluster, because it has "
			      "reached its limit of %u (see --clusters in qarb-witness(8))",
			      clusters.disks_max);
	if (first &&
	    statedir_check_room(clusters.dir, s->name.cluster, clusters_pairs_max()) == EDQUOT)
		return refuse(s,
			      "refused: the witness takes no new cluster, because it has "
			      "connections for only %u pairs (see CONNECTIONS in qarb-witness(8))",
			      clusters_pairs_max());
	return true;
}

/* in: the cluster's lock is held. */
static int load_disk(struct store *store)
{
	int error = store_load(store);

	if (store->unused != nullptr)
		log_rarely(LOG_ERR, "cluster %s: the file %s.disk is not used: %s", store->name,
			   store->name, store->unused);
	return error;
}

/* in: the cluster's lock is held, here and in check_file(). */
static void end_all(struct cluster *c, const struct session *except)
{
	for (struct session *s = c->first; s != nullptr; s = s->next)
		s->ended = s->ended || s != except;
	while (c->store.busy != 0)
		store_wait(&c->store, WAIT_MS);
}

/* A file that was removed or replaced is never the same disk again. */
static void check_file(struct cluster *c)
{
	struct store *store = &c->store;

	if (store->disk.fd < 0 || statedir_is_linked(&store->disk))
		return;
	log_error(
		"cluster %s: the file %s.disk was removed or replaced: the disk is no longer used",
		store->name, store->name);
	do
		end_all(c, nullptr);
	while (c->first != nullptr && !c->first->ended);
	(void)load_disk(store);
}

static bool is_storage_failure(int error)
{
	return error == EIO || error == EROFS;
}

static bool refuse_unused(struct session *s, const char *why)
{
	return refuse(s, "refused: the file %s" EXPORT_DISK_UNUSED "%s", s->cluster->store.name,
		      why);
}

/* in: the cluster's lock is held. */
static bool join_cluster(struct session *s)
{
	struct store *store = &s->cluster->store;
	int error = 0;

	check_file(s->cluster);
	s->next = s->cluster->first;
	s->cluster->first = s;
	s->cluster->votes_stale = true;
	if (store->disk.image == nullptr) {
		error = load_disk(store);
		if (error == 0)
			votes_read(store->disk.image, store->uuid, &s->cluster->votes, nullptr);
	}
	if (is_storage_failure(error) && s->name.role == EXPORT_RENEW)
		return true;
	if (is_storage_failure(error) && s->name.role == EXPORT_NODE)
		return refuse_unused(s, strerror(error));
	if (error != 0)
		return refuse(s, "refused: the witness cannot read this disk: %s", strerror(error));
	/* qarbctl sees an empty disk instead, so that it can create a new one. */
	if (s->name.role == EXPORT_NODE && store->unused != nullptr)
		return refuse_unused(s, store->unused);
	return true;
}

void session_init(struct session *s, const char *peer, const char *export)
{
	*s = (struct session){ .peer = peer, .fd = -1 };
	if (!exportname_parse(export, &s->name))
		(void)snprintf(s->who, sizeof(s->who), "%s", peer);
	else if (s->name.role == EXPORT_NODE)
		(void)snprintf(s->who, sizeof(s->who), "cluster %s, node %u at %s", s->name.cluster,
			       s->name.node_id, peer);
	else
		(void)snprintf(s->who, sizeof(s->who), "cluster %s, %s at %s", s->name.cluster,
			       s->name.role == EXPORT_RENEW ? "qarbd" : "qarbctl", peer);
}

bool session_open(struct session *s)
{
	bool init = s->name.role == EXPORT_INIT || s->name.role == EXPORT_INIT_FORCE ||
		    s->name.role == EXPORT_RENEW;
	const char *why;
	bool good;

	if (s->name.cluster[0] == 0)
		return refuse(s,
			      "refused: the export must be a cluster name of up to %d letters, "
			      "digits, dots, underscores and dashes",
			      NAME_SIZE - 1);
	if ((s->name.role == EXPORT_NODE && !admit_node(s)) || (init && !admit_init(s)))
		return false;
	s->cluster = clusters_get(s->name.cluster, s->name.role == EXPORT_NODE, &why);
	if (s->cluster == nullptr)
		return refuse(s, "refused: %s", why);
	(void)pthread_mutex_lock(&s->cluster->store.lock);
	good = join_cluster(s);
	(void)pthread_mutex_unlock(&s->cluster->store.lock);
	if (good && init && (s->new_image = statedir_image_make()) == nullptr)
		good = refuse(s, "refused: the witness is out of memory");
	if (!good)
		session_close(s);
	return good;
}

void session_close(struct session *s)
{
	struct cluster *c = s->cluster;
	struct session **at = &c->first;

	(void)pthread_mutex_lock(&c->store.lock);
	while (*at != s)
		at = &(*at)->next;
	*at = s->next;
	(void)pthread_cond_broadcast(&c->store.changed);
	(void)pthread_mutex_unlock(&c->store.lock);
	clusters_put(c);
	s->cluster = nullptr;
	statedir_image_free(s->new_image);
	statedir_image_free(s->mirror);
}

/* ---- the order of a node's sessions; the cluster's lock is held ---- */

static bool is_over(const struct session *s)
{
	return s->ended || clusters.stopping;
}

static bool is_same_node(const struct session *s, const struct session *other)
{
	return other != s && other->name.role == EXPORT_NODE &&
	       other->name.node_id == s->name.node_id;
}

static void set_keepalive(struct session *s, enum keepalive how)
{
	if (s->keepalive != how)
		(void)keepalive_set(s->fd, how);
	s->keepalive = how;
}

/* returns: the session in which another start of this node still sends blocks, or nullptr. */
static struct session *find_sender(const struct session *s)
{
	for (struct session *other = s->cluster->first; other != nullptr; other = other->next) {
		if (is_same_node(s, other) && other->name.start != s->name.start && !other->ended &&
		    other->wrote &&
		    clock_now_ms() < other->last_ms + other->sending_ms + other->rest_ms)
			return other;
	}
	return nullptr;
}

static void end_as_duplicate(struct session *s, const struct session *owner)
{
	struct duplicate *d;

	(void)pthread_mutex_lock(&duplicates_lock);
	d = &duplicates[duplicate_count++ % DUPLICATES_MAX];
	d->name = s->name;
	(void)snprintf(d->owner, sizeof(d->owner), "%s", owner->peer);
	(void)pthread_mutex_unlock(&duplicates_lock);
	(void)refuse_duplicate(s, owner->peer);
	s->ended = true;
}

/* A daemon whose request waits connects again and again. During a long rest, those connections
 * would use up the cluster's share. So the newest one goes on with the wait, and the others end. */
static void take_over_wait(struct session *s)
{
	for (struct session *older = s->next; older != nullptr; older = older->next) {
		if (is_same_node(s, older) && older->name.start == s->name.start && older->waits &&
		    !older->ended) {
			s->sender_start = older->sender_start;
			s->sender_requests = older->sender_requests;
			older->ended = true;
		}
	}
}

/* A connection of a daemon that has died may look open for a while. So wait until the sender has
 * either fallen silent or proved that it is alive. The silence of a node that may rest says
 * nothing, so TCP must show whether its connection is dead. */
static void wait_for_sender(struct session *s)
{
	struct session *sender;

	s->sender_start = s->name.start;
	take_over_wait(s);
	s->waits = true;
	while (!is_over(s) && (sender = find_sender(s)) != nullptr) {
		if (sender->name.start != s->sender_start) {
			s->sender_start = sender->name.start;
			s->sender_requests = sender->requests;
		}
		if (sender->requests >= s->sender_requests + REQUESTS_OF_LIVING) {
			end_as_duplicate(s, sender);
			break;
		}
		if (sender->rest_ms != 0)
			set_keepalive(sender, KEEPALIVE_NOW);
		store_wait(&s->cluster->store, WAIT_MS);
	}
	s->waits = false;
}

/* End the node's sessions that have begun, and those that were opened before this one.
 * returns: whether a write of one of them is still in progress. */
static bool end_others(struct session *s)
{
	bool older = false;
	bool writing = false;

	for (struct session *other = s->cluster->first; other != nullptr; other = other->next) {
		older = older || other == s;
		if (!is_same_node(s, other) || (!older && !other->begun))
			continue;
		if (other->name.start == s->name.start && other->wrote && !s->wrote) {
			s->wrote = true;
			s->requests = other->requests;
			s->sending_ms = other->sending_ms;
			s->rest_ms = other->rest_ms;
		}
		other->ended = true;
		writing = writing || other->writing;
	}
	return writing;
}

static void begin(struct session *s)
{
	if (s->name.role == EXPORT_NODE)
		wait_for_sender(s);
	s->begun = !is_over(s);
	while (s->name.role == EXPORT_NODE && !is_over(s) && end_others(s))
		store_wait(&s->cluster->store, WAIT_MS);
}

/* ---- blocks; the cluster's lock is held ---- */

/* A node reads the header to see whether this is its disk at all. That must not disturb anybody. */
static int prepare_request(struct session *s, bool header_only)
{
	s->last_ms = clock_now_ms();
	s->requests++;
	if (!is_over(s))
		check_file(s->cluster);
	if (!is_over(s) && !s->begun && !header_only)
		begin(s);
	return is_over(s) || s->cluster->store.disk.image == nullptr ? ESHUTDOWN : 0;
}

static bool is_valid_request(const struct session *s, uint32_t size, uint64_t offset)
{
	return s->cluster != nullptr && offset <= HEADWIRE_DISK_SIZE &&
	       size <= HEADWIRE_DISK_SIZE - offset;
}

/* NBD has few error codes, and EPERM and EINVAL mean that a block was refused.
 * returns: 0, or the errno for the client. */
static int report_storage_error(const struct session *s, int error)
{
	if (error == 0)
		return 0;
	log_rarely(LOG_ERR, "%s: its disk cannot be written: %s", s->who, strerror(error));
	return error == ENOSPC || error == EDQUOT ? ENOSPC : EIO;
}

/* Only nodes draw conclusions from what they have read before a crash of the witness. */
static int recover_slots(struct session *s, uint64_t slots)
{
	struct store *store = &s->cluster->store;
	int error = 0;

	while (!is_over(s) && s->name.role == EXPORT_NODE &&
	       (error = store_recover(store, slots, clock_now_ms() - clusters.start_ms)) == EAGAIN)
		store_wait(store, WAIT_MS);
	return is_over(s) ? ESHUTDOWN : report_storage_error(s, error);
}

int session_read(struct session *s, uint8_t *out, uint32_t size, uint64_t offset)
{
	uint64_t slots = store_slots_of(size, offset);
	int error;

	if (!is_valid_request(s, size, offset))
		return EINVAL;
	if (s->new_image != nullptr) {
		memcpy(out, s->new_image + offset, size);
		return 0;
	}
	(void)pthread_mutex_lock(&s->cluster->store.lock);
	error = prepare_request(s, slots == 0);
	if (error == 0)
		error = recover_slots(s, slots);
	if (error == 0)
		memcpy(out, s->cluster->store.disk.image + offset, size);
	(void)pthread_mutex_unlock(&s->cluster->store.lock);
	return error;
}

/* returns: the errno for the client. */
static int refuse_write(const struct session *s, enum write_verdict verdict)
{
	log_rarely(LOG_ERR, "%s: a block is refused: %s", s->who, write_check_text(verdict));
	return verdict == WRITE_READ_ONLY || verdict == WRITE_HEADER ? EPERM : EINVAL;
}

static int write_blocks(struct session *s, const uint8_t *data, uint32_t size, uint64_t offset)
{
	struct store *store = &s->cluster->store;
	uint64_t slots = store_slots_of(size, offset);
	enum write_verdict verdict;
	int error;

	while (!is_over(s) && (store->busy & slots) != 0)
		store_wait(store, WAIT_MS);
	if (is_over(s))
		return ESHUTDOWN;
	verdict = write_check(store->disk.image, &s->name, data, size, offset);
	if (!write_check_accepts(verdict))
		return refuse_write(s, verdict);
	s->wrote = true;
	s->sending_ms = max_u32(s->sending_ms, SENDING_MIN_MS);
	s->writing = true;
	/* qarbctl writes an unchanged block to measure how long a flush takes. */
	error = store_write(store, verdict, s->name.role != EXPORT_NODE, data, size, offset);
	s->writing = false;
	if (verdict == WRITE_ACCEPTED)
		s->cluster->votes_stale = true;
	s->last_ms = clock_now_ms();
	if (slots != 0) {
		const struct rest_times *times = &store->slot[slot_first(slots)].times;
		uint64_t interval_ms = times->interval_ms;

		s->sending_ms = (uint32_t)min_u64(
			max_u64(SENDING_INTERVALS * interval_ms, SENDING_MIN_MS), SENDING_MAX_MS);
		s->lapse_ms = times->lapse_ms;
		s->rest_ms = s->name.role == EXPORT_NODE ? times->rest_ms : 0;
		set_keepalive(s, s->rest_ms != 0 ? KEEPALIVE_RARE : KEEPALIVE_USUAL);
	}
	return report_storage_error(s, error);
}

/* Replace the present disk with the completed new image. */
static int make_disk(struct session *s)
{
	struct store *store = &s->cluster->store;
	enum write_verdict verdict;
	int error = prepare_request(s, false);

	if (error != 0)
		return error;
	if ((store->disk.fd >= 0 || store->in_memory) && s->name.role != EXPORT_INIT_FORCE)
		return refuse_write(s, WRITE_HEADER);
	verdict = write_check_new_disk(s->new_image, store->disk.image);
	if (verdict != WRITE_ACCEPTED)
		return refuse_write(s, verdict);
	while (store->busy != 0)
		store_wait(store, WAIT_MS);
	if (is_over(s))
		return ESHUTDOWN;
	error = statedir_check_room(clusters.dir, store->name, clusters.disks_max);
	if (error == 0)
		error = store_replace(store, s->new_image);
	if (error != 0)
		return report_storage_error(s, error);
	end_all(s->cluster, s);
	s->new_image = nullptr;
	s->cluster->votes_stale = true;
	log_info("cluster %s: new quorum disk created by %s", store->name, s->peer);
	return 0;
}

/* A renewed disk stays in memory until it can be saved. The witness must never go on from memory
 * with the old disk. It could not write down that it has, and a restart would bring back an old
 * state that looks valid. */
static int renew_disk(struct session *s)
{
	static const uint8_t no_disk[HEADWIRE_SLOT_OFFSET];
	struct store *store = &s->cluster->store;
	enum write_verdict verdict;

	while (!is_over(s) && store->busy != 0)
		store_wait(store, WAIT_MS);
	if (is_over(s))
		return ESHUTDOWN;
	verdict = write_check_renewal(s->new_image,
				      store->disk.image != nullptr ? store->disk.image : no_disk);
	if (verdict != WRITE_ACCEPTED)
		return refuse_write(s, verdict);
	if (!clusters_have_room(s->cluster))
		return report_storage_error(s, EDQUOT);
	store_keep_in_memory(store, s->new_image);
	end_all(s->cluster, nullptr);
	s->new_image = nullptr;
	s->cluster->votes_stale = true;
	log_line(LOG_NOTICE, "cluster %s: the nodes have renewed its disk, from %s", store->name,
		 s->peer);
	clusters_save(s->cluster);
	return 0;
}

static int write_new_image(struct session *s, const uint8_t *data, uint32_t size, uint64_t offset)
{
	struct disk_header h;
	int error;

	memcpy(s->new_image + offset, data, size);
	/* The image is complete when both copies of its header are valid. */
	if (headwire_choose(s->new_image, &h) != RC_OK)
		return 0;
	(void)pthread_mutex_lock(&create_lock);
	(void)pthread_mutex_lock(&s->cluster->store.lock);
	error = s->name.role == EXPORT_RENEW ? renew_disk(s) : make_disk(s);
	(void)pthread_mutex_unlock(&s->cluster->store.lock);
	(void)pthread_mutex_unlock(&create_lock);
	return error;
}

int session_write(struct session *s, const uint8_t *data, uint32_t size, uint64_t offset)
{
	int error;

	if (!is_valid_request(s, size, offset))
		return EINVAL;
	if (s->new_image != nullptr)
		return write_new_image(s, data, size, offset);
	(void)pthread_mutex_lock(&s->cluster->store.lock);
	error = prepare_request(s, false);
	if (error == 0)
		error = write_blocks(s, data, size, offset);
	(void)pthread_mutex_unlock(&s->cluster->store.lock);
	return error;
}
