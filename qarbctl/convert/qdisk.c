/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Translates a cluster.conf of cman with a quorum disk as in qdisk(5). */
#include <ctype.h>
#include <libxml/parser.h>
#include <string.h>
#include <strings.h>

#include "base/number.h"
#include "qarbctl/convert/convert.h"
#include "wire/headwire.h"

enum { QDISK_SECONDS_MAX = 3600 };
/* qdiskd's defaults for <quorumd>. */
enum { QDISK_INTERVAL_S = 1, QDISK_TKO = 10, QDISK_TKO_MIN = 3 };

/* Names are compared without regard to case. */
static bool is_named(const xmlNode *n, const char *name)
{
	return n->type == XML_ELEMENT_NODE && strcasecmp((const char *)n->name, name) == 0;
}

/* The first element with this name at or below n. libxml2 limits the depth of a document. */
static xmlNode *xml_find(xmlNode *n, const char *name)
{
	xmlNode *found = is_named(n, name) ? n : nullptr;

	for (n = xmlFirstElementChild(n); n != nullptr && found == nullptr;
	     n = xmlNextElementSibling(n))
		found = xml_find(n, name);
	return found;
}

/* returns: the value as text_make(), or fallback if the attribute is missing. */
static const char *xml_text(xmlNode *n, const char *name, const char *fallback)
{
	for (const xmlAttr *a = n->properties; a != nullptr; a = a->next) {
		const char *text;
		xmlChar *value;

		if (strcasecmp((const char *)a->name, name) != 0)
			continue;
		value = xmlNodeListGetString(n->doc, a->children, 1);
		text = text_make("%s", value != nullptr ? (const char *)value : "");
		xmlFree(value);
		return text;
	}
	return fallback;
}

/* returns: the number, or fallback if there is no valid one. */
static uint32_t xml_number(xmlNode *n, const char *name, uint32_t max, uint32_t fallback)
{
	uint64_t value = 0;

	return number_read(xml_text(n, name, ""), max, &value) ? (uint32_t)value : fallback;
}

/* As xml_number(), where 0 also stands for the default. */
static uint32_t xml_positive(xmlNode *n, const char *name, uint32_t max, uint32_t fallback)
{
	uint32_t value = xml_number(n, name, max, 0);

	return value != 0 ? value : fallback;
}

static uint32_t interval_s_of(xmlNode *q)
{
	return xml_positive(q, "interval", QDISK_SECONDS_MAX, QDISK_INTERVAL_S);
}

static uint32_t tko_of(xmlNode *q)
{
	return max_u32(xml_positive(q, "tko", 1000, QDISK_TKO), QDISK_TKO_MIN);
}

/* Count the nodes and their votes. The token of totem depends on the count. */
static void take_nodes(xmlNode *root, struct convert *c)
{
	uint32_t count = 0;
	uint32_t votes = 0;

	for (xmlNode *n = xmlFirstElementChild(xml_find(root, "clusternodes")); n != nullptr;
	     n = n->next) {
		if (!is_named(n, "clusternode"))
			continue;
		count++;
		votes += xml_number(n, "votes", 1000, 1);
	}
	c->totem.token_ms = config_keys[KEY_token].fallback +
			    (max_u32(count, 2) - 2) * config_keys[KEY_token_coefficient].fallback;
	c->totem.consensus_ms = c->totem.token_ms + c->totem.token_ms / 5;
	if (votes == count)
		return;
	c->votes = votes - 1;
	convert_note("The nodes have unequal votes: give each its quorum_votes in the nodelist.");
}

/* Replace the characters that qarb does not allow in a label. */
static void adapt_label(const char *old, char label[NAME_SIZE])
{
	(void)snprintf(label, NAME_SIZE, "%.*s", NAME_SIZE - 1, old);
	for (char *at = label; *at != 0; at++)
		if (!isalnum((unsigned char)*at) && strchr("._-", *at) == nullptr)
			*at = '-';
	if (!headwire_label_allowed(label))
		(void)snprintf(label, NAME_SIZE, "quorum");
	if (strcmp(old, label) != 0)
		convert_note("The label '%s' becomes %s.", old, label);
}

static void take_disk(xmlNode *root, xmlNode *q, struct convert *c)
{
	const char *device = xml_text(q, "device", "");
	const char *old = xml_text(q, "label", "");
	char label[NAME_SIZE] = "";
	xmlNode *top = xml_find(root, "cluster");

	if (old[0] != 0) {
		adapt_label(old, label);
	} else if (device[0] != '/') {
		(void)snprintf(label, sizeof(label), "%s",
			       top != nullptr ? xml_text(top, "name", "") : "");
		if (!headwire_label_allowed(label))
			(void)snprintf(label, sizeof(label), "quorum");
		convert_note("quorumd names neither a device nor a label, so %s is used.", label);
	}
	conf_set(c->file, QARB "disk", label[0] != 0 ? label : device);
	convert_note("The disk must be initialized again, which destroys what is on it: `qarbctl "
		     "disk init --label %s %s`",
		     label[0] != 0 ? label : "NAME", device[0] == '/' ? device : "DEVICE");
}

/* The last releases of qdiskd derive a heuristic's defaults from the time that a run may take.
 * Earlier ones had no such limit, an interval of 2 s and a tko of 1. */
static void take_heuristic(xmlNode *n, uint32_t limit_s, struct convert *c)
{
	static const uint32_t steps_s[] = { 4, 22, 39, 50 };
	struct check_config *k = convert_shell_check(c, xml_text(n, "program", ""));
	uint32_t interval_s = 1;
	uint32_t run_ms;

	if (k == nullptr)
		return;
	for (size_t i = 0; i < ARRAY_SIZE(steps_s); i++)
		interval_s += limit_s > steps_s[i];
	k->score = xml_positive(n, "score", 1000000, 1);
	k->interval_ms = 1000 * xml_positive(n, "interval", QDISK_SECONDS_MAX, interval_s);
	k->tko = xml_positive(n, "tko", 1000, min_u32(limit_s / interval_s, 1000));
	run_ms = convert_run_ms(k);
	if (run_ms >= k->interval_ms) {
		k->interval_ms = run_ms + 1000;
		convert_note(
			"heuristic %s: a run takes up to %u ms, so the interval is longer now.",
			k->name, run_ms);
	} else if (run_ms == 0 && k->interval_ms / 1000 < limit_s) {
		convert_note("heuristic %s: qdiskd let it run for at least %u s. Now it fails "
			     "after %u s. If it can take longer, raise interval_ms and timeout_ms.",
			     k->name, limit_s, k->interval_ms / 1000);
	}
	k->timeout_ms = k->interval_ms;
}

static void take_heuristics(xmlNode *q, struct convert *c)
{
	struct heuristics *h = &c->heuristics;
	uint32_t sum = 0;

	for (xmlNode *n = q->children; n != nullptr; n = n->next)
		if (is_named(n, "heuristic"))
			take_heuristic(n, interval_s_of(q) * (tko_of(q) - 1), c);
	for (uint32_t i = 0; i < h->count; i++)
		sum += h->check[i].score;
	h->min_score = xml_number(q, "min_score", UINT32_MAX, 0);
	if (h->min_score <= sum || h->count == 0)
		return;
	convert_note(
		"min_score=%u was above the sum of all scores, so no node was ever fit: left out.",
		h->min_score);
	h->min_score = 0;
}

/* Notes for the options of qdiskd that have no direct equivalent in qarb. */
static const struct {
	const char *name;
	const char *unless; /* no note for this value */
	const char *note;
} qdisk_notes[] = {
	{ "stop_cman", "0",
	  "a node without its disk joins the cluster, but does not get the vote of the device. To "
	  "keep it from joining, run `systemctl edit corosync` and set ConditionPathExists= in "
	  "[Unit] to the path of the disk." },
	{ "paranoid", "0",
	  "`watchdog: /dev/watchdog` resets a node whose disks do not answer in time. Use it with "
	  "three disks: with one, its outage resets every node." },
	{ "io_timeout", "0", "like paranoid: see watchdog in qarb.conf(5)." },
	{ "master_wins", nullptr,
	  "not needed: tie_breaker, and the weight of what runs on a node, decide between equal "
	  "halves." },
	{ "max_error_cycles", "0", "not needed: a disk that fails is tried again forever." },
	{ "status_file", nullptr,
	  "use `qarbctl status` instead. Programs can add --output-as=json." },
	{ "log_level", nullptr, "qarbd uses the usual levels of syslog." },
	{ "log_facility", nullptr, "qarbd logs to the facility daemon." },
	{ "tko_up", nullptr, "follows from dead_ms." },
	{ "upgrade_wait", nullptr, "follows from dead_ms." },
	{ "master_wait", nullptr, "follows from dead_ms." },
	{ "use_uptime", nullptr, "not needed: qarb always uses a monotonic clock." },
	{ "cman_label", nullptr, "not needed: votequorum calls the device Qdevice." },
};

/* qdiskd rebooted a node that lost its score. With qarb, the fit nodes evict that node. */
static void take_reboots(xmlNode *q, struct convert *c)
{
	bool kills = xml_number(q, "allow_kill", 1, 1) != 0;
	bool reboots = xml_number(q, "reboot", 1, 1) != 0;

	if (!kills)
		conf_set(c->file, QARB "evict", "off");
	if (c->heuristics.count == 0 || !reboots)
		return;
	if (kills) {
		conf_set(c->file, QARB "evict_on_score", "on");
		convert_note("reboot: qdiskd rebooted a node whose score was too low. With qarb, "
			     "the fit nodes fence such a node (evict_on_score). If no node is fit, "
			     "none is fenced. Fencing must be configured in Pacemaker.");
	} else {
		convert_note(
			"reboot: qdiskd rebooted a node whose score was too low. `on_loss: reboot` "
			"does the same, but also when the disk is lost: use it with three disks.");
	}
}

static void take_schedule(xmlNode *q, struct convert *c)
{
	const char *scheduler = xml_text(q, "scheduler", "");
	uint32_t priority = xml_number(q, "priority", 99, 0);

	if (strcasecmp(scheduler, "fifo") == 0)
		conf_set(c->file, QARB "scheduler", "fifo");
	else if (strcasecmp(scheduler, "other") == 0)
		convert_note("scheduler=other: left out: on a busy machine it costs the vote.");
	if (priority > 1)
		conf_set_number(c->file, QARB "priority", priority);
}

static void take_times(xmlNode *root, xmlNode *q)
{
	xmlNode *totem = xml_find(root, "totem");

	for (const xmlAttr *a = totem != nullptr ? totem->properties : nullptr; a != nullptr;
	     a = a->next)
		convert_note("totem %s=%s: left out: %s.", (const char *)a->name,
			     xml_text(totem, (const char *)a->name, ""),
			     strcasecmp((const char *)a->name, "token") == 0
				     ? "qdiskd needed a long token, and qarb does not. "
				       "Keep it only for storage or nodes that pause"
				     : "see corosync.conf(5)");
	convert_note("With interval=%u and tko=%u a node was dead after %u s. The times below suit "
		     "totem's default token. If the storage needs longer to recover from a failed "
		     "path, raise totem.token and take the times of `qarbctl timing --suggest`.",
		     interval_s_of(q), tko_of(q), interval_s_of(q) * tko_of(q));
}

static void take_rest(xmlNode *q, struct convert *c)
{
	const char *value = xml_text(q, "votes", nullptr);

	take_reboots(q, c);
	take_schedule(q, c);
	if (value != nullptr)
		convert_note("votes=%s: left out: %s.", value,
			     c->votes != 0 ? "they follow from the votes of the nodes"
					   : "corosync derives them");
	for (size_t i = 0; i < ARRAY_SIZE(qdisk_notes); i++)
		if ((value = xml_text(q, qdisk_notes[i].name, nullptr)) != nullptr &&
		    (qdisk_notes[i].unless == nullptr || strcmp(value, qdisk_notes[i].unless) != 0))
			convert_note("%s=%s: %s", qdisk_notes[i].name, value, qdisk_notes[i].note);
}

void convert_qdisk(const char *path, const char *text, size_t size, struct convert *c)
{
	xmlDoc *doc = xmlReadMemory(text, (int)size, nullptr, nullptr,
				    XML_PARSE_NONET | XML_PARSE_NOERROR | XML_PARSE_NOWARNING);
	const xmlError *why = xmlGetLastError();
	xmlNode *root = doc != nullptr ? xmlDocGetRootElement(doc) : nullptr;
	xmlNode *q = root != nullptr ? xml_find(root, "quorumd") : nullptr;

	if (root == nullptr)
		COMMAND_FAIL(COMMAND_FAILED, "%s: line %d: invalid XML: %.*s", path,
			     why != nullptr ? why->line : 0,
			     why != nullptr ? (int)strcspn(why->message, "\n") : 0,
			     why != nullptr ? why->message : "");
	if (q == nullptr) {
		xmlFreeDoc(doc);
		COMMAND_FAIL(COMMAND_FAILED,
			     "%s: there is no <quorumd>: this cluster had no quorum disk", path);
	}
	take_nodes(root, c);
	take_disk(root, q, c);
	take_heuristics(q, c);
	take_times(root, q);
	take_rest(q, c);
	xmlFreeDoc(doc);
}
