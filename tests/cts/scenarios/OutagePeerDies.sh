# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="The idle node dies while the witness is away: the other one keeps quorum and service"
LAB_DEVICE=qarb
LAB_DISK=witness
LAB_QARB="rest_ms: 12000"

scenario()
{
	lab_expect fenced node2
	scene_peer_leaves_in_outage lab_power_off node2
	lab_require 30 "node2 is fenced" lab_was_fenced node2
}
