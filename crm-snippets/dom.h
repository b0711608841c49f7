/* SPDX-License-Identifier: GPL-2.0-or-later */
/* XML helpers that extend cibxml.h for qarb-crm: lists of elements, searching and editing. */
#ifndef QARB_CRM_DOM_H
#define QARB_CRM_DOM_H

#include <stddef.h>

#include "fence-bridge/cibxml.h"

struct dom_list {
	xmlNode **node;
	size_t count;
};

void dom_list_add(struct dom_list *list, xmlNode *xml);
bool dom_list_has(const struct dom_list *list, const xmlNode *xml);

/* Like cibxml_walk(), but skip everything inside x. The result need not be an element. */
xmlNode *dom_skip(const xmlNode *root, xmlNode *x);
/* The first element with this name at or below root, or NULL. root may be NULL. */
xmlNode *dom_find(xmlNode *root, const char *name);
/* Like dom_find(), for an element whose attribute has this value. */
xmlNode *dom_find_with(xmlNode *root, const char *attribute, const char *value);
/* The next element with the same name as x below root, or NULL. */
xmlNode *dom_next(const xmlNode *root, const xmlNode *x);

/* for (DOM_EACH(x, root, name)) iterates over the elements with this name at or below root. */
#define DOM_EACH(x, root, name)                                                                    \
	xmlNode *x = dom_find(root, name);                                                         \
	(x) != NULL;                                                                               \
	(x) = dom_next(root, x)

void dom_set(xmlNode *xml, const char *name, const char *value);
/* Add an element to parent. The attributes follow as pairs of name and value, ended by NULL. */
#define dom_add(parent, name, ...) dom_add_with(parent, name, (const char *const[]){ __VA_ARGS__ })
xmlNode *dom_add_with(xmlNode *parent, const char *name, const char *const attributes[]);
void dom_remove(xmlNode *xml);

static inline const xmlChar *dom_text(const char *text)
{
	return (const xmlChar *)text;
}

#endif
