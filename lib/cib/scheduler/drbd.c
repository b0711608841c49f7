/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cib/scheduler/drbd.h"

#include "cib/scheduler/score.h"
#include "sys/child.h"

enum { CIBDRBD_TIMEOUT_MS = 1000 };

/* One resource, on this node and on the peers that are connected to it. */
struct drbd_view {
	uint32_t nodes, primaries;
	uint32_t volumes;
	uint32_t spare_disks; /* up to date, and not on a primary */
	bool is_primary;      /* this node */
	bool lacks_data;      /* likewise */
	bool misses_peer;
};

/* This command is the same for DRBD 8.4 and 9, and needs no privilege, lock or configuration file.
 * returns: the status of all resources, which the caller frees; or nullptr. */
static char *cibdrbd_read_status(void)
{
	static const char *const argv[] = { "drbdsetup", "status", nullptr };

	return child_output_of(argv, CIBDRBD_TIMEOUT_MS);
}

/* Each resource has a paragraph that begins with its name.
 * returns: the rest of that paragraph, which the caller frees; or nullptr. */
static char *cibdrbd_paragraph(const char *status, const char *name)
{
	for (const char *end; (end = strstr(status, "\n\n")) != nullptr; status = end + 2) {
		size_t length = strcspn(status, " \n");

		if (length == strlen(name) && strncmp(status, name, length) == 0)
			return strndup(status + length, (size_t)(end - status) - length);
	}
	return nullptr;
}

/* This node comes first. A node's role precedes its disks. A peer that is not connected has only
 * the state of its connection. */
static struct drbd_view cibdrbd_parse(const char *status, const char *name)
{
	char *paragraph = cibdrbd_paragraph(status, name), *rest = paragraph;
	struct drbd_view v = {};
	bool on_primary = false;

	while (rest != nullptr) {
		char *value = strsep(&rest, " \n");
		const char *key = strsep(&value, ":");

		if (value == nullptr)
			continue;
		if (cibvalue_is(key, "role")) {
			on_primary = cibvalue_is(value, "Primary");
			v.primaries += on_primary;
			if (v.nodes++ == 0)
				v.is_primary = on_primary;
		} else if (cibvalue_is(key, "disk") || cibvalue_is(key, "peer-disk")) {
			v.volumes += cibvalue_is(key, "disk");
			v.spare_disks += !on_primary && cibvalue_is(value, "UpToDate");
			if (cibvalue_is(key, "disk") && !cibvalue_is(value, "UpToDate"))
				v.lacks_data = true;
		} else if (cibvalue_is(key, "connection")) {
			v.misses_peer = true;
		}
	}
	free(paragraph);
	return v;
}

/* Would none of the nodes in this view have current data without the primary? While the roles
 * differ from those in the CIB, as during a move, that is not known. */
static bool cibdrbd_is_stale(const struct drbd_view *v, enum role own_role)
{
	if (v->volumes == 0 || v->primaries > 1 || v->is_primary != (own_role == ROLE_PROMOTED))
		return false;
	if (v->primaries == 0)
		return v->misses_peer || v->nodes == 1;
	return v->spare_disks < v->volumes;
}

/* A single instance, such as a stacked one, replicates to another cluster.
 * returns: DRBD's name for a resource that has one primary and another copy, or nullptr. */
static const char *cibdrbd_name(const struct cibrunning *live, const xmlNode *rsc)
{
	if (!cibscore_is_drbd(&live->c, rsc) || cibrunning_count(live, rsc, ROLE_PROMOTED) != 1 ||
	    cibrunning_count(live, rsc, ROLE_STARTED) < 2)
		return nullptr;
	return cibxml_setting(live->c.ids, rsc, "instance_attributes", "drbd_resource", nullptr);
}

/* The primary knows about all copies. Any other node can speak only for itself. */
static void cibdrbd_mark(struct cibrunning *live, const struct cibinstance *own)
{
	for (struct cibinstance *i = live->instance; i < live->instance + live->count; i++)
		if (i->rsc == own->rsc && i->role != ROLE_PROMOTED)
			i->stale = i == own || own->role == ROLE_PROMOTED;
}

/* No node can ask about a copy on a remote node, so its score has to suffice. */
static bool cibdrbd_is_unseen(const struct cibrunning *live, const xmlNode *rsc,
			      uint32_t own_node_id)
{
	bool elsewhere = false;

	for (CIBRUNNING_EACH(i, live)) {
		if (i->rsc != rsc || i->stale || !cibrunning_is_member(i->state))
			continue;
		if (cibrunning_node_id(i->state) == own_node_id)
			return false;
		elsewhere = elsewhere || i->role != ROLE_PROMOTED;
	}
	return elsewhere;
}

uint64_t cibdrbd_mark_stale(struct cibrunning *live, uint32_t own_node_id)
{
	uint64_t digest = 0;
	char *status = nullptr;

	for (size_t k = 0; k < live->count; k++)
		live->instance[k].stale = false;
	for (CIBRUNNING_EACH(i, live)) {
		const char *name = cibdrbd_name(live, i->rsc);
		struct drbd_view view;
		bool stale;

		if (name == nullptr || cibrunning_node_id(i->state) != own_node_id)
			continue;
		if (digest == 0)
			status = cibdrbd_read_status();
		view = cibdrbd_parse(status != nullptr ? status : "", name);
		stale = cibdrbd_is_stale(&view, i->role);
		if (stale)
			cibdrbd_mark(live, i);
		digest = 3 * digest + (stale ? 2 : 1);
	}
	free(status);
	for (size_t k = 0; k < live->count; k++) {
		struct cibinstance *i = &live->instance[k];

		if (i->role == ROLE_PROMOTED && cibdrbd_name(live, i->rsc) != nullptr)
			i->unseen = cibdrbd_is_unseen(live, i->rsc, own_node_id);
	}
	return digest;
}

bool cibdrbd_borrows_data(const struct cibrunning *live, uint32_t own_node_id)
{
	char *status = cibdrbd_read_status();
	bool borrows = false;

	if (status == nullptr)
		return false;
	for (CIBRUNNING_EACH(i, live)) {
		const char *name = cibdrbd_name(live, i->rsc);
		struct drbd_view view;

		if (name == nullptr || cibrunning_node_id(i->state) != own_node_id ||
		    cibscore_data_source(&live->c, i->state, i->rsc) == nullptr)
			continue;
		view = cibdrbd_parse(status, name);
		borrows = borrows || (view.is_primary && view.lacks_data);
	}
	free(status);
	return borrows;
}
