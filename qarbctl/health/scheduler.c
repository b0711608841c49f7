/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "qarbctl/health/scheduler.h"

#include "cli/text.h"
#include "qarbctl/health/health.h"
#include "sys/clock.h"

enum { SCHEDULER_RETRY_MS = 60000 }; /* after a simulation has failed */

struct cibloss_cluster *scheduler_cluster(const char *cib)
{
	static struct cibloss_cluster cluster;
	static uint64_t digest;

	if (digest != health_cib_digest() || cluster.failure != nullptr) {
		if (digest != 0)
			cibloss_close(&cluster);
		cibloss_open(&cluster, cib, SCHEDULER_LIMIT_MS);
		digest = health_cib_digest();
	}
	cluster.deadline_ms = clock_now_ms() + SCHEDULER_LIMIT_MS;
	return &cluster;
}

uint64_t scheduler_keep_until_ms(const struct cibloss_cluster *l)
{
	return l->failure == nullptr ? UINT64_MAX : clock_now_ms() + SCHEDULER_RETRY_MS;
}

const char *scheduler_obstacle_text(const struct cibobstacle *o)
{
	switch (o->kind) {
	case OBSTACLE_FAILURE:
		return text_make("%s has failed on %s", o->name, o->owner);
	case OBSTACLE_MISSING:
		return text_make("%s is not installed on %s", o->name, o->owner);
	case OBSTACLE_MASKED:
		return text_make("the unit of %s is masked on %s", o->name, o->owner);
	case OBSTACLE_UNREADY:
		return text_make("the unit or a parameter of %s is invalid on %s", o->name,
				 o->owner);
	case OBSTACLE_PROBE:
		return text_make("the probe of %s has failed on %s (%s)", o->name, o->owner,
				 o->result);
	case OBSTACLE_SETTING:
		if (o->owner[0] == 0)
			return text_make("the cause is the setting %s", o->name);
		return text_make("the cause is the attribute %s of %s", o->name, o->owner);
	case OBSTACLE_CONSTRAINT:
		return text_make("the cause is the constraint %s", o->name);
	case OBSTACLE_CAPACITY:
		return "no node has enough capacity";
	case OBSTACLE_DRBD:
	case OBSTACLE_SCORE:
		return text_make("no copy of %s has a score that allows its promotion", o->name);
	case OBSTACLE_BAN:
		return text_make("the cause is a move or ban of %s, which 'crm_resource --clear "
				 "--resource %s' removes",
				 o->name, o->name);
	case OBSTACLE_UNKNOWN:
		break;
	}
	return nullptr;
}
