# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="The holder of the vote runs the previous release, and its peer this build: they never both have quorum when the holder loses the qnetd, and the rolling upgrade keeps quorum"
SCENARIO_SECONDS=900
lab_qnetd_pair
LAB_EARLIER=$LAB_PREVIOUS_RELEASE
# shellcheck source=tests/cts/lab/qnetd-apart.sh
. "$LAB_HOME/qnetd-apart.sh"

scenario_prepare() { lab_earlier_build; }

scenario_boot()
{
	lab_install node1 earlier
	lab_install node2 earlier
}

scenario()
{
	apart_releases node2 node1
}
