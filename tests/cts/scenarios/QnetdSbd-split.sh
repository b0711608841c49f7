# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="With an sbd whose times do not cover the pair, a cable is pulled, or a split meets an outage of the qnetd or a killed qarbd. The two nodes never both have quorum, and an isolated node does not wait"
SCENARIO_SECONDS=900
lab_qnetd_pair
lab_sbd_only
LAB_SBD_WAIT=69
# shellcheck source=tests/cts/lab/qnetd-apart.sh
. "$LAB_HOME/qnetd-apart.sh"

scenario()
{
	apart_cable
	apart_away_split
	apart_old_yes
	apart_winner_killed
	scene_fences_first "$other" false
}
