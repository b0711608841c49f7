# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034,SC2153
# shellcheck source=TimesTolerated.sh
. "$LAB_TOP/tests/cts/scenarios/TimesTolerated.sh"
SCENARIO_TEXT="With the times of qarbctl timing --tolerate=1.5, a link that loses a fifth of its packets for 90 s does not split the ring"
LAB_TOLERATE=1.5
LAB_LOSS=20

scenario()
{
	scene_all_vote
	lab_expect steady node1 node2
	tolerate_spoil_link
	sleep 90
	lab_heal
	(($(tolerate_splits) == 0)) || lab_blame tolerated "the ring was split"
	sleep 3
}
