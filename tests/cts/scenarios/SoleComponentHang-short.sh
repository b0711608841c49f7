# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="Each process that the vote needs hangs on a sole survivor without a long lease: it is replaced within the short lease"
SCENARIO_ALONE=yes
LAB_DEVICE=qarb
LAB_QARB=outage_ms:0

scenario()
{
	scene_sole
	scene_sole_hangs
}
