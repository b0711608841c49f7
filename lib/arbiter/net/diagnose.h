/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Why a host cannot be reached, as a code and in words that name what to check. */
#ifndef QARB_ARBITER_NET_DIAGNOSE_H
#define QARB_ARBITER_NET_DIAGNOSE_H

#include "model/report/failure.h"

struct diagnosis {
	enum arbiter_failure failure;
	const char *text;
};

/* in: error, of getaddrinfo(3). */
struct diagnosis diagnose_lookup(const char *host, int error);
/* in: error, of connect(2). */
struct diagnosis diagnose_connect(const char *address, int error);
/* returns: whether anything has arrived on this TCP connection. */
bool diagnose_heard(int fd);
/* in: fd, an established TCP connection on which an answer is overdue. */
struct diagnosis diagnose_silence(int fd);

#endif
