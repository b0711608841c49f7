/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Process settings (name, memory, priorities), and information about other processes.
 */
#ifndef QARBD_SHARED_PROC_H
#define QARBD_SHARED_PROC_H

#include <dirent.h>
#include <stdatomic.h>
#include <stdint.h>

#include "base/rc.h"
#include "model/config.h"

/* Prepare the memory of main()'s argc and argv for proc_name(). */
void proc_init(int argc, char **argv);
/* Set the name that ps and top show. */
void proc_name(const char *name);
/* Reset the signals that the parent ignored or blocked, because that state survives exec. If
 * SIGCHLD is ignored, the kernel does not report that a child has exited. If SIGTERM is ignored, a
 * process cannot be stopped. An ignored SIGHUP stays ignored, so that nohup works. */
void proc_default_signals(void);
/* Limit the stack size of this process and of its future children. */
void proc_small_stack(void);

enum proc_warning {
	PROC_WARN_MEMORY,
	PROC_WARN_SCHEDULER,
	PROC_WARN_IO,
	PROC_WARN_OOM,
	PROC_WARN_FILTER,
	PROC_WARN_USER,
	PROC_WARN_GUARD,
};

/* A setting that is not permitted fails in every process, but only the first one logs it. */
bool proc_first_warning(_Atomic uint32_t *warned, enum proc_warning what);

/* Lock memory and fault in the pages that will be used. A child does not inherit the lock. */
void proc_lock_memory(_Atomic uint32_t *warned);
/* The part of that which locks the program, its data and its libraries. Repeat it after dlopen().
 */
void proc_lock_mappings(void);

/* Lock memory, and set the configured scheduling class, the real-time I/O class and the lowest OOM
 * score. A setting that is not permitted is logged once for the whole daemon.
 * in: warned, shared by all processes. */
void proc_realtime(const struct config *c, _Atomic uint32_t *warned);

/* Apply the scheduling class and priority again after a reload. */
void proc_schedule(const struct config *c, _Atomic uint32_t *warned);
/* The real-time priority that proc_schedule() asks for. */
uint32_t proc_priority(const struct config *c);

/* Get the start time of a process, which distinguishes it from a later one with the same pid.
 * out: ticks, clock ticks since boot; 0 if the process does not exist or is a zombie.
 * returns: false if the time cannot be determined. */
[[nodiscard]] bool proc_start_ticks(int32_t pid, uint64_t *ticks);

enum { PROC_NAME_SIZE = 64 };

/* in: proc, the open directory /proc, or nullptr.  returns: the next pid in it; 0 at the end. */
int32_t proc_next(DIR *proc);
/* Is this another process that has the file open? Only path names are compared, because a stat() of
 * its open files could hang on a dead filesystem. */
bool proc_has_open(int32_t pid, const char *path);
/* out: name, empty when there is no such process. */
void proc_name_of(int32_t pid, char name[PROC_NAME_SIZE]);
/* Find another process that has the file open, and whose name begins with the prefix.
 * returns: its pid, or 0 with an empty name. */
int32_t proc_find_holder(const char *path, const char *prefix, char name[PROC_NAME_SIZE]);

/* returns: a random number that is not 0. */
uint64_t proc_random(void);

#endif
