/* SPDX-License-Identifier: GPL-2.0-or-later */
/* `corosync -t` judges a file alone. A reload also compares its links with those that run. */
#include "qarbctl/change/preflight/unloaded_edits.h"

#include <fnmatch.h>
#include <netdb.h>
#include <stdlib.h>
#include <string.h>

#include "qarbctl/change/preflight/conf_view.h"
#include "qarbctl/change/preflight/live_settings.h"
#include "qarbctl/change/steps/transport.h"

#define PENDING_REMEDY "first take that edit back, or restart corosync on all nodes"

enum { PENDING_LINKS = 8 };

struct pending {
	struct config_items running, before, after;
};

/* returns: the keys until the next call, or nullptr if corosync does not answer. */
static const struct pending *unloaded_edits_load(const struct job *job)
{
	static struct pending p;

	if (!conf_view_ask(&p.running))
		return nullptr;
	conf_view_parse(job->before.text, &p.before);
	conf_view_parse(job->after.text, &p.after);
	return &p;
}

static const char *unloaded_edits_value(const struct config_items *items, const char *key)
{
	const char *value = config_find(items, key);

	return value != nullptr ? value : "";
}

static bool unloaded_edits_differs(const struct config_items *a, const struct config_items *b,
				   const char *key)
{
	return strcmp(unloaded_edits_value(a, key), unloaded_edits_value(b, key)) != 0;
}

static const char *unloaded_edits_node_id(const struct config_items *items, uint32_t place)
{
	return config_find(items, text_make("nodelist.node.%u.nodeid", place));
}

/* returns: the address or host name of a node on a link, or nullptr. */
static const char *unloaded_edits_host(const struct config_items *items, uint32_t id, uint32_t link)
{
	const char *found;

	for (uint32_t n = 0; (found = unloaded_edits_node_id(items, n)) != nullptr; n++)
		if (strtoul(found, nullptr, 10) == id)
			return config_find(items,
					   text_make("nodelist.node.%u.ring%u_addr", n, link));
	return nullptr;
}

static bool share_address(const struct addrinfo *one, const struct addrinfo *other)
{
	for (const struct addrinfo *a = one; a != nullptr; a = a->ai_next)
		for (const struct addrinfo *b = other; b != nullptr; b = b->ai_next)
			if (a->ai_addrlen == b->ai_addrlen &&
			    memcmp(a->ai_addr, b->ai_addr, a->ai_addrlen) == 0)
				return true;
	return false;
}

/* A name that cannot be resolved proves nothing. */
static bool is_other_host(const char *one, const char *other)
{
	const struct addrinfo hints = { .ai_socktype = SOCK_DGRAM };
	struct addrinfo *a, *b;
	bool differs = false;

	if (strcmp(one, other) == 0 || getaddrinfo(one, nullptr, &hints, &a) != 0)
		return false;
	if (getaddrinfo(other, nullptr, &hints, &b) == 0) {
		differs = !share_address(a, b);
		freeaddrinfo(b);
	}
	freeaddrinfo(a);
	return differs;
}

/* A name may have got another address since corosync has resolved it. corosync-cfgtool reports
 * only the first link reliably, because it assumes one address family for all. */
static const char *address_in_use(const char *host, uint32_t id, uint32_t link)
{
	bool is_name = strchr(host, ':') == nullptr && host[strspn(host, "0123456789.")] != 0;

	if (link != 0 || !is_name || !LOCAL_ASK("corosync-cfgtool", "-a", text_make("%u", id)))
		return host;
	return text_make("%.*s", (int)strcspn(local_output, " "), local_output);
}

static bool uses_sctp(const struct config_items *items, uint32_t link)
{
	const char *key = text_make(CONFIG_LINK "%u.knet_transport", link);

	return strcmp(unloaded_edits_value(items, key), "sctp") == 0;
}

static void require_links(const struct pending *p, uint32_t id)
{
	bool has_link = false, keeps_link = false;

	for (uint32_t link = 0; link < PENDING_LINKS; link++) {
		const char *old = unloaded_edits_host(&p->running, id, link);
		const char *new = unloaded_edits_host(&p->after, id, link);

		if (old != nullptr)
			has_link = true;
		if (old == nullptr || new == nullptr)
			continue;
		keeps_link = true;
		old = address_in_use(old, id, link);
		if (is_other_host(old, new))
			COMMAND_FAIL(COMMAND_FAILED,
				     "ring%u_addr of node %u is %s, but corosync uses %s, and "
				     "would reject a reload: " PENDING_REMEDY,
				     link, id, new, old);
		if (uses_sctp(&p->running, link) != uses_sctp(&p->after, link))
			COMMAND_FAIL(COMMAND_FAILED,
				     "knet_transport of link %u was edited, so corosync would "
				     "reject a reload: " PENDING_REMEDY,
				     link);
	}
	if (has_link && !keeps_link && transport_is_member(&(struct change_node){ .id = id }))
		COMMAND_FAIL(COMMAND_UNSAFE,
			     "a reload would cut node %u off, because corosync.conf no longer has "
			     "any of its links: " PENDING_REMEDY,
			     id);
}

void unloaded_edits_require_reload(const struct job *job)
{
	const struct pending *p;
	const char *id;

	if (job_keeps_file(job))
		return;
	p = unloaded_edits_load(job);
	if (p == nullptr)
		COMMAND_FAIL(COMMAND_FAILED, "corosync-cmapctl does not show what corosync runs "
					     "with: see 'systemctl status corosync'");
	for (uint32_t n = 0; (id = unloaded_edits_node_id(&p->running, n)) != nullptr; n++)
		require_links(p, (uint32_t)strtoul(id, nullptr, 10));
}

/* qarbd writes votequorum's times, and clears two_node. */
static bool is_set_by_qarbd(const struct job *job, const char *key)
{
	if (job->before.device == NODE_NO_DEVICE)
		return false;
	return strcmp(key, DEVICE "timeout") == 0 || strcmp(key, DEVICE "sync_timeout") == 0 ||
	       strcmp(key, "quorum.two_node") == 0;
}

/* returns: until the next call, the keys in which corosync differs from the old file. */
static const struct config_items *find_keys(const struct job *job, const struct pending *p)
{
	static struct config_items keys;
	const struct config_items *sides[] = { &p->before, &p->running };

	keys.count = 0;
	for (size_t side = 0; side < ARRAY_SIZE(sides); side++) {
		for (uint32_t i = 0; i < sides[side]->count; i++) {
			const char *key = sides[side]->item[i].key;

			if (unloaded_edits_differs(&p->before, &p->running, key) &&
			    !is_set_by_qarbd(job, key))
				config_add(&keys, key, "");
		}
	}
	return &keys;
}

/* qarbd reads its settings from corosync, but the rehearsal has tried those of the file. */
static void refuse_device_keys(const struct config_items *keys)
{
	for (uint32_t i = 0; i < keys->count; i++)
		if (strncmp(keys->item[i].key, DEVICE, strlen(DEVICE)) == 0)
			COMMAND_FAIL(COMMAND_FAILED,
				     "qarbd would not get the edit of %s: first run "
				     "'corosync-cfgtool -R'",
				     keys->item[i].key);
}

/* The values are not shown, because totem.key is a secret. */
void unloaded_edits_rehearse(const struct job *job)
{
	const struct pending *p = unloaded_edits_load(job);
	const struct config_items *keys = p != nullptr ? find_keys(job, p) : nullptr;

	if (keys == nullptr || keys->count == 0)
		return;
	if (job_keeps_file(job) && job->before.device == NODE_QDEVICE)
		refuse_device_keys(keys);
	(void)fputs(SURVEY_NOTE "corosync has not loaded these keys as the file has them: ",
		    stderr);
	for (uint32_t i = 0; i < keys->count; i++)
		(void)fprintf(stderr, "%s%s", i > 0 ? ", " : "", keys->item[i].key);
	if (job_keeps_file(job))
		(void)fputs(". This change does not reload them.\n", stderr);
	else
		(void)fputs(". The reload applies those that need no restart.\n", stderr);
}

/* returns: the type in cmap of a key that the move to qarb removes, or else nullptr. */
static const char *type_of(const char *key)
{
	if (fnmatch(DEVICE "net.*", key, 0) == 0 || fnmatch(DEVICE "heuristics.*", key, 0) == 0)
		return "str";
	if (strcmp(key, DEVICE "votes") == 0 || strcmp(key, "quorum.expected_votes") == 0)
		return "u32";
	return strcmp(key, "quorum.two_node") == 0 ? "u8" : nullptr;
}

/* corosync deletes the keys that a file lacks even if it then rejects the file. */
bool unloaded_edits_restore(const struct job *job)
{
	static struct config_items deleted;
	const struct pending *p = unloaded_edits_load(job);
	const struct config_items *keys;

	if (p == nullptr)
		return false;
	keys = find_keys(job, p);
	deleted.count = 0;
	for (uint32_t i = 0; i < keys->count; i++) {
		const char *key = keys->item[i].key;

		if (!unloaded_edits_differs(&p->before, &p->after, key))
			continue;
		if (config_find(&p->running, key) != nullptr || type_of(key) == nullptr)
			return false;
		config_add(&deleted, key, unloaded_edits_value(&p->before, key));
	}
	for (const struct config_item *d = deleted.item; d < deleted.item + deleted.count; d++)
		if (!LOCAL_RUN("corosync-cmapctl", "-s", d->key, type_of(d->key), d->value))
			return false;
	return true;
}
