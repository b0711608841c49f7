/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Runs `qarb-crm check` with the rules that can find an error, and those about
 * priority-fencing-delay and fence_qarb. Also runs crm_mon and cibadmin. */
#ifndef QARBCTL_SHARED_CRMCHECK_H
#define QARBCTL_SHARED_CRMCHECK_H

#include <stdint.h>

enum crmcheck_result {
	CRMCHECK_DONE,
	CRMCHECK_TIMED_OUT,
	CRMCHECK_NOT_PERMITTED,
	CRMCHECK_FAILED, /* also if qarb-crm is not installed, or Pacemaker does not run */
};

enum { CRMCHECK_FINDINGS_MAX = 32, CRMCHECK_RULE_SIZE = 32, CRMCHECK_TEXT_SIZE = 512 };

struct crmcheck_finding {
	bool error; /* otherwise a warning; notes are left out */
	char rule[CRMCHECK_RULE_SIZE];
	char reason[CRMCHECK_TEXT_SIZE];
	char remedy[CRMCHECK_TEXT_SIZE];
};

struct crmcheck {
	enum crmcheck_result result;
	uint32_t count;
	struct crmcheck_finding finding[CRMCHECK_FINDINGS_MAX]; /* the first ones */
};

/* in: config, the path of a planned corosync.conf, or nullptr for the usual one; cib, the text
 * of the live CIB, or nullptr if qarb-crm must fetch it; timeout_ms, because Pacemaker's tools may
 * block.  out: c. */
void crmcheck_run(const char *config, const char *cib, uint32_t timeout_ms, struct crmcheck *c);
/* returns: the XML of crm_mon, for the caller to free; or nullptr. */
char *crmcheck_state(uint32_t timeout_ms);
/* The same for the live CIB. */
char *crmcheck_cib(uint32_t timeout_ms);

/* Does a ping of Pacemaker's controller on that node get no answer in time? */
bool crmcheck_controller_hangs(const char *node, uint32_t timeout_ms);

#endif
