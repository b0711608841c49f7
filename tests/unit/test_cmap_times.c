/* SPDX-License-Identifier: GPL-2.0-or-later */
/* When the service writes the stretch into corosync's map, and what it reports about it. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <string.h>
#include <sys/eventfd.h>
#include <unistd.h>

#include <cmocka.h>

#include "qarbd/service/service.h"
#include "qarbd/shared/log.h"
#include "rules/timing.h"
#include "sys/clock.h"

enum { CONFIGURED_MS = 2000, TIMEOUT_MS = 1000, QUIET_MS = 500, ANSWER_MS = 10000 };

static struct shm *m;
static int map_fd, ring_fd;
static _Atomic uint32_t sync_ms = CONFIGURED_MS, recorded_ms, recorded_stretch_ms;
static _Atomic uint32_t timeout_ms = TIMEOUT_MS, recorded_timeout_ms, recorded_grace_ms;
static _Atomic uint32_t recorded_wait_ms;
static _Atomic bool ring_broken, refused, sbd;
static void (*deliver)(const struct hello_record *r, void *user);
static void *deliver_to;
static struct hello_record in_ring;

enum rc __wrap_cmap_config_connect(void);
int __wrap_cmap_config_fd(void);
enum rc __wrap_cmap_config_dispatch(bool *changed);
enum rc __wrap_cmap_config_read(struct config_items *items);
enum rc __wrap_cmap_config_set(const char *key, uint32_t value);
enum rc __wrap_cpg_messages_connect(void (*take)(const struct hello_record *r, void *user),
				    void *user);
int __wrap_cpg_messages_fd(void);
enum rc __wrap_cpg_messages_send(const struct hello_record *r);
enum rc __wrap_cpg_messages_dispatch(void);
enum rc __wrap_statefile_write(const char *dir, const char *name, const char *line);
bool __wrap_sbd_is_in_use(void);
uint32_t __wrap_sbd_sync_limit_ms(const char *path);
void __wrap_kept_config_save(const char *path, const struct config_items *items);

void __wrap_kept_config_save(const char *, const struct config_items *)
{
}

enum rc __wrap_cmap_config_connect(void)
{
	return RC_OK;
}

int __wrap_cmap_config_fd(void)
{
	return map_fd;
}

enum rc __wrap_cmap_config_dispatch(bool *changed)
{
	eventfd_t count;

	*changed = eventfd_read(map_fd, &count) == 0;
	return RC_OK;
}

static void add_number(struct config_items *items, const char *key, uint32_t value)
{
	char text[16];

	(void)snprintf(text, sizeof(text), "%u", value);
	config_add(items, key, text);
}

enum rc __wrap_cmap_config_read(struct config_items *items)
{
	memset(items, 0, sizeof(*items));
	config_add(items, "totem.cluster_name", "lab");
	config_add(items, "nodelist.node.0.nodeid", "1");
	config_add(items, "nodelist.node.1.nodeid", "2");
	config_add(items, "runtime.votequorum.this_node_id", "1");
	config_add(items, "quorum.provider", "corosync_votequorum");
	config_add(items, "quorum.device.model", "qarb");
	config_add(items, "quorum.device.qarb.rest_ms", "10000");
	config_add(items, "quorum.device.qarb.arbiter.a.type", "disk");
	config_add(items, "quorum.device.qarb.arbiter.a.label", "a");
	config_add(items, CMAP_CONFIG_RELOAD_STATUS, refused ? "7" : "1");
	add_number(items, "quorum.device.sync_timeout", sync_ms);
	add_number(items, CMAP_CONFIG_SYNC_TIMEOUT, recorded_ms);
	add_number(items, CMAP_CONFIG_STRETCH, recorded_stretch_ms);
	add_number(items, CMAP_CONFIG_WAIT, recorded_wait_ms);
	add_number(items, "quorum.device.timeout", timeout_ms);
	add_number(items, CMAP_CONFIG_TIMEOUT, recorded_timeout_ms);
	add_number(items, CMAP_CONFIG_GRACE, recorded_grace_ms);
	return RC_OK;
}

enum rc __wrap_cmap_config_set(const char *key, uint32_t value)
{
	if (strcmp(key, CMAP_CONFIG_SYNC_TIMEOUT) == 0) {
		recorded_ms = value;
	} else if (strcmp(key, CMAP_CONFIG_STRETCH) == 0) {
		recorded_stretch_ms = value;
	} else if (strcmp(key, CMAP_CONFIG_WAIT) == 0) {
		recorded_wait_ms = value;
	} else if (strcmp(key, CMAP_CONFIG_TIMEOUT) == 0) {
		recorded_timeout_ms = value;
	} else if (strcmp(key, CMAP_CONFIG_GRACE) == 0) {
		recorded_grace_ms = value;
	} else if (strcmp(key, "quorum.device.timeout") == 0) {
		timeout_ms = value;
		(void)eventfd_write(map_fd, 1);
	} else {
		sync_ms = value;
		(void)eventfd_write(map_fd, 1);
	}
	return RC_OK;
}

enum rc __wrap_cpg_messages_connect(void (*take)(const struct hello_record *r, void *user),
				    void *user)
{
	deliver = take;
	deliver_to = user;
	return RC_OK;
}

int __wrap_cpg_messages_fd(void)
{
	return ring_fd;
}

enum rc __wrap_cpg_messages_send(const struct hello_record *r)
{
	in_ring = *r;
	if (!ring_broken)
		(void)eventfd_write(ring_fd, 1);
	return RC_OK;
}

enum rc __wrap_cpg_messages_dispatch(void)
{
	eventfd_t count;

	if (eventfd_read(ring_fd, &count) == 0)
		deliver(&in_ring, deliver_to);
	return RC_OK;
}

enum rc __wrap_statefile_write(const char *, const char *, const char *)
{
	return RC_OK;
}

bool __wrap_sbd_is_in_use(void)
{
	return sbd;
}

uint32_t __wrap_sbd_sync_limit_ms(const char *)
{
	return sbd ? CONFIGURED_MS + 1000 : UINT32_MAX;
}

static struct policy in_force(void)
{
	static struct config c;

	(void)LATEST_GET(&m->config, &c);
	return c.policy;
}

static void send_hello(void)
{
	static struct hello_record r = { .hello.node_id = 1 };

	r.hello.sequence++;
	LATEST_PUT(&m->hello[0], &r);
	shm_wake(m, PROC_CLUSTER);
}

/* Do `step` again and again until the condition holds. */
#define EVENTUALLY(condition, step)                                                                \
	do {                                                                                       \
		for (int i = 0; i < ANSWER_MS / 50 && !(condition); i++) {                         \
			step;                                                                      \
			clock_sleep_ms(50);                                                        \
		}                                                                                  \
		assert_true(condition);                                                            \
	} while (0)

static void reload(uint32_t ms, bool is_refused)
{
	sync_ms = ms;
	refused = is_refused;
	assert_int_equal(eventfd_write(map_fd, 1), 0);
}

static void stretch(void)
{
	m->stretch_wanted_ms = STRETCH_MS;
	EVENTUALLY(sync_ms == CONFIGURED_MS + STRETCH_MS, send_hello());
	EVENTUALLY(in_force().stretch_ms == STRETCH_MS, (void)0);
}

static void a_new_daemon_finds_the_stretch_and_takes_it_back(void **)
{
	recorded_ms = CONFIGURED_MS;
	recorded_stretch_ms = STRETCH_MS;
	sync_ms = CONFIGURED_MS + STRETCH_MS;
	assert_int_equal(corosync_thread_start(m), RC_OK);
	EVENTUALLY(in_force().stretch_ms == STRETCH_MS, (void)0);
	assert_int_equal(in_force().sync_timeout_ms, CONFIGURED_MS);
	EVENTUALLY(in_force().stretch_ms == 0, send_hello());
	assert_int_equal(sync_ms, CONFIGURED_MS);
	EVENTUALLY(recorded_stretch_ms == 0, (void)0);
}

static void nothing_is_written_unless_a_hello_has_just_come_back(void **)
{
	ring_broken = true;
	m->stretch_wanted_ms = STRETCH_MS;
	send_hello();
	clock_sleep_ms(QUIET_MS);
	assert_int_equal(eventfd_write(ring_fd, 1), 0);
	clock_sleep_ms(QUIET_MS);
	assert_int_equal(sync_ms, CONFIGURED_MS);
	ring_broken = false;
}

static void the_stretch_is_no_reload(void **)
{
	struct policy before = in_force(), after;
	struct log_record r;

	stretch();
	clock_sleep_ms(QUIET_MS);
	after = in_force();
	before.stretch_ms = STRETCH_MS;
	assert_memory_equal(&before, &after, sizeof(before));
	while (queue_take(&m->log_lines[PROC_CLUSTER].queue, &r, sizeof(r)) != 0)
		assert_null(strstr(r.text, "reloaded"));
}

static void it_is_added_to_the_time_of_a_file_that_qarbd_refuses(void **)
{
	reload(100, false);
	EVENTUALLY(in_force().sync_timeout_ms == 100, (void)0);
	EVENTUALLY(m->config_refused == 1, (void)0);
	assert_int_equal(in_force().stretch_ms, 0);
	EVENTUALLY(sync_ms == 100 + STRETCH_MS, send_hello());
	reload(CONFIGURED_MS, false);
	stretch();
}

static void it_stays_when_corosync_refuses_a_reload(void **)
{
	reload(CONFIGURED_MS + STRETCH_MS, true);
	EVENTUALLY(m->config_refused == 1, (void)0);
	m->stretch_wanted_ms = 0;
	send_hello();
	clock_sleep_ms(QUIET_MS);
	assert_int_equal(sync_ms, CONFIGURED_MS + STRETCH_MS);
	assert_int_equal(in_force().stretch_ms, STRETCH_MS);
	assert_int_equal(in_force().sync_timeout_ms, CONFIGURED_MS);
	reload(CONFIGURED_MS, false);
	stretch();
}

static void a_grace_is_not_taken_for_the_configured_timeout(void **)
{
	assert_int_equal(in_force().grace_max_ms, GRACE_MS);
	m->grace_wanted_ms = GRACE_MS;
	EVENTUALLY(timeout_ms == TIMEOUT_MS + GRACE_MS, send_hello());
	clock_sleep_ms(QUIET_MS);
	assert_int_equal(in_force().timeout_ms, TIMEOUT_MS);
	assert_int_equal(in_force().grace_ms, GRACE_MS);
	m->grace_wanted_ms = 0;
	EVENTUALLY(in_force().grace_ms == 0, send_hello());
	assert_int_equal(timeout_ms, TIMEOUT_MS);
}

static void the_long_wait_is_recorded_as_a_share_of_the_stretch(void **)
{
	assert_int_equal(in_force().wait_max_ms, STRETCH_MS);
	m->stretch_wanted_ms = 5000;
	m->wait_wanted_ms = 20000;
	EVENTUALLY(sync_ms == CONFIGURED_MS + 25000, send_hello());
	clock_sleep_ms(QUIET_MS);
	assert_int_equal(recorded_stretch_ms, 25000);
	assert_int_equal(in_force().stretch_ms, 5000);
	assert_int_equal(in_force().wait_ms, 20000);
	m->wait_wanted_ms = 0;
	stretch();
}

static void a_node_that_has_left_needs_no_hello(void **)
{
	m->stretch_wanted_ms = 0;
	m->left = 1;
	shm_wake(m, PROC_CLUSTER);
	EVENTUALLY(in_force().stretch_ms == 0, (void)0);
	assert_int_equal(sync_ms, CONFIGURED_MS);
}

static void sbd_and_a_long_sync_timeout_rule_it_out(void **)
{
	reload(STRETCH_MS, false);
	EVENTUALLY(in_force().stretch_max_ms == 0, (void)0);
	reload(CONFIGURED_MS, false);
	EVENTUALLY(in_force().stretch_max_ms == STRETCH_MS, (void)0);
	sbd = true;
	reload(CONFIGURED_MS, false);
	EVENTUALLY(in_force().stretch_max_ms == 0, (void)0);
	assert_int_equal(in_force().wait_max_ms, 1000);
}

/* In this order: they are the life of one daemon. */
int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_new_daemon_finds_the_stretch_and_takes_it_back),
		cmocka_unit_test(nothing_is_written_unless_a_hello_has_just_come_back),
		cmocka_unit_test(the_stretch_is_no_reload),
		cmocka_unit_test(it_is_added_to_the_time_of_a_file_that_qarbd_refuses),
		cmocka_unit_test(it_stays_when_corosync_refuses_a_reload),
		cmocka_unit_test(a_grace_is_not_taken_for_the_configured_timeout),
		cmocka_unit_test(the_long_wait_is_recorded_as_a_share_of_the_stretch),
		cmocka_unit_test(a_node_that_has_left_needs_no_hello),
		cmocka_unit_test(sbd_and_a_long_sync_timeout_rule_it_out),
	};

	m = shm_create();
	map_fd = eventfd(0, EFD_NONBLOCK);
	ring_fd = eventfd(0, EFD_NONBLOCK);
	if (m == nullptr || map_fd < 0 || ring_fd < 0)
		return 1;
	log_init(m, PROC_SERVICE);
	return cmocka_run_group_tests(tests, nullptr, nullptr);
}
