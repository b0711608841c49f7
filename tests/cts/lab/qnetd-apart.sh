# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
#
# Scenes in which both nodes of a pair with a qnetd run, but are apart, and no BMC ends that. The audit "overlap" judges
# them. Each scene begins with a new cluster on the same machines. sbd may reset a node at any time.

holder=node1 other=node2
apart_earlier='' # the node that runs the programs of LAB_EARLIER
apart_played=no
LAB_SAMPLE_MS=35 LAB_WAIT_STEP=0.7

scenario_audit() { scene_audit_except service; }

apart_power_on()
{
	lab_power_on "$1"
	[[ $1 != "$apart_earlier" ]] || lab_install "$1" earlier
}

apart_boot()
{
	apart_power_on "$1"
	lab_cluster_start "$1"
}

# Has sbd reset this node? That is recorded, because its service has ended.
apart_was_reset()
{
	! lab_has_power "$1" || return 1
	[[ $LAB_SBD == yes ]] || lab_fail "$1 has ended by itself"
	lab_stamp "$1" power off by-itself
}

apart_restart()
{
	local n
	for n in node1 node2; do
		apart_was_reset "$n" || lab_power_off "$n"
		lab_stamp "$n" fault voter-alive
		[[ $LAB_FENCING == no ]] || lab_bmc_repair "$n"
		apart_power_on "$n"
	done
	lab_qnetd_restart KILL 0
	lab_heal
	lab_start_together node1 node2
	[[ $LAB_PACEMAKER == no ]] || lab_require 90 "the service runs again" lab_settled
}

apart_is_joined() { lab_ring_is_active "$1" 1,2 && lab_members_are "$1" 1,2 && lab_votes "$1"; }

apart_begin()
{
	local n
	[[ $apart_played == no ]] || apart_restart
	apart_played=yes holder=node1 other=node2
	for n in node1 node2; do
		lab_demand 90 voted "$n has the vote in the common ring" apart_is_joined "$n"
		[[ $LAB_FENCING == no ]] || lab_bmc_fail "$n"
	done
	# A node needs some seconds to find out which client its peer runs.
	sleep 8
	lab_stamp lab event begin "$1"
	scene_note "$1"
}

apart_is_covered() { lab_in "$1" "$LAB_QARBCTL" status --output-as=json | jq -e .sbd_covers >/dev/null; }

apart_begin_covered()
{
	apart_begin "$1"
	lab_demand 20 covered "sbd covers node1" apart_is_covered node1
	lab_demand 20 covered "sbd covers node2" apart_is_covered node2
}

apart_find_holder()
{
	if lab_has_quorum_alone node1; then
		holder=node1 other=node2
	elif lab_has_quorum_alone node2; then
		holder=node2 other=node1
	else
		! apart_was_reset node1 || apart_boot node1
		return 1
	fi
}

apart_await_holder()
{
	lab_demand 150 back "one node has quorum alone" apart_find_holder
	sleep 5
}

# A holder can have a short lease at first. The long one is the harder case.
apart_await_long_lease()
{
	apart_await_holder
	sleep 17
}

apart_holder_has_stopped() { apart_was_reset "$holder" || lab_not_quorate "$holder"; }

apart_other_has_begun()
{
	apart_was_reset "$holder" || :
	! apart_was_reset "$other" || apart_boot "$other"
	lab_has_quorum_alone "$other"
}

apart_await_handover()
{
	local since=$SECONDS
	lab_demand 150 back "$other has quorum alone" apart_other_has_begun
	scene_note "  $other had quorum after $((SECONDS - since)) s"
	lab_demand 60 novote "$holder has lost quorum" apart_holder_has_stopped
	sleep 1
}

apart_last_node()
{
	apart_begin "$1"
	lab_power_off node2
	apart_await_long_lease
}

apart_split()
{
	apart_begin "$1"
	lab_split 1 2
	apart_await_long_lease
}

# The last node is cut off, the qnetd restarts and so forgets it, and its peer boots.
apart_amnesia()
{
	apart_last_node amnesia
	lab_isolate node1
	lab_qnetd_restart KILL 0
	apart_boot node2
	apart_await_handover
}

# The last node lacks the qnetd for 25 s, while its peer boots and reaches only the qnetd.
apart_outage()
{
	local timer
	apart_last_node outage
	lab_isolate node1
	sleep 25 &
	timer=$!
	apart_boot node2
	wait "$timer"
	lab_split 1 2
	# The longest wait of the newcomer ends in this time.
	sleep 22
	apart_await_holder
}

apart_winner_cut()
{
	apart_split winner-cut
	lab_isolate "$holder"
	apart_await_handover
}

apart_winner_killed()
{
	apart_split winner-killed
	scene_daemon_killed "$holder"
	apart_await_handover
}

# node1's daemon dies while its vote counts, just before the ring changes.
apart_old_yes()
{
	apart_begin old-yes
	scene_cut_until node1 600
	scene_daemon_killed node1
	apart_await_handover
}

# node1's cable is pulled. Nobody fences it, so it must not let corosync wait. The limit allows 1.5 s for a busy machine.
apart_cable()
{
	local ms
	apart_begin cable
	lab_isolate node1
	apart_await_handover
	ms=$(awk '
		$1 == "N" { ring = last = $2; lost = 0 }
		!lost { last = $2 }
		$1 == "Q" && /quorate=0/ { lost = 1 }
		END { printf "%d", (last - ring) / 1e6 }' "$LAB_DIR/samples/node1")
	scene_note "  node1 kept its old quorum for $ms ms in its own ring"
	((ms <= 4000)) || lab_blame waiting "node1 kept its old quorum for $ms ms in its own ring"
}

# A split begins together with an outage of the qnetd of 7 s.
apart_away_split()
{
	apart_begin away-split
	lab_split 1 2 "$(lab_id_of qnetd)"
	sleep 7
	lab_split 1 2
	apart_await_holder
}

apart_upgrade()
{
	local since
	since=$(lab_now_ns)
	lab_upgrade "$1"
	scene_kept_quorum node1 "$since" "in the upgrade of $1"
	scene_kept_quorum node2 "$since" "in the upgrade of $1"
}

# Both nodes run LAB_EARLIER. The faults come in the middle of a rolling upgrade: apart_releases FIRST SECOND
apart_releases()
{
	scene_both_vote
	apart_upgrade "$1"
	apart_earlier=$2
	apart_winner_cut
	apart_outage
	apart_begin upgrade
	apart_upgrade "$2"
	scene_fences_first "$1" true
}
