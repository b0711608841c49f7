# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="A pair rests, and then its line gets 1.2 s of queue: the vote stays, sync_timeout is stretched, and a clean stop hands over"
LAB_DEVICE=qarb
LAB_DISK=witness
LAB_WITNESS_CABLE=slow
LAB_QARB="rest_ms: 10000"

rests() { lab_in "$1" "$LAB_QARBCTL" status --quick --output-as=json | grep -q '"rest": *"resting"'; }
sync_timeout() { lab_in "$1" corosync-cmapctl -g quorum.device.sync_timeout | sed 's/.*= //'; }
sync_timeout_is() { [[ $(sync_timeout "$1") == "$2" ]]; }
# By twelve rounds of at least 1.2 s, apart from the long wait.
is_stretched()
{
	local wait
	wait=$(lab_in "$1" corosync-cmapctl -g runtime.qarb.wait | sed 's/.*= //')
	[[ $(sync_timeout "$1") -ge $((2250 + wait + 12 * 1200)) ]]
}

scenario()
{
	local n
	scene_both_vote
	lab_expect steady node1
	lab_expect casting node1
	lab_demand 30 rest "node1 rests" rests node1
	lab_witness_restart TERM
	sleep 2
	lab_in node1 "$LAB_QARBCTL" evict node2 >/dev/null 2>&1 || : # refused, because no bridge runs
	! rests node1 || lab_blame rest "an order to evict has not woken node1"
	lab_demand 30 rest "node1 rests again" rests node1
	lab_path_slow node1 1200 0
	lab_path_slow node2 1200 0
	for n in node1 node2; do
		lab_demand 45 stretch "$n stretches sync_timeout" is_stretched "$n"
	done
	lab_in node1 corosync-cfgtool -R >/dev/null
	lab_demand 10 stretch "node2 stretches it again after a reload" is_stretched node2
	lab_signal node2 TERM qarbd
	lab_demand 60 stop "qarbd on node2 ends" lab_not_running node2 qarbd
	lab_demand 1 stretch "node2 has taken the stretch back" sync_timeout_is node2 2250
	lab_expect fenced node2
	lab_power_off node2
	lab_require 30 "node1 has the vote alone" scene_alone_with_vote node1
	lab_require 30 "node2 is fenced" lab_was_fenced node2
	lab_expect voting node1
}
