/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "fence-bridge/evict/fencer.h"

#include <errno.h>
#include <glib.h>
#include <stdio.h>
#include <string.h>
#include <time.h>

#include <crm/common/results.h>
#include <crm/stonith-ng.h>

#include "sys/clock.h"

enum {
	FENCER_ANSWER_S = 1,   /* timeout for a request that the fencer answers from memory */
	FENCER_LIBRARY_S = 60, /* the library adds this to every timeout */
	FENCER_MORE_S = 60,
};

static stonith_t *fencer_api;
static bool fencer_answer_overdue; /* the library would wait for that answer first */
static struct bridge *fencer_bridge;
static fencer_result *fencer_answer;

static enum fence_action fencer_action(const char *text)
{
	if (text != nullptr && strcmp(text, "off") == 0)
		return FENCE_OFF;
	if (text != nullptr && (strcmp(text, "on") == 0 || strcmp(text, "unfencing") == 0))
		return FENCE_ON;
	return FENCE_REBOOT;
}

/* in: client, origin and action may be nullptr. */
static struct bridge_seen fencer_describe(const char *target, const char *client,
					  const char *origin, const char *action)
{
	struct bridge_seen s = { .fencing = { .action = fencer_action(action),
					      .at_ms = clock_now_ms() } };

	(void)snprintf(s.name, sizeof(s.name), "%s", target);
	(void)snprintf(s.fencing.client, sizeof(s.fencing.client), "%s",
		       client == nullptr ? "" : client);
	(void)snprintf(s.origin, sizeof(s.origin), "%s", origin == nullptr ? "" : origin);
	return s;
}

static void fencer_on_lost(stonith_t *st, stonith_event_t *)
{
	/* The library may still use st, so it is freed before the next connection. */
	st->state = stonith_disconnected;
	bridge_set_fencer(fencer_bridge, clock_now_ms(), false);
}

static void fencer_on_changed(stonith_t *, stonith_event_t *)
{
	bridge_reread_history(fencer_bridge);
}

/* Called when a fencing has ended. */
static void fencer_on_fence(stonith_t *, stonith_event_t *event)
{
	struct bridge_seen s;

	if (event == nullptr || event->target == nullptr)
		return;
	s = fencer_describe(event->target, event->client_origin, event->origin, event->action);
	s.fencing.result = event->result == pcmk_ok ? FENCING_DONE : FENCING_FAILED;
	bridge_take_fencing(fencer_bridge, clock_now_ms(), &s);
}

static void fencer_on_result(stonith_t *, stonith_callback_data_t *data)
{
	fencer_answer((uint64_t)(uintptr_t)data->userdata, data->rc == pcmk_ok,
		      pcmk_strerror(data->rc));
}

void fencer_disconnect(void)
{
	if (fencer_api == nullptr)
		return;
	(void)fencer_api->cmds->remove_notification(fencer_api, nullptr);
	(void)fencer_api->cmds->disconnect(fencer_api);
	stonith_api_delete(fencer_api);
	fencer_api = nullptr;
}

enum rc fencer_connect(struct bridge *b, fencer_result *on_result)
{
	static const struct {
		const char *event;
		void (*callback)(stonith_t *st, stonith_event_t *event);
	} wanted[] = {
		/* Pacemaker 3 has no public macros for these names. */
		{ "st_notify_disconnect", fencer_on_lost },
		{ "st_notify_fence", fencer_on_fence },
		{ "st_notify_history", fencer_on_changed },
		{ "st_notify_history_synced", fencer_on_changed },
	};
	int rc;

	fencer_disconnect();
	fencer_bridge = b;
	fencer_answer = on_result;
	fencer_answer_overdue = false;
	fencer_api = stonith_api_new();
	rc = fencer_api != nullptr
		     ? fencer_api->cmds->connect(fencer_api, "qarb-fence-bridge", nullptr)
		     : -ENOMEM;
	for (size_t i = 0; i < ARRAY_SIZE(wanted) && rc == pcmk_ok; i++)
		rc = fencer_api->cmds->register_notification(fencer_api, wanted[i].event,
							     wanted[i].callback);
	if (rc == pcmk_ok)
		bridge_set_fencer(b, clock_now_ms(), true);
	else
		fencer_disconnect();
	return rc == pcmk_ok ? RC_OK : RC_AGAIN;
}

static bool fencer_connected(void)
{
	return fencer_api != nullptr && fencer_api->state != stonith_disconnected;
}

static void fencer_on_status(stonith_t *, stonith_callback_data_t *data)
{
	bridge_probed(fencer_bridge, clock_now_ms(), (uint64_t)(uintptr_t)data->userdata,
		      data->rc == pcmk_ok);
}

bool fencer_probe(const char *device, const struct bridge_action *a)
{
	int call;

	if (!fencer_connected() || fencer_answer_overdue)
		return false;
	call = fencer_api->cmds->status(fencer_api, st_opt_none, device, a->name,
					(int)a->timeout_s);
	if (call > 0)
		(void)fencer_api->cmds->register_callback(fencer_api, call, (int)a->timeout_s,
							  st_opt_none, (void *)(uintptr_t)a->token,
							  "qarb_status", fencer_on_status);
	return call > 0;
}

void fencer_fence(const struct bridge_action *a)
{
	int rc = fencer_answer_overdue ? -ETIMEDOUT : -ENOTCONN;

	if (fencer_connected() && !fencer_answer_overdue)
		rc = fencer_api->cmds->fence(fencer_api, st_opt_none, a->name,
					     a->fence == FENCE_OFF ? "off" : "reboot",
					     (int)a->timeout_s, (int)a->tolerance_s);
	/* If the request could not be sent, report the failure now. Otherwise the library calls
	 * back later. It extends its timer by the time that all devices may take. */
	if (rc <= 0)
		fencer_answer(a->token, false,
			      rc == 0 ? "the fencer gave no answer" : pcmk_strerror(rc));
	else
		(void)fencer_api->cmds->register_callback(
			fencer_api, rc, (int)a->timeout_s + FENCER_MORE_S, st_opt_timeout_updates,
			(void *)(uintptr_t)a->token, "qarb_fence", fencer_on_result);
}

/* returns: the time of day at which a fencing ended, or INT64_MAX if it is pending. */
static int64_t fencer_end_ns(const stonith_history_t *h)
{
	if (h->state != st_done && h->state != st_failed)
		return INT64_MAX;
#if FENCER_HAS_NSEC
	return (int64_t)h->completed * 1000000000 + h->completed_nsec;
#else
	return (int64_t)h->completed * 1000000000;
#endif
}

/* Convert the history's time of day to our clock. If the clock was set back, the time may be in the
 * future. Treat such a time as long ago, so that qarbd relies on what it has seen itself. */
static uint64_t fencer_when_ms(const stonith_history_t *h)
{
	struct timespec wall;
	int64_t age_ms;
	uint64_t now_ms = clock_now_ms();

	(void)clock_gettime(CLOCK_REALTIME, &wall);
	age_ms = ((int64_t)wall.tv_sec * 1000000000 + wall.tv_nsec - fencer_end_ns(h)) / 1000000;
	if (age_ms < 0)
		return age_ms < -1000 ? 0 : now_ms;
	return (uint64_t)age_ms < now_ms ? now_ms - (uint64_t)age_ms : 0;
}

static void fencer_report(const stonith_history_t *h)
{
	struct bridge_seen s = fencer_describe(h->target, h->client, h->origin, h->action);

	if (h->state == st_duplicate) /* the request that it was merged with is reported */
		return;
	s.fencing.result = FENCING_STARTED;
	if (h->state == st_done || h->state == st_failed) {
		s.fencing.result = h->state == st_done ? FENCING_DONE : FENCING_FAILED;
		s.fencing.at_ms = fencer_when_ms(h);
	}
	bridge_take_fencing(fencer_bridge, clock_now_ms(), &s);
}

static gint fencer_compare(gconstpointer a, gconstpointer b)
{
	return (fencer_end_ns(a) > fencer_end_ns(b)) - (fencer_end_ns(a) < fencer_end_ns(b));
}

enum rc fencer_history(const char *name)
{
	stonith_history_t *all = nullptr;
	GSList *sorted = nullptr;
	int rc;

	if (!fencer_connected())
		return RC_AGAIN;
	rc = fencer_api->cmds->history(fencer_api, st_opt_sync_call, name[0] == 0 ? nullptr : name,
				       &all, FENCER_ANSWER_S - FENCER_LIBRARY_S);
	fencer_answer_overdue = rc != pcmk_ok && rc != -ENODEV;
	if (fencer_answer_overdue)
		return RC_AGAIN;
	/* The fencer returns the history in hash order. Put the newest last, because the last
	 * report wins. */
	for (stonith_history_t *h = all; h != nullptr; h = h->next)
		if (h->target != nullptr)
			sorted = g_slist_append(sorted, h);
	sorted = g_slist_sort(sorted, fencer_compare);
	for (const GSList *at = sorted; at != nullptr; at = at->next)
		fencer_report(at->data);
	g_slist_free(sorted);
	stonith_history_free(all);
	return RC_OK;
}
