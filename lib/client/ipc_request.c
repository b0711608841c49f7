/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "client/ipc.h"

#include <errno.h>
#include <qb/qbipcc.h>

struct framed_request {
	struct qb_ipc_request_header head;
	uint8_t data[IPCWIRE_REQUEST_SIZE];
};

struct framed_answer {
	struct qb_ipc_response_header head;
	uint8_t data[IPCWIRE_RESPONSE_SIZE];
};

/* returns: 0 if an answer came, otherwise an errno. *rc is the result of decoding the answer. */
static int exchange_once(qb_ipcc_connection_t *c, const struct ipc_request *q, int wait_ms,
			 struct ipc_response *r, enum rc *rc)
{
	static struct framed_request request;
	static struct framed_answer answer;
	struct iovec v = { .iov_base = &request };
	size_t size = ipcwire_encode_request(q, request.data, sizeof(request.data));
	ssize_t n;

	*rc = RC_BADVERSION;
	if (size == 0)
		return 0;
	request.head.id = (int32_t)q->type;
	request.head.size = (int32_t)(sizeof(request.head) + size);
	v.iov_len = (size_t)request.head.size;
	n = qb_ipcc_sendv_recv(c, &v, 1, &answer, sizeof(answer), wait_ms);
	if (n < 0)
		return (int)-n;
	if (n < (ssize_t)sizeof(answer.head))
		return EBADMSG;
	*rc = ipcwire_decode_response(answer.data, (size_t)n - sizeof(answer.head), r);
	if (*rc == RC_OK && r->rc == RC_BADVERSION)
		*rc = RC_BADVERSION;
	return 0;
}

struct ipc_result ipc_request_send(const struct ipc_request *q, int wait_ms, struct ipc_response *r)
{
	struct ipc_request again = *q;
	struct ipc_result a = { .rc = RC_BADVERSION };
	qb_ipcc_connection_t *c;

	a.connect = ipc_connect(sizeof(struct framed_answer), wait_ms, &c);
	if (a.connect != IPC_CONNECT_DONE)
		return a;
	a.error = exchange_once(c, q, wait_ms, r, &a.rc);
	if (a.error == 0 && a.rc == RC_BADVERSION && r->version < IPCWIRE_VERSION) {
		again.version = r->version;
		a.error = exchange_once(c, &again, wait_ms, r, &a.rc);
	}
	qb_ipcc_disconnect(c);
	return a;
}
