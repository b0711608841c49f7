/* SPDX-License-Identifier: GPL-2.0-or-later */
/* An object store on the loopback address, in a child process. It checks no signature. The test
 * sets its faults and looks at its objects through shared memory, while no request is running. */
#ifndef QARB_TESTS_FIXTURE_STORE_H
#define QARB_TESTS_FIXTURE_STORE_H

#include <arpa/inet.h>
#include <poll.h>
#include <signal.h>
#include <stdatomic.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/wait.h>
#include <time.h>

#include "base/crc32c.h"
#include "wire/bucketwire.h"

enum { MOCK_OBJECTS = 80, MOCK_CLIENTS = 64, MOCK_HEAD_SIZE = 2048 };

struct mock_object {
	char name[32]; /* empty: free */
	size_t size;
	uint8_t body[BUCKETWIRE_SIZE_MAX];
};

struct mock_request {
	char head[MOCK_HEAD_SIZE];
	struct mock_object object;
	bool matched_early; /* the condition held when the header arrived */
};

static struct mock_store {
	bool ignores_conditions, checks_early, wants_bare_etags, creates_in_spite_of_etag;
	bool loses_writes, throttles_writes;
	useconds_t delay_us;   /* before each answer */
	int64_t clock_ahead_s; /* if not 0, it refuses a date that is 15 minutes off */
	const char *header;    /* one more for each answer, with its line end */
	const char *key_id;    /* the only one that it accepts, or nullptr */
	const char *reader_id; /* a key that may not write, or nullptr */
	/* The next `errors` requests get this answer. */
	atomic_int errors;
	int status;
	const char *code;
	/* So do the requests with these numbers, from 1. A PUT among them may be carried out. */
	uint32_t failing[2];
	bool failed_put_lands;
	atomic_bool holds_put;	  /* the next PUT is kept, and not answered */
	atomic_bool lands_put;	  /* that PUT is carried out now */
	atomic_bool loses_answer; /* the next PUT is carried out, and the connection closed */
	atomic_uint puts, gets;
	struct mock_request held, last, last_put;
	struct mock_object object[MOCK_OBJECTS];
} *mock;

static struct mock_client {
	size_t size;
	bool has_head, matched_early;
	char data[MOCK_HEAD_SIZE + BUCKETWIRE_SIZE_MAX];
} mock_client[MOCK_CLIENTS];

static pid_t mock_pid;
static uint16_t mock_port;

/* returns: the object, or a free one. */
static inline struct mock_object *mock_find(const char *name)
{
	struct mock_object *unused = nullptr;

	for (struct mock_object *o = mock->object; o < mock->object + MOCK_OBJECTS; o++) {
		if (strcmp(o->name, name) == 0)
			return o;
		if (o->name[0] == 0)
			unused = o;
	}
	if (unused == nullptr)
		abort();
	return unused;
}

/* As at Amazon, equal contents have equal ETags. The sum of a whole object is a constant. */
static inline uint32_t mock_etag(const struct mock_object *o)
{
	return crc32c_sum(o->body, o->size - min_u64(o->size, 4));
}

static inline bool mock_matches(const struct mock_request *r)
{
	const struct mock_object *o = mock_find(r->object.name);
	char line[64];

	if (strstr(r->head, "if-none-match: *") != nullptr)
		return o->name[0] == 0;
	if (strstr(r->head, "if-match: ") == nullptr)
		return true;
	if (o->name[0] == 0)
		return mock->creates_in_spite_of_etag;
	(void)snprintf(line, sizeof(line),
		       mock->wants_bare_etags ? "if-match: %08x\r" : "if-match: \"%08x\"\r",
		       mock_etag(o));
	return strstr(r->head, line) != nullptr;
}

static inline bool mock_put(const struct mock_request *r)
{
	struct mock_object *o = mock_find(r->object.name);

	if (!mock->ignores_conditions && !(mock->checks_early ? r->matched_early : mock_matches(r)))
		return false;
	if (!mock->loses_writes || o->name[0] == 0)
		*o = r->object;
	return true;
}

static inline void mock_send(int fd, int status, const char *code, const struct mock_object *o,
			     bool with_body)
{
	char text[MOCK_HEAD_SIZE + BUCKETWIRE_SIZE_MAX], date[64], error[256] = "";
	time_t now = time(nullptr) + (time_t)mock->clock_ahead_s;
	size_t size = with_body ? o->size : 0, at;

	if (code != nullptr)
		size = (size_t)snprintf(error, sizeof(error),
					"<Error><Code>%s</Code><Token>SECRET</Token></Error>",
					code);
	(void)strftime(date, sizeof(date), "%a, %d %b %Y %H:%M:%S GMT", gmtime(&now));
	at = (size_t)snprintf(text, MOCK_HEAD_SIZE,
			      "HTTP/1.1 %d X\r\nDate: %s\r\nETag: \"%08x\"\r\n%sContent-Length: "
			      "%zu\r\n\r\n",
			      status, date, o != nullptr ? mock_etag(o) : 0,
			      mock->header != nullptr ? mock->header : "", size);
	memcpy(text + at, with_body ? (const void *)o->body : error, size);
	(void)send(fd, text, at + size, MSG_NOSIGNAL);
}

static inline bool mock_is_skewed(const char *head)
{
	const char *date = strstr(head, "x-amz-date: ");
	struct tm tm = {};

	return mock->clock_ahead_s != 0 && date != nullptr &&
	       strptime(date + 12, "%Y%m%dT%H%M%SZ", &tm) != nullptr &&
	       llabs(timegm(&tm) - time(nullptr) - mock->clock_ahead_s) > 900;
}

/* returns: whether the connection stays open. */
static inline bool mock_answer(int fd, const struct mock_request *r)
{
	const struct mock_object *o = mock_find(r->object.name);
	bool put = r->head[0] == 'P';
	uint32_t number = mock->puts + mock->gets + 1;

	(void)usleep(mock->delay_us);
	mock->last = *r;
	if (put)
		mock->last_put = *r;
	atomic_fetch_add(put ? &mock->puts : &mock->gets, 1);
	if (mock->errors > 0) {
		mock->errors--;
		mock_send(fd, mock->status, mock->code, nullptr, false);
	} else if (number == mock->failing[0] || number == mock->failing[1]) {
		if (put && mock->failed_put_lands)
			(void)mock_put(r);
		mock_send(fd, mock->status, mock->code, nullptr, false);
	} else if (mock->key_id != nullptr && strstr(r->head, mock->key_id) == nullptr) {
		mock_send(fd, 403, "InvalidAccessKeyId", nullptr, false);
	} else if (mock_is_skewed(r->head)) {
		mock_send(fd, 403, "RequestTimeTooSkewed", nullptr, false);
	} else if (!put) {
		mock_send(fd, o->name[0] != 0 ? 200 : 404, o->name[0] != 0 ? nullptr : "NoSuchKey",
			  o, o->name[0] != 0);
	} else if (mock->reader_id != nullptr && strstr(r->head, mock->reader_id) != nullptr) {
		mock_send(fd, 403, "AccessDenied", nullptr, false);
	} else if (mock->holds_put) {
		mock->held = *r;
		mock->holds_put = false;
	} else if (mock->throttles_writes && mock->puts > 30) {
		mock_send(fd, 429, "TooManyRequests", nullptr, false);
	} else if (!mock_put(r)) {
		mock_send(fd, 412, "PreconditionFailed", nullptr, false);
	} else if (atomic_exchange(&mock->loses_answer, false)) {
		(void)send(fd, "HTTP/1.1 200", 12, MSG_NOSIGNAL);
		return false;
	} else {
		mock_send(fd, 200, nullptr, o, false);
	}
	return true;
}

/* returns: whether the connection stays open. */
static inline bool mock_receive(int fd, struct mock_client *c)
{
	static struct mock_request r;
	ssize_t n = recv(fd, c->data + c->size, sizeof(c->data) - c->size, 0);
	const char *body, *length, *name;

	if (n <= 0)
		return false;
	c->size += (size_t)n;
	body = memmem(c->data, c->size, "\r\n\r\n", 4);
	if (body == nullptr)
		return true;
	body += 4;
	memset(&r, 0, sizeof(r));
	(void)snprintf(r.head, sizeof(r.head), "%.*s", (int)(body - c->data), c->data);
	name = r.head + 4 + strcspn(r.head + 4, "? ");
	while (name[-1] != '/')
		name--;
	(void)snprintf(r.object.name, sizeof(r.object.name), "%.*s", (int)strcspn(name, "? "),
		       name);
	length = strcasestr(r.head, "content-length: ");
	r.object.size = length != nullptr ? strtoul(length + 16, nullptr, 10) : 0;
	if (!c->has_head)
		c->matched_early = mock_matches(&r);
	c->has_head = c->size < (size_t)(body - c->data) + r.object.size;
	if (c->has_head)
		return true;
	memcpy(r.object.body, body, r.object.size);
	r.matched_early = c->matched_early;
	c->size = 0;
	return mock_answer(fd, &r);
}

[[noreturn]] static inline void mock_serve(int listener)
{
	struct pollfd p[MOCK_CLIENTS];

	(void)prctl(PR_SET_PDEATHSIG, SIGKILL);
	for (int i = 0; i < MOCK_CLIENTS; i++)
		p[i] = (struct pollfd){ .fd = i == 0 ? listener : -1, .events = POLLIN };
	for (;;) {
		(void)poll(p, MOCK_CLIENTS, 5);
		if (mock->lands_put) {
			(void)mock_put(&mock->held);
			mock->lands_put = false;
		}
		for (int i = 1; i < MOCK_CLIENTS; i++) {
			if (p[i].fd < 0 && p[0].revents != 0) {
				p[i].fd = accept(listener, nullptr, nullptr);
				p[0].revents = 0;
				mock_client[i].size = 0;
				mock_client[i].has_head = false;
			} else if (p[i].revents != 0 && !mock_receive(p[i].fd, &mock_client[i])) {
				(void)close(p[i].fd);
				p[i].fd = -1;
			}
		}
	}
}

static inline void mock_start(void)
{
	struct sockaddr_in a = { .sin_family = AF_INET, .sin_addr.s_addr = htonl(INADDR_LOOPBACK) };
	int listener = socket(AF_INET, SOCK_STREAM | SOCK_NONBLOCK, 0);
	socklen_t size = sizeof(a);

	mock = mmap(nullptr, sizeof(*mock), PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1,
		    0);
	assert_true(mock != MAP_FAILED && listener >= 0);
	assert_int_equal(bind(listener, (struct sockaddr *)&a, size), 0);
	assert_int_equal(listen(listener, MOCK_CLIENTS), 0);
	assert_int_equal(getsockname(listener, (struct sockaddr *)&a, &size), 0);
	mock_port = ntohs(a.sin_port);
	mock_pid = fork();
	assert_true(mock_pid >= 0);
	if (mock_pid == 0)
		mock_serve(listener);
	(void)close(listener);
}

static inline void mock_stop(void)
{
	if (mock_pid > 0) {
		(void)kill(mock_pid, SIGKILL);
		(void)waitpid(mock_pid, nullptr, 0);
	}
	mock_pid = 0;
}

static inline void mock_fail(int count, int status, const char *code)
{
	mock->status = status;
	mock->code = code;
	mock->errors = count;
}

static inline void mock_land_held_put(void)
{
	mock->lands_put = true;
	while (mock->lands_put)
		(void)usleep(1000);
}

#endif
