/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "witness/server/refusals.h"

#include <pthread.h>
#include <stdio.h>
#include <string.h>

#include "cli/utf8.h"
#include "sys/clock.h"
#include "witness/log.h"

struct kept {
	uint64_t count; /* 0: the entry is free */
	uint64_t last_ms;
	char text[REFUSAL_TEXT_SIZE];
};

static pthread_mutex_t refusals_lock = PTHREAD_MUTEX_INITIALIZER;
static struct kept kept[REFUSALS_KEPT]; /* newest first */
static _Atomic uint64_t total;

static bool is_recent(const struct kept *k)
{
	return k->count != 0 && clock_now_ms() - k->last_ms < REFUSALS_RECENT_MS;
}

void refusals_add(int level, const char *who, const char *why)
{
	struct kept fresh = { .count = 1 };
	uint32_t replaced = 0;

	(void)snprintf(fresh.text, sizeof(fresh.text), "%s: %s", who, why);
	utf8_make_printable(fresh.text);
	total++;
	(void)pthread_mutex_lock(&refusals_lock);
	fresh.last_ms = clock_now_ms();
	while (replaced < REFUSALS_KEPT - 1 && !log_same_line(kept[replaced].text, fresh.text))
		replaced++;
	if (is_recent(&kept[replaced]) && log_same_line(kept[replaced].text, fresh.text))
		fresh.count += kept[replaced].count;
	memmove(&kept[1], &kept[0], replaced * sizeof(*kept));
	kept[0] = fresh;
	(void)pthread_mutex_unlock(&refusals_lock);
	log_rarely(level, "%s: %s", who, why);
}

uint64_t refusals_total(void)
{
	return total;
}

uint32_t refusals_recent(struct refusal recent[REFUSALS_KEPT])
{
	uint32_t n = 0;

	(void)pthread_mutex_lock(&refusals_lock);
	for (; n < REFUSALS_KEPT && is_recent(&kept[n]); n++) {
		recent[n].count = kept[n].count;
		recent[n].age_ms = clock_now_ms() - kept[n].last_ms;
		memcpy(recent[n].text, kept[n].text, sizeof(recent[n].text));
	}
	(void)pthread_mutex_unlock(&refusals_lock);
	return n;
}
