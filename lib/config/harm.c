/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config/harm.h"

#include <fnmatch.h>
#include <stdio.h>
#include <string.h>
#include <strings.h>

#include "arbiter/address.h"
#include "model/config_key.h"

enum {
	HARM_SPARE_ARBITERS = 3, /* with fewer, the failure of one affects all nodes at once */
	HARM_PATH_FAILOVER_MS = 20000,
};

static const char *harm_watchdog(const struct config *c)
{
	return c->watchdog[0] != 0 ? c->watchdog : nullptr;
}

static const char *harm_on_loss(const struct config *c)
{
	return c->policy.on_loss != SELF_NOTHING ? self_act_words[c->policy.on_loss] : nullptr;
}

static const char *harm_find_lone_watchdog(const struct harm_facts *f)
{
	if (f->config->policy.arbiter_count >= HARM_SPARE_ARBITERS)
		return nullptr;
	return harm_watchdog(f->config);
}

static const char *harm_find_lone_on_loss(const struct harm_facts *f)
{
	if (f->config->policy.arbiter_count >= HARM_SPARE_ARBITERS)
		return nullptr;
	return harm_on_loss(f->config);
}

static const char *harm_find_impatient_check(const struct harm_facts *f)
{
	const struct policy *y = &f->config->policy;
	bool can_be_unfit = f->config->heuristics.count != 0 && !y->fitness_only_ranks;
	bool removes_unfit = y->on_loss != SELF_NOTHING || (y->evict && y->evict_on_score);

	return y->end_consensus && can_be_unfit && removes_unfit ? "on" : nullptr;
}

/* Do a and b name the same host? A name without a domain is the same as that name in any domain. */
static bool harm_same_host(const char *a, const char *b)
{
	size_t length = strlen(a) < strlen(b) ? strlen(a) : strlen(b);

	if (length == 0 || strncasecmp(a, b, length) != 0)
		return false;
	return a[length] == b[length] ||
	       (memchr(a, '.', length) == nullptr && (a[length] == '.' || b[length] == '.'));
}

bool harm_is_node(const struct config_items *items, const char *host)
{
	for (const struct config_item *i = items->item; i < items->item + items->count; i++)
		if ((fnmatch("nodelist.node.*.name", i->key, 0) == 0 ||
		     fnmatch("nodelist.node.*.ring?_addr", i->key, 0) == 0) &&
		    harm_same_host(host, i->value))
			return true;
	return false;
}

static const char *harm_find_arbiter_on_node(const struct harm_facts *f)
{
	const struct config *c = f->config;

	if (c->nodes.count < 2)
		return nullptr;
	if (policy_suits_qdevice(&c->policy))
		return harm_is_node(f->items, c->net.host) ? c->arbiter[0].device : nullptr;
	for (uint32_t i = 0; i < c->policy.arbiter_count; i++) {
		struct address address = address_of(&c->arbiter[i]);

		for (uint32_t k = 0; k < address.host_count; k++)
			if (harm_is_node(f->items, address.host[k]))
				return c->arbiter[i].device;
	}
	return nullptr;
}

static const char *harm_find_waiting_last_node(const struct harm_facts *f)
{
	const struct policy *y = &f->config->policy;
	const char *wait = config_find(f->items, "quorum.wait_for_all");

	if (policy_has_slots(y) || y->algorithm != ALGORITHM_LMS)
		return nullptr;
	return wait != nullptr && strcmp(wait, "0") != 0 ? wait : nullptr;
}

/* One failing switch stops all multipath devices of all nodes for a while. */
static const char *harm_find_multipath(const struct harm_facts *f)
{
	const struct policy *y = &f->config->policy;
	uint32_t others = ((1U << y->arbiter_count) - 1) & ~f->multipath;

	if (f->multipath == 0 || arbiters_are_majority(others, y->arbiter_count))
		return nullptr;
	if (y->hold_ms + y->dead_ms >= HARM_PATH_FAILOVER_MS)
		return nullptr;
	return harm_on_loss(f->config);
}

static const char *harm_find_nowayout(const struct harm_facts *f)
{
	return f->nowayout ? harm_watchdog(f->config) : nullptr;
}

static const struct harm_row {
	const char *key;
	const char *(*find)(const struct harm_facts *f);
	const char *effect, *cure;
} harm_rows[HARM_COUNT] = {
#define HARM(name, ...) [HARM_##name] = { __VA_ARGS__ },
#include "config/harm.def"
#undef HARM
};

bool harm_find(enum harm_id id, const struct harm_facts *facts, struct harm *harm)
{
	const struct harm_row *row = &harm_rows[id];
	const char *value = row->find(facts);

	if (value == nullptr)
		return false;
	(void)snprintf(harm->text, sizeof(harm->text), "%s = %s: %s", row->key, value, row->effect);
	harm->cure = row->cure;
	return true;
}

void harm_warn(enum harm_id id, const struct harm_facts *facts, struct config_problems *warnings)
{
	struct harm harm;

	if (harm_find(id, facts, &harm))
		config_problem(warnings, "%s; %s", harm.text, harm.cure);
}
