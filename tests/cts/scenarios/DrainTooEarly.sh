# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="A copy starts on a node whose clock is behind: health and drain still wait for the primary's next monitor"
LAB_DEVICE=qarb
LAB_BRIDGE=yes
LAB_FENCE_IPMI=$LAB_TOP/tests/cts/outcomes/fence_ipmitool

drain_answers() { lab_answers node1 "$1" "$2" env "PATH=${LAB_QARBCTL%/*}:$PATH" qarb-crm drain node1 "${@:3}"; }
settle() { lab_in node1 crm_resource --wait --timeout=60s; }

# Its score stays, as that of PAF does. The history then has the time of a clock that is an hour behind.
copy_restarts()
{
	lab_in node1 crm_standby --node node2 --update on
	settle
	lab_in node1 crm_standby --node node2 --delete >/dev/null
	settle
	lab_in node1 cibadmin --modify --xpath "//node_state[@uname='node2']//lrm_rsc_op[@id='db_last_0']" \
		--xml-text "<lrm_rsc_op id='db_last_0' last-rc-change='$((EPOCHSECONDS - 3600))'/>"
	settle
}

scenario()
{
	scene_bridges
	lab_configure_live node1 "<resources><clone id='db-clone'>
		<meta_attributes id='db-m'><nvpair id='db-p' name='promotable' value='true'/></meta_attributes>
		<primitive id='db' class='ocf' provider='qarbtest' type='placed'><instance_attributes id='db-i'>
		<nvpair id='db-1' name='starting' value='1000'/><nvpair id='db-2' name='lifetime' value='forever'/>
		</instance_attributes><operations><op id='db-m1' name='monitor' interval='20s' role='Promoted'/>
		<op id='db-m2' name='monitor' interval='21s' role='Unpromoted'/></operations></primitive></clone></resources>
		<constraints><rsc_location id='db-home' rsc='db-clone' role='Promoted' node='node1' score='5000'/></constraints>"
	lab_require 60 "node1 is promoted" lab_in node1 test -e /run/placed.db.promoted
	settle

	copy_restarts
	lab_answers node1 11 'db on node2 cannot take over from node1: it is not confirmed yet' "$LAB_QARBCTL" health --check
	drain_answers 4 'refused: db on node2 cannot take over: it is not confirmed yet' --force
	lab_answers node1 0 ': HEALTHY' "$LAB_QARBCTL" health --wait=60
	drain_answers 0 'promote db on node2' --dry-run

	lab_bridge_stop node1
	copy_restarts
	drain_answers 4 'warning: db on node2 .*qarb-fence-bridge has not seen its start'
	drain_answers 0 'node1 is in standby' --force
}

# Other scenarios judge the vote.
scenario_audit() { :; }
