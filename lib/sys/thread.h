/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef QARB_SYS_THREAD_H
#define QARB_SYS_THREAD_H

#include <stddef.h>

/* Start a detached thread. */
bool thread_start(void *(*run)(void *user), void *user, size_t stack_size);

#endif
