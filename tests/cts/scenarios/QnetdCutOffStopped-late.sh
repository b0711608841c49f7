# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="The serving node is cut off from its peer and the qnetd, its fencing is slow, and its qarbd is stopped in the new ring: it gives up in time"
lab_qnetd_pair
# shellcheck source=tests/cts/lab/bad-fencing.sh
. "$LAB_HOME/bad-fencing.sh"

scene_after_cut() { scene_stop_in_decision; }

scenario() { scene_slow_fencing; }
