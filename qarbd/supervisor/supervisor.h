/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The supervisor starts the other processes, restarts them when they die or hang, and leads the
 * clean shutdown. It calls no corosync library, which keeps the risk of a crash low.
 */
#ifndef QARBD_SUPERVISOR_SUPERVISOR_H
#define QARBD_SUPERVISOR_SUPERVISOR_H

#include "qarbd/shared/shm.h"
#include "qarbd/shared/proc.h"
#include "qarbd/supervisor/hang.h"

/* Run until a signal stops the daemon.
 * in: life_fd, the write end of the pipe whose read end is m->life_fd; ready_fd, which gets one
 * byte when all processes are started (-1: no process waits for that).
 * returns: 0 after a clean shutdown, 1 if the shutdown took too long. */
int supervisor_run(struct shm *m, int life_fd, int ready_fd);

/* children.c: starts, restarts and reaps the supervisor's child processes. */

struct children {
	struct shm *m;
	void (*after_fork)(void); /* runs in the child, to release the supervisor's resources */
	int32_t pid[PROC_COUNT];  /* 0: not running */
	uint64_t next_start_ms[PROC_COUNT]; /* the earliest time for the next start; 0: never
					       started */
	uint64_t next_log_ms; /* when to log again that the service process cannot start */
	struct hang hang[PROC_COUNT];
	bool killed[PROC_COUNT]; /* because it hung, and not reaped yet */
};

/* Start the processes that are needed and not running. A process that keeps dying is started once
 * per second.  returns: whether a process is still missing. */
bool children_start_missing(struct children *c);
/* Kill the processes that stay stopped.  returns: when to call this again. */
uint64_t children_repair(struct children *c, const struct policy *policy);
/* If `stopping` is set, the daemon is shutting down, and the exits are not logged. */
void children_reap(struct children *c, bool stopping);
bool children_all_ended(const struct children *c);
/* in: spared, the one process that is not killed, or PROC_COUNT. */
void children_kill(const struct children *c, uint32_t spared);

/* pulse.c: feeds systemd's watchdog, which restarts the daemon if the supervisor hangs. */

struct pulse {
	uint32_t timeout_ms; /* the last one that systemd has taken */
	uint64_t due_ms;
};

/* in: hardware_ms, the timeout of the armed hardware watchdog, or 0. */
uint32_t pulse_timeout_ms(const struct policy *policy, uint32_t hardware_ms);
/* in: timeout_ms, 0 to turn systemd's watchdog off.  returns: when to call this again. */
uint64_t pulse_send(struct pulse *p, uint32_t timeout_ms, uint64_t now_ms);

/* lock.c: the lock that allows only one daemon per node. The daemon's processes hold it, so one
 * that is left over from an earlier daemon blocks the start: a voter could still poll. The worker
 * of a disk locks only that disk (late_write_lock()). */

/* Take the lock. If another process holds it, print its name and pid on standard error.
 * in: dir, which contains the lock and the pid file; wait, whether to wait for a running daemon.
 * The function always waits for leftover processes of an earlier daemon.
 * returns: RC_OK | RC_BUSY: a daemon runs | RC_IO: the reason is on standard error. */
enum rc lock_take(const char *dir, bool wait, int *lock_fd);

/* Write the supervisor's pid file.  returns: RC_OK | RC_IO: the reason is on standard error. */
enum rc lock_write_pid(const char *dir);
void lock_remove_pid(const char *dir);

/* self_fence.c: self-fencing: the supervisor reboots this node at once, or stops its cluster stack.
 * Stopping does not replace fencing, because no other node gets a confirmation of it. */

enum self_fence_phase {
	SELF_FENCE_NONE = 0,
	SELF_FENCE_PACEMAKER, /* Pacemaker stops its resources and exits */
	SELF_FENCE_COROSYNC,  /* begins only after pacemakerd has exited */
	SELF_FENCE_STOPPED,   /* the stack is down */
	SELF_FENCE_FENCE,     /* rebooting: the methods are tried in turn, forever */
};

struct self_fence {
	int sysrq_fd; /* -1: cannot be used */
	bool contained;
	enum self_fence_phase phase;
	uint64_t since_ms;
	uint64_t next_ms; /* when to send the next signal or try the next method */
	uint32_t tried;
	bool off_is_due; /* try to switch the node off before it is rebooted */
};

/* Does this process run in a container? There, /proc/sysrq-trigger would reboot the host with all
 * its containers, whereas reboot(2) ends only this container. */
bool self_fence_contained(void);
/* Open /proc/sysrq-trigger in advance, because open() may hang once the storage has failed.
 * in: sysrq, the path of the trigger; nullptr in a container, where only reboot(2) may be used. */
void self_fence_open(struct self_fence *s, const char *sysrq);
/* Call this before self_fence_begin() if poison is the cause, and Pacemaker's action is "off". */
void self_fence_prefer_off(struct self_fence *s, const struct config *c);
/* Begin self-fencing, or escalate a stop to a reboot. Any other call has no effect. */
void self_fence_begin(struct self_fence *s, enum self_act act, uint64_t now_ms);
/* Do what is due. returns: when to call again; UINT64_MAX: nothing is in progress. */
uint64_t self_fence_step(struct self_fence *s, const struct config *c, uint64_t now_ms);

enum { SELF_FENCE_UNKNOWN = -1 };
/* Find a process by name. It must be in the caller's pid namespace, and must have been started by
 * root or by the caller's user.
 * returns: its pid | 0: there is none | SELF_FENCE_UNKNOWN: /proc cannot be read. */
int self_fence_find(const char *name);

/* watchdog.c: the hardware watchdog resets this node when its heartbeats stop. The supervisor owns
 * the device, because it outlives all other processes. The first complete round arms the watchdog.
 * It is fed only while rounds complete on a majority of the arbiters, and only a clean shutdown
 * disarms it. */

struct watchdog {
	int fd; /* -1: not armed */
	uint32_t timeout_ms;
	bool nowayout; /* the driver cannot be disarmed */
};

/* Arm the device with a timeout of at least `wanted_ms`.
 * out: w; why, the reason for a failure.
 * returns: RC_OK | RC_BUSY: another process has the device open | RC_REFUSED: this node uses sbd |
 * RC_NOTFOUND | RC_BADVALUE: the device is not a watchdog. */
enum rc watchdog_arm(struct watchdog *w, const char *device, uint32_t wanted_ms, char *why,
		     size_t size);
void watchdog_feed(const struct watchdog *w);
/* Disarm and close the device. If the process exits without this call, the watchdog fires.
 * returns: RC_OK | RC_REFUSED: the driver cannot be disarmed, so the watchdog fires unless a
 * process opens it again in time. */
enum rc watchdog_disarm(struct watchdog *w);

/* confine.c: a child gives up for good the rights that it does not need. A step that this machine
 * does not allow is logged and left out, because it must not cost the vote. */

/* Call this once, before the first fork. */
void confine_prepare(struct shm *m);
/* The process stays root with fewer capabilities, and cannot start or trace programs. */
void confine_process(struct shm *m);
/* The same, but it also leaves root, and cannot change m->guarded. It can still read all files. */
void confine_network_worker(struct shm *m);

#endif
