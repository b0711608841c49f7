/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef QARBCTL_MANAGE_UNDO_H
#define QARBCTL_MANAGE_UNDO_H

#include "qarbctl/change/change.h"

/* Take back the unfinished change, if there is one.
 * in: f, from change_begin().  returns: the exit code. */
int undo_unfinished(struct change_options *o, struct conf *f);

#endif
