# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="A round by hand: a node that the split leaves without the vote has a member that is dead on the disk, and evicts nobody"
SCENARIO_SECONDS=400
LAB_DEVICE=qarb
LAB_BRIDGE=yes
LAB_NODES=3
LAB_DISK=faulty
LAB_REBOOTS=yes
LAB_AUTOSTART=yes
LAB_BOOT_SECONDS=10
LAB_EVICT_AFTER=9000

# node1 wins the split, because node3 cannot cast. Its Pacemaker fences the others, or at first only the one
# that was DC.
#
# node1 has nothing to order: when the split becomes known, no node has been silent for evict_after yet. The
# fencing devices hang, so node2 has time to order an eviction of node3. It must not do so without the vote.
rounds_plan()
{
	ROUND_TARGET=node3 ROUND_EVICTOR=node1 ROUND_FENCED='' ROUND_MAY="node2 node3" ROUND_STEADY=node1
	ROUND_STEPS=$(
		cat <<-END
			0 bmc-stop node2
			0 bmc-stop node3
			0 split 1 2,3
			2000 disk-fail node3
			20000 bmc-go node2
			20000 bmc-go node3
		END
	)
}

scenario()
{
	rounds_all
	# What the audit of a round judges by: without these lines it would have nothing to find.
	rounds_recorded node1 wants 'node[23]'
}

scenario_audit() { rounds_audit; }
