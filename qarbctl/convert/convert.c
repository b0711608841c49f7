/* SPDX-License-Identifier: GPL-2.0-or-later */
/* qarbctl convert: reads the file and prints the result. */
#include "qarbctl/convert/convert.h"

#include <ctype.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "config/confile.h"
#include "qarbctl/shared/ctl.h"
#include "qarbctl/timing/times.h"

enum { CONVERT_COLUMNS = 78, CONVERT_WORD_MAX = 240 };

static const char convert_help[] =
	"Usage: qarbctl convert FILE\n"
	"Print the section quorum of corosync.conf for qarb, made from a cluster.conf with\n"
	"<quorumd>, or from a corosync.conf with `model: net`.  Comments name the settings that\n"
	"have no equivalent or work differently.  FILE is not changed; - is standard\n"
	"input.\n";

/* A command between backticks stays in one line, so that it can be copied. */
static size_t word_length(const char *text)
{
	const char *end = text[0] == '`' ? strchr(text + 1, '`') : NULL;

	if (end != NULL && end - text < CONVERT_COLUMNS)
		return (size_t)(end - text) + strcspn(end, " \t\r\n");
	return strcspn(text, " \t\r\n");
}

/* Break the text into short lines: corosync does not start if a line is too long. */
static void print_comment(const char *text)
{
	size_t column = 0;

	while (*text != 0) {
		size_t length;

		text += strspn(text, " \t\r\n");
		length = word_length(text);
		if (length == 0)
			break;
		if (column != 0 && column + 1 + length > CONVERT_COLUMNS) {
			(void)putchar('\n');
			column = 0;
		}
		column += (size_t)printf("%s", column == 0 ? "# " : " ");
		for (size_t i = 0; i < length && i < CONVERT_WORD_MAX; i++)
			(void)putchar(iscntrl((unsigned char)text[i]) ? '?' : text[i]);
		column += length;
		text += length;
	}
	(void)putchar('\n');
}

static void print_check(const struct check_config *k)
{
	(void)printf("        %s {\n          program: %s\n", k->name, k->program);
	if (k->shell)
		(void)printf("          shell: yes\n");
	if (k->score != 1)
		(void)printf("          score: %u\n", k->score);
	if (k->interval_ms != 0)
		(void)printf("          interval_ms: %u\n", k->interval_ms);
	if (k->timeout_ms != 0)
		(void)printf("          timeout_ms: %u\n", k->timeout_ms);
	if (k->tko != 0)
		(void)printf("          tko: %u\n", k->tko);
	(void)printf("        }\n");
}

static void print_heuristics(const struct heuristics *h)
{
	if (h->count == 0)
		return;
	(void)printf("      heuristics {\n");
	if (h->min_score != 0)
		(void)printf("        min_score: %u\n", h->min_score);
	for (uint32_t i = 0; i < h->count; i++)
		print_check(&h->check[i]);
	(void)printf("      }\n");
}

static void print_all(const struct convert *c)
{
	struct times_suggestion s;

	times_suggest(c->token_ms, c->consensus_ms, 0, &s);
	print_comment("In corosync.conf, replace the section quorum with this one.");
	for (uint32_t i = 0; i < c->note_count; i++)
		print_comment(c->note[i]);
	if (c->heuristics.count != 0)
		print_comment("Every healthy node must pass the checks. Remove a check that passes "
			      "only where a service runs or is promoted, and write `workload: "
			      "auto` or use ocf:qarb:workload instead.");
	(void)printf("quorum {\n  provider: corosync_votequorum\n  device {\n    model: qarb\n"
		     "    timeout: %u\n    sync_timeout: %u\n",
		     s.policy.timeout_ms, s.policy.sync_timeout_ms);
	if (c->votes != 0)
		(void)printf("    votes: %u\n", c->votes);
	(void)printf("    qarb {\n      dead_ms: %u\n%s", s.policy.dead_ms, c->keys);
	print_heuristics(&c->heuristics);
	(void)printf("    }\n  }\n}\n");
}

void convert_key(struct convert *c, enum config_key_id id, const char *value)
{
	size_t used = strlen(c->keys);

	(void)snprintf(c->keys + used, sizeof(c->keys) - used, "      %s: %.*s\n",
		       config_keys[id].name + strlen(QARB), CONFIG_VALUE_SIZE - 1, value);
}

void convert_note(struct convert *c, const char *format, ...)
{
	va_list ap;

	if (c->note_count == CONVERT_NOTES_MAX)
		return;
	va_start(ap, format);
	(void)vsnprintf(c->note[c->note_count++], CONVERT_NOTE_SIZE, format, ap);
	va_end(ap);
}

/* XML begins with <, perhaps after a byte order mark and blanks. */
static bool is_xml(const char *text, size_t size)
{
	size_t at = size >= 3 && memcmp(text, "\xef\xbb\xbf", 3) == 0 ? 3 : 0;

	while (at < size && isspace((unsigned char)text[at]))
		at++;
	return at < size && text[at] == '<';
}

int convert_main(int argc, char **argv)
{
	const struct command_line line = { "convert", convert_help, NULL, 1, 1, "one file" };
	static struct convert c;
	char error[CONFIG_LINE_SIZE] = "";
	size_t size = 0;
	char *text;
	enum rc rc;

	ctl_parse(&line, &argc, &argv);
	rc = confile_load(strcmp(argv[0], "-") != 0 ? argv[0] : NULL, &text, &size, error,
			  sizeof(error));
	ctl_require_file(rc, error);
	memset(&c, 0, sizeof(c));
	rc = is_xml(text, size) ? convert_qdisk(text, size, &c, error, sizeof(error))
				: convert_qdevice(text, size, &c, error, sizeof(error));
	free(text);
	if (rc != RC_OK)
		return command_refuse(COMMAND_FAILED, "%s: %s", argv[0], error);
	print_all(&c);
	return COMMAND_DONE;
}
