# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034,SC2153
#
# Shared by the scenarios of heuristics: a router, which is a third machine, and nodes that ping it.

FITNESS_ROUTER="heuristics {
    gateway {
        program: $LAB_BUILD/release/qarb-check gateway 10.77.0.99
        interval_ms: 1000
        timeout_ms: 900
        tko: 2
    }
}"
# interval_ms + timeout_ms: nodes may notice the same failure this far apart.
FITNESS_SPREAD_MS=1900
# This machine runs nothing here, and stands for the clients.
FITNESS_CLIENT=bucket

# LAB_HANGING checks. All except two wait forever, one floods its output, and one leaves processes behind.
lab_hanging_checks()
{
	local i
	((LAB_HANGING > 2)) || return 0
	echo "            heuristics {"
	for ((i = 3; i <= LAB_HANGING; i++)); do
		printf '                hangs%d {\n                    program: /bin/sleep 600\n' "$i"
		printf '                    interval_ms: 500\n                }\n'
	done
	cat <<-'END'
		                floods {
		                    program: cat /dev/zero
		                    interval_ms: 5000
		                    timeout_ms: 100
		                }
		                forks {
		                    program: (setsid sleep 600 &); (sleep 600 &); sleep 600
		                    shell: yes
		                    interval_ms: 500
		                }
		            }
	END
}

# Is a node fit, according to its own daemon? lab_is_fit NODE
lab_is_fit() { lab_status "$1" | jq -e '.heuristics | .known and .fit' >/dev/null; }
lab_is_unfit() { lab_status "$1" | jq -e '.heuristics | .known and (.fit | not)' >/dev/null; }

# Other nodes are not fit, as OBSERVER reads on the disk: lab_shown_unfit OBSERVER NODE...
lab_shown_unfit()
{
	local observer=$1 n
	shift
	for n in "$@"; do
		lab_status "$observer" | jq -e --argjson id "$(lab_id_of "$n")" \
			'.arbiters[0].nodes[] | select(.node_id == $id).fit | not' >/dev/null || return 1
	done
}

scene_router_up()
{
	local n
	lab_power_on qnetd
	for n in $(lab_node_names); do
		lab_require 20 "$n is fit" lab_is_fit "$n"
	done
}

# From the last cut of a cable to the service's start on a node, in ms: scene_served_after NODE
scene_served_after()
{
	awk -v node="$1" '
		$2 == "lab" && $3 == "fault" && $4 == "cut" { cut = $1 }
		cut && $2 == node && $3 == "service" && $4 == "start" { printf "%d\n", ($1 - cut) / 1000000; exit }
	' "$LAB_DIR/events"
}

# A pair without Pacemaker whose check is a command. node1 wins a tie. Call this where a scenario sets its variables:
# lab_checked_pair witness|qnetd [COMMAND [TIMEOUT]]. The times are the defaults of corosync-qdevice.
lab_checked_pair()
{
	LAB_PACEMAKER=no LAB_FENCING=no
	if [[ $1 == qnetd ]]; then
		lab_qnetd_pair
		LAB_BRIDGE=no
		[[ -z ${2:-} ]] || printf -v LAB_DEVICE_LINES '%s\n' 'heuristics {' 'mode: on' "timeout: ${3:-5000}" \
			"exec_ping: ${2/CLIENT/10.77.0.95}" '}'
	else
		LAB_DEVICE=qarb LAB_DISK=witness
		[[ -z ${2:-} ]] || printf -v LAB_QARB '%s\n' 'heuristics {' 'ping {' "program: ${2/CLIENT/10.77.0.95}" \
			'interval_ms: 30000' "timeout_ms: ${3:-5000}" 'tko: 1' '}' '}'
	fi
}

# A command for lab_checked_pair that takes so many seconds: lab_ping_of SECONDS
lab_ping_of() { echo "/bin/ping -n -q -W 1 -c $(($1 + 1)) CLIENT"; }

# For scenario_boot.
lab_client_boot()
{
	[[ -x /bin/ping ]] || lab_skip "needs ping"
	lab_power_on "$FITNESS_CLIENT"
}

# Has corosync announced a ring of this node alone, with quorum (1) or without (0)? lab_alone_with NODE 0|1
lab_alone_with() { [[ "$(grep ^Q "$LAB_DIR/samples/$1" | tail -n 1) " == *" quorate=$2 "*" members=$(lab_id_of "$1") "* ]]; }

lab_cut_from_clients() { lab_split 1 "2,$(lab_id_of "$FITNESS_CLIENT")"; }

# node1 loses its peer and its clients, but not the arbiter. COMMAND runs after that: scene_clientless [COMMAND...]
scene_clientless()
{
	scene_both_vote
	lab_require 40 "node1 is fit" lab_is_fit node1
	lab_expect steady node2
	lab_cut_from_clients
	"$@"
	lab_demand 40 voting "node2, which has the clients, wins" lab_alone_with node2 1
	lab_demand 10 novote "node1 loses" lab_alone_with node1 0
	lab_expect voting node2
}
