/* SPDX-License-Identifier: GPL-2.0-or-later */
/* How corosync's answers are read: a key counts as not set only if corosync reports that it
 * does not exist. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>
#include <corosync/cmap.h>

#include "base/util.h"
#include "qarbd/service/service.h"

/* A map of a few keys; of one of them no value can be had. */
static const struct {
	const char *key;
	const char *text; /* nullptr: a number of 8 bits, set to `flag` */
} map[] = {
	{ "quorum.device.model", "qarb" },
	{ "nodelist.node.0.nodeid", "1" },
	{ "totem.cluster_name", "lab" },
	{ "totem.token", "1000" },
	{ "config.reload_in_progress", nullptr },
	{ "runtime.votequorum.wait_for_all_status", nullptr },
	{ "config.totemconfig_reload_in_progress", nullptr },
};

enum { MAP_COUNT = ARRAY_SIZE(map) };

static uint8_t flag;
static uint8_t reading;	      /* corosync.conf, or it could not be read */
static int32_t reload_status; /* 0: there was no reload */
static const char *failing;   /* this key's value, with `error` */
static cs_error_t error;
static const char *prefix;
static size_t next_key;
static struct config_items items;
static struct config_problems problems;
static struct config config;

static uint32_t probes;	   /* how often the flow control was asked */
static uint32_t held_from; /* it is on from this time on; 0: never */

struct qb_ipcc_connection *__wrap_flowprobe_open(void);
bool __wrap_flowprobe_is_held_back(struct qb_ipcc_connection *probe);
enum rc __wrap_cmap_connect(uint64_t *handle, unsigned int *cause);
cs_error_t __wrap_cmap_finalize(cmap_handle_t handle);
cs_error_t __wrap_cmap_track_add(cmap_handle_t handle, const char *key, int32_t type,
				 cmap_notify_fn_t notify, void *user, cmap_track_handle_t *track);
cs_error_t __wrap_cmap_get(cmap_handle_t handle, const char *key, void *value, size_t *size,
			   cmap_value_types_t *type);
cs_error_t __wrap_cmap_get_uint8(cmap_handle_t handle, const char *key, uint8_t *value);
cs_error_t __wrap_cmap_iter_init(cmap_handle_t handle, const char *of, cmap_iter_handle_t *iter);
cs_error_t __wrap_cmap_iter_next(cmap_handle_t handle, cmap_iter_handle_t iter, char key[],
				 size_t *size, cmap_value_types_t *type);
cs_error_t __wrap_cmap_iter_finalize(cmap_handle_t handle, cmap_iter_handle_t iter);

struct qb_ipcc_connection *__wrap_flowprobe_open(void)
{
	return nullptr;
}

bool __wrap_flowprobe_is_held_back(struct qb_ipcc_connection *)
{
	probes++;
	return held_from != 0 && probes >= held_from;
}

/* Such a request would make corosync spin. */
static void assert_not_held_back(void)
{
	assert_true(held_from == 0 || probes < held_from);
}

enum rc __wrap_cmap_connect(uint64_t *handle, unsigned int *cause)
{
	*cause = CS_OK;
	*handle = 1;
	return RC_OK;
}

cs_error_t __wrap_cmap_finalize(cmap_handle_t)
{
	return CS_OK;
}

cs_error_t __wrap_cmap_track_add(cmap_handle_t, const char *, int32_t, cmap_notify_fn_t, void *,
				 cmap_track_handle_t *track)
{
	*track = 1;
	return CS_OK;
}

static size_t find(const char *key)
{
	size_t i = 0;

	while (i < MAP_COUNT && strcmp(map[i].key, key) != 0)
		i++;
	return i;
}

cs_error_t __wrap_cmap_get(cmap_handle_t, const char *key, void *value, size_t *size,
			   cmap_value_types_t *type)
{
	size_t i = find(key);

	assert_not_held_back();
	if (failing != nullptr && strcmp(failing, key) == 0)
		return error;
	if (strcmp(key, "config.reload_status") == 0 && reload_status != 0) {
		assert_true(*size >= sizeof(reload_status));
		memcpy(value, &reload_status, sizeof(reload_status));
		*type = CMAP_VALUETYPE_INT32;
		*size = sizeof(reload_status);
		return CS_OK;
	}
	if (i == MAP_COUNT)
		return CS_ERR_NOT_EXIST;
	if (map[i].text == nullptr) {
		*(uint8_t *)value = strcmp(key, CMAP_CONFIG_READING) == 0 ? reading : flag;
		*type = CMAP_VALUETYPE_UINT8;
		*size = 1;
		return CS_OK;
	}
	assert_true(strlen(map[i].text) < *size);
	(void)snprintf(value, *size, "%s", map[i].text);
	*type = CMAP_VALUETYPE_STRING;
	return CS_OK;
}

cs_error_t __wrap_cmap_get_uint8(cmap_handle_t, const char *key, uint8_t *value)
{
	assert_not_held_back();
	if (failing != nullptr && strcmp(failing, key) == 0)
		return error;
	if (find(key) == MAP_COUNT)
		return CS_ERR_NOT_EXIST;
	*value = flag;
	return CS_OK;
}

cs_error_t __wrap_cmap_iter_init(cmap_handle_t, const char *of, cmap_iter_handle_t *iter)
{
	assert_not_held_back();
	prefix = of;
	next_key = 0;
	*iter = 1;
	return CS_OK;
}

cs_error_t __wrap_cmap_iter_next(cmap_handle_t, cmap_iter_handle_t, char key[], size_t *,
				 cmap_value_types_t *)
{
	assert_not_held_back();
	while (next_key < MAP_COUNT) {
		const char *name = map[next_key++].key;

		if (strncmp(name, prefix, strlen(prefix)) != 0)
			continue;
		(void)snprintf(key, CMAP_KEYNAME_MAXLEN + 1, "%s", name);
		return CS_OK;
	}
	return CS_ERR_NO_SECTIONS;
}

cs_error_t __wrap_cmap_iter_finalize(cmap_handle_t, cmap_iter_handle_t)
{
	assert_not_held_back();
	return CS_OK;
}

static int connect_to_map(void **)
{
	flag = reading = 0;
	reload_status = 0;
	failing = nullptr;
	return cmap_config_connect() == RC_OK ? 0 : -1;
}

static int leave_map(void **)
{
	cmap_config_close();
	return 0;
}

static void all_keys_are_read_and_those_not_set_left_out(void **)
{
	assert_int_equal(cmap_config_read(&items), RC_OK);
	assert_int_equal(items.count, 6);
	assert_string_equal(config_find(&items, "totem.cluster_name"), "lab");
	assert_string_equal(config_find(&items, "nodelist.node.0.nodeid"), "1");
	assert_null(config_find(&items, "totem.consensus"));
	/* A key that went between its name and its value. */
	failing = "quorum.device.model";
	error = CS_ERR_NOT_EXIST;
	assert_int_equal(cmap_config_read(&items), RC_OK);
	assert_int_equal(items.count, 5);
}

static void a_reload_under_way_is_waited_for(void **)
{
	flag = 1;
	assert_int_equal(cmap_config_read(&items), RC_AGAIN);
	failing = "config.reload_in_progress";
	error = CS_ERR_NOT_EXIST;
	assert_int_equal(cmap_config_read(&items), RC_OK);
}

/* If corosync ends, or is busy, between two keys, the result is no configuration. */
static void a_value_that_cannot_be_had_is_not_one_that_is_not_set(void **)
{
	static const char *const keys[] = { "quorum.device.model",     "nodelist.node.0.nodeid",
					    "totem.cluster_name",      "totem.token",
					    "totem.consensus",	       "config.reload_in_progress",
					    CMAP_CONFIG_RELOAD_STATUS, CMAP_CONFIG_READING,
					    CMAP_CONFIG_WAIT_FOR_ALL };
	static const cs_error_t errors[] = { CS_ERR_LIBRARY, CS_ERR_TRY_AGAIN, CS_ERR_BAD_HANDLE,
					     CS_ERR_NO_MEMORY };

	for (size_t i = 0; i < ARRAY_SIZE(keys); i++) {
		for (size_t e = 0; e < ARRAY_SIZE(errors); e++) {
			failing = keys[i];
			error = errors[e];
			if (cmap_config_read(&items) == RC_OK)
				fail_msg("%s with error %d: the read counts as good", keys[i],
					 (int)error);
		}
	}
}

/* The value is refused, as in corosync.conf, because a cut or missing value would be another
 * configuration. */
static void a_value_that_is_too_long_is_named_and_refused(void **)
{
	failing = "nodelist.node.0.nodeid";
	error = CS_ERR_INVALID_PARAM; /* the buffer is too small */
	assert_int_equal(cmap_config_read(&items), RC_OK);
	assert_int_equal(config_parse(&items, &config, &problems), RC_REFUSED);
	for (uint32_t i = 0; i < problems.count; i++)
		if (strncmp(problems.line[i], "nodelist.node.0.nodeid = ", 25) == 0 &&
		    strstr(problems.line[i], "at most 255 characters") != nullptr)
			failing = nullptr;
	assert_null(failing);
	assert_int_equal(cmap_config_read(&items), RC_OK);
	assert_int_equal(items.too_long[0], 0);
}

static void the_state_of_corosync_is_read_as_text(void **)
{
	assert_int_equal(cmap_config_read(&items), RC_OK);
	assert_null(config_find(&items, CMAP_CONFIG_RELOAD_STATUS));
	assert_string_equal(config_find(&items, CMAP_CONFIG_READING), "0");
	assert_string_equal(config_find(&items, CMAP_CONFIG_WAIT_FOR_ALL), "0");
	reload_status = CS_OK;
	reading = 1;
	assert_int_equal(cmap_config_read(&items), RC_OK);
	assert_string_equal(config_find(&items, CMAP_CONFIG_RELOAD_STATUS), "1");
	assert_string_equal(config_find(&items, CMAP_CONFIG_READING), "1");
	reload_status = -5;
	assert_int_equal(cmap_config_read(&items), RC_OK);
	assert_string_equal(config_find(&items, CMAP_CONFIG_RELOAD_STATUS), "-5");
}

static void no_request_is_sent_during_a_synchronisation(void **)
{
	static struct config_items all;
	uint32_t requests;

	probes = 0;
	assert_int_equal(cmap_config_read(&all), RC_OK);
	requests = probes;
	assert_true(requests > 10);
	for (held_from = 1; held_from <= requests; held_from += 3) {
		probes = 0;
		assert_int_equal(cmap_config_read(&all), RC_AGAIN);
	}
	held_from = 0;
	assert_int_equal(cmap_config_read(&all), RC_OK);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(no_request_is_sent_during_a_synchronisation),
		cmocka_unit_test_setup_teardown(all_keys_are_read_and_those_not_set_left_out,
						connect_to_map, leave_map),
		cmocka_unit_test_setup_teardown(a_reload_under_way_is_waited_for, connect_to_map,
						leave_map),
		cmocka_unit_test_setup_teardown(
			a_value_that_cannot_be_had_is_not_one_that_is_not_set, connect_to_map,
			leave_map),
		cmocka_unit_test_setup_teardown(a_value_that_is_too_long_is_named_and_refused,
						connect_to_map, leave_map),
		cmocka_unit_test_setup_teardown(the_state_of_corosync_is_read_as_text,
						connect_to_map, leave_map),
	};

	return cmocka_run_group_tests(tests, nullptr, nullptr);
}
