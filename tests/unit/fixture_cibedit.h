/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Changes a CIB for one test. */
#ifndef QARB_TESTS_FIXTURE_CIBEDIT_H
#define QARB_TESTS_FIXTURE_CIBEDIT_H

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>
#include <libxml/parser.h>
#include <libxml/xpath.h>

#define PAIR(name, value) "<nvpair name='" name "' value='" value "'/>"
#define META(pairs) "<meta_attributes>" pairs "</meta_attributes>"
#define ID(id) "//configuration//*[@id='" id "']"
/* An edit is an XPath and what is added there: XML, or NAME=VALUE. "" deletes the element. */
#define PROPERTY(name, value) ID("cib-bootstrap-options"), PAIR(name, value)
#define SET(id, name, value) ID(id), META(PAIR(name, value))

static inline void edit_element(xmlNode *n, const char *text)
{
	xmlNode *added = nullptr;
	char name[64];

	if (text[0] == 0) {
		xmlUnlinkNode(n);
		xmlFreeNode(n);
	} else if (text[0] == '<') {
		assert_int_equal(xmlParseInNodeContext(n, text, (int)strlen(text), 0, &added), 0);
		assert_non_null(xmlAddChildList(n, added));
	} else {
		(void)snprintf(name, sizeof(name), "%.*s", (int)strcspn(text, "="), text);
		assert_non_null(xmlSetProp(n, (const xmlChar *)name,
					   (const xmlChar *)text + strlen(name) + 1));
	}
}

static inline void edit(xmlDoc *doc, const char *path, const char *text)
{
	xmlXPathContext *context = xmlXPathNewContext(doc);
	xmlXPathObject *found = xmlXPathEvalExpression((const xmlChar *)path, context);

	assert_false(xmlXPathNodeSetIsEmpty(found->nodesetval));
	for (int i = 0; i < found->nodesetval->nodeNr; i++) {
		edit_element(found->nodesetval->nodeTab[i], text);
		found->nodesetval->nodeTab[i] = nullptr;
	}
	xmlXPathFreeObject(found);
	xmlXPathFreeContext(context);
}

#endif
