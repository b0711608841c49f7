# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="A qnetd whose certificate is too old or too new gives the vote, and health warns. With a second fault it is refused"
lab_qnetd_pair
LAB_NET_TLS=on LAB_PACEMAKER=no LAB_FENCING=no LAB_BRIDGE=no

scenario()
{
	local months
	scene_both_vote
	lab_expect steady node1 node2
	for months in -24 24; do
		lab_qnetd_recertify other -w $months -v 1
		scene_health 'a certificate keeps .* not for the name' node1 node2
		lab_qnetd_recertify 'Qnetd Server' -w $months -v 1
		scene_health 'AT RISK.*problem: the certificate of the qnetd has expired.* node1 yes yes ok node2 yes yes ok' node1
	done
	lab_qnetd_recertify 'Qnetd Server' -w -24 -v 1 -x
	scene_health 'a certificate keeps .* not from the authority' node1
	lab_qnetd_recertify 'Qnetd Server'
	scene_health ': HEALTHY' node1 node2
}
