/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cib/cibpatch.h"

#include <libxml/xpath.h>

/* returns: the only element with this path, or NULL. */
static xmlNode *cibpatch_find(xmlNode *cib, const char *path)
{
	xmlXPathContext *context = xmlXPathNewContext(cib->doc);
	xmlXPathObject *found = NULL;
	xmlNode *n = NULL;

	if (context != NULL && path != NULL)
		found = xmlXPathEval((const xmlChar *)path, context);
	if (found != NULL && xmlXPathNodeSetGetLength(found->nodesetval) == 1)
		n = found->nodesetval->nodeTab[0];
	xmlXPathFreeObject(found);
	xmlXPathFreeContext(context);
	return n != NULL && n->type == XML_ELEMENT_NODE ? n : NULL;
}

static void cibpatch_create(xmlNode *parent, const xmlNode *change)
{
	long long position = cibvalue_number(cibxml_attribute(change, "position"), 0);
	xmlNode *added = xmlDocCopyNode(cibxml_child(change, NULL), parent->doc, 1);
	xmlNode *next = parent->children;

	for (; next != NULL && position > 0; position--)
		next = next->next;
	if (next != NULL)
		(void)xmlAddPrevSibling(next, added);
	else
		(void)xmlAddChild(parent, added);
}

static void cibpatch_modify(xmlNode *n, const xmlNode *change)
{
	const xmlNode *result = cibxml_child(cibxml_child(change, "change-result"), NULL);

	if (result == NULL)
		return;
	xmlFreePropList(n->properties);
	n->properties = NULL;
	for (const xmlAttr *a = result->properties; a != NULL; a = a->next) {
		const char *name = (const char *)a->name;

		cibxml_set(n, name, cibxml_attribute(result, name));
	}
}

void cibpatch_apply(xmlNode *cib, const xmlNode *notice)
{
	const xmlNode *diff = notice;

	/* Changes that were rejected are announced too. */
	if (cib == NULL || cibvalue_number(cibxml_attribute(notice, "cib_rc"), 0) != 0)
		return;
	while (diff != NULL && !cibxml_is(diff, "diff"))
		diff = cibxml_walk(notice, diff);
	for (CIBXML_EACH(change, diff, "change")) {
		xmlNode *n = cibpatch_find(cib, cibxml_attribute(change, "path"));

		if (n == NULL)
			continue;
		if (cibxml_has(change, "operation", "create"))
			cibpatch_create(n, change);
		else if (cibxml_has(change, "operation", "modify"))
			cibpatch_modify(n, change);
		else if (cibxml_has(change, "operation", "delete") && n != cib)
			cibxml_remove(n);
	}
}
