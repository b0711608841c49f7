# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034,SC2153
#
# A cluster with the times of `qarbctl timing --tolerate`, and silences just below that time. A scenario sources it.
LAB_TOLERATE=     # seconds; empty: the times stay as they are
LAB_SILENCE_MS=   # of each cut and pause; empty: 50 ms less than LAB_TOLERATE
LAB_SILENCES=2    # so many cuts, and so many pauses
LAB_ROUND_TRIP_MS=0
LAB_LOSS=0        # percent of the packets between the nodes

scenario_prepare()
{
	local said link
	((LAB_ROUND_TRIP_MS == 0)) || LAB_SLOW_NODE=node2
	[[ -n $LAB_TOLERATE ]] || return 0
	: "${LAB_SILENCE_MS:=$(awk -v s="$LAB_TOLERATE" 'BEGIN { print s * 1000 - 50 }')}"
	said=$(lab_corosync_conf | "$LAB_QARBCTL" timing --config /dev/stdin --tolerate "$LAB_TOLERATE")
	LAB_TOKEN=$(awk '$1 == "token:" { print $2 }' <<<"$said")
	for link in 0 1; do
		grep -q "interface.$link" <<<"$said" || continue
		LAB_TOTEM+=$'\n'"interface {"$'\n'"linknumber: $link"$'\n'
		LAB_TOTEM+=$(sed -n "s/^note: totem.interface.$link.\(.*\) becomes \(.*\).$/\1: \2/p" <<<"$said")$'\n}'
	done
	[[ $LAB_DEVICE == qarb ]] || return 0
	LAB_DEAD_MS=$(awk '$1 == "dead_ms:" { print $2 }' <<<"$said")
	LAB_TIMEOUT=$(awk '$1 == "timeout:" { print $2 }' <<<"$said")
	LAB_SYNC_TIMEOUT=$(awk '$1 == "sync_timeout:" { print $2 }' <<<"$said")
}

# A pause also stops the sampler of its node.
scenario_audit() { scene_audit_except blind; }

tolerate_spoil_link()
{
	((LAB_ROUND_TRIP_MS == 0)) || lab_cable_slow $((LAB_ROUND_TRIP_MS / 2)) $((LAB_ROUND_TRIP_MS / 2))
	((LAB_LOSS == 0)) || lab_switch nft add rule bridge lab cuts iifname '{ p1, p2 }' oifname '{ p1, p2 }' \
		ether type ip numgen random mod 100 '<' "$LAB_LOSS" drop
}

tolerate_splits() { cat "$LAB_DIR"/node*/log/corosync/corosync.log | grep -c 'Members left' || :; }

# The switch forwards nothing, and the carrier stays: tolerate_cut_port lab_switch|lab_mgmt PORT
tolerate_cut_port()
{
	# On a busy machine, the start of a program would make the cut longer.
	{
		echo "link set $2 nomaster"
		read -r -t "$((LAB_SILENCE_MS / 1000)).$(printf %03d $((LAB_SILENCE_MS % 1000)))" <> <(:) || :
		echo "link set $2 master br0"
	} | "$1" ip -batch -
}

tolerate_cut()
{
	local second=''
	lab_stamp lab fault cut "$1" "$LAB_SILENCE_MS"
	if [[ $LAB_SECOND_LINK == yes ]]; then
		tolerate_cut_port lab_mgmt "m$(lab_id_of "$1")" &
		second=$!
	fi
	tolerate_cut_port lab_switch "p$(lab_id_of "$1")"
	[[ -z $second ]] || wait "$second"
}

tolerate_pause()
{
	lab_stamp "$1" fault freeze
	lab_in "$1" sh -c "kill -STOP -1; sleep ${LAB_SILENCE_MS}e-3; kill -CONT -1"
	lab_stamp "$1" fault thaw
}

# The nodes take turns. out: LAB_SPLIT_CUTS and LAB_SPLIT_PAUSES, the silences that have split the ring.
tolerate_silences()
{
	local i kind before
	LAB_SPLIT_CUTS=0 LAB_SPLIT_PAUSES=0
	for ((i = 0; i < LAB_SILENCES; i++)); do
		for kind in cut pause; do
			before=$(tolerate_splits)
			sleep "$((RANDOM % 1000))e-3"
			"tolerate_$kind" "node$((i % LAB_NODES + 1))"
			# For ten seconds after the loss of a link, knet is more patient than usual.
			sleep 11
			(($(tolerate_splits) != before)) || continue
			if [[ $kind == cut ]]; then ((++LAB_SPLIT_CUTS)); else ((++LAB_SPLIT_PAUSES)); fi
		done
	done
}
