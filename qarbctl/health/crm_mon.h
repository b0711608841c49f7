/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The output of crm_mon, for the detectors that query it with XPath. */
#ifndef QARBCTL_HEALTH_CRM_MON_H
#define QARBCTL_HEALTH_CRM_MON_H

#include <libxml/xpath.h>

#include "qarbctl/health/health.h"

/* The fencings that have ended, the newest first. Unfencing has the action "on". */
#define CRM_MON_FENCINGS "//fence_event[@status!='pending'][@action!='on']"
/* A condition: this one is `stonith_admin --confirm`, in which no device has a part. */
#define CRM_MON_BY_HAND "@delegate='a human'"

/* returns: a context for the caller to free; or nullptr if crm_mon or cibadmin has failed. */
xmlXPathContext *crm_mon_open(struct health *h);
/* Set a variable for later expressions. Unlike a literal, it can hold any name. */
void crm_mon_set(xmlXPathContext *x, const char *variable, const char *text);
/* returns: the value of an expression, as text_make(). */
const char *crm_mon_text(xmlXPathContext *x, xmlNode *from, const char *path);
bool crm_mon_holds(xmlXPathContext *x, xmlNode *from, const char *condition);
/* in: path, of a fencing.  returns: when it ended, in seconds since 1970; or 0. */
long long crm_mon_end_s(xmlXPathContext *x, xmlNode *from, const char *path);
xmlNode *crm_mon_root(const xmlXPathContext *x);
/* returns: the elements that a path selects, for the caller to free.  out: count. */
xmlXPathObject *crm_mon_select(xmlXPathContext *x, const char *path, int *count);

/* returns: the XML of crm_mon, or nullptr. It is valid until the next call. */
const xmlNode *health_crm_mon(const struct health *h);
/* returns: the root element of the last health_cib(), or nullptr. */
const xmlNode *health_cib_root(void);

#endif
