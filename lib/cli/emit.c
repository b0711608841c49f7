/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/emit.h"

#include <inttypes.h>

#include "base/check.h"
#include "cli/utf8.h"

/* Characters that XML 1.0 does not allow become U+FFFD, like invalid UTF-8. */
static void emit_xml_text(FILE *f, const char *text)
{
	while (*text != 0) {
		size_t length = utf8_length(text);
		unsigned char c = (unsigned char)*text;

		if (length == 0 || (c < 0x20 && c != '\t' && c != '\n' && c != '\r')) {
			(void)fputs("&#xfffd;", f);
			length = 1;
		} else if (c < 0x20 || c == '&' || c == '<' || c == '>' || c == '"') {
			(void)fprintf(f, "&#%u;", c);
		} else if (length == 3 && c == 0xef && (unsigned char)text[1] == 0xbf &&
			   (unsigned char)text[2] >= 0xbe) {
			(void)fputs("&#xfffd;", f); /* U+FFFE, U+FFFF */
		} else {
			(void)fwrite(text, 1, length, f);
		}
		text += length;
	}
}

static void emit_json_text(FILE *f, const char *text)
{
	(void)fputc('"', f);
	while (*text != 0) {
		size_t length = utf8_length(text);
		unsigned char c = (unsigned char)*text;

		if (length == 0) {
			(void)fputs("\\ufffd", f);
			length = 1;
		} else if (c == '"' || c == '\\') {
			(void)fprintf(f, "\\%c", c);
		} else if (c < 0x20 || c == 0x7f) {
			(void)fprintf(f, "\\u%04x", c);
		} else {
			(void)fwrite(text, 1, length, f);
		}
		text += length;
	}
	(void)fputc('"', f);
}

/* Write the comma, the indentation and the key that precede a JSON value. */
static void emit_json_key(struct emit *e, const char *key)
{
	if (e->depth != 0)
		(void)fputs(e->fresh ? "\n" : ",\n", e->f);
	(void)fprintf(e->f, "%*s", 2 * (int)e->depth, "");
	e->fresh = false;
	if (key != NULL && e->depth != 0 && !e->list[e->depth - 1]) {
		emit_json_text(e->f, key);
		(void)fputs(": ", e->f);
	}
}

static void emit_value(struct emit *e, const char *key, const char *text, bool quoted)
{
	if (e->xml) {
		CHECK(e->fresh);
		(void)fprintf(e->f, " %s=\"", key);
		emit_xml_text(e->f, text);
		(void)fputc('"', e->f);
		return;
	}
	emit_json_key(e, key);
	if (quoted)
		emit_json_text(e->f, text);
	else
		(void)fputs(text, e->f);
}

static void emit_open(struct emit *e, const char *name, bool list)
{
	CHECK(e->depth < EMIT_DEPTH_MAX);
	if (e->xml) {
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
	*e = (struct emit){ .f = f, .xml = form == FORM_XML };
	if (command == NULL)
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
	if (!e->xml)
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
	e->depth--;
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
		emit_value(e, key, "null", false);
}

void emit_hex(struct emit *e, const char *key, uint64_t id)
{
	char text[24];

	(void)snprintf(text, sizeof(text), "0x%" PRIx64, id);
	emit_value(e, key, text, true);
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
		emit_number(e, NULL, number[i]);
	emit_close(e);
}

void emit_node_id(struct emit *e, uint32_t node_id)
{
	if (e->xml)
		emit_open(e, "node", false);
	emit_number(e, "node_id", node_id);
	if (e->xml)
		emit_close(e);
}
