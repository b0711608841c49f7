/* SPDX-License-Identifier: GPL-2.0-or-later */
/* crm_simulate copies the whole CIB for each action. This takes out of a CIB what costs it time
 * and does not change where the services run. */
#ifndef QARB_CIB_CIBLEAN_H
#define QARB_CIB_CIBLEAN_H

#include "cib/cibactive.h"

void ciblean_prepare(struct cibactive *a);

#endif
