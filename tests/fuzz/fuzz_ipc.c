/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The messages between qarbctl and the daemon. */
#include "message.h"
#include "wire/ipcwire.h"

static_assert((size_t)IPCWIRE_RESPONSE_SIZE <= MESSAGE_SIZE_MAX,
	      "message_again holds every message");

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

static struct ipc_request request;
static struct ipc_response response;

static void check(const uint8_t *message, size_t size)
{
	MESSAGE_ROUND_TRIP(ipcwire_decode_request, ipcwire_encode_request, &request, message, size);
	MESSAGE_ROUND_TRIP(ipcwire_decode_response, ipcwire_encode_response, &response, message,
			   size);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	struct message_format format = { "QIPC", IPCWIRE_VERSION, 0, IPCWIRE_RESPONSE_SIZE, check };

	/* Messages of the previous release stay theirs. */
	if (size > 4 && data[4] >= IPCWIRE_OLDEST && data[4] < IPCWIRE_VERSION)
		format.version = data[4];
	message_try(&format, data, size);
	return 0;
}
