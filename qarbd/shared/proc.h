/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * What a process of the daemon sets for itself after the fork: its name, its memory and
 * its priorities.
 */
#ifndef QARBD_SHARED_PROC_H
#define QARBD_SHARED_PROC_H

#include <dirent.h>
#include <stdatomic.h>
#include <stdint.h>

#include "base/rc.h"
#include "model/config.h"

/* Remember where the argument vector is, to show names in it.
 * in: argc and argv, as main got them. */
void proc_init(int argc, char **argv);
/* Show as this name in ps and top. */
void proc_name(const char *name);
/* Undo what the starting program ignored or blocked, because that survives exec. With SIGCHLD
 * ignored the kernel does not report a child's end. With SIGTERM ignored no process can be asked to
 * end. An ignored SIGHUP stays ignored: that is what nohup is for. */
void proc_default_signals(void);
/* Small stacks for all processes that are forked from now on. */
void proc_small_stack(void);

/* Lock memory, so that it is never paged out, and bring in what will be used. A forked process does
 * not inherit the lock. */
void proc_lock_memory(_Atomic uint32_t *warned);

/* Lock memory, and take the configured scheduling class, the real-time I/O class and the lowest OOM
 * score. Each refusal costs one warning for the whole daemon.
 * in: warned, shared by all processes. */
void proc_realtime(const struct config *c, _Atomic uint32_t *warned);

/* Take the scheduling class and priority of a configuration that was reloaded. */
void proc_schedule(const struct config *c, _Atomic uint32_t *warned);

/* Tell a process from a later one with the same pid.
 * out: ticks, its start in clock ticks since boot; 0 if there is no such process or it is a zombie.
 * returns: false if that cannot be found out. */
RC_MUST_CHECK bool proc_start_ticks(int32_t pid, uint64_t *ticks);

enum { PROC_NAME_SIZE = 64 };

/* in: proc, the open directory /proc, or NULL.  returns: the next pid in it; 0 at the end. */
int32_t proc_next(DIR *proc);
/* Does a process have this file open?
 * in: path, without links. Only the names of open files are compared: looking at the files
 * themselves could hang with their filesystem. */
bool proc_has_open(int32_t pid, const char *path);
/* out: name, empty when there is no such process. */
void proc_name_of(int32_t pid, char name[PROC_NAME_SIZE]);

/* returns: a random number that is not 0. */
uint64_t proc_random(void);

#endif
