/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "witness/log.h"

#include <ctype.h>
#include <errno.h>
#include <pthread.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include "cli/utf8.h"
#include "sys/clock.h"
#include "sys/notify.h"

enum { LOG_LINE_SIZE = 600 };

struct rare_line {
	uint64_t due_ms; /* when the repeats are reported; 0: the entry is free */
	uint32_t repeats;
	int level;
	char text[LOG_LINE_SIZE];
};

static bool log_system;
static pthread_mutex_t rare_lock = PTHREAD_MUTEX_INITIALIZER;
/* The last entry counts the lines that found no room. */
static struct rare_line rare[LOG_RARE_LINES_MAX + 1];
static struct rare_line *const left_out = &rare[LOG_RARE_LINES_MAX];

void log_to_syslog(void)
{
	log_system = true;
	openlog("qarb-witness", LOG_PID, LOG_DAEMON);
}

void log_line(int level, const char *format, ...)
{
	char line[LOG_LINE_SIZE];
	int error = errno;
	va_list ap;

	va_start(ap, format);
	(void)vsnprintf(line, sizeof(line), format, ap);
	va_end(ap);
	utf8_make_printable(line);
	if (log_system)
		syslog(level, "%s%s", notify_prefix(level), line);
	else
		(void)fprintf(stderr, "qarb-witness: %s%s\n", notify_prefix(level), line);
	errno = error;
}

bool log_same_line(const char *a, const char *b)
{
	bool in_brackets = false;
	char previous = 0;

	while (*a == *b && *a != 0) {
		char c = *a++;

		b++;
		in_brackets = c == '[' || (in_brackets && c != ']');
		if (c == ':' && !in_brackets && (previous == ']' || isdigit((uint8_t)previous))) {
			a += strspn(a, "0123456789");
			b += strspn(b, "0123456789");
		}
		previous = c;
	}
	return *a == *b;
}

/* The caller holds rare_lock. */
static void report_repeats(uint64_t now_ms)
{
	for (struct rare_line *r = rare; r <= left_out; r++) {
		if (r->due_ms == 0 || r->due_ms > now_ms)
			continue;
		if (r == left_out)
			log_line(LOG_WARNING, "too many messages: %u left out", r->repeats);
		else if (r->repeats != 0)
			log_line(r->level, "%s (%u more in the last minute)", r->text, r->repeats);
		r->due_ms = r != left_out && r->repeats != 0 ? now_ms + LOG_REPEAT_MS : 0;
		r->repeats = 0;
	}
}

void log_repeats(void)
{
	(void)pthread_mutex_lock(&rare_lock);
	report_repeats(clock_now_ms());
	(void)pthread_mutex_unlock(&rare_lock);
}

/* returns: the entry of this line, or else a free entry, or else left_out. */
static struct rare_line *find_line(const char *text)
{
	struct rare_line *unused = left_out;

	for (struct rare_line *r = rare; r < left_out; r++) {
		if (r->due_ms != 0 && log_same_line(r->text, text))
			return r;
		if (r->due_ms == 0 && unused == left_out)
			unused = r;
	}
	return unused;
}

void log_rarely(int level, const char *format, ...)
{
	int error = errno;
	uint64_t now_ms = clock_now_ms();
	struct rare_line line = { .due_ms = now_ms + LOG_REPEAT_MS, .level = level };
	struct rare_line *r;
	va_list ap;

	va_start(ap, format);
	(void)vsnprintf(line.text, sizeof(line.text), format, ap);
	va_end(ap);
	(void)pthread_mutex_lock(&rare_lock);
	report_repeats(now_ms);
	r = find_line(line.text);
	if (r->due_ms == 0 && r != left_out)
		log_line(level, "%s", line.text);
	else
		line.repeats = r->repeats + 1;
	if (r->due_ms != 0)
		line.due_ms = r->due_ms;
	*r = line;
	(void)pthread_mutex_unlock(&rare_lock);
	errno = error;
}
