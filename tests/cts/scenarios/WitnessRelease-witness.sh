# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="The witness runs 0.2.0, and the nodes this release: the serving node dies, and the other keeps quorum and serves"
# The earlier release is built first.
SCENARIO_SECONDS=900
LAB_DEVICE=qarb
LAB_DISK=witness
LAB_EARLIER=0b225e5
LAB_EARLIER_NODES=witness

scenario() { scene_serving_node_dies; }
