/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A mock of qarbd's first release, which still runs after a package was upgraded. */
#ifndef QARB_TESTS_UNIT_FIXTURE_FIRSTD_H
#define QARB_TESTS_UNIT_FIXTURE_FIRSTD_H

#include "base/bytes.h"
#include "tests/unit/fixture_first.h"
#include "tests/unit/fixture_mock_server.h"
#include "wire/ipcwire.h"

static struct {
	struct qb_ipc_response_header head;
	uint8_t data[IPCWIRE_RESPONSE_SIZE];
} first_answer;

/* It can read only version 5 of the messages, and answers in that version. */
static void first_hears(const void *data)
{
	const uint8_t *message = (const uint8_t *)data + sizeof(struct qb_ipc_request_header);
	static struct ipc_response r;
	size_t size;

	memset(&r, 0, sizeof(r));
	r.version = IPCWIRE_OLDEST;
	r.type = (enum ipc_type)message[8];
	if (bytes_load_u32(message + 4) != IPCWIRE_OLDEST) {
		r.type = IPC_VERSION;
		r.rc = RC_BADVERSION;
	}
	if (r.type == IPC_STATUS)
		size = first_read(FIRST_STATUS, first_answer.data, sizeof(first_answer.data));
	else if (r.type == IPC_WHY)
		size = first_read(FIRST_WHY, first_answer.data, sizeof(first_answer.data));
	else
		size = ipcwire_encode_response(&r, first_answer.data, sizeof(first_answer.data));
	first_answer.head.size = (int32_t)(sizeof(first_answer.head) + size);
	mock_server_answer_size = (size_t)first_answer.head.size;
}

static void serve_as_first_release(void)
{
	mock_server_answer = &first_answer;
	mock_server_answer_size = sizeof(first_answer);
	mock_server_hears = first_hears;
	mock_server_serve();
}

#endif
