/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "fence-bridge/inquiry/software.h"

#include <unistd.h>

#include "client/inquiry.h"
#include "sys/child.h"

#define OCF_AGENTS "/usr/lib/ocf/resource.d"

static bool software_lacks_agent(const xmlNode *agent)
{
	const char *type = cibxml_attribute(agent, "type");
	const char *provider = cibxml_attribute(agent, "provider");
	char path[PATH_MAX];

	if (type == nullptr)
		return false;
	if (cibxml_has(agent, "class", "lsb") && type[0] != '/')
		(void)snprintf(path, sizeof(path), "/etc/init.d/%s", type);
	else if (provider != nullptr && access(OCF_AGENTS "/pacemaker", F_OK) == 0)
		(void)snprintf(path, sizeof(path), OCF_AGENTS "/%s/%s", provider, type);
	else
		return false;
	return access(path, X_OK) != 0;
}

/* returns: the first word of a line, or nullptr. */
static const char *software_unit_fault(const char *unit)
{
	const char *const argv[] = { "systemctl", "show", "--property=LoadState", "--value", "--",
				     unit,	  nullptr };
	char *state = child_output_of(argv, INQUIRY_WAIT_MS);
	const char *fault = nullptr;

	if (cibvalue_is(state, "not-found\n"))
		fault = "lacks";
	else if (cibvalue_is(state, "masked\n"))
		fault = "masks";
	else if (cibvalue_is(state, "bad-setting\n") || cibvalue_is(state, "error\n"))
		fault = "rejects";
	free(state);
	return fault;
}

static const char *software_agent_fault(const xmlNode *agent)
{
	const char *type = cibxml_attribute(agent, "type");

	if (type != nullptr && cibxml_has(agent, "class", "systemd"))
		return software_unit_fault(type);
	return software_lacks_agent(agent) ? "lacks" : nullptr;
}

static void software_print(const char *fault, const xmlNode *rsc, FILE *out)
{
	if (fault != nullptr)
		(void)fprintf(out, "%s %s\n", fault, cibxml_id(rsc));
}

void software_report(const struct cibservices_cluster *c, FILE *out)
{
	const xmlNode *resources = cibxml_child(c->configuration, "resources");

	for (const xmlNode *n = resources; n != nullptr; n = cibxml_walk(resources, n))
		if (cibxml_is(n, "primitive") && !cibxml_is(n->parent, "bundle"))
			software_print(software_agent_fault(cibxml_agent(c->ids, n)), n, out);
}
