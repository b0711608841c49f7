# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="Three witnesses lose their power and the heartbeats that node2 has missed: node2 takes the vote only after the lease of node1 has ended"
LAB_DEVICE=qarb
LAB_ARBITERS=witness,witness,witness
LAB_QARB=outage_ms:0
LAB_PACEMAKER=no
LAB_FENCING=no
# The hold outlasts the boot of a witness.
LAB_TOKEN=5000
LAB_DEAD_MS=3750
LAB_TIMEOUT=1875
LAB_SYNC_TIMEOUT=3750

scenario() { scene_witnesses_forget_heartbeats; }
