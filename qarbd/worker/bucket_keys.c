/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "qarbd/worker/bucket_keys.h"

#include <stdio.h>
#include <string.h>

#include "sys/clock.h"

/* A provider may need some time before it knows a new key. */
enum { BUCKET_KEYS_RETRY_MS = 60 * 1000 };

static bool is_same(const struct storekey *a, const struct storekey *b)
{
	bool same_pair = strcmp(a->id, b->id) == 0 && strcmp(a->secret, b->secret) == 0;

	return same_pair && strcmp(a->token, b->token) == 0 && strcmp(a->ca, b->ca) == 0;
}

static bool file_has_worked(const struct bucket_keys *k)
{
	return k->has_read && k->has_written;
}

static void take_file(struct bucket_keys *k, const struct storekey *file)
{
	if (file_has_worked(k)) {
		k->previous = k->file;
		k->has_previous = true;
	}
	k->file = *file;
	k->has_read = k->has_written = k->uses_previous = false;
	k->refusal[0] = 0;
}

void bucket_keys_choose(struct bucket_keys *k, const struct storekey *file, struct store *s)
{
	if (!is_same(file, &k->file))
		take_file(k, file);
	if (clock_now_ms() >= k->retry_ms)
		k->uses_previous = false;
	s->key = k->uses_previous ? k->previous : k->file;
}

void bucket_keys_worked(struct bucket_keys *k, bool writing)
{
	if (k->uses_previous)
		return;
	k->has_written = k->has_written || writing;
	k->has_read = k->has_read || !writing;
	if (!k->has_previous || !file_has_worked(k))
		return;
	k->has_previous = false;
	k->refusal[0] = 0;
	explicit_bzero(&k->previous, sizeof(k->previous));
}

bool bucket_keys_refused(struct bucket_keys *k, const char *why)
{
	if (!k->has_previous)
		return false;
	if (!k->uses_previous)
		(void)snprintf(k->refusal, sizeof(k->refusal),
			       "the new credentials are refused: %.360s", why);
	k->uses_previous = !k->uses_previous;
	k->retry_ms = clock_now_ms() + BUCKET_KEYS_RETRY_MS;
	return true;
}
