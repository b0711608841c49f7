/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Shared by cibusage.c and cibweight.c. Other files use cluster_state.h. */
#ifndef QARB_FENCE_BRIDGE_CIBUSAGE_H
#define QARB_FENCE_BRIDGE_CIBUSAGE_H

#include "fence-bridge/cluster_state.h"

enum { CIBUSAGE_ID_SIZE = 256 };

enum role { ROLE_UNKNOWN = 0, ROLE_STOPPED, ROLE_STARTED, ROLE_PROMOTED, ROLE_FAILED };

/* cibusage.c */
const char *cibusage_meta(const struct cibusage_cluster *c, const xmlNode *rsc, const char *name);
const xmlNode *cibusage_container(const xmlNode *bundle);
enum role cibusage_service_role(const struct cibusage_cluster *c, const xmlNode *rsc);
const xmlNode *cibusage_clone_of(const xmlNode *rsc);
const xmlNode *cibusage_resource(const struct cibusage_cluster *c, const char *id,
				 char guest[CIBUSAGE_ID_SIZE]);
enum role cibusage_role(const struct cibusage_cluster *c, const xmlNode *rsc,
			const xmlNode *history, bool *failed);
const xmlNode *cibusage_histories(const xmlNode *state);
const xmlNode *cibusage_child_with(const xmlNode *parent, const char *element,
				   const char *attribute, const char *value);
bool cibusage_may_promote(const struct cibusage_cluster *c, const xmlNode *state, const char *id);

/* cibweight.c */
void cibusage_note_priority(struct cibusage_cluster *c, const xmlNode *rsc, enum role role);
void cibusage_note_roles(struct cibusage_cluster *c, const xmlNode *state);
void cibusage_weigh(const struct cibusage_cluster *c, const xmlNode *host, const xmlNode *rsc,
		    enum role needed, struct cibusage *load);

#endif
