/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The rules of "qarb-crm check". Each adds its findings to out. check.c has their ids. */
#ifndef QARB_CRM_RULES_H
#define QARB_CRM_RULES_H

#include "crm-snippets/simulate.h"

void stonith_disabled_check(struct cluster_config *cfg, struct findings *out);
void no_quorum_ignore_check(struct cluster_config *cfg, struct findings *out);
void node_unfenced_check(struct cluster_config *cfg, struct findings *out);
void fence_qarb_alone_check(struct cluster_config *cfg, struct findings *out);
void sbd_timeout_check(struct cluster_config *cfg, struct findings *out);
void node_names_check(struct cluster_config *cfg, struct findings *out);
void tie_breaker_location_check(struct cluster_config *cfg, struct findings *out);
void stickiness_failback_check(struct cluster_config *cfg, struct findings *out);
void stickiness_separates_check(struct cluster_config *cfg, struct findings *out);
void infinity_preference_check(struct cluster_config *cfg, struct findings *out);
void move_leftover_check(struct cluster_config *cfg, struct findings *out);
void workload_colocation_check(struct cluster_config *cfg, struct findings *out);
void fencing_delay_check(struct cluster_config *cfg, struct findings *out);
void device_delay_check(struct cluster_config *cfg, struct findings *out);
void drbd_fence_check(struct cluster_config *cfg, struct findings *out);

/* Check one service: its scores against the tie-breaker, and whether it can fail over. */
void tie_breaker_check_service(struct cluster_config *cfg, xmlNode *rsc, struct findings *out);
void infinity_check_service(struct cluster_config *cfg, xmlNode *rsc, struct findings *out);
/* Are the services spread on purpose, so that some follow the tie-breaker and others do not? */
bool tie_breaker_is_shared(struct cluster_config *cfg);
/* The node that a service prefers with a score of INFINITY, or NULL. */
const char *infinity_wanted_node(struct cluster_config *cfg, xmlNode *rsc);
/* Sometimes a service stays in place only if other services are sticky too.
 * returns: a remedy that names those services, or NULL. */
const char *stickiness_of_others(struct cluster_config *cfg, const xmlNode *service);

/* Was this constraint left by a move or ban? */
bool move_leftover_is(const xmlNode *constraint);
/* returns: the end of its lifetime, or NULL if it has none. out: over, whether it has expired. */
const char *move_leftover_end(xmlNode *constraint, bool *over);

/* Was this constraint added by DRBD's fence-peer handler? */
bool drbd_fence_is(const xmlNode *constraint);
/* Is it certain that this constraint allows the promotion on a node? */
bool drbd_fence_allows(xmlNode *constraint, const char *node);
/* A sentence that names the nodes that the constraint allows. */
const char *drbd_fence_text(xmlNode *constraint);

#endif
