/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/command.h"

#include <errno.h>
#include <fcntl.h>
#include <getopt.h>
#include <inttypes.h>
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/check.h"
#include "base/number.h"
#include "cli/utf8.h"
#include "qarb-commit.h"

/* getopt_long() returns this plus the index for a long option, and a letter for a short one. */
enum { COMMAND_FIRST = 256 };
enum { COMMAND_END_SIZE = 600 };

const char *command_program = "qarbctl";
const char *command_source;
bool command_version_wanted;

int command_refuse(int exit_code, const char *format, ...)
{
	va_list ap;
	char *text;
	int length;

	va_start(ap, format);
	length = vasprintf(&text, format, ap);
	va_end(ap);
	if (length < 0) {
		(void)fprintf(stderr, "%s: out of memory\n", command_program);
		return exit_code;
	}
	/* The cause follows the argument, so keep both ends of a message that is too long. */
	if (length > 2 * COMMAND_END_SIZE + 3) {
		memset(text + COMMAND_END_SIZE, '.', 3);
		memmove(text + COMMAND_END_SIZE + 3, text + length - COMMAND_END_SIZE,
			COMMAND_END_SIZE + 1);
	}
	utf8_make_printable(text);
	if (command_source != nullptr)
		(void)fprintf(stderr, "%s: %s: %s\n", command_program, command_source, text);
	else
		(void)fprintf(stderr, "%s: %s\n", command_program, text);
	free(text);
	return exit_code;
}

/* Print a usage error about `word`, with a pointer to --help. returns: the exit code. */
static int command_misused(const char *name, const char *before, const char *word,
			   const char *after)
{
	return command_refuse(COMMAND_USAGE, "%s%s%s (see '%s %s%s--help')", before, word, after,
			      command_program, name, name[0] != 0 ? " " : "");
}

static int command_version(void)
{
	(void)printf("%s %s (commit %s)\n", command_program, QARB_VERSION, QARB_COMMIT);
	return COMMAND_DONE;
}

/* returns: COMMAND_GO_ON, or the exit code if the value is invalid. */
static int command_set_value(const struct command_option *o, const char *value)
{
	static const char *const forms[] = { "text", "json", "xml", "prometheus", "env", nullptr };
	const char *const *words = o->words != nullptr ? o->words : forms;

	if (o->flag != nullptr)
		*o->flag = true;
	if (value == nullptr)
		return COMMAND_GO_ON;
	if (o->text != nullptr) {
		*o->text = value;
	} else if (o->list != nullptr) {
		if (o->list->count == o->most)
			return command_refuse(COMMAND_USAGE,
					      "--%s=%s: at most %" PRIu64 " values are allowed",
					      o->name, value, o->most);
		o->list->value[o->list->count++] = value;
	} else if (o->number != nullptr) {
		if (!number_read(value, o->most, o->number) || *o->number < o->least)
			return command_refuse(COMMAND_USAGE,
					      "--%s=%s: must be from %" PRIu64 " to %" PRIu64,
					      o->name, value, o->least, o->most);
	} else {
		int i = 0;

		while (words[i] != nullptr && strcmp(value, words[i]) != 0)
			i++;
		if (words[i] == nullptr || strstr(o->allowed, value) == nullptr)
			return command_refuse(COMMAND_USAGE, "--%s=%s: must be %s", o->name, value,
					      o->allowed);
		if (o->word != nullptr)
			*o->word = i;
		else
			*o->form = (enum command_form)i;
	}
	return COMMAND_GO_ON;
}

/* Convert the option table for getopt_long(). */
static void command_describe(const struct command_option *o, struct option *longs, char *letters)
{
	*letters++ = ':'; /* distinguish a missing value from an unknown option */
	*letters++ = 'h';
	for (int i = 0; o != nullptr && o->name != nullptr; o++, i++) {
		int valued = o->flag == nullptr ? required_argument : no_argument;

		CHECK(i < COMMAND_OPTIONS_MAX);
		if (o->flag != nullptr && o->number != nullptr)
			valued = optional_argument;
		*longs++ = (struct option){ o->name, valued, nullptr, COMMAND_FIRST + i };
		if (o->letter != 0)
			*letters++ = o->letter;
		if (o->letter != 0 && valued == required_argument)
			*letters++ = ':';
	}
	*longs++ = (struct option){ "help", no_argument, nullptr, 'h' };
	*longs = (struct option){};
	*letters = 0;
}

/* Find a negative number such as -1, which getopt_long() would report as an unknown option. */
static const char *command_negative(int argc, char **argv)
{
	for (int i = 1; i < argc && strcmp(argv[i], "--") != 0; i++) {
		if (argv[i][0] == '-' && argv[i - 1][0] != '-' && argv[i][1] != 0 &&
		    argv[i][1 + strspn(argv[i] + 1, "0123456789")] == 0)
			return argv[i];
	}
	return nullptr;
}

/* in: code, the result of getopt_long() for the argument `word`. */
static int command_option(const struct command_line *c, int code, const char *word)
{
	const char letter[] = { '-', (char)optopt, 0 };
	const struct command_option *o = c->options;

	if (code == ':' || code == '?' || o == nullptr) {
		if (optopt > 0 && optopt < COMMAND_FIRST)
			word = letter;
		if (code == ':' || optopt >= COMMAND_FIRST)
			return command_misused(c->name, "'", word,
					       code == ':' ? "' needs a value"
							   : "' does not take a value");
		return command_misused(c->name, "unknown option '", word, "'");
	}
	if (code >= COMMAND_FIRST)
		o += code - COMMAND_FIRST;
	else
		while (o->letter != code)
			o++;
	if (o->unsafe && strcmp(word + 2, o->name) != 0)
		return command_refuse(COMMAND_USAGE, "%s: --%s must not be abbreviated", word,
				      o->name);
	return command_set_value(o, optarg);
}

int command_read(const struct command_line *c, int *argc, char ***argv)
{
	struct option longs[COMMAND_OPTIONS_MAX + 2];
	char letters[2 * COMMAND_OPTIONS_MAX + 3];
	const char *negative = command_negative(*argc, *argv);
	int exit_code = COMMAND_GO_ON;
	int code;

	if (negative != nullptr)
		return command_refuse(COMMAND_USAGE, "%s: a number must not be negative", negative);
	command_describe(c->options, longs, letters);
	optind = 0;
	opterr = 0;
	while (exit_code == COMMAND_GO_ON &&
	       (code = getopt_long(*argc, *argv, letters, longs, nullptr)) != -1) {
		if (code == 'h') {
			(void)fputs(c->help, stdout);
			return COMMAND_DONE;
		}
		exit_code = command_option(c, code, (*argv)[optind - 1]);
	}
	if (exit_code != COMMAND_GO_ON)
		return exit_code;
	*argc -= optind;
	*argv += optind;
	if (*argc > c->most)
		return command_misused(c->name, "unexpected argument '", (*argv)[c->most], "'");
	if (*argc < c->least)
		return command_misused(c->name, "", c->needed,
				       c->most == 1 ? " is needed" : " are needed");
	return command_version_wanted ? command_version() : COMMAND_GO_ON;
}

static int command_run(const struct command_choice *choices, const char *group, int argc,
		       char **argv)
{
	for (; choices->name != nullptr; choices++)
		if (strcmp(argv[0], choices->name) == 0)
			return choices->run(argc, argv);
	return command_misused(group, "unknown command '", argv[0], "'");
}

/* Whether the word asks for help. No command has such a name. */
static bool command_is_help(const char *word)
{
	return strcmp(word, "help") == 0 || strcmp(word, "--help") == 0 || strcmp(word, "-h") == 0;
}

int command_choose(const struct command_choice *choices, const char *group, const char *help,
		   int argc, char **argv)
{
	if (argc < 2) {
		(void)fputs(help, stderr);
		return COMMAND_USAGE;
	}
	/* The command gets none of the further words, so it cannot do anything else. */
	if (strcmp(argv[1], "help") == 0 && argc > 2 && !command_is_help(argv[2])) {
		char option[] = "--help";

		return command_run(choices, group, 2, (char *[]){ argv[2], option, nullptr });
	}
	if (command_is_help(argv[1])) {
		(void)fputs(help, stdout);
		return COMMAND_DONE;
	}
	if (group[0] == 0 && (strcmp(argv[1], "--version") == 0 || strcmp(argv[1], "-V") == 0))
		return command_version();
	return command_run(choices, group, argc - 1, argv + 1);
}

const char *command_word(const char *const *words, size_t count, uint32_t value)
{
	return value < count && words[value] != nullptr ? words[value] : "?";
}

int command_end(int exit_code)
{
	bool failed = ferror(stdout) != 0;

	errno = 0; /* the reason of an earlier failure is not known */
	if (fflush(stdout) == 0 && !failed)
		return exit_code;
	(void)command_refuse(COMMAND_FAILED, "standard output: %s",
			     errno != 0 ? strerror(errno) : "could not be written");
	return exit_code == COMMAND_DONE ? COMMAND_FAILED : exit_code;
}

void command_exit(int exit_code)
{
	exit(command_end(exit_code));
}

bool command_fill_stdfds(int flags)
{
	int fd;

	do
		fd = open("/dev/null", flags);
	while (fd >= 0 && fd <= STDERR_FILENO);
	return fd >= 0 && close(fd) == 0;
}
