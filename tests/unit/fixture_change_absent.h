/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A mock cluster whose node2 is off, with witnesses that can be dead or retired. */
#ifndef QARB_TESTS_FIXTURE_CHANGE_ABSENT_H
#define QARB_TESTS_FIXTURE_CHANGE_ABSENT_H

#include "fixture_change.h"
#include "qarbctl/change/change.h"
#include "qarbctl/change/tasks/task.h"

static uint32_t dead;		/* a bit for the number of each witness that does not answer */
static bool node2_writes;	/* to the old arbiters */
static void (*meanwhile)(void); /* happens while the question waits */

enum disk_service __wrap_disk_look(const struct config *c, uint32_t arbiter);
uint32_t __wrap_disk_find_writer(const struct config *c, uint32_t arbiter,
				 const struct members *nodes);
void __wrap_local_confirm(const struct change_options *o);

enum disk_service __wrap_disk_look(const struct config *c, uint32_t arbiter)
{
	int number = c->arbiter[arbiter].device[strlen("witness:w")] - '0';

	if (mock->silent && number == 1 && mock->changes == 0)
		mock_violate("the command waits for an arbiter that qarbd knows to be silent");
	if ((dead >> number & 1) != 0)
		return DISK_UNREACHABLE;
	return (mock->retired >> number & 1) != 0 ? DISK_RETIRED : DISK_IN_SERVICE;
}

uint32_t __wrap_disk_find_writer(const struct config *c, uint32_t arbiter,
				 const struct members *nodes)
{
	if (__wrap_disk_look(c, arbiter) == DISK_UNREACHABLE)
		return 0;
	return node2_writes && members_contain(nodes, 2) ? 2 : 0;
}

void __wrap_local_confirm(const struct change_options *)
{
	if (meanwhile != nullptr)
		meanwhile();
}

struct ctl_reply __wrap_ctl_try(const struct ipc_request *q, struct ipc_response *r);

struct ctl_reply __wrap_ctl_try(const struct ipc_request *q, struct ipc_response *)
{
	if (q->type != IPC_ALONE)
		return (struct ctl_reply){ .exit_code = COMMAND_NOT_RUNNING };
	mock->node[mock_here].decree = true;
	mock->node[mock_here].decree_ms = mock->slept_ms;
	return (struct ctl_reply){ .exit_code = COMMAND_DONE };
}

static void begin(const char *text)
{
	mock_reset(text);
	mock->lost = true;
	mock->node[1].qarbd = false;
	for (int n = 0; n < 2; n++) {
		mock_put(n, CREDENTIALS_DIR "/w1.psk", "key");
		mock_put(n, CREDENTIALS_DIR "/w2.psk", "key");
		mock_put(n, CREDENTIALS_DIR "/w4.psk", "key");
	}
	dead = 0;
	node2_writes = false;
	meanwhile = nullptr;
}

#endif
