/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Command-line parsing, error messages and exit codes of the tools.
 *
 * A command describes its options in a table, which says where each value goes. Every error is one
 * line on standard error that begins with the program's name.
 */
#ifndef QARB_CLI_COMMAND_H
#define QARB_CLI_COMMAND_H

#include <stdint.h>
#include <stdio.h>

/* Exit codes of all programs. */
enum {
	COMMAND_DONE = 0,
	COMMAND_FAILED = 1,
	COMMAND_USAGE = 2,
	COMMAND_NOT_RUNNING = 3, /* the daemon is not running */
	COMMAND_UNSAFE = 4,	 /* refused because unsafe */
	COMMAND_NOT_PERMITTED = 5,
};

/* Not an exit code: the command line is valid, so continue. */
enum { COMMAND_GO_ON = -1 };

enum command_form { FORM_TEXT = 0, FORM_JSON, FORM_XML, FORM_PROMETHEUS, FORM_ENV };

enum { COMMAND_OPTIONS_MAX = 16, COMMAND_LIST_MAX = 64 };

/* Values of an option that may be given several times. */
struct command_list {
	uint32_t count;
	const char *value[COMMAND_LIST_MAX];
};

struct command_option {
	const char *name; /* without its dashes; nullptr ends a table */
	char letter;	  /* the short option, or 0 */
	/* One of these pointers is set, and receives the value. If flag is set in addition to
	 * number, the value may be left out. Such an option has no letter. */
	bool *flag; /* set to true: the option has no value */
	const char **text;
	struct command_list *list; /* up to `most` values */
	uint64_t *number;	   /* from `least` to `most` */
	enum command_form *form;   /* one of the formats that `allowed` lists */
	int *word;		   /* the index in `words`, which ends with nullptr */
	uint64_t least;
	uint64_t most;
	const char *const *words;
	const char *allowed; /* such as "text or json" */
	bool unsafe;	     /* the flag disables a safeguard, so it must not be abbreviated */
};

struct command_line {
	const char *name; /* of the subcommand; "" if the program has none */
	const char *help;
	const struct command_option *options; /* may be nullptr */
	/* The minimum and maximum number of arguments. */
	int least;
	int most;
	const char *needed; /* such as "one DEVICE" */
};

/* The name of the program, which every error begins with. */
extern const char *command_program;
/* While this is set, every error also names it: the file whose options are being read. */
extern const char *command_source;
/* The flag for the option --version. command_read() then prints the version and is done. */
extern bool command_version_wanted;

/* Open /dev/null for each of the descriptors 0, 1 and 2 that is missing. Otherwise the next file,
 * such as a lock or a quorum disk, would get that number and receive the program's messages.
 * in: flags, for open(2). With O_RDWR, output is discarded. With O_RDONLY, writes fail, so the exit
 * status shows that the output was lost.
 * returns: whether all three are open. Call this first in main(). */
bool command_fill_stdfds(int flags);

/* Parse the options and arguments of a command. Every command has --help.
 * out: argc and argv, the remaining arguments; the variables that the option table points to.
 * returns: COMMAND_GO_ON, or the exit code. */
int command_read(const struct command_line *c, int *argc, char ***argv);

struct command_choice {
	const char *name; /* nullptr ends a table */
	int (*run)(int argc, char **argv);
};

/* Run the command that argv[1] names. A program's top level also has --version.
 * in: group, the enclosing command, such as "disk", or "".
 * returns: the exit code. */
int command_choose(const struct command_choice *choices, const char *group, const char *help,
		   int argc, char **argv);

/* Print an error.  returns: exit_code. */
[[gnu::format(printf, 2, 3)]]
int command_refuse(int exit_code, const char *format, ...);
/* Print a warning. The command goes on. The format must be a literal. */
#define command_warn(...) ((void)command_refuse(COMMAND_DONE, "warning: " __VA_ARGS__))

/* Look up the name of an enum value in a table. returns: "?" if it has none. */
#define COMMAND_WORD(words, value)                                                                 \
	command_word(words, sizeof(words) / sizeof((words)[0]), (uint32_t)(value))
const char *command_word(const char *const *words, size_t count, uint32_t value);

/* Flush standard output, and turn a write error into a failure. Otherwise a file for monitoring
 * could be truncated unnoticed.
 * returns: the exit code of the program. */
int command_end(int exit_code);
/* End the program after command_end(). COMMAND_FAIL() first prints an error. */
[[noreturn]] void command_exit(int exit_code);
#define COMMAND_FAIL(exit_code, ...) command_exit(command_refuse(exit_code, __VA_ARGS__))

#endif
