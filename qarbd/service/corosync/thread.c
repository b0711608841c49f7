/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The service's thread for corosync. */
#include "qarbd/service/service.h"

#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/mutant.h"
#include "base/util.h"
#include "config/paths.h"
#include "sys/clock.h"
#include "sys/smallfile.h"
#include "qarbd/shared/log.h"
#include "client/qdevice.h"
#include "sys/thread.h"

enum {
	CLUSTER_RETRY_MS = 500,
	CLUSTER_QUIET_MS = 200,	    /* a reload changes keys one by one */
	CLUSTER_DECISION_MS = 2000, /* from a new ring to the vote, with time to spare */
	CLUSTER_PATHS_MS = 30000,
	CLUSTER_STACK = 2048 * 1024, /* corosync's dispatch needs 1 MiB of stack */
};

struct cluster {
	struct shm *m;
	bool map;
	uint64_t read_ms; /* 0: the configuration is up to date */
	uint64_t retry_ms;
	struct exchange exchange;
	struct cmap_pair cmap_pair;
	struct disk_uuid disk_uuid;
	uint64_t paths_ms;	  /* when to compare the paths again; 0: they are known */
	uint32_t problems_logged; /* so that each refusal is logged once */
	uint32_t warnings_logged;
	bool refused;	      /* corosync refused the file at its last reload */
	bool unread;	      /* or it could not read the file */
	bool invalid;	      /* corosync took the file, but it has errors for qarbd */
	bool votes;	      /* a wrong quorum.device.votes is being tolerated */
	bool two_node;	      /* it must be cleared in cmap */
	uint32_t extra_votes; /* what cmap has on top of the configured votes of the device */
	struct consensus consensus;
	struct config now; /* in force */
	struct config next;
	struct config_problems problems;
	struct config_items items;
};

static_assert((int)CONFIG_LINE_SIZE <= (int)SHM_LOG_SIZE, "a problem must fit into a log line");

/* returns: whether the problems differ from those that were logged last. */
static bool cluster_lines_changed(const struct config_problems *p, uint32_t *logged)
{
	uint32_t before = *logged;

	*logged = p->count == 0 ? 0 : 0x811c9dc5U;
	for (uint32_t i = 0; i < p->count && i < CONFIG_PROBLEMS_MAX; i++)
		for (const char *t = p->line[i]; *t != 0; t++)
			*logged = (*logged ^ (unsigned char)*t) * 0x01000193U;
	return *logged != before;
}

/* Log the problems unless they were logged last.  returns: whether they were logged now. */
static bool cluster_log_lines(const struct config_problems *p, uint32_t *logged,
			      enum log_level level)
{
	bool changed = cluster_lines_changed(p, logged);

	for (uint32_t i = 0; changed && i < p->count && i < CONFIG_PROBLEMS_MAX; i++)
		log_at(level, "%s", p->line[i]);
	return changed;
}

static void cluster_put_config(struct cluster *c)
{
	strangers_configure(&c->exchange.strangers, &c->next);
	LATEST_PUT(&c->m->config, &c->next);
	c->now = c->next;
	shm_wake(c->m, PROC_SUPERVISOR);
	shm_wake(c->m, PROC_DECIDER);
	shm_wake(c->m, PROC_VOTER);
	shm_wake(c->m, PROC_CHECKS);
	for (uint32_t i = 0; i < c->next.policy.arbiter_count; i++)
		shm_wake(c->m, PROC_DISK0 + i);
}

/* Change nothing else in the configuration in force. */
static void cluster_put_extras(struct cluster *c, struct extras extras)
{
	if (extras_same(extras, policy_extras(&c->now.policy)))
		return;
	c->next = c->now;
	policy_set_extras(&c->next.policy, extras);
	cluster_put_config(c);
}

/* returns: false if this must be tried again. */
static bool cluster_set_times(struct cluster *c, const struct policy *y)
{
	if (policy_has_slots(y) || cmap_pair_set(c->m, &c->items, y))
		return true;
	c->read_ms = clock_now_ms() + CLUSTER_QUIET_MS;
	return false;
}

/* May the times in force stay, although the file was refused? The file of a qnetd has none. */
static bool cluster_keeps_times(struct cluster *c)
{
	if (!policy_suits_qdevice(&c->now.policy) || !config_suits_qdevice(&c->items))
		return false;
	(void)cluster_set_times(c, &c->now.policy);
	return true;
}

/* in: running, whether a configuration is in force. */
static void cluster_refuse(struct cluster *c, bool running)
{
	uint32_t count = c->problems.count;
	bool device = config_has_device(&c->items);

	if (!running) {
		atomic_store(&c->m->waits_for, device ? SHM_WAIT_CORRECTION : SHM_WAIT_DEVICE);
		/* While qarbd waits, the other nodes may change to any configuration. */
		kept_config_forget(KEPT_CONFIG_PATH);
	}
	if (!running && !device) {
		if (cluster_lines_changed(&c->problems, &c->problems_logged))
			log_notice("corosync.conf has no quorum device yet: qarbd waits for one of "
				   "model qarb");
		return;
	}
	if (cluster_log_lines(&c->problems, &c->problems_logged, LEVEL_ERR))
		log_err("configuration refused (%u problem%s): %s", count, count == 1 ? "" : "s",
			running ? "the old one stays in force" : "qarbd waits for a correct one");
	if (!running || cluster_keeps_times(c) || !RULE(refused_times_count) ||
	    !config_follow_corosync(&c->items, &c->now, false, &c->next))
		return;
	log_warning("corosync uses quorum.device.timeout = %u and sync_timeout = %u from the "
		    "refused file, so qarbd takes them into account",
		    c->next.policy.timeout_ms, c->next.policy.sync_timeout_ms);
	cmap_times_limit(&c->next.policy);
	cluster_put_config(c);
}

static void cluster_warn(struct cluster *c)
{
	config_warn(&c->items, &c->next, &c->problems);
	(void)sbd_warn(nullptr, nullptr, &c->next.policy, &c->problems);
	nowayout_warn(nullptr, &c->next, &c->problems);
	(void)cluster_log_lines(&c->problems, &c->warnings_logged, LEVEL_WARNING);
}

/* Has this node run with a valid configuration of this cluster before? A mark in the state
 * directory records that. An unreadable mark counts as none. */
static bool cluster_ran_before(const struct cluster *c)
{
	char name[NAME_SIZE + 1];

	return statefile_read(STATE_DIR, "configured", name, sizeof(name)) == RC_OK &&
	       strcmp(name, c->next.cluster_name) == 0;
}

/* If the cluster has run before, tolerate a quorum.device.votes that is wrong for its algorithm. */
static bool cluster_tolerates_votes(struct cluster *c)
{
	if (!config_only_votes(&c->problems) || !cluster_ran_before(c))
		return false;
	if (cluster_log_lines(&c->problems, &c->problems_logged, LEVEL_ERR))
		log_err("the cluster has run before and goes on with these votes: correct them "
			"soon, because the wrong partition may become quorate");
	return true;
}

static void cluster_mark(const struct cluster *c)
{
	if (!cluster_ran_before(c) &&
	    statefile_write(STATE_DIR, "configured", c->next.cluster_name) != RC_OK)
		log_warning(STATE_DIR "/configured cannot be written: the next start will not know "
				      "that the cluster has run before");
}

static bool cluster_map_differs(const struct cluster *c, const char *key, const char *usual)
{
	const char *value = config_find(&c->items, key);

	return value != nullptr && strcmp(value, usual) != 0;
}

static bool cluster_reload_failed(const struct cluster *c)
{
	return cluster_map_differs(c, CMAP_CONFIG_RELOAD_STATUS, "1"); /* CS_OK */
}

/* If corosync cannot read the file, the flag CMAP_CONFIG_READING stays set. Until a later reload
 * can read it, votequorum ignores every change of the map. */
static void cluster_explain_reload(struct cluster *c, bool running)
{
	static const char remedy[] =
		"correct corosync.conf, check it with corosync -t, and run corosync-cfgtool -R";
	static const char keeps[] = "the old one stays in force, but after a stop qarbd would wait "
				    "until a reload succeeds";
	static const char waits[] =
		"parts of it may be missing, so qarbd waits until a reload succeeds";
	bool refused = cluster_reload_failed(c);
	bool unread = cluster_map_differs(c, CMAP_CONFIG_READING, "0");

	if (refused && !c->refused)
		log_err("corosync refused to reload its configuration: %s; %s",
			running ? keeps : waits, remedy);
	if (unread && !c->unread)
		log_err("corosync could not read corosync.conf for the reload: until it can, it "
			"ignores changes, and 'pcs quorum unblock' has no effect; %s",
			remedy);
	if (!refused && !unread && (c->refused || c->unread))
		log_notice("corosync has reloaded its configuration");
	c->refused = refused;
	c->unread = unread;
}

/* Did corosync refuse a reload? Then votequorum keeps its old values, and so must qarbd.
 * returns: whether the map must be ignored. */
static bool cluster_ignores_map(struct cluster *c, bool running)
{
	cluster_explain_reload(c, running);
	if (!c->refused && !c->unread)
		return false;
	/* Even a refused reload deletes the keys that are missing from the new file. If only one of
	 * three arbiters were left in cmap, it would be a majority for this node, while the other
	 * nodes still need two. So do not start from such a map. If corosync could not read the
	 * file, the map is unchanged. */
	if (!running)
		return c->refused;
	if (cluster_keeps_times(c) || !config_follow_corosync(&c->items, &c->now, true, &c->next))
		return true;
	log_warning(
		"corosync may now use quorum.device.timeout = %u and sync_timeout = %u, so qarbd "
		"allows for these times too",
		c->next.policy.timeout_ms, c->next.policy.sync_timeout_ms);
	cluster_put_config(c);
	return true;
}

/* In a corosync without the key, a write would only create it. */
static void cluster_check_force_gather(struct cluster *c)
{
	const char *value = config_find(&c->items, CMAP_CONFIG_FORCE_GATHER);
	bool lacks_key = c->next.policy.end_consensus &&
			 (value == nullptr || strcmp(value, "no") != 0);

	if (lacks_key && !c->consensus.lacks_key)
		log_err("end_consensus has no effect, because this corosync "
			"lacks " CMAP_CONFIG_FORCE_GATHER
			": each failover takes token + consensus; choose another profile");
	c->consensus.lacks_key = lacks_key;
	atomic_store(&c->m->lacks_force_gather, lacks_key);
}

/* Without a second path, a node that is cut off cannot be told from a dead one. While a machine
 * boots, the route to a witness may be missing, or its name unknown. */
static void cluster_check_paths(struct cluster *c)
{
	enum paths_kind kind = PATHS_SEPARATE;

	if (c->now.policy.end_consensus)
		kind = paths_compare(&c->items, &c->now).kind;
	if (kind == PATHS_SHARED && !c->consensus.one_path)
		log_warning(
			"end_consensus has no second path to the arbiters, so a failover takes as "
			"long as with the default times");
	c->consensus.one_path = kind == PATHS_SHARED || kind == PATHS_UNKNOWN;
	c->paths_ms = kind == PATHS_UNKNOWN ? clock_now_ms() + CLUSTER_PATHS_MS : 0;
}

/* Beside a corosync-qdevice, other times and a second connection to the qnetd would cost this
 * node its vote. The voter takes the lock only when it has a configuration. */
static bool cluster_waits_for_qdevice(struct cluster *c)
{
	if (!policy_suits_qdevice(&c->next.policy) || !qdevice_is_locked(QDEVICE_DIR))
		return false;
	if (atomic_exchange(&c->m->waits_for, SHM_WAIT_QDEVICE) != SHM_WAIT_QDEVICE)
		log_notice(QDEVICE_PROGRAM " runs on this node: qarbd waits until it ends");
	c->read_ms = clock_now_ms() + CLUSTER_RETRY_MS;
	return true;
}

static enum ipc_wait_for_all cluster_wait_for_all(const struct cluster *c)
{
	const char *waits = config_find(&c->items, CMAP_CONFIG_WAIT_FOR_ALL);

	if (waits == nullptr)
		return IPC_WFA_OFF;
	return strcmp(waits, "0") == 0 ? IPC_WFA_ON : IPC_WFA_WAITING;
}

static void cluster_prepare_pair(struct cluster *c)
{
	/* The peer takes a device that polls outside the group for corosync-qdevice. */
	hellos_join(&c->exchange);
	(void)cmap_pair_follow(&c->cmap_pair, c->m);
	cmap_pair_choose(&c->cmap_pair, &c->items, &c->next);
}

/* The times of a pair with a qnetd also change without a reload. */
static bool cluster_was_reloaded(const struct cluster *c)
{
	struct config before = c->now;

	if (!policy_has_slots(&before.policy)) {
		before.policy.timeout_ms = c->next.policy.timeout_ms;
		before.policy.sync_timeout_ms = c->next.policy.sync_timeout_ms;
	}
	return memcmp(&before, &c->next, sizeof(before)) != 0;
}

/* The cables count unless there are other checks than the gateway, or tie_breaker is to choose. */
static void cluster_put_links(struct cluster *c)
{
	const struct policy *y = &c->next.policy;
	struct shm_links links = {}, before = {};

	if (y->workload && (c->next.heuristics.count == 0 || c->next.heuristics.holder_stays)) {
		cmap_config_links(&c->items, c->next.own_node_id, &links);
		links.split_ms = y->token_ms + y->consensus_ms + CLUSTER_DECISION_MS;
	}
	(void)LATEST_GET(&c->m->links, &before);
	if (memcmp(&links, &before, sizeof(links)) == 0)
		return;
	LATEST_PUT(&c->m->links, &links);
	shm_wake(c->m, PROC_SUPERVISOR);
	shm_wake(c->m, PROC_CHECKS);
}

/* Add what depends on this node to the next configuration. */
static void cluster_complete(struct cluster *c, struct extras extras)
{
	/* Refuse only this key, so that a node on which sbd was set up later still has a vote. */
	if (!sbd_allows(nullptr, &c->next.policy, &c->problems)) {
		log_err("end_consensus stays off: %s", c->problems.line[0]);
		c->next.policy.end_consensus = false;
	}
	policy_set_extras(&c->next.policy, extras);
	cmap_times_limit(&c->next.policy);
	cluster_check_force_gather(c);
	cluster_put_links(c);
	/* A restarted service finds the configuration in force, but must compare the paths too. */
	c->paths_ms = clock_now_ms();
}

/* A restart must not cost the vote that a running daemon would keep. So if the map is refused, put
 * the configuration of the previous daemon in force. The next read then finds the refusal.
 * in: partial, whether corosync itself has refused the file.
 * returns: false if there is no such configuration. */
static bool cluster_resume(struct cluster *c, struct extras extras, bool partial)
{
	struct config kept;

	if (!RULE(a_restart_keeps_the_configuration) ||
	    !kept_config_load(KEPT_CONFIG_PATH, &c->items, &kept))
		return false;
	c->next = kept;
	if (cluster_waits_for_qdevice(c))
		return true;
	if (!policy_has_slots(&kept.policy))
		cluster_prepare_pair(c);
	else
		(void)config_follow_corosync(&c->items, &kept, partial, &c->next);
	if (!cluster_set_times(c, &c->next.policy))
		return true;
	cluster_complete(c, extras);
	log_notice("qarbd goes on with the configuration that it had before its restart");
	atomic_store(&c->m->config_refused, 1);
	cluster_put_config(c);
	c->read_ms = clock_now_ms();
	return true;
}

static void cluster_take_config(struct cluster *c)
{
	bool changed = false;
	bool running = LATEST_GET(&c->m->config, &c->now) != 0;
	struct extras extras;
	enum rc rc;

	/* A whole reload may have happened between two of the requests. */
	if (cmap_config_read(&c->items) != RC_OK || cmap_config_dispatch(&changed) != RC_OK ||
	    changed) {
		c->read_ms = clock_now_ms() + CLUSTER_QUIET_MS;
		return;
	}
	c->read_ms = 0;
	extras = cmap_times_take_out(&c->items);
	c->extra_votes = cmap_times_take_out_votes(&c->items);
	/* Without a device, votequorum keeps its old times. */
	if (running && config_has_device(&c->items))
		cluster_put_extras(c, extras);
	c->invalid = false;
	c->two_node = two_node_needs_clearing(&c->items);
	atomic_store(&c->m->wait_for_all, cluster_wait_for_all(c));
	if (!running && cluster_reload_failed(c) && cluster_resume(c, extras, true))
		return;
	if (cluster_ignores_map(c, running)) {
		atomic_store(&c->m->config_refused, running);
		return;
	}
	rc = config_parse(&c->items, &c->next, &c->problems);
	c->votes = rc != RC_OK && (!running || c->votes) && cluster_tolerates_votes(c);
	if (c->votes)
		rc = RC_OK;
	if (rc == RC_OK && c->next.own_node_id == 0) {
		c->read_ms = clock_now_ms() + CLUSTER_RETRY_MS;
		return;
	}
	c->invalid = rc != RC_OK && config_model_is_supported(&c->items);
	if (!running && c->invalid && cluster_resume(c, extras, false))
		return;
	if (rc == RC_OK && running)
		rc = config_reload_check(&c->now, &c->next, &c->problems);
	atomic_store(&c->m->config_refused, running && rc != RC_OK);
	if (rc != RC_OK) {
		cluster_refuse(c, running);
		return;
	}
	if (!running && cluster_waits_for_qdevice(c))
		return;
	if (!policy_has_slots(&c->next.policy))
		cluster_prepare_pair(c);
	if (!cluster_set_times(c, &c->next.policy))
		return;
	if (running && c->problems_logged != 0 && !c->votes)
		log_notice("the configuration is good again");
	if (!c->votes)
		c->problems_logged = 0;
	cluster_complete(c, extras);
	if (running && memcmp(&c->now, &c->next, sizeof(c->now)) == 0)
		return;
	if (running && cluster_was_reloaded(c))
		log_notice("configuration reloaded");
	cluster_put_config(c);
	kept_config_save(KEPT_CONFIG_PATH, &c->items);
	if (!c->votes)
		cluster_mark(c);
	cluster_warn(c);
}

/* After a reload that corosync has refused, a write would make votequorum read what is left of the
 * map. But a mistake that only qarbd finds must not keep it from raising votequorum's timeout and
 * sync_timeout. */
static bool cluster_is_up_to_date(struct cluster *c)
{
	bool changed = false;

	if (!c->map || c->read_ms != 0 || c->unread)
		return false;
	if (atomic_load(&c->m->config_refused) != 0 && !c->invalid)
		return false;
	if (cmap_config_dispatch(&changed) == RC_OK && !changed)
		return true;
	c->read_ms = clock_now_ms() + CLUSTER_QUIET_MS;
	return false;
}

/* If qarbd has refused a file, votequorum rightly has other votes. */
static bool cluster_must_correct_votes(const struct cluster *c)
{
	return atomic_load(&c->m->config_refused) == 0 &&
	       cmap_votes_are_wrong(c->m, &c->now, c->extra_votes);
}

/* A write makes votequorum send its present vote, and a "yes" must not stay queued in a broken
 * ring. So write only when a hello has just gone round the ring, or when this node has left. */
static void cluster_write_map(struct cluster *c)
{
	struct extras wanted = cmap_times_wanted(c->m);
	struct policy before = c->now.policy;
	bool ring_works = hellos_take_echo(&c->exchange);

	if (c->two_node && ring_works && cluster_is_up_to_date(c))
		two_node_clear(c->m, &c->items);
	if (ring_works && cluster_must_correct_votes(c) && cluster_is_up_to_date(c)) {
		cmap_votes_correct(c->m, &c->now, c->extra_votes);
		c->read_ms = clock_now_ms() + CLUSTER_QUIET_MS;
	}
	if (extras_same(wanted, policy_extras(&before)) ||
	    (!ring_works && atomic_load(&c->m->left) == 0) || !cluster_is_up_to_date(c))
		return;
	cluster_put_extras(c, cmap_times_during(policy_extras(&before), wanted));
	/* If the decider has stopped asking meanwhile, its slot may no longer publish the longer
	 * times. */
	if (extras_same(wanted, cmap_times_wanted(c->m)) && cmap_times_set(&before, wanted))
		cluster_put_extras(c, wanted);
	else
		c->read_ms = clock_now_ms() + CLUSTER_QUIET_MS;
}

/* returns: when to call this again. */
static uint64_t cluster_watch_totem(struct cluster *c)
{
	if (c->map && (c->now.policy.end_consensus || c->now.heuristics.count != 0))
		return consensus_step(&c->consensus, c->m, &c->now);
	consensus_stop(&c->consensus, c->m);
	return UINT64_MAX;
}

static void cluster_connect(struct cluster *c)
{
	uint64_t now = clock_now_ms();

	if ((c->map && c->exchange.joined) || now < c->retry_ms)
		return;
	c->retry_ms = now + CLUSTER_RETRY_MS;
	if (!c->map) {
		c->map = cmap_config_connect() == RC_OK;
		c->read_ms = c->map ? now : 0;
		consensus_stop(&c->consensus, c->m);
		if (!c->map && !RULE(corosync_is_retried))
			c->retry_ms = UINT64_MAX;
	}
	if (c->map && !c->exchange.joined && LATEST_GET(&c->m->config, &c->now) != 0)
		hellos_join(&c->exchange);
}

static void cluster_round(struct cluster *c)
{
	struct pollfd p[3];
	uint64_t until_ms;
	bool changed = false, has_suspects;

	cluster_connect(c);
	if (cmap_pair_follow(&c->cmap_pair, c->m) && c->map)
		c->read_ms = clock_now_ms();
	if (c->map && c->read_ms != 0 && clock_now_ms() >= c->read_ms)
		cluster_take_config(c);
	cluster_write_map(c);
	/* This looks up names, which may take long. */
	if (c->paths_ms != 0 && clock_now_ms() >= c->paths_ms &&
	    !gather_waits(&c->consensus.gather))
		cluster_check_paths(c);
	hellos_send(&c->exchange);
	disk_uuid_follow(&c->disk_uuid, c->m, &c->now);
	has_suspects = strangers_watch(&c->exchange.strangers);
	until_ms = hellos_send_decree(&c->exchange, has_suspects || cluster_must_correct_votes(c));
	until_ms = min_u64(until_ms, hellos_send_notice(&c->exchange));
	until_ms = min_u64(until_ms, pacemakers_watch(&c->exchange));
	until_ms = min_u64(until_ms, hellos_renew(&c->exchange));
	until_ms = min_u64(until_ms, cluster_watch_totem(c));
	if (!c->map || !c->exchange.joined)
		until_ms = min_u64(until_ms, c->retry_ms);
	if (c->read_ms != 0)
		until_ms = min_u64(until_ms, c->read_ms);
	p[0] = (struct pollfd){ .fd = c->m->wake_fd[PROC_CLUSTER], .events = POLLIN };
	p[1] = (struct pollfd){ .fd = c->map ? cmap_config_fd() : -1, .events = POLLIN };
	p[2] = (struct pollfd){ .fd = c->exchange.joined ? cpg_messages_fd() : -1,
				.events = POLLIN };
	shm_wait(p, 3, until_ms);
	if (p[1].revents != 0 && cmap_config_dispatch(&changed) != RC_OK) {
		cmap_config_close();
		c->map = false;
	}
	if (changed)
		c->read_ms = clock_now_ms() + CLUSTER_QUIET_MS;
	if (p[2].revents != 0)
		hellos_receive(&c->exchange);
}

static void *cluster_run(void *user)
{
	struct cluster *c = user;

	log_init_thread(PROC_CLUSTER);
	hellos_init(&c->exchange, c->m, &c->now);
	for (;;)
		cluster_round(c);
	return nullptr;
}

enum rc corosync_thread_start(struct shm *m)
{
	/* Allocate this here. A static variable would exist in every process, and some processes
	 * lock their memory. */
	struct cluster *c = calloc(1, sizeof(*c));

	if (c == nullptr)
		return RC_AGAIN;
	c->m = m;
	cmap_pair_recall(&c->cmap_pair, m);
	if (thread_start(cluster_run, c, CLUSTER_STACK))
		return RC_OK;
	free(c);
	return RC_AGAIN;
}
