/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "wire/policywire.h"

#include <stdio.h>

#include "model/config_key.h"

static void policywire_member(struct codec *l, const struct config_key *k, struct policy *p)
{
	uint32_t value = config_key_get(k, p);

	if (l->version < k->since) {
		value = k->before;
	} else if (k == &config_keys[KEY_arbiter_count]) {
		value = codec_small(l, value, ARBITERS_MAX);
		/* One zero byte is reserved for each arbiter. */
		for (uint32_t i = 0; i < value; i++)
			(void)codec_small(l, 0, 0);
	} else if (k->size == sizeof(bool) || k->words != NULL) {
		value = codec_small(l, value, k->words != NULL ? k->word_count - 1 : 1);
	} else {
		codec_u32(l, &value);
	}
	if (l->reading)
		config_key_set(k, p, value);
}

void policywire_walk(struct codec *l, struct policy *p)
{
	FOR_EACH_KEY (k) {
		if (k == &config_keys[KEY_hash])
			codec_u64(l, &p->hash);
		else if (k->in_policy)
			policywire_member(l, k, p);
	}
}

static void trace_member(struct line_codec *l, const struct config_key *k, struct policy *p)
{
	uint32_t value = config_key_get(k, p);

	if (k->size == sizeof(bool) || k->words == NULL)
		value = line_codec_small(l, value, k->size == sizeof(bool) ? 1 : UINT32_MAX);
	else
		value = line_codec_name(l, k->words, k->word_count, value);
	config_key_set(k, p, value);
}

/* A member that was added after the first release is omitted while it is 0, so that old traces stay
 * valid. A bool that is true is written as its name alone. */
static void trace_later_member(struct line_codec *l, const struct config_key *k, struct policy *p)
{
	bool flag = k->size == sizeof(bool);
	char name[NAME_SIZE];

	(void)snprintf(name, sizeof(name), " %s%s", k->trace != NULL ? k->trace : k->member,
		       flag ? "" : "=");
	if (!line_codec_option(l, name, config_key_get(k, p) != 0))
		config_key_set(k, p, 0);
	else if (flag)
		config_key_set(k, p, true);
	else
		trace_member(l, k, p);
}

void policywire_trace(struct line_codec *l, struct policy *p)
{
	FOR_EACH_KEY (k) {
		if (!k->in_policy || k->since != 0 || k == &config_keys[KEY_hash])
			continue;
		line_codec_key(l, k->trace != NULL ? k->trace : k->member);
		trace_member(l, k, p);
		if (k != &config_keys[KEY_arbiter_count])
			continue;
		/* The format has a type for each arbiter. To the core a witness is a disk, too. */
		l->failed |= p->arbiter_count > ARBITERS_MAX;
		for (uint32_t i = 0; i < p->arbiter_count && !l->failed; i++)
			line_codec_text(l, " type=disk");
	}
	line_codec_hex(l, "hash", &p->hash);
	FOR_EACH_KEY (k)
		if (k->since != 0 && !(k->flags & KEY_NOT_TRACED))
			trace_later_member(l, k, p);
}
