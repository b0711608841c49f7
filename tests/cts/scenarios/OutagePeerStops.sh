# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="The idle node is shut down while the witness is away: the other one keeps quorum and service"
LAB_DEVICE=qarb
LAB_DISK=witness

scenario() { scene_peer_leaves_in_outage lab_cluster_stop node2; }
