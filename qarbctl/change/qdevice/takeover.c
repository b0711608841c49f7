/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "qarbctl/change/qdevice/takeover.h"

#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "qarbctl/change/tasks/task.h"
#include "qarbctl/node/unit.h"
#include "qarbctl/shared/quorumstate.h"
#include "qarbctl/status/text.h"
#include "sys/clock.h"
#include "sys/smallfile.h"

#define TAKEOVER_AGAIN "To try again, run this on this node while both are up: qarbctl setup"
#define TAKEOVER_NEEDED "this node needs the device's vote now"

/* How long a node that starts waits for its peer. Pacemaker waits twice as long by default. */
enum { TAKEOVER_PEER_MS = 10000 };
/* Enough for a second login, after the server has refused the first heartbeat. */
enum { TAKEOVER_FAILURE_MS = 3000 };

bool takeover_is_on_trial(void)
{
	return access(UNIT_TRIAL, F_OK) == 0;
}

/* in: s, nullptr if qarbd does not answer. */
static bool takeover_votes(const struct ipc_status *s, struct quorumstate state)
{
	return s != nullptr && status_has_vote(s) && state.device_votes;
}

bool takeover_has_vote(void)
{
	return takeover_votes(local_ask_qarbd(), quorumstate_ask());
}

void takeover_decline(const char *why)
{
	(void)printf("qarbd does NOT take over, so " QDEVICE " goes on: %s\n", why);
	if (unit_switch_off())
		(void)puts(TAKEOVER_AGAIN);
}

/* returns: why the rehearsal has failed, or nullptr. Then its findings were printed. */
static const char *takeover_rehearse(const struct job *job)
{
	static const char prefix[] = "qarbctl: ";
	struct task_reply reply = task_run_here(
		&(struct task_call){ .job = job, .task = TASK_REHEARSE });
	char *text = text_make("%s", reply.text != nullptr ? reply.text : "");

	free(reply.text);
	if (reply.result == TASK_SUCCEEDED) {
		(void)fputs(text, stdout);
		return nullptr;
	}
	if (strncmp(text, prefix, strlen(prefix)) == 0)
		text += strlen(prefix);
	return strsep(&text, "\n");
}

static const char *takeover_why_not_now(const struct job *job)
{
	const char *why = takeover_rehearse(job);
	/* Ask last, because the rehearsal can take seconds. */
	struct quorumstate state = quorumstate_ask();

	if (!state.quorate || state.needs_device)
		return TAKEOVER_NEEDED;
	if (unit_has("qarbd", "LoadState", "masked"))
		return "qarbd.service is masked";
	return why;
}

/* The next node must not be changed before one of the two programs votes here. */
static void takeover_await_end(const struct policy *p)
{
	uint64_t end_ms = clock_now_ms() + task_vote_limit_ms(p) + TASK_SPARE_MS;

	while (clock_now_ms() < end_ms &&
	       (takeover_is_on_trial() || !quorumstate_ask().device_votes))
		clock_sleep_ms(TASK_POLL_MS);
}

bool takeover_try(const char *text)
{
	static struct job job;
	const char *why;

	node_parse_as(&job.before, text, false);
	node_parse_as(&job.after, text, true);
	job.flags = (struct job_flags){ .pause = true, .new_taken = true };
	why = takeover_why_not_now(&job);
	if (why == nullptr &&
	    !(local_make_directory(STATE_DIR, 0755) && node_mark(UNIT_TRIAL, true)))
		why = UNIT_TRIAL " cannot be written";
	if (why != nullptr) {
		takeover_decline(why);
		return false;
	}
	(void)puts("qarbd takes over from " QDEVICE ", and waits for the vote");
	/* An interruption must not leave the unit stopped. A restart would start qarbd while
	 * corosync-qdevice still runs. */
	local_catch_signals();
	if (LOCAL_RUN("systemctl", "stop", QDEVICE) && LOCAL_RUN("systemctl", "start", QDEVICE))
		takeover_await_end(&job.after.config.policy);
	if (takeover_has_vote()) {
		(void)puts("qarbd has the vote: see 'qarbctl health'");
		return true;
	}
	(void)puts("qarbd got NO vote, so " QDEVICE " returns: see 'journalctl -u qarbd -u " QDEVICE
		   "'\n" TAKEOVER_AGAIN);
	return false;
}

static bool takeover_is_stopped(void)
{
	sigset_t pending;

	return sigpending(&pending) == 0 && sigismember(&pending, SIGTERM) == 1;
}

/* in: s, nullptr if qarbd does not answer. */
static const char *takeover_why_no_vote(const struct ipc_status *s)
{
	if (s == nullptr)
		return "qarbd is not running";
	if (s->disk[0].failure_code != FAILURE_NONE)
		return text_make("qarbd cannot use the qnetd: %s", s->disk[0].failure);
	return text_make("no vote: %s", status_reason(s->arb.reason));
}

/* How long to wait for the vote. Meanwhile the node would not survive the loss of its peer. */
static uint64_t takeover_limit_ms(const struct policy *p, const struct ipc_status *s, bool serves)
{
	enum arbiter_failure failure = s != nullptr ? s->disk[0].failure_code : FAILURE_OTHER;

	if (failure == FAILURE_NO_KEY || failure == FAILURE_BAD_CERTIFICATE ||
	    failure == FAILURE_OLD_SERVER)
		return 0;
	/* These refusals end when the server has dropped corosync-qdevice, or when qarbd has found
	 * out which algorithm its peer uses. */
	if (failure == FAILURE_NONE || failure == FAILURE_SAME_NODE ||
	    failure == FAILURE_SETTINGS_DIFFER)
		return task_vote_limit_ms(p);
	/* On a node that boots, qarbd and the network may just be late. */
	return serves ? TAKEOVER_FAILURE_MS : TAKEOVER_PEER_MS;
}

const char *takeover_judge(const struct policy *p, bool serves)
{
	uint64_t began_ms = clock_now_ms();
	bool must_have_quorum = serves;

	while (!takeover_is_stopped()) {
		uint64_t waited_ms = clock_now_ms() - began_ms;
		struct quorumstate state = quorumstate_ask();
		const struct ipc_status *s = local_ask_qarbd();

		if (takeover_votes(s, state)) {
			(void)node_mark(UNIT_TRIAL, false);
			break;
		}
		if (state.quorate || waited_ms >= TAKEOVER_PEER_MS)
			must_have_quorum = true;
		/* A node that is alone may get the vote sooner with corosync-qdevice. */
		if (must_have_quorum && state.answers && !state.quorate)
			return TAKEOVER_NEEDED;
		if (waited_ms >= takeover_limit_ms(p, s, serves))
			return takeover_why_no_vote(s);
		clock_sleep_ms(TASK_POLL_MS);
	}
	return nullptr;
}
