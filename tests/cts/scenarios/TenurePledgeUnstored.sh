# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="The witness is away, and the node that stops cannot store its pledge: the other node gets no tenure, and waits for the witness"
scene_tenure_pair witness

scenario()
{
	local since
	scene_pair_is_ready
	lab_expect steady node1
	lab_in node2 mount --bind -o ro "${LAB_PLEDGE%/*}" "${LAB_PLEDGE%/*}"
	since=$(lab_now_ns)
	lab_isolate witness
	lab_shut_down node2
	sleep 3
	scene_got_no_tenure node1 "$since" "node2 has no pledge"
	scene_logged node2 'pledge cannot be written: Read-only' || lab_blame reported "node2 does not log the cause"
	lab_heal
	lab_demand 30 voting "node1 has quorum alone" lab_has_quorum_alone node1
	lab_expect voting node1
}
