# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="The control: with corosync-qdevice, a partial cut leaves out the node that serves, and its service goes on"
SCENARIO_ALONE=yes
LAB_DEVICE=net
LAB_NET_ALGORITHM=lms
LAB_SYNC_TIMEOUT=
LAB_NODES=3
LAB_SLOW_NODE=node3

# No ring ends its synchronisation, so the old quorum stays.
scenario_audit() { scene_audit_except waiting; }

scenario() { scene_serves_through_loop; }
