# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="With a qnetd, each process that the vote needs hangs on the last node: it is replaced, and the node keeps quorum"
lab_qnetd_pair

scenario()
{
	scene_sole
	sleep 3
	scene_sole_hangs
}
