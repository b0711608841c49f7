# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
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
