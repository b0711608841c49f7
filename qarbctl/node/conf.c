/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Sets and removes lines. device.c knows what the keys mean. */
#include "qarbctl/node/conf.h"

#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "config/corosync_conf.h"
#include "model/config_key.h"
#include "qarbctl/shared/ctl.h"

/* Where a key is or goes, and how the lines there look. */
struct conf_place {
	const char *at;
	size_t known;	  /* how much of the key the sections around that place give */
	const char *line; /* the key's own line, else that of a sibling or of its section */
	bool deeper;	  /* the line is that of the section */
	const char *step; /* a line that is indented once */
};

/* Make a new text of three parts. in: length, of the first one. */
static void conf_join(struct conf *f, size_t length, const char *middle, const char *end)
{
	char *old = f->text;

	if (asprintf(&f->text, "%.*s%s%s", (int)length, length != 0 ? old : "", middle, end) < 0)
		COMMAND_FAIL(COMMAND_FAILED, "out of memory");
	free(old);
	ctl_scan("the new corosync.conf", f->text, strlen(f->text), &f->items);
}

void conf_load(struct conf *f, const char *path)
{
	conf_begin(f, ctl_read(path, &f->items));
}

void conf_begin(struct conf *f, const char *text)
{
	conf_join(f, 0, text, "");
	f->notes.count = f->reasons.count = 0;
}

void conf_remove(struct conf *f, const char *path)
{
	struct corosync_conf_reader in = corosync_conf_begin(f->text, strlen(f->text), &f->items);
	size_t length = strlen(path), size = 0;

	while (corosync_conf_next(&in)) {
		if (strncmp(in.path, path, length) == 0 && strchr(".", in.path[length]) != nullptr)
			continue;
		memmove(f->text + size, in.line, in.length);
		size += in.length;
	}
	conf_join(f, size, "", "");
}

/* Of two lines with the key, corosync takes the last. A new key follows the last key of its
 * section, and a new section goes to the end of the section around it. */
static struct conf_place conf_find_place(struct conf *f, const char *key)
{
	struct corosync_conf_reader in = corosync_conf_begin(f->text, strlen(f->text), &f->items);
	struct conf_place p = { .at = in.end, .line = "" };

	while (corosync_conf_next(&in)) {
		size_t known = strlen(strcmp(in.path, key) == 0 || in.mark == '}' ? in.path
										  : in.prefix);

		if (in.mark == ':' && in.depth == 1 &&
		    (p.step == nullptr || strncmp(in.path, key, known) == 0))
			p.step = in.line;
		if (in.mark == 0 || known == 0 || known < p.known ||
		    strncmp(in.path, key, known) != 0)
			continue;
		if (in.mark != '}')
			p = (struct conf_place){ in.line + in.length, known, in.line,
						 in.mark == '{', p.step };
		else if (strchr(key + known, '.') != nullptr)
			p.at = in.line;
	}
	p.step = p.step != nullptr ? p.step : "  ";
	return p;
}

static const char *conf_line_end(const struct conf *f)
{
	return strstr(f->text, "\r\n") != nullptr ? "\r\n" : "\n";
}

/* returns: the lines of a new section. That of a link must have its number. */
static const char *conf_section_body(const struct conf_place *p, const char *key,
				     const char *indent, const char *eol)
{
	if (p->known != strlen("totem.") || strncmp(key, CONFIG_LINK, strlen(CONFIG_LINK)) != 0)
		return "";
	return text_make("%s%.*slinknumber: %lu%s", indent, (int)strspn(p->step, " \t"), p->step,
			 strtoul(key + strlen(CONFIG_LINK), nullptr, 10), eol);
}

/* Add the outermost section that the key lacks, or else the key without a value. */
static void conf_insert(struct conf *f, const struct conf_place *p, const char *key)
{
	const char *eol = conf_line_end(f), *word = key + p->known;
	const char *lead = p->at != f->text && p->at[-1] != '\n' ? eol : "";
	const char *indent = text_make("%.*s%.*s", (int)strspn(p->line, " \t"), p->line,
				       p->deeper ? (int)strspn(p->step, " \t") : 0, p->step);
	const char *body = conf_section_body(p, key, indent, eol);
	const char *rest = strchr(word, '.') == nullptr ? ": "
							: text_make(" {%s%s%s}", eol, body, indent);
	const char *lines = text_make("%s%s%.*s%s%s", lead, indent, (int)strcspn(word, "."), word,
				      rest, eol);

	conf_join(f, (size_t)(p->at - f->text), lines, p->at);
}

void conf_set(struct conf *f, const char *key, const char *value)
{
	struct conf_place p;
	const char *old;

	if (strpbrk(value, "{\r\n") != nullptr)
		COMMAND_FAIL(COMMAND_FAILED, "%s: the value must not contain '{' or a line end",
			     key);
	for (p = conf_find_place(f, key); key[p.known] != 0; p = conf_find_place(f, key))
		conf_insert(f, &p, key);
	old = strchr(p.line, ':') + 1;
	old += strspn(old, " \t");
	conf_join(f, (size_t)(old - f->text), value, old + strlen(config_find(&f->items, key)));
}

void conf_set_number(struct conf *f, const char *key, uint32_t value)
{
	conf_set(f, key, text_make("%u", value));
}

static const char *conf_indent_of(const char *line)
{
	return text_make("%.*s", (int)strspn(line, " \t"), line);
}

void conf_add_node(struct conf *f, uint32_t node_id)
{
	static const char node[] = "nodelist.node.";
	struct corosync_conf_reader in = corosync_conf_begin(f->text, strlen(f->text), &f->items);
	const char *eol = conf_line_end(f), *outer = "", *inner = "", *at = f->text;

	while (corosync_conf_next(&in)) {
		if (strncmp(in.path, node, strlen(node)) != 0)
			continue;
		if (in.mark == ':')
			inner = conf_indent_of(in.line);
		if (in.mark == '}') {
			outer = conf_indent_of(in.line);
			at = in.line + in.length;
		}
	}
	conf_join(f, (size_t)(at - f->text),
		  text_make("%snode {%s%snodeid: %u%s%s}%s", outer, eol, inner, node_id, eol, outer,
			    eol),
		  at);
}

bool conf_has(const struct conf *f, const char *key, const char *value)
{
	const char *text = config_find(&f->items, key);

	return text != nullptr && strcasecmp(text, value) == 0;
}

bool conf_has_section(const struct conf *f, const char *section)
{
	static struct config_items items;
	struct corosync_conf_reader in = corosync_conf_begin(f->text, strlen(f->text), &items);
	size_t length = strlen(section);

	while (corosync_conf_next(&in))
		if (strncmp(in.path, section, length) == 0 &&
		    strchr(".", in.path[length]) != nullptr)
			return true;
	return false;
}

bool conf_has_slots(const struct conf *f)
{
	if (config_model_is_net(&f->items))
		return !config_suits_qdevice(&f->items);
	return conf_has(f, DEVICE "model", "qarb");
}

bool conf_has_key_in(const struct conf *f, const char *section)
{
	size_t length = strlen(section);

	for (uint32_t i = 0; i < f->items.count; i++)
		if (strncmp(f->items.item[i].key, section, length) == 0 &&
		    f->items.item[i].key[length] == '.')
			return true;
	return false;
}

void conf_unset(struct conf *f, const char *path)
{
	char *section = text_make("%s", path);

	conf_remove(f, path);
	while (strncmp(section, QARB, strlen(QARB)) == 0 &&
	       strchr(section + strlen(QARB), '.') != nullptr) {
		*strrchr(section, '.') = 0;
		if (!conf_has_key_in(f, section))
			conf_remove(f, section);
	}
}

void conf_set_times(struct conf *f, const struct policy *p)
{
	const char *dead = config_find(&f->items, QARB "dead_ms");

	/* The longest interval, which a far bucket gets, suits only its own dead_ms. */
	if (dead != nullptr &&
	    conf_has(f, QARB "interval_ms", text_make("%lu", strtoul(dead, nullptr, 10) / 6)))
		conf_remove(f, QARB "interval_ms");
	conf_set_number(f, DEVICE "timeout", p->timeout_ms);
	conf_set_number(f, DEVICE "sync_timeout", p->sync_timeout_ms);
	conf_set_number(f, QARB "dead_ms", p->dead_ms);
}

static const char *conf_node_section(const struct conf *f, uint32_t node_id)
{
	const char *id = text_make("%u", node_id);

	for (uint32_t i = 0; i < NODES_MAX; i++)
		if (conf_has(f, text_make("nodelist.node.%u.nodeid", i), id))
			return text_make("nodelist.node.%u", i);
	COMMAND_FAIL(COMMAND_FAILED, "corosync.conf has no node with nodeid %s", id);
}

const char *conf_node_key(const struct conf *f, uint32_t node_id, const char *word)
{
	return text_make("%s.%s", conf_node_section(f, node_id), word);
}

void conf_remove_node(struct conf *f, uint32_t node_id)
{
	conf_remove(f, conf_node_section(f, node_id));
}
