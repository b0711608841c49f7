# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034,SC2153
#
# The limit of S1 in protocol.md, made long enough to see. labaudit must report it as an overlap, and nothing else.
SCENARIO_TEXT="A node with a shared long lease notices a cut seconds after its partner: it counts the vote in the old ring until then, and never has quorum alone"
LAB_DEVICE=qarb
LAB_DISK=witness
LAB_WITNESS_HOSTS=10.78.0.98
LAB_PACEMAKER=no
LAB_FENCING=no
LATE_TOKEN=6000
# Node2 has its next ring after its token and its consensus of 1.2 tokens. Node1 has none before its own token has run out.
OVERLAP_MS_MAX=$((LATE_TOKEN * 22 / 10 - LAB_TOKEN))

scenario()
{
	scene_both_vote
	lab_expect steady node1
	lab_in node2 corosync-cmapctl -s totem.token u32 "$LATE_TOKEN"
	sleep 3
	lab_in node2 ip route add blackhole "$LAB_WITNESS_HOSTS"
	sleep 8
	lab_cut node1 node2
	lab_require 30 "node2 has a ring of its own" lab_members_are node2 2
	lab_demand 5 novote "node2 has lost its quorum" lab_not_quorate node2
	lab_expect novote node2
	sleep 3
	! grep -q '^Q .* quorate=1 .*members=2$' "$LAB_DIR/samples/node2" || lab_blame alone "node2 had quorum alone"
	lab_expect voting node1
}

scenario_audit()
{
	local said overlap limit='^FAIL overlap: node1 and node2 counted the vote '
	said=$("$LAB_BIN/labaudit" "$LAB_DIR" 2>&1)
	grep '^overlap_ms' <<<"$said"
	overlap=$(sed -n 's/^overlap_ms=\([0-9]*\).*/\1/p' <<<"$said")
	((overlap <= OVERLAP_MS_MAX)) || said+=$'\n'"FAIL limit: the overlap of $overlap ms is longer than $OVERLAP_MS_MAX ms"
	grep -q "$limit" <<<"$said" || said+=$'\nFAIL limit: node2 did not count the vote in its old ring'
	! grep -v "$limit" <<<"$said" | grep '^FAIL '
}
