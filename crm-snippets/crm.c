/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "crm-snippets/crm.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include <crm/common/results.h>

#include "config/corosync_conf.h"

static xmlNode *read_live(void)
{
	const struct cibprograms_call command = { PROGRAM_CIBADMIN, .args = { "--query" } };
	int rc;
	xmlNode *root = runner_read(command, 0, &rc);

	/* Pacemaker 2.1 gives this answer also to a user who may not connect. */
	if (rc == CRM_EX_DISCONNECT || rc == CRM_EX_UNAVAILABLE)
		crm_end(COMMAND_NOT_RUNNING,
			"the cluster is not running on this node%s; --cib FILE reads a CIB from a "
			"file",
			geteuid() != 0 ? ", or this user is not in the group haclient" : "");
	if (rc == CRM_EX_INSUFFICIENT_PRIV)
		crm_end(COMMAND_NOT_PERMITTED, "not permitted to read the CIB: run as root or as a "
					       "member of the group haclient");
	if (rc != 0)
		runner_fail("cibadmin --query", rc);
	return root;
}

/* Pacemaker compresses the scheduler's inputs (pe-input-*.bz2), so accept bzip2 files too. */
static xmlNode *read_file(const char *path)
{
	const char *const command[] = { "bzip2", "--decompress", "--stdout", "--", path, nullptr };
	FILE *file = fopen(path, "re");
	char magic[3] = "";
	xmlNode *root;

	if (file == nullptr)
		crm_end(errno == EACCES ? COMMAND_NOT_PERMITTED : COMMAND_FAILED, "%s: %s", path,
			strerror(errno));
	if (fread(magic, 1, sizeof(magic), file) == sizeof(magic) &&
	    memcmp(magic, "BZh", sizeof(magic)) == 0) {
		root = runner_read_other(command);
	} else {
		rewind(file);
		root = xmlDocGetRootElement(xmlReadFd(fileno(file), path, nullptr, CIBXML_PARSE));
	}
	(void)fclose(file);
	return root;
}

static xmlNode *read_cib(const char *path)
{
	xmlNode *root = path != nullptr ? read_file(path) : read_live();
	const char *name = path != nullptr ? path : "the live CIB";

	if (!cibxml_is(root, "cib") || dom_find(root, "configuration") == nullptr)
		crm_end(COMMAND_FAILED, "%s: not a CIB in XML", name);
	/* Custom entities could make us read names differently from Pacemaker. */
	if (root->doc->intSubset != nullptr)
		crm_end(COMMAND_FAILED,
			"%s: not a CIB: it has a document type declaration (<!DOCTYPE>)", name);
	return root;
}

static const struct corosync_conf *read_config(const char *path)
{
	static struct config_problems ignored; /* "qarbctl check" reports them */
	static struct corosync_conf file;
	char error[CONFIG_LINE_SIZE];
	enum rc rc = corosync_conf_read(path ? path : "/etc/corosync/corosync.conf", &file.items,
					error, sizeof(error));

	if (rc == RC_NOTFOUND && path == nullptr)
		return nullptr;
	if (rc != RC_OK)
		crm_end(rc == RC_REFUSED ? COMMAND_NOT_PERMITTED : COMMAND_FAILED, "%s", error);
	file.valid = config_parse(&file.items, &file.parsed, &ignored) == RC_OK;
	return &file;
}

/* Names and ids become arguments of the commands that we run or print. */
static void check_names(const struct cluster_config *cfg)
{
	static const char *const keys[] = { "id", "uname", "rsc", "node" };
	static const char rule[] = "a name must not begin with \"-\" or contain control characters";

	for (xmlNode *x = cfg->configuration; x != nullptr;
	     x = cibxml_walk(cfg->configuration, x)) {
		for (size_t i = 0; i < ARRAY_SIZE(keys); i++) {
			const char *name = cibxml_attribute(x, keys[i]);

			if (name != nullptr && !text_is_usable(name))
				crm_end(COMMAND_FAILED, "the CIB's <%s id=\"%s\">: %s=\"%s\": %s",
					(const char *)x->name, cibxml_id(x), keys[i], name, rule);
		}
	}
	for (ARRAY_EACH(n, cfg->node)) {
		const char *name = n->corosync_name;

		if (name != nullptr && !text_is_usable(name))
			crm_end(COMMAND_FAILED, "corosync.conf: nodelist.node.name = %s: %s", name,
				rule);
	}
}

/* A user who has set such a variable does not expect the live CIB to change. */
void crm_require_live(const char *other_way)
{
	const char *variable = cibprograms_clear();

	if (variable != nullptr)
		crm_end(COMMAND_UNSAFE,
			"%s is set, but this command would use the live CIB: unset that variable%s",
			variable, other_way);
}

struct cluster_config *crm_open(const char *cib, const char *config, bool newest)
{
	struct cluster_config *cfg = memory_keep(sizeof(*cfg));

	if (cib == nullptr)
		crm_require_live(", or give --cib FILE");
	else
		(void)cibprograms_clear();
	runner_catch();
	cfg->corosync = read_config(config);
	cfg->cib = read_cib(cib);
	if (newest)
		schema_upgrade(&cfg->cib);
	cluster_load(cfg);
	check_names(cfg);
	return cfg;
}
