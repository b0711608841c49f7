# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="status, health and the metrics run every second: a slow fence device sees no call from them, and the failover takes as long as without them"
SCENARIO_SECONDS=400
LAB_DEVICE=qarb
LAB_BRIDGE=yes
LAB_FENCE_IPMI=$LAB_TOP/tests/cts/outcomes/fence_ipmitool
LAB_STONITH_ACTION=off
LAB_TRANSITION_DELAY=100ms

login_s=15

# Without this, Pacemaker would start the dead node's device during the failover: place_devices NODE
place_devices()
{
	lab_configure_live "$1" "<constraints>
		<rsc_location id='devices' rsc-pattern='^fence-' node='$1' score='INFINITY'/></constraints>"
	lab_in "$1" crm_resource --wait --timeout 60s
}

keep_looking()
{
	local words
	for words in status health 'status --output-as=prometheus'; do
		lab_bg "$1" looks.out sh -c "while [ -e /run/lab/login-seconds ]; do sleep 1 & $LAB_QARBCTL $words; wait; done"
	done
	lab_require 60 "health has answered" grep -qs 'survives one of' "$LAB_DIR/$1/looks.out"
}

# Sets `ms`: fail_over FROM TO [watched]
fail_over()
{
	local since calls
	place_devices "$2"
	: >"$LAB_DIR/fence-calls"
	echo "$login_s" >"$LAB_DIR/login-seconds"
	[[ -z ${3-} ]] || keep_looking "$2"
	lab_expect fenced "$1"
	lab_expect service "start:$2"
	since=$(lab_now_ns)
	lab_power_off "$1"
	lab_require 120 "$2 serves" lab_service_runs "$2"
	ms=$((($(lab_now_ns) - since) / 1000000))
	rm "$LAB_DIR/login-seconds"
	calls=$(xargs <"$LAB_DIR/fence-calls")
	echo "  a ${3:-plain} failover takes $ms ms; calls of the device: $calls" >>"$LAB_DIR/timeline"
	[[ $calls == off ]] || lab_blame late "the calls of the device were: $calls"
}

scenario()
{
	local ms plain_ms
	scene_bridges
	fail_over node1 node2
	plain_ms=$ms
	lab_power_on node1
	lab_cluster_start node1
	lab_require 90 "node1 is online again" lab_peers_online node2
	fail_over node2 node1 watched
	((ms < plain_ms + login_s * 1000 / 2)) || lab_blame late "the failover took $ms ms instead of $plain_ms ms"
}
