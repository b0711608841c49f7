/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The keys of the arbiters. */
#include <stdio.h>
#include <string.h>

#include "arbiter/address.h"
#include "config/parser.h"
#include "rules/timing.h"
#include "wire/witness/exportname.h"
#include "wire/headwire.h"
#include "wire/witness/witnessaddr.h"

#define LABEL_RULE                                                                                 \
	"at most %d letters, digits, dots, underscores and dashes, the first of them a letter or " \
	"digit"

enum { KIND_NAMES_SIZE = 128 };

/* List the kinds that have some of these keys in their sections.
 * in: last, what precedes the last name.  returns: text. */
static const char *config_name_kinds(uint32_t section_keys, const char *last,
				     char text[KIND_NAMES_SIZE])
{
	uint32_t left = 0;

	FOR_EACH_KIND (k)
		left += (k->section_keys & section_keys) != 0;
	text[0] = 0;
	FOR_EACH_KIND (k) {
		const char *before = left == 1 ? last : ", ";
		size_t at = strlen(text);

		if ((k->section_keys & section_keys) == 0)
			continue;
		(void)snprintf(text + at, KIND_NAMES_SIZE - at, "%s%s", at != 0 ? before : "",
			       k->name);
		left--;
	}
	return text;
}

/* Add an arbiter with the name of the current section.
 * in: id, the key that defines it; device and label, of which one is empty. */
static void config_add_arbiter(struct config_parser *p, enum config_key_id id, const char *device,
			       const char *label)
{
	struct config *c = p->c;
	struct arbiter_config a = { .name = "" };
	char names[KIND_NAMES_SIZE];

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
					    "has, also in the keys %s and arbiter_NAME",
				       a.name, a.name, config_name_kinds(UINT32_MAX, ", ", names));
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
	if (path != nullptr && path[0] != '/')
		config_problem(p->problems,
			       "%s = (hidden): must be the path of a key file, and begin with /",
			       name);
	else if (path != nullptr && !tls)
		config_complain(p, id, "must be removed: no key is used with tls = off");
	else if (path != nullptr)
		(void)snprintf(a->key, sizeof(a->key), "%s", path);
}

/* A witness is stored as a disk whose device is an address (wire/witness/witnessaddr.h).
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
	const char *why = witnessaddr_add_hosts(&a, host != nullptr ? host : "");

	a.tls = config_value(p, KEY_arbiter_tls);
	(void)snprintf(a.export, sizeof(a.export), "%s", export != nullptr ? export : "");
	for (uint32_t i = 0; why == nullptr && i < a.host_count; i++) {
		const char *colon = strchr(a.host[i], ':');

		/* An IPv6 address has at least two colons. */
		if (colon != nullptr && colon == strrchr(a.host[i], ':'))
			why = "the port has a key of its own, 'port'";
	}
	if (export != nullptr && !exportname_cluster_allowed(export))
		config_complain(p, KEY_arbiter_export, "must be a name of " LABEL_RULE,
				NAME_SIZE - 1);
	else if (why != nullptr)
		config_complain(p, KEY_arbiter_host,
				"must be names or addresses of one machine: %s", why);
	else
		config_add_witness(p, KEY_arbiter_host, &a);
}

/* in: id, the key; address, what follows `witness:` on a command line. */
static void config_take_flat_witness(struct config_parser *p, enum config_key_id id,
				     const char *address)
{
	char text[CONFIG_VALUE_SIZE + 16] = WITNESS_SCHEME;
	size_t length = strlen(text);
	struct witness_address a;
	const char *why;

	/* Any run of blanks and commas separates two hosts. */
	for (const char *at = address; *at != 0; at++) {
		if (strchr(" \t,", *at) == nullptr)
			text[length++] = *at;
		else if (text[length - 1] != ',')
			text[length++] = ',';
	}
	why = witnessaddr_parse(text, &a);
	if (why != nullptr)
		config_complain(p, id, "must be HOST[:PORT][/EXPORT]: %s", why);
	else
		config_add_witness(p, id, &a);
}

static void config_hide_url(struct config_parser *p, enum config_key_id id, const char *why)
{
	if (id == KEY_arbiter_url)
		config_problem(p->problems, QARB "arbiter.%s.url = (hidden): %s", p->section, why);
	else
		config_problem(p->problems, QARB "%s%s = (hidden): %s",
			       id == KEY_arbiter ? "arbiter_" : "", p->section, why);
}

/* in: id, the key that has the whole address. */
static void config_take_url(struct config_parser *p, const struct arbiter_kind *kind,
			    enum config_key_id id)
{
	const char *text = config_text(p, id) != nullptr ? config_text(p, id) : "";
	const char *cluster = p->c->cluster_name;
	struct address a;
	enum address_fault fault = address_parse(kind, text, cluster, &a);

	if (a.is_secret)
		config_hide_url(p, id, a.why);
	else if (fault == ADDRESS_INVALID)
		config_complain(p, id, "%s", a.why);
	else if (fault == ADDRESS_UNNAMED)
		config_complain(p, id,
				"must be given with %s, because totem.cluster_name = %s is "
				"not a name of letters, digits, dots, underscores and dashes",
				address_ops_of(kind)->place,
				cluster[0] != 0 ? cluster : "(not given)");
	else if (fault == ADDRESS_TOO_LONG)
		config_complain(p, id, "too long");
	else
		config_add_arbiter(p, id, a.device, "");
}

/* returns: the kind of the current section, or nullptr after a complaint. */
static const struct arbiter_kind *config_take_type(struct config_parser *p)
{
	const char *type = config_text(p, KEY_arbiter_type);
	const struct arbiter_kind *kind = type != nullptr ? kind_named(type) : nullptr;
	uint32_t before = p->problems->count;
	char names[KIND_NAMES_SIZE];
	uint32_t others = 0;

	if (kind == nullptr || !kind->has_slots) {
		config_complain(p, KEY_arbiter_type, "%smust be %s",
				kind != nullptr ? "not available in this version: " : "",
				config_name_kinds(UINT32_MAX, " or ", names));
		return nullptr;
	}
	FOR_EACH_KIND (k)
		if (k->section_keys != kind->section_keys)
			others |= k->section_keys;
	for (enum config_key_id id = 0; id < KEY_COUNT; id++)
		if ((config_keys[id].flags & others) && config_text(p, id) != nullptr)
			config_complain(p, id, "must be removed: it is only for type %s",
					config_name_kinds(config_keys[id].flags, " or ", names));
	return p->problems->count == before ? kind : nullptr;
}

static void config_take_section(struct config_parser *p)
{
	bool by_path = config_text(p, KEY_arbiter_device) != nullptr;
	const struct arbiter_kind *kind = config_take_type(p);

	if (kind == nullptr)
		return;
	if (kind->section_keys == KEY_OF_URL)
		config_take_url(p, kind, KEY_arbiter_url);
	else if (kind->section_keys == KEY_OF_WITNESS)
		config_take_witness(p);
	else if (by_path == (config_text(p, KEY_arbiter_label) != nullptr))
		config_complain(p, KEY_arbiter_device,
				"a disk must be given by either device or label");
	else
		config_take_disk(p, by_path ? KEY_arbiter_device : KEY_arbiter_label);
}

/* in: id, a key that defines an arbiter in one line; value, as kind_key_value() returns it. */
static void config_take_line(struct config_parser *p, const struct arbiter_kind *kind,
			     enum config_key_id id, const char *value)
{
	if (kind->section_keys == KEY_OF_URL)
		config_take_url(p, kind, id);
	else if (kind->section_keys == KEY_OF_WITNESS)
		config_take_flat_witness(p, id, value);
	else
		config_take_disk(p, id);
}

void config_take_arbiters(struct config_parser *p)
{
	struct config *c = p->c;
	uint32_t at = 0;

	if (config_suits_qdevice(p->items)) {
		config_take_qnetd(p);
		return;
	}
	/* The key of a kind defines an arbiter of that name. */
	FOR_EACH_KIND (k) {
		(void)snprintf(p->section, sizeof(p->section), "%s", k->name);
		if (k->has_slots && config_text(p, k->key) != nullptr)
			config_take_line(p, k, k->key, config_text(p, k->key));
	}
	if (config_text(p, KEY_witness) == nullptr && config_text(p, KEY_witness_key) != nullptr)
		config_problem(p->problems,
			       QARB "witness_key = (hidden): must be removed: it is only "
				    "for the key witness; in an arbiter's section, use key");
	/* pcs can neither show nor write sections, so arbiter_NAME defines one in a single line. */
	while (config_next_name(p->items, QARB "arbiter_", &at, p->section, sizeof(p->section))) {
		const char *text = config_text(p, KEY_arbiter);

		if (text != nullptr)
			config_take_line(p, kind_of_word(text), KEY_arbiter, kind_key_value(text));
	}
	for (at = 0; config_next_section(p, QARB "arbiter.", &at);)
		config_take_section(p);
	config_sort(c->arbiter, c->policy.arbiter_count, sizeof(c->arbiter[0]));
	for (uint32_t i = 0; i < c->policy.arbiter_count; i++)
		kind_add_to_policy(kind_of(c->arbiter[i].device), i, &c->policy);
	if (kind_any_is_metered(c) && config_text(p, KEY_rest_ms) == nullptr)
		c->policy.rest_ms = REST_MS_WITH_BUCKET;
}

void config_arbiters(const struct config_items *items, struct config *c)
{
	static struct config_problems ignored;
	struct config_parser p = { .items = items, .c = c, .problems = &ignored };
	const char *cluster = config_find(items, "totem.cluster_name");

	memset(c, 0, sizeof(*c));
	(void)snprintf(c->cluster_name, sizeof(c->cluster_name), "%s",
		       cluster != nullptr ? cluster : "");
	config_take_arbiters(&p);
}
