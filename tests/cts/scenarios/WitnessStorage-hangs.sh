# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="The storage of an idle witness hangs: within a minute the nodes know why and keep the vote, and all is well when it goes on"
LAB_DEVICE=qarb
LAB_DISK=witness
LAB_PACEMAKER=no
LAB_FENCING=no

scenario()
{
	scene_witness_idle
	lab_stamp lab fault witness-frozen
	lab_witness_freeze
	scene_witness_storage_failed hangs 'has been hanging'
	lab_witness_thaw
	scene_health ': HEALTHY' node1 node2
	lab_answers witness 0 ': served' "$(lab_program witness qarb-witness)" status
	lab_demand 5 reported "the witness logs that its storage is back" lab_witness_said 'the storage works again'
	lab_expect voting node1 node2
}
