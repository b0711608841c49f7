/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Everything about a bucket that comes from outside: objects, answers, addresses and credentials.
 */
#include <stdlib.h>

#include "arbiter/bucket/storekey.h"
#include "arbiter/bucket/storereply.h"
#include "base/bytes.h"
#include "base/crc32c.h"
#include "wire/bucketaddr.h"
#include "wire/bucketwire.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

/* An object that is accepted survives the encoder. */
static void check_object(const uint8_t *data, size_t size)
{
	static struct bucket_object o, again;
	uint8_t bytes[BUCKETWIRE_SIZE_MAX];

	if (bucketwire_decode(data, size, &o) != RC_OK)
		return;
	if (bucketwire_decode(bytes, bucketwire_encode(&o, bytes), &again) != RC_OK ||
	    memcmp(&o, &again, sizeof(o)) != 0)
		abort();
}

/* What goes into a request or a log is one word. */
static void check_word(const char *text)
{
	for (; *text != 0; text++)
		if (*text <= ' ' || *text > '~')
			abort();
}

static void check_reply(const uint8_t *data, size_t size)
{
	static struct storereply a;

	memset(&a, 0, sizeof(a));
	for (size_t at = 0, begin = 0; at < size; at++) {
		if (data[at] != '\n')
			continue;
		storereply_take_header(&a, (const char *)data + begin, at + 1 - begin);
		begin = at + 1;
	}
	storereply_take_body(&a, data, size);
	storereply_end(&a, 300 + (uint32_t)(size % 300));
	check_word(a.etag);
	check_word(a.code);
	check_word(a.region);
	if (storereply_failure(&a) == FAILURE_NONE)
		abort();
}

/* An address has one spelling, which means the same. */
static void check_address(const char *text)
{
	struct bucket_address a, again;
	struct bucket_place place, same;
	char spelling[512];

	if (bucketaddr_parse(text, &a) != nullptr)
		return;
	if (!bucketaddr_format(&a, spelling, sizeof(spelling)) ||
	    bucketaddr_parse(spelling, &again) != nullptr)
		abort();
	bucketaddr_place(&a, &place);
	bucketaddr_place(&again, &same);
	if (memcmp(&place, &same, sizeof(place)) != 0)
		abort();
	check_word(spelling);
}

static void check_credentials(char *text, size_t size, bool sas)
{
	static struct storekey key;

	if (storekey_parse(text, size, &(struct storekey_use){ "votes", "nas", sas }, &key) !=
	    nullptr)
		return;
	check_word(key.id);
	check_word(key.secret);
	check_word(key.token);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	uint8_t *copy = calloc(1, size + 4);

	if (copy == nullptr)
		abort();
	check_object(data, size);
	check_reply(data, size);
	for (int sas = 0; sas < 2; sas++) {
		memcpy(copy, data, size);
		check_address((const char *)copy);
		check_credentials((char *)copy, size, sas);
	}
	memcpy(copy, data, size);
	bytes_store_u32(copy + size, crc32c_sum(copy, size));
	check_object(copy, size + 4);
	free(copy);
	return 0;
}
