# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="The bridge's copy of the CIB follows a replacement, a large change, and a small change after each"
LAB_DEVICE=qarb
LAB_BRIDGE=yes

is_disabled() { [[ $(lab_in node2 "$LAB_QARBCTL" status) == *stonith-enabled=false* ]]; }

# Replace the whole CIB with one in which fencing is disabled, and that has this XML among its properties.
replace_and_undo()
{
	lab_in node1 cibadmin --query |
		sed -E "s/ admin_epoch=\"/&1/; /name=\"stonith-enabled\"/ { s/\"true\"/\"false\"/; s|\$|$1|; }" |
		lab_in node1 cibadmin --replace --xml-pipe || lab_fail "the CIB is not replaced"
	lab_demand 20 reported "node2 knows that fencing is disabled" is_disabled
	lab_in node1 crm_attribute --name stonith-enabled --update true || lab_fail "fencing is not enabled"
	lab_demand 20 reported "node2 knows that fencing is enabled" eval '! is_disabled'
}

scenario()
{
	local i many=''
	scene_bridges
	lab_expect steady node1 node2
	for ((i = 0; i < 150; i++)); do
		many+="<nvpair id='p$i' name='p$i' value='1'/>"
	done
	replace_and_undo ''
	replace_and_undo "$many"
}
