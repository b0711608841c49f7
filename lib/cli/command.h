/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * How a program reads its command line, reports errors and ends.
 *
 * A command describes its options in a table, which says where each value goes.  Every error is one
 * line on standard error that begins with the program's name.
 */
#ifndef QARB_CLI_COMMAND_H
#define QARB_CLI_COMMAND_H

#include <stdbool.h>
#include <stdint.h>
#include <stdio.h>

/* Exit codes of all programs. */
enum {
	COMMAND_DONE = 0,
	COMMAND_FAILED = 1,
	COMMAND_USAGE = 2,
	COMMAND_NOT_RUNNING = 3, /* the daemon */
	COMMAND_UNSAFE = 4,	 /* refused because unsafe */
	COMMAND_NOT_PERMITTED = 5,
};

/* No exit code: the command line is valid. */
enum { COMMAND_GO_ON = -1 };

enum command_form { FORM_TEXT = 0, FORM_JSON, FORM_XML, FORM_PROMETHEUS };

enum { COMMAND_OPTIONS_MAX = 12, COMMAND_LIST_MAX = 64 };

/* Values of an option that may be given several times. */
struct command_list {
	uint32_t count;
	const char *value[COMMAND_LIST_MAX];
};

struct command_option {
	const char *name; /* without its dashes; NULL ends a table */
	char letter;	  /* 0: it has none */
	/* One of these takes the value. */
	bool *flag; /* set to true: the option has no value */
	const char **text;
	struct command_list *list; /* up to `most` values */
	uint64_t *number;	   /* from `least` to `most` */
	enum command_form *form;   /* one of those that `allowed` names */
	int *word;		   /* its place in `words`, which end with NULL */
	uint64_t least;
	uint64_t most;
	const char *const *words;
	const char *allowed; /* such as "text or json" */
	bool unsafe;	     /* a flag that switches a safeguard off: it cannot be shortened */
};

struct command_line {
	const char *name; /* of the command; "": the program has one alone */
	const char *help;
	const struct command_option *options;
	/* What follows the options. */
	int least;
	int most;
	const char *needed; /* such as "one DEVICE" */
};

/* The name of the program, which every error begins with. */
extern const char *command_program;

/* Read the words behind the name of a command.  --help is known to every command.
 * out: argc and argv, the arguments that are no options; what the options point at.
 * returns: COMMAND_GO_ON, or the exit code. */
int command_read(const struct command_line *c, int *argc, char ***argv);

struct command_choice {
	const char *name; /* NULL ends a table */
	int (*run)(int argc, char **argv);
};

/* Run the command that argv[1] names.  in: group, the words before it, behind the program's name.
 * returns: the exit code. */
int command_choose(const struct command_choice *choices, const char *group, const char *help,
		   int argc, char **argv);

/* Print an error.  returns: exit_code. */
int command_refuse(int exit_code, const char *format, ...) __attribute__((format(printf, 2, 3)));
/* Print a warning. The command goes on. */
void command_warn(const char *format, ...) __attribute__((format(printf, 1, 2)));

/* The word for an enumerator, of a table by its value.  returns: "?" for a value without a word. */
#define COMMAND_WORD(words, value)                                                                 \
	command_word(words, sizeof(words) / sizeof((words)[0]), (uint32_t)(value))
const char *command_word(const char *const *words, size_t count, uint32_t value);

/* An answer that could not be written is a failure. Otherwise a file for monitoring could be cut
 * without notice.
 * returns: the exit code of the program. */
int command_end(int exit_code);

#endif
