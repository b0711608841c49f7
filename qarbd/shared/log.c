/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "qarbd/shared/log.h"

#include <stdarg.h>
#include <stdio.h>

#include "base/mutant.h"
#include "sys/clock.h"

static struct shm *log_shm;
static thread_local uint32_t log_source = PROC_SOURCES;
static uint32_t log_source_process;

void log_init(struct shm *m, uint32_t source)
{
	log_shm = m;
	log_source_process = source;
}

void log_init_thread(uint32_t source)
{
	log_source = source;
}

/* The service empties the queues, and the supervisor logs before the service exists. */
static bool can_wait_for_service(uint32_t source)
{
	return source != PROC_SERVICE && source != PROC_SUPERVISOR;
}

[[gnu::format(printf, 2, 0)]]
static void log_put(struct log_record r, const char *format, va_list ap)
{
	uint32_t source = log_source < PROC_SOURCES ? log_source : log_source_process;
	int n = vsnprintf(r.text, sizeof(r.text), format, ap);

	if (n < 0)
		return;
	if (log_shm == nullptr) {
		(void)fprintf(stderr, "qarbd: %s\n", r.text);
		return;
	}
	if (r.level == LEVEL_DEBUG && !log_shm->debug)
		return;
	r.now_ms = clock_now_ms();
	if ((size_t)n >= sizeof(r.text))
		n = (int)sizeof(r.text) - 1;
	queue_put(&log_shm->log_lines[source].queue, &r,
		  (uint32_t)(offsetof(struct log_record, text) + (size_t)n + 1));
	shm_wake(log_shm, PROC_SERVICE);
	while (MUTANT(logging_blocks) && can_wait_for_service(source) &&
	       queue_waiting(&log_shm->log_lines[source].queue) != 0)
		clock_sleep_ms(1);
}

void log_at(enum log_level level, const char *format, ...)
{
	va_list ap;

	va_start(ap, format);
	log_put((struct log_record){ .level = (uint32_t)level }, format, ap);
	va_end(ap);
}

void log_change(enum log_level level, const char *format, ...)
{
	va_list ap;

	va_start(ap, format);
	log_put((struct log_record){ .level = (uint32_t)level, .change = true }, format, ap);
	va_end(ap);
}

void log_failed_start(const char *format, ...)
{
	va_list ap;

	va_start(ap, format);
	log_put((struct log_record){ .level = LEVEL_ERR, .failed_start = true }, format, ap);
	va_end(ap);
}
