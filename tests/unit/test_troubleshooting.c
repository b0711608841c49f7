/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The manual quotes messages in its tables, with "…" for text that varies. Every quoted message
 * must exist, and troubleshooting.md must quote every log line of the level warning or worse. Log
 * events come from their table, other messages from the string literals in the sources.
 */
#include <glob.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include "base/util.h"
#include "model/log_event.h"

#define LETTERS "abcdefghijklmnopqrstuvwxyz"

struct texts {
	size_t count;
	char *text[16384];
};

static struct texts literals;
static struct texts warnings; /* the literals that are logged at the level warning or worse */
static struct texts quotes;   /* in troubleshooting.md */
static struct texts install_quotes;

static void add(struct texts *list, const char *text, size_t length)
{
	assert_true(list->count < ARRAY_SIZE(list->text));
	list->text[list->count++] = strndup(text, length);
}

/* returns: the text, valid until the next call. */
static char *read_file(const char *path)
{
	static char text[1 << 18];
	FILE *f = fopen(path, "re");

	assert_non_null(f);
	text[fread(text, 1, sizeof(text) - 1, f)] = 0;
	assert_true(feof(f));
	(void)fclose(f);
	return text;
}

/* Join adjacent string literals.  returns: the source text after them. */
static const char *read_literal(const char *at, char *text)
{
	while (*at == '"') {
		for (at++; *at != '"' && *at != 0; at++) {
			at += *at == '\\' ? 1 : 0;
			*text++ = *at;
		}
		at += 1 + strspn(at + 1, " \t\n");
		at += strncmp(at, "PRIu64 ", 7) == 0 ? 7 : 0;
	}
	*text = 0;
	return at;
}

static bool starts_with(const char *text, const char *prefix)
{
	return strncmp(text, prefix, strlen(prefix)) == 0;
}

static bool begins_a_warning(const char *at)
{
	static const char *const marks[] = { "log_crit(", "log_err(",	   "log_warning(",
					     "LEVEL_ERR", "LEVEL_WARNING", "LEVEL_CRIT",
					     "LOG_ERR",	  "LOG_WARNING" };

	for (size_t i = 0; i < ARRAY_SIZE(marks); i++)
		if (starts_with(at, marks[i]))
			return true;
	return false;
}

static void read_source(const char *path)
{
	static char text[8192];
	const char *at = read_file(path);
	bool warning = false;

	while (*at != 0) {
		if (starts_with(at, "/*")) {
			at = strstr(at, "*/") + 2;
		} else if (*at == '\'') {
			at = strchr(at + (at[1] == '\\' ? 3 : 2), '\'') + 1;
		} else if (*at == '"') {
			at = read_literal(at, text);
			add(&literals, text, strlen(text));
			/* A format such as "%s" has no words that the manual could quote. */
			if (warning && strspn(text, "%s: ") != strlen(text))
				add(&warnings, text, strlen(text));
			warning = false;
		} else {
			warning = *at != ';' && *at != '{' && (warning || begins_a_warning(at));
			at++;
		}
	}
}

static void read_quotes(const char *path, struct texts *list)
{
	bool in_section = false, after_codes = false;
	char *rest = NULL;

	for (char *line = strtok_r(read_file(path), "\n", &rest); line != NULL;
	     line = strtok_r(NULL, "\n", &rest)) {
		if (starts_with(line, "## ")) {
			after_codes = starts_with(line, "## The problems of");
			in_section = after_codes || starts_with(line, "## What a line of");
		}
		if (!in_section || !starts_with(line, "| "))
			continue;
		if (after_codes)
			line = strchr(line + 1, '|');
		line[1 + strcspn(line + 1, "|")] = 0;
		for (char *at = strchr(line, '`'); at != NULL; at = strchr(at + 1, '`')) {
			add(list, at + 1, strcspn(at + 1, "`"));
			at = strchr(at + 1, '`');
			assert_non_null(at);
		}
	}
	assert_int_not_equal(list->count, 0);
}

static int read_all(void **state)
{
	size_t node_warnings;
	glob_t sources;

	(void)state;
	assert_int_equal(glob("{qarbd,qarbd/*,fence-bridge,qarbctl/status,qarbctl/"
			      "{shared,timing},lib/*}/*.{c,h,def}",
			      GLOB_BRACE, NULL, &sources),
			 0);
	for (size_t i = 0; i < sources.gl_pathc; i++)
		read_source(sources.gl_pathv[i]);
	globfree(&sources);
	/* The page quotes only some lines of the witness. */
	node_warnings = warnings.count;
	assert_int_equal(glob("witness/*.c", 0, NULL, &sources), 0);
	for (size_t i = 0; i < sources.gl_pathc; i++)
		read_source(sources.gl_pathv[i]);
	globfree(&sources);
	while (warnings.count > node_warnings)
		free(warnings.text[--warnings.count]);
	read_quotes("doc/troubleshooting.md", &quotes);
	read_quotes("doc/install.md", &install_quotes);
	return 0;
}

/* Does the text contain the parts of the quote, in their order? */
static bool matches(const char *text, const char *quote)
{
	const char *gap;

	for (; (gap = strstr(quote, "…")) != NULL; quote = gap + strlen("…")) {
		text = memmem(text, strlen(text), quote, (size_t)(gap - quote));
		if (text == NULL)
			return false;
		text += gap - quote;
	}
	return strstr(text, quote) != NULL;
}

static bool quote_exists(const char *quote)
{
	/* A single word must be the first word of a line, so that a part of a word does not pass.
	 */
	bool is_word = quote[strspn(quote, LETTERS "-")] == 0;

	for (int i = 0; i < LOG_EVENT_COUNT; i++)
		if (strcmp(log_event_types[i].word, quote) == 0)
			return true;
	for (size_t i = 0; i < literals.count; i++) {
		const char *text = literals.text[i];

		if (is_word ? starts_with(text, quote) && strspn(text, LETTERS "-") == strlen(quote)
			    : matches(text, quote))
			return true;
	}
	return false;
}

static void check_quotes(const struct texts *list)
{
	int missing = 0;

	for (size_t i = 0; i < list->count; i++) {
		if (!quote_exists(list->text[i])) {
			print_error("no program prints this: %s\n", list->text[i]);
			missing++;
		}
	}
	assert_int_equal(missing, 0);
}

static void every_quoted_message_exists(void **state)
{
	(void)state;
	check_quotes(&quotes);
	check_quotes(&install_quotes);
}

static void every_log_event_from_warning_up_is_quoted(void **state)
{
	(void)state;
	for (int i = 0; i < LOG_EVENT_COUNT; i++) {
		bool found = log_event_types[i].level > LEVEL_WARNING;

		for (size_t k = 0; k < quotes.count && !found; k++)
			found = strcmp(quotes.text[k], log_event_types[i].word) == 0;
		if (!found)
			fail_msg("doc/troubleshooting.md has no row for %s",
				 log_event_types[i].word);
	}
}

static void every_other_warning_is_quoted(void **state)
{
	int missing = 0;

	(void)state;
	assert_int_not_equal(warnings.count, 0);
	for (size_t i = 0; i < warnings.count; i++) {
		bool found = false;

		for (size_t k = 0; k < quotes.count && !found; k++)
			found = matches(warnings.text[i], quotes.text[k]);
		if (!found) {
			print_error("doc/troubleshooting.md has no row for: %s\n",
				    warnings.text[i]);
			missing++;
		}
	}
	assert_int_equal(missing, 0);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(every_quoted_message_exists),
		cmocka_unit_test(every_log_event_from_warning_up_is_quoted),
		cmocka_unit_test(every_other_warning_is_quoted),
	};

	return cmocka_run_group_tests(tests, read_all, NULL);
}
