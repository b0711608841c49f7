/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * While corosync waits for consensus, no write to the CIB completes. The agents of promotable
 * clones write their scores there. If such an operation times out, Pacemaker restarts a healthy
 * primary.
 */
#include "qarbctl/change/plan/operation_timeouts.h"

#include <inttypes.h>
#include <libxml/parser.h>
#include <libxml/xpath.h>
#include <libxml/xpathInternals.h>
#include <stdio.h>
#include <string.h>

#include "config/duration.h"

/* Conditions on the attribute `name`, with the words that Pacemaker accepts. */
#define IS_ONE_OF(words, name)                                                                     \
	"contains('" words "', concat(' ', translate(" name ", 'TRUEYSONFAL', 'trueysonfal'), ' "  \
	"'))"
#define IS_TRUE(name) IS_ONE_OF(" true yes y on 1 ", name)
#define IS_FALSE(name) IS_ONE_OF(" false no n off 0 ", name)

#define PROMOTABLE_RESOURCES                                                                       \
	"//clone[meta_attributes/nvpair[@name='promotable'][" IS_TRUE(                             \
		"@value") "]]//primitive"                                                          \
			  " | //master//primitive | //bundle[*/@promoted-max > 0 or */@masters > " \
			  "0]/primitive"
/* Those of the resource and of its template that can run while the cluster is in use. */
#define OPERATIONS                                                                                 \
	"(. | //template[@id=$template])/operations/op[not(" IS_FALSE(                             \
		"@enabled") ")]"                                                                   \
			    "[not(" IS_ONE_OF(" meta-data methods validate-all ", "@name") ")]"
#define TIMEOUT "meta_attributes/nvpair[@name='timeout']/@value"
#define DEFAULT_TIMEOUT "//op_defaults/" TIMEOUT

enum { OPERATIONS_DEFAULT_MS = 20000, OPERATIONS_TEXT_SIZE = 100 };

/* returns: the number of nodes in a result, which may be nullptr. */
static int operation_timeouts_count(const xmlXPathObject *found)
{
	return found != nullptr && found->nodesetval != nullptr ? found->nodesetval->nodeNr : 0;
}

/* out: text, of the first node that the path selects, or empty. */
static void operation_timeouts_text(xmlXPathContext *x, xmlNode *from, const char *path,
				    char text[OPERATIONS_TEXT_SIZE])
{
	xmlXPathObject *found = xmlXPathNodeEval(from, (const xmlChar *)path, x);
	xmlChar *value = xmlXPathCastToString(found);

	(void)snprintf(text, OPERATIONS_TEXT_SIZE, "%s",
		       value != nullptr ? (const char *)value : "");
	xmlFree(value);
	xmlXPathFreeObject(found);
}

/* returns: UINT64_MAX for a time in another notation, which is left to qarb-crm. */
static uint64_t operation_timeouts_timeout_ms(xmlXPathContext *x, xmlNode *op)
{
	static const char *const sources[] = { "@timeout", TIMEOUT, DEFAULT_TIMEOUT };
	char text[OPERATIONS_TEXT_SIZE];
	uint64_t ms;

	for (size_t i = 0; i < ARRAY_SIZE(sources); i++) {
		operation_timeouts_text(x, op, sources[i], text);
		if (text[0] != 0)
			return duration_read(text, &ms) ? ms : UINT64_MAX;
	}
	return OPERATIONS_DEFAULT_MS;
}

static void warn_of_resource(xmlXPathContext *x, xmlNode *resource, uint64_t wait_ms,
			     struct config_problems *warnings)
{
	char id[OPERATIONS_TEXT_SIZE], text[OPERATIONS_TEXT_SIZE], list[CONFIG_LINE_SIZE] = "";
	xmlXPathObject *ops;

	operation_timeouts_text(x, resource, "@template", text);
	(void)xmlXPathRegisterVariable(x, (const xmlChar *)"template", xmlXPathNewCString(text));
	ops = xmlXPathNodeEval(resource, (const xmlChar *)OPERATIONS, x);
	for (int i = 0; i < operation_timeouts_count(ops); i++) {
		xmlNode *op = ops->nodesetval->nodeTab[i];
		uint64_t ms = operation_timeouts_timeout_ms(x, op);
		size_t used = strlen(list);

		if (ms >= wait_ms)
			continue;
		operation_timeouts_text(x, op, "@name", text);
		(void)snprintf(list + used, sizeof(list) - used, "%s%s %" PRIu64 " ms",
			       used != 0 ? ", " : "", text, ms);
	}
	xmlXPathFreeObject(ops);
	if (list[0] == 0)
		return;
	operation_timeouts_text(x, resource, "@id", id);
	config_problem(warnings,
		       "resource %s: a link cut can block its agent for %" PRIu64
		       " ms (token + consensus), and Pacemaker then restarts it: raise these "
		       "timeouts above that: %s",
		       id, wait_ms, list);
}

void operation_timeouts_warn(const char *cib, uint64_t wait_ms, struct config_problems *warnings)
{
	xmlDoc *doc = xmlReadMemory(cib, (int)strlen(cib), nullptr, nullptr,
				    XML_PARSE_NONET | XML_PARSE_NOERROR | XML_PARSE_NOWARNING);
	xmlXPathContext *x = doc != nullptr ? xmlXPathNewContext(doc) : nullptr;
	xmlXPathObject *resources = nullptr;

	if (x != nullptr)
		resources = xmlXPathEval((const xmlChar *)PROMOTABLE_RESOURCES, x);
	for (int i = 0; i < operation_timeouts_count(resources); i++)
		warn_of_resource(x, resources->nodesetval->nodeTab[i], wait_ms, warnings);
	xmlXPathFreeObject(resources);
	xmlXPathFreeContext(x);
	xmlFreeDoc(doc);
}
