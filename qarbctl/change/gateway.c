/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "qarbctl/change/gateway.h"

#include <arpa/inet.h>
#include <fnmatch.h>
#include <string.h>

#include "cib/cibxml.h"
#include "model/gateway.h"
#include "qarbctl/change/survey.h"
#include "qarbctl/convert/convert.h"
#include "qarbctl/node/node.h"

#define GATEWAY_LINE "gateway: " GATEWAY_AUTO

static bool gateway_has_heuristics(const struct conf *f)
{
	char name[CONFIG_KEY_SIZE];
	uint32_t at = 0;

	return config_next_name(&f->items, QARB "heuristics.", &at, name, sizeof(name));
}

/* returns: as status_text(), the value of the key in this corosync.conf, or "". */
static char *gateway_of(const char *text)
{
	static struct conf f;
	const char *value;

	conf_begin(&f, text);
	value = config_find(&f.items, QARB "gateway");
	return status_text("%s", value != NULL ? value : "");
}

/* returns: the address that this element of the CIB gives to a service, or NULL. */
static const char *gateway_service_address(const xmlNode *pair)
{
	const char *value = cibxml_attribute(pair, "value");
	struct in6_addr address;
	const char *type;

	if (value == NULL ||
	    !(cibxml_has(pair, "name", "ip") || cibxml_has(pair, "name", "ipv6addr")))
		return NULL;
	type = cibxml_attribute(pair->parent->parent, "type");
	if (type == NULL || fnmatch("IP*addr*", type, 0) != 0)
		return NULL;
	if (inet_pton(AF_INET, value, &address) != 1 && inet_pton(AF_INET6, value, &address) != 1)
		return NULL;
	return value;
}

/* One link with a carrier is enough. So the list must be complete, or a node that still has clients
 * could lose.  returns: a value of the key for all addresses of Pacemaker's services, or "". */
static const char *gateway_service_links(void)
{
	const char *links = "";
	const xmlNode *root;
	xmlDoc *cib;

	if (!CHANGE_ASK("cibadmin", "--query", "--scope", "resources"))
		return "";
	cib = xmlReadMemory(change_output, (int)strlen(change_output), NULL, NULL,
			    XML_PARSE_NONET | XML_PARSE_NOERROR | XML_PARSE_NOWARNING);
	root = xmlDocGetRootElement(cib);
	for (const xmlNode *n = root; n != NULL; n = cibxml_walk(root, n)) {
		const char *address = gateway_service_address(n);

		if (address != NULL)
			links = status_text("%s%s" GATEWAY_LINK "%s", links,
					    links[0] != 0 ? "," : "", address);
	}
	xmlFreeDoc(cib);
	return strlen(links) < CONFIG_VALUE_SIZE ? links : "";
}

/* in: value, "" for none. */
static void gateway_choose(struct conf *f, const char *value)
{
	if (value[0] == 0) {
		config_problem(
			&f->notes,
			"a node that clients cannot reach can still win a split, because not "
			"all nodes\n  have a default router that answers: see gateway in "
			"qarb.conf(5).");
		return;
	}
	conf_set(f, QARB "gateway", value);
	if (strcmp(value, GATEWAY_AUTO) == 0)
		config_problem(&f->reasons,
			       GATEWAY_LINE " is chosen: the default routers answer on all nodes. "
					    "A node that loses them does not win a split.");
	else
		config_problem(&f->reasons,
			       "gateway: %s is chosen: a node whose cable to the services' network "
			       "is pulled does not win a split.",
			       value);
}

static const struct conf *gateway_variant(const struct conf *f, const char *value,
					  struct conf *variant)
{
	conf_begin(variant, f->text);
	variant->notes = f->notes;
	variant->reasons = f->reasons;
	gateway_choose(variant, value);
	return variant;
}

const struct conf *const *gateway_propose(struct conf *f, const char *unfinished)
{
	static struct conf with_links, without;
	static const struct conf *others[3];
	const struct conf **next = others;
	const char *links;

	if (config_find(&f->items, QARB "gateway") != NULL)
		return NULL;
	/* One more check would change what the scores of the others mean. */
	if (gateway_has_heuristics(f)) {
		config_problem(&f->reasons,
			       GATEWAY_LINE " is not added: the cluster has its own heuristics.");
		return NULL;
	}
	/* An unfinished change goes on with its choice, whatever the routers do now. */
	if (unfinished != NULL) {
		gateway_choose(f, gateway_of(unfinished));
		return NULL;
	}
	links = gateway_service_links();
	if (links[0] != 0)
		*next++ = gateway_variant(f, links, &with_links);
	*next++ = gateway_variant(f, "", &without);
	*next = NULL;
	gateway_choose(f, GATEWAY_AUTO);
	return others;
}

/* returns: NULL if the check for this value passes on this node, or else a sentence. */
static const char *gateway_failure(const char *value)
{
	const char *argv[CONFIG_VALUE_SIZE] = { "qarb-check", "gateway" };
	char *rest = status_text("%s", value);
	size_t count = 2;

	for (const char *host;
	     count + 1 < ARRAY_SIZE(argv) && (host = strsep(&rest, " ,")) != NULL;)
		if (host[0] != 0)
			argv[count++] = host;
	if (change_run(argv, false))
		return NULL;
	return status_text("gateway: %s would fail here: %s", value, change_output);
}

bool gateway_try(const struct job *job)
{
	const char *failure = gateway_failure(gateway_of(job->after.text));

	if (failure != NULL)
		(void)fprintf(stderr, SURVEY_DETAIL "%s\n", failure);
	return failure == NULL;
}
