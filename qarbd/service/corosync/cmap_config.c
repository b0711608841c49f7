/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "qarbd/service/service.h"

#include <corosync/cmap.h>
#include <fnmatch.h>
#include <inttypes.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "base/number.h"
#include "base/util.h"
#include "client/flowprobe.h"
#include "client/peer.h"
#include "qarbd/shared/log.h"

/* The thread must soon be free again to end the wait for consensus. */
enum { CONFMAP_HELD_BACK_US = 10000, CONFMAP_HELD_BACK_TRIES = 5 };

static const char *const confmap_prefixes[] = { "quorum.", "nodelist.", "runtime.config.totem." };
static const char *const confmap_keys[] = {
	"totem.cluster_name",
	"totem.token",
	"totem.token_coefficient",
	"totem.consensus",
	"totem.transport",
	"runtime.votequorum.this_node_id",
	CONFMAP_RELOAD_STATUS,
	CONFMAP_READING,
	CONFMAP_WAIT_FOR_ALL,
	CONFMAP_FORCE_GATHER,
	CONFMAP_SYNC_TIMEOUT,
	CONFMAP_STRETCH,
	"totem.clear_node_high_bit",
	CONFMAP_TIMEOUT,
	CONFMAP_GRACE,
	CONFMAP_WAIT,
	CONFMAP_VOTES,
	CONFMAP_EXTRA_VOTES,
};

static cmap_handle_t confmap_handle;
static struct qb_ipcc_connection *confmap_probe;
static cmap_iter_handle_t confmap_iter;
static bool confmap_has_iter; /* corosync still has to be asked to free it */
static bool *confmap_changed; /* set by the callback during a dispatch */

static void confmap_on_change(cmap_handle_t handle, cmap_track_handle_t track, int32_t event,
			      const char *key, struct cmap_notify_value new_value,
			      struct cmap_notify_value old_value, void *user)
{
	(void)handle;
	(void)track;
	(void)event;
	(void)key;
	(void)new_value;
	(void)old_value;
	(void)user;
	*confmap_changed = true;
}

/* Call this before each request, because one that is held back makes corosync spin (flowprobe.c).
 * returns: false if a synchronisation does not end soon. */
static bool confmap_may_ask(void)
{
	for (uint32_t i = 0; i < CONFMAP_HELD_BACK_TRIES; i++) {
		if (!flowprobe_is_held_back(confmap_probe))
			return true;
		(void)usleep(CONFMAP_HELD_BACK_US);
	}
	return false;
}

enum rc confmap_connect(void)
{
	/* Do not track all of `quorum.`: corosync 3.1.7 clears quorum.cancel_wait_for_all from
	 * within its own notification of that key, and crashes if a client tracks it. */
	static const char *const tracked[] = {
		"quorum.device.",
		CONFMAP_TWO_NODE,
		"quorum.auto_tie_breaker",
		"quorum.last_man_standing",
		"quorum.allow_downscale",
		"quorum.expected_votes",
		"quorum.wait_for_all",
		"nodelist.",
		"runtime.config.totem.",
		CONFMAP_WAIT_FOR_ALL,
		"config.reload_in_progress",
		CONFMAP_READING,
	};
	unsigned int error;
	enum rc rc = cmap_connect(&confmap_handle, &error);

	(void)corocall_result("cmap_initialize", error);
	if (rc != RC_OK)
		return rc;
	confmap_probe = flowprobe_open();
	for (size_t i = 0; i < ARRAY_SIZE(tracked); i++) {
		cmap_track_handle_t track;
		int32_t what = CMAP_TRACK_ADD | CMAP_TRACK_DELETE | CMAP_TRACK_MODIFY;

		if (tracked[i][strlen(tracked[i]) - 1] == '.')
			what |= CMAP_TRACK_PREFIX;
		if (!confmap_may_ask() || COROCALL(cmap_track_add, confmap_handle, tracked[i], what,
						   confmap_on_change, NULL, &track) != RC_OK) {
			confmap_close();
			return RC_GONE;
		}
	}
	return RC_OK;
}

void confmap_close(void)
{
	(void)cmap_finalize(confmap_handle);
	flowprobe_close(confmap_probe);
	confmap_probe = NULL;
	confmap_has_iter = false;
}

int confmap_fd(void)
{
	int fd = -1;

	return COROCALL(cmap_fd_get, confmap_handle, &fd) == RC_OK ? fd : -1;
}

enum rc confmap_dispatch(bool *changed)
{
	cs_error_t e;

	confmap_changed = changed;
	e = cmap_dispatch(confmap_handle, CS_DISPATCH_ALL);
	confmap_changed = NULL;
	(void)corocall_result("cmap_dispatch", e);
	return e == CS_OK || e == CS_ERR_TRY_AGAIN ? RC_OK : RC_GONE;
}

/* in: e, the result of a call that gets a value.
 * returns: RC_OK, even if the key is not set | RC_AGAIN | RC_GONE: it is unknown whether
 * the key is set. */
static enum rc confmap_get_result(cs_error_t e)
{
	if (corocall_result("cmap_get", e == CS_ERR_NOT_EXIST ? CS_OK : e) == RC_OK)
		return RC_OK;
	return e == CS_ERR_TRY_AGAIN ? RC_AGAIN : RC_GONE;
}

/* Every number becomes its decimal text, as in corosync.conf. */
static enum rc confmap_add(struct config_items *items, const char *key)
{
	union {
		int8_t i8;
		uint8_t u8;
		int16_t i16;
		uint16_t u16;
		int32_t i32;
		uint32_t u32;
		int64_t i64;
		uint64_t u64;
		char text[CHECK_PROGRAM_SIZE];
	} v;
	char number[32] = "";
	size_t size = config_value_max(key) + 1;
	cmap_value_types_t type;
	cs_error_t e;

	if (!confmap_may_ask())
		return RC_AGAIN;
	memset(&v, 0, sizeof(v));
	e = cmap_get(confmap_handle, key, &v, &size, &type);
	/* This error means that the value is larger than the buffer. */
	if (e == CS_ERR_INVALID_PARAM) {
		(void)snprintf(items->too_long, sizeof(items->too_long), "%s", key);
		return RC_OK;
	}
	if (e != CS_OK)
		return confmap_get_result(e);
	if (type == CMAP_VALUETYPE_STRING) {
		v.text[sizeof(v.text) - 1] = 0;
		config_add(items, key, v.text);
	}
	if (type < CMAP_VALUETYPE_INT8 || type > CMAP_VALUETYPE_UINT64)
		return RC_OK;
	if (type == CMAP_VALUETYPE_INT8 || type == CMAP_VALUETYPE_INT16 ||
	    type == CMAP_VALUETYPE_INT32 || type == CMAP_VALUETYPE_INT64)
		(void)snprintf(number, sizeof(number), "%" PRId64,
			       size == 1   ? v.i8
			       : size == 2 ? v.i16
			       : size == 4 ? v.i32
					   : v.i64);
	else
		(void)snprintf(number, sizeof(number), "%" PRIu64,
			       size == 1   ? v.u8
			       : size == 2 ? v.u16
			       : size == 4 ? v.u32
					   : v.u64);
	config_add(items, key, number);
	return RC_OK;
}

/* returns: RC_OK | RC_AGAIN: a reload is under way | RC_GONE. */
static enum rc confmap_no_reload(void)
{
	uint8_t flag = 0;
	enum rc rc;

	if (!confmap_may_ask())
		return RC_AGAIN;
	rc = confmap_get_result(cmap_get_uint8(confmap_handle, "config.reload_in_progress", &flag));
	return rc == RC_OK && flag != 0 ? RC_AGAIN : rc;
}

static void confmap_free_iter(void)
{
	if (!confmap_has_iter || !confmap_may_ask())
		return;
	(void)cmap_iter_finalize(confmap_handle, confmap_iter);
	confmap_has_iter = false;
}

static enum rc confmap_add_rest(struct config_items *items)
{
	char key[CMAP_KEYNAME_MAXLEN + 1];
	enum rc rc = RC_OK;

	while (rc == RC_OK) {
		cs_error_t e;

		if (!confmap_may_ask())
			return RC_AGAIN;
		e = cmap_iter_next(confmap_handle, confmap_iter, key, NULL, NULL);
		if (corocall_result("cmap_iter_next", e == CS_ERR_NO_SECTIONS ? CS_OK : e) != RC_OK)
			return RC_GONE;
		if (e == CS_ERR_NO_SECTIONS)
			return RC_OK;
		rc = confmap_add(items, key);
	}
	return rc;
}

static enum rc confmap_add_all(struct config_items *items, const char *prefix)
{
	enum rc rc;

	confmap_free_iter();
	if (confmap_has_iter || !confmap_may_ask())
		return RC_AGAIN;
	if (COROCALL(cmap_iter_init, confmap_handle, prefix, &confmap_iter) != RC_OK)
		return RC_GONE;
	confmap_has_iter = true;
	rc = confmap_add_rest(items);
	confmap_free_iter();
	return rc;
}

void confmap_links(const struct config_items *items, uint32_t node_id, struct shm_links *links)
{
	for (uint32_t i = 0; i < items->count && links->count < SHM_LINKS_MAX; i++) {
		const char *key = items->item[i].key;
		char id_key[CONFIG_KEY_SIZE];

		if (fnmatch("nodelist.node.*.ring[0-7]_addr", key, 0) != 0)
			continue;
		(void)snprintf(id_key, sizeof(id_key), "%.*s.nodeid",
			       (int)(strrchr(key, '.') - key), key);
		if (confmap_number(items, id_key, 0) == node_id)
			(void)snprintf(links->host[links->count++], sizeof(links->host[0]), "%s",
				       items->item[i].value);
	}
}

enum rc confmap_read(struct config_items *items)
{
	enum rc rc = confmap_no_reload();

	items->count = items->dropped = 0;
	items->too_long[0] = 0;
	for (size_t i = 0; rc == RC_OK && i < ARRAY_SIZE(confmap_prefixes); i++)
		rc = confmap_add_all(items, confmap_prefixes[i]);
	for (size_t i = 0; rc == RC_OK && i < ARRAY_SIZE(confmap_keys); i++)
		rc = confmap_add(items, confmap_keys[i]);
	if (rc != RC_OK)
		return rc;
	config_derive_node_ids(items);
	return confmap_no_reload();
}

uint32_t confmap_number(const struct config_items *items, const char *key, uint32_t fallback)
{
	const char *text = config_find(items, key);
	uint64_t n = 0;

	return text != NULL && number_read(text, UINT32_MAX, &n) ? (uint32_t)n : fallback;
}

enum rc confmap_set(const char *key, uint32_t value)
{
	if (!confmap_may_ask())
		return RC_AGAIN;
	return COROCALL(cmap_set_uint32, confmap_handle, key, value);
}

enum rc confmap_clear_two_node(void)
{
	if (!confmap_may_ask())
		return RC_AGAIN;
	return COROCALL(cmap_set_uint8, confmap_handle, CONFMAP_TWO_NODE, 0);
}
