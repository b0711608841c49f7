# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="Only node2 runs 0.2.0: node1 dies, and node2 keeps quorum and serves"
# The earlier release is built first.
SCENARIO_SECONDS=900
LAB_DEVICE=qarb
LAB_DISK=witness
LAB_EARLIER=0b225e5
LAB_EARLIER_NODES=node2

scenario() { scene_serving_node_dies; }
