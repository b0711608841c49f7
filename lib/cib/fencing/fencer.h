/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Whether Pacemaker's fencer has a device or a level for a node. qarbd, `qarbctl health` and
 * qarb-crm all ask here. The scenario FencerAgrees compares the answers with the real fencer. */
#ifndef QARB_CIB_FENCING_FENCER_H
#define QARB_CIB_FENCING_FENCER_H

#include "cib/fencing/device.h"

struct cibfencer_question {
	xmlHashTable *ids;
	const xmlNode *configuration;
	const xmlNode *target; /* an element of <nodes> with a uname */
	/* Optional: does a device for the target work on this other element of <nodes>? It is also
	 * called for devices that are disabled or banned. */
	bool (*works)(const struct cibdevice *d, const xmlNode *node, void *user);
	void *user;
	bool without_watchdog; /* do not count on Pacemaker's wait for sbd's watchdog */
};

struct cibfencer_verdict {
	enum cibdevice_answer fenced;	  /* another node can fence the target */
	enum cibdevice_answer forced_off; /* and can do so without its help */
	bool may_leave_running;		  /* a fencing can succeed while the target runs */
};

struct cibfencer_verdict cibfencer_judge(const struct cibfencer_question *q);
/* May the fencer use this <fencing-level> for the target? */
bool cibfencer_uses_level(const struct cibfencer_question *q, const xmlNode *level);
/* Does a timeout of sbd's watchdog stand in for a device? */
bool cibfencer_has_watchdog(xmlHashTable *ids, const xmlNode *configuration);
/* returns: why an answer is neither yes nor no, for people; otherwise nullptr. */
const char *cibfencer_doubt(enum cibdevice_answer answer);

#endif
