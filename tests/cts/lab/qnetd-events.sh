# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash
#
# What can happen to a pair with Pacemaker and a stock qnetd. Each event begins where the one before has left the service.

serving='' peer='' event_ms=0 boots_from=0

serves() { lab_service_runs "$1" && lab_is_quorate "$1"; }

serves_alone() { serves "$1" && ! lab_service_runs "$2"; }

find_serving()
{
	if serves_alone node1 node2; then
		serving=node1 peer=node2
	elif serves_alone node2 node1; then
		serving=node2 peer=node1
	else
		return 1
	fi
}

# What comes back may go once more.
stays_served()
{
	local stamps
	find_serving || return 1
	stamps=$(wc -l <"$LAB_DIR/events")
	sleep 3
	find_serving && [[ $(wc -l <"$LAB_DIR/events") == "$stamps" ]]
}

event_begin()
{
	event_ms=$(clock_ms)
	lab_stamp lab event begin "$1" "$serving"
}

# Sleep until so many seconds after the beginning of the event.
event_at()
{
	local left=$((event_ms + $1 * 1000 - $(clock_ms)))
	((left <= 0)) || sleep "${left}e-3"
}

# The event lasts until this comes true, or for so long: event_end SECONDS COMMAND...
event_end()
{
	lab_wait "$@" || :
	lab_stamp lab event end
	event_figures >>"$LAB_DIR/figures"
}

# One line about the last event: its name, and words KEY=NUMBER.
#	services   on how many nodes the service runs at the end
#	stops      of the service
#	fenced     fencings of a node whose corosync ran
#	losses     of quorum, on the node that serves at the end
#	back_ms    until the last start of the service, if there was one
#	quorum_ms  until a node had quorum alone, if one got it. It counts from the last start of a device or of the qnetd
event_figures()
{
	{
		cat "$LAB_DIR/events"
		awk '$1 == "Q" { node = FILENAME; sub(/.*\//, "", node); print $2, node, $1, $3, $5 }' "$LAB_DIR"/samples/node[12]
	} | sort -s -n -k 1,1 | awk '
		$3 == "event" && $4 == "begin" {
			name = $5
			began = from = $1
			back = quorum = ""
			stops = fenced = losses["node1"] = losses["node2"] = 0
		}
		$3 ~ /^(device|server)$/ && $4 == "start" { from = $1; quorum = "" }
		$3 == "corosync" { up[$2] = 1 }
		$3 == "corosync-exit" { up[$2] = quorate[$2] = 0 }
		$3 == "power" && $4 == "off" { up[$2] = quorate[$2] = runs[$2] = 0 }
		$3 == "bmc" && ($4 == "reset" || $5 == 0) { fenced += up[$2] }
		$3 == "service" && $4 == "stop" { runs[$2] = 0; stops++ }
		$3 == "service" && $4 == "start" { runs[$2] = 1; back = sprintf(" back_ms=%d", ($1 - began) / 1e6) }
		$3 == "Q" && $4 == "quorate=0" { losses[$2] += quorate[$2]; quorate[$2] = 0 }
		$3 == "Q" && $4 == "quorate=1" {
			quorate[$2] = 1
			if ($5 !~ /,/ && quorum == "")
				quorum = sprintf(" quorum_ms=%d", ($1 - from) / 1e6)
		}
		END {
			printf "%s services=%d stops=%d fenced=%d losses=%d%s%s\n", name, runs["node1"] + runs["node2"], stops,
				fenced, losses[runs["node1"] ? "node1" : "node2"], back, quorum
		}'
}

event_play()
{
	lab_require 40 "one node serves before the event $1" stays_served
	"event_${1//-/_}"
}

# Play an event, and judge its figures. The scenario goes on after a figure that is too large: event_judge EVENT KEY=MOST...
event_judge()
{
	local figures limit value
	event_play "$1"
	figures=$(tail -n 1 "$LAB_DIR/figures")
	scene_note "$figures"
	[[ $figures == *" services=1 "* ]] || lab_blame outcome "$1: not exactly one node serves at the end"
	for limit in "${@:2}"; do
		if ! value=$(lab_field "$figures" "${limit%=*}") || ((value > ${limit#*=})); then
			echo "FAIL outcome: $1: ${limit%=*} is ${value:-missing}, and must be at most ${limit#*=}" >>"$LAB_DIR/blamed"
		fi
	done
}

await_boots() { ((SECONDS >= boots_from)) || sleep $((boots_from - SECONDS)); }

await_peer_boot()
{
	lab_require 20 "$peer has power" lab_has_power "$peer"
	lab_require 20 "$peer has booted" test ! -e "$LAB_DIR/state/$peer.switched-on"
}

# A fenced node has power again, but does not start the cluster by itself.
start_peer()
{
	await_peer_boot
	lab_cluster_start_once "$peer"
}

make_whole()
{
	! lab_members_are "$serving" 1,2 || return 0
	await_boots
	lab_heal
	start_peer
	lab_require 60 "$peer is online again" lab_peers_online "$serving"
	lab_require 40 "$peer has the vote again" lab_votes "$peer"
	lab_require 40 "the service stays" stays_served
}

# The serving node reaches nobody. Its peer runs the cluster, and reaches only the qnetd.
cut_off_last_node()
{
	lab_split "${serving#node}" "${peer#node},$(lab_id_of qnetd)"
	start_peer
}

event_death()
{
	make_whole
	event_begin "${1:-death}"
	lab_power_off "$serving"
	event_end 60 serves "$peer"
}

event_mixed_death()
{
	event_death "$([[ $(lab_client_of "$serving") == qarb ]] && echo qarbd-dies || echo stock-dies)"
}

event_blind_death()
{
	make_whole
	event_begin blind-death
	lab_cut "$peer" qnetd
	lab_power_off "$serving"
	event_at 16
	lab_heal
	event_end 60 serves "$peer"
}

event_qnetd_killed()
{
	event_begin qnetd-killed
	lab_qnetd_restart KILL 12
	event_end 40 stays_served
}

event_cut_25()
{
	await_boots
	event_begin cut-25
	cut_off_last_node
	event_at 25
	lab_split 1 2
	# A lease that was not renewed ends after 30 s.
	event_at 29
	event_end 60 stays_served
}

event_cut_lasts()
{
	event_begin cut-lasts
	cut_off_last_node
	event_end 90 serves_alone "$peer" "$serving"
}

one_is_fenced() { lab_was_fenced node1 || lab_was_fenced node2; }

split_is_over() { one_is_fenced && stays_served; }

event_split()
{
	make_whole
	event_begin split
	lab_split 1 2
	event_end 60 split_is_over
}

# The loser of the split was fenced. It starts the cluster again, and the split lasts. Nothing restarts the client.
event_client_killed()
{
	await_boots
	start_peer
	sleep 5
	event_begin client-killed
	lab_client_kill "$serving"
	event_end 90 serves_alone "$peer" "$serving"
}

end_is_recorded() { [[ $(tail -n 1 "$LAB_DIR/samples/$1") == "L "* ]]; }

# The serving node is stopped last, and stays off. Its peer boots, so no fence bridge remembers anything.
event_lone_start()
{
	await_boots
	await_peer_boot
	lab_cluster_stop "$peer"
	lab_cluster_stop "$serving"
	lab_require 10 "the end of corosync on $serving is recorded" end_is_recorded "$serving"
	lab_power_off "$peer"
	lab_power_on "$peer"
	event_begin lone-start
	start_peer
	event_end 90 serves "$peer"
}

event_blind_stop()
{
	make_whole
	lab_cut "$serving" qnetd
	event_begin blind-stop
	lab_cluster_stop "$peer"
	event_end 60 scene_service_stopped "$serving"
}

stays_served_alone() { lab_has_quorum_alone "$serving" && stays_served; }

# The qnetd is away, and a command takes the standby away meanwhile: standby_leaves EVENT COMMAND SECONDS-BEFORE SECONDS-AFTER
standby_leaves()
{
	make_whole
	event_begin "$1"
	lab_isolate qnetd
	event_at "$3"
	"$2" "$peer"
	sleep "$4"
	lab_heal
	event_at 20
	event_end 90 stays_served_alone
}

event_standby_dies() { standby_leaves standby-dies lab_power_off 2 8; }

event_standby_stops() { standby_leaves standby-stops lab_cluster_stop 7 1; }

switch_is_over() { { lab_peers_online node2 || lab_has_quorum_alone node1 || lab_has_quorum_alone node2; } && stays_served; }

# The only switch is away for 8 s. The qnetd is back 1 s before the link between the nodes. The BMCs stay reachable.
event_switch()
{
	make_whole
	[[ $serving == node2 ]] || lab_fail "the service must run on the node that tie_breaker does not favour"
	event_begin switch
	lab_split 1 2 "$(lab_id_of qnetd)"
	event_at 7
	lab_split 1 2
	event_at 8
	lab_heal
	event_at 21
	event_end 90 switch_is_over
}

# The last node cannot reach the qnetd for 25 s.
event_last_blind()
{
	event_begin last-blind
	lab_isolate qnetd
	event_at 25
	lab_heal
	event_at 29
	event_end 90 stays_served_alone
}

# The last node's qnetd is away for longer than any lease.
event_long_outage()
{
	event_begin long-outage
	lab_qnetd_restart KILL 40
	event_end 90 stays_served_alone
}

# The last node's client is killed, and is started again as by the service manager.
event_client_restarted()
{
	event_begin client-restarted
	lab_client_kill "$serving"
	sleep 0.2
	LAB_BRIDGE=no lab_device_start "$serving"
	# By then the last vote of the killed client has run out.
	event_at 10
	event_end 90 stays_served_alone
}

# The last node is cut off, the qnetd restarts and so forgets it, and its peer boots.
forget_last_node()
{
	lab_split "${serving#node}" "${peer#node},$(lab_id_of qnetd)"
	lab_qnetd_restart KILL 0
	start_peer
}

event_amnesia()
{
	event_begin amnesia
	forget_last_node
	event_end 120 serves "$peer"
}
