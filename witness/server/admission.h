/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Admission to the witness: a client gets a session if the key that it has proved opens the disk,
 * and keeps its connection as long as that is so.
 */
#ifndef WITNESS_SERVER_ADMISSION_H
#define WITNESS_SERVER_ADMISSION_H

#include <stdio.h>

#include "witness/nbd/dialogue.h"

/* The disks of all clusters, for the server. */
extern const struct dialogue_exports admission_exports;

/* Start the thread that closes connections with a revoked key. returns: 0 or an errno. */
int admission_start(void);

/* Print a line for each active session, as witness/server/control_socket.h describes it. No client
 * can connect meanwhile, so writing to the file must not block. */
void admission_print_sessions(FILE *file);

#endif
