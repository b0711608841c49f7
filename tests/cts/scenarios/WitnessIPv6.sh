# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="The witness has only an IPv6 address, and the nodes have its key: both vote, and the survivor keeps quorum"
LAB_DEVICE=qarb
LAB_DISK=witness
LAB_WITNESS_IP=6
LAB_WITNESS_HOSTS="[$(lab_addr6 witness)]"

scenario() { scene_serving_node_dies; }
