# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034,SC2153
SCENARIO_TEXT="600 silent and slow clients connect to a witness with 32 MiB of memory: all are soon closed, a new client is served, and the nodes keep the vote"
LAB_DEVICE=qarb
LAB_DISK=witness
lab_short_lease
LAB_PACEMAKER=no
LAB_FENCING=no
LAB_WITNESS_MEMORY_MB=32

# Every second client sends a handshake, at one byte a second. All keep their end open.
# shellcheck disable=SC2016
CLIENTS='
	trap "" PIPE
	for ((i = 0; i < 600; i++)); do
		exec {fd}<>"/dev/tcp/$1/10809" || exit
		((i % 2 == 0)) || slow+=("$fd")
	done
	echo connected
	for byte in "\0" "\0" "\0" "\3" I H A V E O P T "\0" "\0" "\0" "\5" "\0" "\0" "\0"; do
		for fd in "${slow[@]}"; do
			printf %b "$byte" >&"$fd"
		done 2>/dev/null
		sleep 1
	done'

at_most_connections() { (($(lab_in witness ss -Htn state established 'sport = :10809' | wc -l) <= $1)); }

scenario()
{
	local before
	scene_both_vote
	lab_expect steady node1 node2
	lab_expect casting node1 node2
	before=$(lab_in witness ss -Htn state established 'sport = :10809' | wc -l)
	lab_bg node2 clients.out bash -c "$CLIENTS" bash "$LAB_WITNESS_HOSTS"
	lab_require 20 "the clients have connected" grep -qs connected "$LAB_DIR/node2/clients.out"
	lab_demand 2 reported "most clients are closed at once" at_most_connections 64
	lab_answers node1 0 lab timeout 3 "$LAB_QARBCTL" disk list "$LAB_DISK_NODE/lab"
	lab_demand 12 reported "the other clients are closed" at_most_connections "$before"
	lab_answers witness 0 'turned away.*no handshake within 10 s.*turned away.*too many connections' \
		"$(lab_program witness qarb-witness)" status
	! lab_witness_said 'out of memory|cannot start a thread' || lab_blame reported "the witness ran out of memory"
	lab_expect voting node1 node2
}
