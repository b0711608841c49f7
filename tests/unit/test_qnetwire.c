/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The messages of corosync-qnetd. test_qnetd.c shows that the real server agrees with them. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>

#include <cmocka.h>

#include "wire/qnetwire.h"

#define NUMBER "\0\0\0\4\1\2\3\4"
#define RING "\0\15\0\14\0\0\0\2\1\0\0\0\0\0\0\10"
#define VOTE(value) "\0\23\0\1" value
#define BYTES(text) text, sizeof(text) - 1

static uint8_t message[2 * QNETWIRE_SIZE_MAX];
static struct qnet_reply reply;
static size_t used;

static size_t frame(uint8_t type, const char *options, size_t size)
{
	const uint8_t header[] = { 0, type, 0, 0, (uint8_t)(size >> 8), (uint8_t)size };

	memcpy(message, header, sizeof(header));
	memcpy(message + sizeof(header), options, size);
	return sizeof(header) + size;
}

static enum rc decode(size_t size)
{
	return qnetwire_decode(message, size, &reply, &used);
}

static void a_malformed_reply_is_refused(void **)
{
	static const struct {
		const char *options;
		size_t size;
	} table[] = {
		{ BYTES("") },
		{ BYTES(NUMBER RING) },
		{ BYTES(NUMBER VOTE("\1")) },
		{ BYTES(RING VOTE("\1")) },
		{ BYTES(NUMBER RING VOTE("\0")) },
		{ BYTES(NUMBER RING VOTE("\6")) },
		{ BYTES(NUMBER RING VOTE("\2") VOTE("\1")) },
		{ BYTES(NUMBER RING "\0\23\0\2\1\1") },		 /* a vote of two bytes */
		{ BYTES(NUMBER RING "\0\23\0\0") },		 /* of none */
		{ BYTES(NUMBER RING VOTE("\1") "\0") },		 /* half an option */
		{ BYTES(NUMBER RING VOTE("\1") "\0\77\0\2\1") }, /* longer than the message */
		{ BYTES(NUMBER RING VOTE("\1") "\0\5\0\1\1") },	 /* half a number in a list */
	};

	for (size_t i = 0; i < ARRAY_SIZE(table); i++)
		if (decode(frame(QNET_VOTE, table[i].options, table[i].size)) != RC_BADVALUE)
			fail_msg("row %zu is accepted", i);
}

static void another_service_is_recognised_by_the_header(void **)
{
	static const char *const greetings[] = { "SSH-2.0", "HTTP/1.1", "NBDMAGIC" };

	for (size_t i = 0; i < ARRAY_SIZE(greetings); i++) {
		memcpy(message, greetings[i], QNETWIRE_HEADER_SIZE);
		assert_int_equal(decode(QNETWIRE_HEADER_SIZE), RC_BADMAGIC);
	}
	assert_int_equal(decode(frame(QNET_ECHO, BYTES(NUMBER))), RC_BADMAGIC);
}

static void a_reply_that_is_too_long_is_refused_before_it_has_arrived(void **)
{
	enum { MOST = QNETWIRE_SIZE_MAX - QNETWIRE_HEADER_SIZE };
	static const char zeros[MOST + 1];

	(void)frame(QNET_VOTE, zeros, MOST);
	assert_int_equal(decode(QNETWIRE_HEADER_SIZE), RC_AGAIN);
	(void)frame(QNET_VOTE, zeros, MOST + 1);
	assert_int_equal(decode(QNETWIRE_HEADER_SIZE), RC_TOOSMALL);
	memset(message + 2, 0xff, 4);
	assert_int_equal(decode(QNETWIRE_HEADER_SIZE), RC_TOOSMALL);
}

static void a_reply_is_taken_from_a_stream_when_it_is_whole(void **)
{
	size_t size = frame(QNET_VOTE, BYTES(VOTE("\2") "\1\0\0\3new" RING NUMBER));

	for (size_t part = 0; part < size; part++)
		assert_int_equal(decode(part), RC_AGAIN);
	assert_int_equal(decode(size + 20), RC_OK);
	assert_int_equal(used, size);
	assert_int_equal(reply.type, QNET_VOTE);
	assert_int_equal(reply.number, 0x01020304);
	assert_int_equal(reply.ring.node_id, 2);
	assert_int_equal(reply.ring.seq, 0x0100000000000008);
	assert_int_equal(reply.vote, QNET_NACK);
}

static void an_old_server_lacks_an_option(void **)
{
	assert_int_equal(decode(frame(QNET_INIT_REPLY, BYTES(NUMBER "\0\6\0\2\0\0"
								    "\0\5\0\4\0\25\0\26"))),
			 RC_OK);
	assert_false(reply.knows_keep_active_partition);
}

static void a_list_of_members_has_these_bytes(void **)
{
	const struct qnet_request list = {
		.type = QNET_NODE_LIST,
		.number = 0x01020304,
		.list = { QNET_MEMBERS, { 1, { 7 } }, { 0x0100000000000008, 2, 0 }, QNET_FAIL },
	};
	size_t size = frame(QNET_NODE_LIST,
			    BYTES(NUMBER "\0\22\0\1\2"
					 "\0\21\0\10\0\11\0\4\0\0\0\7" RING "\0\26\0\1\2"));
	uint8_t out[QNETWIRE_SIZE_MAX];

	assert_int_equal(qnetwire_encode(&list, out), size);
	assert_memory_equal(out, message, size);
}

static void the_largest_requests_fit(void **)
{
	struct qnet_request r = {
		.type = QNET_NODE_LIST,
		.list = { .kind = QNET_MEMBERS, .nodes.count = NODES_MAX, .heuristics = QNET_PASS },
	};
	uint8_t out[QNETWIRE_SIZE_MAX];

	assert_in_range(qnetwire_encode(&r, out), 12 * NODES_MAX, QNETWIRE_SIZE_MAX);
	r.type = QNET_PREINIT;
	memset(r.cluster_name, 'n', NAME_SIZE - 1);
	assert_int_equal(qnetwire_encode(&r, out), QNETWIRE_HEADER_SIZE + 8 + 4 + NAME_SIZE - 1);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_malformed_reply_is_refused),
		cmocka_unit_test(another_service_is_recognised_by_the_header),
		cmocka_unit_test(a_reply_that_is_too_long_is_refused_before_it_has_arrived),
		cmocka_unit_test(a_reply_is_taken_from_a_stream_when_it_is_whole),
		cmocka_unit_test(an_old_server_lacks_an_option),
		cmocka_unit_test(a_list_of_members_has_these_bytes),
		cmocka_unit_test(the_largest_requests_fit),
	};

	return cmocka_run_group_tests(tests, nullptr, nullptr);
}
