/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The keys about arbiters. */
#include <stdio.h>
#include <string.h>

#include "config/config_check.h"
#include "wire/exportname.h"
#include "wire/headwire.h"
#include "wire/witnessaddr.h"

/* Begin an arbiter. It counts once policy.arbiter_count includes it.
 * returns: NULL if no further one is possible. */
static struct arbiter_config *config_new_arbiter(struct config_parser *p, const char *key,
						 const char *name)
{
	struct arbiter_config *a;

	if (p->c->policy.arbiter_count == ARBITERS_MAX) {
		config_problem(p->problems, "%s = %s: allowed are %d arbiters", key, name,
			       ARBITERS_MAX);
		return NULL;
	}
	a = &p->c->arbiter[p->c->policy.arbiter_count];
	memset(a, 0, sizeof(*a));
	if (!config_copy_name(a->name, sizeof(a->name), name)) {
		config_problem(p->problems,
			       "%s = %s: allowed is a name of up to %d characters without blanks",
			       key, name, NAME_SIZE - 1);
		return NULL;
	}
	for (uint32_t i = 0; i < p->c->policy.arbiter_count; i++) {
		if (strcmp(p->c->arbiter[i].name, name) != 0)
			continue;
		config_problem(p->problems,
			       "%s = %s: allowed is a name that no other arbiter has: what " QARB
			       "%s gives is called %s",
			       key, name, name, name);
		return NULL;
	}
	return a;
}

static void config_add_disk(struct config_parser *p, const char *key, const char *name,
			    const char *device, const char *label)
{
	struct arbiter_config *a = config_new_arbiter(p, key, name);

	if (a == NULL)
		return;
	if ((device != NULL) == (label != NULL)) {
		config_problem(p->problems,
			       "%s.device = %s: allowed is either device or label: a disk is found "
			       "by one of them",
			       key, device != NULL ? device : "(not given)");
		return;
	}
	if (device != NULL && (device[0] != '/' || strlen(device) >= sizeof(a->device))) {
		config_problem(p->problems, "%s.device = %s: allowed is a path that begins with /",
			       key, device);
		return;
	}
	if (device != NULL)
		(void)snprintf(a->device, sizeof(a->device), "%s", device);
	if (label != NULL && !headwire_label_allowed(label)) {
		bool flat = strcmp(key, QARB "disk") == 0;

		config_problem(p->problems,
			       "%s%s = %s: allowed is %sa label of up to %d letters, digits, dots, "
			       "underscores and dashes, the first of them a letter or digit",
			       key, flat ? "" : ".label", label,
			       flat ? "a path that begins with /, or " : "", NAME_SIZE - 1);
		return;
	}
	if (label != NULL)
		(void)snprintf(a->label, sizeof(a->label), "%s", label);
	p->c->policy.arbiter_count++;
}

/* ---- witnesses ---- */

/* A witness is a disk whose device is an address as in wire/witnessaddr.h.
 * in: key, of the value that has the address. */
static void config_add_witness(struct config_parser *p, const char *key, const char *value,
			       const char *name, struct witness_address *address)
{
	struct arbiter_config *a = config_new_arbiter(p, key, name);

	if (a == NULL)
		return;
	if (address->export[0] == 0 && !exportname_cluster_allowed(p->c->cluster_name)) {
		config_problem(p->problems,
			       QARB
			       "arbiter.%s.export = (not given): allowed is a name of letters, "
			       "digits, dots, underscores and dashes: totem.cluster_name = %s "
			       "is none",
			       name,
			       p->c->cluster_name[0] != 0 ? p->c->cluster_name : "(not given)");
		return;
	}
	if (address->export[0] == 0)
		(void)snprintf(address->export, sizeof(address->export), "%s", p->c->cluster_name);
	if (!witnessaddr_format(address, a->device, sizeof(a->device))) {
		config_problem(p->problems, "%s = %s: too long", key, value);
		return;
	}
	p->c->policy.arbiter_count++;
}

static void config_take_witness(struct config_parser *p, const char *name)
{
	struct witness_address a = { .port = WITNESSADDR_PORT };
	char key[CONFIG_KEY_SIZE + 96];
	const char *host;
	const char *text;
	const char *why;
	uint64_t port = 0;

	(void)snprintf(key, sizeof(key), QARB "arbiter.%s.port", name);
	text = config_find(p->items, key);
	if (text != NULL && (!config_number(text, UINT16_MAX, &port) || port == 0)) {
		config_problem(p->problems, "%s = %s: allowed is a port from 1 to 65535", key,
			       text);
		return;
	}
	a.port = port != 0 ? (uint32_t)port : WITNESSADDR_PORT;
	(void)snprintf(key, sizeof(key), QARB "arbiter.%s.tls", name);
	a.tls = config_get_word(p, key, "on|off", 0,
				"whether the connection is encrypted and both sides have keys") ==
		0;
	(void)snprintf(key, sizeof(key), QARB "arbiter.%s.export", name);
	text = config_find(p->items, key);
	if (text != NULL && !exportname_cluster_allowed(text)) {
		config_problem(p->problems,
			       "%s = %s: allowed is a name of up to %d letters, digits, dots, "
			       "underscores and dashes, the first of them a letter or digit",
			       key, text, NAME_SIZE - 1);
		return;
	}
	(void)snprintf(a.export, sizeof(a.export), "%s", text != NULL ? text : "");
	(void)snprintf(key, sizeof(key), QARB "arbiter.%s.host", name);
	host = config_find(p->items, key);
	why = witnessaddr_add_hosts(&a, host != NULL ? host : "");
	for (uint32_t i = 0; why == NULL && i < a.host_count; i++) {
		const char *colon = strchr(a.host[i], ':');

		/* An IPv6 address has at least two colons. */
		if (colon != NULL && colon == strrchr(a.host[i], ':'))
			why = "the port has a key of its own, 'port'";
	}
	if (why != NULL) {
		config_problem(p->problems,
			       "%s = %s: allowed are names or addresses of one machine: %s", key,
			       host != NULL ? host : "(not given)", why);
		return;
	}
	config_add_witness(p, key, host, name, &a);
}

/* For most clusters one line is enough: it has the text that follows `witness:` on a
 * command line. */
static void config_take_flat_witness(struct config_parser *p, const char *value)
{
	char text[CONFIG_VALUE_SIZE + 16] = "witness:";
	size_t length = strlen(text);
	struct witness_address a;
	const char *why;

	/* Any run of blanks and commas separates two hosts. */
	for (const char *at = value; *at != 0; at++) {
		if (strchr(" \t,", *at) == NULL)
			text[length++] = *at;
		else if (text[length - 1] != ',')
			text[length++] = ',';
	}
	why = witnessaddr_parse(text, &a);
	if (why != NULL)
		config_problem(p->problems,
			       QARB "witness = %s: allowed is HOST[:PORT][/EXPORT]: %s", value,
			       why);
	else
		config_add_witness(p, QARB "witness", value, "witness", &a);
}

/* Keys of the other type of arbiter would have no effect. */
static bool config_has_stray(struct config_parser *p, const char *name, const char *const *keys,
			     const char *type)
{
	char part[CONFIG_KEY_SIZE + 96];
	bool stray = false;

	for (; *keys != NULL; keys++) {
		(void)snprintf(part, sizeof(part), QARB "arbiter.%s.%s", name, *keys);
		if (config_find(p->items, part) == NULL)
			continue;
		config_problem(p->problems, "%s = %s: allowed only for type %s", part,
			       config_find(p->items, part), type);
		stray = true;
	}
	return stray;
}

static void config_take_arbiter(struct config_parser *p, const char *name)
{
	static const char *const of_witness[] = { "host", "port", "export", "tls", NULL };
	static const char *const of_disk[] = { "device", "label", NULL };
	char key[CONFIG_KEY_SIZE + 64];
	char part[CONFIG_KEY_SIZE + 96];
	const char *type;
	const char *device;

	(void)snprintf(key, sizeof(key), QARB "arbiter.%s", name);
	(void)snprintf(part, sizeof(part), "%s.type", key);
	type = config_find(p->items, part);
	if (type != NULL && strcmp(type, "qnetd") == 0) {
		config_not_available(p, part);
		return;
	}
	if (type != NULL && strcmp(type, "witness") == 0) {
		if (!config_has_stray(p, name, of_disk, "disk"))
			config_take_witness(p, name);
		return;
	}
	if (type == NULL || strcmp(type, "disk") != 0) {
		config_problem(p->problems,
			       "%s = %s: allowed is disk or witness: what kind of arbiter this is",
			       part, type != NULL ? type : "(not given)");
		return;
	}
	if (config_has_stray(p, name, of_witness, "witness"))
		return;
	(void)snprintf(part, sizeof(part), "%s.device", key);
	device = config_find(p->items, part);
	(void)snprintf(part, sizeof(part), "%s.label", key);
	config_add_disk(p, key, name, device, config_find(p->items, part));
}

/* Number the arbiters by name, so that the numbers are the same on all nodes. */
static void config_sort_arbiters(struct config *c)
{
	for (uint32_t i = 1; i < c->policy.arbiter_count; i++) {
		for (uint32_t j = i;
		     j > 0 && strcmp(c->arbiter[j - 1].name, c->arbiter[j].name) > 0; j--) {
			struct arbiter_config swap = c->arbiter[j];

			c->arbiter[j] = c->arbiter[j - 1];
			c->arbiter[j - 1] = swap;
		}
	}
}

void config_take_arbiters(struct config_parser *p)
{
	const char *flat = config_find(p->items, QARB "disk");
	char name[CONFIG_KEY_SIZE];
	uint32_t at = 0;

	if (flat != NULL)
		config_add_disk(p, QARB "disk", "disk", flat[0] == '/' ? flat : NULL,
				flat[0] == '/' ? NULL : flat);
	if (config_find(p->items, QARB "witness") != NULL)
		config_take_flat_witness(p, config_find(p->items, QARB "witness"));
	if (config_find(p->items, QARB "qnetd") != NULL)
		config_not_available(p, QARB "qnetd");
	while (config_next_name(p->items, QARB "arbiter.", &at, name, sizeof(name))) {
		char key[CONFIG_KEY_SIZE + 64];

		(void)snprintf(key, sizeof(key), QARB "arbiter.%s", name);
		/* A key in the place of a name was already refused (config_check_keys()). */
		if (config_find(p->items, key) == NULL)
			config_take_arbiter(p, name);
	}
	config_sort_arbiters(p->c);
	for (uint32_t i = 0; i < p->c->policy.arbiter_count; i++)
		if (witnessaddr_is(p->c->arbiter[i].device))
			p->c->policy.witnesses |= 1U << i;
}
