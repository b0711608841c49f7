/* SPDX-License-Identifier: GPL-2.0-or-later */
/* crm-snippets: the rules of `qarb-crm check`, whose names and titles are in check.c.  Each adds
 * what it finds. */
#ifndef QARB_CRM_RULES_H
#define QARB_CRM_RULES_H

#include "crm-snippets/cluster_config.h"
#include "crm-snippets/finding.h"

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

/* A rule for one service alone; infinity_check_service(): whether it may run on one node alone. */
void tie_breaker_check_service(struct cluster_config *cfg, xmlNode *rsc, struct findings *out);
void infinity_check_service(struct cluster_config *cfg, xmlNode *rsc, struct findings *out);
/* Do services share the nodes on purpose: some prefer as the tie-breaker does, others not? */
bool tie_breaker_is_shared(struct cluster_config *cfg);
/* A node that a service prefers by INFINITY, or NULL. */
const char *infinity_wanted_node(struct cluster_config *cfg, xmlNode *rsc);
/* The stickiness that keeps a service in place if it alone cannot: that of the services that move
 * with it, or of all.  returns: a remedy, or NULL. */
const char *stickiness_of_others(struct cluster_config *cfg, const xmlNode *service);

/* Has a move or ban of crm_resource, crm or pcs left this? */
bool move_leftover_is(const xmlNode *constraint);
/* Until when it holds; NULL: for ever.  out: over, that has passed. */
const char *move_leftover_end(xmlNode *constraint, bool *over);

/* Has DRBD's fence-peer handler added this? */
bool drbd_fence_is(const xmlNode *constraint);
/* Is it certain that this constraint allows the promotion on a node? */
bool drbd_fence_allows(xmlNode *constraint, const char *node);
/* What it allows, as a sentence. */
const char *drbd_fence_text(xmlNode *constraint);

#endif
