# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="The serving node is cut off from its peer and the witness, its fencing is slow, and its qarbd is restarted in the new ring: it gives up in time"
LAB_BRIDGE=yes
lab_as_set_up
# shellcheck source=tests/cts/lab/bad-fencing.sh
. "$LAB_HOME/bad-fencing.sh"

scene_after_cut() { scene_restart_in_decision; }

scenario() { scene_slow_fencing; }
