/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * qarbctl replay: runs the events of a trace through its protocol, and compares the actions with
 * the recorded ones. qarbctl trace flushes the flight recorder, which writes the traces.
 */
#include <errno.h>
#include <inttypes.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/crc32c.h"
#include "protocol/protocol.h"
#include "qarbctl/shared/ctl.h"
#include "wire/trace/line.h"

static const char replay_help[] =
	"Usage: qarbctl replay FILE\n"
	"Run the events of a trace through this version's decision logic, and print the first\n"
	"action that differs from the recorded one. If FILE is -, read standard input.\n"
	"\n"
	"Exit status: 0 if all actions match, 1 if one differs or the trace cannot be read.\n";

static const char trace_help[] =
	"Usage: qarbctl trace\n"
	"Flush the flight recorder and print the name of its newest file, which\n"
	"'qarbctl replay' can read.\n";

struct replay {
	struct protocol protocol;
	struct actions actions;
	struct traceline reader; /* state for reading the lines of the file */
	struct traceline mirror; /* state for writing lines */
	struct trace_item item;
	bool begun;
	uint32_t taken; /* actions of this batch that were compared */
	uint64_t line_number;
	uint64_t event_line;
	uint64_t events;
	uint64_t compared;
	char made[TRACELINE_SIZE];
};

/* Print why the replay stops at this line. returns: false. */
[[gnu::format(printf, 2, 3)]]
static bool replay_stop(uint64_t line, const char *format, ...)
{
	va_list ap;

	(void)printf("line %" PRIu64 ": ", line);
	va_start(ap, format);
	(void)vprintf(format, ap);
	va_end(ap);
	(void)putchar('\n');
	return false;
}

/* returns: whether the trace had all actions of the last event. */
static bool replay_batch_done(const struct replay *r)
{
	return r->taken >= r->actions.count ||
	       replay_stop(r->event_line, "differs: the trace lacks %u of this version's actions",
			   r->actions.count - r->taken);
}

static bool replay_event(struct replay *r)
{
	if (!r->begun)
		return replay_stop(r->line_number, "the start of the trace is missing: expected a "
						   "begin or snapshot line before the first event");
	/* A line only records what has changed, so the writer must see every event too. */
	if (!replay_batch_done(r) ||
	    traceline_write_event(&r->mirror, &r->item.event, r->made, sizeof(r->made)) == 0)
		return false;
	r->taken = 0;
	r->event_line = r->line_number;
	protocol_step(&r->protocol, &r->item.event, &r->actions);
	r->events++;
	return true;
}

static bool replay_action(struct replay *r, const char *line, size_t length)
{
	const struct action *a;
	size_t n;

	if (r->taken >= r->actions.count)
		return replay_stop(
			r->line_number,
			"differs: this version does not take the recorded action:\n  %.*s",
			(int)length, line);
	a = &r->actions.action[r->taken++];
	n = traceline_write_action(&r->mirror, a, &r->actions.block[a->arbiter_index], r->made,
				   sizeof(r->made));
	r->compared++;
	return (n == length && memcmp(r->made, line, n) == 0) ||
	       replay_stop(r->line_number, "differs:\n  recorded %.*s\n  replayed %.*s",
			   (int)length, line, (int)n, r->made);
}

/* A begin or snapshot line has set the state of the rules. returns: true. */
static bool replay_restart(struct replay *r)
{
	traceline_init(&r->reader);
	traceline_init(&r->mirror);
	r->actions.count = r->taken = 0;
	r->begun = true;
	return true;
}

/* A trace may begin with the whole state, in the memory layout of this version. The rules trust
 * their state, so the checksum must be right. */
static bool replay_snapshot(struct replay *r, const char *line, size_t length)
{
	const char *head = text_make("snapshot version=%s size=%zu ", QARB_VERSION,
				     sizeof(r->protocol));
	uint32_t sum;
	const char *data = strstr(line, " data=");

	if (!replay_batch_done(r))
		return false;
	if (data == nullptr || strncmp(line, head, strlen(head)) != 0)
		return replay_stop(r->line_number, "the snapshot was written by another version: "
						   "use that version's qarbctl");
	data += strlen(" data=");
	if (!tracesnapshot_read(data, (size_t)(line + length - data), &r->protocol,
				sizeof(r->protocol)) ||
	    sscanf(line + strlen(head), "crc=%" SCNx32, &sum) != 1 ||
	    sum != crc32c_sum(&r->protocol, sizeof(r->protocol)))
		return replay_stop(r->line_number, "the snapshot is damaged");
	return replay_restart(r);
}

static bool replay_line(struct replay *r, const char *line, size_t length)
{
	uint32_t column = 0;
	enum rc rc;

	if (length == 0 || line[0] == '#')
		return true;
	if (strncmp(line, "snapshot ", 9) == 0)
		return replay_snapshot(r, line, length);
	rc = traceline_read(&r->reader, line, length, &r->item, &column);
	if (rc != RC_OK) {
		(void)printf("line %" PRIu64 ", column %u: %s\n", r->line_number, column,
			     rc_text(rc));
		return false;
	}
	if (r->item.kind == TRACE_EVENT)
		return replay_event(r);
	if (r->item.kind == TRACE_ACTION)
		return replay_action(r, line, length);
	protocol_init(&r->protocol, &r->item.begin);
	return replay_batch_done(r) && replay_restart(r);
}

static bool replay_file(struct replay *r, const char *path)
{
	FILE *f = strcmp(path, "-") == 0 ? stdin : fopen(path, "r");
	bool same = true;
	char *line = nullptr;
	size_t size = 0;
	ssize_t n;

	if (f == nullptr)
		COMMAND_FAIL(COMMAND_FAILED, "%s: %s", path, strerror(errno));
	while (same && (n = getline(&line, &size, f)) > 0) {
		r->line_number++;
		if (line[n - 1] != '\n')
			break; /* the last line may be incomplete if the recorder was killed */
		same = replay_line(r, line, (size_t)n - 1);
	}
	if (ferror(f) != 0) {
		(void)command_refuse(COMMAND_FAILED, "%s: %s", path, strerror(errno));
		same = false;
	}
	free(line);
	if (f != stdin)
		(void)fclose(f);
	return same;
}

int replay_main(int argc, char **argv)
{
	const struct command_line line = { "replay", replay_help, nullptr, 1, 1, "one file" };
	static struct replay r;

	ctl_parse(&line, &argc, &argv);
	memset(&r, 0, sizeof(r));
	if (!replay_file(&r, argv[0]))
		return COMMAND_FAILED;
	if (r.events == 0)
		return command_refuse(COMMAND_FAILED, "%s: contains no events", argv[0]);
	(void)printf("all actions match: %" PRIu64 " events, %" PRIu64 " actions\n", r.events,
		     r.compared);
	return COMMAND_DONE;
}

int trace_main(int argc, char **argv)
{
	const struct command_line line = { "trace", trace_help, nullptr, 0, 0, nullptr };

	ctl_parse(&line, &argc, &argv);
	(void)puts(ctl_answer(&(struct ipc_request){ .type = IPC_TRACE })->text);
	return COMMAND_DONE;
}
