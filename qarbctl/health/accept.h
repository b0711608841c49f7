/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The problems that the owner has accepted, by the key `accept` or the option --accept. */
#ifndef QARBCTL_HEALTH_ACCEPT_H
#define QARBCTL_HEALTH_ACCEPT_H

#include "qarbctl/health/problem.h"

/* in: list, of codes between commas or blanks; or nullptr. */
bool accept_list_has(const char *list, const char *code);
/* Find the next code that cannot be accepted.  in and out: list.  returns: why not, or nullptr. */
const char *accept_next_mistake(const char **list);
/* End the program unless each code can be accepted.  in: source, the key or option. */
void accept_require_valid(const char *source, const char *list);
/* Accept these codes in addition to those of corosync.conf. */
void accept_add(const char *list);
bool accept_covers(enum problem_id id);

#endif
