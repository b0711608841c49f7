# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash
#
# What can happen to a pair with Pacemaker and a stock qnetd. Each event begins where the one before has left the service.

serving='' peer='' event_us=0 boots_from=0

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
	event_us=${EPOCHREALTIME/[.,]/}
	lab_stamp lab event begin "$1" "$serving"
}

# Sleep until so many seconds after the beginning of the event.
event_at()
{
	local left=$((event_us + $1 * 1000000 - ${EPOCHREALTIME/[.,]/}))
	((left <= 0)) || sleep "${left}e-6"
}

# The event lasts until this comes true, or for so long: event_end SECONDS COMMAND...
event_end()
{
	lab_wait "$@" || :
	lab_stamp lab event end
}

await_boots() { ((SECONDS >= boots_from)) || sleep $((boots_from - SECONDS)); }

# A fenced node has power again, but does not start the cluster by itself.
start_peer()
{
	lab_require 20 "$peer has power" lab_has_power "$peer"
	lab_require 20 "$peer has booted" test ! -e "$LAB_DIR/state/$peer.switched-on"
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
	# qarbd has several processes. They may end with the first one, before they get the signal.
	# shellcheck disable=SC2016
	lab_in "$serving" sh -c 'pids=$(pgrep "^(qarbd|corosync-qdevic)") || exit 1; kill -KILL $pids 2>/dev/null || :'
	event_end 90 serves_alone "$peer" "$serving"
}

end_is_recorded() { [[ $(tail -n 1 "$LAB_DIR/samples/$1") == "L "* ]]; }

# The serving node is stopped last, and stays off.
event_lone_start()
{
	await_boots
	lab_cluster_stop "$peer"
	lab_cluster_stop "$serving"
	lab_require 10 "the end of corosync on $serving is recorded" end_is_recorded "$serving"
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
