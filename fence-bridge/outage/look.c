/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "fence-bridge/outage/look.h"

#include "cib/running.h"

/* The history of a resource on one node. Inside a container or a guest, the node is the one that
 * runs the container, because the service is lost with that node. */
struct place {
	const char *host;
	const xmlNode *history;
	const xmlNode *container; /* its history, or nullptr */
};

/* FNV-1a.  returns: 0 for nullptr. */
static uint64_t look_digest(const char *text)
{
	uint64_t sum = 0xcbf29ce484222325;

	if (text == nullptr)
		return 0;
	for (; *text != 0; text++)
		sum = (sum ^ (uint8_t)*text) * 0x100000001b3;
	return sum;
}

static uint64_t look_number(const xmlNode *n, const char *name)
{
	long long number = cibvalue_number(cibxml_attribute(n, name), 0);

	return number > 0 ? (uint64_t)number : 0;
}

/* ---- the nodes ---- */

static const xmlNode *look_state_of(const struct look *l, const char *name)
{
	return cibservices_child_with(l->c.status, "node_state", "uname", name);
}

static const struct evict_loss *look_absent(const struct look *l, const char *name)
{
	const struct cibnode *n = cluster_state_find(&l->b->cib, name);
	const struct evict_answer *a = &l->b->answer;
	uint32_t i = bridge_index_of(l->b, n != nullptr ? n->node_id : 0);

	if (!l->b->qarbd || i == a->node_count || a->node[i].node_id == a->own_node_id)
		return nullptr;
	return a->node[i].member ? nullptr : &a->node[i].loss;
}

/* The history of a node that has not joined is that of its last life.  in: state, or nullptr. */
static bool look_is_current(const struct look *l, const xmlNode *state)
{
	const char *name = cibxml_attribute(state, "uname");

	if (name == nullptr)
		return false;
	if (cibrunning_node_id(state) == 0)
		return cibvalue_truth(cibxml_attribute(state, "in_ccm")) == 1 ||
		       look_number(state, "in_ccm") != 0;
	return cibrunning_is_member(state) && cibxml_has(state, "join", "member") &&
	       cibvalue_online(cibxml_attribute(state, "crmd")) && look_absent(l, name) == nullptr;
}

/* out: guest, the name of the node that the resource contains, or empty. */
static void look_add_place(struct look *l, struct place p, char guest[CIBSERVICES_ID_SIZE])
{
	const xmlNode *rsc = cibservices_resource(&l->c, cibxml_id(p.history), guest);
	GPtrArray *places = g_hash_table_lookup(l->places, rsc);

	if (places == nullptr) {
		places = g_ptr_array_new_with_free_func(g_free);
		g_hash_table_insert(l->places, (gpointer)(uintptr_t)rsc, places);
	}
	g_ptr_array_add(places, g_memdup2(&p, sizeof(p)));
}

static void look_add_node(struct look *l, const xmlNode *state, const char *name)
{
	char guest[CIBSERVICES_ID_SIZE], inner_guest[CIBSERVICES_ID_SIZE];

	for (CIBXML_EACH(history, cibservices_histories(state), "lrm_resource")) {
		const xmlNode *guest_state;

		look_add_place(l, (struct place){ name, history, nullptr }, guest);
		guest_state = guest[0] != 0 ? look_state_of(l, guest) : nullptr;
		if (!look_is_current(l, guest_state))
			continue;
		for (CIBXML_EACH(inner, cibservices_histories(guest_state), "lrm_resource"))
			look_add_place(l, (struct place){ name, inner, history }, inner_guest);
	}
}

static void look_free_places(gpointer places)
{
	g_ptr_array_unref(places);
}

void look_open(struct look *l, const xmlNode *cib, const struct bridge *b)
{
	*l = (struct look){ .b = b };
	l->quorate = cibvalue_truth(cibxml_attribute(cib, "have-quorum")) == 1;
	l->version = look_number(cib, "epoch");
	l->places = g_hash_table_new_full(nullptr, nullptr, nullptr, look_free_places);
	cibservices_open(&l->c, cib);
	for (CIBXML_EACH(state, l->c.status, "node_state")) {
		const char *name = cibxml_attribute(state, "uname");
		const struct cibnode *n = cluster_state_find_id(&b->cib, cibrunning_node_id(state));
		bool cluster_node = cibrunning_node_id(state) != 0;

		/* A remote node has the name of its connection, and a guest has not. */
		if (!look_is_current(l, state) ||
		    (!cluster_node && !cibxml_is(cibxml_find(l->c.ids, name), "primitive")))
			continue;
		look_add_node(l, state, name);
		l->has_others |= cluster_node && n != nullptr && !n->shutting_down &&
				 n->node_id != b->answer.own_node_id;
	}
	for (CIBXML_EACH(n, cibxml_child(l->c.configuration, "constraints"), "rsc_location")) {
		l->fails_back |= cibvalue_after(cibxml_id(n), "qarb-failback-") != nullptr;
		if (cibvalue_after(cibxml_id(n), "cli-") != nullptr)
			l->orders += look_digest(cibxml_id(n)) ^
				     look_digest(cibxml_attribute(n, "node"));
	}
}

void look_close(struct look *l)
{
	g_hash_table_unref(l->places);
	cibservices_close(&l->c);
}

/* ---- a service ---- */

static bool look_is(const xmlNode *op, const char *operation)
{
	return cibxml_has(op, "operation", operation);
}

/* returns: the newest operation that does not recur, or nullptr. */
static const xmlNode *look_last_step(const xmlNode *history)
{
	const xmlNode *last = nullptr;
	uint64_t last_call = 0;

	for (CIBXML_EACH(op, history, "lrm_rsc_op")) {
		uint64_t call = cibservices_pending(op) ? UINT64_MAX : look_number(op, "call-id");

		if (cibxml_has(op, "interval", "0") && !look_is(op, "notify") &&
		    call >= last_call) {
			last = op;
			last_call = call;
		}
	}
	return last;
}

/* A probe that finds a resource running is stored as a failure too, but has the call ID of the
 * run. */
static void look_for_failure(struct sight *s, const xmlNode *history, uint64_t after_call)
{
	for (CIBXML_EACH(op, history, "lrm_rsc_op")) {
		if (cibxml_id(op) == nullptr ||
		    !g_str_has_suffix(cibxml_id(op), "_last_failure_0") ||
		    look_number(op, "call-id") <= after_call)
			continue;
		if (look_is(op, "monitor") && cibxml_has(op, "interval", "0"))
			continue;
		s->failure = 1 + look_number(op, "last-rc-change");
		s->unnoticed_ms = look_number(op, "interval") + look_number(op, "exec-time");
	}
}

/* in: step, the last one of this history. */
static enum sight_state look_judge(enum role role, enum role wanted, const xmlNode *step)
{
	if (role == ROLE_FAILED)
		return SIGHT_DOWN;
	if (step == nullptr || look_is(step, "migrate_to"))
		return SIGHT_UNCLEAR;
	if (!cibservices_pending(step))
		return role >= wanted ? SIGHT_UP : SIGHT_DOWN;
	/* A reload that is pending looks like a probe. */
	if (look_is(step, "monitor") || look_is(step, "migrate_from"))
		return SIGHT_UNCLEAR;
	return SIGHT_DOWN;
}

/* Of several instances, all nodes must choose the same. */
static void look_take_run(struct sight *s, const char *host, const xmlNode *step)
{
	uint64_t id = look_digest(cibxml_attribute(step, "transition-key")) | 1;

	s->run.several = s->run.host != nullptr;
	if (s->run.several && s->run.id < id)
		return;
	s->run.host = host;
	s->run.id = id;
	s->run.call = look_number(step, "call-id");
	s->run.start_ms = look_number(step, "exec-time");
	s->run.started = look_is(step, "start") || look_is(step, "promote");
	s->run.parameters = look_digest(cibxml_attribute(step, "op-digest"));
	s->run.fixed_parameters = look_digest(cibxml_attribute(step, "op-restart-digest"));
}

/* returns: whether the service is down at this place, and the place is on its last host. */
static bool look_at_place(const struct look *l, const xmlNode *rsc, const struct place *p,
			  bool on_host, struct sight *s)
{
	enum role wanted = cibservices_service_role(&l->c, rsc);
	const xmlNode *step = look_last_step(p->container);
	bool standby = false, stops;
	enum role role = cibservices_role(&l->c, nullptr, p->container, &standby);
	enum sight_state state = look_judge(role, ROLE_STARTED, step);

	if (p->container == nullptr || state == SIGHT_UP) {
		step = look_last_step(p->history);
		role = cibservices_role(&l->c, rsc, p->history, &standby);
		state = look_judge(role, wanted, step);
	} else if (on_host && role == ROLE_FAILED) {
		look_for_failure(s, p->container, 0);
	}
	if (state == SIGHT_UP)
		look_take_run(s, p->host, step);
	if (state != SIGHT_DOWN)
		return false;
	stops = on_host && (look_is(step, "stop") || look_is(step, "demote"));
	s->down_nodes |= look_bit(p->host);
	s->stopping |= stops;
	if (cibservices_pending(step))
		s->pending |= stops || role >= wanted;
	else if (role == ROLE_FAILED && step != nullptr && !look_is(step, "monitor"))
		s->troubled |= !cibxml_has(step, "rc-code", "0");
	if (stops && !cibservices_pending(step))
		s->stop_ms = look_number(step, "exec-time");
	return on_host;
}

static bool look_is_disabled(const struct look *l, const xmlNode *rsc)
{
	const char *role = cibservices_meta(&l->c, rsc, "target-role");

	return cibvalue_is(role, "Stopped") || cibvalue_is(role, "Unpromoted") ||
	       cibvalue_is(role, "Slave");
}

struct sight look_at(const struct look *l, const xmlNode *rsc, const char *host, uint64_t call)
{
	const GPtrArray *places = g_hash_table_lookup(l->places, rsc);
	struct sight s = { .node = cluster_state_find(&l->b->cib, host),
			   .absent = look_absent(l, host),
			   .host_current = look_is_current(l, look_state_of(l, host)),
			   .probed = places != nullptr,
			   .disabled = look_is_disabled(l, rsc) };
	bool left_host = s.absent != nullptr || (s.node != nullptr && s.node->controller_left);

	s.unmanaged = l->b->cib.maintenance || (s.node != nullptr && s.node->maintenance) ||
		      cibservices_unmanaged(&l->c, rsc);
	for (guint i = 0; places != nullptr && i < places->len; i++) {
		const struct place *p = places->pdata[i];
		bool on_host = cibvalue_is(p->host, host);

		if (on_host)
			look_for_failure(&s, p->history, call);
		left_host |= look_at_place(l, rsc, p, on_host, &s);
	}
	if (s.run.host != nullptr)
		s.state = SIGHT_UP;
	else if (left_host)
		s.state = SIGHT_DOWN;
	return s;
}
