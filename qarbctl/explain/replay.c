/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Qarbctl replay. Runs the events of a trace through the deciding code, and compares its
 * actions with the recorded ones.
 */
#include <errno.h>
#include <inttypes.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/crc32c.h"
#include "base/util.h"
#include "core/arb.h"
#include "qarbctl/shared/ctl.h"
#include "wire/traceline.h"
#include "wire/tracesnap.h"

static const char replay_help[] =
	"Usage: qarbctl replay FILE\n"
	"Run the events of a trace through the deciding code of this version.  Print where its\n"
	"actions differ from those that were recorded.  FILE - is standard input.\n"
	"\n"
	"Exit status: 0 all the same, 1 something differs or the trace cannot be read.\n";

struct replay {
	struct arb arb;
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
	int error; /* errno, if the file could not be read */
	char made[TRACELINE_SIZE];
};

/* Were all actions of the batch in the file? */
static bool replay_batch_done(const struct replay *r)
{
	if (r->taken >= r->actions.count)
		return true;
	(void)printf("line %" PRIu64
		     ": differs: %u action%s asked for now that the trace does not have\n",
		     r->event_line, r->actions.count - r->taken,
		     r->actions.count - r->taken == 1 ? "" : "s");
	return false;
}

static bool replay_event(struct replay *r)
{
	if (!r->begun) {
		(void)printf("line %" PRIu64
			     ": an event before any begin line: this file is the later "
			     "part of a trace\n",
			     r->line_number);
		return false;
	}
	if (!replay_batch_done(r))
		return false;
	/* The writer must see every event, too. */
	if (traceline_write_event(&r->mirror, &r->item.event, r->made, sizeof(r->made)) == 0)
		return false;
	r->actions.count = r->actions.notes_dropped = 0;
	r->taken = 0;
	r->event_line = r->line_number;
	arb_step(&r->arb, &r->item.event, &r->actions);
	r->events++;
	return true;
}

static bool replay_action(struct replay *r, const char *line, size_t length)
{
	const struct action *a;
	size_t n;

	if (r->taken >= r->actions.count) {
		(void)printf("line %" PRIu64
			     ": differs: the trace has an action that is not asked for now:\n"
			     "  %.*s\n",
			     r->line_number, (int)length, line);
		return false;
	}
	a = &r->actions.action[r->taken++];
	n = traceline_write_action(
		&r->mirror, a,
		a->type == ACTION_WRITE_SLOT ? &r->actions.block[a->arbiter_index] : NULL, r->made,
		sizeof(r->made));
	r->compared++;
	if (n == length && memcmp(r->made, line, n) == 0)
		return true;
	(void)printf("line %" PRIu64 ": differs:\n  then %.*s\n  now  %.*s\n", r->line_number,
		     (int)length, line, (int)n, r->made);
	return false;
}

/* A damaged state can crash the deciding code, which trusts it. */
static void replay_fell(int signal_number)
{
	static const char text[] = "qarbctl: replay: the trace cannot be replayed: its snapshot is "
				   "damaged\n";

	(void)signal_number;
	(void)!write(STDERR_FILENO, text, sizeof(text) - 1);
	_exit(COMMAND_FAILED);
}

/* in: text, between the head of a snapshot and its data. returns: whether the checksum is right.
 * Older traces have none: a damaged one of those may crash, which is reported. */
static bool replay_verifies(const struct replay *r, const char *text)
{
	static const int falls[] = { SIGSEGV, SIGBUS, SIGABRT, SIGFPE, SIGILL };
	uint32_t sum;

	if (sscanf(text, "crc=%" SCNx32, &sum) == 1)
		return sum == crc32c_sum(&r->arb, sizeof(r->arb));
	for (size_t i = 0; i < ARRAY_SIZE(falls); i++)
		(void)signal(falls[i], replay_fell);
	return true;
}

/* A trace may begin with the whole state, in the memory layout of this version. */
static bool replay_snapshot(struct replay *r, const char *line, size_t length)
{
	char head[128];
	const char *data = strstr(line, " data=");

	(void)snprintf(head, sizeof(head), "snapshot version=%s size=%zu ", QARB_VERSION,
		       sizeof(r->arb));
	if (r->begun && !replay_batch_done(r))
		return false;
	if (data == NULL || strncmp(line, head, strlen(head)) != 0) {
		(void)printf("line %" PRIu64
			     ": the snapshot is of another version: replay it with that "
			     "version's qarbctl\n",
			     r->line_number);
		return false;
	}
	data += strlen(" data=");
	if (!tracesnap_read(data, (size_t)(line + length - data), &r->arb, sizeof(r->arb)) ||
	    !replay_verifies(r, line + strlen(head))) {
		(void)printf("line %" PRIu64 ": the snapshot is damaged\n", r->line_number);
		return false;
	}
	traceline_init(&r->reader);
	traceline_init(&r->mirror);
	r->actions.count = r->taken = 0;
	r->begun = true;
	return true;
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
	switch (r->item.kind) {
	case TRACE_BEGIN: {
		struct identity me = { .node_id = r->item.begin.node_id,
				       .incarnation = r->item.begin.incarnation,
				       .now_ms = r->item.begin.start_ms };

		if (r->begun && !replay_batch_done(r))
			return false;
		traceline_init(&r->mirror);
		r->actions.count = r->taken = 0;
		arb_init(&r->arb, &me);
		r->begun = true;
		return true;
	}
	case TRACE_EVENT:
		return replay_event(r);
	case TRACE_ACTION:
		return replay_action(r, line, length);
	}
	return false;
}

static bool replay_file(struct replay *r, FILE *f)
{
	bool same = true;
	char *line = NULL;
	size_t room = 0;
	ssize_t n;

	while (same && (n = getline(&line, &room, f)) >= 0) {
		size_t length = (size_t)n;

		r->line_number++;
		if (length > 0 && line[length - 1] == '\n')
			length--;
		else
			break; /* the last line may be cut if the recorder was killed */
		if (strncmp(line, "begin ", 6) == 0)
			traceline_init(&r->reader);
		same = replay_line(r, line, length);
	}
	if (ferror(f) != 0) {
		r->error = errno;
		same = false;
	}
	free(line);
	return same;
}

int replay_main(int argc, char **argv)
{
	static const struct command_option options[] = { { 0 } };
	static const struct command_line line = {
		"replay", replay_help, options, 1, 1, "one file"
	};
	int exit_code = command_read(&line, &argc, &argv);
	struct replay *r;
	bool same;
	FILE *f;

	if (exit_code != COMMAND_GO_ON)
		return exit_code;
	f = strcmp(argv[0], "-") == 0 ? stdin : fopen(argv[0], "r");
	if (f == NULL)
		return command_refuse(COMMAND_FAILED, "%s: %s", argv[0], strerror(errno));
	r = calloc(1, sizeof(*r));
	if (r == NULL)
		return command_refuse(COMMAND_FAILED, "no memory");
	same = replay_file(r, f);
	exit_code = same ? COMMAND_DONE : COMMAND_FAILED;
	if (r->error != 0)
		(void)command_refuse(exit_code, "%s: %s", argv[0], strerror(r->error));
	else if (same && r->events == 0)
		exit_code = command_refuse(COMMAND_FAILED, "%s: holds no event", argv[0]);
	else if (same)
		(void)printf("the same: %" PRIu64 " events, %" PRIu64 " actions\n", r->events,
			     r->compared);
	if (f != stdin)
		(void)fclose(f);
	free(r);
	return exit_code;
}
