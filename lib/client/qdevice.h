/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The names of corosync-qdevice that qarbd uses in its place. */
#ifndef QARB_CLIENT_QDEVICE_H
#define QARB_CLIENT_QDEVICE_H

#define QDEVICE_PROGRAM "corosync-qdevice"
#define QDEVICE_NAME "Qdevice" /* of the device in votequorum */
#define QDEVICE_DIR "/run/corosync-qdevice"
#define QDEVICE_DIR_MODE 0770
#define QDEVICE_LOCK "corosync-qdevice.pid"
#define QDEVICE_SOCKET "corosync-qdevice.sock"

/* Whether another process has the lock in this directory. The caller must not have it, because it
 * would lose it. */
bool qdevice_is_locked(const char *dir);

#endif
