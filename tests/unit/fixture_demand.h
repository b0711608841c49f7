/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Assertions about a change, which print what the mock nodes did if they fail. */
#ifndef QARB_TESTS_FIXTURE_DEMAND_H
#define QARB_TESTS_FIXTURE_DEMAND_H

#include "fixture_change.h"

#define said(text) (strstr(mock_output, text) != nullptr)
#define demand(condition)                                                                          \
	do {                                                                                       \
		if (!(condition))                                                                  \
			fail_msg("%s, fault at %d:\n%s%s", #condition, mock->fault_at, mock->log,  \
				 mock_output);                                                     \
	} while (0)

#endif
