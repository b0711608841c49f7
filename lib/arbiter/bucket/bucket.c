/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "arbiter/bucket/bucket.h"

#include <stdio.h>
#include <sys/random.h>

#include "base/bytes.h"
#include "base/mutant.h"
#include "wire/slotwire.h"

enum { PAIR = BUCKETWIRE_PAIR_SIZE, OBJECT_NAME_SIZE = 16 };
enum { LOST_BYTE = 0xff }; /* fills the blocks that a command cannot read */
static_assert((int)PAIR == (int)HEADWIRE_SLOT_OFFSET, "the header is as large as a slot");
static_assert((int)BUCKETWIRE_SIZE_MAX < (int)STOREREPLY_BODY_SIZE, "an object fits a reply");

static const char *name_of(uint32_t index, char name[OBJECT_NAME_SIZE])
{
	(void)snprintf(name, OBJECT_NAME_SIZE, "slot-%u", index - 1);
	return index == 0 ? "header" : name;
}

static bool is_daemon(const struct bucket *b)
{
	return b->node_id != 0;
}

/* ---- reading objects ---- */

/* returns: whether the answer says what the object is. */
static bool take_answer(struct bucket *b, struct bucket_entry *e, const struct http_call *c)
{
	const struct storereply *a = &c->answer;

	if (storereply_is_missing(a)) {
		e->state = BUCKET_MISSING;
		e->etag[0] = 0;
		memset(&e->object, 0, sizeof(e->object));
		return true;
	}
	if (!storereply_is_success(a))
		return store_blame(&b->store, c);
	if (a->etag[0] == 0)
		return store_fail(&b->store, FAILURE_NOT_A_STORE, "%s answers without an ETag",
				  b->store.place.authority);
	if (e->sealed)
		b->get_history = a->history;
	memcpy(e->etag, a->etag, sizeof(e->etag));
	e->state = BUCKET_VALID;
	if (bucketwire_decode(a->body, a->size, &e->object) != RC_OK) {
		e->state = BUCKET_MALFORMED;
		e->object = (struct bucket_object){ .bare_etags = false };
		memset(e->object.pair, LOST_BYTE, PAIR);
	}
	return true;
}

/* Read the objects that are unknown, side by side.  in: count, at most HTTP_CALLS_MAX.
 * returns: whether all are known now. */
static bool get_once(struct bucket *b, uint32_t first, uint32_t count)
{
	struct bucket_entry *e = b->entry + first;
	char name[OBJECT_NAME_SIZE];
	bool complete = true;

	for (uint32_t i = 0; i < count; i++)
		if (e[i].state == BUCKET_UNKNOWN)
			(void)store_begin(&b->store, i, name_of(first + i, name), nullptr);
	store_finish(&b->store, b->must_end, b->context);
	for (uint32_t i = 0; i < count; i++)
		if (e[i].state == BUCKET_UNKNOWN && !take_answer(b, e + i, &b->store.http.call[i]))
			complete = false;
	return complete;
}

static enum rc get(struct bucket *b, uint32_t first, uint32_t count)
{
	for (struct bucket_entry *e = b->entry + first; e < b->entry + first + count; e++)
		if (RULE(the_own_slot_is_read_back) || !e->sealed)
			e->state = BUCKET_UNKNOWN;
	for (uint32_t done = 0; done < count; done += HTTP_CALLS_MAX)
		while (!get_once(b, first + done, min_u32(count - done, HTTP_CALLS_MAX)))
			if (!b->again(b->context))
				return RC_GONE;
	return RC_OK;
}

static enum rc refuse(struct bucket *b, enum arbiter_failure failure, uint32_t index,
		      const char *what)
{
	char name[OBJECT_NAME_SIZE];

	b->suspect = true;
	(void)store_fail(&b->store, failure, "the object %s/%s %s", b->store.address.prefix,
			 name_of(index, name), what);
	return RC_IO;
}

enum rc bucket_read_header(struct bucket *b, struct disk_header *h)
{
	const struct bucket_object *o = &b->entry[0].object;
	enum rc rc = get(b, 0, 1);

	if (rc != RC_OK)
		return rc;
	if (bytes_all_zero(o->pair, PAIR))
		return refuse(b, FAILURE_NOT_INITIALISED, 0,
			      "is missing, so there is no quorum disk: see qarbctl disk init");
	rc = headwire_choose(o->pair, h);
	if (rc != RC_OK && rc != RC_PARTIAL)
		return refuse(b, FAILURE_BAD_HEADER, 0, "is corrupt, or of an unknown format");
	if (b->is_disk && memcmp(h->facts.uuid, b->uuid, UUID_SIZE) != 0)
		return refuse(b, FAILURE_REPLACED, 0,
			      "is not that of the quorum disk that was used before, so the bucket "
			      "is ignored until qarbd restarts");
	b->store.bare_etags = o->bare_etags;
	memcpy(b->header_etag, b->entry[0].etag, sizeof(b->header_etag));
	b->suspect = false;
	return rc;
}

enum rc bucket_check_header(struct bucket *b)
{
	struct disk_header h;
	enum rc rc = get(b, 0, 1);

	if (rc != RC_OK)
		return rc;
	rc = headwire_choose(b->entry[0].object.pair, &h);
	if (rc != RC_OK && rc != RC_PARTIAL)
		return RC_IO;
	return memcmp(h.facts.uuid, b->uuid, UUID_SIZE) == 0 ? RC_OK : RC_IO;
}

/* A bucket that was emptied or initialised again shows first in its slots. */
static enum rc check_disk(struct bucket *b)
{
	struct disk_header h;
	enum rc rc = is_daemon(b) && b->suspect ? bucket_read_header(b, &h) : RC_OK;

	return rc == RC_PARTIAL ? RC_OK : rc;
}

/* B7, for a daemon.  in: index, of an object that is known. */
static enum rc check_object(struct bucket *b, uint32_t index)
{
	const struct bucket_entry *e = &b->entry[index];
	bool lost = e->state != BUCKET_VALID && RULE(a_missing_object_is_no_zeros);
	enum rc rc;

	b->suspect = b->suspect || lost;
	for (const uint8_t *block = e->object.pair; block < e->object.pair + PAIR;
	     block += SLOTWIRE_SIZE)
		if (!slotwire_blank(block) &&
		    memcmp(block + HEADWIRE_AT_UUID, b->uuid, UUID_SIZE) != 0)
			b->suspect = true;
	rc = check_disk(b);
	if (rc != RC_OK || !lost)
		return rc;
	return refuse(b, FAILURE_OBJECT_LOST, index,
		      e->state == BUCKET_MISSING ? "is missing" : "is malformed");
}

/* ---- writing objects ---- */

static size_t encode_next(struct bucket *b, uint32_t index)
{
	b->next.bare_etags = index == 0 && b->store.bare_etags;
	while (getrandom(b->next.nonce, sizeof(b->next.nonce), 0) != sizeof(b->next.nonce))
		;
	return bucketwire_encode(&b->next, b->body);
}

/* returns: whether the store has confirmed the write. */
static bool put_once(struct bucket *b, uint32_t index, size_t size)
{
	struct bucket_entry *e = &b->entry[index];
	const struct store_put put = { .body = b->body, .size = size, .etag = e->etag };
	char name[OBJECT_NAME_SIZE];
	const struct http_call *c = store_begin(&b->store, 0, name_of(index, name), &put);

	store_finish(&b->store, b->must_end, b->context);
	if (!storereply_is_success(&c->answer) || c->answer.etag[0] == 0)
		return store_blame(&b->store, c);
	e->state = BUCKET_VALID;
	e->object = b->next;
	b->put_history = c->answer.history;
	memcpy(e->etag, c->answer.etag, sizeof(e->etag));
	return true;
}

/* Replace a known object with b->next.pair. All attempts have the same bytes, and each has the ETag
 * of the content that it replaces (B2). So at most one lands, and none after a newer block.
 * returns: also RC_BUSY: the object has changed, and was not written. */
static enum rc put(struct bucket *b, uint32_t index)
{
	struct bucket_entry *e = &b->entry[index];
	size_t size = encode_next(b, index);
	uint8_t before[PAIR];
	enum rc rc;

	memcpy(before, e->object.pair, PAIR);
	while (!put_once(b, index, size)) {
		if (!b->again(b->context)) {
			e->state = BUCKET_UNKNOWN;
			return RC_GONE;
		}
		/* B3: after anything but success, only the object says what has happened. */
		rc = RULE(a_failed_put_is_looked_up) ? get(b, index, 1) : RC_OK;
		if (rc == RC_OK && is_daemon(b))
			rc = check_object(b, index);
		if (rc != RC_OK)
			return rc;
		if (memcmp(e->object.nonce, b->next.nonce, sizeof(b->next.nonce)) == 0)
			break;
		/* A new ETag alone means a seal, or the same block from an earlier process. */
		if (memcmp(e->object.pair, before, PAIR) != 0 &&
		    memcmp(e->object.pair, b->next.pair, PAIR) != 0 &&
		    RULE(another_writer_is_noticed))
			return RC_BUSY;
	}
	e->sealed = true;
	return RC_OK;
}

static bool has_own_block(const struct bucket *b, uint32_t index)
{
	struct slot s;

	for (uint32_t copy = 0; copy < SLOTWIRE_COPIES; copy++)
		if (slotwire_decode(b->entry[index].object.pair + (size_t)copy * SLOTWIRE_SIZE,
				    b->uuid, index - 1, copy, &s) == RC_OK &&
		    s.node_id == b->node_id)
			return true;
	return false;
}

/* B4: a new ETag ends all writes that an earlier process has left on their way. If one of them
 * lands first, its content is sealed instead. */
static enum rc seal(struct bucket *b, uint32_t index)
{
	enum rc rc = RC_BUSY;

	while (rc == RC_BUSY) {
		if (b->entry[index].sealed || !has_own_block(b, index) ||
		    !RULE(an_own_slot_is_sealed))
			return RC_OK;
		b->next = b->entry[index].object;
		rc = put(b, index);
	}
	return rc;
}

/* ---- the disk ---- */

static bool is_within_disk(struct bucket *b, struct transfer t)
{
	return (t.size != 0 && t.offset < HEADWIRE_DISK_SIZE &&
		t.size <= HEADWIRE_DISK_SIZE - t.offset) ||
	       store_fail(&b->store, FAILURE_OTHER, "a bucket holds only a quorum disk");
}

/* The part of a transfer that concerns one object.
 * returns: its data and size, and its offset in the object. */
static struct transfer part_of(struct transfer t, uint32_t index)
{
	uint64_t base = (uint64_t)index * PAIR;
	uint64_t begin = max_u64(t.offset, base);
	uint64_t end = min_u64(t.offset + t.size, base + PAIR);

	return (struct transfer){ (uint8_t *)t.data + (begin - t.offset), (uint32_t)(end - begin),
				  begin - base };
}

static uint32_t first_of(struct transfer t)
{
	return (uint32_t)(t.offset / PAIR);
}

static uint32_t last_of(struct transfer t)
{
	return (uint32_t)((t.offset + t.size - 1) / PAIR);
}

enum rc bucket_look(struct bucket *b, struct transfer t)
{
	enum rc rc = is_within_disk(b, t) ? check_disk(b) : RC_IO;

	return rc == RC_OK ? get(b, first_of(t), last_of(t) - first_of(t) + 1) : rc;
}

enum rc bucket_read(struct bucket *b, struct transfer t)
{
	enum rc rc = bucket_look(b, t);

	for (uint32_t i = first_of(t); rc == RC_OK && i <= last_of(t); i++) {
		struct transfer part = part_of(t, i);

		if (is_daemon(b))
			rc = check_object(b, i);
		if (rc == RC_OK && is_daemon(b) && i != 0)
			rc = seal(b, i);
		memcpy(part.data, b->entry[i].object.pair + part.offset, part.size);
		if (b->entry[i].state == BUCKET_MISSING && !is_daemon(b) &&
		    !bytes_all_zero(b->entry[0].object.pair, PAIR))
			memset(part.data, LOST_BYTE, part.size);
	}
	return rc;
}

static enum rc write_object(struct bucket *b, uint32_t index, struct transfer part)
{
	const struct bucket_entry *e = &b->entry[index];
	enum rc rc = e->state == BUCKET_UNKNOWN ? get(b, index, 1) : RC_OK;

	if (rc == RC_OK && is_daemon(b))
		rc = check_object(b, index);
	if (rc != RC_OK)
		return rc;
	b->next = e->object;
	memcpy(b->next.pair + part.offset, part.data, part.size);
	/* `disk init` erases the header first. A missing one needs no object for that. */
	if (index == 0 && e->state == BUCKET_MISSING && bytes_all_zero(b->next.pair, PAIR))
		return RC_OK;
	rc = put(b, index);
	if (rc != RC_BUSY)
		return rc;
	return refuse(b, FAILURE_OTHER, index, "was written by another process meanwhile");
}

enum rc bucket_write(struct bucket *b, struct transfer t)
{
	enum rc rc = is_within_disk(b, t) ? check_disk(b) : RC_IO;

	for (uint32_t i = first_of(t); rc == RC_OK && i <= last_of(t); i++)
		rc = write_object(b, i, part_of(t, i));
	return rc;
}

const char *bucket_history(const struct bucket *b)
{
	if (b->put_history != nullptr)
		return b->put_history;
	return b->get_history != nullptr ? b->get_history : "";
}

/* MinIO creates a missing object in spite of If-Match, so only a second success is proof. */
enum rc bucket_check_conditions(struct bucket *b)
{
	char etag[STOREREPLY_ETAG_SIZE];
	struct store_put put = { .body = b->body, .etag = etag };
	uint32_t successes = 0;

	store_wrong_etag(b->header_etag, etag);
	memset(b->next.pair, 0, PAIR);
	while (successes < 2 && RULE(conditions_are_checked_in_service)) {
		const struct http_call *c;

		put.size = encode_next(b, 1);
		c = store_begin(&b->store, 0, "scratch", &put);
		store_finish(&b->store, b->must_end, b->context);
		if (storereply_is_conflict(&c->answer) || storereply_is_missing(&c->answer))
			return RC_OK;
		if (storereply_is_success(&c->answer))
			successes++;
		else if (!store_blame(&b->store, c) && !b->again(b->context))
			return RC_GONE;
	}
	if (successes == 0)
		return RC_OK;
	(void)store_fail(
		&b->store, FAILURE_CONDITIONS_IGNORED,
		"%s has accepted a write with a wrong ETag, so the bucket is ignored until "
		"qarbd restarts",
		b->store.place.authority);
	return RC_IO;
}
