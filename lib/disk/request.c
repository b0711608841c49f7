/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "disk/request.h"

#include <errno.h>
#include <libnbd.h>
#include <stdio.h>
#include <string.h>

#include "sys/clock.h"

/* in: error, the errno in the witness's reply. */
static enum rc explain_refusal(struct witness *w, int error)
{
	const char *text = "the witness cannot read or write its file";

	if (error == ESHUTDOWN)
		text = "the witness closed the session: this node has connected again, or the disk "
		       "was replaced";
	else if (error == EPERM)
		text = "the witness refuses the write: it already has a quorum disk";
	else if (error == EINVAL)
		text = "the witness refuses the block: see its log";
	else if (error == ENOSPC)
		text = "no space left on the witness: see its log";
	(void)snprintf(w->why, sizeof(w->why), "%s", text);
	if (error == ESHUTDOWN)
		return RC_GONE;
	return error == EPERM || error == EINVAL ? RC_REFUSED : RC_IO;
}

/* in: cookie, libnbd's id of the request, or -1 if sending failed. */
static enum rc wait_for_reply(struct witness *w, int64_t cookie, uint32_t timeout_ms)
{
	uint64_t now_ms = clock_now_ms();
	uint64_t end_ms = now_ms + timeout_ms;
	enum rc rc = RC_TIMEOUT;
	int done = -1;
	int error = 0;

	while (cookie >= 0) {
		done = nbd_aio_command_completed(w->nbd, (uint64_t)cookie);
		if (done != 0 || now_ms >= end_ms)
			break;
		if (nbd_poll(w->nbd, (int)(end_ms - now_ms)) < 0)
			cookie = done = -1;
		now_ms = clock_now_ms();
	}
	if (done > 0)
		return RC_OK;
	if (done == 0) {
		(void)snprintf(w->why, sizeof(w->why), "no answer in time");
		w->late = cookie;
	} else {
		error = nbd_get_errno();
		rc = nbd_aio_is_ready(w->nbd) == 1 ? explain_refusal(w, error) : RC_GONE;
		if (nbd_aio_is_ready(w->nbd) != 1)
			(void)snprintf(w->why, sizeof(w->why), "the connection is broken: %s",
				       error != 0 ? strerror(error) : "closed by the witness");
	}
	if (rc == RC_GONE) {
		witness_abort(w->nbd);
		w->nbd = NULL;
	}
	errno = error;
	return rc;
}

bool witness_answered(struct witness *w)
{
	int64_t cookie = w->late;
	enum rc rc;

	w->late = 0;
	rc = wait_for_reply(w, nbd_poll(w->nbd, 0) < 0 ? -1 : cookie, 0);
	if (rc != RC_OK && rc != RC_TIMEOUT)
		witness_close(w);
	return rc == RC_OK;
}

enum rc witness_write(struct witness *w, const void *data, size_t size, uint64_t offset,
		      uint32_t timeout_ms)
{
	return wait_for_reply(w,
			      nbd_aio_pwrite(w->nbd, data, size, offset, NBD_NULL_COMPLETION,
					     LIBNBD_CMD_FLAG_FUA),
			      timeout_ms);
}

enum rc witness_read(struct witness *w, void *data, size_t size, uint64_t offset,
		     uint32_t timeout_ms)
{
	return wait_for_reply(w, nbd_aio_pread(w->nbd, data, size, offset, NBD_NULL_COMPLETION, 0),
			      timeout_ms);
}
