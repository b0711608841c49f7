/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Writes the device and its arbiters into corosync.conf. */
#include <ctype.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "config/parser.h"
#include "qarbctl/change/edit/device.h"
#include "qarbctl/change/edit/device_model.h"
#include "qarbctl/convert/convert.h"
#include "qarbctl/disk/disk.h"
#include "qarbctl/node/node.h"

/* Set a key unless the administrator has done so, and give the reason. */
static void conf_choose(struct conf *f, const char *key, const char *value, const char *why)
{
	if (config_find(&f->items, key) != nullptr)
		return;
	conf_set(f, key, value);
	config_problem(&f->reasons, "%s: %s is chosen: %s.", key + strlen(QARB), value, why);
}

void conf_note_tie_breaker(struct conf *f)
{
	config_problem(&f->notes,
		       "tie_breaker decides a split, as with corosync-qdevice. To let the node\n  "
		       "that serves win, run afterwards: qarbctl set workload=auto");
}

/* Replace the other device, or its absence. */
static void conf_convert(struct conf *f, bool pacemaker)
{
	static struct config_items old;
	struct convert c = { .file = f };
	bool waits = conf_has(f, "quorum.wait_for_all", "1");
	/* With two_node, only an administrator who wants a lone node to start writes this. */
	bool starts = conf_has(f, "quorum.wait_for_all", "0");
	/* With ffsplit, a majority would not wait for all nodes, and a last node could not stay. */
	bool needs_lms = waits || conf_has(f, "quorum.last_man_standing", "1");
	bool is_proxmox = access(NODE_PVE_CONFIG, F_OK) == 0;

	if (config_has_device(&f->items) && !conf_has(f, DEVICE "model", "net"))
		COMMAND_FAIL(COMMAND_FAILED,
			     DEVICE "model = %s: must be net or qarb: remove this device first",
			     config_find(&f->items, DEVICE "model"));
	old = f->items;
	convert_notes = &f->notes;
	conf_remove(f, DEVICE "net");
	conf_remove(f, DEVICE "heuristics");
	conf_remove(f, DEVICE "votes");
	conf_remove(f, "quorum.wait_for_all");
	convert_corosync(&old, &c);
	convert_finish(&c);
	if (!config_has_device(&old) && !needs_lms)
		conf_choose_algorithm(f);
	device_model_choose(f, &old);
	for (uint32_t i = 0; i < c.heuristics.count; i++)
		if (strpbrk(c.heuristics.check[i].program, " \t") != nullptr && is_proxmox)
			config_problem(&f->notes,
				       "heuristic %s: Proxmox VE cannot read a value with blanks: "
				       "put the command into a script.",
				       c.heuristics.check[i].name);
	if (pacemaker && !config_names_winner(&old))
		conf_choose(f, QARB "workload", "auto",
			    "in a tie, the side that runs the services wins");
	else if (pacemaker && config_find(&old, QARB "workload") == nullptr)
		conf_note_tie_breaker(f);
	if (waits)
		conf_choose(f, QARB "cold_start", "all", "it replaces wait_for_all");
	else if (!starts)
		conf_choose(f, QARB "cold_start", "last",
			    "after the whole cluster was down, a node starts alone only if it had "
			    "the vote last");
}

bool conf_has_qarb(const struct conf *f)
{
	return conf_has_slots(f) || (config_suits_qdevice(&f->items) && f->taken_over);
}

void conf_use_qarb(struct conf *f, bool pacemaker)
{
	if (!conf_has_slots(f))
		conf_convert(f, pacemaker);
	FOR_EACH_KEY (k) {
		if (!(k->flags & KEY_MUST_BE_OFF) && k != &config_keys[KEY_expected_votes])
			continue;
		if (config_find(&f->items, k->name) != nullptr && !conf_has(f, k->name, "0"))
			config_problem(&f->reasons, "%s is removed: the arbiter replaces it.",
				       k->name);
		conf_remove(f, k->name);
	}
}

uint32_t conf_find_arbiter(const struct config *c, const char *word)
{
	const struct arbiter_kind *kind = kind_of_word(word);
	struct address a;
	enum address_fault fault = address_parse(kind, word, c->cluster_name, &a);
	uint32_t i = 0;

	/* A secret must not get into the file, or into a later message. */
	if (fault == ADDRESS_INVALID && kind->has_credentials)
		command_exit(disk_refuse_address(word, &a));
	/* The configuration has each address in its full form. */
	if (fault == ADDRESS_GOOD)
		word = a.device;
	while (i < c->policy.arbiter_count && strcmp(word, c->arbiter[i].name) != 0 &&
	       (word[0] == 0 || (strcmp(word, c->arbiter[i].device) != 0 &&
				 strcmp(word, c->arbiter[i].label) != 0)))
		i++;
	return i;
}

static void conf_remove_arbiter(struct conf *f, const char *name)
{
	const struct arbiter_kind *kind = kind_named(name);

	if (kind != nullptr && kind->has_slots) {
		conf_remove(f, text_make(QARB "%s_key", name));
		conf_remove(f, config_keys[kind->key].name);
	}
	conf_remove(f, text_make(QARB "arbiter_%s", name));
	conf_remove(f, text_make(QARB "arbiter.%s", name));
}

/* Name the arbiter after its host or label. crm accepts only letters, digits and underscores. */
static void conf_add_arbiter(struct conf *f, const struct config *c, const char *word)
{
	const struct arbiter_kind *kind = kind_of_word(word);
	const char *from = kind_key_value(word);
	bool has_scheme = kind->schemes[0] != nullptr && !kind->key_omits_scheme;
	char stem[NAME_SIZE / 2], key[CONFIG_KEY_SIZE];
	const char *name = key + strlen(QARB "arbiter_");

	if (has_scheme || !isalpha((unsigned char)from[0]))
		from = kind->name;
	(void)snprintf(stem, sizeof(stem), "%.*s", (int)strspn(from, LETTERS_AND_DIGITS "_-"),
		       from);
	while (strchr(stem, '-') != nullptr)
		*strchr(stem, '-') = '_';
	(void)snprintf(key, sizeof(key), QARB "arbiter_%s", stem);
	for (uint32_t n = 2; conf_find_arbiter(c, name) < c->policy.arbiter_count ||
			     config_find(&f->items, key) != nullptr;
	     n++)
		(void)snprintf(key, sizeof(key), QARB "arbiter_%s_%u", stem, n);
	conf_set(f, key, word);
}

/* With the model net, a file seems to have a qnetd until it gets its first arbiter. */
static void conf_read_arbiters(const struct conf *f, struct config *c)
{
	config_arbiters(&f->items, c);
	if (config_suits_qdevice(&f->items))
		c->policy.arbiter_count = 0;
}

void conf_set_arbiters(struct conf *f, char *const *arbiters, uint32_t count)
{
	static struct config old, now;
	uint32_t staying = 0;

	if (count > ARBITERS_MAX)
		COMMAND_FAIL(COMMAND_USAGE, "there must be at most %d arbiters", ARBITERS_MAX);
	conf_read_arbiters(f, &old);
	for (uint32_t i = 0; i < count; i++)
		staying |= 1U << conf_find_arbiter(&old, arbiters[i]);
	for (uint32_t i = 0; i < old.policy.arbiter_count; i++)
		if (!(staying & 1U << i))
			conf_remove_arbiter(f, old.arbiter[i].name);
	for (uint32_t i = 0; i < count; i++) {
		const char *word = arbiters[i];

		if (conf_find_arbiter(&old, word) < old.policy.arbiter_count)
			continue;
		if (word[0] == 0 || strpbrk(word, " \t#}") != nullptr)
			COMMAND_FAIL(COMMAND_USAGE,
				     "'%s': an arbiter must be witness:HOST, a bucket, a path or a "
				     "label, without blanks, # or braces",
				     word);
		conf_read_arbiters(f, &now);
		/* Every release knows the keys for a single witness or disk. */
		if (count == 1)
			conf_set(f, config_keys[kind_of_word(word)->key].name,
				 kind_key_value(word));
		else
			conf_add_arbiter(f, &now, word);
	}
}

void conf_name_nodes(struct conf *f)
{
	char *rest = PACEMAKER_ASK(CRM_NODE, "--list") ? local_output : nullptr;

	for (char *line; (line = strsep(&rest, "\n")) != nullptr;) {
		uint32_t id = (uint32_t)strtoul(strsep(&line, " "), nullptr, 10);
		const char *name = strsep(&line, " ");
		const char *key;

		/* Pacemaker also lists nodes that were removed from corosync.conf. */
		if (line == nullptr || strcmp(line, "member") != 0 || !name_is_valid(name))
			continue;
		key = conf_node_key(f, id, "name");
		if (config_find(&f->items, key) == nullptr)
			conf_set(f, key, name);
	}
}
