# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="A rule for node health also scores the fence devices: Pacemaker still fences first, so the switch may be away for 8 s"
LAB_DEVICE=qarb
LAB_DISK=witness

scenario()
{
	local n
	scene_both_vote
	for n in node1 node2; do lab_in node1 crm_attribute --node "$n" --name '#health-cloud' --update 0; done
	lab_in node1 cibadmin --create --scope constraints --xml-text '<rsc_location id="healthy" rsc-pattern="!health-.*">
		<rule id="healthy-rule" score-attribute="#health-cloud">
		<expression id="healthy-test" attribute="#uname" operation="defined"/></rule></rsc_location>'
	sleep 3
	scene_switch_reboots
}
