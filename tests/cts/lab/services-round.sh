# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
#
# One round of bench-services, run as a scenario. node1 has all services. The figure goes into the file `ms`.
SCENARIO_TEXT="one round of the benchmark with many services"
LAB_DC=node2
LAB_SERVICES=1
LAB_MEASURE=health # health | crm_mon | failover | away | eviction
LAB_FROZEN=no      # yes: all writes to node2's /var/lib/qarb hang

AGENT="class='ocf' provider='qarbtest' type='tiny'"
# Pacemaker's digests of no parameters, and of a monitor's default timeout.
PLAIN_DIGEST=f2317cad3d54cec5d7d7aa7d0bf35cf8
MONITOR_DIGEST=4811cef7f7f94e3a35a70be7916cb2fd

# A result as the controller records it: result_xml NODE ID OPERATION INTERVAL CODE CALL DIGEST
result_xml()
{
	local key="1:1:$5:00000000-0000-0000-0000-000000000000"
	echo "<lrm_rsc_op id='$2' operation_key='${2%%_*}_$3_$4' operation='$3' crm-debug-origin='do_update_resource'
		crm_feature_set='3.1.0' transition-key='$key' transition-magic='0:$5;$key' exit-reason='' on_node='$1'
		call-id='$6' rc-code='$5' op-status='0' interval='$4' last-rc-change='$EPOCHSECONDS' exec-time='1'
		queue-time='0' op-digest='$7'/>"
}

history_xml()
{
	local i id=${1#node}
	echo "<node_state id='$id'><lrm id='$id'><lrm_resources>"
	for ((i = 1; i < LAB_SERVICES; i++)); do
		echo "<lrm_resource id='s$i' $AGENT>"
		if [[ $1 == node1 ]]; then
			result_xml "$1" "s${i}_last_0" start 0 0 1 "$PLAIN_DIGEST"
			result_xml "$1" "s${i}_monitor_600000" monitor 600000 0 2 "$MONITOR_DIGEST"
		else
			result_xml "$1" "s${i}_last_0" monitor 0 7 1 "$PLAIN_DIGEST"
		fi
		echo "</lrm_resource>"
	done
	echo "</lrm_resources></lrm></node_state>"
}

services_xml()
{
	local i
	echo "<cib><configuration><resources>"
	for ((i = 1; i < LAB_SERVICES; i++)); do
		echo "<primitive id='s$i' $AGENT>
			<operations><op id='s$i-monitor' name='monitor' interval='10min'/></operations></primitive>"
	done
	echo "</resources><constraints>"
	for ((i = 1; i < LAB_SERVICES; i++)); do
		echo "<rsc_location id='s$i-at' rsc='s$i' node='node1' score='1'/>"
	done
	echo "</constraints></configuration><status>$(history_xml node1)$(history_xml node2)</status></cib>"
}

# The services come with their history, because Pacemaker needs quadratic time to probe and start them.
add_services()
{
	# Otherwise Pacemaker slows down with the load of this machine.
	lab_in node2 crm_attribute --name load-threshold --update 10000% || lab_fail "the CIB takes no property"
	services_xml | lab_in node2 cibadmin --modify --xml-pipe --timeout 200 || lab_fail "the CIB takes no services"
	lab_in node2 crm_resource --wait --timeout 200s || lab_fail "the cluster does not settle"
	sleep 10
}

# The CPU time of Pacemaker's and qarb's daemons and of corosync-qdevice, with their children: daemons_ms NODE...
daemons_ms()
{
	local node
	for node; do
		lab_in "$node" sh -c 'cat /proc/[0-9]*/stat 2>/dev/null; :'
	done | awk -v hz="$(getconf CLK_TCK)" '
		$2 ~ /^\((pacemaker|qarb|corosync-q)/ { ticks += $14 + $15 + $16 + $17 }
		END { print int(ticks * 1000 / hz) }'
}

# The CPU time of one call on node1, with what the daemons use meanwhile: measure_command COMMAND...
measure_command()
{
	local i before user system calls=5 TIMEFORMAT='%3U %3S'
	lab_answers node1 0 ': HEALTHY' "$LAB_QARBCTL" health --wait=120
	before=$(daemons_ms node1 node2)
	{ time for ((i = 0; i < calls; i++)); do
		lab_in node1 "$@" >/dev/null || lab_fail "$* has failed"
	done; } 2>"$LAB_DIR/times"
	read -r user system < <(tail -n 1 "$LAB_DIR/times" | tr -d .,)
	echo $(((10#$user + 10#$system + $(daemons_ms node1 node2) - before) / calls)) >"$LAB_DIR/ms"
}

measure_health() { measure_command "$LAB_QARBCTL" health --check; }
measure_crm_mon() { measure_command crm_mon -1; }

node2_runs_all()
{
	local started=("/proc/$(lab_node_pid node2)"/root/run/tiny.*)
	((${#started[@]} == LAB_SERVICES - 1)) && lab_service_runs node2
}

measure_failover()
{
	local before
	lab_expect fenced node1
	lab_expect service start:node2
	before=$(daemons_ms node2)
	lab_power_off node1
	lab_require 300 "node2 runs all services" node2_runs_all
	echo $(($(daemons_ms node2) - before)) >"$LAB_DIR/ms"
}

measure_away()
{
	lab_expect fenced node1
	lab_expect service start:node2
	lab_power_off node1
	local from=${EPOCHREALTIME/[.,]/}
	lab_require 600 "node2 runs all services" node2_runs_all
	echo $(((${EPOCHREALTIME/[.,]/} - from) / 1000)) >"$LAB_DIR/ms"
}

measure_eviction()
{
	lab_expect fenced node1
	lab_expect service start:node2
	lab_stamp node1 fault cut-off
	lab_cut node1 witness
	lab_demand 120 asked "the fencer is asked for node1" lab_was_requested node1
	echo $((($(lab_request_at node1) - $(lab_fault_at node1)) / 1000000)) >"$LAB_DIR/ms"
	lab_require 300 "node2 serves" lab_service_runs node2
}

scenario_boot() { [[ $LAB_FROZEN == no ]] || lab_system_disk node2 /var/lib/qarb; }

scenario()
{
	[[ $LAB_BRIDGE == no ]] || scene_bridges
	add_services
	[[ $LAB_FROZEN == no ]] || lab_system_stall node2 200
	"measure_$LAB_MEASURE"
}
