# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034,SC2153
# shellcheck source=QnetdSplitDiskless-early.sh
. "$LAB_TOP/tests/cts/scenarios/QnetdSplitDiskless-early.sh"
SCENARIO_TEXT="DRBD is promoted nowhere, and another service runs beside the outdated copy: the node with the data wins a split"
SCENARIO_KNOWN_FAULT="pacemaker-knows fenced"

scenario()
{
	scene_both_vote
	imitate_drbd node1 Secondary Outdated Secondary UpToDate
	imitate_drbd node2 Secondary UpToDate Secondary Outdated
	promote_node1
	lab_in node1 crm_resource --resource data-clone --meta --set-parameter target-role --parameter-value Slave
	# The constraint that DRBD's fence-peer handler leaves.
	lab_in node1 cibadmin --create --scope constraints --xml-text '<rsc_location id="drbd-fence-by-handler-r0-data-clone"
		rsc="data-clone"><rule id="outdated" role="Master" score="-INFINITY">
		<expression id="not-node2" attribute="#uname" operation="ne" value="node2"/></rule></rsc_location>'
	lab_in node1 crm_resource --wait --timeout=60s
	set_score node2 10000
	if is_promoted node1 || is_promoted node2; then
		lab_fail "DRBD is still promoted"
	fi
	node2_wins_split
}
