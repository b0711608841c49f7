# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="Four nodes split just after a loser has turned its vote on: its old vote returns only before the winners get theirs"
LAB_DEVICE=qarb
LAB_PACEMAKER=no
LAB_FENCING=no
LAB_NODES=4
LAB_DISK=faulty
LAB_SLOW_NODE=node4
LAB_TOTEM="    token_coefficient: 0"
LAB_SYNC_TIMEOUT=4500
lab_brief_outage

scenario()
{
	scene_split_after_yes
}
