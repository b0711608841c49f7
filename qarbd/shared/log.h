/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * shell: log lines. Each process of the daemon puts its lines into its own queue and wakes the
 * service. Only the service writes logs, so no log device can delay the vote. A full queue drops
 * lines and counts them. Before say_init() lines go to standard error.
 */
#ifndef QARBD_SHARED_LOG_H
#define QARBD_SHARED_LOG_H

#include "qarbd/shared/shm.h"

/* crit: we stop; err: arbitration impaired; warning: recovered; notice: vote, leader or eviction
 * changed; info: a peer appears or vanishes; debug: per beat. */
enum say_level { SAY_CRIT = 0, SAY_ERR, SAY_WARNING, SAY_NOTICE, SAY_INFO, SAY_DEBUG };

void say_init(struct shm *m, uint32_t source);
/* Same, for the calling thread alone. */
void say_init_thread(uint32_t source);
void say(enum say_level level, const char *format, ...) __attribute__((format(printf, 2, 3)));

#endif
