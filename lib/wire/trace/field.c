/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "wire/trace/field.h"

#include <stdio.h>

#include "model/config_key.h"

uint32_t tracefield_enum(struct line_codec *l, const char *key, const char *const *names,
			 uint32_t count, uint32_t v)
{
	line_codec_key(l, key);
	return line_codec_name(l, names, count, v);
}

void tracefield_ring(struct line_codec *l, struct ring_id *r)
{
	line_codec_u64(l, "ring", &r->seq);
	line_codec_text(l, ".");
	r->node_id = line_codec_small(l, r->node_id, UINT32_MAX);
}

void tracefield_nodes(struct line_codec *l, const char *key, uint32_t *count, uint32_t *node_id,
		      uint32_t *votes, bool ascending)
{
	uint32_t last = 0;
	uint32_t i = 0;

	line_codec_key(l, key);
	if (line_codec_option(l, "-", *count == 0)) {
		*count = 0;
		return;
	}
	if (!l->reading && *count > NODES_MAX)
		l->failed = true;
	while (!l->failed) {
		node_id[i] = line_codec_small(l, node_id[i], UINT32_MAX);
		if (ascending && node_id[i] <= last)
			l->failed = true;
		last = node_id[i];
		if (votes) {
			line_codec_text(l, ":");
			votes[i] = line_codec_small(l, votes[i], UINT32_MAX);
		}
		i++;
		if (!line_codec_option(l, ",", i < *count))
			break;
		if (i == NODES_MAX)
			l->failed = true;
	}
	*count = i;
}

static void trace_member(struct line_codec *l, const struct config_key *k, struct policy *p)
{
	uint32_t value = config_key_get(k, p);

	if (k->size == sizeof(bool) || k->words == nullptr)
		value = line_codec_small(l, value, k->size == sizeof(bool) ? 1 : UINT32_MAX);
	else
		value = line_codec_name(l, k->words, k->word_count, value);
	config_key_set(k, p, value);
}

/* Such a member is omitted while it is 0, so that traces that were saved without it stay
 * valid. A bool that is true is written as its name alone. */
static void trace_later_member(struct line_codec *l, const struct config_key *k, struct policy *p)
{
	bool flag = k->size == sizeof(bool);
	char name[NAME_SIZE];

	(void)snprintf(name, sizeof(name), " %s%s", k->trace != nullptr ? k->trace : k->member,
		       flag ? "" : "=");
	if (!line_codec_option(l, name, config_key_get(k, p) != 0))
		config_key_set(k, p, 0);
	else if (flag)
		config_key_set(k, p, true);
	else
		trace_member(l, k, p);
}

void traceline_walk_policy(struct line_codec *l, struct policy *p)
{
	FOR_EACH_KEY (k) {
		if (!k->in_policy || k->since != 0 || k == &config_keys[KEY_hash])
			continue;
		line_codec_key(l, k->trace != nullptr ? k->trace : k->member);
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
		if (k->since != 0)
			trace_later_member(l, k, p);
}
