/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "qarbctl/change/plan/before_after.h"

#include <string.h>

#include "cib/fencing/fences_first.h"
#include "model/gateway.h"
#include "model/kind.h"
#include "qarbctl/change/plan/gains_and_costs.h"
#include "qarbctl/change/plan/expected_times.h"
#include "qarbctl/change/plan/unseen_uplink.h"
#include "qarbctl/status/text.h"

static void print_device(const struct job *job)
{
	static const char *const programs[] = { [NODE_QARB] = "qarbd",
						[NODE_QDEVICE] = "corosync-qdevice" };
	const char *old = programs[job->before.device], *new = programs[job->after.device];

	if (job->before.device == job->after.device)
		return;
	if (old == nullptr)
		(void)printf("  - make %s the quorum device\n", new);
	else if (new == nullptr)
		(void)printf("  - remove %s, and leave the cluster without a quorum device\n", old);
	else
		(void)printf("  - replace %s by %s as the quorum device\n", old, new);
}

static const char *before_after_arbiter(const struct config *c, uint32_t i)
{
	return status_arbiter_called(c->arbiter[i].device, c->arbiter[i].label, c->cluster_name);
}

/* returns: what the initialisation does to an arbiter, to follow its name. */
static const char *before_after_initialisation(const struct job *job, uint32_t i)
{
	if (!job->flags.initialise)
		return "";
	if (kind_of(job->after.config.arbiter[i].device)->is_remote)
		return ", with a new record for this cluster";
	return ", and overwrite it";
}

static void before_after_print_arbiters(const struct job *job)
{
	const struct config *old = &job->before.config, *new = &job->after.config;
	bool repairs = job->flags.initialise && node_same_arbiters(old, new);

	if (job->before.suits_qdevice && job->after.suits_qdevice)
		return;
	for (uint32_t i = 0; i < old->policy.arbiter_count; i++)
		if (!node_has_arbiter(new, &old->arbiter[i]))
			(void)printf("  - stop using the %s\n", before_after_arbiter(old, i));
	for (uint32_t i = 0; i < new->policy.arbiter_count; i++)
		if (repairs || !node_has_arbiter(old, &new->arbiter[i]))
			(void)printf("  - use the %s as arbiter%s\n", before_after_arbiter(new, i),
				     before_after_initialisation(job, i));
}

void before_after_print_parts(const struct job *job)
{
	struct members added = job_added(job), removed = job_removed(job);

	print_device(job);
	before_after_print_arbiters(job);
	for (uint32_t i = 0; i < added.count; i++)
		(void)printf("  - add the node %s\n", node_name(&job->after, added.node_id[i]));
	for (uint32_t i = 0; i < removed.count; i++)
		(void)printf("  - remove the node %s\n",
			     node_name(&job->before, removed.node_id[i]));
}

/* ---- the table ---- */

/* The cluster before or after the change. */
struct side {
	const struct node_file *file;
	const struct policy *policy; /* of qarbd; nullptr if that is not the device */
	struct conf conf;
	struct expected_times outlook;
	struct fences_first fence;
};

static void side_read(struct side *s, const struct node_file *file,
		      const struct fences_first *fence)
{
	static struct config_problems ignored;

	s->file = file;
	s->policy = file->device == NODE_QARB ? &file->config.policy : nullptr;
	s->fence = *fence;
	conf_begin(&s->conf, file->text);
	s->outlook = (struct expected_times){ .links = file->cluster.links };
	if (s->policy != nullptr)
		s->outlook = expected_times_of_file(&s->conf.items, &file->config, &ignored);
}

static const char *side_tie_breaker(const struct side *s)
{
	const char *key = s->file->suits_qdevice ? DEVICE "net.tie_breaker" : QARB "tie_breaker";
	const char *value = config_find(&s->conf.items, key);

	if (value == nullptr || strcmp(value, "lowest") == 0)
		return "the lowest node ID";
	if (strcmp(value, "highest") == 0)
		return "the highest node ID";
	return text_make("node %s", value);
}

static const char *side_tie_winner(const struct side *s)
{
	if (s->file->device == NODE_NO_DEVICE)
		return conf_has(&s->conf, "quorum.two_node", "1") ? "the first to fence" : "nobody";
	if (s->policy != nullptr && s->policy->workload_auto && s->fence.known)
		return "the side with the services";
	return side_tie_breaker(s);
}

static const char *side_winner_of_pair(const struct side *s)
{
	return config_total_votes(&s->file->cluster) == 2 ? side_tie_winner(s) : nullptr;
}

static const char *side_winner_of_halves(const struct side *s)
{
	uint32_t votes = config_total_votes(&s->file->cluster);

	return votes > 2 && votes % 2 == 0 ? side_tie_winner(s) : nullptr;
}

static const char *side_unreachable(const struct side *s)
{
	const char *gateway = config_find(&s->conf.items, QARB "gateway");

	if (s->policy == nullptr)
		return "can win a split";
	if (gateway == nullptr && unseen_uplink_cables_count(&s->file->config) &&
	    unseen_uplink_reason() == nullptr)
		return "loses, if it is unplugged";
	if (gateway == nullptr)
		return "can win a split";
	if (strncmp(gateway, GATEWAY_LINK, strlen(GATEWAY_LINK)) == 0)
		return "loses, if its client link is down";
	return "loses, if its gateway is silent";
}

static const char *side_failover(const struct side *s)
{
	struct gains_and_costs_failover f = gains_and_costs_failover(s->file, &s->outlook);

	if (f.least_ms == f.most_ms)
		return text_seconds(f.most_ms);
	return text_make("%.1f to %s", (double)f.least_ms / 1000, text_seconds(f.most_ms));
}

static struct times_tolerance side_tolerance(const struct side *s)
{
	return expected_times_tolerance(
		&s->outlook, s->policy != nullptr ? s->policy : &s->file->cluster.policy);
}

static const char *side_pause(const struct side *s)
{
	return text_seconds(side_tolerance(s).node_pause_ms);
}

static const char *side_cut(const struct side *s)
{
	return text_seconds(side_tolerance(s).link_cut_ms);
}

/* The lease is for a node that has had the vote alone, not for one that loses its peer later. */
static const char *side_last_node(const struct side *s)
{
	bool waits = conf_has(&s->conf, "quorum.wait_for_all", "1");
	const char *lease;

	if (s->file->device == NODE_NO_DEVICE || s->file->cluster.nodes.count != 2)
		return nullptr;
	if (s->policy == nullptr && waits && conf_has(&s->conf, DEVICE "net.algorithm", "lms"))
		return "keeps quorum";
	if (s->policy == nullptr || s->policy->outage_ms == 0)
		return waits ? "waits for all nodes" : "loses quorum";
	lease = text_time(gains_and_costs_outage_ms(s->policy));
	if (waits)
		return text_make("waits for all nodes after %s", lease);
	return text_make("keeps quorum for %s, by a lease", lease);
}

static const char *side_hang(const struct side *s)
{
	if (s->policy == nullptr || !s->policy->evict || !fences_first_evicts_hangs(&s->fence))
		return "keeps its services";
	return text_make("is fenced after %u to %u s", timing_hang_ms(s->policy) / 1000,
			 timing_hang_latest_ms(s->policy) / 1000);
}

static const char *side_old_data(const struct side *s)
{
	enum cold_start cold_start = s->policy != nullptr ? s->policy->cold_start : COLD_START_ANY;
	bool implied = conf_has(&s->conf, "quorum.two_node", "1") &&
		       !conf_has(&s->conf, "quorum.wait_for_all", "0");

	if (implied || conf_has(&s->conf, "quorum.wait_for_all", "1") ||
	    cold_start == COLD_START_ALL)
		return "waits at boot for all nodes";
	if (s->policy == nullptr || !gains_and_costs_knows_last(s->policy, &s->fence))
		return "can start first";
	return "waits at boot for one that ran later";
}

/* A function returns nullptr if its row does not apply to that cluster. */
static const struct {
	const char *label;
	const char *(*describe)(const struct side *s);
} aspects[] = {
	{ "a split is won by", side_winner_of_pair },
	{ "an even split is won by", side_winner_of_halves },
	{ "a node cut off from clients", side_unreachable },
	{ "from a crash until fencing begins", side_failover },
	{ "longest node freeze tolerated", side_pause },
	{ "longest link outage tolerated", side_cut },
	{ "a last node that loses its arbiter", side_last_node },
	{ "a node whose Pacemaker hangs", side_hang },
	{ "a node that was off longer", side_old_data },
};

struct table {
	uint32_t count;
	struct {
		const char *label, *now, *afterwards;
	} row[ARRAY_SIZE(aspects) + 2 * (size_t)CONFIG_ITEMS_MAX];
};

static void table_add(struct table *t, const char *label, const char *now, const char *afterwards)
{
	if (now == nullptr || afterwards == nullptr || strcmp(now, afterwards) == 0)
		return;
	t->row[t->count].label = label;
	t->row[t->count].now = now;
	t->row[t->count++].afterwards = afterwards;
}

static void table_print(const struct table *t)
{
	size_t label_width = 0, now_width = strlen("now");

	(void)putchar('\n');
	if (t->count == 0)
		return;
	for (uint32_t i = 0; i < t->count; i++) {
		label_width = (size_t)max_u64(label_width, strlen(t->row[i].label));
		now_width = (size_t)max_u64(now_width, strlen(t->row[i].now));
	}
	(void)printf("  %*s  %-*s  afterwards\n", (int)label_width, "", (int)now_width, "now");
	for (uint32_t i = 0; i < t->count; i++)
		(void)printf("  %-*s  %-*s  %s\n", (int)label_width, t->row[i].label,
			     (int)now_width, t->row[i].now, t->row[i].afterwards);
	(void)putchar('\n');
}

/* returns: the key as people type it, or nullptr if the plan says that in other words. */
static const char *key_label(const struct job *job, const char *key)
{
	if (strncmp(key, "nodelist.", strlen("nodelist.")) == 0 ||
	    strcmp(key, "totem.config_version") == 0)
		return nullptr;
	if (strncmp(key, QARB, strlen(QARB)) != 0)
		return key;
	key += strlen(QARB);
	if (kind_named(key) == nullptr && strncmp(key, "arbiter", strlen("arbiter")) != 0)
		return key;
	return node_same_arbiters(&job->before.config, &job->after.config) ? key : nullptr;
}

/* returns: the text for a key that is not set. */
static const char *before_after_default(const char *key)
{
	FOR_EACH_KEY (k)
		if (k->type == KEY_NUMBER && k->fallback != 0 && strcmp(k->name, key) == 0)
			return text_make("%u (default)", k->fallback);
	return "not set";
}

static void add_keys(struct table *t, const struct job *job, const struct config_items *old,
		     const struct config_items *new)
{
	for (const struct config_item *i = new->item; i < new->item + new->count; i++) {
		const char *label = key_label(job, i->key);
		const char *now = config_find(old, i->key);

		if (label != nullptr)
			table_add(t, label, now != nullptr ? now : before_after_default(i->key),
				  i->value);
	}
	for (const struct config_item *i = old->item; i < old->item + old->count; i++) {
		const char *label = key_label(job, i->key);

		if (label != nullptr && config_find(new, i->key) == nullptr)
			table_add(t, label, i->value, before_after_default(i->key));
	}
}

/* A new device, or one that leaves its qnetd, comes with a whole section of keys. */
static bool shows_keys(const struct job *job)
{
	return job->before.device == job->after.device &&
	       job->before.suits_qdevice == job->after.suits_qdevice;
}

/* Nothing is known about the behaviour with a file that qarbd refuses. */
static bool before_after_is_known(const struct node_file *file)
{
	return file->device != NODE_QARB || file->valid;
}

void before_after_print_table(const struct job *job)
{
	static struct side now, afterwards;
	static struct table table;
	struct fences_first fence = fences_first_decide(FENCES_FIRST_SAVED);

	table.count = 0;
	side_read(&now, &job->before, &fence);
	side_read(&afterwards, &job->after, &fence);
	if (before_after_is_known(&job->before) && before_after_is_known(&job->after))
		for (size_t i = 0; i < ARRAY_SIZE(aspects); i++)
			table_add(&table, aspects[i].label, aspects[i].describe(&now),
				  aspects[i].describe(&afterwards));
	if (shows_keys(job))
		add_keys(&table, job, &now.conf.items, &afterwards.conf.items);
	table_print(&table);
}
