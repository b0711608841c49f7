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
enum { CMAP_CONFIG_HELD_BACK_US = 10000, CMAP_CONFIG_HELD_BACK_TRIES = 5 };

static const char *const cmap_config_prefixes[] = { "quorum.", "nodelist.", CONFIG_LINK,
						    "runtime.config.totem." };
static const char *const cmap_config_keys[] = {
	"totem.cluster_name",	     "totem.token",
	"totem.token_coefficient",   "totem.consensus",
	"totem.transport",	     "runtime.votequorum.this_node_id",
	CMAP_CONFIG_RELOAD_STATUS,   CMAP_CONFIG_READING,
	CMAP_CONFIG_WAIT_FOR_ALL,    CMAP_CONFIG_FORCE_GATHER,
	CMAP_CONFIG_SYNC_TIMEOUT,    CMAP_CONFIG_STRETCH,
	"totem.clear_node_high_bit", CMAP_CONFIG_TIMEOUT,
	CMAP_CONFIG_GRACE,	     CMAP_CONFIG_WAIT,
	CMAP_CONFIG_VOTES,	     CMAP_CONFIG_EXTRA_VOTES,
};

static cmap_handle_t cmap_config_handle;
static struct qb_ipcc_connection *cmap_config_probe;
static cmap_iter_handle_t cmap_config_iter;
static bool cmap_config_has_iter; /* corosync still has to be asked to free it */
static bool *cmap_config_changed; /* set by the callback during a dispatch */

static void cmap_config_on_change(cmap_handle_t, cmap_track_handle_t, int32_t, const char *,
				  struct cmap_notify_value, struct cmap_notify_value, void *)
{
	*cmap_config_changed = true;
}

/* Call this before each request, because one that is held back makes corosync spin (flowprobe.c).
 * returns: false if a synchronisation does not end soon. */
static bool cmap_config_may_ask(void)
{
	for (uint32_t i = 0; i < CMAP_CONFIG_HELD_BACK_TRIES; i++) {
		if (!flowprobe_is_held_back(cmap_config_probe))
			return true;
		(void)usleep(CMAP_CONFIG_HELD_BACK_US);
	}
	return false;
}

enum rc cmap_config_connect(void)
{
	/* Do not track all of `quorum.`: corosync 3.1.7 clears quorum.cancel_wait_for_all from
	 * within its own notification of that key, and crashes if a client tracks it. */
	static const char *const tracked[] = {
		"quorum.device.",
		CMAP_CONFIG_TWO_NODE,
		"quorum.auto_tie_breaker",
		"quorum.last_man_standing",
		"quorum.allow_downscale",
		"quorum.expected_votes",
		"quorum.wait_for_all",
		"nodelist.",
		"runtime.config.totem.",
		CMAP_CONFIG_WAIT_FOR_ALL,
		"config.reload_in_progress",
		CMAP_CONFIG_READING,
	};
	unsigned int error;
	enum rc rc = cmap_connect(&cmap_config_handle, &error);

	(void)corocall_result("cmap_initialize", error);
	if (rc != RC_OK)
		return rc;
	cmap_config_probe = flowprobe_open();
	for (size_t i = 0; i < ARRAY_SIZE(tracked); i++) {
		cmap_track_handle_t track;
		int32_t what = CMAP_TRACK_ADD | CMAP_TRACK_DELETE | CMAP_TRACK_MODIFY;

		if (tracked[i][strlen(tracked[i]) - 1] == '.')
			what |= CMAP_TRACK_PREFIX;
		if (!cmap_config_may_ask() ||
		    COROCALL(cmap_track_add, cmap_config_handle, tracked[i], what,
			     cmap_config_on_change, nullptr, &track) != RC_OK) {
			cmap_config_close();
			return RC_GONE;
		}
	}
	return RC_OK;
}

void cmap_config_close(void)
{
	(void)cmap_finalize(cmap_config_handle);
	flowprobe_close(cmap_config_probe);
	cmap_config_probe = nullptr;
	cmap_config_has_iter = false;
}

int cmap_config_fd(void)
{
	int fd = -1;

	return COROCALL(cmap_fd_get, cmap_config_handle, &fd) == RC_OK ? fd : -1;
}

enum rc cmap_config_dispatch(bool *changed)
{
	cs_error_t e;

	cmap_config_changed = changed;
	e = cmap_dispatch(cmap_config_handle, CS_DISPATCH_ALL);
	cmap_config_changed = nullptr;
	(void)corocall_result("cmap_dispatch", e);
	return e == CS_OK || e == CS_ERR_TRY_AGAIN ? RC_OK : RC_GONE;
}

/* in: e, the result of a call that gets a value.
 * returns: RC_OK, even if the key is not set | RC_AGAIN | RC_GONE: it is unknown whether
 * the key is set. */
static enum rc get_result(cs_error_t e)
{
	if (corocall_result("cmap_get", e == CS_ERR_NOT_EXIST ? CS_OK : e) == RC_OK)
		return RC_OK;
	return e == CS_ERR_TRY_AGAIN ? RC_AGAIN : RC_GONE;
}

/* Every number becomes its decimal text, as in corosync.conf. */
static enum rc cmap_config_add(struct config_items *items, const char *key)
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

	if (!cmap_config_may_ask())
		return RC_AGAIN;
	memset(&v, 0, sizeof(v));
	e = cmap_get(cmap_config_handle, key, &v, &size, &type);
	/* This error means that the value is larger than the buffer. */
	if (e == CS_ERR_INVALID_PARAM) {
		(void)snprintf(items->too_long, sizeof(items->too_long), "%s", key);
		return RC_OK;
	}
	if (e != CS_OK)
		return get_result(e);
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
static enum rc no_reload(void)
{
	uint8_t flag = 0;
	enum rc rc;

	if (!cmap_config_may_ask())
		return RC_AGAIN;
	rc = get_result(cmap_get_uint8(cmap_config_handle, "config.reload_in_progress", &flag));
	return rc == RC_OK && flag != 0 ? RC_AGAIN : rc;
}

static void free_iter(void)
{
	if (!cmap_config_has_iter || !cmap_config_may_ask())
		return;
	(void)cmap_iter_finalize(cmap_config_handle, cmap_config_iter);
	cmap_config_has_iter = false;
}

static enum rc add_rest(struct config_items *items)
{
	char key[CMAP_KEYNAME_MAXLEN + 1];
	enum rc rc = RC_OK;

	while (rc == RC_OK) {
		cs_error_t e;

		if (!cmap_config_may_ask())
			return RC_AGAIN;
		e = cmap_iter_next(cmap_config_handle, cmap_config_iter, key, nullptr, nullptr);
		if (corocall_result("cmap_iter_next", e == CS_ERR_NO_SECTIONS ? CS_OK : e) != RC_OK)
			return RC_GONE;
		if (e == CS_ERR_NO_SECTIONS)
			return RC_OK;
		rc = cmap_config_add(items, key);
	}
	return rc;
}

static enum rc add_all(struct config_items *items, const char *prefix)
{
	enum rc rc;

	free_iter();
	if (cmap_config_has_iter || !cmap_config_may_ask())
		return RC_AGAIN;
	if (COROCALL(cmap_iter_init, cmap_config_handle, prefix, &cmap_config_iter) != RC_OK)
		return RC_GONE;
	cmap_config_has_iter = true;
	rc = add_rest(items);
	free_iter();
	return rc;
}

void cmap_config_links(const struct config_items *items, uint32_t node_id, struct shm_links *links)
{
	for (uint32_t i = 0; i < items->count && links->count < SHM_LINKS_MAX; i++) {
		const char *key = items->item[i].key;
		char id_key[CONFIG_KEY_SIZE];

		if (fnmatch("nodelist.node.*.ring[0-7]_addr", key, 0) != 0)
			continue;
		(void)snprintf(id_key, sizeof(id_key), "%.*s.nodeid",
			       (int)(strrchr(key, '.') - key), key);
		if (cmap_config_number(items, id_key, 0) == node_id)
			(void)snprintf(links->host[links->count++], sizeof(links->host[0]), "%s",
				       items->item[i].value);
	}
}

enum rc cmap_config_read(struct config_items *items)
{
	enum rc rc = no_reload();

	items->count = items->dropped = 0;
	items->too_long[0] = 0;
	for (size_t i = 0; rc == RC_OK && i < ARRAY_SIZE(cmap_config_prefixes); i++)
		rc = add_all(items, cmap_config_prefixes[i]);
	for (size_t i = 0; rc == RC_OK && i < ARRAY_SIZE(cmap_config_keys); i++)
		rc = cmap_config_add(items, cmap_config_keys[i]);
	if (rc != RC_OK)
		return rc;
	config_derive_node_ids(items);
	return no_reload();
}

uint32_t cmap_config_number(const struct config_items *items, const char *key, uint32_t fallback)
{
	const char *text = config_find(items, key);
	uint64_t n = 0;

	return text != nullptr && number_read(text, UINT32_MAX, &n) ? (uint32_t)n : fallback;
}

enum rc cmap_config_set(const char *key, uint32_t value)
{
	if (!cmap_config_may_ask())
		return RC_AGAIN;
	return COROCALL(cmap_set_uint32, cmap_config_handle, key, value);
}

enum rc cmap_config_clear_two_node(void)
{
	if (!cmap_config_may_ask())
		return RC_AGAIN;
	return COROCALL(cmap_set_uint8, cmap_config_handle, CMAP_CONFIG_TWO_NODE, 0);
}
