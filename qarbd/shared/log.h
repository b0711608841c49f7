/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Log lines. Each process of the daemon puts its lines into its own queue and wakes the
 * service. Only the service writes logs, so no log device can delay the vote. A full queue drops
 * lines and counts them. Before log_init() lines go to standard error.
 */
#ifndef QARBD_SHARED_LOG_H
#define QARBD_SHARED_LOG_H

#include "qarbd/shared/shm.h"

void log_init(struct shm *m, uint32_t source);
/* Give the calling thread its own queue. */
void log_init_thread(uint32_t source);
[[gnu::format(printf, 2, 3)]]
void log_at(enum log_level level, const char *format, ...);
/* An error: a process or thread of the daemon cannot start, and will be tried again. */
[[gnu::format(printf, 1, 2)]]
void log_failed_start(const char *format, ...);
/* A state has changed. The line is never only counted, so the last one in the log is true. */
[[gnu::format(printf, 2, 3)]]
void log_change(enum log_level level, const char *format, ...);

#define log_crit(...) log_at(LEVEL_CRIT, __VA_ARGS__)
#define log_err(...) log_at(LEVEL_ERR, __VA_ARGS__)
#define log_warning(...) log_at(LEVEL_WARNING, __VA_ARGS__)
#define log_notice(...) log_at(LEVEL_NOTICE, __VA_ARGS__)
#define log_info(...) log_at(LEVEL_INFO, __VA_ARGS__)

/* corocall.c: translate a result of corosync's libraries, and log a failure by its name. A call
 * that keeps failing in the same way is logged once. CS_ERR_TRY_AGAIN is not logged.
 * in: call, the function's name as a string literal; error, the cs_error_t that it returned.
 * returns: RC_OK | RC_BUSY: already exists | RC_REFUSED | RC_NOTFOUND | RC_GONE: the connection is
 * dead | RC_AGAIN: any other error. */
enum rc corocall_result(const char *call, unsigned int error);

#define COROCALL(function, ...) corocall_result(#function, function(__VA_ARGS__))

#endif
