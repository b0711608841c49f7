/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "fence-bridge/cib_link.h"

#include <glib.h>

#include <crm/cib.h>
#include <crm/common/xml.h>
#include <crm/crm.h>

enum {
	CIB_LINK_BURST_MS = 100, /* changes within this time are read together */
	CIB_LINK_ANSWER_S = 10,
	/* Pacemaker needs cubic time to insert many siblings, so a query is faster. */
	CIB_LINK_CHANGES_MAX = 100,
};

static struct {
	cib_t *api;
	bool connected;
	cib_link_reader *reader;
	xmlNode *copy; /* nullptr while the CIB is gone or is being fetched */
	guint read_timer, query_timer;
} c;

static void cib_link_read(void)
{
	g_clear_handle_id(&c.read_timer, g_source_remove);
	c.reader(c.copy);
}

static gboolean cib_link_on_read_timer(gpointer)
{
	cib_link_read();
	return G_SOURCE_REMOVE;
}

static void cib_link_forget(void)
{
	g_clear_handle_id(&c.read_timer, g_source_remove);
	g_clear_handle_id(&c.query_timer, g_source_remove);
	g_clear_pointer(&c.copy, free_xml);
}

/* The library may still use c.api, so it is freed before the next connection. */
static void cib_link_on_lost(gpointer)
{
	if (c.read_timer != 0)
		cib_link_read();
	c.connected = false;
	cib_link_forget();
	cib_link_read();
}

static gboolean cib_link_query(gpointer user);

static void cib_link_on_answer(xmlNode *, int, int rc, xmlNode *output, void *)
{
	if (!c.connected)
		return;
	cib_link_forget();
	if (rc == pcmk_ok && output != nullptr)
		c.copy = copy_xml(output);
	else
		c.query_timer = g_timeout_add(CIB_LINK_BURST_MS, cib_link_query, nullptr);
	cib_link_read();
}

static gboolean cib_link_query(gpointer user)
{
	int call = c.api->cmds->query(c.api, nullptr, nullptr, cib_none);

	c.query_timer = 0;
	if (call > 0)
		(void)c.api->cmds->register_callback(c.api, call, CIB_LINK_ANSWER_S, FALSE, nullptr,
						     "qarb_facts", cib_link_on_answer);
	else
		cib_link_on_lost(user);
	return G_SOURCE_REMOVE;
}

/* Does a change begin a shutdown, or decide whether services outlast one? A shutdown can be over
 * within one burst, and Pacemaker then erases its traces. */
static bool cib_link_is_urgent(const xmlNode *diff)
{
	static const char *const names[] = { "shutdown", "maintenance", "maintenance-mode",
					     "is-managed" };

	for (const xmlNode *n = diff; n != nullptr; n = cibxml_walk(diff, n))
		for (size_t i = 0; i < ARRAY_SIZE(names); i++)
			if (cibxml_has(n, "name", names[i]))
				return true;
	return false;
}

/* xml_apply_patchset() checks the versions, so it notices a gap and a replaced CIB. Unlike
 * cib_apply_patch_event(), it does not copy the CIB. returns: whether the copy is current. */
static bool cib_link_patch(xmlNode *diff)
{
	if (diff == nullptr || xmlChildElementCount(diff) > CIB_LINK_CHANGES_MAX)
		return false;
	return xml_apply_patchset(c.copy, diff, true) == pcmk_ok;
}

/* An answer that is still to come includes all changes that are announced before it. */
static void cib_link_on_change(const char *, xmlNode *notice)
{
	xmlNode *diff = cibxml_child(cibxml_child(notice, "cib_update_result"), nullptr);
	bool rejected = cibvalue_number(cibxml_attribute(notice, "cib_rc"), 0) != 0;

	if (c.copy == nullptr || rejected)
		return;
	if (!cib_link_patch(diff)) {
		cib_link_forget();
		c.query_timer = g_timeout_add(0, cib_link_query, nullptr);
	} else if (cib_link_is_urgent(diff)) {
		cib_link_read();
	} else if (c.read_timer == 0) {
		c.read_timer = g_timeout_add(CIB_LINK_BURST_MS, cib_link_on_read_timer, nullptr);
	}
}

void cib_link_disconnect(void)
{
	c.connected = false;
	cib_link_forget();
	if (c.api != nullptr)
		(void)c.api->cmds->signoff(c.api);
	g_clear_pointer(&c.api, cib_delete);
}

bool cib_link_connect(cib_link_reader *reader)
{
	cib_t *api;

	cib_link_disconnect();
	c.reader = reader;
	c.api = api = cib_new();
	if (api == nullptr || api->cmds->signon(api, "qarb-fence-bridge", cib_query) != pcmk_ok)
		return false;
	if (api->cmds->set_connection_dnotify(api, cib_link_on_lost) != pcmk_ok ||
	    api->cmds->add_notify_callback(api, "cib_diff_notify", cib_link_on_change) != pcmk_ok)
		return false;
	c.connected = true;
	(void)cib_link_query(nullptr);
	return c.connected;
}

bool cib_link_is_connected(void)
{
	return c.connected;
}

const xmlNode *cib_link_copy(void)
{
	return c.copy;
}
