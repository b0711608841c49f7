/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * A client has 10 s for its handshake. To finish a request or take a reply, it has 10 s, and one
 * more for each 8 kB. A request has at most 1 MiB, and all requests above 64 KiB share 32 MiB. A
 * client that exceeds these times or that share is closed.
 */
#include "witness/nbd/dialogue.h"

#include <errno.h>
#include <stdlib.h>

#include "base/util.h"
#include "sys/clock.h"
#include "wire/witness/nbdwire.h"

#define NOT_NBD "refused: the client does not speak NBD"
#define NO_TLS "refused: the client does not use TLS"
#define NO_MEMORY "refused: the witness is out of memory"

enum {
	OPTIONS_MAX = 32,			  /* of one connection */
	OPTION_DATA_MAX = NBDWIRE_TEXT_MAX + 256, /* the longest name, and what goes with it */
	/* Unwanted data is skipped. The specification lets a server hang up only above this size.
	 */
	SKIP_MAX = 32 * 1024 * 1024,
};

enum step { STEP_END, STEP_NEXT_OPTION, STEP_REQUESTS };

struct handshake {
	struct nbdwire_client client;
	struct nbdwire_option option;
	struct nbdwire_choice choice;
	/* The data of the option, and then its answers, which leave together. */
	uint8_t bytes[3 * NBDWIRE_ANSWER_MAX];
};
static_assert(sizeof(((struct handshake *)0)->bytes) >= OPTION_DATA_MAX, "an option must fit");

static _Atomic uint32_t large_total; /* the bytes that large requests hold */

/* returns: false, for the caller to return. */
static bool complain(struct dialogue *d, const char *complaint)
{
	d->complaint = complaint;
	return false;
}

static bool skip(struct dialogue *d, uint32_t size)
{
	uint8_t unused[512];

	if (size > SKIP_MAX)
		return complain(d, "closed: the client sends too much data at once");
	for (uint32_t part; size > 0; size -= part) {
		part = min_u32(size, sizeof(unused));
		if (!channel_receive(d->channel, unused, part))
			return false;
	}
	return true;
}

/* ---- the handshake ---- */

/* NBDWIRE_OPT_EXPORT_NAME has no answer that could refuse it. */
static enum step answer(struct dialogue *d, struct handshake *h, enum nbdwire_verdict verdict)
{
	size_t size = nbdwire_encode_verdict(h->bytes, h->option.type, verdict);

	if (h->option.type == NBDWIRE_OPT_EXPORT_NAME || !channel_send(d->channel, h->bytes, size))
		return STEP_END;
	return STEP_NEXT_OPTION;
}

static enum step start_tls(struct dialogue *d, struct handshake *h)
{
	if (h->option.size != 0 || d->channel->secure)
		return answer(d, h, NBDWIRE_ERR_INVALID);
	if (d->channel->login == nullptr)
		return answer(d, h, NBDWIRE_ERR_POLICY);
	d->complaint = nullptr;
	d->channel->logs_in = true;
	if (answer(d, h, NBDWIRE_ACK) == STEP_END)
		return STEP_END;
	if (channel_start_tls(d->channel))
		return STEP_NEXT_OPTION;
	if (d->channel->why[0] != 0)
		d->complaint = d->channel->why;
	return STEP_END;
}

/* returns: the size of the answers in h->bytes. */
static size_t describe(struct handshake *h, const struct dialogue_export *e)
{
	const bool *wants = h->choice.wants;
	uint32_t option = h->option.type;
	uint8_t *at = h->bytes;

	if (option == NBDWIRE_OPT_EXPORT_NAME)
		return nbdwire_encode_old_export(at, h->client, e->size, e->read_only);
	at += nbdwire_encode_export(at, option, e->size, e->read_only);
	if (wants[NBDWIRE_INFO_NAME])
		at += nbdwire_encode_text(at, option, NBDWIRE_INFO_NAME, h->choice.name);
	if (wants[NBDWIRE_INFO_DESCRIPTION] && e->refusal != nullptr)
		at += nbdwire_encode_text(at, option, NBDWIRE_INFO_DESCRIPTION, e->refusal);
	if (wants[NBDWIRE_INFO_BLOCK_SIZE])
		at += nbdwire_encode_block_size(at, option, DIALOGUE_PAYLOAD_MAX);
	at += nbdwire_encode_verdict(at, option, NBDWIRE_ACK);
	return (size_t)(at - h->bytes);
}

/* out: e, which is open only if the result is STEP_REQUESTS. */
static enum step choose_export(struct dialogue *d, struct handshake *h, struct dialogue_export *e)
{
	bool only_asks = h->option.type == NBDWIRE_OPT_INFO;
	bool sent;

	if (h->option.size > OPTION_DATA_MAX)
		return answer(d, h, NBDWIRE_ERR_TOO_BIG);
	if (!nbdwire_decode_choice(h->option, h->bytes, &h->choice))
		return answer(d, h, NBDWIRE_ERR_INVALID);
	*e = (struct dialogue_export){};
	if (!d->exports->open(d->channel, h->choice.name, e)) {
		d->complaint = NO_MEMORY;
		return STEP_END;
	}
	/* Once the client knows that it is admitted, it must not be closed to make room. */
	if (!only_asks)
		d->phase = e->refusal != nullptr ? DIALOGUE_REFUSED : DIALOGUE_ADMITTED;
	sent = channel_send(d->channel, h->bytes, describe(h, e));
	if (sent && !only_asks)
		return STEP_REQUESTS;
	d->exports->close(e->handle);
	return sent ? STEP_NEXT_OPTION : STEP_END;
}

static enum step take_option(struct dialogue *d, struct handshake *h, struct dialogue_export *e)
{
	uint32_t type = h->option.type;

	if (type == NBDWIRE_OPT_ABORT) {
		(void)answer(d, h, NBDWIRE_ACK);
		return STEP_END;
	}
	if (type == NBDWIRE_OPT_STARTTLS)
		return start_tls(d, h);
	if (d->channel->login != nullptr && !d->channel->secure) {
		d->complaint = NO_TLS;
		return answer(d, h, NBDWIRE_ERR_TLS_REQD);
	}
	if (type == NBDWIRE_OPT_EXPORT_NAME || type == NBDWIRE_OPT_INFO || type == NBDWIRE_OPT_GO)
		return choose_export(d, h, e);
	/* The list is empty, because no cluster may learn the names of the others. */
	if (type == NBDWIRE_OPT_LIST)
		return answer(d, h, h->option.size == 0 ? NBDWIRE_ACK : NBDWIRE_ERR_INVALID);
	return answer(d, h, NBDWIRE_ERR_UNSUP);
}

static bool receive_option(struct dialogue *d, struct handshake *h)
{
	if (!channel_receive(d->channel, h->bytes, NBDWIRE_OPTION_SIZE))
		return false;
	if (!nbdwire_decode_option(h->bytes, &h->option) ||
	    (!h->client.fixed && h->option.type != NBDWIRE_OPT_EXPORT_NAME))
		return complain(d, NOT_NBD);
	if (h->option.size > OPTION_DATA_MAX)
		return skip(d, h->option.size);
	return channel_receive(d->channel, h->bytes, h->option.size);
}

/* returns: whether e is open, and requests follow. */
static bool negotiate(struct dialogue *d, struct handshake *h, struct dialogue_export *e)
{
	if (!channel_send(d->channel, h->bytes, nbdwire_encode_greeting(h->bytes)) ||
	    !channel_receive(d->channel, h->bytes, NBDWIRE_CLIENT_FLAGS_SIZE))
		return false;
	if (!nbdwire_decode_client(h->bytes, &h->client))
		return complain(d, NOT_NBD);
	for (int i = 0; i < OPTIONS_MAX; i++) {
		enum step step = receive_option(d, h) ? take_option(d, h, e) : STEP_END;

		if (step != STEP_NEXT_OPTION)
			return step == STEP_REQUESTS;
	}
	return complain(d, "closed: the client sends too many options");
}

/* ---- requests ---- */

/* Give the client time to send or take this much data. A refused client keeps its first limit. */
static void expect_transfer(struct dialogue *d, uint32_t size)
{
	if (d->phase == DIALOGUE_ADMITTED)
		d->due_ms = clock_now_ms() + d->patience_ms + size / DIALOGUE_BYTES_PER_MS;
}

/* A client may be idle for any time, and the storage may take any time. */
static void expect_nothing(struct dialogue *d)
{
	if (d->phase == DIALOGUE_ADMITTED)
		d->due_ms = 0;
}

static enum nbdwire_error error_for_client(int error)
{
	switch (error) {
	case 0:
		return NBDWIRE_SUCCESS;
	case EPERM:
		return NBDWIRE_EPERM;
	case ENOMEM:
		return NBDWIRE_ENOMEM;
	case EINVAL:
		return NBDWIRE_EINVAL;
	case ENOSPC:
		return NBDWIRE_ENOSPC;
	case ESHUTDOWN:
		return NBDWIRE_ESHUTDOWN;
	default:
		return NBDWIRE_EIO;
	}
}

static enum nbdwire_error check_request(const struct dialogue_export *e,
					const struct nbdwire_request *r)
{
	bool writes = r->command == NBDWIRE_CMD_WRITE;

	if (e->refusal != nullptr || (r->flags != 0 && r->flags != NBDWIRE_CMD_FLAG_FUA))
		return NBDWIRE_EINVAL;
	if (r->command == NBDWIRE_CMD_FLUSH)
		return r->offset == 0 && r->size == 0 ? NBDWIRE_SUCCESS : NBDWIRE_EINVAL;
	if (!writes && r->command != NBDWIRE_CMD_READ)
		return NBDWIRE_EINVAL;
	if (writes && e->read_only)
		return NBDWIRE_EPERM;
	if (r->offset > e->size || r->size > e->size - r->offset)
		return writes ? NBDWIRE_ENOSPC : NBDWIRE_EINVAL;
	return r->size == 0 || r->size > DIALOGUE_PAYLOAD_MAX ? NBDWIRE_EINVAL : NBDWIRE_SUCCESS;
}

/* Answer a request that needs neither the export nor memory. */
static bool reply_at_once(struct dialogue *d, const struct nbdwire_request *r,
			  enum nbdwire_error error)
{
	uint32_t unwanted = r->command == NBDWIRE_CMD_WRITE ? r->size : 0;
	uint8_t reply[NBDWIRE_REPLY_SIZE];

	expect_transfer(d, min_u32(unwanted, DIALOGUE_PAYLOAD_MAX));
	return skip(d, unwanted) &&
	       channel_send(d->channel, reply, nbdwire_encode_reply(reply, r->cookie, error));
}

/* in: reply, with room for the payload after it. */
static bool transfer(struct dialogue *d, void *handle, const struct nbdwire_request *r,
		     uint8_t *reply)
{
	uint8_t *payload = reply + NBDWIRE_REPLY_SIZE;
	uint32_t returned = 0;
	int error;

	if (r->command == NBDWIRE_CMD_WRITE) {
		expect_transfer(d, r->size);
		if (!channel_receive(d->channel, payload, r->size))
			return false;
		expect_nothing(d);
		error = d->exports->write(handle, payload, r->size, r->offset);
	} else {
		error = d->exports->read(handle, payload, r->size, r->offset);
		returned = error == 0 ? r->size : 0;
	}
	(void)nbdwire_encode_reply(reply, r->cookie, error_for_client(error));
	expect_transfer(d, returned);
	return channel_send(d->channel, reply, NBDWIRE_REPLY_SIZE + returned);
}

/* Without memory the connection ends. An error would tell a node that the storage has failed. */
static bool transfer_with_memory(struct dialogue *d, void *handle, const struct nbdwire_request *r)
{
	bool large = r->size > DIALOGUE_SMALL_MAX;
	uint8_t *reply = nullptr;
	bool good;

	if (large && atomic_fetch_add(&large_total, r->size) + r->size > DIALOGUE_LARGE_TOTAL)
		good = complain(d, "closed: too many large requests are in progress");
	else if ((reply = malloc(NBDWIRE_REPLY_SIZE + r->size)) == nullptr)
		good = complain(d, NO_MEMORY);
	else
		good = transfer(d, handle, r, reply);
	free(reply);
	if (large)
		large_total -= r->size;
	return good;
}

/* returns: whether another request may follow. */
static bool take_request(struct dialogue *d, const struct dialogue_export *e)
{
	uint8_t bytes[NBDWIRE_REQUEST_SIZE];
	struct nbdwire_request r;
	enum nbdwire_error error;

	expect_nothing(d);
	if (!channel_receive(d->channel, bytes, sizeof(bytes)))
		return false;
	if (!nbdwire_decode_request(bytes, &r))
		return complain(d, "closed: the client has sent something that is not a request");
	if (r.command == NBDWIRE_CMD_DISC)
		return false;
	error = check_request(e, &r);
	if (error != NBDWIRE_SUCCESS || r.command == NBDWIRE_CMD_FLUSH)
		return reply_at_once(d, &r, error);
	return transfer_with_memory(d, e->handle, &r);
}

void dialogue_run(struct dialogue *d)
{
	/* On the stack, its pages would stay in use for the life of the connection. */
	struct handshake *h = malloc(sizeof(*h));
	struct dialogue_export e;
	bool opened;

	d->due_ms = clock_now_ms() + d->patience_ms;
	opened = h != nullptr ? negotiate(d, h, &e) : complain(d, NO_MEMORY);
	free(h);
	if (!opened)
		return;
	while (take_request(d, &e))
		continue;
	d->exports->close(e.handle);
	expect_transfer(d, 0);
}
