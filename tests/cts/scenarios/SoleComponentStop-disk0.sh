# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="qarbd-disk0 is stopped on the sole survivor, which has no extended lease and loses quorum until it is continued"
LAB_DEVICE=qarb
LAB_QARB=outage_ms:0

scenario()
{
	scene_sole_stop_loses qarbd-disk0
}
