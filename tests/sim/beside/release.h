/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * sim and pairsim: the deciders of one release (README.md). This header and release.c are compiled
 * with the headers of each release, so they use only names that both have.
 */
#ifndef QARB_BESIDE_RELEASE_H
#define QARB_BESIDE_RELEASE_H

#include <stddef.h>

#include "core/arb.h"
#include "pair/pair.h"

/* What the model of the daemon reads from the state of lib/pair. */
struct pair_seen {
	uint32_t members;
	uint64_t deadline_ms;
	uint64_t recheck_asked_ms;
	enum pair_timeouts timeouts;
	struct pair_votequorum votequorum;
	struct decree_scope decree;
	bool fences_first;
	bool has_fitness;
	bool fit;
	bool left;
};

/* A struct, or a field of one. A list of these ends with one that has no name. */
struct extent {
	const char *name;
	size_t size;
	size_t offset;
};

enum numbering { NUMBERS_EVENT, NUMBERS_ACTION, NUMBERS_LOG, NUMBERINGS };

struct release {
	size_t arb_size;
	void (*arb_init)(struct arb *a, const struct identity *me);
	void (*arb_step)(struct arb *a, const struct event *e, struct actions *out);
	uint64_t (*arb_deadline_ms)(const struct arb *a);
	uint64_t (*arb_alive_until_ms)(const struct arb *a);
	uint64_t (*arb_recheck_asked_ms)(const struct arb *a);
	bool (*arb_unwatched)(const struct arb *a);
	bool (*arb_is_outdated)(const struct arb *a);
	struct extras (*arb_extras)(const struct arb *a);
	void (*arb_sight)(const struct arb *a, struct sight *s);
	const struct decree *(*arb_decree)(const struct arb *a);

	size_t pair_size;
	void (*pair_init)(struct pair *p, const struct identity *me);
	void (*pair_step)(struct pair *p, const struct event *e, struct actions *out);
	struct pair_past (*pair_remember)(const struct pair *p);
	bool (*pair_vote_outlasts_daemon)(const struct pair *p);
	struct pair_seen (*pair_see)(const struct pair *p);

	/* returns: false if there is no such rule, or if this build cannot switch rules off. */
	bool (*switch_off)(const char *rules);

	/* returns: the word for a type of event, action or log event; nullptr after the last
	 * one. */
	const char *(*word)(enum numbering numbering, uint32_t number);
	const struct extent *values;	    /* that pass between the releases as they are */
	const struct extent *bridge_fields; /* that both releases have */
};

extern const struct release release_today;

#endif
