/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "qarbctl/change/edit/rest_key.h"

#include "model/config_key.h"
#include "model/kind.h"
#include "qarbctl/node/node.h"
#include "rules/timing.h"

#define REST_KEY QARB "rest_ms"
#define REST_MS_OF_WITNESS "12000"
/* After each message the token circles this often before it is held. Resting nodes send messages so
 * often that with corosync's default of 30 it would circle for much of the time. Totem also holds
 * it while it recovers a new ring, which takes four rounds, so less would delay a failover. */
#define ROTATIONS_KEY "totem.seqno_unchanged_const"
#define ROTATIONS_AT_REST "5"

static bool rest_key_is_metered(const struct conf *f)
{
	static struct config c;

	config_arbiters(&f->items, &c);
	return kind_any_is_metered(&c);
}

/* With a bucket, rest is the default. */
static bool is_on(const struct conf *f)
{
	if (config_find(&f->items, REST_KEY) == nullptr)
		return rest_key_is_metered(f);
	return !conf_has(f, REST_KEY, "0");
}

void rest_key_fit_totem(struct conf *f)
{
	if (is_on(f) && config_find(&f->items, ROTATIONS_KEY) == nullptr) {
		conf_set(f, ROTATIONS_KEY, ROTATIONS_AT_REST);
		config_problem(&f->reasons,
			       ROTATIONS_KEY ": " ROTATIONS_AT_REST
					     " is chosen: an idle corosync then sends less.");
	} else if (!is_on(f) && conf_has(f, ROTATIONS_KEY, ROTATIONS_AT_REST)) {
		conf_remove(f, ROTATIONS_KEY);
		config_problem(&f->reasons, ROTATIONS_KEY " is removed: only rest_ms needs it.");
	}
}

void rest_key_switch_off(struct conf *f, const char *why)
{
	if (!is_on(f))
		return;
	if (rest_key_is_metered(f)) {
		config_problem(&f->reasons,
			       "the cluster keeps its rest, because requests to a bucket "
			       "cost money. Without a bucket it would not: %s.",
			       why);
		return;
	}
	conf_unset(f, REST_KEY);
	config_problem(&f->reasons, "rest_ms is removed: %s.", why);
	rest_key_fit_totem(f);
}

/* With end_consensus, a rest shortens the pause that a node may make. A watchdog needs heartbeats,
 * and a rest needs the long lease. */
static bool rest_key_suits(const struct config *c)
{
	return !c->policy.end_consensus && c->watchdog[0] == 0 && c->policy.outage_ms != 0;
}

void rest_key_follow_arbiters(struct conf *f)
{
	static struct node_file old, new;
	bool was_metered, was_remote, is_remote;

	node_parse(&old, f->origin);
	node_parse(&new, f->text);
	was_metered = old.device == NODE_QARB && kind_any_is_metered(&old.config);
	was_remote = old.device == NODE_QARB && policy_remote(&old.config.policy) != 0 &&
		     !was_metered;
	is_remote = policy_remote(&new.config.policy) != 0;
	if (kind_any_is_metered(&new.config)) {
		if (!was_metered && conf_has(f, REST_KEY, REST_MS_OF_WITNESS)) {
			conf_unset(f, REST_KEY);
			config_problem(&f->reasons,
				       "rest_ms is removed: with a bucket, its default is %d.",
				       REST_MS_WITH_BUCKET);
		}
		rest_key_fit_totem(f);
		return;
	}
	if (was_remote && !is_remote && conf_has(f, REST_KEY, REST_MS_OF_WITNESS))
		rest_key_switch_off(f, "a disk gains nothing from it");
	if (was_remote || !is_remote || !rest_key_suits(&new.config) ||
	    config_find(&f->items, REST_KEY) != nullptr) {
		if (was_metered)
			rest_key_fit_totem(f);
		return;
	}
	conf_set(f, REST_KEY, REST_MS_OF_WITNESS);
	config_problem(&f->reasons, "rest_ms: " REST_MS_OF_WITNESS
				    " is chosen: a calm cluster then seldom asks its witness.");
	rest_key_fit_totem(f);
}
