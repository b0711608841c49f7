# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="The storage pauses for 12 s for the sole survivor: it keeps the vote, and health does not move its service"
LAB_DEVICE=qarb
LAB_DISK=faulty

# Status and health say that the disk is late, and do not count it as lost; status says how long the
# vote lasts.
pause_is_shown()
{
	local said
	said=$(lab_status node1)
	jq -e '.vote and .vote_left_ms > 5000 and
		[.attention[] | select(.level != "info") | .id] == ["outage"]' <<<"$said" >/dev/null ||
		lab_blame reported "status in the pause: $(jq -c '[.vote, .vote_left_ms, .attention]' <<<"$said")"
	said=$(lab_in node1 "$LAB_QARBCTL" status)
	grep -q 'keeps it for another [0-9]* ms (outage_ms)' <<<"$said" ||
		lab_blame reported "status does not say how long the vote lasts: $said"
	lab_attribute_is node1 node1 qarb-arbiters 1 || lab_blame reported "health counts the arbiter as lost"
	lab_attribute_is node1 node1 qarb-vote 1 || lab_blame reported "health counts the vote as lost"
	! lab_attribute_is node1 node1 '#health-qarb' red || lab_blame reported "health is red"
}

scenario()
{
	scene_health_watched migrate-on-red
	scene_sole
	lab_expect casting node1
	lab_disk_stall node1
	sleep 6
	pause_is_shown
	sleep 6
	pause_is_shown
	lab_disk_repair node1
	sleep 5
	lab_expect voting node1
}
