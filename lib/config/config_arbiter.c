/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The keys of the arbiters. */
#include <stdio.h>
#include <string.h>

#include "config/config_parser.h"
#include "rules/timing.h"
#include "wire/bucketaddr.h"
#include "wire/exportname.h"
#include "wire/headwire.h"
#include "wire/witnessaddr.h"

#define LABEL_RULE                                                                                 \
	"at most %d letters, digits, dots, underscores and dashes, the first of them a letter or " \
	"digit"

/* Add an arbiter with the name of the current section.
 * in: id, the key that defines it; device and label, of which one is empty. */
static void config_add_arbiter(struct config_parser *p, enum config_key_id id, const char *device,
			       const char *label)
{
	struct config *c = p->c;
	struct arbiter_config a = { .name = "" };

	if (c->policy.arbiter_count == ARBITERS_MAX) {
		config_complain(p, id, "there must be at most %d arbiters", ARBITERS_MAX);
		return;
	}
	if (!config_copy_name(a.name, p->section)) {
		config_problem(
			p->problems,
			QARB
			"arbiter.%s = %s: the name must be at most %d characters without blanks",
			p->section, p->section, NAME_SIZE - 1);
		return;
	}
	for (const struct arbiter_config *b = c->arbiter; b < c->arbiter + c->policy.arbiter_count;
	     b++) {
		if (strcmp(b->name, a.name) == 0) {
			config_problem(p->problems,
				       QARB "arbiter.%s = %s: must be a name that no other arbiter "
					    "has, also in the keys disk, witness, bucket and "
					    "arbiter_NAME",
				       a.name, a.name);
			return;
		}
		if (strcmp(b->device, device) == 0 && strcmp(b->label, label) == 0)
			config_complain(p, id,
					"must not be the same as arbiter %s: one arbiter must not "
					"count twice",
					b->name);
	}
	(void)snprintf(a.device, sizeof(a.device), "%s", device);
	(void)snprintf(a.label, sizeof(a.label), "%s", label);
	c->arbiter[c->policy.arbiter_count++] = a;
}

/* in: id, the key that has the path or label of a disk. */
static void config_take_disk(struct config_parser *p, enum config_key_id id)
{
	const char *text = config_text(p, id);

	if (id != KEY_arbiter_label && text[0] == '/')
		config_add_arbiter(p, id, text, "");
	else if (id == KEY_arbiter_device)
		config_complain(p, id, "must be a path that begins with /");
	else if (headwire_label_allowed(text))
		config_add_arbiter(p, id, "", text);
	else
		config_complain(p, id, "must be %sa label of " LABEL_RULE,
				id != KEY_arbiter_label ? "a path that begins with /, or " : "",
				NAME_SIZE - 1);
}

/* No message shows the value, because people mistake it for the place of the key itself. */
static void config_take_key_file(struct config_parser *p, enum config_key_id id, bool tls)
{
	struct arbiter_config *a = &p->c->arbiter[p->c->policy.arbiter_count - 1];
	const char *path = config_text(p, id);
	char name[CONFIG_KEY_SIZE] = QARB "witness_key";

	if (id == KEY_arbiter_key)
		(void)snprintf(name, sizeof(name), QARB "arbiter.%s.key", a->name);
	if (path != NULL && path[0] != '/')
		config_problem(p->problems,
			       "%s = (hidden): must be the path of a key file, and begin with /",
			       name);
	else if (path != NULL && !tls)
		config_complain(p, id, "must be removed: no key is used with tls = off");
	else if (path != NULL)
		(void)snprintf(a->key, sizeof(a->key), "%s", path);
}

/* A witness is stored as a disk whose device is an address (wire/witnessaddr.h).
 * in: id, the key that has the host. */
static void config_add_witness(struct config_parser *p, enum config_key_id id,
			       struct witness_address *a)
{
	const char *cluster = p->c->cluster_name;
	uint32_t before = p->c->policy.arbiter_count;
	char device[sizeof(p->c->arbiter[0].device)];

	if (a->export[0] == 0)
		(void)snprintf(a->export, sizeof(a->export), "%s", cluster);
	if (!exportname_cluster_allowed(a->export))
		config_complain(p, KEY_arbiter_export,
				"must be given, because totem.cluster_name = %s is not a name of "
				"letters, digits, dots, underscores and dashes",
				cluster[0] != 0 ? cluster : "(not given)");
	else if (!witnessaddr_format(a, device, sizeof(device)))
		config_complain(p, id, "too long");
	else
		config_add_arbiter(p, id, device, "");
	if (p->c->policy.arbiter_count != before)
		config_take_key_file(p, id == KEY_witness ? KEY_witness_key : KEY_arbiter_key,
				     a->tls);
}

static void config_take_witness(struct config_parser *p)
{
	struct witness_address a = { .port = config_value(p, KEY_arbiter_port) };
	const char *export = config_text(p, KEY_arbiter_export);
	const char *host = config_text(p, KEY_arbiter_host);
	const char *why = witnessaddr_add_hosts(&a, host != NULL ? host : "");

	a.tls = config_value(p, KEY_arbiter_tls);
	(void)snprintf(a.export, sizeof(a.export), "%s", export != NULL ? export : "");
	for (uint32_t i = 0; why == NULL && i < a.host_count; i++) {
		const char *colon = strchr(a.host[i], ':');

		/* An IPv6 address has at least two colons. */
		if (colon != NULL && colon == strrchr(a.host[i], ':'))
			why = "the port has a key of its own, 'port'";
	}
	if (export != NULL && !exportname_cluster_allowed(export))
		config_complain(p, KEY_arbiter_export, "must be a name of " LABEL_RULE,
				NAME_SIZE - 1);
	else if (why != NULL)
		config_complain(p, KEY_arbiter_host,
				"must be names or addresses of one machine: %s", why);
	else
		config_add_witness(p, KEY_arbiter_host, &a);
}

/* in: id, the key; address, what follows `witness:` on a command line. */
static void config_take_flat_witness(struct config_parser *p, enum config_key_id id,
				     const char *address)
{
	char text[CONFIG_VALUE_SIZE + 16] = "witness:";
	size_t length = strlen(text);
	struct witness_address a;
	const char *why;

	/* Any run of blanks and commas separates two hosts. */
	for (const char *at = address; *at != 0; at++) {
		if (strchr(" \t,", *at) == NULL)
			text[length++] = *at;
		else if (text[length - 1] != ',')
			text[length++] = ',';
	}
	why = witnessaddr_parse(text, &a);
	if (why != NULL)
		config_complain(p, id, "must be HOST[:PORT][/EXPORT]: %s", why);
	else
		config_add_witness(p, id, &a);
}

/* A bucket is stored as a disk whose device is an address (wire/bucketaddr.h).
 * in: id, the key that has the address. */
static void config_take_bucket(struct config_parser *p, enum config_key_id id)
{
	const char *text = config_text(p, id) != NULL ? config_text(p, id) : "";
	const char *cluster = p->c->cluster_name;
	char device[sizeof(p->c->arbiter[0].device)];
	struct bucket_address a;
	const char *why = bucketaddr_parse(text, &a);

	if (!bucketaddr_may_show(text))
		config_problem(p->problems, QARB "%s%s%s = (hidden): %s",
			       id == KEY_bucket	   ? ""
			       : id == KEY_arbiter ? "arbiter_"
						   : "arbiter.",
			       p->section, id == KEY_arbiter_url ? ".url" : "", why);
	else if (why != NULL)
		config_complain(p, id, "%s", why);
	else if (!bucketaddr_complete(&a, cluster))
		config_complain(p, id,
				"must be given with a prefix, because totem.cluster_name = %s is "
				"not a name of letters, digits, dots, underscores and dashes",
				cluster[0] != 0 ? cluster : "(not given)");
	else if (!bucketaddr_format(&a, device, sizeof(device)))
		config_complain(p, id, "too long");
	else
		config_add_arbiter(p, id, device, "");
	if (config_text(p, KEY_rest_ms) == NULL)
		p->c->policy.rest_ms = REST_MS_WITH_BUCKET;
}

static const struct arbiter_type {
	const char *word;
	enum config_key_flag flag; /* of the keys that only this type has */
} arbiter_types[] = {
	{ "disk", KEY_OF_DISK },
	{ "witness", KEY_OF_WITNESS },
	{ "bucket", KEY_OF_URL },
};

/* returns: the flag of the section's type, or 0 after a complaint. */
static uint32_t config_take_type(struct config_parser *p)
{
	const struct arbiter_type *end = arbiter_types + ARRAY_SIZE(arbiter_types);
	const char *type = config_text(p, KEY_arbiter_type);
	uint32_t before = p->problems->count;
	uint32_t flag = 0;

	for (const struct arbiter_type *t = arbiter_types; type != NULL && t < end; t++)
		if (strcmp(type, t->word) == 0)
			flag = t->flag;
	if (flag == 0) {
		config_complain(p, KEY_arbiter_type, "%smust be disk, witness or bucket",
				type != NULL && strcmp(type, "qnetd") == 0
					? "not available in this version: "
					: "");
		return 0;
	}
	for (enum config_key_id id = 0; id < KEY_COUNT; id++)
		for (const struct arbiter_type *t = arbiter_types; t < end; t++)
			if (t->flag != flag && (config_keys[id].flags & t->flag) &&
			    config_text(p, id) != NULL)
				config_complain(p, id, "must be removed: it is only for type %s",
						t->word);
	return p->problems->count == before ? flag : 0;
}

static void config_take_arbiter(struct config_parser *p)
{
	bool by_path = config_text(p, KEY_arbiter_device) != NULL;
	uint32_t type = config_take_type(p);

	if (type == 0)
		return;
	if (type == KEY_OF_WITNESS)
		config_take_witness(p);
	else if (type == KEY_OF_URL)
		config_take_bucket(p, KEY_arbiter_url);
	else if (by_path == (config_text(p, KEY_arbiter_label) != NULL))
		config_complain(p, KEY_arbiter_device,
				"a disk must be given by either device or label");
	else
		config_take_disk(p, by_path ? KEY_arbiter_device : KEY_arbiter_label);
}

void config_take_arbiters(struct config_parser *p)
{
	struct config *c = p->c;
	uint32_t at = 0;

	if (config_uses_qnetd(p->items)) {
		config_take_qnetd(p);
		return;
	}
	/* The keys `disk`, `witness` and `bucket` each define an arbiter of that name. */
	(void)snprintf(p->section, sizeof(p->section), "disk");
	if (config_text(p, KEY_disk) != NULL)
		config_take_disk(p, KEY_disk);
	(void)snprintf(p->section, sizeof(p->section), "witness");
	if (config_text(p, KEY_witness) != NULL)
		config_take_flat_witness(p, KEY_witness, config_text(p, KEY_witness));
	else if (config_text(p, KEY_witness_key) != NULL)
		config_problem(p->problems,
			       QARB "witness_key = (hidden): must be removed: it is only "
				    "for the key witness; in an arbiter's section, use key");
	(void)snprintf(p->section, sizeof(p->section), "bucket");
	if (config_text(p, KEY_bucket) != NULL)
		config_take_bucket(p, KEY_bucket);
	/* pcs can neither show nor write sections, so arbiter_NAME defines one in a single line. */
	while (config_next_name(p->items, QARB "arbiter_", &at, p->section, sizeof(p->section))) {
		const char *text = config_text(p, KEY_arbiter);

		if (text != NULL && witnessaddr_is(text))
			config_take_flat_witness(p, KEY_arbiter, strchr(text, ':') + 1);
		else if (text != NULL && bucketaddr_is(text))
			config_take_bucket(p, KEY_arbiter);
		else if (text != NULL)
			config_take_disk(p, KEY_arbiter);
	}
	for (at = 0; config_next_section(p, QARB "arbiter.", &at);)
		config_take_arbiter(p);
	config_sort(c->arbiter, c->policy.arbiter_count, sizeof(c->arbiter[0]));
	for (uint32_t i = 0; i < c->policy.arbiter_count; i++) {
		if (witnessaddr_is(c->arbiter[i].device) || bucketaddr_is(c->arbiter[i].device))
			c->policy.witnesses |= 1U << i;
		if (bucketaddr_is(c->arbiter[i].device))
			c->policy.buckets |= 1U << i;
	}
}

void config_arbiters(const struct config_items *items, struct config *c)
{
	static struct config_problems ignored;
	struct config_parser p = { .items = items, .c = c, .problems = &ignored };
	const char *cluster = config_find(items, "totem.cluster_name");

	memset(c, 0, sizeof(*c));
	(void)snprintf(c->cluster_name, sizeof(c->cluster_name), "%s",
		       cluster != NULL ? cluster : "");
	config_take_arbiters(&p);
}
