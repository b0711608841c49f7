# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="A round whose target's fencing device hangs for 44 s: who asked, once, is on record, and the target is fenced once"
SCENARIO_SECONDS=400
LAB_DEVICE=qarb
LAB_BRIDGE=yes
LAB_DISK=faulty
LAB_REBOOTS=yes
LAB_AUTOSTART=yes
LAB_BOOT_SECONDS=10
LAB_EVICT_AFTER=9000

# The hang outlasts the bridge's wait for the status of the device.
rounds_plan()
{
	ROUND_TARGET=node2 ROUND_EVICTOR=node1 ROUND_FENCED=node2 ROUND_MAY='' ROUND_STEADY=node1
	ROUND_STEPS=$'0 disk-fail node2\n0 bmc-stop node2\n44000 bmc-go node2'
}

scenario()
{
	rounds_all
	# What the audit of a round judges by: without these lines it would have nothing to find.
	rounds_recorded node1 orders node2
	rounds_recorded node1 asks node2
}

scenario_audit() { rounds_audit; }
