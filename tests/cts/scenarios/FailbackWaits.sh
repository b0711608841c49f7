# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="Failback waits for a slow resource that depends on the moved one, and counts its time"
LAB_DEVICE=qarb
LAB_SERVICE_NODE=node1
LAB_DEPENDENT=yes

# Its start there has ended: slow_runs NODE
slow_runs()
{
	lab_crm node1 | xmllint --xpath "//resources/resource[@id='slow'][@role='Started']/node[@name='$1']" - >/dev/null 2>&1
}

scenario()
{
	local out=$LAB_DIR/failback.out seconds bound='
		<rsc_colocation id="slow-with" rsc="slow" with-rsc="service" score="INFINITY"/>
		<rsc_order id="slow-after" first="service" then="slow"/>'
	[[ $LAB_DEPENDENT == yes ]] || bound=
	scene_both_vote
	lab_configure_live node1 '<resources>
		<primitive id="slow" class="ocf" provider="heartbeat" type="Delay">
		 <instance_attributes id="slow-i">
		  <nvpair id="slow-start" name="startdelay" value="6"/>
		  <nvpair id="slow-stop" name="stopdelay" value="3"/>
		  <nvpair id="slow-monitor" name="mondelay" value="0"/>
		 </instance_attributes>
		 <meta_attributes id="slow-m">
		  <nvpair id="slow-stick" name="resource-stickiness" value="100"/>
		 </meta_attributes>
		</primitive></resources><constraints>
		<rsc_location id="slow-on" rsc="slow" node="node1" score="10"/>'"$bound</constraints>"
	lab_require 40 "the slow resource runs on node1" slow_runs node1
	lab_expect service stop:node1 start:node2
	lab_qarb_crm node1 failback service --to node2 >"$out" 2>&1 || lab_fail "failback: $(tail -n 1 "$out")"
	slow_runs node2 || lab_blame failback "failback has ended before its plan was done: $(tail -n 1 "$out")"
	seconds=$(sed -n 's/.*it was down for at most \([0-9]*\)\.[0-9] s, including slow$/\1/p' "$out")
	((${seconds:-0} >= 9)) || lab_blame failback "the slow stop and start are not counted: $(tail -n 1 "$out")"
	[[ -z $(sed -n 's/^ .* s  //p' "$out" | uniq -d) ]] || lab_fail "failback prints a line although the service has not changed"
	# The same holds if the slow resource itself is moved.
	lab_in node1 cibadmin --delete --xml-text '<rsc_colocation id="slow-with"/>'
	lab_qarb_crm node1 failback slow --to node1 >"$out" 2>&1 || lab_fail "failback: $(tail -n 1 "$out")"
	slow_runs node1 || lab_blame failback "failback has ended during the start: $(tail -n 1 "$out")"
}
