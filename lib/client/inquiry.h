/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * How `qarbctl health` asks all nodes whether they could take over. It talks to this node's fence
 * bridge, which passes questions and answers on through corosync. Each message is a text:
 *
 *   ask TAG                to all nodes
 *   members [ID ]...       only these nodes can answer
 *   answer TAG ID          of one node, followed by lines:
 *     lacks RESOURCE         its agent or its software is not installed
 *     masks RESOURCE         its unit is masked
 *     rejects RESOURCE       its unit cannot be loaded
 *     problem CODE TEXT      see `qarbctl own-problems`
 *     paused TEXT            how long and when its corosync was paused; from the same command
 *     unchecked REASON       the answer is incomplete
 *
 * Nodes may run different releases, so unknown messages and lines are ignored, and so is the rest
 * of a question.
 */
#ifndef QARB_CLIENT_INQUIRY_H
#define QARB_CLIENT_INQUIRY_H

#include <sys/socket.h>
#include <sys/un.h>

/* The name of the process, of its abstract socket, and of its group in corosync. */
#define INQUIRY_NAME "qarb-inquiry"

enum {
	INQUIRY_SIZE = 32 * 1024, /* of a message, with a final NUL that is not sent */
	INQUIRY_WAIT_MS = 5000,	  /* for the answers to one question */
};

static const struct sockaddr_un inquiry_address = { .sun_family = AF_UNIX,
						    .sun_path = "\0" INQUIRY_NAME };

#endif
