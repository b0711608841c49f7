# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="Where sbd covers a pair, a node twice loses its peer while the qnetd is away for 5 s, and is not reset. A node that boots alone soon has quorum"
SCENARIO_SECONDS=600
lab_qnetd_pair
lab_sbd_only
# shellcheck source=tests/cts/lab/qnetd-apart.sh
. "$LAB_HOME/qnetd-apart.sh"

keeps_running() { ! lab_wait "$2" apart_was_reset "$1" || lab_blame reset "sbd has reset $1"; }

blip()
{
	apart_begin_covered "blip, and $2 dies"
	lab_cut "$1" qnetd
	lab_power_off "$2"
	sleep 5
	lab_heal
	lab_demand 15 waiting "$1 has quorum alone" lab_has_quorum_alone "$1"
	keeps_running "$1" $((LAB_SBD_SECONDS + 5))
}

scenario()
{
	blip node1 node2
	blip node2 node1

	lab_power_off node2
	apart_boot node1
	lab_demand 20 waiting "node1 has quorum after a lone boot" lab_has_quorum_alone node1
}
