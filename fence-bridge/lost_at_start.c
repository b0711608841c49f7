/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Pacemaker passes the request to forget a node on to all controllers, which ignore it while that
 * node's controller runs. One that has joined must never carry it out: if it became DC next, it
 * would not record the loss. So the request is made only if no third node has such a controller.
 */
#include "fence-bridge/lost_at_start.h"

#include <glib.h>
#include <string.h>
#include <syslog.h>

#include <crm/crm.h>
#include <crm/common/ipc_controld.h>

#include "base/mutant.h"
#include "client/controllers.h"
#include "fence-bridge/cib_link.h"

enum { UNSEEN_TICK_MS = 100 };

static struct {
	unseen_logger *log;
	guint timer; /* 0: Pacemaker is not starting */
	pcmk_ipc_api_t *api;
	bool list_awaited;
	bool has_listed;
	struct members lost;  /* the nodes to forget */
	uint32_t pings_open;  /* the controllers that have not reported their state yet */
	bool all_wait_for_dc; /* of those that have */
} unseen;

/* Only a DC writes in_ccm. */
static bool is_unrecorded(uint32_t node_id)
{
	const xmlNode *cib = cib_link_copy();
	char id[sizeof("4294967295")];

	(void)snprintf(id, sizeof(id), "%u", node_id);
	for (CIBXML_EACH(state, cibxml_child(cib, "status"), "node_state"))
		if (cibxml_has(state, "id", id))
			return cibxml_attribute(state, "in_ccm") == nullptr;
	return cib != nullptr;
}

/* returns: the nodes whose controller is in its process group; none if corosync does not say.
 * out: self, the id of this node. */
static struct members find_controllers(unsigned int *self)
{
	struct members found = {};
	cpg_callbacks_t callbacks = {};
	struct cpg_link link;

	if (cpg_link_open(&link, &callbacks) != CS_OK)
		return found;
	if (cpg_local_get(link.handle, self) == CS_OK)
		(void)controllers_find(&link, &found);
	cpg_link_close(&link);
	return found;
}

static void forget_lost(void)
{
	for (uint32_t i = 0; i < unseen.lost.count; i++) {
		uint32_t node_id = unseen.lost.node_id[i];

		if (pcmk_ipc_purge_node(unseen.api, nullptr, node_id) == pcmk_rc_ok)
			unseen.log(LOG_NOTICE,
				   "node %u was lost while Pacemaker started: it now counts as "
				   "unseen, so that startup-fencing applies",
				   node_id);
	}
}

/* If dc-deadtime ends before corosync has its next ring, the election follows the loss at once. But
 * while the ring is broken, the new controller is not in its group yet, and corosync holds its
 * messages back. So a request that is made now arrives after the loss, and before the election. */
static void forget_ahead(const GList *nodes)
{
	unsigned int self = 0;
	struct members controllers = find_controllers(&self);

	if (controllers.count != 1 || controllers.node_id[0] == self)
		return;
	for (; nodes != nullptr; nodes = nodes->next) {
		const pcmk_controld_api_node_t *n = nodes->data;

		if (n->id != controllers.node_id[0] || !is_unrecorded(n->id))
			continue;
		if (pcmk_ipc_purge_node(unseen.api, n->uname, n->id) == pcmk_rc_ok)
			unseen.log(LOG_NOTICE,
				   "Pacemaker starts in a broken ring: if node %u is lost, it "
				   "counts as unseen, so that startup-fencing applies",
				   n->id);
	}
}

/* A controller that cannot be asked leaves its ping open, so nothing is forgotten. */
static void lost_at_start_ping(const GList *nodes, const struct members *controllers)
{
	unseen.pings_open = controllers->count;
	unseen.all_wait_for_dc = true;
	for (; nodes != nullptr; nodes = nodes->next) {
		const pcmk_controld_api_node_t *n = nodes->data;

		if (n->uname != nullptr && members_contain(controllers, n->id))
			(void)pcmk_controld_api_ping(unseen.api, n->uname);
	}
}

static void take_state(const char *state)
{
	if (unseen.pings_open == 0)
		return;
	unseen.pings_open--;
	if (!cibvalue_is(state, "S_STARTING") && !cibvalue_is(state, "S_PENDING"))
		unseen.all_wait_for_dc = false;
	if (unseen.pings_open == 0 && unseen.all_wait_for_dc)
		forget_lost();
}

static void lost_at_start_take_list(const GList *nodes)
{
	struct members controllers;
	unsigned int self;

	if (!unseen.has_listed && RULE(a_broken_ring_is_anticipated))
		forget_ahead(nodes);
	unseen.has_listed = true;
	unseen.list_awaited = false;
	unseen.lost = (struct members){};
	for (const GList *item = nodes; item != nullptr; item = item->next) {
		const pcmk_controld_api_node_t *n = item->data;

		if (cibvalue_is(n->state, "lost") && is_unrecorded(n->id))
			(void)members_add(&unseen.lost, n->id);
	}
	if (unseen.lost.count == 0)
		return;
	controllers = find_controllers(&self);
	if (controllers.count == 1 || !RULE(a_joined_controller_forgets_nothing))
		forget_lost();
	else if (unseen.pings_open == 0)
		lost_at_start_ping(nodes, &controllers);
}

static void on_event(pcmk_ipc_api_t *, enum pcmk_ipc_event event, crm_exit_t status, void *data,
		     void *)
{
	const pcmk_controld_api_reply_t *reply = data;

	if (event != pcmk_ipc_event_reply || status != CRM_EX_OK)
		return;
	if (reply->reply_type == pcmk_controld_reply_nodes)
		lost_at_start_take_list(reply->data.nodes);
	else if (reply->reply_type == pcmk_controld_reply_ping)
		take_state(reply->data.ping.fsa_state);
}

static void lost_at_start_disconnect(void)
{
	g_clear_pointer(&unseen.api, pcmk_free_ipc_api);
	unseen.list_awaited = unseen.has_listed = false;
	unseen.pings_open = 0;
}

static bool lost_at_start_connect(void)
{
	if (unseen.api != nullptr && pcmk_ipc_is_connected(unseen.api))
		return true;
	lost_at_start_disconnect();
	if (pcmk_new_ipc_api(&unseen.api, pcmk_ipc_controld) != pcmk_rc_ok)
		return false;
	pcmk_register_ipc_callback(unseen.api, on_event, nullptr);
	return pcmk_connect_ipc(unseen.api, pcmk_ipc_dispatch_main) == pcmk_rc_ok;
}

/* More requests to a controller that hangs would fill its queue, and then block. */
static gboolean on_tick(gpointer)
{
	if (lost_at_start_connect() && !unseen.list_awaited)
		unseen.list_awaited = pcmk_controld_api_list_nodes(unseen.api) == pcmk_rc_ok;
	return G_SOURCE_CONTINUE;
}

static bool is_starting(const struct cluster_state *cib)
{
	if (!cib->known)
		return false;
	for (uint32_t i = 0; i < cib->node_count; i++)
		if (cib->node[i].serving.phase >= CIBNODE_UNPROBED)
			return false;
	return RULE(a_node_lost_in_the_start_is_unseen);
}

void lost_at_start_follow(const struct cluster_state *cib, unseen_logger *log)
{
	unseen.log = log;
	if (!is_starting(cib)) {
		g_clear_handle_id(&unseen.timer, g_source_remove);
		lost_at_start_disconnect();
	} else if (unseen.timer == 0) {
		unseen.timer = g_timeout_add(UNSEEN_TICK_MS, on_tick, nullptr);
	}
}
