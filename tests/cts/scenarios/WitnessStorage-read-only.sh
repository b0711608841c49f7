# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="The filesystem of an idle witness turns read-only: within a minute the nodes know why and keep the vote"
LAB_DEVICE=qarb
LAB_DISK=witness
LAB_PACEMAKER=no
LAB_FENCING=no

scenario()
{
	scene_witness_idle
	lab_stamp lab fault witness-read-only
	# This is what ext4 does after an error of its device. Kernels differ in the error that writes then get.
	lab_in witness mount -o remount,abort "$LAB_WITNESS_STATE"
	scene_witness_storage_failed '(is read-only|fails to write)' 'the last write to the storage failed'
	lab_expect voting node1 node2
}
