# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash
#
# node1 serves and is cut off from everything. qarbd believes that Pacemaker fences first, but the fencing is slow or wrong.

SCENE_GIVES_UP_MS=12100 # token + consensus, the promised 4 s, and time for corosync to announce the loss
SCENE_STOPS_S=10        # Pacemaker then elects a DC and stops the service

# A scenario may replace this.
scene_after_cut() { :; }

scene_stop_in_decision()
{
	lab_corosync_await node1 'Members left' 0
	sleep 0.5
	lab_device_stop node1
}

scene_restart_in_decision()
{
	lab_announce_restart node1
	scene_stop_in_decision
	lab_device_start node1
}

# Change node1's fence device and cut node1 off. It must stop by itself: scene_stops_by_itself PARAMETER VALUE
scene_stops_by_itself()
{
	local since ms
	scene_bridges
	lab_in node2 crm_resource --resource fence-node1 --set-parameter "$1" --parameter-value "$2" >/dev/null
	lab_in node2 crm_resource --wait --timeout 30s
	[[ $LAB_BRIDGE == no ]] || scene_fences_first node1 true
	lab_expect steady node2
	lab_isolate node1
	since=$(lab_now_ns)
	scene_after_cut
	lab_demand 60 late "node1 gives up quorum" lab_was_announced node1 "$since" " quorate=0 "
	ms=$(lab_announced_ms node1 "$since" " quorate=0 ")
	echo "  node1 gives up quorum $ms ms after the cut" >>"$LAB_DIR/timeline"
	lab_demand 30 back "node2 has quorum alone" lab_is_quorate_alone node2 "$since"
	scene_note "both nodes had quorum for $((ms - LAB_ALONE_MS)) ms"
	((ms <= SCENE_GIVES_UP_MS)) || lab_blame late "node1 kept its quorum for $ms ms"
	lab_demand "$SCENE_STOPS_S" late "node1 stops the service" scene_service_stopped node1
}

# The fencing takes 40 s. Whatever node1 commits meanwhile is lost.
scene_slow_fencing()
{
	lab_expect service stop:node1
	scene_stops_by_itself pcmk_delay_base 40s
	lab_expect fenced node1
	lab_expect service start:node2
	lab_require 60 "node2 serves" lab_service_runs node2
}

# The device reports success and does nothing to node1, as with a wrong plug. The service runs twice until node1 stops.
scene_wrong_plug()
{
	scene_stops_by_itself pcmk_reboot_action monitor
	lab_require 30 "node2 serves" lab_service_runs node2
	awk '$3 == "service" { at[$2, $4] = $1 }
		END { printf "  node1 stops %d ms after node2 has started\n", (at["node1", "stop"] - at["node2", "start"]) / 1e6 }' \
		"$LAB_DIR/events" >>"$LAB_DIR/timeline"
}
