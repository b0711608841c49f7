/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Reads an EnvironmentFile by the rules of systemd.exec(5). */
#ifndef QARB_SYS_ENVFILE_H
#define QARB_SYS_ENVFILE_H

enum { ENVFILE_SIZE = 16384 };

/* in and out: text, which is shorter than ENVFILE_SIZE.  out: assignment, as NAME=value.
 * returns: false at the end of the text. */
bool envfile_next(const char **text, char assignment[ENVFILE_SIZE]);
/* out: value, of the last assignment to the variable; empty if there is none. */
void envfile_find(const char *text, const char *name, char value[ENVFILE_SIZE]);
/* returns: the file that the unit of corosync-qdevice reads. It may be missing. */
const char *envfile_of_qdevice(void);

#endif
