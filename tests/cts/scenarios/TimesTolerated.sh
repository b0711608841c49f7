# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034,SC2153
# shellcheck source=../lab/tolerate.sh
. "$LAB_TOP/tests/cts/lab/tolerate.sh"
SCENARIO_TEXT="With the times of qarbctl timing --tolerate=3, no cut and no pause of 2.95 s splits the ring"
SCENARIO_SECONDS=1200
lab_qnetd_pair
LAB_PACEMAKER=no
LAB_BRIDGE=no
LAB_TOLERATE=3

scenario()
{
	scene_all_vote
	# shellcheck disable=SC2046
	lab_expect steady $(lab_node_names)
	tolerate_spoil_link
	tolerate_silences
	((LAB_SPLIT_CUTS + LAB_SPLIT_PAUSES == 0)) ||
		lab_blame tolerated "of $LAB_SILENCES each, $LAB_SPLIT_CUTS cuts and $LAB_SPLIT_PAUSES pauses have split the ring"
}
