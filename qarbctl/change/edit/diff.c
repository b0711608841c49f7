/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "qarbctl/change/edit/diff.h"

#include <ctype.h>
#include <stdlib.h>
#include <string.h>

#include "qarbctl/shared/ctl.h"

enum { DIFF_CONTEXT = 3 };

enum diff_kind { DIFF_SAME = ' ', DIFF_REMOVED = '-', DIFF_ADDED = '+' };

struct diff_line {
	const char *text;
	size_t length;
	enum diff_kind kind;
};

/* The lines of one text, or the edit from one text to another. */
struct diff {
	struct diff_line *line;
	size_t count;
};

static void *diff_allocate(size_t count, size_t size)
{
	void *memory = calloc(count + 1, size);

	if (memory == nullptr)
		COMMAND_FAIL(COMMAND_FAILED, "out of memory");
	return memory;
}

static struct diff diff_split(const char *text)
{
	struct diff d = { diff_allocate(strlen(text), sizeof(*d.line)), 0 };

	while (*text != 0) {
		size_t length = strcspn(text, "\n");

		if (text[length] == '\n')
			length++;
		d.line[d.count++] = (struct diff_line){ text, length, DIFF_SAME };
		text += length;
	}
	return d;
}

static bool diff_is_equal(const struct diff_line *a, const struct diff_line *b)
{
	return a->length == b->length && memcmp(a->text, b->text, a->length) == 0;
}

static void diff_append(struct diff *d, const struct diff_line *line, enum diff_kind kind)
{
	d->line[d->count++] = (struct diff_line){ line->text, line->length, kind };
}

/* returns: a table, for the caller to free. Row i and column k has the length of the longest common
 * subsequence of the lines from a[i] on and from b[k] on. A row has b->count + 1 columns. */
static uint32_t *diff_count_common(const struct diff *a, const struct diff *b)
{
	size_t width = b->count + 1;
	uint32_t *common = diff_allocate(a->count, width * sizeof(*common));

	for (size_t i = a->count; i-- > 0;) {
		uint32_t *row = common + i * width, *next = row + width;

		for (size_t k = b->count; k-- > 0;)
			if (diff_is_equal(&a->line[i], &b->line[k]))
				row[k] = next[k + 1] + 1;
			else
				row[k] = max_u32(next[k], row[k + 1]);
	}
	return common;
}

/* returns: the shortest edit. Its lines point into the texts, and the caller frees the array. */
static struct diff diff_make(const char *old, const char *new)
{
	struct diff a = diff_split(old), b = diff_split(new);
	struct diff d = { diff_allocate(a.count + b.count, sizeof(*d.line)), 0 };
	uint32_t *common = diff_count_common(&a, &b);
	size_t width = b.count + 1, i = 0, k = 0;

	while (i < a.count && k < b.count) {
		if (diff_is_equal(&a.line[i], &b.line[k])) {
			diff_append(&d, &a.line[i++], DIFF_SAME);
			k++;
		} else if (common[(i + 1) * width + k] >= common[i * width + k + 1]) {
			diff_append(&d, &a.line[i++], DIFF_REMOVED);
		} else {
			diff_append(&d, &b.line[k++], DIFF_ADDED);
		}
	}
	while (i < a.count)
		diff_append(&d, &a.line[i++], DIFF_REMOVED);
	while (k < b.count)
		diff_append(&d, &b.line[k++], DIFF_ADDED);
	free(common);
	free(a.line);
	free(b.line);
	return d;
}

/* returns: as text_make(), the line without its end and without what would control a terminal. */
static const char *diff_printable(const struct diff_line *line)
{
	char *text = text_make("%.*s", (int)line->length, line->text);
	size_t length = strlen(text);

	while (length > 0 && strchr("\r\n", text[length - 1]) != nullptr)
		text[--length] = 0;
	for (char *c = text; *c != 0; c++)
		if (iscntrl((unsigned char)*c) && *c != '\t')
			*c = '?';
	return text;
}

static bool diff_is_shown(const struct diff *d, size_t at)
{
	size_t first = at > DIFF_CONTEXT ? at - DIFF_CONTEXT : 0;

	for (size_t i = first; i <= at + DIFF_CONTEXT && i < d->count; i++)
		if (d->line[i].kind != DIFF_SAME)
			return true;
	return false;
}

/* returns: how many of the lines from first to before end are not of this kind. */
static size_t diff_count_except(const struct diff *d, size_t first, size_t end, enum diff_kind kind)
{
	size_t count = 0;

	for (size_t i = first; i < end; i++)
		if (d->line[i].kind != kind)
			count++;
	return count;
}

static void diff_print_hunk(FILE *out, const struct diff *d, size_t first, size_t end)
{
	(void)fprintf(out, "@@ -%zu,%zu +%zu,%zu @@\n",
		      diff_count_except(d, 0, first, DIFF_ADDED) + 1,
		      diff_count_except(d, first, end, DIFF_ADDED),
		      diff_count_except(d, 0, first, DIFF_REMOVED) + 1,
		      diff_count_except(d, first, end, DIFF_REMOVED));
	for (size_t i = first; i < end; i++)
		(void)fprintf(out, "%c%s\n", d->line[i].kind, diff_printable(&d->line[i]));
}

void diff_print(FILE *out, const char *old, const char *new)
{
	struct diff d = diff_make(old, new);

	for (size_t first = 0, end; first < d.count; first = end + 1) {
		for (end = first; end < d.count && diff_is_shown(&d, end); end++)
			continue;
		if (end > first)
			diff_print_hunk(out, &d, first, end);
	}
	free(d.line);
}

/* A message would show each tab as a question mark. */
static const char *diff_for_message(const struct diff_line *line)
{
	char *rest = text_make("%s", diff_printable(line));
	const char *text = strsep(&rest, "\t");

	while (rest != nullptr)
		text = text_make("%s\\t%s", text, strsep(&rest, "\t"));
	return text;
}

static const char *diff_ending(const struct diff_line *line)
{
	if (line->text[line->length - 1] != '\n')
		return "nothing";
	return line->length > 1 && line->text[line->length - 2] == '\r' ? "CR LF" : "LF";
}

/* in: removed, a line of the edit.  returns: the added line that takes its place, or nullptr. */
static const struct diff_line *diff_successor(const struct diff_line *removed,
					      const struct diff_line *end)
{
	while (removed < end && removed->kind == DIFF_REMOVED)
		removed++;
	return removed < end && removed->kind == DIFF_ADDED ? removed : nullptr;
}

/* in: line, the first one of the edit that differs. */
static const char *diff_describe_line(size_t number, const struct diff_line *line,
				      const struct diff_line *end)
{
	const struct diff_line *found = diff_successor(line, end);

	if (line->kind == DIFF_ADDED)
		return text_make("line %zu, '%s', is extra", number, diff_for_message(line));
	if (found == nullptr)
		return text_make("line %zu should be '%s'", number, diff_for_message(line));
	if (strcmp(diff_printable(found), diff_printable(line)) == 0)
		return text_make("line %zu ends with %s instead of %s", number, diff_ending(found),
				 diff_ending(line));
	return text_make("line %zu is '%s' instead of '%s'", number, diff_for_message(found),
			 diff_for_message(line));
}

const char *diff_describe(const char *text, const char *expected)
{
	struct diff d = diff_make(expected, text);
	const struct diff_line *line = d.line, *end = d.line + d.count;
	const char *result = "";
	size_t number = 1;

	for (; line < end && line->kind == DIFF_SAME; line++)
		number++;
	if (line < end)
		result = diff_describe_line(number, line, end);
	free(d.line);
	return result;
}

/* Copy the added lines that follow.  in and out: at, an index of d.  returns: the new end. */
static char *diff_copy_added(char *to, const struct diff *d, size_t *at)
{
	for (; *at < d->count && d->line[*at].kind == DIFF_ADDED; ++*at)
		to = mempcpy(to, d->line[*at].text, d->line[*at].length);
	return to;
}

char *diff_merge(const char *base, const char *one, const char *other)
{
	struct diff a = diff_make(base, one), b = diff_make(base, other);
	char *result = diff_allocate(strlen(one) + strlen(other), 1), *end = result;

	/* Apart from their added lines, both edits have the lines of the base, in its order. */
	for (size_t i = 0, k = 0;; i++, k++) {
		end = diff_copy_added(end, &a, &i);
		end = diff_copy_added(end, &b, &k);
		if (i == a.count || k == b.count)
			break;
		if (a.line[i].kind == DIFF_SAME && b.line[k].kind == DIFF_SAME)
			end = mempcpy(end, a.line[i].text, a.line[i].length);
	}
	free(a.line);
	free(b.line);
	return result;
}
