/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config/corosync_conf.h"

#include <ctype.h>
#include <errno.h>
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>

#include "base/util.h"

enum {
	COROSYNC_CONF_KEY_MIN = 3,
	COROSYNC_CONF_LINE_SIZE = 511, /* corosync's limit is 512 with the newline */
	COROSYNC_CONF_FILE_MAX = 1024 * 1024,
};

[[gnu::format(printf, 2, 3)]]
static enum rc corosync_conf_fault(struct corosync_conf_reader *f, const char *format, ...)
{
	va_list arguments;
	int n = snprintf(f->error, sizeof(f->error), "line %u: ", f->line_number);

	va_start(arguments, format);
	(void)vsnprintf(f->error + n, sizeof(f->error) - (size_t)n, format, arguments);
	va_end(arguments);
	return RC_SYNTAX;
}

/* Remove white space at both ends, in place. */
static char *corosync_conf_trim(char *p)
{
	size_t length;

	while (isspace((unsigned char)*p))
		p++;
	length = strlen(p);
	while (length != 0 && isspace((unsigned char)p[length - 1]))
		p[--length] = 0;
	return p;
}

/* corosync keeps this key of a section interface only in the names of the others. */
static bool is_link_number(const char *name)
{
	return strcmp(name, "linknumber") == 0 || strcmp(name, "ringnumber") == 0;
}

/* Look ahead through the section interface that the current line opens.
 * returns: the number of its link, which is 0 if it names none. */
static unsigned long find_link_number(const struct corosync_conf_reader *f)
{
	unsigned long number = 0;
	unsigned depth = 1;

	for (const char *at = f->line + f->length; at < f->end && depth != 0;) {
		const char *newline = memchr(at, '\n', (size_t)(f->end - at));
		const char *end = newline != nullptr ? newline + 1 : f->end;
		char raw[COROSYNC_CONF_LINE_SIZE] = "";
		char *line, *colon;

		memcpy(raw, at, min_u64((uint64_t)(end - at), sizeof(raw) - 1));
		at = end;
		line = corosync_conf_trim(raw);
		colon = strchr(line, ':');
		if (line[0] == '#')
			continue;
		if (strchr(line, '{') != nullptr) {
			depth++;
		} else if (strcmp(line, "}") == 0) {
			depth--;
		} else if (colon != nullptr && depth == 1) {
			*colon = 0;
			if (is_link_number(corosync_conf_trim(line)))
				number = strtoul(colon + 1, nullptr, 10);
		}
	}
	return number;
}

static enum rc open_section(struct corosync_conf_reader *f, char *name)
{
	size_t length = strlen(f->prefix);
	bool node;
	int n;

	/* corosync ignores colons and blanks between a section's name and its brace: `quorum: {`.
	 */
	for (size_t end = strlen(name); end > 1 && strchr(": \t", name[end - 1]) != nullptr;)
		name[--end] = 0;
	node = strcmp(f->prefix, "nodelist.") == 0 && strcmp(name, "node") == 0;
	if (length == 0 && strcmp(name, "nodelist") == 0)
		f->node_lists += f->node_count != 0;
	if (node && f->node_lists != 0)
		return corosync_conf_fault(
			f, "corosync would let this second nodelist section overwrite "
			   "the nodes of the first; put all nodes into one section");
	if (name[0] == 0)
		return corosync_conf_fault(f, "'{' without a section name");
	if (f->depth == COROSYNC_CONF_DEPTH_MAX)
		return corosync_conf_fault(f, "sections are nested deeper than %d",
					   COROSYNC_CONF_DEPTH_MAX);
	f->prefix_length[f->depth++] = length;
	if (node)
		n = snprintf(f->prefix + length, sizeof(f->prefix) - length, "node.%u.",
			     f->node_count++);
	else if (strcmp(f->prefix, "totem.") == 0 && strcmp(name, "interface") == 0)
		n = snprintf(f->prefix + length, sizeof(f->prefix) - length, "interface.%lu.",
			     find_link_number(f));
	else
		n = snprintf(f->prefix + length, sizeof(f->prefix) - length, "%s.", name);
	if (n < 0 || (size_t)n >= sizeof(f->prefix) - length)
		return corosync_conf_fault(f, "the section names are too long");
	memcpy(f->path, f->prefix, sizeof(f->path));
	return RC_OK;
}

/* corosync silently uses the last value of a repeated key. Prefer to report a key with two
 * different values, because the other keys of a copied block are often equal. */
static void record_repeated_key(struct config_items *items, const char *key, const char *value)
{
	const char *before = config_find(items, key);

	if (before != nullptr && strncmp(key, "quorum.device.", 14) == 0 &&
	    (items->twice[0] == 0 || strcmp(before, value) != 0))
		(void)snprintf(items->twice, sizeof(items->twice), "%s", key);
}

/* returns: whether text begins with U+00A0, which looks like a blank and comes from web pages.
 * corosync since 3.1.8 removes its second byte at the end of a value, so that an upgrade changes
 * the value. */
static bool is_hard_space(const char *text)
{
	return strncmp(text, "\xc2\xa0", 2) == 0;
}

/* A key must follow the rules of cmap. Otherwise corosync does not start. */
static enum rc take_key(struct corosync_conf_reader *f, const char *name, const char *value)
{
	const char *key = f->path;
	int n = snprintf(f->path, sizeof(f->path), "%s%s", f->prefix, name);
	const char *wrong = key + strspn(key, LETTERS_AND_DIGITS "._-/:");

	if (name[0] == 0)
		return corosync_conf_fault(f, "':' without a key");
	if (n >= CONFIG_KEY_SIZE)
		return corosync_conf_fault(f, "the key is longer than %d characters",
					   CONFIG_KEY_SIZE - 1);
	if (n < COROSYNC_CONF_KEY_MIN)
		return corosync_conf_fault(f, "the key '%s' is shorter than %d characters", key,
					   COROSYNC_CONF_KEY_MIN);
	if (wrong[0] != 0)
		return corosync_conf_fault(
			f, "the key %s has %s", key,
			is_hard_space(wrong)
				? "a non-breaking space (U+00A0): replace it with a blank"
				: "a character that is not a letter, a digit or one of . _ - / :");
	if (is_hard_space(value) || (strlen(value) > 1 && is_hard_space(value + strlen(value) - 2)))
		return corosync_conf_fault(
			f,
			"the value of %s begins or ends with a non-breaking space "
			"(U+00A0): remove it",
			key);
	if (strlen(value) > config_value_max(key))
		return corosync_conf_fault(f, "the value of %s is longer than %zu characters", key,
					   config_value_max(key));
	if (strncmp(key, CONFIG_LINK, strlen(CONFIG_LINK)) == 0 && is_link_number(name))
		return RC_OK;
	record_repeated_key(f->items, key, value);
	config_add(f->items, key, value);
	if (f->items->dropped != 0)
		return corosync_conf_fault(f, "more than %d keys", CONFIG_ITEMS_MAX);
	return RC_OK;
}

/* Like corosync, look first for an opening brace, then for a colon, then for a closing brace. */
static enum rc take_line(struct corosync_conf_reader *f, char *raw)
{
	char *line = corosync_conf_trim(raw);
	char *mark = line + strcspn(line, strchr(line, '{') != nullptr ? "{" : ":");

	memcpy(f->path, f->prefix, sizeof(f->path));
	f->mark = 0;
	if (line[0] == 0 || line[0] == '#')
		return RC_OK;
	f->mark = *mark;
	*mark = 0;
	if (f->mark == '{' && corosync_conf_trim(mark + 1)[0] != 0)
		return corosync_conf_fault(f, "text after '{'");
	if (f->mark == '{')
		return open_section(f, corosync_conf_trim(line));
	if (f->mark == ':')
		return take_key(f, corosync_conf_trim(line), corosync_conf_trim(mark + 1));
	if (strcmp(line, "}") != 0)
		return corosync_conf_fault(f, "neither 'key: value' nor 'section {' nor '}'");
	if (f->depth == 0)
		return corosync_conf_fault(f, "'}' closes no section");
	f->mark = '}';
	f->prefix[f->prefix_length[--f->depth]] = 0;
	return RC_OK;
}

/* The large array is left as it is: nothing reads it beyond the count. */
static void corosync_conf_clear(struct config_items *items)
{
	memset(items, 0, offsetof(struct config_items, item));
}

struct corosync_conf_reader corosync_conf_begin(const char *text, size_t size,
						struct config_items *items)
{
	corosync_conf_clear(items);
	return (struct corosync_conf_reader){ .line = text, .end = text + size, .items = items };
}

bool corosync_conf_next(struct corosync_conf_reader *f)
{
	char line[COROSYNC_CONF_LINE_SIZE] = "";
	const char *newline;
	size_t length;

	f->line += f->length;
	if (f->line == f->end) {
		if (f->depth != 0)
			f->rc = corosync_conf_fault(f, "the section %.*s is not closed",
						    (int)strlen(f->prefix) - 1, f->prefix);
		return false;
	}
	newline = memchr(f->line, '\n', (size_t)(f->end - f->line));
	length = (size_t)((newline != nullptr ? newline : f->end) - f->line);
	f->length = length + (newline != nullptr);
	if (++f->line_number == 1 && length >= 3 && memcmp(f->line, "\xef\xbb\xbf", 3) == 0)
		f->rc = corosync_conf_fault(
			f, "a byte order mark (UTF-8 BOM), which corosync refuses");
	else if (length >= sizeof(line))
		f->rc = corosync_conf_fault(f, "longer than %d bytes", COROSYNC_CONF_LINE_SIZE - 1);
	else if (memchr(f->line, 0, length) != nullptr)
		f->rc = corosync_conf_fault(f, "a NUL byte: this is not a text file");
	else
		f->rc = take_line(f, memcpy(line, f->line, length));
	return f->rc == RC_OK;
}

enum rc corosync_conf_parse(const char *text, size_t size, struct config_items *items, char *error,
			    size_t error_size)
{
	struct corosync_conf_reader f = corosync_conf_begin(text, size, items);

	while (corosync_conf_next(&f))
		continue;
	(void)snprintf(error, error_size, "%s", f.error);
	return f.rc;
}

enum rc corosync_conf_load(const char *path, char **text, size_t *size, char *error,
			   size_t error_size)
{
	FILE *file = path != nullptr ? fopen(path, "re") : stdin;
	enum rc rc = RC_OK;

	if (path == nullptr)
		path = "-";
	error[0] = 0;
	*text = nullptr;
	if (!file) {
		(void)snprintf(error, error_size, "%s: %s", path, strerror(errno));
		if (errno == ENOENT || errno == ENOTDIR)
			return RC_NOTFOUND;
		return errno == EACCES || errno == EPERM ? RC_REFUSED : RC_IO;
	}
	/* Use the heap: mlockall() would pin a static buffer of this size in memory. */
	*text = malloc(COROSYNC_CONF_FILE_MAX + 1);
	*size = *text ? fread(*text, 1, COROSYNC_CONF_FILE_MAX + 1, file) : 0;
	if (!*text || ferror(file)) {
		(void)snprintf(error, error_size, "%s: %s", path, strerror(errno));
		rc = RC_IO;
	} else if (*size > COROSYNC_CONF_FILE_MAX) {
		(void)snprintf(error, error_size, "%s: longer than %d bytes", path,
			       COROSYNC_CONF_FILE_MAX);
		rc = RC_SYNTAX;
	}
	if (rc != RC_OK) {
		free(*text);
		*text = nullptr;
	}
	if (file != stdin)
		(void)fclose(file);
	return rc;
}

enum rc corosync_conf_read(const char *path, struct config_items *items, char *error,
			   size_t error_size)
{
	char fault[CONFIG_LINE_SIZE];
	char *text;
	size_t size;
	enum rc rc = corosync_conf_load(path, &text, &size, error, error_size);

	corosync_conf_clear(items);
	if (rc != RC_OK)
		return rc;
	rc = corosync_conf_parse(text, size, items, fault, sizeof(fault));
	if (rc != RC_OK)
		(void)snprintf(error, error_size, "%s: %s", path, fault);
	else
		config_derive_node_ids(items);
	free(text);
	return rc;
}

void corosync_conf_show(FILE *f, const char *what, const struct config_problems *p)
{
	uint32_t shown = p->count < CONFIG_PROBLEMS_MAX ? p->count : CONFIG_PROBLEMS_MAX;

	for (uint32_t i = 0; i < shown; i++)
		(void)fprintf(f, "%s%s\n", what, p->line[i]);
	if (shown < p->count)
		(void)fprintf(f, "and %u more\n", p->count - shown);
}
