# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034,SC2153
SCENARIO_TEXT="A start, a stop, a return and a failover log no warning, and the log names nodes and rings as corosync does"
LAB_DEVICE=qarb
LAB_BRIDGE=yes
LAB_ID_BASE=25
LAB_QARB="cold_start: last"

# log_lacks WHEN PATTERN. A container may deny priorities, which is worth a warning.
log_lacks()
{
	local lines
	lines=$(grep -h -E ' qarb[a-z-]*\[[0-9]+\]: ' "$LAB_DIR"/node*/log/syslog | grep -v 'not permitted' |
		grep -E "$2") || return 0
	lab_blame log "$1: $lines"
}

# The priorities 24 to 28 are the facility daemon with the level warning or worse.
log_is_calm() { log_lacks "$1" '<2[4-8]>|\]: (crit|error|warning): '; }

scenario()
{
	local ring
	scene_both_vote
	scene_bridges
	log_is_calm "the start"
	log_lacks "the start" 'revoked|sync-timeout'

	lab_cluster_stop node2
	lab_signal node2 TERM qarb-fence-bridge
	lab_require 20 "node1 is alone and has the vote" scene_alone_with_vote node1
	lab_cluster_start node2
	lab_require 30 "node2 has the vote again" lab_votes node2
	lab_require 60 "Pacemaker runs on both nodes" lab_peers_online node2
	log_is_calm "a stop and a return"

	lab_expect steady node2
	lab_expect fenced node1
	lab_expect service start:node2 stop:node2
	lab_power_off node1
	lab_require 60 "node2 serves" lab_service_runs node2
	ring=$(lab_in node2 corosync-quorumtool -s | awk '$1 == "Ring" { print $3 }')
	lab_demand 10 log "node2 names the lost node" scene_logged node2 'peer-dead .*msg="node1 counts as dead'
	lab_demand 10 log "node2 names the ring $ring" scene_logged node2 "granted .*msg=\".* to node2 \(ring $ring\)\"$"
	log_is_calm "a failover"

	# Without systemd, qarbd outlives corosync.
	lab_expect unsteady node2
	lab_signal node2 TERM pacemakerd
	lab_require 60 "Pacemaker has stopped" lab_not_running node2 pacemakerd
	lab_stamp node2 cluster stop
	lab_signal node2 TERM corosync
	lab_require 20 "qarbd notices that corosync has stopped" scene_logged node2 corosync-gone
	lab_signal node2 TERM qarb-fence-bridge
	lab_require 20 "qarbd notices that the bridge has stopped" scene_logged node2 fence-bridge-gone
	lab_device_stop node2
	log_is_calm "the stop of the last node"
}
