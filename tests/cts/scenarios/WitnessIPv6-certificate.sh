# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="The witness has only an IPv6 address, and a certificate for its DNS name: both nodes vote, and another name for the same address is refused"
LAB_DEVICE=qarb
LAB_DISK=witness
LAB_WITNESS_IP=6
LAB_WITNESS_HOSTS=arbiter.example.org
LAB_WITNESS_KEYS=certificates
LAB_PACEMAKER=no
LAB_FENCING=no
LAB_OTHER_NAME=other.example.org

scenario_boot() { lab_witness_name "arbiter.example.org other.example.org" "$(lab_addr6 witness)"; }

scenario()
{
	scene_both_vote
	lab_expect steady node1 node2
	lab_expect casting node1 node2
	lab_answers node1 1 "certificate.*name" "$LAB_QARBCTL" disk list "witness:$LAB_OTHER_NAME"
	sleep 1
	lab_expect voting node1 node2
}
