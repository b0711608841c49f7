/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "arbiter/witness/witness.h"

#include <errno.h>
#include <libnbd.h>
#include <linux/sockios.h>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <string.h>
#include <sys/ioctl.h>
#include <sys/mman.h>

#include "arbiter/net/diagnose.h"
#include "base/bytes.h"
#include "base/util.h"
#include "sys/clock.h"

enum {
	REQUEST_PROBE_MS = 40,	     /* the shortest time between probes */
	REQUEST_FAR_MS = 50,	     /* round trip from which TCP's own timers are too slow */
	REQUEST_PROBE_NEAR_MS = 150, /* the shortest time between probes below that round trip */
	REQUEST_PROBE_PART = 5	     /* later on, the time waited so far divided by this number */
};

/* The state of the requests on one connection. */
struct exchange {
	struct witness_request *request;
	struct transfer sent[REQUEST_PARTS];
	int64_t cookie[REQUEST_PARTS]; /* libnbd's id; 0: no reply is due; -1: sending failed */
	int error;		       /* the errno of the first part that failed */
	uint64_t sent_ms;
	uint64_t probe_ms; /* when the next probe is due */
	struct mirror mirror;
};

void witness_close(struct witness *w)
{
	if (w->nbd != nullptr && nbd_aio_in_flight(w->nbd) == 0 && nbd_aio_is_ready(w->nbd) == 1 &&
	    nbd_aio_disconnect(w->nbd, 0) == 0)
		nbd_close(w->nbd);
	else if (w->nbd != nullptr)
		witness_abort(w->nbd);
	if (w->exchange != nullptr)
		(void)munmap(w->exchange, sizeof(*w->exchange));
	w->nbd = nullptr;
	w->exchange = nullptr;
}

/* ---- TCP ---- */

static void set_tcp_option(const struct witness *w, int option, int value)
{
	(void)setsockopt(nbd_aio_get_fd(w->nbd), IPPROTO_TCP, option, &value, sizeof(value));
}

/* Update what TCP knows about the path. */
static void look_at_path(struct witness *w, uint64_t now_ms)
{
	struct tcp_info info = {};
	socklen_t size = sizeof(info);
	int queued = 0; /* unlike tcpi_unacked, this includes what has no route */
	uint64_t ago_ms;

	(void)getsockopt(nbd_aio_get_fd(w->nbd), IPPROTO_TCP, TCP_INFO, &info, &size);
	(void)ioctl(nbd_aio_get_fd(w->nbd), SIOCOUTQ, &queued);
	ago_ms = queued != 0 ? min_u64(info.tcpi_last_ack_recv, now_ms) : 0;
	w->alive_ms = max_u64(w->alive_ms, now_ms - ago_ms);
	w->round_trip_ms = info.tcpi_rtt / 1000;
}

static int forget_reply(void *, int *)
{
	return 1;
}

/* On a short line a late reply usually means that the witness is busy, so probes must be rare. */
static void plan_probe(struct witness *w, uint64_t from_ms, uint64_t waited_ms)
{
	w->exchange->probe_ms = from_ms + (w->round_trip_ms < REQUEST_FAR_MS
						   ? max_u64(REQUEST_PROBE_NEAR_MS, waited_ms)
						   : max_u64(REQUEST_PROBE_MS,
							     waited_ms / REQUEST_PROBE_PART));
}

/* While a reply is late, send flush requests, which write nothing on the witness. Their
 * acknowledgements show that the path still works. They also reveal a lost packet in either
 * direction to TCP within a round trip. Its timers would take 200 ms more. */
static void probe_path(struct witness *w, uint64_t now_ms)
{
	struct exchange *x = w->exchange;

	look_at_path(w, now_ms);
	if (now_ms < x->probe_ms)
		return;
	(void)nbd_aio_flush(w->nbd, (nbd_completion_callback){ .callback = forget_reply }, 0);
	plan_probe(w, now_ms, now_ms - x->sent_ms);
}

/* ---- sending ---- */

static void send_part(struct witness *w, int part)
{
	struct exchange *x = w->exchange;
	struct transfer t = x->request->part[part];

	if (nbd_get_size(w->nbd) >= (int64_t)WINDOWWIRE_END &&
	    windowwire_valid((struct window_range){ .offset = t.offset, .size = t.size }))
		t = part == REQUEST_WRITE ? mirror_write(&x->mirror, t)
					  : mirror_read(&x->mirror, t);
	x->sent[part] = t;
	plan_probe(w, clock_now_ms() + w->round_trip_ms, 0);
	x->cookie[part] = part == REQUEST_WRITE
				  ? nbd_aio_pwrite(w->nbd, t.data, t.size, t.offset,
						   NBD_NULL_COMPLETION, LIBNBD_CMD_FLAG_FUA)
				  : nbd_aio_pread(w->nbd, t.data, t.size, t.offset,
						  NBD_NULL_COMPLETION, 0);
}

void witness_send(struct witness *w, struct witness_request *request)
{
	struct exchange *x = w->exchange;

	if (x == nullptr) {
		/* A new mapping is zero, and its pages take memory only when they are used. */
		x = mmap(nullptr, sizeof(*x), PROT_READ | PROT_WRITE, MAP_PRIVATE | MAP_ANONYMOUS,
			 -1, 0);
		if (x == MAP_FAILED)
			return;
		(void)madvise(x, sizeof(*x), MADV_NOHUGEPAGE);
		w->exchange = x;
		set_tcp_option(w, TCP_THIN_LINEAR_TIMEOUTS, 1);
	}
	x->request = request;
	x->error = 0;
	x->sent_ms = w->alive_ms = clock_now_ms();
	look_at_path(w, x->sent_ms);
	/* With TLS, libnbd would send each header and each payload as a packet of its own. */
	set_tcp_option(w, TCP_CORK, 1);
	for (int part = 0; part < REQUEST_PARTS; part++) {
		request->rc[part] = RC_OK;
		if (request->part[part].size != 0)
			send_part(w, part);
	}
	set_tcp_option(w, TCP_CORK, 0);
}

/* ---- replies ---- */

static enum rc explain_with(struct witness *w, enum rc rc, enum arbiter_failure failure,
			    const char *why)
{
	witness_explain(w, failure, "%s", why);
	return rc;
}

/* An error code says less about the storage than the witness has said in an earlier reply. */
static enum rc explain_storage(struct witness *w, enum storage_state state, const char *why)
{
	if (w->storage == STORAGE_WORKS)
		w->storage = state;
	return explain_with(w, RC_IO, FAILURE_WITNESS_STORAGE, why);
}

/* in: error, the errno in the witness's reply. */
static enum rc explain_refusal(struct witness *w, int error)
{
	if (error == ESHUTDOWN)
		return explain_with(
			w, RC_GONE, FAILURE_REFUSED,
			"the witness closed the session: this node has connected again, "
			"or the disk was replaced");
	if (error == EINVAL)
		return explain_with(w, RC_REFUSED, FAILURE_REFUSED,
				    "the witness refuses the block: see its log");
	if (error == EPERM)
		return explain_with(w, RC_REFUSED, FAILURE_REFUSED,
				    "the witness refuses the write: see its log");
	if (error == ENOSPC)
		return explain_storage(w, STORAGE_FULL,
				       "no space left on the witness: see its log");
	if (error == EIO)
		return explain_storage(w, STORAGE_FAILS,
				       "the storage of the witness has failed: see its log");
	return explain_with(w, RC_IO, FAILURE_WITNESS_STORAGE,
			    "the witness cannot read or write its file");
}

/* in: sent, a read that has succeeded. */
static void take_storage_state(struct witness *w, struct transfer sent)
{
	const uint8_t *reply = sent.data;
	enum storage_state state = STORAGE_WORKS;

	if (reply == w->exchange->mirror.in) {
		if (!windowwire_has_padding(sent.size, bytes_load_u32(reply)))
			return;
		w->in_memory = reply[sent.size - 1] == WINDOWWIRE_IN_MEMORY;
		w->is_saved = !w->in_memory;
		if (w->is_saved)
			state = storage_state_of_number(reply[sent.size - 1]);
	}
	/* A write of this exchange that has failed says more than the state in the reply. */
	if (state != STORAGE_WORKS || w->exchange->error == 0)
		w->storage = state;
}

/* in: error, an errno, or 0 if the witness has closed the connection. */
static enum rc explain_break(struct witness *w, int error)
{
	witness_explain(w, FAILURE_NO_ANSWER, "the connection is broken: %s",
			error != 0 ? strerror(error) : "closed by the witness");
	return RC_GONE;
}

/* returns: as witness_wait(), for this part. */
static enum rc take_reply(struct witness *w, int part)
{
	struct exchange *x = w->exchange;
	int done = x->cookie[part] > 0
			   ? nbd_aio_command_completed(w->nbd, (uint64_t)x->cookie[part])
			   : -1;
	int error = done < 0 ? nbd_get_errno() : 0;
	enum rc rc = RC_OK;

	if (done == 0)
		return RC_TIMEOUT;
	if (done < 0 && (nbd_aio_is_dead(w->nbd) == 1 || nbd_aio_is_closed(w->nbd) == 1))
		return explain_break(w, error);
	x->cookie[part] = 0;
	if (done < 0) {
		rc = x->error == 0 || error == ESHUTDOWN ? explain_refusal(w, error) : RC_IO;
		x->error = x->error != 0 ? x->error : error;
		x->request->rc[part] = rc;
		return rc == RC_GONE ? RC_GONE : RC_OK;
	}
	if (part == REQUEST_READ)
		take_storage_state(w, x->sent[part]);
	if (x->sent[part].data == x->mirror.in)
		rc = mirror_take(&x->mirror, x->request->part[part], x->sent[part]);
	if (rc == RC_AGAIN) {
		send_part(w, part);
		return RC_TIMEOUT;
	}
	return rc == RC_OK ? RC_OK : explain_break(w, EBADMSG);
}

static enum rc take_replies(struct witness *w)
{
	enum rc rc = RC_OK;

	for (int part = 0; part < REQUEST_PARTS && rc == RC_OK; part++) {
		if (w->exchange->cookie[part] != 0)
			rc = take_reply(w, part);
	}
	return rc;
}

enum rc witness_wait(struct witness *w, uint32_t timeout_ms)
{
	uint64_t now_ms = clock_now_ms();
	uint64_t end_ms = now_ms + timeout_ms;
	enum rc rc = w->exchange != nullptr ? take_replies(w) : explain_break(w, ENOMEM);

	while (rc == RC_TIMEOUT) {
		uint64_t until_ms = max_u64(min_u64(end_ms, w->exchange->probe_ms), now_ms);
		int ready = nbd_poll(w->nbd, (int)(until_ms - now_ms));

		rc = ready < 0 ? explain_break(w, nbd_get_errno()) : take_replies(w);
		now_ms = clock_now_ms();
		if (rc == RC_TIMEOUT && ready == 0)
			probe_path(w, now_ms);
		/* Take what has already arrived even when the time is up. */
		if (ready == 0 ? now_ms >= end_ms : now_ms >= end_ms + REQUEST_PROBE_MS)
			break;
	}
	if (rc == RC_TIMEOUT) {
		struct diagnosis cause = diagnose_silence(nbd_aio_get_fd(w->nbd));

		look_at_path(w, now_ms);
		witness_explain(w, cause.failure, "%s", cause.text);
	} else if (rc == RC_GONE) {
		witness_abort(w->nbd);
		w->nbd = nullptr;
		witness_close(w);
	} else {
		errno = w->exchange->error;
	}
	return rc;
}

enum rc witness_transfer(struct witness *w, int part, struct transfer t, uint32_t timeout_ms)
{
	struct witness_request request = {};
	enum rc rc;

	request.part[part] = t;
	witness_send(w, &request);
	rc = witness_wait(w, timeout_ms);
	return rc == RC_OK ? request.rc[part] : rc;
}
