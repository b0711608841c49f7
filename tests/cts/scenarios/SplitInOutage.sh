# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="The cable is cut and the disk fails, and only the disk returns, after the new rings have formed: the winner keeps its quorum"
LAB_DEVICE=qarb
LAB_DISK=faulty

scenario()
{
	scene_split_in_outage 8
}
