# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="Where sbd just covers a pair, the qnetd forgets a holder that is cut off, and then its qarbd is killed too. Both times sbd resets it before Pacemaker's wait ends"
SCENARIO_SECONDS=600
lab_qnetd_pair
lab_sbd_only
LAB_SBD_SECONDS=5 LAB_SBD_WAIT=40 LAB_SYNC_TIMEOUT=2250
# shellcheck source=tests/cts/lab/qnetd-apart.sh
. "$LAB_HOME/qnetd-apart.sh"

# Two quorums are left to sbd here.
scenario_audit() { scene_audit_except 'service|overlap'; }

# forgotten SECONDS: the holder's qarbd is killed so long after the cut, or never if that is 0.
forgotten()
{
	local since
	apart_begin_covered "forgotten, $1"
	lab_power_off node2
	lab_demand 30 back "node1 has quorum alone" lab_has_quorum_alone node1
	lab_split 1,"$(lab_id_of qnetd)" 2
	apart_boot node2
	sleep 5
	lab_isolate qnetd
	lab_qnetd_restart KILL 0
	lab_split 1 2,"$(lab_id_of qnetd)"
	since=$SECONDS
	if (($1 != 0)); then
		sleep "$1"
		scene_daemon_killed node1
	fi
	lab_demand 20 waiting "node2 has quorum alone" lab_has_quorum_alone node2
	# Pacemaker's wait on node2 cannot have begun before the cut.
	lab_demand $((since + LAB_SBD_WAIT - SECONDS)) reset "sbd resets node1 in time" apart_was_reset node1
	scene_note "  node1 was reset after $((SECONDS - since)) s"
}

scenario()
{
	forgotten 0
	forgotten 8
}
