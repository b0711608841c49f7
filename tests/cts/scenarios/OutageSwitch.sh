# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="The only switch of a pair is away for 8 s: no node loses quorum or is fenced"
LAB_DEVICE=qarb
LAB_DISK=witness
LAB_QARB="rest_ms: 12000"

scenario() { scene_switch_reboots; }
