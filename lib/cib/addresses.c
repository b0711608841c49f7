/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cib/addresses.h"

#include <arpa/inet.h>
#include <stdio.h>

#include "cib/xml.h"

#define PARAMETERS "instance_attributes"

/* returns: the parameter that has the address; nullptr for any other element. */
static const char *addresses_parameter(xmlHashTable *ids, const xmlNode *rsc)
{
	const xmlNode *agent = cibxml_is(rsc, "primitive") ? cibxml_agent(ids, rsc) : nullptr;

	if (cibxml_has(agent, "type", "IPaddr2") || cibxml_has(agent, "type", "IPaddr"))
		return "ip";
	return cibxml_has(agent, "type", "IPv6addr") ? "ipv6addr" : nullptr;
}

/* returns: nullptr if the parameter is not set, or if a rule can change it. */
static const char *addresses_value(xmlHashTable *ids, const xmlNode *rsc, const char *name)
{
	for (CIBXML_EACH(n, rsc, PARAMETERS)) {
		const xmlNode *set = cibxml_resolve(ids, n);

		if (cibxml_child(set, "rule") != nullptr &&
		    cibxml_pair_in_set(ids, set, name) != nullptr)
			return nullptr;
	}
	return cibxml_setting(ids, rsc, PARAMETERS, name, nullptr);
}

/* returns: whether the address is known, and can be seen from this network namespace. */
static bool addresses_add(struct service_addresses *all, xmlHashTable *ids, const xmlNode *rsc,
			  const char *parameter)
{
	const char *ip = addresses_value(ids, rsc, parameter);
	const char *card = addresses_value(ids, rsc, "nic");
	struct service_address *a;

	if (ip == nullptr || all->count == SERVICE_ADDRESSES_MAX ||
	    cibxml_setting(ids, rsc, PARAMETERS, "network_namespace", nullptr) != nullptr)
		return false;
	a = &all->item[all->count++];
	(void)snprintf(a->card, sizeof(a->card), "%s", card != nullptr ? card : "");
	if (inet_pton(AF_INET, ip, &a->ip.v4.sin_addr) == 1)
		a->ip.any.sa_family = AF_INET;
	else if (inet_pton(AF_INET6, ip, &a->ip.v6.sin6_addr) == 1)
		a->ip.any.sa_family = AF_INET6;
	return a->ip.any.sa_family != AF_UNSPEC;
}

void service_addresses_read(const char *path, struct service_addresses *all)
{
	xmlNode *cib = cibxml_read(path);
	const xmlNode *configuration = cibxml_child(cib, "configuration");
	const xmlNode *resources = cibxml_child(configuration, "resources");
	xmlHashTable *ids = cibxml_index(configuration);
	bool known = true;

	*all = (struct service_addresses){};
	for (const xmlNode *n = resources; n != nullptr && known; n = cibxml_walk(resources, n)) {
		const char *parameter = addresses_parameter(ids, n);

		if (parameter == nullptr ||
		    cibvalue_is(cibxml_meta(ids, configuration, n, "target-role", nullptr),
				"Stopped"))
			continue;
		known = addresses_add(all, ids, n, parameter);
	}
	if (!known)
		*all = (struct service_addresses){};
	xmlHashFree(ids, nullptr);
	cibxml_free(cib);
}
