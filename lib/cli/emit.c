/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/emit.h"

#include <inttypes.h>
#include <string.h>

#include "base/check.h"
#include "cli/text.h"
#include "cli/utf8.h"

/* XML 1.0 allows only three control characters, and neither U+FFFE nor U+FFFF. */
static bool emit_xml_allows(const char *text)
{
	if ((unsigned char)*text < 0x20)
		return strchr("\t\n\r", *text) != nullptr;
	return strncmp(text, "\xef\xbf\xbe", 3) != 0 && strncmp(text, "\xef\xbf\xbf", 3) != 0;
}

static void emit_quoted(const struct emit *e, const char *text)
{
	(void)fputc('"', e->f);
	while (*text != 0) {
		size_t length = utf8_length(text);
		unsigned char c = (unsigned char)*text;

		if (length == 0 || (e->xml && !emit_xml_allows(text)))
			(void)fputs(e->xml ? "&#xfffd;" : "\\ufffd", e->f);
		else if (c < 0x20 || strchr(e->xml ? "&<>\"" : "\x7f", c) != nullptr)
			(void)fprintf(e->f, e->xml ? "&#%u;" : "\\u%04x", c);
		else if (!e->xml && (c == '"' || c == '\\'))
			(void)fprintf(e->f, "\\%c", c);
		else
			(void)fwrite(text, 1, length, e->f);
		text += length != 0 ? length : 1;
	}
	(void)fputc('"', e->f);
}

/* Write the comma, the indentation and the key that precede a JSON value. */
static void emit_json_key(struct emit *e, const char *key)
{
	if (e->depth != 0)
		(void)fputs(e->fresh ? "\n" : ",\n", e->f);
	(void)fprintf(e->f, "%*s", 2 * (int)e->depth, "");
	e->fresh = false;
	if (key != nullptr && e->depth != 0 && !e->list[e->depth - 1]) {
		emit_quoted(e, key);
		(void)fputs(": ", e->f);
	}
}

/* Write the name of a variable, up to the innermost object or list. */
static void emit_env_path(const struct emit *e)
{
	(void)fputs("qarb", e->f);
	for (uint32_t i = 1; i < e->depth; i++) {
		if (e->list[i - 1])
			(void)fprintf(e->f, "_%u", e->items[i - 1] - 1);
		else
			(void)fprintf(e->f, "_%s", e->name[i]);
	}
}

/* A value stays on one line, and nothing in it has a meaning to the shell. */
static void emit_env_value(struct emit *e, const char *key, const char *text, bool quoted)
{
	char *clean = text_make("%s", text);

	CHECK(e->depth != 0);
	for (char *c = clean; *c != 0; c += utf8_length(c))
		if (utf8_length(c) == 0 || (unsigned char)*c < 0x20 || *c == 0x7f)
			*c = '?';
	emit_env_path(e);
	if (e->list[e->depth - 1])
		key = text_make("%u", e->items[e->depth - 1]++);
	(void)fprintf(e->f, "_%s=%s\n", key, quoted ? text_quote(clean, QUOTE_SINGLE) : clean);
}

static void emit_value(struct emit *e, const char *key, const char *text, bool quoted)
{
	if (e->env) {
		emit_env_value(e, key, text, quoted);
		return;
	}
	if (e->xml) {
		CHECK(e->fresh);
		(void)fprintf(e->f, " %s=", key);
	} else {
		emit_json_key(e, key);
	}
	if (quoted || e->xml)
		emit_quoted(e, text);
	else
		(void)fputs(text, e->f);
}

static void emit_open(struct emit *e, const char *name, bool list)
{
	CHECK(e->depth < EMIT_DEPTH_MAX);
	if (e->env) {
		if (e->depth != 0)
			e->items[e->depth - 1]++;
		e->items[e->depth] = 0;
	} else if (e->xml) {
		(void)fprintf(e->f, "%s%*s<%s", e->fresh ? ">\n" : "", 2 * (int)e->depth, "", name);
	} else {
		emit_json_key(e, name);
		(void)fputc(list ? '[' : '{', e->f);
	}
	e->fresh = true;
	e->name[e->depth] = name;
	e->list[e->depth] = list;
	e->depth++;
}

void emit_begin(struct emit *e, enum command_form form, FILE *f, const char *command)
{
	*e = (struct emit){ .f = f, .xml = form == FORM_XML, .env = form == FORM_ENV };
	if (command == nullptr)
		return;
	if (e->xml)
		(void)fputs("<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n", f);
	emit_open(e, "qarb-result", false);
	emit_number(e, "api_version", EMIT_API_VERSION);
	emit_text(e, "command", command);
}

void emit_end(struct emit *e)
{
	while (e->depth != 0)
		emit_close(e);
	if (!e->xml && !e->env)
		(void)fputc('\n', e->f);
}

void emit_object(struct emit *e, const char *name)
{
	emit_open(e, name, false);
}

void emit_list(struct emit *e, const char *name)
{
	emit_open(e, name, true);
}

void emit_close(struct emit *e)
{
	CHECK(e->depth != 0);
	if (e->env && e->list[e->depth - 1]) {
		emit_env_path(e);
		(void)fprintf(e->f, "_count=%u\n", e->items[e->depth - 1]);
	}
	e->depth--;
	if (e->env)
		return;
	if (e->xml && e->fresh)
		(void)fputs("/>\n", e->f);
	else if (e->xml)
		(void)fprintf(e->f, "%*s</%s>\n", 2 * (int)e->depth, "", e->name[e->depth]);
	else if (e->fresh)
		(void)fputc(e->list[e->depth] ? ']' : '}', e->f);
	else
		(void)fprintf(e->f, "\n%*s%c", 2 * (int)e->depth, "",
			      e->list[e->depth] ? ']' : '}');
	e->fresh = false;
}

void emit_text(struct emit *e, const char *key, const char *text)
{
	emit_value(e, key, text, true);
}

void emit_number(struct emit *e, const char *key, uint64_t number)
{
	char text[24];

	(void)snprintf(text, sizeof(text), "%" PRIu64, number);
	emit_value(e, key, text, false);
}

void emit_bool(struct emit *e, const char *key, bool value)
{
	emit_value(e, key, value ? "true" : "false", false);
}

void emit_optional(struct emit *e, const char *key, uint64_t number, bool known)
{
	if (known)
		emit_number(e, key, number);
	else if (!e->xml)
		emit_value(e, key, e->env ? "" : "null", false);
}

void emit_digits(struct emit *e, const char *key, uint64_t id)
{
	char text[24];

	(void)snprintf(text, sizeof(text), "%016" PRIx64, id);
	emit_value(e, key, text, true);
}

void emit_numbers(struct emit *e, const char *key, const uint32_t *number, uint32_t count)
{
	emit_list(e, key);
	for (uint32_t i = 0; i < count; i++)
		emit_number(e, key, number[i]);
	emit_close(e);
}
