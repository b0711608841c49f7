/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The messages of NBD that a witness receives and sends: the fixed newstyle handshake, requests and
 * simple replies. The NBD project's protocol specifies them. Integers are big-endian.
 */
#ifndef QARB_WIRE_WITNESS_NBDWIRE_H
#define QARB_WIRE_WITNESS_NBDWIRE_H

#include <stddef.h>
#include <stdint.h>

enum {
	NBDWIRE_CLIENT_FLAGS_SIZE = 4,
	NBDWIRE_OPTION_SIZE = 16,
	NBDWIRE_REQUEST_SIZE = 28,
	NBDWIRE_REPLY_SIZE = 16,
	NBDWIRE_TEXT_MAX = 4096, /* of a name or a description */
	/* The most that one call of an encoder writes. */
	NBDWIRE_ANSWER_MAX = 22 + NBDWIRE_TEXT_MAX,
};

enum nbdwire_option_type {
	NBDWIRE_OPT_EXPORT_NAME = 1,
	NBDWIRE_OPT_ABORT = 2,
	NBDWIRE_OPT_LIST = 3,
	NBDWIRE_OPT_STARTTLS = 5,
	NBDWIRE_OPT_INFO = 6,
	NBDWIRE_OPT_GO = 7,
};

/* The last reply to an option. The errors also have bit 31 on the wire. */
enum nbdwire_verdict {
	NBDWIRE_ACK = 0,
	NBDWIRE_ERR_UNSUP = 1,
	NBDWIRE_ERR_POLICY = 2,
	NBDWIRE_ERR_INVALID = 3,
	NBDWIRE_ERR_TLS_REQD = 5,
	NBDWIRE_ERR_TOO_BIG = 9,
};

enum nbdwire_info {
	NBDWIRE_INFO_EXPORT = 0,
	NBDWIRE_INFO_NAME = 1,
	NBDWIRE_INFO_DESCRIPTION = 2,
	NBDWIRE_INFO_BLOCK_SIZE = 3,
};

enum nbdwire_command {
	NBDWIRE_CMD_READ = 0,
	NBDWIRE_CMD_WRITE = 1,
	NBDWIRE_CMD_DISC = 2,
	NBDWIRE_CMD_FLUSH = 3,
};

enum { NBDWIRE_CMD_FLAG_FUA = 1 };

enum nbdwire_error {
	NBDWIRE_SUCCESS = 0,
	NBDWIRE_EPERM = 1,
	NBDWIRE_EIO = 5,
	NBDWIRE_ENOMEM = 12,
	NBDWIRE_EINVAL = 22,
	NBDWIRE_ENOSPC = 28,
	NBDWIRE_ESHUTDOWN = 108,
};

struct nbdwire_client {
	bool fixed;	/* it understands replies to options */
	bool no_zeroes; /* it wants no padding after NBDWIRE_OPT_EXPORT_NAME */
};

struct nbdwire_option {
	uint32_t type; /* enum nbdwire_option_type, or any other number */
	uint32_t size; /* of the data that follows */
};

/* The export that a client asks for. */
struct nbdwire_choice {
	bool wants[NBDWIRE_INFO_BLOCK_SIZE + 1];
	char name[NBDWIRE_TEXT_MAX + 1];
};

struct nbdwire_request {
	uint32_t flags;
	uint32_t command; /* enum nbdwire_command, or any other number */
	uint64_t cookie;
	uint64_t offset;
	uint32_t size;
};

/* The decoders read as many bytes as their constant above says.
 * returns: whether the bytes are valid. Only then is the value of any use. */
bool nbdwire_decode_client(const uint8_t *in, struct nbdwire_client *client);
bool nbdwire_decode_option(const uint8_t *in, struct nbdwire_option *option);
bool nbdwire_decode_request(const uint8_t *in, struct nbdwire_request *request);
/* in: option, NBDWIRE_OPT_EXPORT_NAME, NBDWIRE_OPT_INFO or NBDWIRE_OPT_GO; in, its data. */
bool nbdwire_decode_choice(struct nbdwire_option option, const uint8_t *in,
			   struct nbdwire_choice *choice);

/* The encoders return the number of bytes that they have written.
 * in: option, the type of the option that is answered. */
size_t nbdwire_encode_greeting(uint8_t *out);
size_t nbdwire_encode_verdict(uint8_t *out, uint32_t option, enum nbdwire_verdict verdict);
/* Every export offers flushes and FUA. */
size_t nbdwire_encode_export(uint8_t *out, uint32_t option, uint64_t size, bool read_only);
/* The same as the only answer to NBDWIRE_OPT_EXPORT_NAME. */
size_t nbdwire_encode_old_export(uint8_t *out, struct nbdwire_client client, uint64_t size,
				 bool read_only);
/* in: info, NBDWIRE_INFO_NAME or NBDWIRE_INFO_DESCRIPTION; text, cut after NBDWIRE_TEXT_MAX. */
size_t nbdwire_encode_text(uint8_t *out, uint32_t option, enum nbdwire_info info, const char *text);
/* Requests may have any alignment, and up to payload_max bytes. */
size_t nbdwire_encode_block_size(uint8_t *out, uint32_t option, uint32_t payload_max);
size_t nbdwire_encode_reply(uint8_t *out, uint64_t cookie, enum nbdwire_error error);

#endif
