/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Libqb's blackbox, the last log lines of all levels, for qb-blackbox(8). */
#ifndef QARBD_SERVICE_BLACKBOX_H
#define QARBD_SERVICE_BLACKBOX_H

void blackbox_open(void);
/* Write it to a file, replacing the previous content. */
void blackbox_save(const char *path);

#endif
