# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="A ping of 6 s with corosync-qdevice's times for regular runs: corosync waits, and the node without clients loses the split"
lab_checked_pair witness "$(lab_ping_of 6)"

scenario_boot() { lab_client_boot; }
scenario() { scene_clientless; }
