/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "fence-bridge/needs.h"

#include <libgen.h>
#include <pwd.h>
#include <sys/stat.h>
#include <unistd.h>

#include "cib/cibsim.h"
#include "client/inquiry.h"
#include "fence-bridge/ocfquery.h"

struct service {
	const struct cibactive *a;
	const xmlNode *resources, *state, *rsc;
	bool runs_here;
	FILE *out;
};

/* The parameters in which OCF agents take their program or its configuration. */
static const struct {
	const char *name;
	int mode;
} file_parameters[] = {
	{ "binary", X_OK }, { "binfile", X_OK },    { "httpd", X_OK },	  { "pgctl", X_OK },
	{ "config", F_OK }, { "configfile", F_OK }, { "conffile", F_OK },
};

static bool needs_runs_here(const struct service *s, const xmlNode *rsc)
{
	for (CIBACTIVE_EACH(i, s->a))
		if (i->rsc == rsc && i->state == s->state)
			return true;
	return false;
}

static const char *needs_parameter(const struct service *s, const xmlNode *rsc, const char *name)
{
	return cibxml_setting(s->a->c.ids, rsc, "instance_attributes", name, NULL);
}

static void needs_print(const struct service *s, bool present, const char *what, const char *name)
{
	if (present == s->runs_here)
		(void)fprintf(s->out, "%s %s %s%.*s\n", present ? "has" : "misses",
			      cibxml_id(s->rsc), what, (int)strcspn(name, "\n"), name);
}

/* ---- files ---- */

static bool needs_is_below(const char *path, const char *directory)
{
	const char *rest;

	if (directory == NULL || directory[0] != '/')
		return false;
	rest = cibvalue_after(path, directory);
	return rest != NULL && (rest[0] == 0 || rest[0] == '/' || rest[-1] == '/');
}

/* These are the parameters of the agents Filesystem and symlink. */
static bool needs_resource_brings(const struct service *s, const char *path)
{
	for (const xmlNode *n = s->resources; n != NULL; n = cibxml_walk(s->resources, n))
		if (needs_is_below(path, needs_parameter(s, n, "directory")) ||
		    needs_is_below(path, needs_parameter(s, n, "link")))
			return true;
	return false;
}

/* Any agent may have mounted another filesystem. */
static bool needs_is_on_system_disk(const char *path)
{
	static const char *const system[] = { "/", "/etc", "/usr", "/usr/local", "/opt" };
	struct stat directory, other;
	char copy[PATH_MAX];

	(void)snprintf(copy, sizeof(copy), "%s", path);
	if (stat(dirname(copy), &directory) != 0)
		return false;
	for (size_t i = 0; i < ARRAY_SIZE(system); i++)
		if (stat(system[i], &other) == 0 && other.st_dev == directory.st_dev)
			return true;
	return false;
}

/* Only the node that runs the service can follow the links to its filesystem. */
static bool needs_finds(const struct service *s, const char *path, int mode)
{
	char real[PATH_MAX];

	if (access(path, mode) != 0)
		return false;
	if (!s->runs_here)
		return true;
	if (realpath(path, real) == NULL || needs_resource_brings(s, real))
		return false;
	return needs_is_on_system_disk(path) && needs_is_on_system_disk(real);
}

/* in: mode, X_OK for a program, or F_OK. */
static void needs_check_file(const struct service *s, const char *name, int mode)
{
	static const char *const search[] = { "/usr/local/sbin", "/usr/local/bin", "/usr/sbin",
					      "/usr/bin",	 "/sbin",	   "/bin" };
	bool found;

	if (name == NULL || name[0] == 0 || needs_resource_brings(s, name))
		return;
	found = name[0] == '/' && needs_finds(s, name, mode);
	for (size_t i = 0; i < ARRAY_SIZE(search) && name[0] != '/' && mode == X_OK; i++) {
		char path[PATH_MAX];

		(void)snprintf(path, sizeof(path), "%s/%s", search[i], name);
		found = found || needs_finds(s, path, mode);
	}
	needs_print(s, found, mode == X_OK ? "the program " : "the file ", name);
}

/* ---- systemd ---- */

/* Cut a line at `end`.  returns: the text between `begin` and `end`, or NULL. */
static const char *needs_between(char *line, const char *begin, const char *end)
{
	char *last = cibvalue_after(line, begin) != NULL ? strstr(line + strlen(begin), end) : NULL;

	if (last == NULL)
		return NULL;
	*last = 0;
	return line + strlen(begin);
}

static void needs_check_property(const struct service *s, char *line, bool dynamic_user)
{
	const char *load = cibvalue_after(line, "LoadState="),
		   *user = cibvalue_after(line, "User=");

	if (cibvalue_is(load, "not-found")) {
		(void)fprintf(s->out, "lacks %s\n", cibxml_id(s->rsc));
	} else if (cibvalue_is(load, "masked")) {
		(void)fprintf(s->out, "masks %s\n", cibxml_id(s->rsc));
	} else if (load != NULL) {
		needs_print(s, cibvalue_is(load, "loaded"), "a valid unit file", "");
	} else if (user != NULL && user[0] != 0 && !dynamic_user) {
		needs_print(s, getpwnam(user) != NULL, "the user ", user);
	} else if (strstr(line, "ignore_errors=no") != NULL) {
		needs_check_file(s, needs_between(line, "ExecStart={ path=", " ; "), X_OK);
		needs_check_file(s, needs_between(line, "ExecStartPre={ path=", " ; "), X_OK);
		needs_check_file(s, needs_between(line, "EnvironmentFiles=", " ("), F_OK);
	}
}

static void needs_check_unit(const struct service *s, const char *unit)
{
	const char *const argv[] = {
		"systemctl",
		"show",
		"--property=LoadState,ExecStart,ExecStartPre,EnvironmentFiles,User,DynamicUser",
		"--",
		unit,
		NULL
	};
	char *text = cibsim_output_of(argv, INQUIRY_WAIT_MS), *rest = text;
	bool dynamic_user = text != NULL && strstr(text, "DynamicUser=yes") != NULL;

	while (rest != NULL)
		needs_check_property(s, strsep(&rest, "\n"), dynamic_user);
	free(text);
}

/* ---- OCF agents ---- */

/* Write a line with the default of each of file_parameters[]. */
static void needs_extract_defaults(const char *output, char text[OCFQUERY_TEXT_SIZE])
{
	xmlNode *metadata = cibxml_parse(output);

	for (size_t i = 0; i < ARRAY_SIZE(file_parameters); i++) {
		const xmlNode *parameter = cibusage_child_with(cibxml_child(metadata, "parameters"),
							       "parameter", "name",
							       file_parameters[i].name);
		const char *value = cibxml_attribute(cibxml_child(parameter, "content"), "default");
		size_t at = strlen(text);

		(void)snprintf(text + at, OCFQUERY_TEXT_SIZE - at, "%s\n",
			       value != NULL ? value : "");
	}
	cibxml_free(metadata);
}

/* in: defaults, from needs_extract_defaults(), or empty. */
static void needs_check_parameters(const struct service *s, char *defaults)
{
	for (size_t i = 0; i < ARRAY_SIZE(file_parameters); i++) {
		const char *value = needs_parameter(s, s->rsc, file_parameters[i].name);
		const char *otherwise = strsep(&defaults, "\n");

		needs_check_file(s, value != NULL ? value : otherwise, file_parameters[i].mode);
	}
}

/* Without both parameters, IPaddr2 needs a route to its subnet. */
static bool needs_makes_subnet(const struct service *s, const xmlNode *rsc)
{
	return needs_parameter(s, rsc, "nic") != NULL &&
	       needs_parameter(s, rsc, "cidr_netmask") != NULL;
}

/* May this primitive provide the interface or the subnet of the address? */
static bool needs_may_bring_network(const struct service *s, const xmlNode *other)
{
	static const char *const words[] = { "iface", "ifup",	  "vlan",    "bridge",
					     "vpn",   "wg-quick", "network", "route" };
	const char *type = cibxml_attribute(cibxml_agent(s->a->c.ids, other), "type");
	const char *nic = needs_parameter(s, s->rsc, "nic");

	if (cibvalue_after(type, "IPaddr") != NULL)
		return needs_makes_subnet(s, other) && !needs_makes_subnet(s, s->rsc);
	for (size_t i = 0; i < ARRAY_SIZE(words) && type != NULL; i++)
		if (strcasestr(type, words[i]) != NULL)
			return true;
	for (const xmlNode *n = other; n != NULL && nic != NULL; n = cibxml_walk(other, n))
		if (cibxml_has(n, "value", nic))
			return true;
	return false;
}

static bool needs_awaits_network(const struct service *s)
{
	bool passed = false;

	for (const xmlNode *n = s->resources; n != NULL; n = cibxml_walk(s->resources, n)) {
		bool starts_later = passed && n->parent == s->rsc->parent &&
				    cibxml_is(n->parent, "group");

		passed = passed || n == s->rsc;
		if (!cibxml_is(n, "primitive") || starts_later)
			continue;
		if (needs_may_bring_network(s, n) && !needs_runs_here(s, n))
			return true;
	}
	return false;
}

/* No other agent is validated, because that is not always harmless: pgsql, for example, then edits
 * the configuration of its database.  returns: as needs_report(). */
static bool needs_check_address(const struct service *s)
{
	static const char *const names[] = { "ip", "nic", "cidr_netmask", "netmask", "broadcast" };
	char lines[OCFQUERY_TEXT_SIZE] = "";
	const struct ocfquery q = { .type = "IPaddr2",
				    .action = "validate-all",
				    .parameters = lines };
	struct ocfquery_result r;

	if (needs_parameter(s, s->rsc, "network_namespace") != NULL)
		return true;
	if (!s->runs_here && needs_awaits_network(s))
		return true;
	for (size_t i = 0; i < ARRAY_SIZE(names); i++) {
		const char *value = needs_parameter(s, s->rsc, names[i]);
		size_t at = strlen(lines);

		if (value != NULL)
			(void)snprintf(lines + at, sizeof(lines) - at, "OCF_RESKEY_%s=%.*s\n",
				       names[i], (int)strcspn(value, "\n"), value);
	}
	r = ocfquery_run(&q);
	if (r.known)
		needs_print(s, r.passed,
			    "a network interface that passes 'crm_resource --validate'", "");
	return r.known;
}

static bool needs_has_rules(const struct service *s, const xmlNode *owner)
{
	for (CIBXML_EACH(set, owner, "instance_attributes"))
		if (cibxml_child(cibxml_resolve(s->a->c.ids, set), "rule") != NULL)
			return true;
	return false;
}

/* Would Pacemaker pass what needs_parameter() finds, on every node? */
static bool needs_knows_parameters(const struct service *s, const xmlNode *agent)
{
	for (const xmlNode *n = s->rsc->parent; n != s->resources; n = n->parent)
		if (cibxml_child(cibxml_child(n, "instance_attributes"), NULL) != NULL)
			return false;
	return !needs_has_rules(s, s->rsc) && !needs_has_rules(s, agent);
}

bool needs_report(const struct cibactive *a, const xmlNode *state, const xmlNode *rsc, FILE *out)
{
	struct service s = { .a = a,
			     .resources = cibxml_child(a->c.configuration, "resources"),
			     .state = state,
			     .rsc = rsc,
			     .out = out };
	const xmlNode *agent = cibxml_agent(a->c.ids, rsc);
	const char *type = cibxml_attribute(agent, "type");
	const struct ocfquery q = { .type = type,
				    .action = "meta-data",
				    .parameters = "",
				    .extract = needs_extract_defaults };
	struct ocfquery_result defaults = { .known = true };

	if (type == NULL || strchr(type, '/') != NULL)
		return true;
	s.runs_here = needs_runs_here(&s, rsc);
	if (cibxml_has(agent, "class", "systemd"))
		needs_check_unit(&s, type);
	if (!cibxml_has(agent, "class", "ocf") || !needs_knows_parameters(&s, agent))
		return true;
	if (cibxml_has(agent, "provider", "heartbeat")) {
		if (strcmp(type, "IPaddr2") == 0)
			return needs_check_address(&s);
		defaults = ocfquery_run(&q);
	}
	needs_check_parameters(&s, defaults.text);
	return defaults.known;
}
