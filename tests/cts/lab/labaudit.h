/* SPDX-License-Identifier: GPL-2.0-or-later
 *
 * What the files of labaudit share.
 */
#ifndef QARB_TESTS_CTS_LAB_LABAUDIT_H
#define QARB_TESTS_CTS_LAB_LABAUDIT_H

#include "records.h"

#define GAP_NS_MAX 100000000u

extern struct records records;

[[gnu::format(printf, 2, 3)]]
void fail(const char *audit, const char *format, ...);
/* An instant, as seconds since the scenario began. */
double seconds(uint64_t ns);
void overlap_audit(void);

#endif
