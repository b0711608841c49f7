/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "crm-snippets/util.h"

bool dom_list_has(xmlNode *const *list, const xmlNode *xml)
{
	for (ARRAY_EACH(x, list))
		if (*x == xml)
			return true;
	return false;
}

xmlNode *dom_next(const xmlNode *root, const xmlNode *after, const char *name)
{
	xmlNode *x = cibxml_walk(root, after);

	while (x != nullptr && !cibxml_is(x, name))
		x = cibxml_walk(root, x);
	return x;
}

xmlNode *dom_find(xmlNode *root, const char *name)
{
	return cibxml_is(root, name) ? root : dom_next(root, root, name);
}

xmlNode *dom_find_with(xmlNode *root, const char *attribute, const char *value)
{
	xmlNode *x = root;

	while (x != nullptr && !cibxml_has(x, attribute, value))
		x = cibxml_walk(root, x);
	return x;
}

xmlNode *dom_add_with(xmlNode *parent, const char *name, const char *const attributes[])
{
	xmlNode *x = xmlNewChild(parent, nullptr, dom_text(name), nullptr);

	for (; *attributes != nullptr; attributes += 2)
		cibxml_set(x, attributes[0], attributes[1]);
	return x;
}

void dom_remove_all(xmlNode *const *list)
{
	/* Go backwards, because an element may contain later ones. */
	for (size_t i = array_count(list); i-- > 0;)
		cibxml_remove(list[i]);
}
