/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The keys decide what the result means, because pcs and Proxmox VE write the whole file in their
 * own way. A merge of the lines also brings back comments and order, so it is preferred if it has
 * the same keys.
 */
#include "qarbctl/change/edit/revert.h"

#include <stdlib.h>
#include <string.h>

#include "config/corosync_conf.h"
#include "model/config_key.h"
#include "qarbctl/change/edit/device.h"
#include "qarbctl/change/edit/diff.h"
#include "qarbctl/change/edit/rest_key.h"

#define VERSION "totem.config_version"
#define NODE "nodelist.node."

struct revert {
	struct conf before, after;
	struct conf *result;
};

static bool revert_is_equal(const char *a, const char *b)
{
	if (a == nullptr || b == nullptr)
		return a == b;
	return strcmp(a, b) == 0;
}

/* Nodes are numbered by their place in the file, and others may have been added or removed.
 * returns: the name that a key of the change has in the result; nullptr if its node is gone. */
static const char *revert_present_key(const struct revert *r, const char *key)
{
	const char *word, *id;

	if (strncmp(key, NODE, strlen(NODE)) != 0)
		return key;
	word = strrchr(key, '.') + 1;
	id = config_find(&r->after.items, text_make("%.*snodeid", (int)(word - key), key));
	for (uint32_t i = 0; id != nullptr && i < NODES_MAX; i++)
		if (revert_is_equal(id,
				    config_find(&r->result->items, text_make(NODE "%u.nodeid", i))))
			return text_make(NODE "%u.%s", i, word);
	return nullptr;
}

static void revert_key(struct revert *r, const char *key)
{
	const char *old = config_find(&r->before.items, key);
	const char *new = config_find(&r->after.items, key);
	const char *present;

	if (revert_is_equal(old, new))
		return;
	key = revert_present_key(r, key);
	if (key == nullptr)
		return;
	present = config_find(&r->result->items, key);
	if (revert_is_equal(present, old))
		return;
	if (!revert_is_equal(present, new))
		config_problem(&r->result->notes, "%s stays as it is: it was edited since.", key);
	else if (old != nullptr)
		conf_set(r->result, key, old);
	else
		conf_unset(r->result, key);
}

static void revert_keys(struct revert *r)
{
	for (uint32_t i = 0; i < r->before.items.count; i++)
		revert_key(r, r->before.items.item[i].key);
	for (uint32_t i = 0; i < r->after.items.count; i++)
		if (config_find(&r->before.items, r->after.items.item[i].key) == nullptr)
			revert_key(r, r->after.items.item[i].key);
	for (uint32_t link = 0; link < CONFIG_LINKS_MAX; link++) {
		const char *section = text_make(CONFIG_LINK "%u", link);

		if (conf_has_section(&r->after, section) &&
		    !conf_has_section(&r->before, section) && !conf_has_key_in(r->result, section))
			conf_remove(r->result, section);
	}
}

/* out: items.  returns: the number of lines with a key, or -1 if the syntax is wrong. */
static int revert_scan(const char *text, struct config_items *items)
{
	struct corosync_conf_reader in = corosync_conf_begin(text, strlen(text), items);
	int count = 0;

	while (corosync_conf_next(&in))
		if (in.mark == ':')
			count++;
	return in.rc == RC_OK ? count : -1;
}

static bool revert_means_the_same(const char *text, const char *expected)
{
	static struct config_items found, wanted;

	if (revert_scan(text, &found) != revert_scan(expected, &wanted) ||
	    found.count != wanted.count)
		return false;
	for (uint32_t i = 0; i < wanted.count; i++)
		if (!revert_is_equal(wanted.item[i].value, config_find(&found, wanted.item[i].key)))
			return false;
	return true;
}

/* Change the text, and keep the notes. */
static void revert_take_text(struct conf *f, const char *text)
{
	uint32_t notes = f->notes.count, reasons = f->reasons.count;

	conf_begin(f, text);
	f->notes.count = notes;
	f->reasons.count = reasons;
}

/* The version only rises, so it is no part of the change. */
static void revert_load(struct conf *f, const char *text, const struct conf *present)
{
	const char *version = config_find(&present->items, VERSION);

	conf_begin(f, text);
	if (version != nullptr && config_find(&f->items, VERSION) != nullptr)
		conf_set(f, VERSION, version);
}

void revert_change(struct conf *f, struct past_changes_change change)
{
	static struct revert r;
	char *merged;

	r.result = f;
	revert_load(&r.before, change.before, f);
	revert_load(&r.after, change.after, f);
	if (strcmp(f->text, r.after.text) == 0) {
		revert_take_text(f, r.before.text);
		return;
	}
	merged = diff_merge(r.after.text, f->text, r.before.text);
	revert_keys(&r);
	if (revert_means_the_same(merged, f->text))
		revert_take_text(f, merged);
	free(merged);
}

/* returns: as text_make(), the text without the change, or nullptr if one of its keys was
 * edited. */
static const char *revert_cleanly(const char *text, const char *before, const char *after)
{
	static struct conf f;

	conf_begin(&f, text);
	revert_change(&f, (struct past_changes_change){ .before = before, .after = after });
	if (f.notes.count != 0)
		return nullptr;
	return text_make("%s", revert_means_the_same(f.text, text) ? text : f.text);
}

bool revert_carry_edits(struct past_changes_change *change, const char *present)
{
	const char *old = revert_cleanly(present, change->before, change->after);
	const char *new = revert_cleanly(present, change->after, change->before);

	if (old == nullptr || new == nullptr)
		return false;
	change->before = old;
	change->after = new;
	return strcmp(old, present) == 0 || strcmp(new, present) == 0;
}

/* returns: as text_make(). */
static const char *revert_without_device(const char *text)
{
	static struct conf f;

	conf_begin(&f, text);
	conf_remove(&f, "quorum.device");
	return text_make("%s", f.text);
}

/* Write the votes as pcs does for this node list and this device. */
static void revert_fit_votes(struct conf *f, const struct node_file *file)
{
	const struct nodelist *nodes = &file->cluster.nodes;

	conf_remove(f, "quorum.expected_votes");
	if (file->device == NODE_NO_DEVICE && nodes->count == 2 &&
	    nodes->votes[0] == nodes->votes[1])
		conf_set(f, "quorum.two_node", "1");
	else
		conf_remove(f, "quorum.two_node");
	if (revert_is_equal(config_find(&f->items, DEVICE "net.algorithm"), "lms"))
		conf_fit_votes(f, ALGORITHM_LMS);
}

/* Whether the votes of the file from before the setup are right for the new file. */
static bool revert_votes_fit(const struct node_file *old, const struct node_file *new)
{
	return old->device == new->device && old->cluster.nodes.count == new->cluster.nodes.count &&
	       config_total_votes(&old->cluster) == config_total_votes(&new->cluster);
}

/* The long consensus of fast-patient is good only as long as qarbd can end it.
 * in: before, the file from before the setup, or nullptr. */
static void revert_consensus(struct conf *f, const char *before)
{
	static struct conf old;

	conf_begin(&old, before != nullptr ? before : "");
	if (revert_is_equal(config_find(&f->items, "totem.consensus"),
			    config_find(&old.items, "totem.consensus")))
		return;
	conf_remove(f, "totem.consensus");
	config_problem(
		&f->notes,
		"totem.consensus is removed: without qarbd, each failover would wait for it.");
}

static void revert_device(struct conf *f, struct past_changes_change setup, bool no_device)
{
	static struct node_file old, now;
	bool is_known = setup.before != nullptr, was_patient, rested;

	node_parse(&now, f->text);
	was_patient = now.config.policy.end_consensus;
	rested = now.config.policy.rest_ms != 0;
	conf_remove(f, "quorum.device");
	if (is_known) {
		node_parse(&old, setup.before);
		setup.after = revert_without_device(setup.after);
		if (no_device)
			setup.before = revert_without_device(setup.before);
		revert_change(f, setup);
	} else if (!no_device) {
		config_problem(&f->notes, "this node does not know the file from before 'qarbctl "
					  "setup', so the cluster gets no device.");
	}
	node_parse(&now, f->text);
	if (!is_known || !revert_votes_fit(&old, &now))
		revert_fit_votes(f, &now);
	if (was_patient)
		revert_consensus(f, setup.before);
	if (rested)
		rest_key_fit_totem(f);
}

void revert_setup(struct conf *f, struct past_changes_change setup, bool no_device)
{
	/* qarbd has taken over without a change of the file, so any history is about another one.
	 */
	if (!config_suits_qdevice(&f->items))
		revert_device(f, setup, no_device);
	else if (no_device)
		revert_device(f, (struct past_changes_change){}, true);
	conf_remove(f, DEVICE "qarb");
	f->taken_over = false;
}
