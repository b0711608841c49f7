/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Lists what runs on each node, from the output of crm_mon. */
#include "qarbctl/health/services.h"

#include <ctype.h>

#include "cib/xml.h"

/* Where a fence device runs does not matter. */
#define PLACEMENTS "/*/resources//resource[not(starts-with(@resource_agent, 'stonith:'))]/node"

enum { SERVICES_WIDTH = 40 };

/* returns: Pacemaker's word for the role, or "failed". */
static const char *services_state(const xmlNode *resource)
{
	const char *role = cibxml_attribute(resource, "role");
	char *word;

	if (cibxml_has(resource, "failed", "true"))
		return "failed";
	/* Pacemaker 2.0 has these names. */
	if (cibvalue_is(role, "Master"))
		return "promoted";
	if (cibvalue_is(role, "Slave"))
		return "unpromoted";
	word = text_make("%s", role != nullptr ? role : "started");
	word[0] = (char)tolower((unsigned char)word[0]);
	return word;
}

/* returns: the member with this ID, or nullptr. What Pacemaker shows on a lost node is in the
 * past. */
static const struct health_node *services_member(const struct health *h, const char *id)
{
	FOR_EACH_SLOT (i, h->members)
		if (cibvalue_is(id, text_make("%u", h->node[i].node_id)))
			return &h->node[i];
	return nullptr;
}

void services_list(struct health *h, xmlXPathContext *x)
{
	static struct health_service *list;
	int count;
	xmlXPathObject *found = crm_mon_select(x, PLACEMENTS, &count);

	free(list);
	list = calloc((size_t)count + 1, sizeof(*list));
	if (list == nullptr)
		abort();
	h->running = list;
	h->running_count = 0;
	for (int i = 0; i < count; i++) {
		const xmlNode *place = found->nodesetval->nodeTab[i];
		const struct health_node *n = services_member(h, cibxml_id(place));
		const char *name = cibxml_id(place->parent);

		if (n != nullptr && name != nullptr)
			list[h->running_count++] = (struct health_service){
				.name = text_make("%s", name),
				.state = services_state(place->parent),
				.node = n,
			};
	}
	xmlXPathFreeObject(found);
}

/* The cell may be cut off, so what is promoted or in trouble comes first. */
static bool services_is_plain(const struct health_service *s)
{
	return strcmp(s->state, "started") == 0;
}

const char *services_text(const struct health *h, const struct health_node *n)
{
	const char *text = "";
	uint32_t more = 0;

	if ((h->members & slot_bit((uint8_t)(n - h->node))) == 0)
		return "?";
	for (int plain = 0; plain <= 1; plain++) {
		for (uint32_t i = 0; i < h->running_count; i++) {
			const struct health_service *s = &h->running[i];

			if (s->node != n || services_is_plain(s) != plain)
				continue;
			if (strlen(text) >= SERVICES_WIDTH)
				more++;
			else
				text = text_make("%s%s%s%s", text, text[0] != 0 ? ", " : "",
						 s->name,
						 plain ? "" : text_make(" (%s)", s->state));
		}
	}
	if (more != 0)
		return text_make("%s and %u more", text, more);
	return text[0] != 0 ? text : "-";
}

static const char *services_copy_text(const struct health_copy *c)
{
	if (c->can_take_over == ANSWER_YES)
		return text_make("%s: yes", c->name);
	if (c->can_take_over == ANSWER_NO)
		return text_make("%s: NO, %s", c->name, c->reason);
	return text_make("%s: %s", c->name, c->reason);
}

const char *services_takeover_text(const struct health *h, const struct health_node *n)
{
	static const enum answer order[] = { ANSWER_NO, ANSWER_SILENT, ANSWER_YES };
	const char *text = "";
	uint32_t more = 0;

	for (size_t k = 0; k < ARRAY_SIZE(order); k++) {
		for (uint32_t i = 0; i < h->copy_count; i++) {
			const struct health_copy *c = &h->copies[i];

			if (c->node != n || c->can_take_over != order[k])
				continue;
			if (strlen(text) >= 2 * (size_t)SERVICES_WIDTH)
				more++;
			else
				text = text_make("%s%s%s", text, text[0] != 0 ? "; " : "",
						 services_copy_text(c));
		}
	}
	if (more != 0)
		return text_make("%s; and %u more", text, more);
	return text[0] != 0 ? text : "-";
}
