/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What the workers of all arbiters with slots share, and what each kind adds. The shared part
 * checks whose disk it is, tries again, logs, and talks to the decider. */
#ifndef QARBD_WORKER_WORKER_OPS_H
#define QARBD_WORKER_WORKER_OPS_H

#include "arbiter/transfer.h"
#include "qarbd/worker/worker.h"
#include "wire/headwire.h"

enum {
	WORKER_RETRY_MS = 1000, /* between attempts to open a device that is not there */
	WORKER_WHY_SIZE = 640,
};

/* What is wrong with a header that shows another disk, or none. */
#define WORKER_NO_DISK "no quorum disk: see qarbctl disk init"
#define WORKER_OTHER_DISK                                                                          \
	"this is not the quorum disk that was used before, so it is ignored until qarbd restarts"

struct worker {
	const struct worker_ops *ops;
	void *state; /* of the kind */
	struct shm *m;
	struct shm_diskio *diskio;
	uint32_t arbiter_index;
	const struct arbiter_config *config; /* part of `latest` */
	uint64_t config_count;
	uint64_t retry_ms;
	bool parked;		      /* see sys/parkmark.h */
	bool orphaned;		      /* the supervisor is gone */
	char path[DEVICE_SIZE];	      /* that is being opened; empty until a label is found */
	char why[WORKER_WHY_SIZE];    /* opening failed; empty if rc_text() says it all */
	enum arbiter_failure failure; /* its code; FAILURE_NONE if failure_of_rc() says it all */
	bool banned;		      /* the arbiter refuses this daemon until it restarts */
	char logged[WORKER_WHY_SIZE]; /* the failure that was logged last; empty if all is well */
	struct shm_disk disk;	    /* as last published, perhaps by the previous worker process */
	struct shm_trouble trouble; /* likewise */
	struct config latest;
};

struct worker_ops {
	/* Set w->state.  returns: false if the process must exit. */
	bool (*start)(struct worker *w);
	bool (*is_open)(const struct worker *w);
	/* Make one attempt to open w->path and to read its header.
	 * returns: RC_OK | RC_PARTIAL, as headwire_choose() | an error, see worker_fail(). */
	enum rc (*open)(struct worker *w, struct disk_header *h);
	/* The header has passed all checks: use this disk from now on.  returns: RC_OK, or an
	 * error. */
	enum rc (*use)(struct worker *w, const struct disk_header *h);
	/* Carry out the pending requests, each between worker_begin() and worker_end(), and wake
	 * the decider. A read must run after a write that is pending with it. */
	void (*serve)(struct worker *w);

	/* These may be nullptr. */
	/* Replaces the rule that an arbiter keeps its disk.  returns: RC_OK, or an error. */
	enum rc (*admit)(struct worker *w, const struct disk_header *h);
	void (*discard)(struct worker *w);   /* what open() has opened is not used */
	void (*configure)(struct worker *w); /* follow w->latest; called before each round */
	void (*describe)(const struct worker *w, struct shm_trouble *now); /* add to the status */
	void (*wait)(struct worker *w); /* call worker_wait() with other arguments */
};

/* The main loop. It returns when the process must exit. */
void worker_loop(struct shm *m, uint32_t arbiter_index, const struct worker_ops *ops);
/* Wait for the next request.
 * in: ready, false to return after WORKER_RETRY_MS at the latest; socket_fd, to watch, or -1.
 * returns: whether the other end has closed that socket. */
bool worker_wait(struct worker *w, bool ready, int socket_fd);
/* in: context, the struct worker. */
bool worker_must_end(void *context);

/* Date a request.  returns: what to write or to read. */
struct transfer worker_begin(const struct worker *w, struct shm_io *io, uint64_t start_ms);
/* Hand the outcome to the decider.  in: why, unless it is good. */
void worker_end(struct worker *w, struct shm_io *io, uint64_t start_us, bool good, const char *why);
/* After a good request: log the end of a failure. */
void worker_log_recovery(struct worker *w);

/* From worker_open.c.  in: device, empty for a search by label. */
void worker_open(struct worker *w, const char *device);
/* returns: RC_OK, or an error if another disk has been open. */
enum rc worker_require_same_disk(struct worker *w, const struct disk_header *h);
/* Note why the arbiter cannot be opened.  returns: rc. */
[[gnu::format(printf, 4, 5)]]
enum rc worker_fail(struct worker *w, enum rc rc, enum arbiter_failure failure, const char *format,
		    ...);
/* Publish why the arbiter cannot be used.  in: context, the struct worker. */
void worker_report(void *context, enum arbiter_failure failure, const char *why);

#endif
