# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="The serving node is cut off from its peer and the qnetd, and its fencing wrongly succeeds: it gives up 4 s after its new ring, which ends the overlap"
lab_qnetd_pair
# shellcheck source=tests/cts/lab/bad-fencing.sh
. "$LAB_HOME/bad-fencing.sh"

scenario_audit() { scene_audit_except 'service|twice'; }

scenario() { scene_wrong_plug; }
