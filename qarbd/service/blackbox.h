/* SPDX-License-Identifier: GPL-2.0-or-later */
/* libqb's blackbox keeps the last log lines of all levels, for qb-blackbox(8). */
#ifndef QARBD_SERVICE_BLACKBOX_H
#define QARBD_SERVICE_BLACKBOX_H

void blackbox_open(void);
/* Write the blackbox to a file, which is replaced. */
void blackbox_save(const char *path);

#endif
