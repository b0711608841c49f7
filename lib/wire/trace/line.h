/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * One line of text for each event that a decider received and each action that it returned.
 * The lines are complete: replaying the events reproduces the run bit for bit.
 *
 *	begin format=1 node=1 incarnation=0x1f start=5000
 *	event read_done now=5130 entropy=0x7 arbiter=0 token=3 ... s0=ok,1,38:0a/40:02
 *	action read arbiter=0 token=4 mask=0x3
 *
 * A slot is recorded as the bytes that differ from its previous read on the same arbiter. So the
 * writer and the reader both keep that state, and neither may skip a line.
 */
#ifndef QARB_WIRE_TRACE_LINE_H
#define QARB_WIRE_TRACE_LINE_H

#include <stddef.h>

#include "model/action.h"
#include "wire/line_codec.h"

/* The longest line: a read in which every byte of every slot changed. */
enum { TRACELINE_SIZE = 4096 + NODES_MAX * 4200 };

/* The slots as the previous lines left them. About 1 MiB, so never put it on the stack. */
struct traceline {
	struct slot_read read[ARBITERS_MAX][NODES_MAX];
	struct slot written[ARBITERS_MAX];
};

enum trace_kind { TRACE_BEGIN = 0, TRACE_EVENT, TRACE_ACTION };

struct trace_item {
	enum trace_kind kind;
	struct identity begin;
	struct event event; /* u.io.slots is valid until the next line is read */
	struct action action;
	struct slot block; /* of ACTION_WRITE_SLOT */
};

/* The words of the trace for these enums. */
extern const char *const tracename_log_event[LOG_EVENT_COUNT];
extern const char *const tracename_rc[RC_COUNT];
extern const char *const tracename_fencing[FENCING_RESULT_COUNT];

void traceline_init(struct traceline *t);

/* out: line, at most size bytes, without a newline or NUL.
 * returns: its length; 0, with the state unchanged, if a value is out of range or the line does not
 * fit (it always fits into TRACELINE_SIZE). */
size_t traceline_write_begin(const struct identity *b, char *line, size_t size);
size_t traceline_write_event(struct traceline *t, const struct event *e, char *line, size_t size);
/* in: block, of ACTION_WRITE_SLOT; otherwise it is not used and may be nullptr. */
size_t traceline_write_action(struct traceline *t, const struct action *a, const struct slot *block,
			      char *line, size_t size);

/* in: line, `length` bytes without a newline. The caller must skip empty lines and comments (#).
 * out: item; on failure, column is the position of the first unexpected byte, counted from 1.
 * returns: RC_OK | RC_SYNTAX, after which t must be initialised again. */
enum rc traceline_read(struct traceline *t, const char *line, size_t length,
		       struct trace_item *item, uint32_t *column);

/* The members of the policy, in the order of the table of keys. */
void traceline_walk_policy(struct line_codec *l, struct policy *p);

/* --- slot.c: slots in a line, as the bytes that changed since the previous line */
/* in: old, the previous content of the slot; reading replaces it with the new content.
 * in: s, the slot to write; not used when reading. */
void traceslot_walk(struct line_codec *l, struct slot *old, const struct slot *s);

/* The slots of a read event.  in and out: last, the NODES_MAX results of the previous reads. */
void traceslot_read(struct slot_read *last, struct line_codec *l, struct event *e);
void traceslot_write(struct slot_read *last, struct line_codec *l, const struct event *e);

/* The data of a `snapshot` line: bytes in hexadecimal, runs of zeros as `zN.`.
 * out: text, without a NUL.  returns: its length, below text_size; 0 if it does not fit. */
size_t tracesnapshot_write(const void *state, size_t size, char *text, size_t text_size);
/* in: text, which needs no NUL.  out: state.  returns: whether the text encodes exactly size
 * bytes. */
bool tracesnapshot_read(const char *text, size_t length, void *state, size_t size);

#endif
