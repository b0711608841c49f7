/* SPDX-License-Identifier: GPL-2.0-or-later */
/* When a restarted daemon may use the configuration that its predecessor has saved. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include <cmocka.h>

#include "base/util.h"
#include "qarbd/service/service.h"

static struct config_items items;
static struct config config;
static char path[64];
static int32_t corosync_pid;

enum rc __wrap_peer_find(const char *name, int32_t *pid);

enum rc __wrap_peer_find(const char *, int32_t *pid)
{
	*pid = corosync_pid;
	return RC_OK;
}

static int save(void **)
{
	(void)snprintf(path, sizeof(path), "/tmp/qarb-keptconf.XXXXXX");
	assert_int_equal(close(mkstemp(path)), 0);
	corosync_pid = getpid();
	items.count = 0;
	config_add(&items, "totem.cluster_name", "lab");
	config_add(&items, "nodelist.node.0.nodeid", "1");
	config_add(&items, "nodelist.node.1.nodeid", "2");
	config_add(&items, "quorum.provider", "corosync_votequorum");
	config_add(&items, "quorum.device.model", "qarb");
	config_add(&items, "quorum.device.timeout", "1000");
	config_add(&items, "quorum.device.sync_timeout", "2000");
	config_add(&items, "quorum.device.qarb.disk", "san1");
	config_add(&items, "quorum.device.qarb.on_arbiter", "/bin/true a b");
	kept_config_save(path, &items);
	return 0;
}

static int clean(void **)
{
	return unlink(path);
}

static void a_typo_or_a_missing_arbiter_leaves_it_in_force(void **)
{
	config_add(&items, "quorum.device.qarb.dead_msec", "1");
	assert_true(kept_config_load(path, &items, &config));
	items.count = 0;
	assert_true(kept_config_load(path, &items, &config));
	assert_string_equal(config.arbiter[0].label, "san1");
	assert_string_equal(config.on_arbiter, "/bin/true a b");
}

static void a_new_arbiter_ends_it(void **)
{
	config_add(&items, "quorum.device.qarb.disk", "san2");
	assert_false(kept_config_load(path, &items, &config));
}

static void another_corosync_must_have_the_same_cluster(void **)
{
	static const char *const changes[][2] = {
		{ "totem.cluster_name", "other" },     { "nodelist.node.1.nodeid", "3" },
		{ "nodelist.node.2.nodeid", "3" },     { "nodelist.node.0.quorum_votes", "2" },
		{ "quorum.device.votes", "2" },	       { "quorum.device.qarb.disk", "san2" },
		{ "nodelist.node.1.nodeid", nullptr }, { "quorum.device.qarb.disk", nullptr },
	};
	static struct config_items changed;

	corosync_pid = getppid();
	config_add(&items, "quorum.device.qarb.dead_msec", "1");
	assert_true(kept_config_load(path, &items, &config));
	for (size_t i = 0; i < ARRAY_SIZE(changes); i++) {
		changed.count = 0;
		for (uint32_t k = 0; k < items.count; k++) {
			if (strcmp(items.item[k].key, changes[i][0]) != 0)
				config_add(&changed, items.item[k].key, items.item[k].value);
		}
		if (changes[i][1] != nullptr)
			config_add(&changed, changes[i][0], changes[i][1]);
		assert_false(kept_config_load(path, &changed, &config));
	}
}

static void it_is_checked_again(void **)
{
	config_add(&items, "quorum.device.qarb.of_a_later_release", "1");
	kept_config_save(path, &items);
	assert_false(kept_config_load(path, &items, &config));
}

static void a_damaged_file_is_ignored(void **)
{
	assert_int_equal(truncate(path, 4096), 0);
	assert_false(kept_config_load(path, &items, &config));
	assert_int_equal(truncate(path, 0), 0);
	assert_false(kept_config_load(path, &items, &config));
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test_setup_teardown(a_typo_or_a_missing_arbiter_leaves_it_in_force,
						save, clean),
		cmocka_unit_test_setup_teardown(a_new_arbiter_ends_it, save, clean),
		cmocka_unit_test_setup_teardown(another_corosync_must_have_the_same_cluster, save,
						clean),
		cmocka_unit_test_setup_teardown(it_is_checked_again, save, clean),
		cmocka_unit_test_setup_teardown(a_damaged_file_is_ignored, save, clean),
	};

	return cmocka_run_group_tests(tests, nullptr, nullptr);
}
