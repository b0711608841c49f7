# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash
#
# Shared by the scenarios of two rules that keep a vote over a change of ring or a pause of the disk: the next
# ring decided ahead, and the long lease (protocol.md#deciding-ahead).

# The time of the first line in a node's log that matches PATTERN after SINCE, in ns; nothing if there is none:
# lab_logged_at NODE SINCE PATTERN
lab_logged_at()
{
	awk -v since="$2" -v pattern="$3" '$1 >= since && $0 ~ pattern { print $1; exit }' \
		"$LAB_DIR/$1/log/syslog"
}

lab_was_logged() { [[ -n $(lab_logged_at "$@") ]]; }

# The qarbd of a node has decided on the next ring since SINCE: scene_decides_ahead NODE SINCE
scene_decides_ahead()
{
	lab_demand 20 ahead "$1 decides on the next ring ahead" lab_was_logged "$1" "$2" ' next-ring-decided '
}

# A node's first ring of exactly these members since SINCE, and when libquorum announced it as quorate, in ns:
# lab_ring_times NODE SINCE MEMBERS
# The two notices come over different connections, so the sampler may get them in either order.
lab_ring_times()
{
	awk -v since="$2" -v members="members=$3" '
		$1 == "N" && $2 >= since { ring = $NF == members ? $2 : 0; name = $3 }
		$1 == "Q" && $2 >= since { quorate = $3 == "quorate=1" ? $4 : "" }
		ring && quorate == name { print ring, $2; exit }' \
		"$LAB_DIR/samples/$1"
}

lab_ring_is_quorate() { [[ -n $(lab_ring_times "$@") ]]; }

# The longest synchronisation that does not wait for the vote. If a busy machine delays the voter, it misses the
# moment. corosync then looks again after its token has passed: after totem.hold, once or twice. That is
# a fifth of the token each time, and the token is 4000.
SCENE_SYNC_MS=1600

# The nodes had decided on their next ring before corosync had it, and corosync did not wait for the vote:
# scene_ring_was_ahead NODE SINCE MEMBERS
scene_ring_was_ahead()
{
	local ring quorate decided
	lab_require 40 "$1 has a quorate ring of $3" lab_ring_is_quorate "$@"
	read -r ring quorate < <(lab_ring_times "$@")
	decided=$(lab_logged_at "$1" "$2" ' next-ring-decided ')
	((${decided:-ring} < ring)) ||
		lab_blame ahead "$1 had not decided on the ring of $3 before it was there"
	echo "  $1 decided $(((ring - decided) / 1000000)) ms before the ring of $3 was there, which was" \
		"quorate $(((quorate - ring) / 1000)) us later" >>"$LAB_DIR/timeline"
	((quorate - ring <= SCENE_SYNC_MS * 1000000)) ||
		lab_blame ahead "$1 waited $(((quorate - ring) / 1000000)) ms for the vote in the ring of $3"
}

# How long a node was without quorum since SINCE, according to the samples, in ms:
# lab_without_quorum_ms NODE SINCE
lab_without_quorum_ms()
{
	awk -v since="$2" '
		$1 == "I" && $2 >= since {
			split($5, flags, "=")
			if (int(flags[2] / 2) % 2 == 0)
				lost += $3 - (last ? last : $2)
			last = $3
		}
		END { print int(lost / 1000000) }' "$LAB_DIR/samples/$1"
}

# A short token, a long consensus, and end_consensus. The takeover time is 3.4 s, and totem alone waits for 21 s.
# shellcheck disable=SC2034
scene_patient_times()
{
	LAB_DEVICE=qarb
	LAB_TOKEN=1000
	LAB_TOTEM="    consensus: 20000"
	LAB_QARB="end_consensus: on"
	LAB_DEAD_MS=1500
	LAB_TIMEOUT=750
	LAB_SYNC_TIMEOUT=1500
}

# After its start a node publishes a longer takeover time, until its ring has confirmed its vote.
scene_patient_start()
{
	scene_all_vote
	sleep 3
}

# How many rings a node has seen: lab_ring_count NODE [MEMBERS]. With MEMBERS, such as 1,2, only the rings of exactly those.
lab_ring_count() { grep -c "^N ${2:+.* members=$2\$}" "$LAB_DIR/samples/$1"; }

lab_ended_consensus() { lab_was_logged "$1" 0 ' consensus-ended '; }
