# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="The serving node is cut off while Pacemaker starts on its peer, and resources are unmanaged by default: the service does not run twice"
SCENARIO_KNOWN_FAULT="cut-in-join twice"
scene_fenced_pair witness

scenario()
{
	scene_pair_is_ready
	lab_in node1 crm_resource --resource service --meta --set-parameter is-managed --parameter-value true
	lab_in node1 crm_attribute --type rsc_defaults --name is-managed --update false
	scene_unfenced_in_join
}
