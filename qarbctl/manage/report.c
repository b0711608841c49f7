/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * `qarbctl report`: creates a tar archive (ustar) for a bug report. The archive is sent to
 * strangers, so it leaves out keys, passwords, program arguments and the comments of the
 * configuration, even where another output quotes them. It has no line of a log and no output of an
 * agent or a heuristic, because these can have any secret. So it has no timeline.
 */
#include <ctype.h>
#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <sys/utsname.h>
#include <unistd.h>

#include "cib/programs.h"
#include "model/config_key.h"
#include "qarbctl/shared/ctl.h"
#include "sys/child.h"
#include "sys/smallfile.h"
#include "sys/tracefile.h"

static const char report_help[] =
	"Usage: qarbctl report [--config=FILE] [ARCHIVE]\n"
	"Collect what a bug report needs in one tar archive: status, why, timing, check, "
	"versions,\n"
	"configuration and the flight recorder.  Keys, passwords, arguments of programs and\n"
	"comments are left out.  ARCHIVE must not exist (default qarb-report-NODE-TIME.tar).\n"
	"\n"
	"  -c, --config=FILE     (default /etc/corosync/corosync.conf)\n";

enum {
	TAR_BLOCK = 512,
	/* A file of the flight recorder has a little more than 4 MiB at most. */
	MEMBER_SIZE = 8 << 20,
	/* A shorter secret could match part of an ordinary word. */
	SECRET_SHORTEST = 5,
	SECRET_SURE = 12,
	RUN_MS = 30000,
};

struct report {
	FILE *archive;
	char node[65];
	time_t now;
	const char *config;
	FILE *learned; /* a stream that appends to `secrets` */
	char *secrets; /* each ends with a NUL */
	size_t secrets_size;
	char input[MEMBER_SIZE];
	char output[MEMBER_SIZE];
};

/* Copy the text to r->output, with asterisks in place of each known secret. A quoted secret may be
 * truncated, so search for its beginning. Search in the unchanged text, because two secrets may
 * have the same beginning. */
static void report_hide(struct report *r, const char *text, size_t size)
{
	const char *end = text + size;

	memcpy(r->output, text, size);
	for (size_t i = 0; i < r->secrets_size; i += strlen(r->secrets + i) + 1) {
		const char *secret = r->secrets + i;
		size_t length = strnlen(secret, SECRET_SURE);
		const char *at = text;

		while ((at = memmem(at, (size_t)(end - at), secret, length)) != nullptr)
			for (const char *p = secret; at < end && *p != 0 && *p == *at; p++)
				r->output[at++ - text] = '*';
	}
}

/* Write the text as a file of the archive. */
static void report_add(struct report *r, const char *name, const char *text, size_t size)
{
	static const char zeros[TAR_BLOCK];
	char head[TAR_BLOCK + 1] = "";
	unsigned sum = 0;

	report_hide(r, text, size);
	(void)snprintf(head, 100, "qarb-report-%s/%s", r->node, name);
	(void)snprintf(head + 100, 8, "%07o", 0600);
	(void)snprintf(head + 108, 8, "%07o", 0);
	(void)snprintf(head + 116, 8, "%07o", 0);
	(void)snprintf(head + 124, 12, "%011zo", size);
	(void)snprintf(head + 136, 12, "%011llo", (unsigned long long)r->now);
	memset(head + 148, ' ', 8); /* the checksum is computed with blanks in its own field */
	head[156] = '0';
	memcpy(head + 257, "ustar\00000", 8);
	for (size_t i = 0; i < TAR_BLOCK; i++)
		sum += (unsigned char)head[i];
	(void)snprintf(head + 148, 8, "%06o", sum);
	(void)fwrite(head, 1, TAR_BLOCK, r->archive);
	(void)fwrite(r->output, 1, size, r->archive);
	(void)fwrite(zeros, 1, (TAR_BLOCK - size % TAR_BLOCK) % TAR_BLOCK, r->archive);
}

/* Add a file. If it cannot be read, add the reason. */
static void report_file(void *report, const char *path)
{
	struct report *r = report;
	ssize_t n = smallfile_read(AT_FDCWD, path, 0, r->input, sizeof(r->input));

	if (n < 0)
		n = snprintf(r->input, sizeof(r->input), "%s: %s\n", path, strerror(errno));
	report_add(r, basename(path), r->input, (size_t)n);
}

/* Add the output and errors of a command. The command runs in a child process, so that its exit or
 * a hang does not end the report.
 * in: run, nullptr for an external program; words, ended by nullptr. */
static void report_run(struct report *r, const char *name, int (*run)(int argc, char **argv),
		       const char *const *words)
{
	const struct child_options o = { .function = run,
					 .output_max = MEMBER_SIZE,
					 .timeout_ms = RUN_MS,
					 .slow_note = text_make("note: waiting for %s", name) };
	char *output;
	const char *text = child_run(words, &o, &output) != CHILD_NOT_RUN
				   ? output
				   : text_make("%s: %s\n", words[0], strerror(errno));

	report_add(r, name, text, strlen(text));
	free(output);
}

static void report_learn(struct report *r, const char *text, size_t length)
{
	if (length >= SECRET_SHORTEST)
		(void)fprintf(r->learned, "%.*s%c", (int)length, text, 0);
}

/* returns: whether the text looks like a name, a number, a path, an address, or a list of them.
 * in: more, additional characters to allow. */
static bool report_is_plain(const char *text, size_t length, const char *more)
{
	for (size_t i = 0; i < length; i++)
		if (!isalnum((unsigned char)text[i]) && strchr("/._-+:,%[]{", text[i]) == nullptr &&
		    strchr(more, text[i]) == nullptr)
			return false;
	return length == 0 || text[0] != '-';
}

/* returns: how much of a value may be shown. Any key may hold a command, even a misspelled key. So
 * decide by the form of the value, and show at most its first word. */
static size_t report_shown(const char *key, const char *value)
{
	static const char *const secret[] = { "key", "pass", "secret", "cred" };
	const char *dot = strrchr(key, '.');
	const char *name = dot != nullptr ? dot + 1 : key;
	size_t word = strcspn(value, " \t");

	/* A file name is not a secret, and totem's token is a timeout. */
	for (size_t i = 0; i < ARRAY_SIZE(secret); i++)
		if (strcasestr(name, secret[i]) != nullptr && strcmp(name, "keyfile") != 0)
			return 0;
	if (strcasestr(name, "token") != nullptr && strspn(value, "0123456789") != word)
		return 0;
	if (config_key_is_public(name) && report_is_plain(value, strlen(value), " \t"))
		return strlen(value);
	return report_is_plain(value, word, "") ? word : 0;
}

/* Remember the hidden part of a line as a secret. in: hidden, the tail of value. */
static void report_learn_value(struct report *r, const char *key, const char *value,
			       const char *hidden)
{
	char quoted[CONFIG_LINE_SIZE];
	size_t length = (size_t)snprintf(quoted, sizeof(quoted), "%s = %s", key, value);

	/* A short secret is too common to search for. So include the text that precedes it in an
	 * error message. */
	if (strlen(hidden) < SECRET_SHORTEST && length >= SECRET_SHORTEST &&
	    length < sizeof(quoted))
		report_learn(r, quoted + length - SECRET_SHORTEST, SECRET_SHORTEST);
	/* Corosync treats the text before a brace as a section name, and may quote just that. */
	length = strcspn(hidden, "{");
	while (length > 0 && isblank((unsigned char)hidden[length - 1]))
		length--;
	report_learn(r, hidden, length);
	report_learn(r, hidden, strlen(hidden));
	/* A word of the form NAME=VALUE may be quoted on its own. */
	for (const char *p = hidden; *p != 0; p += strspn(p, " \t")) {
		size_t word = strcspn(p, " \t");

		if (memchr(p, '=', word) != nullptr)
			report_learn(r, p, word);
		p += word;
	}
}

/* in: line, without white space at its end. */
static void report_config_line(struct report *r, FILE *out, const char *line)
{
	const char *start = line + strspn(line, " \t");
	size_t length = strcspn(start, " \t:{}");
	const char *mark = start + length + strspn(start + length, " \t");
	const char *value = *mark != 0 ? mark + 1 + strspn(mark + 1, " \t") : mark;
	const char *end = mark + 1; /* end of the part that is shown */
	char key[CONFIG_KEY_SIZE];

	if (*start == '#') {
		(void)fprintf(out, "%.*s#\n", (int)(start - line), line);
		return;
	}
	(void)snprintf(key, sizeof(key), "%.*s", (int)length, start);
	if (*mark == 0 || strchr(":{}", *mark) == nullptr || !report_is_plain(start, length, "")) {
		/* The start of the value is unknown here. An error message would quote the line as
		 * a key. */
		value = end = start;
		report_learn(r, start, strcspn(start, ":"));
	} else if (*mark == ':' && report_shown(key, value) != 0) {
		end = value + report_shown(key, value);
	}
	if (*end == 0) {
		(void)fprintf(out, "%s\n", line);
		return;
	}
	report_learn_value(r, key, value, end + strspn(end, " \t"));
	(void)fprintf(out, "%.*s (left out)\n", (int)(end - line), line);
}

static void report_config(struct report *r)
{
	FILE *in = fopen(r->config, "re");
	FILE *out = fmemopen(r->input, sizeof(r->input), "w");
	char *line = nullptr;
	size_t size = 0;

	r->learned = open_memstream(&r->secrets, &r->secrets_size);
	if (r->learned == nullptr || out == nullptr)
		abort();
	if (in == nullptr)
		(void)fprintf(out, "%s: %s\n", r->config, strerror(errno));
	while (in != nullptr && getline(&line, &size, in) >= 0) {
		for (size_t n = strlen(line); n > 0 && isspace((unsigned char)line[n - 1]); n--)
			line[n - 1] = 0;
		report_config_line(r, out, line);
	}
	free(line);
	size = (size_t)ftell(out);
	if (in != nullptr)
		(void)fclose(in);
	(void)fclose(out);
	/* Without the list of secrets, nothing could be hidden. */
	if (fclose(r->learned) != 0)
		abort();
	report_add(r, "corosync.conf", r->input, size);
}

static int print_pacemaker_version(int, char **)
{
	struct cibprograms_result r = cibprograms_run(
		&(struct cibprograms_call){ PROGRAM_PACEMAKERD, .args = { "--version" } });

	if (r.code == CHILD_NOT_RUN)
		(void)printf("pacemakerd: %s\n", r.errors);
	else
		(void)printf("%s%s", r.output, r.errors);
	cibprograms_free(&r);
	return COMMAND_DONE;
}

/* in: given, whether the user has named the configuration file. */
static void report_collect(struct report *r, bool given)
{
	const struct {
		const char *name;
		int (*run)(int argc, char **argv);
		const char *words[5];
	} table[] = {
		{ "check.txt", check_main, { "check", "--config", r->config } },
		/* timing asks the daemon, unless a file is given. */
		{ "timing.txt",
		  timing_main,
		  { "timing", given ? "--config" : nullptr, r->config } },
		{ "status.txt", status_main, { "status" } },
		{ "status.json", status_main, { "status", "--output-as=json" } },
		{ "why.txt", why_main, { "why" } },
		{ "why.json", why_main, { "why", "--output-as=json" } },
		{ "corosync-version.txt", nullptr, { "corosync", "-v" } },
		{ "pacemaker-version.txt", print_pacemaker_version, { "version" } },
		/* This makes the flight recorder write its files. */
		{ "trace.txt", trace_main, { "trace" } },
	};
	const char *version;
	struct utsname u = {};

	/* This must come first: it collects the secrets to hide in the other outputs. */
	report_config(r);
	for (size_t i = 0; i < ARRAY_SIZE(table); i++)
		report_run(r, table[i].name, table[i].run, table[i].words);
	tracefile_visit(report_file, r);
	report_file(r, "/etc/os-release");
	(void)uname(&u);
	version = text_make("qarbctl %s\n%s %s %s %s\n", QARB_VERSION, u.sysname, u.release,
			    u.version, u.machine);
	report_add(r, "version.txt", version, strlen(version));
}

int report_main(int argc, char **argv)
{
	static const char end[2 * TAR_BLOCK];
	static struct report r;
	const char *config = nullptr;
	const struct command_option options[] = { { "config", 'c', .text = &config }, { 0 } };
	const struct command_line line = { "report", report_help, options, 0, 1, nullptr };
	const char *path;
	char when[32] = "";
	struct tm tm;
	int fd, exit_code;

	ctl_parse(&line, &argc, &argv);
	r.now = time(nullptr);
	r.config = config != nullptr ? config : CTL_CONFIG;
	if (gethostname(r.node, sizeof(r.node) - 1) != 0 || strchr(r.node, '/') != nullptr)
		(void)snprintf(r.node, sizeof(r.node), "node");
	if (localtime_r(&r.now, &tm) != nullptr)
		(void)strftime(when, sizeof(when), "%Y%m%d-%H%M%S", &tm);
	path = argc != 0 ? argv[0] : text_make("qarb-report-%s-%s.tar", r.node, when);

	fd = open(path, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0600);
	r.archive = fd >= 0 ? fdopen(fd, "w") : nullptr;
	if (r.archive == nullptr && errno == EEXIST)
		return command_refuse(COMMAND_UNSAFE, "%s: already exists and is not overwritten",
				      path);
	if (r.archive == nullptr)
		return command_refuse(COMMAND_FAILED, "%s: %s", path, strerror(errno));
	report_collect(&r, config != nullptr);
	free(r.secrets);
	(void)fwrite(end, 1, sizeof(end), r.archive);
	if (fflush(r.archive) != 0 || ferror(r.archive) != 0 || fsync(fd) != 0 ||
	    fclose(r.archive) != 0) {
		exit_code = command_refuse(COMMAND_FAILED, "%s: %s", path, strerror(errno));
		(void)unlink(path);
		return exit_code;
	}
	(void)printf("%s\n", path);
	return COMMAND_DONE;
}
