# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034,SC2153
SCENARIO_TEXT="The cluster is idle for 35 s: the witness writes to its storage, which keeps a disk awake, but only a few blocks"
LAB_DEVICE=qarb
LAB_DISK=witness
LAB_PACEMAKER=no
LAB_FENCING=no

# The sync also counts what was written without a flush.
sectors_written()
{
	local dev
	dev=$(<"$LAB_DIR/disk/witness.dev")
	lab_in witness sync -f "$LAB_WITNESS_STATE"
	awk '{ print $7 }' "/sys/block/${dev##*/}/stat"
}

scenario()
{
	local before written
	scene_both_vote
	lab_expect steady node1 node2
	lab_expect casting node1 node2
	sleep 12
	before=$(sectors_written)
	((before > 0)) || lab_fail "the kernel does not count the writes to a loop device"
	sleep 35
	written=$(($(sectors_written) - before))
	((written > 0 && written <= 256)) || lab_blame idle "the witness wrote $written sectors in 35 s"
	lab_expect voting node1 node2
}
