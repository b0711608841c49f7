# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="An idle DC is cut off, and starts a service in the broken ring: it gives up quorum as soon as any node that serves"
lab_qnetd_pair
LAB_DC=node1
LAB_SERVICE_NODE=node2
# shellcheck source=tests/cts/lab/bad-fencing.sh
. "$LAB_HOME/bad-fencing.sh"

late_runs() { lab_in node1 test -e /run/late.state; }

scenario()
{
	local since ms
	scene_both_vote
	scene_bridges
	lab_expect steady node2
	lab_in node1 crm_resource --resource fence-node1 --set-parameter pcmk_delay_base --parameter-value 50s >/dev/null
	lab_in node1 cibadmin --create --scope resources --xml-text '<primitive id="late" class="ocf" provider="pacemaker" type="Dummy">
		<instance_attributes id="late-i"><nvpair id="late-state" name="state" value="/run/late.state"/></instance_attributes>
		<meta_attributes id="late-m"><nvpair id="late-role" name="target-role" value="Stopped"/></meta_attributes></primitive>'
	lab_in node1 crm_resource --resource late --ban --node node2 >/dev/null 2>&1
	lab_in node1 crm_attribute --name transition-delay --update 2s
	lab_in node1 crm_resource --wait --timeout 30s
	sleep 3
	lab_in node1 crm_resource --resource late --meta --delete-parameter target-role >/dev/null
	lab_isolate node1
	since=$(lab_now_ns)
	lab_require 6 "node1 has started the service" late_runs
	lab_demand 40 late "node1 gives up quorum" lab_was_announced node1 "$since" " quorate=0 "
	ms=$(lab_announced_ms node1 "$since" " quorate=0 ")
	((ms <= SCENE_GIVES_UP_MS)) || lab_blame late "node1 kept its quorum for $ms ms"
}
