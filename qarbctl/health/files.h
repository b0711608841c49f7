/* SPDX-License-Identifier: GPL-2.0-or-later */
/* This node's corosync.conf, and the files of Pacemaker. Each is read at most once for a verdict,
 * so all detectors see the same. */
#ifndef QARBCTL_HEALTH_FILES_H
#define QARBCTL_HEALTH_FILES_H

#include "cib/scheduler/score.h"
#include "config/corosync_conf.h"

struct health_file {
	const struct config_items *items; /* nullptr if it cannot be read, or has a syntax error */
	const struct config *config;	  /* nullptr unless qarbd finds no fault in it */
	bool has_qarb;			  /* its quorum device has a model that qarbd accepts */
	const char *error;		  /* why qarbd would refuse it, or nullptr */
};

/* returns: the file, which is valid until the next health_file_forget(). */
const struct health_file *health_file(void);
void health_file_forget(void);
bool health_pacemaker_is_installed(void);
/* Whether it has also saved a CIB on this node. */
bool health_pacemaker_is_configured(void);
/* returns: the permanent promotion scores of that CIB. It is read once, like corosync.conf. */
const struct cibscore_kept *health_kept_scores(void);

#endif
