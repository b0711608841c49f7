/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "qarbctl/health/inquiry.h"

#include <poll.h>
#include <unistd.h>

#include "cib/xml.h"
#include "client/inquiry.h"
#include "client/peer.h"
#include "sys/clock.h"

static struct inquiry inquiry;
static uint64_t keep_until_ms;

static struct {
	bool pending;
	int fd; /* -1 if it could not be sent */
	char tag[48];
	uint64_t deadline_ms;
} question;

const struct inquiry *inquiry_known(void)
{
	return &inquiry;
}

const char *inquiry_next_line(const char **at, const char *words)
{
	while (*at != nullptr && (*at = strchr(*at, '\n')) != nullptr) {
		const char *rest = cibvalue_after(++*at, words);

		if (rest != nullptr)
			return text_make("%.*s", (int)strcspn(rest, "\n"), rest);
	}
	return nullptr;
}

/* ---- the question ---- */

static int connect_to_bridge(void)
{
	int fd = socket(AF_UNIX, SOCK_SEQPACKET | SOCK_NONBLOCK | SOCK_CLOEXEC, 0);

	if (fd < 0)
		return -1;
	if (connect(fd, (const struct sockaddr *)&inquiry_address, sizeof(inquiry_address)) == 0 &&
	    peer_trusted(fd))
		return fd;
	(void)close(fd);
	return -1;
}

static void send_question(const struct health *h)
{
	static uint32_t count;
	const char *text;

	(void)snprintf(question.tag, sizeof(question.tag), "%u.%d.%u", h->s->arb.node_id,
		       (int)getpid(), ++count);
	text = text_make("ask %s", question.tag);
	question.pending = true;
	question.deadline_ms = clock_now_ms() + INQUIRY_WAIT_MS;
	question.fd = connect_to_bridge();
	if (question.fd >= 0)
		(void)send(question.fd, text, strlen(text), MSG_NOSIGNAL);
}

/* returns: the members that run Pacemaker, or 0 if corosync may hold the question back. */
static uint64_t nodes_to_ask(const struct health *h)
{
	bool unsettled = health_unfenced(h) != 0 || h->voters != h->members;
	uint64_t nodes = 0;

	if (!health_may_ask_pacemaker(h) || (unsettled && h->verdict != HEALTH_HEALTHY))
		return 0;
	FOR_EACH_SLOT (i, h->members) {
		enum unable unable = h->node[i].peer->unable;

		if (unable != UNABLE_SHUTDOWN && unable != UNABLE_STOPPED &&
		    unable != UNABLE_HALTED)
			nodes |= slot_bit(i);
	}
	return nodes;
}

static void forget_answers(void)
{
	for (uint32_t i = 0; i < NODES_MAX; i++) {
		free(inquiry.answer[i]);
		inquiry.answer[i] = nullptr;
	}
	inquiry.bridges = 0;
}

void inquiry_ask(struct health *h)
{
	uint64_t nodes = nodes_to_ask(h);

	if (nodes == inquiry.asked && h->asked_ms < keep_until_ms)
		return;
	if (nodes != inquiry.asked)
		forget_answers();
	inquiry.asked = nodes;
	if (nodes != 0)
		send_question(h);
}

/* ---- the answers ---- */

static void take_message(const struct health *h, const char *text)
{
	FOR_EACH_SLOT (i, inquiry.asked) {
		uint32_t id = h->node[i].node_id;
		const char *head = text_make("answer %s %u\n", question.tag, id);

		if (cibvalue_after(text, "members ") != nullptr &&
		    strstr(text, text_make(" %u ", id)) == nullptr)
			inquiry.bridges &= ~slot_bit(i);
		if (cibvalue_after(text, head) != nullptr && inquiry.answer[i] == nullptr)
			inquiry.answer[i] = strdup(text);
	}
}

static bool lacks_an_answer(void)
{
	FOR_EACH_SLOT (i, inquiry.bridges)
		if (inquiry.answer[i] == nullptr)
			return true;
	return false;
}

static void receive_answers(const struct health *h)
{
	static char text[INQUIRY_SIZE];
	struct pollfd p = { .fd = question.fd, .events = POLLIN };

	forget_answers();
	question.pending = false;
	inquiry.bridges = question.fd >= 0 ? inquiry.asked : 0;
	if (question.fd < 0)
		return;
	while (lacks_an_answer()) {
		uint64_t now_ms = min_u64(clock_now_ms(), question.deadline_ms);
		ssize_t size;

		(void)poll(&p, 1, (int)(question.deadline_ms - now_ms));
		size = recv(question.fd, text, sizeof(text) - 1, 0);
		if (size <= 0)
			break;
		text[size] = 0;
		take_message(h, text);
	}
	(void)close(question.fd);
}

const struct inquiry *inquiry_await(const struct health *h)
{
	if (!question.pending)
		return &inquiry;
	receive_answers(h);
	keep_until_ms = clock_now_ms() + HEALTH_KEEP_MS;
	return &inquiry;
}
