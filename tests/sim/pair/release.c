/* SPDX-License-Identifier: GPL-2.0-or-later */
/* pairsim must notice the removal of each rule that is linked into it. So it links no core. */
#define RELEASE_WITHOUT_CORE
#include "tests/sim/beside/release.c" /* NOLINT(bugprone-suspicious-include) */
