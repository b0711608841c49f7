/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Compares what runs before a drain with what runs after it, in a simulation or in fact. */
#include "cib/scheduler/obstacle.h"
#include "crm-snippets/drain/drain.h"

enum { DRAIN_NAMED_MAX = 8 };

bool drain_names_have(const struct drain_names *n, const char *name)
{
	for (ARRAY_EACH(known, n->name))
		if (text_same(*known, name))
			return true;
	return false;
}

void drain_names_add(struct drain_names *n, const char *name)
{
	if (!drain_names_have(n, name))
		*ARRAY_APPEND(n->name) = text_copy(name);
}

const char *drain_names_text(const struct drain_names *n)
{
	size_t count = array_count(n->name);
	const char *text = "";

	for (size_t i = 0; i < count && i < DRAIN_NAMED_MAX; i++)
		text = text_join(text, i + 1 == count ? " and " : ", ", n->name[i]);
	if (count > DRAIN_NAMED_MAX)
		return text_make("%s and %zu more", text, count - DRAIN_NAMED_MAX);
	return text;
}

/* A clone may lose its instance on the drained node, but not its last one. */
static bool is_down(const struct cibrunning *after, const struct cibinstance *i)
{
	return cibrunning_count(after, i->rsc, i->role) == 0;
}

struct drain_outcome drain_compare(const struct cibrunning *before, const struct cibrunning *after,
				   uint32_t node_id)
{
	struct drain_outcome o = {};

	for (CIBRUNNING_EACH(i, before)) {
		if (!is_down(after, i))
			continue;
		if (i->host_id == node_id && cibobstacle_is_pinned(&before->c, i->rsc)) {
			drain_names_add(&o.pinned, cibxml_id(i->rsc));
			continue;
		}
		drain_names_add(&o.down, cibxml_id(i->rsc));
		o.lost_role = o.lost_role || i->role == ROLE_PROMOTED;
	}
	for (CIBRUNNING_EACH(i, after))
		if (i->host_id == node_id)
			drain_names_add(&o.staying, cibxml_id(i->rsc));
	return o;
}

/* in: i, of another CIB. */
static bool is_new(const struct cibrunning *before, const struct cibinstance *i)
{
	const xmlNode *rsc = cibxml_find(before->c.ids, cibxml_id(i->rsc));

	for (CIBRUNNING_EACH(was, before))
		if (was->rsc == rsc && was->role == i->role && was->host_id == i->host_id)
			return false;
	return true;
}

const char *drain_moves_text(const struct cibrunning *before, const struct cibrunning *after,
			     size_t *count)
{
	const char *text = "";

	*count = 0;
	for (CIBXML_EACH(state, after->c.status, "node_state")) {
		struct drain_names arrived = {};

		for (CIBRUNNING_EACH(i, after))
			if (i->state == state && is_new(before, i) &&
			    cibservices_service_role(&after->c, i->rsc) == i->role)
				drain_names_add(&arrived, cibxml_id(i->rsc));
		if (arrived.name == nullptr)
			continue;
		*count += array_count(arrived.name);
		text = text_join(text, "; ",
				 text_make("%s %s on %s", drain_names_text(&arrived),
					   array_count(arrived.name) == 1 ? "runs" : "run",
					   cibxml_attribute(state, "uname")));
	}
	return text;
}
