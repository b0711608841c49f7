/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Translates a heuristic command of another quorum device into a check of qarb. */
#include <ctype.h>
#include <stdlib.h>
#include <string.h>

#include "sys/checkrun.h"
#include "qarbctl/convert/convert.h"

/* What a line of corosync.conf can hold after the indentation and the key. */
enum { CONVERT_PROGRAM_MAX = 480 };

static bool is_taken(const struct heuristics *h, const char *name)
{
	for (uint32_t i = 0; i < h->count; i++)
		if (strcmp(h->check[i].name, name) == 0)
			return true;
	return strcmp(name, "min_score") == 0;
}

/* Make a name of characters that crm allows in a key, and that no other check has. */
static void choose_name(const struct heuristics *h, const char *wanted, char *name, size_t size)
{
	char clean[NAME_SIZE - 8];
	size_t n = 0;

	for (const char *at = wanted; *at != 0 && n + 1 < sizeof(clean); at++)
		if (isalnum((unsigned char)*at) || *at == '_' || *at == '-')
			clean[n++] = *at == '-' ? '_' : *at;
	clean[n] = 0;
	(void)snprintf(name, size, "%s", n != 0 ? clean : "check");
	for (uint32_t i = 2; is_taken(h, name); i++)
		(void)snprintf(name, size, "%s%u", n != 0 ? clean : "check", i);
}

/* in: word, the words of the command. returns: a name for the check. */
static const char *name_of(char *const *word)
{
	const char *program = word[0] != nullptr ? basename(word[0]) : "";

	return strcmp(program, "ping") == 0 || strcmp(program, "ping6") == 0 ? "gateway" : program;
}

/* in: name, may be empty; program, with the quotes of sh. */
static struct check_config *add_check(struct convert *c, const char *name, const char *program,
				      bool shell)
{
	struct heuristics *h = &c->heuristics;
	struct check_config *k = &h->check[h->count];
	char buffer[CONVERT_NOTE_SIZE];
	char *word[ARGWORDS_MAX + 1] = { nullptr };
	bool fits = shell || argwords_split(program, buffer, sizeof(buffer), word) == nullptr;

	if (h->count == CHECKS_MAX) {
		convert_note("heuristic %s: left out: there are at most %d checks", program,
			     CHECKS_MAX);
		return nullptr;
	}
	*k = (struct check_config){ .score = 1, .shell = shell };
	choose_name(h, name[0] != 0 ? name : name_of(word), k->name, sizeof(k->name));
	if (program[0] == 0) {
		convert_note("heuristic %s: left out: it has no program", k->name);
		return nullptr;
	}
	h->count++;
	/* corosync.conf allows no braces in a value, and limits its length. */
	if (fits && strlen(program) <= CONVERT_PROGRAM_MAX && strchr(program, '{') == nullptr) {
		memcpy(k->program, program, strlen(program) + 1);
		return k;
	}
	/* A running cluster must not get a check whose script is still missing. */
	if (convert_notes != nullptr)
		COMMAND_FAIL(COMMAND_FAILED,
			     "heuristic %s: must have at most %d characters, and no brace: put the "
			     "command into a script",
			     k->name, CONVERT_PROGRAM_MAX);
	(void)stpcpy(stpcpy(k->program, "/etc/qarb/"), k->name);
	k->shell = false;
	convert_note("heuristic %s: its program is too long for corosync.conf, or contains a "
		     "brace. Write it as one line into the script %s on every node, after a line "
		     "#!/bin/sh, and make that executable (chmod 755):",
		     k->name, k->program);
	convert_note("%s", program);
	return k;
}

/* Would the line behave differently if it were only split into words? */
static bool needs_shell(const char *text)
{
	static const char *const builtins[] = { ".",	":",	"cd",	"command", "eval",
						"exec", "exit", "hash", "read",	   "type" };
	char buffer[CONVERT_NOTE_SIZE];
	char *word[ARGWORDS_MAX + 1];

	if (strpbrk(text, "|&;<>()$`*?[]~#!") != nullptr ||
	    argwords_split(text, buffer, sizeof(buffer), word) != nullptr)
		return true;
	for (size_t i = 0; i < ARRAY_SIZE(builtins); i++)
		if (strcmp(word[0], builtins[i]) == 0)
			return true;
	return word[0][0] != '/' && strpbrk(word[0], "/=") != nullptr;
}

struct check_config *convert_shell_check(struct convert *c, const char *program)
{
	/* On RHEL, /bin/sh is bash. In another sh, `ping HOST &>/dev/null` always passes. */
	static const char *const of_bash[] = { "&>", ">&/",  ">& ",	"|&",	     "<<<",
					       "[[", " == ", "source ", "/dev/tcp/", "/dev/udp/" };
	char *text = text_make("%s", program + strspn(program, " \t\r\n"));
	char line[CONVERT_NOTE_SIZE] = "bash -c";

	/* Replace line ends from XML and editors, and drop those at the end. */
	for (size_t n = strlen(text); n-- > 0;)
		if (isspace((unsigned char)text[n]))
			text[n] = text[n + 1] != 0 ? ' ' : 0;
	for (size_t i = 0; i < ARRAY_SIZE(of_bash); i++) {
		if (strstr(text, of_bash[i]) == nullptr)
			continue;
		argwords_append(line, sizeof(line), text);
		return add_check(c, "check", line, false);
	}
	return add_check(c, "", text, needs_shell(text));
}

struct check_config *convert_exec_check(struct convert *c, const char *name, const char *command)
{
	char line[CONVERT_NOTE_SIZE];

	if (!argwords_from_qdevice(command, line, sizeof(line)))
		convert_note(CONVERT_SEARCH_NOTE, name);
	return add_check(c, text_make(CHECK_EXEC_PREFIX "%s", name), line, false);
}

/* Find "-c3" or "-c 3".  returns: the number, or fallback if the option is not given. */
static double option_value(char *const *word, const char *name, double fallback)
{
	for (; *word != nullptr; word++) {
		const char *value = *word + 2;

		if (strncmp(*word, name, 2) != 0)
			continue;
		if (*value == 0)
			value = word[1] != nullptr ? word[1] : "";
		if (isdigit((unsigned char)*value))
			return strtod(value, nullptr);
	}
	return fallback;
}

/* ping waits a second between its packets, and another one for the last answer. */
uint32_t convert_run_ms(const struct check_config *k)
{
	char buffer[CHECK_PROGRAM_SIZE];
	char *word[ARGWORDS_MAX + 1];
	double seconds;
	double limit;

	if (k->shell || argwords_split(k->program, buffer, sizeof(buffer), word) != nullptr ||
	    strncmp(basename(word[0]), "ping", 4) != 0)
		return 0;
	seconds = (option_value(word, "-c", 1) - 1) * option_value(word, "-i", 1) +
		  option_value(word, "-W", 1);
	limit = option_value(word, "-w", seconds);
	seconds = limit < seconds ? limit : seconds;
	return seconds > 0 && seconds < 3600 ? (uint32_t)(seconds * 1000) : 0;
}
