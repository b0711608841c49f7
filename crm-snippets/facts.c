/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "crm-snippets/facts.h"

#include <ctype.h>
#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "base/util.h"
#include "crm-snippets/scores.h"
#include "crm-snippets/text.h"
#include "crm-snippets/trial.h"
#include "crm-snippets/workload.h"

enum {
	FACTS_SYNC_TIMEOUT_MS = 30000, /* votequorum's own default */
	FACTS_KEY_SIZE = 64,
};

void *facts_grow(void *array, size_t count, size_t size)
{
	char *grown = reallocarray(array, count, size);

	if (grown == NULL)
		abort();
	memset(grown + (count - 1) * size, 0, size);
	return grown;
}

bool facts_name_is(const char *a, const char *b)
{
	/* Pacemaker compares node names without regard to case. */
	return strcasecmp(a, b) == 0;
}

struct fact_node *facts_node(const struct facts *f, const char *name)
{
	for (size_t i = 0; i < f->node_count; i++)
		if (facts_name_is(f->node[i].name, name))
			return &f->node[i];
	return NULL;
}

const char *facts_score_text(int score)
{
	if (score >= SCORE_INFINITY)
		return "INFINITY";
	return score <= -SCORE_INFINITY ? "-INFINITY" : text_make("%d", score);
}

static struct fact_node *add_node(struct facts *f)
{
	f->node = facts_grow(f->node, f->node_count + 1, sizeof(*f->node));
	return &f->node[f->node_count++];
}

static uint32_t number_of(const char *text)
{
	char *end;
	unsigned long value;

	if (text == NULL || !isdigit((unsigned char)text[0]))
		return 0;
	errno = 0;
	value = strtoul(text, &end, 10);
	return errno != 0 || *end != 0 || value > UINT32_MAX ? 0 : (uint32_t)value;
}

static void take_cib_nodes(struct facts *f)
{
	const xmlNode *nodes = facts_section(f, "nodes");

	for (const xmlNode *x = nodes != NULL ? nodes->children : NULL; x != NULL; x = x->next) {
		const char *name = facts_attribute(x, "uname");
		struct fact_node *n;

		if (name == NULL || facts_says(x, "type", "remote"))
			continue;
		n = add_node(f);
		n->name = name;
		n->xml_id = facts_xml_id(x);
		n->xml = x;
		n->id = number_of(n->xml_id);
		n->in_cib = true;
	}
}

static const char *corosync_key(const struct facts *f, unsigned number, const char *key)
{
	char text[FACTS_KEY_SIZE];

	(void)snprintf(text, sizeof(text), "nodelist.node.%u.%s", number, key);
	return config_find(f->corosync, text);
}

/* Nodes are matched by id, which cannot be written in two ways, else by name. */
static void take_corosync_nodes(struct facts *f)
{
	for (unsigned i = 0;; i++) {
		const char *name = corosync_key(f, i, "name");
		const char *votes = corosync_key(f, i, "quorum_votes");
		uint32_t id = number_of(corosync_key(f, i, "nodeid"));
		struct fact_node *n = NULL;

		if (name == NULL && id == 0 && corosync_key(f, i, "ring0_addr") == NULL)
			return;
		if (name == NULL)
			f->nameless_count++;
		for (size_t k = 0; k < f->node_count && id != 0 && n == NULL; k++)
			if (f->node[k].id == id)
				n = &f->node[k];
		if (n == NULL && name != NULL)
			n = facts_node(f, name);
		if (n == NULL && name == NULL)
			continue;
		if (n == NULL) {
			n = add_node(f);
			n->name = name;
			n->id = id;
		}
		if (n->id == 0)
			n->id = id;
		n->corosync_name = name;
		n->corosync_id = id;
		n->votes = votes != NULL ? number_of(votes) : 1;
		n->in_corosync = true;
	}
}

static void take_device(struct facts *f)
{
	char key[FACTS_KEY_SIZE + CONFIG_VALUE_SIZE];
	const char *text;
	bool known = false;

	f->sync_timeout_ms = FACTS_SYNC_TIMEOUT_MS;
	f->model = config_find(f->corosync, "quorum.device.model");
	if (f->model == NULL)
		return;
	text = config_find(f->corosync, "quorum.device.sync_timeout");
	if (number_of(text) != 0)
		f->sync_timeout_ms = number_of(text);
	(void)snprintf(key, sizeof(key), "quorum.device.%s.algorithm", f->model);
	text = config_find(f->corosync, key);
	f->halves = text != NULL && strcmp(text, "ffsplit") == 0;
	(void)snprintf(key, sizeof(key), "quorum.device.%s.tie_breaker", f->model);
	text = config_find(f->corosync, key);
	f->tie = FACT_TIE_LOWEST;
	if (text != NULL && strcmp(text, "highest") == 0) {
		f->tie = FACT_TIE_HIGHEST;
	} else if (number_of(text) != 0) {
		f->tie = FACT_TIE_NODE;
		f->tie_node = number_of(text);
	}
	/* As the arbiter does for a node that nobody has. */
	for (size_t i = 0; i < f->node_count && !known; i++)
		known = f->node[i].id == f->tie_node;
	if (f->tie == FACT_TIE_NODE && !known)
		f->tie = FACT_TIE_LOWEST;
	f->qarb = strcmp(f->model, "qarb") == 0;
	if (f->qarb) {
		text = config_find(f->corosync, "quorum.device.qarb.workload");
		f->workload = text == NULL || strcmp(text, "off") != 0;
		f->workload_auto = text != NULL && strcmp(text, "auto") == 0;
	}
}

/* References carry the id of another element, and a remote node that of its resource. */
static bool has_own_id(const xmlNode *x)
{
	static const char *const others[] = { "resource_ref", "obj_ref", "node" };

	for (size_t i = 0; i < ARRAY_SIZE(others); i++)
		if (facts_is_named(x, others[i]))
			return false;
	return facts_xml_id(x) != NULL;
}

static void take_elements(struct facts *f)
{
	xmlNode *resources = facts_section(f, "resources");

	f->by_id = xmlHashCreate(1024);
	if (f->by_id == NULL)
		abort();
	for (xmlNode *x = f->configuration; x != NULL; x = facts_next(f->configuration, x)) {
		if (has_own_id(x))
			(void)xmlHashAddEntry(f->by_id, facts_xml(facts_xml_id(x)), x);
		if (facts_is_named(x, "primitive"))
			facts_list_add(&f->primitive, x);
		if (facts_is_named(x, "rsc_location"))
			facts_list_add(&f->location, x);
	}
	for (xmlNode *x = resources != NULL ? resources->children : NULL; x != NULL; x = x->next)
		if (facts_resource(f, facts_xml_id(x)) == x && facts_is_service(f, x))
			facts_list_add(&f->service, x);
}

void facts_take(xmlNode *cib, const struct config_items *corosync, struct facts *f)
{
	memset(f, 0, sizeof(*f));
	f->cib = cib;
	f->configuration = facts_first(cib, "configuration");
	f->corosync = corosync;
	take_elements(f);
	take_cib_nodes(f);
	if (corosync != NULL) {
		take_corosync_nodes(f);
		take_device(f);
	}
}

/* All but the CIB. */
static void free_tables(struct facts *f)
{
	scores_free(f->scores);
	trial_free(f->trial);
	workload_free(f->bonds);
	xmlHashFree(f->by_id, NULL);
	free(f->primitive.node);
	free(f->service.node);
	free(f->location.node);
	free(f->node);
}

void facts_renew(struct facts *f)
{
	free_tables(f);
	facts_take(f->cib, f->corosync, f);
}

void facts_free(struct facts *f)
{
	free_tables(f);
	xmlFreeDoc(f->cib->doc);
}

/* The value that a line assigns to key, behind its quote, or NULL. */
static const char *assigned(const char *line, const char *key)
{
	size_t n = strlen(key);

	if (strncmp(line, key, n) != 0 || line[n] != '=')
		return NULL;
	line += n + 1;
	return line + (*line == '"' || *line == '\'');
}

enum rc facts_take_sbd(struct facts *f, const char *path)
{
	char line[512];
	FILE *file = fopen(path, "re");

	if (file == NULL)
		return RC_NOTFOUND;
	while (fgets(line, sizeof(line), file) != NULL) {
		const char *timeout = assigned(line, "SBD_WATCHDOG_TIMEOUT");
		const char *device = assigned(line, "SBD_DEVICE");

		if (timeout != NULL)
			f->sbd_watchdog_ms = (uint32_t)strtoul(timeout, NULL, 10) * 1000;
		if (device != NULL)
			f->sbd_disk = strchr("\"' \t\r\n", *device) == NULL; /* not empty */
	}
	(void)fclose(file);
	return RC_OK;
}

bool facts_tie_prefers(const struct facts *f, const struct fact_node *a, const struct fact_node *b)
{
	if (a->id == 0 || b->id == 0)
		return false;
	switch (f->tie) {
	case FACT_TIE_NONE:
		return false;
	case FACT_TIE_LOWEST:
		return a->id < b->id;
	case FACT_TIE_HIGHEST:
		return a->id > b->id;
	case FACT_TIE_NODE:
		return a->id == f->tie_node && b->id != f->tie_node;
	}
	return false;
}

bool facts_tie_sorts(const struct facts *f, const struct fact_node *a, const struct fact_node *b)
{
	return facts_tie_prefers(f, a, b) || (!facts_tie_prefers(f, b, a) && a->id < b->id);
}

const char *facts_tie_text(const struct facts *f)
{
	static const char *const names[] = { "none", "lowest", "highest" };

	return f->tie == FACT_TIE_NODE ? text_make("node %u", f->tie_node) : names[f->tie];
}
