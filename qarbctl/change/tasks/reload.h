/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef QARBCTL_CHANGE_TASKS_RELOAD_H
#define QARBCTL_CHANGE_TASKS_RELOAD_H

/* Have corosync read its file again, on all members. While it synchronises, this waits.
 * returns: whether this node has reloaded; the reason was printed. */
bool reload_corosync(void);
/* The same, when this node gives back the votes that it has taken over.  in: text, its new file. */
bool reload_usual_votes(const char *text);

#endif
