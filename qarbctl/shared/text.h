/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Texts that the caller need not free. */
#ifndef QARBCTL_SHARED_TEXT_H
#define QARBCTL_SHARED_TEXT_H

#include <stddef.h>
#include <stdint.h>

enum { STATUS_TEXT_SIZE = 1024 }; /* for a sentence in a struct */

/* Format a text. It lasts until the command ends. */
char *status_text(const char *format, ...) __attribute__((format(printf, 1, 2)));
/* A loop without an end takes a mark, and after each round frees the texts that were made since. */
size_t status_text_mark(void);
void status_text_release(size_t mark);
/* returns: a time for people, such as "3 min", as status_text(). */
const char *status_time(uint64_t ms);
/* returns: a time with tenths, such as "6.6 s", as status_text(). It is rounded down. */
const char *status_seconds(uint64_t ms);

#endif
