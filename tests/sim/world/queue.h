/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * sim: the queue of everything that will happen.  Times are microseconds of the virtual clock.
 * Events of one instant happen in the order in which they were made.
 */
#ifndef QARB_SIM_QUEUE_H
#define QARB_SIM_QUEUE_H

#include <stdint.h>

#define MS ((uint64_t)1000)
#define SEC ((uint64_t)1000000)
#define NEVER UINT64_MAX

struct world;

/* Grouped by the file that handles them: see dispatch(). */
enum ev_kind {
	/* process.c and voter.c */
	EV_DECIDER_TIMER,
	EV_DECIDER_EVENT,
	EV_DECIDER_START,
	EV_DISK_OPEN,
	EV_VOTER_START,
	EV_VOTER_CONNECT,
	EV_VOTER_NOTIFY,
	EV_VOTER_WAKE,
	EV_VOTER_ORPHAN,
	EV_POLL_SEND,
	EV_POLL_HANDLE,
	EV_POLL_RETURN,
	EV_WORKER_START,
	EV_SERVICE_START,
	EV_DAEMON_START,
	EV_CS_START,
	EV_HELLO,
	EV_CONT,
	EV_PATH_OK,
	/* worker.c */
	EV_WRITE_HALF,
	EV_WRITE_LAND,
	EV_WRITE_END,
	EV_WRITE_UNKNOWN,
	EV_READ_SAMPLE,
	EV_READ_END,
	/* votequorum.c */
	EV_RING_FORM,
	EV_TOKEN_LOST,
	EV_CHECKS_STEP,
	EV_ENDER_STEP,
	EV_RING_INSTALL,
	EV_RING_INFO,
	EV_RING_ACTIVATE,
	EV_NODEINFO,
	EV_QDEVICE_TIMER,
	EV_REGISTERED,
	/* schedule.c */
	EV_FAULT,
	EV_PHASE,
	/* fencing.c */
	EV_FENCE, /* the fence bridge tries again */
	EV_POWER_ON,
	EV_SELF, /* the node reboots itself */
	/* watchdog.c */
	EV_DOG,
	EV_DOG_CHECK,
	/* link.c and witness.c */
	EV_LINK,    /* epoch: enum link_signal; arg: the attempt */
	EV_REQUEST, /* arrives at the witness */
	EV_WITNESS, /* the witness is back */
	/* renewal.c */
	EV_RENEWAL,
};

/* A run can have 268 million events, and last 19 hours. */
enum { EV_ORDER_BITS = 28 };

/* key: the time and the place among the events of that time.  One comparison orders two events. */
struct ev {
	uint64_t key;
	uint64_t arg;
	uint32_t epoch;
	uint16_t node;
	uint16_t kind;
};

/* A page of the calendar is about 16 ms.  After about 17 s the pages are used again. */
enum { PAGE_BITS = 14, PAGES = 1024 };

/* An event on a page of the calendar, or a free place. */
struct entry {
	struct ev event;
	uint32_t next; /* index + 1; 0: none */
};

/* Most events happen within a few milliseconds, and most that wait are timeouts.  So only the
 * events before `horizon` are kept in order. */
struct queue {
	struct ev *soon; /* the next one is the last */
	uint32_t count, capacity;
	uint64_t horizon;
	uint64_t order; /* of the next event */
	struct entry *entry;
	uint32_t entries;
	uint32_t free;	      /* index + 1; 0: none */
	uint32_t page[PAGES]; /* the first entry of each page, in the same way */
};

/* An event at NEVER is none. */
void queue_push(struct world *w, uint64_t at, enum ev_kind kind, uint32_t node, uint32_t epoch,
		uint64_t arg);
/* Run until `until` or the first violation. */
void queue_run(struct world *w, uint64_t until);
void queue_close(struct queue *q);

#endif
