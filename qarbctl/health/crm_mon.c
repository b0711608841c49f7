/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "qarbctl/health/crm_mon.h"

#include <libxml/parser.h>
#include <libxml/xpathInternals.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#include "qarbctl/shared/crmcheck.h"
#include "sys/clock.h"

/* returns: the state of the cluster, or NULL. It is kept for the next calls in this ring. */
static xmlDoc *read_state(const struct health *h)
{
	static xmlDoc *state;
	static uint64_t keep_until_ms;
	static struct ring_id ring;
	char *text;

	if (clock_now_ms() < keep_until_ms && ring_same(&ring, &h->s->arb.view.ring))
		return state;
	ring = h->s->arb.view.ring;
	xmlFreeDoc(state);
	state = NULL;
	text = crmcheck_state(health_wait_ms(h));
	if (text != NULL)
		state = xmlReadMemory(text, (int)strlen(text), NULL, NULL,
				      XML_PARSE_NONET | XML_PARSE_NOERROR | XML_PARSE_NOWARNING);
	free(text);
	keep_until_ms = clock_now_ms() + HEALTH_KEEP_MS;
	return state;
}

xmlXPathContext *crm_mon_open(struct health *h)
{
	xmlXPathContext *x;
	xmlDoc *state;

	/* If the CIB manager hangs, wait for it only once. */
	if (health_cib(h) == NULL)
		return NULL;
	state = read_state(h);
	x = state != NULL ? xmlXPathNewContext(state) : NULL;
	if (x == NULL)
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
	const char *text = text_make("%s", value != NULL ? (const char *)value : "");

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

	return strptime(text, "%F %T", &end) != NULL ? mktime(&end) : 0;
}

xmlNode *crm_mon_root(const xmlXPathContext *x)
{
	return xmlDocGetRootElement(x->doc);
}

xmlXPathObject *crm_mon_select(xmlXPathContext *x, const char *path, int *count)
{
	xmlXPathObject *found = xmlXPathEval((const xmlChar *)path, x);

	*count = found != NULL ? xmlXPathNodeSetGetLength(found->nodesetval) : 0;
	return found;
}
