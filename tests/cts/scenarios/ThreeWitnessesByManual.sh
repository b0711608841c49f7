# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2034
SCENARIO_TEXT="Three witnesses with three keys are set up by the commands of doc/man/qarb-witness.8: the nodes use all three, and survive the loss of one together with a node"
LAB_DEVICE=absent
LAB_ARBITERS=witness,witness,witness
LAB_START_NODES=none
LAB_PACEMAKER=no
LAB_FENCING=no
declare -A HOST=([witness]=a.example.org [witness2]=b.example.org [witness3]=c.example.org)

lab_arbiter_conf() { lab_manual doc/man/qarb-witness.8 "in the section qarb of corosync.conf"; }

# type_all MACHINE COMMENT
type_all()
{
	local commands
	commands=$(lab_manual doc/man/qarb-witness.8 "$2")
	[[ -n $commands ]] || lab_fail "doc/man/qarb-witness.8 has no commands under '$2'"
	lab_answers "$1" 0 '' env "PATH=/run/lab/user:$PATH" sh -e -c "$commands"
}

scenario()
{
	local n w
	# No sshd runs here. This scp reads from a copy of each witness's keys.
	mkdir "$LAB_DIR/user"
	ln -s "$LAB_QARBCTL" "$LAB_WITNESS" "$LAB_DIR/user"
	printf '#!/bin/sh\ncp -p "/run/lab/ssh/$1" "$2"\n' >"$LAB_DIR/user/scp"
	chmod +x "$LAB_DIR/user/scp"
	for w in $(lab_witness_names); do
		lab_power_on "$w"
		lab_witness_start "$w"
		lab_witness_name "${HOST[$w]}" "$(lab_addr "$w")"
		type_all "$w" "on each witness"
		mkdir -p "$LAB_DIR/ssh/root@${HOST[$w]}:"
		lab_in "$w" tar -C / -c "${LAB_WITNESS_STATE#/}/tls" | tar -C "$LAB_DIR/ssh/root@${HOST[$w]}:" -x
	done
	LAB_DEVICE=qarb
	for n in node1 node2; do
		lab_corosync_conf | sed 's/cluster_name: lab/cluster_name: web/' |
			lab_in "$n" sh -c 'cat >/etc/corosync/corosync.conf'
		type_all "$n" "on each node, for three witnesses"
	done
	lab_answers node1 0 '^3$' sh -c 'sort -u /etc/qarb/tls/* | wc -l'
	type_all node1 "on one node, for three witnesses"

	lab_start_together node1 node2
	scene_vote_returns node1 node2
	for n in node1 node2; do
		lab_demand 5 voted "$n uses three witnesses" lab_status_says "$n" ": in use.*: in use.*: in use"
	done
	lab_expect steady node2
	scene_arbiters_lost
	lab_power_off node1
	lab_wait 20 scene_alone_with_vote node2 || :
	lab_expect voting node2
}
