/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The status socket of corosync-qdevice, served in its place. corosync-qdevice-tool asks it for pcs
 * and crmsh, and Proxmox VE asks it directly. A client sends one line, and gets "OK" or "Error",
 * the text, and the end of the connection.
 */
#ifndef QARBD_SERVICE_IPC_QDEVICE_SOCKET_H
#define QARBD_SERVICE_IPC_QDEVICE_SOCKET_H

#include <qb/qbloop.h>
#include <stdio.h>
#include <time.h>

#include "base/util.h"
#include "qarbd/shared/shm.h"

/* Serve the socket in this directory whenever qarbd has a configuration, and no other program
 * listens there. A failure is logged, and does not stop the service. */
void qdevice_socket_open(struct shm *m, qb_loop_t *loop, const char *dir);
/* Call this when the service is woken: the decider may have reported. */
void qdevice_socket_wake(void);
void qdevice_socket_close(void);

/* qdevice_text.c */

struct qdevice_facts {
	struct config config;
	struct arb_status arb;
	struct voter_report voter;
	struct fitness fitness;
	struct shm_qnet_login login;
	uint64_t answered_ms; /* the last message of a qnetd, usually an echo */
	uint64_t polled_ms;   /* 0: never */
	bool polled_yes;
	uint64_t now_ms;
	time_t wall; /* at now_ms */
};

void qdevice_text_print(FILE *out, const struct qdevice_facts *f, bool verbose);

#endif
