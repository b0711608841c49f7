/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A valid configuration of two nodes and one disk, as flat keys that a test changes. */
#ifndef QARB_TESTS_FIXTURE_CONFIG_H
#define QARB_TESTS_FIXTURE_CONFIG_H

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#include "base/util.h"
#include "config/parser.h"
#include "rules/timing.h"

static struct config_items items;
static struct config_problems problems;
static struct config config;

static const char *const good[][2] = {
	{ "totem.cluster_name", "lab" },
	{ "totem.token", "1000" },
	{ "quorum.provider", "corosync_votequorum" },
	{ "quorum.device.model", "qarb" },
	{ "quorum.device.timeout", "450" },
	{ "quorum.device.sync_timeout", "900" },
	{ "quorum.device.qarb.dead_ms", "900" },
	{ "quorum.device.qarb.arbiter.san1.type", "disk" },
	{ "quorum.device.qarb.arbiter.san1.device", "/dev/disk/by-id/x" },
	{ "nodelist.node.0.nodeid", "2" },
	{ "nodelist.node.0.name", "second" },
	{ "nodelist.node.1.nodeid", "1" },
	{ "nodelist.node.1.name", "first" },
	{ "nodelist.local_node_pos", "1" },
};

static inline int start(void **)
{
	memset(&items, 0, sizeof(items));
	for (size_t i = 0; i < ARRAY_SIZE(good); i++)
		config_add(&items, good[i][0], good[i][1]);
	return 0;
}

static inline void set(const char *key, const char *value)
{
	config_add(&items, key, value);
}

static inline void drop(const char *key)
{
	for (uint32_t i = 0; i < items.count; i++) {
		if (strcmp(items.item[i].key, key) == 0) {
			items.item[i] = items.item[--items.count];
			return;
		}
	}
	fail_msg("no key %s", key);
}

static inline void accepted(void)
{
	if (config_parse(&items, &config, &problems) != RC_OK)
		fail_msg("%s", problems.line[0]);
}

/* Expect one problem. Its line begins with `begin` and contains the words. */
static inline void refused(const char *begin, const char *words)
{
	assert_int_equal(config_parse(&items, &config, &problems), RC_REFUSED);
	assert_int_equal(problems.count, 1);
	if (strncmp(problems.line[0], begin, strlen(begin)) != 0 ||
	    strstr(problems.line[0], words) == nullptr)
		fail_msg("'%s' is not '%s ... %s'", problems.line[0], begin, words);
	assert_non_null(strstr(problems.line[0], "must be"));
}

#endif
