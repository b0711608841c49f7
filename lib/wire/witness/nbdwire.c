/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "wire/witness/nbdwire.h"

#include <string.h>

#include "base/util.h"

constexpr uint64_t MAGIC_GREETING = 0x4e42444d41474943; /* NBDMAGIC */
constexpr uint64_t MAGIC_OPTION = 0x49484156454f5054;	/* IHAVEOPT */
constexpr uint64_t MAGIC_ANSWER = 0x0003e889045565a9;
constexpr uint32_t MAGIC_REQUEST = 0x25609513;
constexpr uint32_t MAGIC_REPLY = 0x67446698;
#define ANSWER_ERROR (UINT32_C(1) << 31)

enum { HANDSHAKE_FIXED = 1, HANDSHAKE_NO_ZEROES = 2 };
enum { ANSWER_ACK = 1, ANSWER_INFO = 3 };
enum { FLAG_HAS_FLAGS = 1, FLAG_READ_ONLY = 2, FLAG_SEND_FLUSH = 4, FLAG_SEND_FUA = 8 };
enum { OLD_EXPORT_ZEROES = 124, PREFERRED_BLOCK_SIZE = 4096 };

static uint64_t load(const uint8_t *in, size_t size)
{
	uint64_t value = 0;

	for (size_t i = 0; i < size; i++)
		value = value << 8 | in[i];
	return value;
}

/* returns: the place after the number. */
static uint8_t *store(uint8_t *out, size_t size, uint64_t value)
{
	for (size_t i = 0; i < size; i++)
		out[i] = (uint8_t)(value >> 8 * (size - 1 - i));
	return out + size;
}

/* ---- from the client ---- */

bool nbdwire_decode_client(const uint8_t *in, struct nbdwire_client *client)
{
	uint64_t flags = load(in, 4);

	client->fixed = (flags & HANDSHAKE_FIXED) != 0;
	client->no_zeroes = (flags & HANDSHAKE_NO_ZEROES) != 0;
	return flags <= (HANDSHAKE_FIXED | HANDSHAKE_NO_ZEROES);
}

bool nbdwire_decode_option(const uint8_t *in, struct nbdwire_option *option)
{
	option->type = (uint32_t)load(in + 8, 4);
	option->size = (uint32_t)load(in + 12, 4);
	return load(in, 8) == MAGIC_OPTION;
}

bool nbdwire_decode_request(const uint8_t *in, struct nbdwire_request *request)
{
	request->flags = (uint32_t)load(in + 4, 2);
	request->command = (uint32_t)load(in + 6, 2);
	request->cookie = load(in + 8, 8);
	request->offset = load(in + 16, 8);
	request->size = (uint32_t)load(in + 24, 4);
	return load(in, 4) == MAGIC_REQUEST;
}

static bool decode_name(const uint8_t *in, uint32_t size, struct nbdwire_choice *choice)
{
	if (size > NBDWIRE_TEXT_MAX || memchr(in, 0, size) != nullptr)
		return false;
	memcpy(choice->name, in, size);
	choice->name[size] = 0;
	return true;
}

/* The data of INFO and GO is the name's length (4), the name, a count (2), and that many types of
 * information (2 each). */
bool nbdwire_decode_choice(struct nbdwire_option option, const uint8_t *in,
			   struct nbdwire_choice *choice)
{
	uint32_t name_size;

	memset(choice->wants, 0, sizeof(choice->wants));
	if (option.type == NBDWIRE_OPT_EXPORT_NAME)
		return decode_name(in, option.size, choice);
	if (option.size < 6)
		return false;
	name_size = (uint32_t)load(in, 4);
	if (name_size > option.size - 6 ||
	    2 * load(in + 4 + name_size, 2) != option.size - 6 - name_size)
		return false;
	for (uint32_t at = 6 + name_size; at < option.size; at += 2) {
		uint64_t info = load(in + at, 2);

		if (info < ARRAY_SIZE(choice->wants))
			choice->wants[info] = true;
	}
	return decode_name(in + 4, name_size, choice);
}

/* ---- to the client ---- */

size_t nbdwire_encode_greeting(uint8_t *out)
{
	uint8_t *at = store(out, 8, MAGIC_GREETING);

	at = store(at, 8, MAGIC_OPTION);
	at = store(at, 2, HANDSHAKE_FIXED | HANDSHAKE_NO_ZEROES);
	return (size_t)(at - out);
}

/* in: size, of the data that follows. */
static uint8_t *store_answer(uint8_t *at, uint32_t option, uint32_t type, size_t size)
{
	at = store(at, 8, MAGIC_ANSWER);
	at = store(at, 4, option);
	at = store(at, 4, type);
	return store(at, 4, size);
}

static uint8_t *store_info(uint8_t *at, uint32_t option, enum nbdwire_info info, size_t size)
{
	return store(store_answer(at, option, ANSWER_INFO, 2 + size), 2, info);
}

static uint8_t *store_export(uint8_t *at, uint64_t size, bool read_only)
{
	uint32_t flags = FLAG_HAS_FLAGS | FLAG_SEND_FLUSH | FLAG_SEND_FUA;

	if (read_only)
		flags |= FLAG_READ_ONLY;
	return store(store(at, 8, size), 2, flags);
}

size_t nbdwire_encode_verdict(uint8_t *out, uint32_t option, enum nbdwire_verdict verdict)
{
	uint32_t type = verdict == NBDWIRE_ACK ? ANSWER_ACK : ANSWER_ERROR | verdict;

	return (size_t)(store_answer(out, option, type, 0) - out);
}

size_t nbdwire_encode_export(uint8_t *out, uint32_t option, uint64_t size, bool read_only)
{
	uint8_t *at = store_info(out, option, NBDWIRE_INFO_EXPORT, 10);

	return (size_t)(store_export(at, size, read_only) - out);
}

size_t nbdwire_encode_old_export(uint8_t *out, struct nbdwire_client client, uint64_t size,
				 bool read_only)
{
	uint8_t *at = store_export(out, size, read_only);
	size_t zeroes = client.no_zeroes ? 0 : OLD_EXPORT_ZEROES;

	memset(at, 0, zeroes);
	return (size_t)(at - out) + zeroes;
}

size_t nbdwire_encode_text(uint8_t *out, uint32_t option, enum nbdwire_info info, const char *text)
{
	size_t size = strnlen(text, NBDWIRE_TEXT_MAX);
	uint8_t *at = store_info(out, option, info, size);

	memcpy(at, text, size);
	return (size_t)(at - out) + size;
}

size_t nbdwire_encode_block_size(uint8_t *out, uint32_t option, uint32_t payload_max)
{
	uint8_t *at = store_info(out, option, NBDWIRE_INFO_BLOCK_SIZE, 12);

	at = store(at, 4, 1);
	at = store(at, 4, PREFERRED_BLOCK_SIZE);
	at = store(at, 4, payload_max);
	return (size_t)(at - out);
}

size_t nbdwire_encode_reply(uint8_t *out, uint64_t cookie, enum nbdwire_error error)
{
	uint8_t *at = store(out, 4, MAGIC_REPLY);

	at = store(at, 4, error);
	at = store(at, 8, cookie);
	return (size_t)(at - out);
}
