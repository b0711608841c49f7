/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "wire/policywire.h"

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
