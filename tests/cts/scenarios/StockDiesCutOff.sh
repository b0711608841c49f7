# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="The control of the limit any-device: corosync-qdevice dies on a node that is cut off, and corosync keeps that node's quorum for 30 s"
LAB_DEVICE=net LAB_NET_ALGORITHM=ffsplit LAB_SYNC_TIMEOUT=
LAB_PACEMAKER=no LAB_FENCING=no

scenario_audit() { scene_audit_except 'waiting|overlap'; }

scenario()
{
	local since ms
	scene_both_vote
	lab_isolate node2
	since=$(lab_now_ns)
	# The device must still count as alive when the new ring begins.
	sleep 4
	lab_client_kill node2
	lab_require 60 "node2 gives up quorum" lab_was_announced node2 "$since" " quorate=0 "
	ms=$(lab_announced_ms node2 "$since" " quorate=0 ")
	scene_note "node2 gives up quorum $ms ms after the cut"
	((ms > 30000)) || lab_fail "corosync has not waited for the device"
}
