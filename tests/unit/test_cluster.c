/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Which changes of corosync's map the service takes, and which it ignores. */
#include <setjmp.h>
#include <stdarg.h>
#include <stdatomic.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <string.h>
#include <sys/eventfd.h>
#include <unistd.h>

#include <cmocka.h>

#include "base/util.h"
#include "qarbd/service/service.h"
#include "sys/clock.h"
#include "sys/smallfile.h"
#include "config/config.h"
#include "qarbd/shared/log.h"

enum { ANSWER_MS = 20000 };

/* corosync's map.  The thread reads it only after change() has woken it. */
static struct {
	int fd;
	_Atomic uint32_t reads;
	_Atomic uint32_t handled;    /* of these reads, those whose outcome is there */
	const char *const *arbiters; /* ended by nullptr */
	const char *hook;	     /* nullptr: none */
	const char *hook_meanwhile;  /* not nullptr: a reload takes this one during the next read */
	bool refused;
	bool unread;
	const char *waits; /* nullptr: wait_for_all is off */
	bool end_consensus;
	bool lacks_key; /* runtime.force_gather */
	bool sbd;	/* runs without a disk */
	_Atomic uint32_t looks;
	_Atomic uint32_t gathers;
	_Atomic uint32_t forced;
} map;

static struct shm *m;
static char log_text[8192];
static char mark[NAME_SIZE]; /* the cluster that has run before */
static uint32_t marks_written;

enum rc __wrap_cmap_config_connect(void);
int __wrap_cmap_config_fd(void);
enum rc __wrap_cmap_config_dispatch(bool *changed);
enum rc __wrap_cmap_config_read(struct config_items *items);
bool __wrap_cmap_totem_connect(void);
bool __wrap_cmap_totem_counts(struct gather_counts *counts);
bool __wrap_cmap_totem_force_gather(void);
bool __wrap_sbd_allows(const char *path, const struct policy *y, struct config_problems *p);
bool __real_sbd_allows(const char *path, const struct policy *y, struct config_problems *p);
enum rc __wrap_cpg_messages_connect(void (*take)(const struct hello_record *r, void *user),
				    void *user);
enum rc __wrap_statefile_read(const char *dir, const char *name, char *line, size_t size);
enum rc __wrap_statefile_write(const char *dir, const char *name, const char *line);
void __wrap_nowayout_warn(const char *root, const struct config *c,
			  struct config_problems *warnings);
bool __wrap_kept_config_load(const char *path, const struct config_items *refused,
			     struct config *c);
void __wrap_kept_config_save(const char *path, const struct config_items *items);
void __wrap_kept_config_forget(const char *path);

void __wrap_kept_config_forget(const char *)
{
}

void __wrap_kept_config_save(const char *, const struct config_items *)
{
}

bool __wrap_kept_config_load(const char *, const struct config_items *, struct config *)
{
	return false;
}

enum rc __wrap_cmap_config_connect(void)
{
	return RC_OK;
}

/* The thread asks for it before it waits again. */
int __wrap_cmap_config_fd(void)
{
	atomic_store(&map.handled, atomic_load(&map.reads));
	return map.fd;
}

enum rc __wrap_cmap_config_dispatch(bool *changed)
{
	uint64_t count;

	*changed = read(map.fd, &count, sizeof(count)) == (ssize_t)sizeof(count);
	return RC_OK;
}

enum rc __wrap_cmap_config_read(struct config_items *items)
{
	const uint64_t one = 1;
	char key[CONFIG_KEY_SIZE];

	memset(items, 0, sizeof(*items));
	config_add(items, "totem.cluster_name", "lab");
	config_add(items, "nodelist.node.0.nodeid", "1");
	config_add(items, "nodelist.node.1.nodeid", "2");
	config_add(items, "runtime.votequorum.this_node_id", "1");
	config_add(items, "quorum.provider", "corosync_votequorum");
	config_add(items, "quorum.device.model", "qarb");
	config_add(items, "quorum.device.timeout", "1000");
	config_add(items, "quorum.device.sync_timeout", "2000");
	config_add(items, "quorum.device.qarb.end_consensus", map.end_consensus ? "on" : "off");
	config_add(items, CMAP_CONFIG_RELOAD_STATUS, map.refused ? "7" : "1");
	config_add(items, CMAP_CONFIG_READING, map.unread ? "1" : "0");
	if (!map.lacks_key)
		config_add(items, CMAP_CONFIG_FORCE_GATHER, "no");
	if (map.waits != nullptr)
		config_add(items, CMAP_CONFIG_WAIT_FOR_ALL, map.waits);
	if (map.hook != nullptr)
		config_add(items, "quorum.device.qarb.on_arbiter", map.hook);
	for (const char *const *name = map.arbiters; *name != nullptr; name++) {
		(void)snprintf(key, sizeof(key), "quorum.device.qarb.arbiter.%s.type", *name);
		config_add(items, key, "disk");
		(void)snprintf(key, sizeof(key), "quorum.device.qarb.arbiter.%s.label", *name);
		config_add(items, key, *name);
	}
	if (map.hook_meanwhile != nullptr) {
		map.hook = map.hook_meanwhile;
		map.hook_meanwhile = nullptr;
		assert_int_equal(write(map.fd, &one, sizeof(one)), sizeof(one));
	}
	atomic_fetch_add(&map.reads, 1);
	return RC_OK;
}

bool __wrap_cmap_totem_connect(void)
{
	return true;
}

bool __wrap_cmap_totem_counts(struct gather_counts *counts)
{
	uint32_t gathers = atomic_load(&map.gathers);

	*counts = (struct gather_counts){ .commits = 1, .joins = gathers, .gathers = gathers };
	atomic_fetch_add(&map.looks, 1);
	return true;
}

bool __wrap_cmap_totem_force_gather(void)
{
	atomic_fetch_add(&map.forced, 1);
	return true;
}

bool __wrap_sbd_allows(const char *path, const struct policy *y, struct config_problems *p)
{
	assert_null(path);
	return !map.sbd || __real_sbd_allows("/proc/version", y, p);
}

enum rc __wrap_cpg_messages_connect(void (*)(const struct hello_record *, void *), void *)
{
	return RC_AGAIN;
}

enum rc __wrap_statefile_read(const char *, const char *name, char *line, size_t size)
{
	if (strcmp(name, "configured") != 0)
		return RC_NOTFOUND;
	(void)snprintf(line, size, "%s", mark);
	return RC_OK;
}

enum rc __wrap_statefile_write(const char *, const char *name, const char *line)
{
	assert_string_equal(name, "configured");
	(void)snprintf(mark, sizeof(mark), "%s", line);
	marks_written++;
	return RC_OK;
}

void __wrap_nowayout_warn(const char *, const struct config *, struct config_problems *)
{
}

/* ---- a daemon and its corosync ---- */

/* Keep what was logged.  returns: whether this is part of it. */
static bool logged(const char *what)
{
	struct log_record r;

	while (queue_take(&m->log_lines[PROC_CLUSTER].queue, &r, sizeof(r)) != 0) {
		size_t at = strlen(log_text);

		(void)snprintf(log_text + at, sizeof(log_text) - at, "%s\n", r.text);
	}
	return strstr(log_text, what) != nullptr;
}

static void wait_for_reads(uint32_t count)
{
	uint64_t end_ms = clock_now_ms() + ANSWER_MS;

	while (atomic_load(&map.handled) < count && clock_now_ms() < end_ms)
		(void)usleep(5000);
	assert_true(atomic_load(&map.handled) >= count);
}

/* returns: when the daemon has done with it what it wants to. */
static void reload(const char *const *arbiters, bool refused)
{
	uint32_t before = atomic_load(&map.reads);
	uint64_t one = 1;

	log_text[0] = 0;
	map.arbiters = arbiters;
	map.refused = refused;
	assert_int_equal(write(map.fd, &one, sizeof(one)), sizeof(one));
	wait_for_reads(before + 1);
}

/* returns: of the configuration in force; 0: none is. */
static uint32_t arbiters_in_force(void)
{
	static struct config c;

	return LATEST_GET(&m->config, &c) == 0 ? 0 : c.policy.arbiter_count;
}

static const char *const all[] = { "a", "b", "c", nullptr };
static const char *const left[] = { "a", nullptr };

/* corosync deletes from its map what the new file lacks, before it refuses the file.  Of three
 * arbiters one may be left: that one would be a majority, while the other nodes, which may be
 * parted from this one, go on with two of three. */
static void a_daemon_is_not_started_with_what_a_refused_reload_left(void **)
{
	map.fd = eventfd(0, EFD_NONBLOCK | EFD_CLOEXEC);
	m = shm_create();
	assert_non_null(m);
	assert_true(map.fd >= 0);
	log_init(m, PROC_SERVICE);
	map.arbiters = left;
	map.refused = true;
	assert_int_equal(corosync_thread_start(m), RC_OK);
	wait_for_reads(1);
	assert_int_equal(arbiters_in_force(), 0);
	assert_true(logged("so qarbd waits until a reload succeeds; correct corosync.conf"));
	/* Even with all arbiters in the map it does not start, because it cannot know that
	 * they are all. */
	reload(all, true);
	assert_int_equal(arbiters_in_force(), 0);
}

static void a_reload_that_is_taken_starts_it(void **)
{
	reload(all, false);
	assert_int_equal(arbiters_in_force(), 3);
	assert_true(logged("corosync has reloaded its configuration"));
}

static void one_that_runs_keeps_its_arbiters_when_a_reload_is_refused(void **)
{
	reload(left, true);
	assert_int_equal(arbiters_in_force(), 3);
	assert_true(logged("the old one stays in force"));
}

static void a_file_that_corosync_could_not_read_changes_nothing(void **)
{
	map.unread = true;
	reload(left, false);
	assert_int_equal(arbiters_in_force(), 3);
	assert_true(logged("corosync could not read corosync.conf"));
	map.unread = false;
}

static void the_state_of_wait_for_all_is_published(void **)
{
	static const char *const waits[] = { [IPC_WFA_ON] = "0", [IPC_WFA_WAITING] = "1" };

	for (size_t i = 0; i < ARRAY_SIZE(waits); i++) {
		map.waits = waits[i];
		reload(all, false);
		assert_int_equal(atomic_load(&m->wait_for_all), i);
	}
}

/* The program for lost arbiters does not affect any decision. */
static void a_reload_takes_another_program_for_lost_arbiters(void **)
{
	static const char *const programs[] = { "/bin/true lost", "tell", nullptr };

	for (size_t i = 0; i < ARRAY_SIZE(programs); i++) {
		static struct config now;

		map.hook = programs[i];
		reload(all, false);
		assert_true(logged("configuration reloaded"));
		assert_int_not_equal(LATEST_GET(&m->config, &now), 0);
		assert_string_equal(now.on_arbiter, programs[i] != nullptr ? programs[i] : "");
	}
	reload(all, false);
	assert_false(logged("configuration reloaded"));
}

/* Half of it may be from before the reload. */
static void what_was_read_during_a_reload_is_read_again(void **)
{
	uint32_t reads = atomic_load(&map.reads);
	uint64_t configs = LATEST_COUNT(&m->config);
	static struct config now;

	map.hook = "/bin/true before";
	map.hook_meanwhile = "/bin/true after";
	reload(all, false);
	wait_for_reads(reads + 2);
	assert_int_equal(LATEST_COUNT(&m->config), configs + 1);
	assert_int_not_equal(LATEST_GET(&m->config, &now), 0);
	assert_string_equal(now.on_arbiter, "/bin/true after");
}

static void a_mark_is_for_one_cluster(void **)
{
	static const char *const names[] = { "la", "lab2", "", "lab" };

	for (size_t i = 0; i < ARRAY_SIZE(names); i++) {
		(void)snprintf(mark, sizeof(mark), "%s", names[i]);
		marks_written = 0;
		map.hook = i % 2 == 0 ? "/bin/true" : nullptr;
		reload(all, false);
		assert_string_equal(mark, "lab");
		assert_int_equal(marks_written, strcmp(names[i], "lab") != 0);
	}
}

static void end_consensus_stays_off_if_sbd_has_no_disk(void **)
{
	static struct config now;

	map.end_consensus = map.sbd = true;
	reload(all, false);
	assert_true(logged("end_consensus stays off: quorum.device.qarb.end_consensus = on: "));
	assert_int_not_equal(LATEST_GET(&m->config, &now), 0);
	assert_false(now.policy.end_consensus);
	assert_int_equal(now.policy.arbiter_count, 3);
	assert_int_equal(atomic_load(&map.looks), 0);
}

static void wait_for_looks(uint32_t more)
{
	uint32_t count = atomic_load(&map.looks) + more;
	uint64_t end_ms = clock_now_ms() + ANSWER_MS;

	while (atomic_load(&map.looks) < count && clock_now_ms() < end_ms)
		(void)usleep(5000);
	assert_true(atomic_load(&map.looks) >= count);
}

static void the_wait_for_consensus_is_ended_once_and_logged(void **)
{
	const struct voter_report report = { .host_life = 1,
					     .ring = { .seq = 4, .node_id = 1 },
					     .members = { 2, { 1, 2 } } };
	const struct sight sight = { .host_life = 1,
				     .ring = report.ring,
				     .member[1].seen = SIGHTED_NO_COROSYNC };
	const struct publication decided = { .answer = ANSWER_YES,
					     .host_life = 1,
					     .ring = report.ring,
					     .until_ms = UINT64_MAX,
					     .next = { 1, { 1 } } };

	LATEST_PUT(&m->voter, &report);
	LATEST_PUT(&m->publication, &decided);
	LATEST_PUT(&m->sight, &sight);
	map.sbd = false;
	reload(all, false);
	wait_for_looks(3);
	assert_int_equal(atomic_load(&map.forced), 0);
	atomic_store(&map.gathers, 1);
	wait_for_looks(8);
	assert_int_equal(atomic_load(&map.forced), 1);
	assert_true(logged("wait for consensus, because the missing nodes have certainly stopped"));
	assert_int_not_equal(atomic_load(&m->gathers_since_ms), 0);
}

static void a_key_that_corosync_lacks_is_reported_and_not_written(void **)
{
	map.lacks_key = true;
	reload(all, false);
	assert_true(logged("end_consensus has no effect"));
	assert_int_equal(atomic_load(&m->lacks_force_gather), 1);
	atomic_store(&map.gathers, 2);
	wait_for_looks(8);
	assert_int_equal(atomic_load(&map.forced), 1);
}

/* In this order: they are the life of one daemon. */
int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_daemon_is_not_started_with_what_a_refused_reload_left),
		cmocka_unit_test(a_reload_that_is_taken_starts_it),
		cmocka_unit_test(one_that_runs_keeps_its_arbiters_when_a_reload_is_refused),
		cmocka_unit_test(a_file_that_corosync_could_not_read_changes_nothing),
		cmocka_unit_test(the_state_of_wait_for_all_is_published),
		cmocka_unit_test(a_reload_takes_another_program_for_lost_arbiters),
		cmocka_unit_test(what_was_read_during_a_reload_is_read_again),
		cmocka_unit_test(a_mark_is_for_one_cluster),
		cmocka_unit_test(end_consensus_stays_off_if_sbd_has_no_disk),
		cmocka_unit_test(the_wait_for_consensus_is_ended_once_and_logged),
		cmocka_unit_test(a_key_that_corosync_lacks_is_reported_and_not_written),
	};

	return cmocka_run_group_tests(tests, nullptr, nullptr);
}
