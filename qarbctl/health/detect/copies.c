/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Finds out whether each copy of a promotable resource can take over. The scheduler only names the
 * copy that it would promote. The facts about that copy outrank its answer. */
#include "cib/copy.h"
#include "qarbctl/health/health.h"
#include "qarbctl/health/scheduler.h"

/* One promoted role, and the scheduler's answer about the loss of its node. */
struct role_survey {
	const struct cibrunning *live;
	const struct cibinstance *primary;
	const struct health_node *host;
	bool asked;	       /* there is such an answer */
	const char *successor; /* Pacemaker's name of a node, or nullptr */
};

static struct health_copy *list;

static void add_copy(struct health *h, const struct health_copy *copy)
{
	list = reallocarray(list, h->copy_count + 1, sizeof(*list));
	if (list == nullptr)
		abort();
	list[h->copy_count++] = *copy;
	h->copies = list;
}

static bool is_promoted_on(const struct role_survey *s, const xmlNode *state)
{
	for (CIBRUNNING_EACH(i, s->live))
		if (i->rsc == s->primary->rsc && i->state == state && i->role == ROLE_PROMOTED)
			return true;
	return false;
}

static void list_copy(struct health *h, const struct role_survey *s, const struct health_node *n)
{
	const xmlNode *state = cibservices_child_with(s->live->c.status, "node_state", "id",
						      text_make("%u", n->node_id));
	const char *name = cibxml_attribute(state, "uname");
	struct health_copy entry = { .name = text_make("%s", cibxml_id(s->primary->rsc)),
				     .node = n,
				     .can_take_over = ANSWER_NO };
	struct cibcopy copy;
	bool is_successor;

	if (name == nullptr || is_promoted_on(s, state))
		return;
	copy = cibcopy_judge(s->live, s->primary, name, health_cib_read_ms());
	is_successor = cibvalue_is(s->successor, name);
	/* That node may not be meant to have a copy. */
	if (copy.state == CIBCOPY_STOPPED && s->successor != nullptr && !is_successor)
		return;
	if (copy.state != CIBCOPY_READY) {
		entry.reason = text_make("%s", copy.reason);
	} else if (is_successor) {
		entry.can_take_over = ANSWER_YES;
		entry.reason = "";
	} else if (s->successor != nullptr) {
		entry.can_take_over = ANSWER_SILENT;
		entry.reason = text_make("ready, but %s comes first", s->successor);
	} else if (s->asked) {
		entry.reason = "Pacemaker would not promote it, or its data is not current";
	} else {
		entry.can_take_over = ANSWER_SILENT;
		entry.reason = "not checked";
	}
	add_copy(h, &entry);
}

static void check_successor(struct health *h, const struct role_survey *s)
{
	struct cibcopy copy = cibcopy_judge(s->live, s->primary, s->successor,
					    health_cib_read_ms());
	uint64_t host = slot_bit((uint8_t)(s->host - h->node));

	if (copy.state == CIBCOPY_READY)
		return;
	PROBLEM_RAISE(h, COPY_NOT_READY, .node = s->host, .what = cibxml_id(s->primary->rsc),
		      .value = s->successor, .detail = copy.reason);
	if (copy.state == CIBCOPY_UNCONFIRMED || copy.state == CIBCOPY_UNSEEN) {
		verdict_count_unchecked(h, host);
		return;
	}
	verdict_depends_on(h, host);
	verdict_count_exposed(h);
}

static const char *successor_of(const struct cibloss_successors *all, const xmlNode *rsc)
{
	for (size_t k = 0; all != nullptr && k < all->count; k++)
		if (cibxml_has(rsc, "id", all->item[k].rsc))
			return all->item[k].node;
	return nullptr;
}

void detect_copies(struct health *h, const struct cibrunning *live, const struct health_node *host,
		   const struct cibloss_successors *successors)
{
	for (CIBRUNNING_EACH(i, live)) {
		struct role_survey s = { live, i, host, .asked = successors != nullptr };

		if (i->role != ROLE_PROMOTED || i->host_id != host->node_id)
			continue;
		s.successor = successor_of(successors, i->rsc);
		if (s.successor != nullptr)
			check_successor(h, &s);
		/* With several primaries, each copy is listed once. */
		if (i != cibcopy_primary(live, cibxml_id(i->rsc)) ||
		    cibrunning_node_id(i->state) == 0)
			continue;
		FOR_EACH_SLOT (k, h->members)
			list_copy(h, &s, &h->node[k]);
	}
}
