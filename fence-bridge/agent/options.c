/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "fence-bridge/agent/agent.h"

#include <stdio.h>
#include <string.h>
#include <strings.h>

#include "base/number.h"
#include "base/util.h"

enum {
	OPTIONS_POWER_TIMEOUT_S = 50, /* below the 60 s that Pacemaker gives an agent */
	OPTIONS_SECONDS_MAX = 86400,
};

static const char *const options_actions[AGENT_ACTIONS] = {
	[AGENT_REBOOT] = "reboot",	   [AGENT_OFF] = "off",		  [AGENT_ON] = "on",
	[AGENT_STATUS] = "status",	   [AGENT_MONITOR] = "monitor",	  [AGENT_LIST] = "list",
	[AGENT_VALIDATE] = "validate-all", [AGENT_METADATA] = "metadata",
};

void options_init(struct agent_options *o)
{
	*o = (struct agent_options){ .power_timeout_s = OPTIONS_POWER_TIMEOUT_S };
}

static enum rc options_seconds(struct agent_options *o, const char *name, const char *value,
			       uint32_t least, uint32_t *out)
{
	uint64_t n;

	if (number_read(value, OPTIONS_SECONDS_MAX, &n) && n >= least) {
		*out = (uint32_t)n;
		return RC_OK;
	}
	(void)snprintf(o->error, sizeof(o->error), "%s=%.40s: must be %u to %u seconds", name,
		       value, least, (unsigned)OPTIONS_SECONDS_MAX);
	return RC_BADVALUE;
}

/* The same words as in other fence agents. */
static bool options_true(const char *value)
{
	static const char *const words[] = { "1", "yes", "on", "true" };

	for (size_t i = 0; i < ARRAY_SIZE(words); i++)
		if (strcasecmp(value, words[i]) == 0)
			return true;
	return false;
}

static enum rc options_action(struct agent_options *o, const char *value)
{
	for (int i = 0; i < AGENT_ACTIONS; i++) {
		if (strcmp(value, options_actions[i]) != 0)
			continue;
		o->action = (enum agent_action)i;
		return RC_OK;
	}
	(void)snprintf(o->error, sizeof(o->error),
		       "action=%.40s: must be one of off, reboot, on, status, monitor, list, "
		       "validate-all, metadata",
		       value);
	return RC_BADVALUE;
}

enum rc options_set(struct agent_options *o, const char *name, const char *value)
{
	if (strcmp(name, "action") == 0 || strcmp(name, "option") == 0)
		return options_action(o, value);
	if (strcmp(name, "power_timeout") == 0)
		return options_seconds(o, name, value, 1, &o->power_timeout_s);
	if (strcmp(name, "unsafe_silence") == 0)
		return options_seconds(o, name, value, 0, &o->unsafe_silence_s);
	if (strcmp(name, "verbose") == 0)
		o->verbose = options_true(value);
	if (strcmp(name, "plug") == 0 || strcmp(name, "port") == 0) {
		if (strlen(value) < sizeof(o->plug)) {
			(void)snprintf(o->plug, sizeof(o->plug), "%s", value);
			return RC_OK;
		}
		(void)snprintf(o->error, sizeof(o->error),
			       "%s: a node name must have at most %zu characters", name,
			       sizeof(o->plug) - 1);
		return RC_BADVALUE;
	}
	/* Ignore the others: Pacemaker adds nodename and all parameters of the device. */
	return RC_OK;
}

enum rc options_line(struct agent_options *o, const char *line)
{
	char name[NAME_SIZE];
	size_t n;

	line += strspn(line, " \t");
	if (line[0] == 0 || line[0] == '#')
		return RC_OK;
	n = strcspn(line, "=");
	if (n == 0 || line[n] == 0) {
		(void)snprintf(o->error, sizeof(o->error), "%.60s: expected name=value", line);
		return RC_SYNTAX;
	}
	if (n >= sizeof(name))
		return RC_OK; /* longer than any of our names */
	(void)snprintf(name, sizeof(name), "%.*s", (int)n, line);
	return options_set(o, name, line + n + 1);
}
