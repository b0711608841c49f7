# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="The sole survivor dies with its long lease on the disk: the other node, which boots then, waits until that is over, and serves"
LAB_DEVICE=qarb
LAB_QARB=outage_ms:6000

scenario()
{
	local x since opened yes waited
	scene_sole
	lab_demand 10 reported "the long lease of node1 is on the disk" scene_slot_has node1 hold 6000
	lab_demand 10 grace "node1 has a grace" scene_has_grace node1
	x=$(lab_status node1 | jq '.arbiters[0].nodes[] | select(.name == "node1").x_ms')
	lab_expect unsteady node1
	lab_power_off node1
	lab_expect voted node2
	lab_expect fenced node1
	lab_expect service start:node2
	since=$(lab_now_ns)
	lab_cluster_start node2
	lab_demand 30 wait "node2 is alone and has the vote" scene_alone_with_vote node2
	lab_expect steady node2
	opened=$(lab_logged_at node2 "$since" ' disk-opened ')
	yes=$(lab_logged_at node2 "$since" ' vote-yes ')
	waited=$(((yes - opened) / 1000000))
	echo "  node2 had the vote $waited ms after it had opened the disk; X of node1 was $x ms" \
		>"$LAB_DIR/timeline"
	# A line can reach the log a moment late, so the wait may look that much shorter.
	((waited >= x - 100 && waited <= x + 5000)) ||
		lab_blame wait "node2 waited $waited ms for the long lease of node1, whose X was $x ms"
	lab_require 60 "node2 serves" lab_service_runs node2
	lab_expect voting node2
}
