/* SPDX-License-Identifier: GPL-2.0-or-later */
/* `qarbctl set` without arguments. */
#ifndef QARBCTL_MANAGE_SETTINGS_H
#define QARBCTL_MANAGE_SETTINGS_H

/* Print the keys of the section qarb that are in force on this node.  returns: the exit code. */
int settings_print(void);

#endif
