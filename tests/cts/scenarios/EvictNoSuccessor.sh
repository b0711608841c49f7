# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="The primary hangs while DRBD's constraint bans the other copy: it is evicted only when the constraint is gone"
LAB_DEVICE=qarb
LAB_BRIDGE=yes
LAB_EVICT_AFTER=10000

scenario()
{
	local ban=drbd-fence-by-handler-r0-data-clone
	scene_bridges
	lab_configure_live node1 "<resources><clone id=\"data-clone\">
		<meta_attributes id=\"data-meta\"><nvpair id=\"data-promotable\" name=\"promotable\" value=\"true\"/></meta_attributes>
		<primitive id=\"data\" class=\"ocf\" provider=\"pacemaker\" type=\"Stateful\"/></clone></resources>
		<constraints><rsc_location id=\"$ban\" rsc=\"data-clone\"><rule id=\"$ban-rule\" role=\"Master\" score=\"-INFINITY\">
		<expression id=\"$ban-expr\" attribute=\"#uname\" operation=\"ne\" value=\"node1\"/></rule></rsc_location></constraints>"
	lab_require 30 "node1 is promoted" is_promoted node1
	lab_expect steady node2
	lab_hang node1
	scene_hang_spared node2 node1 "could not run on another node"
	lab_answers node2 0 'node1 is not evicted: one of its services' "$LAB_QARBCTL" health
	lab_answers node2 0 'does not survive: .*node1' "$LAB_QARBCTL" health
	lab_expect fenced node1
	lab_expect service start:node2
	lab_stamp node1 fault resync-ends
	lab_in node2 cibadmin --delete --xml-text "<rsc_location id=\"$ban\"/>"
	lab_demand 25 asked "the fencer is asked for node1" lab_was_requested node1
	lab_require 30 "node2 is promoted" is_promoted node2
	lab_require 30 "node2 serves" lab_service_runs node2
	lab_expect voting node2
}

is_promoted() { lab_in node2 crm_resource --resource data-clone --locate 2>&1 | grep -qE "$1 (Promoted|Master)"; }
