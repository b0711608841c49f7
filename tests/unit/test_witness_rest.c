/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A witness and nodes that rest. These connect by TCP, because the witness asks TCP about them. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <linux/filter.h>
#include <linux/tcp.h>

#include "fixture_witness_disk.h"
#include "sys/clock.h"

enum { INTERVAL_MS = 10, LONGEST_REST_S = 600 };

static char port[16];
static struct nbd_handle *node, *newcomer;
static struct slot block;

static struct nbd_handle *dial(const char *export)
{
	struct nbd_handle *h = nbd_create();

	assert_int_equal(nbd_set_export_name(h, export), 0);
	assert_int_equal(nbd_connect_tcp(h, "127.0.0.1", port), 0);
	return h;
}

static int serve(void **state)
{
	uint32_t number = witness_free_port();

	assert_int_equal(begin(state), 0);
	stop();
	witness_start_at(number, "off");
	(void)snprintf(port, sizeof(port), "%u", number);
	node = dial(NODE1);
	newcomer = dial(NODE1_AGAIN);
	return 0;
}

static int hang_up(void **state)
{
	nbd_close(node);
	nbd_close(newcomer);
	return end(state);
}

static void rest_for(uint32_t seconds)
{
	block = node_block(1, INTERVAL_MS, 0);
	block.reads |= READS_REST | seconds << READS_BITS;
	assert_int_equal(beat(node, &block), 0);
}

static int64_t ask_for_slot(struct nbd_handle *h)
{
	return nbd_aio_pread(h, now, SLOTWIRE_SIZE, SLOT0, NBD_NULL_COMPLETION, 0);
}

/* returns: 0 if the request still waits after this time, 1 for success, or the negative error. */
static int outcome(struct nbd_handle *h, int64_t request, uint32_t wait_ms)
{
	uint64_t end_ms = clock_now_ms() + wait_ms;
	int done;

	do {
		(void)nbd_poll(h, 50);
		done = nbd_aio_command_completed(h, (uint64_t)request);
	} while (done == 0 && clock_now_ms() < end_ms);
	return done < 0 ? -nbd_get_errno() : done;
}

static uint32_t packets_received(void)
{
	struct tcp_info tcp;
	socklen_t size = sizeof(tcp);

	assert_int_equal(getsockopt(nbd_aio_get_fd(node), IPPROTO_TCP, TCP_INFO, &tcp, &size), 0);
	return tcp.tcpi_segs_in;
}

static void a_rest_causes_no_flush_and_no_probe(void **)
{
	uint32_t packets;

	rest_for(10);
	assert_int_equal(in_state("cat journal.* >before"), 0);
	packets = packets_received();
	clock_sleep_ms(6000);
	assert_int_equal(packets_received(), packets);
	assert_int_equal(beat(node, &block), 0);
	assert_int_equal(in_state("cat journal.* | cmp -s - before"), 0);
}

static void a_clone_does_not_displace_a_node_that_rests(void **)
{
	int64_t request;

	rest_for(LONGEST_REST_S);
	request = ask_for_slot(newcomer);
	assert_int_equal(outcome(newcomer, request, 6000), 0);
	for (int i = 0; i < 4; i++)
		assert_int_equal(beat(node, &block), 0);
	assert_int_equal(outcome(newcomer, request, 10000), -ESHUTDOWN);
	assert_int_equal(beat(node, &block), 0);
}

/* A daemon whose request waits connects again and again. */
static void a_clone_that_waits_keeps_only_one_connection(void **)
{
	int64_t request;

	rest_for(LONGEST_REST_S);
	request = ask_for_slot(newcomer);
	assert_int_equal(outcome(newcomer, request, 500), 0);
	for (int i = 0; i < 3; i++) {
		struct nbd_handle *next = dial(NODE1_AGAIN);
		int64_t again = ask_for_slot(next);

		assert_int_equal(outcome(newcomer, request, 10000), -ESHUTDOWN);
		nbd_close(newcomer);
		newcomer = next;
		request = again;
		assert_int_equal(beat(node, &block), 0);
	}
	assert_int_equal(beat(node, &block), 0);
	assert_int_equal(outcome(newcomer, request, 10000), -ESHUTDOWN);
}

static void a_node_that_has_rebooted_does_not_wait(void **)
{
	int on = 1;

	rest_for(LONGEST_REST_S);
	/* In this mode a socket closes without a packet. */
	if (setsockopt(nbd_aio_get_fd(node), IPPROTO_TCP, TCP_REPAIR, &on, sizeof(on)) != 0)
		skip_without("the right to repair a TCP socket", errno);
	nbd_close(node);
	node = nullptr;
	assert_int_equal(outcome(newcomer, ask_for_slot(newcomer), 3500), 1);
}

static void a_connection_that_answers_no_probe_is_given_up(void **)
{
	struct sock_filter drop = BPF_STMT(BPF_RET | BPF_K, 0);
	struct sock_fprog all = { 1, &drop };

	rest_for(LONGEST_REST_S);
	clock_sleep_ms(300);
	if (setsockopt(nbd_aio_get_fd(node), SOL_SOCKET, SO_ATTACH_FILTER, &all, sizeof(all)) != 0)
		skip_without("the right to filter a TCP socket", errno);
	assert_int_equal(outcome(newcomer, ask_for_slot(newcomer), 9000), 1);
}

/* Its kernel, or a proxy, still answers the probes. */
static void a_daemon_that_hangs_is_displaced_after_its_rest(void **)
{
	rest_for(1);
	assert_int_equal(outcome(newcomer, ask_for_slot(newcomer), 9000), 1);
	assert_int_equal(beat(node, &block), ESHUTDOWN);
}

int main(void)
{
#define TEST(name) cmocka_unit_test_setup_teardown(name, serve, hang_up)
	const struct CMUnitTest tests[] = {
		TEST(a_rest_causes_no_flush_and_no_probe),
		TEST(a_clone_does_not_displace_a_node_that_rests),
		TEST(a_clone_that_waits_keeps_only_one_connection),
		TEST(a_node_that_has_rebooted_does_not_wait),
		TEST(a_connection_that_answers_no_probe_is_given_up),
		TEST(a_daemon_that_hangs_is_displaced_after_its_rest),
	};

	return cmocka_run_group_tests(tests, make_folder, remove_folder);
}
