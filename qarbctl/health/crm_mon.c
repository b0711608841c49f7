/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "qarbctl/health/crm_mon.h"

#include <libxml/xpathInternals.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

xmlXPathContext *crm_mon_open(struct health *h)
{
	xmlXPathContext *x;
	const xmlNode *state;

	/* If the CIB manager hangs, wait for it only once. */
	if (health_cib(h) == nullptr)
		return nullptr;
	state = health_crm_mon(h);
	x = state != nullptr ? xmlXPathNewContext(state->doc) : nullptr;
	if (x == nullptr)
		health_raise_unchecked(h, "crm_mon has failed");
	return x;
}

void crm_mon_set(xmlXPathContext *x, const char *variable, const char *text)
{
	if (xmlXPathRegisterVariable(x, (const xmlChar *)variable, xmlXPathNewCString(text)) != 0)
		abort();
}

const char *crm_mon_text(xmlXPathContext *x, xmlNode *from, const char *path)
{
	xmlXPathObject *found = xmlXPathNodeEval(from, (const xmlChar *)path, x);
	xmlChar *value = xmlXPathCastToString(found);
	const char *text = text_make("%s", value != nullptr ? (const char *)value : "");

	xmlFree(value);
	xmlXPathFreeObject(found);
	return text;
}

bool crm_mon_holds(xmlXPathContext *x, xmlNode *from, const char *condition)
{
	return strcmp(crm_mon_text(x, from, text_make("boolean(%s)", condition)), "true") == 0;
}

/* crm_mon gives the local time. What follows the seconds differs between its releases. */
long long crm_mon_end_s(xmlXPathContext *x, xmlNode *from, const char *path)
{
	const char *text = crm_mon_text(x, from, text_make("%s/@completed", path));
	struct tm end = { .tm_isdst = -1 };

	return strptime(text, "%F %T", &end) != nullptr ? mktime(&end) : 0;
}

xmlNode *crm_mon_root(const xmlXPathContext *x)
{
	return xmlDocGetRootElement(x->doc);
}

xmlXPathObject *crm_mon_select(xmlXPathContext *x, const char *path, int *count)
{
	xmlXPathObject *found = xmlXPathEval((const xmlChar *)path, x);

	*count = found != nullptr ? xmlXPathNodeSetGetLength(found->nodesetval) : 0;
	return found;
}
