# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash
#
# Faults in nodes, and functions that look at nodes. Each fault is recorded as an event. The audits use only
# these events to compute when they must ignore something.

# The pids, as the node sees them, of its processes with exactly this name (comm; 15 characters).
lab_pids_of()
{
	local name=$2
	# shellcheck disable=SC2016
	lab_in "$1" sh -c '
		for d in /proc/[0-9]*; do
			read -r c <$d/comm && [ "$c" = "$1" ] && echo ${d#/proc/}
		done 2>/dev/null' sh "${name:0:15}" || :
}

lab_not_running() { [[ -z $(lab_pids_of "$1" "$2") ]]; }
lab_running() { [[ -n $(lab_pids_of "$1" "$2") ]]; }

# Signal all processes of a name in a node. It is no error if there is none: lab_signal NODE SIGNAL NAME
lab_signal()
{
	local pids
	pids=$(lab_pids_of "$1" "$3")
	[[ $3 != corosync || -z $pids ]] || lab_stamp "$1" corosync-signal "$2"
	# Its children may end with it, before they get the signal.
	# shellcheck disable=SC2086,SC2016
	[[ -z $pids ]] || lab_in "$1" sh -c '
		signal=$1
		shift
		for p; do
			kill "-$signal" "$p" 2>/dev/null || [ ! -e "/proc/$p" ] || exit 1
		done' sh "$2" ${pids//$'\n'/ }
}

# The same as a fault: at least one such process must exist. The supervisor would replace a stopped process of qarbd,
# so it is stopped and continued with that process.
lab_fault_signal()
{
	lab_running "$1" "$3" || lab_fail "no process $3 on $1"
	[[ $2 != STOP || $3 != qarbd-* ]] || lab_signal "$1" STOP qarbd
	lab_stamp "$1" fault signal "$2" "$3"
	lab_signal "$1" "$2" "$3"
	[[ $2 != CONT || $3 != qarbd-* ]] || lab_signal "$1" CONT qarbd
}

# Stop every process of a node except its init, like a hypervisor, and continue them.
lab_freeze()
{
	lab_stamp "$1" fault freeze
	lab_in "$1" sh -c 'kill -STOP -1'
}

lab_thaw()
{
	lab_stamp "$1" fault thaw
	lab_in "$1" sh -c 'kill -CONT -1'
}

# The last line of a kind (I, N, Q) that a node's sampler wrote.
lab_last_line()
{
	tail -c 20000 "$LAB_DIR/samples/$1" 2>/dev/null | grep "^$2 " | tail -n 1
}

lab_field()
{
	local line=$1
	[[ $line == *" $2="* ]] || return 1
	line=${line#*" $2="}
	echo "${line%% *}"
}

# The flags of the newest sample. Fails if the sample is older than half a second.
lab_flags()
{
	local line t now
	now=$(lab_now_ns)
	line=$(lab_last_line "$1" I)
	[[ -n $line ]] || return 1
	read -r _ t _ <<<"$line"
	((now - t < 500000000)) || return 1
	lab_field "$line" flags
}

# votequorum's bits
lab_has_flag()
{
	local flags
	flags=$(lab_flags "$1") && ((flags & $2))
}

lab_lacks_flag()
{
	local flags
	flags=$(lab_flags "$1") && ! ((flags & $2))
}

lab_is_quorate() { lab_has_flag "$1" 2; }
lab_not_quorate() { lab_lacks_flag "$1" 2; }
lab_votes() { lab_has_flag "$1" 256; }
lab_votes_not() { lab_lacks_flag "$1" 256; }

lab_members_are()
{
	[[ $(lab_field "$(lab_last_line "$1" I)" members) == "$2" ]]
}

lab_settled()
{
	local n
	n=$(lab_start_nodes)
	lab_service_runs "$LAB_SERVICE_NODE" || return 1
	[[ $LAB_FENCING == no ]] || lab_fencing_ready || return 1
	lab_peers_online "${n%%$'\n'*}"
}

lab_crm() { lab_in "$1" crm_mon -1 --output-as=xml 2>/dev/null; }

# All nodes online as seen from one: no pending or unclean one.
lab_peers_online()
{
	[[ $(lab_crm "$1" | grep -c '<node name="[^"]*" id="[^"]*" online="true" standby="false" standby_onfail="false" maintenance="false" pending="false" unclean="false"') -eq $LAB_NODES ]]
}

lab_fencing_ready()
{
	local n crm
	crm=$(lab_crm node1)
	[[ $LAB_AGENT == ipmi ]] || lab_resource_started poison "$crm" || return 1
	[[ $LAB_AGENT != qarb ]] || return 0
	for n in $(lab_node_names); do
		lab_resource_started "fence-$n" "$crm" || return 1
	done
}

lab_resource_started()
{
	grep -q "<resource id=\"$1\".* role=\"Started\" active=\"true\"" <<<"$2"
}

lab_dc_is()
{
	lab_crm "$2" | grep -q "<current_dc present=\"true\".* name=\"$1\""
}

# According to the timestamps of the service.
lab_service_runs()
{
	local last
	lab_has_power "$1" || return 1
	last=$(grep -E "^[0-9]+ $1 (service (start|stop)|power)" "$LAB_DIR/events" | tail -n 1)
	[[ $last == *" service start"* ]]
}

lab_status()
{
	lab_in "$1" "$(lab_program "$1" qarbctl)" status --quick --output-as=json
}

# The node was fenced this many times since the scenario, or its newest round, began. labaudit counts in the
# same way.
lab_fenced_times()
{
	awk -v n="$1" '
		$2 == "lab" && ($3 == "begin" || $3 == "round" && $5 == "begin") { c = 0 }
		$2 == n && $3 == "bmc" {
			off = $4 == "power" && $5 == 0
			if (off || $4 == "reset" || !was_off)
				c++
			was_off = off
		}
		END { print c + 0 }' "$LAB_DIR/events"
}

lab_was_fenced() { (($(lab_fenced_times "$1") > 0)); }

# What the audits must expect: lab_expect KIND WORD...
#	steady NODE...     from here on its quorate flag never goes 1-0-1, and is 1 at the end
#	novote NODE...     from here on it never has the device's vote
#	casting NODE...    from here on it always has the device's vote
#	voted NODE...      has the device's vote at least once from half a second before on
#	voting NODE...     has the device's vote at the end
#	(unsteady, mayvote and maycease end steady, novote and casting)
#	service OP:NODE... the starts and stops, in this order (all expectations of a scenario together;
#			one that ends with ? may be left out)
#	fenced NODE...     is fenced, once
#	fencedagain NODE...  is fenced a second time, after its corosync has started again
#	maystop NODE...    its corosync may exit cleanly although the scenario does not stop it
lab_expect() { lab_stamp lab expect "$@"; }

# The number of the node that leads on the (first) disk, according to a node's qarbd.
lab_disk_leader()
{
	local id
	id=$(lab_status "$1" | jq -r 'first(.. | objects | .leader? // empty) |
		if type == "object" then .node_id // .node // empty else . end')
	[[ -z $id ]] || echo $((id - LAB_ID_BASE))
}

lab_disk_leader_is() { [[ $(lab_disk_leader "$1") == "$2" ]]; }
