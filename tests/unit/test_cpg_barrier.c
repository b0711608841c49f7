/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The group of the running commands, with a corosync that stops answering or synchronises. */
#include <corosync/cpg.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include <cmocka.h>

#include "fixture_flowprobe.h"
#include "qarbctl/change/steps/cpg_barrier.h"
#include "qarbctl/shared/ctl.h"
#include "sys/child.h"

static enum fault {
	CONNECT_BLOCKS,
	JOIN_IS_PUT_OFF,
	JOIN_IS_NOT_DELIVERED,
	MEMBERSHIP_BLOCKS,
	MESSAGE_IS_PUT_OFF,
	MESSAGE_IS_NOT_DELIVERED,
	SYNCHRONISES_OFTEN, /* the faults above last for ever */
} fault;
static cpg_callbacks_t callbacks;
static bool join_is_due;

unsigned int __wrap_alarm(unsigned int seconds);
void __wrap_clock_sleep_ms(uint64_t ms);
cs_error_t __wrap_cpg_initialize(cpg_handle_t *h, cpg_callbacks_t *given);
cs_error_t __wrap_cpg_local_get(cpg_handle_t h, unsigned int *id);
cs_error_t __wrap_cpg_join(cpg_handle_t h, const struct cpg_name *group);
cs_error_t __wrap_cpg_dispatch(cpg_handle_t h, cs_dispatch_flags_t flags);
cs_error_t __wrap_cpg_membership_get(cpg_handle_t h, struct cpg_name *group,
				     struct cpg_address *member, int *count);
cs_error_t __wrap_cpg_mcast_joined(cpg_handle_t h, cpg_guarantee_t guarantee,
				   const struct iovec *message, unsigned int count);

/* A minute passes in 300 ms. */
unsigned int __wrap_alarm(unsigned int seconds)
{
	return fault == SYNCHRONISES_OFTEN ? 0 : ualarm(seconds * 5000, 0);
}

void __wrap_clock_sleep_ms(uint64_t ms)
{
	synchronises = false;
	(void)usleep((useconds_t)ms * 1000);
}

static void request(const char *name)
{
	if (synchronises)
		COMMAND_FAIL(COMMAND_FAILED, "%s makes corosync spin", name);
	synchronises = fault == SYNCHRONISES_OFTEN;
}

cs_error_t __wrap_cpg_initialize(cpg_handle_t *h, cpg_callbacks_t *given)
{
	while (fault == CONNECT_BLOCKS)
		(void)pause();
	*h = 1;
	callbacks = *given;
	return CS_OK;
}

cs_error_t __wrap_cpg_local_get(cpg_handle_t, unsigned int *id)
{
	request("cpg_local_get");
	*id = 1;
	return CS_OK;
}

cs_error_t __wrap_cpg_join(cpg_handle_t h, const struct cpg_name *group)
{
	(void)h, (void)group;
	request("cpg_join");
	join_is_due = fault != JOIN_IS_NOT_DELIVERED;
	return fault == JOIN_IS_PUT_OFF ? CS_ERR_TRY_AGAIN : CS_OK;
}

cs_error_t __wrap_cpg_dispatch(cpg_handle_t h, cs_dispatch_flags_t)
{
	const struct cpg_address self = { .nodeid = 1, .pid = (uint32_t)getpid() };

	if (!join_is_due)
		return CS_ERR_TRY_AGAIN;
	join_is_due = false;
	callbacks.cpg_confchg_fn(h, nullptr, &self, 1, nullptr, 0, &self, 1);
	return CS_OK;
}

cs_error_t __wrap_cpg_membership_get(cpg_handle_t h, struct cpg_name *group,
				     struct cpg_address *member, int *count)
{
	(void)h, (void)group, (void)member;
	while (fault == MEMBERSHIP_BLOCKS)
		(void)pause();
	request("cpg_membership_get");
	*count = 0;
	return CS_OK;
}

cs_error_t __wrap_cpg_mcast_joined(cpg_handle_t h, cpg_guarantee_t guarantee,
				   const struct iovec *message, unsigned int count)
{
	(void)h, (void)guarantee, (void)message, (void)count;
	return fault == MESSAGE_IS_PUT_OFF ? CS_ERR_TRY_AGAIN : CS_OK;
}

static int meet(int argc, char **argv)
{
	static const struct config c = { .nodes = { .count = 1, .node_id = { 1 } } };
	uint64_t lost = 0;
	uint32_t self;

	(void)argc, (void)argv;
	(void)cpg_barrier_join(&c.nodes, &self);
	cpg_barrier_refuse_if_claimed(&c);
	cpg_barrier_await(&c, 0);
	(void)cpg_barrier_meet(0, &lost);
	return COMMAND_DONE;
}

static void no_call_waits_for_ever(void **)
{
	const struct child_options o = { .function = meet, .timeout_ms = 5000 };

	for (fault = 0; fault < SYNCHRONISES_OFTEN; fault++) {
		char *output;
		int code = child_run((const char *const[]){ "meet", nullptr }, &o, &output);

		if (code != COMMAND_FAILED ||
		    strstr(output, "corosync has not answered") == nullptr)
			fail_msg("fault %d, exit code %d: %s", fault, code, output);
		free(output);
	}
}

static int look_for_claims(int, char **)
{
	static const struct config c = { .nodes = { .count = 1, .node_id = { 1 } } };
	uint32_t self;

	(void)cpg_barrier_join(&c.nodes, &self);
	cpg_barrier_refuse_if_claimed(&c);
	cpg_barrier_claim();
	cpg_barrier_refuse_if_claimed(&c);
	return COMMAND_DONE;
}

static void a_request_waits_for_the_end_of_a_synchronisation(void **)
{
	const struct child_options o = { .function = look_for_claims, .timeout_ms = 5000 };
	char *output;

	fault = SYNCHRONISES_OFTEN;
	if (child_run((const char *const[]){ "look", nullptr }, &o, &output) != COMMAND_DONE)
		fail_msg("%s", output);
	free(output);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(no_call_waits_for_ever),
		cmocka_unit_test(a_request_waits_for_the_end_of_a_synchronisation),
	};

	return cmocka_run_group_tests(tests, nullptr, nullptr);
}
