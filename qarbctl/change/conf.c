/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Sets and removes lines. conf_qarb.c knows what the keys mean. */
#include "qarbctl/change/conf.h"

#include <stdlib.h>
#include <string.h>

#include "config/confile.h"
#include "qarbctl/shared/ctl.h"

/* An edit reads the lines of the old text, and writes the new text to a stream. */
struct conf_edit {
	struct confile in;
	FILE *out;
	char *text;
	size_t size;
};

/* Where a new key goes, and how the lines there look. */
struct conf_place {
	const char *at;
	size_t known;	    /* how much of the key the sections around that place give */
	const char *indent; /* a line with the indentation of the key's section, or of a sibling */
	bool deeper;	    /* the line is that of the section */
	const char *step;   /* a line that is indented once */
};

/* in: text, allocated, with room for a NUL; what, for the message. */
static void conf_adopt(struct conf *f, char *text, size_t size, const char *what)
{
	char error[CONFIG_LINE_SIZE];

	if (text == NULL)
		COMMAND_FAIL(COMMAND_FAILED, "out of memory");
	text[size] = 0;
	free(f->text);
	f->text = text;
	if (confile_parse(text, size, &f->items, error, sizeof(error)) != RC_OK)
		COMMAND_FAIL(COMMAND_FAILED, "%s: %s", what, error);
}

void conf_load(struct conf *f, const char *path)
{
	char error[CONFIG_LINE_SIZE];
	size_t size = 0;
	char *text;

	path = path != NULL ? path : CTL_CONFIG;
	ctl_require_file(confile_load(path, &text, &size, error, sizeof(error)), error);
	conf_adopt(f, text, size, path);
	f->notes.count = 0;
}

void conf_begin(struct conf *f, const char *text)
{
	conf_adopt(f, strdup(text), strlen(text), "corosync.conf");
	f->notes.count = 0;
}

static void conf_open(const struct conf *f, struct conf_edit *e)
{
	/* The caller's key and value may point into f->items. */
	static struct config_items items;
	static char error[CONFIG_LINE_SIZE];

	e->in = confile_begin(f->text, strlen(f->text), &items, error, sizeof(error));
	e->out = open_memstream(&e->text, &e->size);
	if (e->out == NULL)
		COMMAND_FAIL(COMMAND_FAILED, "out of memory");
}

static void conf_close(struct conf *f, struct conf_edit *e)
{
	bool complete = fclose(e->out) == 0;

	conf_adopt(f, complete ? e->text : NULL, e->size, "the new corosync.conf");
}

void conf_remove(struct conf *f, const char *path)
{
	size_t length = strlen(path);
	struct conf_edit e;

	conf_open(f, &e);
	while (confile_next(&e.in))
		if (strncmp(e.in.path, path, length) != 0 || strchr(".", e.in.path[length]) == NULL)
			(void)fwrite(e.in.line, 1, e.in.length, e.out);
	conf_close(f, &e);
}

static int conf_blanks(const char *text)
{
	return (int)strspn(text, " \t");
}

/* Change every line with the key: of two such lines corosync takes the last, and crm the first. */
static void conf_replace(struct conf_edit *e, const char *key, const char *value)
{
	while (confile_next(&e->in)) {
		const char *line = e->in.line, *end = line + e->in.length;

		if (e->in.mark == ':' && strcmp(e->in.path, key) == 0) {
			const char *old = strchr(line, ':') + 1;

			old += conf_blanks(old);
			(void)fprintf(e->out, "%.*s%s", (int)(old - line), line, value);
			for (line = end; line > old && strchr(" \t\r\n", line[-1]) != NULL;)
				line--;
		}
		(void)fwrite(line, 1, (size_t)(end - line), e->out);
	}
}

/* Find the innermost section of the key that exists. A key follows the last key of that section.
 * A new section goes to its end. */
static struct conf_place conf_find_place(struct confile *in, const char *key)
{
	struct conf_place p = { .at = in->end, .indent = "" };

	while (confile_next(in)) {
		size_t known = strlen(in->mark == '}' ? in->path : in->prefix);

		if (p.step == NULL && in->mark == ':' && in->depth == 1)
			p.step = in->line;
		if (in->mark == 0 || known == 0 || known < p.known ||
		    strncmp(in->path, key, known) != 0)
			continue;
		if (in->mark != '}')
			p = (struct conf_place){ in->line + in->length, known, in->line,
						 in->mark == '{', p.step };
		else if (strchr(key + known, '.') != NULL)
			p.at = in->line;
	}
	p.step = p.step != NULL ? p.step : "  ";
	return p;
}

static void conf_indent(FILE *out, const struct conf_place *p, uint32_t depth)
{
	(void)fprintf(out, "%.*s", conf_blanks(p->indent), p->indent);
	for (uint32_t i = 0; i < depth + p->deeper; i++)
		(void)fprintf(out, "%.*s", conf_blanks(p->step), p->step);
}

static void conf_insert(struct conf_edit *e, const char *key, const char *value)
{
	const char *text = e->in.line, *eol = strstr(text, "\r\n") != NULL ? "\r\n" : "\n";
	struct conf_place p = conf_find_place(&e->in, key);
	uint32_t depth = 0;

	(void)fprintf(e->out, "%.*s%s", (int)(p.at - text), text,
		      p.at != text && p.at[-1] != '\n' ? eol : "");
	for (key += p.known; strchr(key, '.') != NULL; key = strchr(key, '.') + 1) {
		conf_indent(e->out, &p, depth++);
		(void)fprintf(e->out, "%.*s {%s", (int)strcspn(key, "."), key, eol);
	}
	conf_indent(e->out, &p, depth);
	(void)fprintf(e->out, "%s: %s%s", key, value, eol);
	while (depth != 0) {
		conf_indent(e->out, &p, --depth);
		(void)fprintf(e->out, "}%s", eol);
	}
	(void)fputs(p.at, e->out);
}

void conf_set(struct conf *f, const char *key, const char *value)
{
	struct conf_edit e;

	if (strpbrk(value, "{\r\n") != NULL)
		COMMAND_FAIL(COMMAND_FAILED, "%s: the value must not contain '{' or a line end",
			     key);
	conf_open(f, &e);
	(config_find(&f->items, key) != NULL ? conf_replace : conf_insert)(&e, key, value);
	conf_close(f, &e);
}

void conf_set_number(struct conf *f, const char *key, uint32_t value)
{
	char text[16];

	(void)snprintf(text, sizeof(text), "%u", value);
	conf_set(f, key, text);
}
