/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "fence-bridge/qarbd_link.h"

#include <errno.h>
#include <qb/qbipcc.h>

#include "client/ipc.h"

enum { QARBD_LINK_WAIT_MS = 1000 };

struct qarbd_link_answer {
	struct qb_ipc_response_header head;
	uint8_t data[EVICTWIRE_SIZE];
};

static qb_ipcc_connection_t *qarbd_link_connection;

enum rc qarbd_link_connect(int *fd)
{
	enum ipc_connect_result result;

	qarbd_link_disconnect();
	result = ipc_connect(sizeof(struct qarbd_link_answer), QARBD_LINK_WAIT_MS,
			     &qarbd_link_connection);
	if (result == IPC_CONNECT_FORBIDDEN || result == IPC_CONNECT_UNTRUSTED)
		return RC_REFUSED;
	if (result != IPC_CONNECT_DONE)
		return RC_AGAIN;
	return qb_ipcc_fd_get(qarbd_link_connection, fd) == 0 ? RC_OK : RC_AGAIN;
}

void qarbd_link_disconnect(void)
{
	if (qarbd_link_connection != nullptr)
		qb_ipcc_disconnect(qarbd_link_connection);
	qarbd_link_connection = nullptr;
}

enum rc qarbd_link_poll(void)
{
	struct qb_ipc_response_header head[8];
	enum rc rc = RC_AGAIN;

	for (;;) {
		ssize_t n = qb_ipcc_event_recv(qarbd_link_connection, head, sizeof(head), 0);

		if (n == -EAGAIN || n == -ETIMEDOUT || n == -EINTR)
			return rc;
		if (n < (ssize_t)sizeof(head[0]))
			return RC_GONE;
		if (head[0].id == EVICTWIRE_CHANGED_ID)
			rc = RC_OK;
	}
}

enum rc qarbd_link_sync(const struct evict_sync *s, struct evict_answer *a)
{
	static struct {
		struct qb_ipc_request_header head;
		uint8_t data[EVICTWIRE_SIZE];
	} request;
	static struct qarbd_link_answer answer;
	struct iovec v = { .iov_base = &request };
	size_t size = evictwire_encode_sync(s, request.data, sizeof(request.data));
	ssize_t n;

	if (size == 0)
		return RC_TOOSMALL;
	request.head.id = EVICTWIRE_SYNC_ID;
	request.head.size = (int32_t)(sizeof(request.head) + size);
	v.iov_len = (size_t)request.head.size;
	n = qb_ipcc_sendv_recv(qarbd_link_connection, &v, 1, &answer, sizeof(answer),
			       QARBD_LINK_WAIT_MS);
	if (n == -ETIMEDOUT || n == -EAGAIN)
		return RC_TIMEOUT;
	if (n <= (ssize_t)sizeof(answer.head) || answer.head.id != EVICTWIRE_SYNC_ID)
		return RC_GONE;
	return evictwire_decode_answer(answer.data, (size_t)n - sizeof(answer.head), a);
}
