# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="With an sbd whose times do not cover the pair, a lone holder loses the qnetd: for 25 s, for good, and while the qnetd restarts. The two nodes never both have quorum"
SCENARIO_SECONDS=900
lab_qnetd_pair
lab_sbd_only
LAB_SBD_WAIT=69
# shellcheck source=tests/cts/lab/qnetd-apart.sh
. "$LAB_HOME/qnetd-apart.sh"

scenario()
{
	apart_outage
	apart_winner_cut
	apart_amnesia
	scene_fences_first "$other" false
}
