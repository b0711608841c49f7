# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=sh
#
# Shared by the tests of the resource agents: mocks of qarbctl and of Pacemaker's tools, and assertions.

# shellcheck source=tests/golden/crm/lib.sh
. "$(dirname "$0")/lib.sh"
agents=$here/../../../agents
mkdir "$tmp/bin" "$tmp/state"
: >"$tmp/calls"
: >"$tmp/corosync.conf"
echo 0 >"$tmp/code"
echo false >"$tmp/maintenance"
: >"$tmp/until-reboot"

# The mocks record their arguments, and take their answers from files.
cat >"$tmp/bin/qarbctl" <<-END
	#!/bin/sh
	echo "\$*" >>"$tmp/calls"
	[ "\$*" != "status --quick --output-as=env" ] || cat "$tmp/status"
	exit "\$(cat "$tmp/code")"
END
cat >"$tmp/bin/attrd_updater" <<-END
	#!/bin/sh
	[ ! -e "$tmp/hangs" ] || sleep 25
	[ ! -e "$tmp/gone" ] || exit 1
	echo "attribute \$*" >>"$tmp/calls"
	case \$* in *qarb-vote*) [ ! -e "$tmp/fails" ] ;; esac
END
cat >"$tmp/bin/crm_attribute" <<-END
	#!/bin/sh
	[ ! -e "$tmp/slow" ] || sleep 2
	case \$* in
	*maintenance-mode*) cat "$tmp/maintenance" ;;
	*"--lifetime reboot --name maintenance"*) cat "$tmp/until-reboot" ;;
	esac
END
# A file system that is full.
cat >"$tmp/bin/mv" <<-END
	#!/bin/sh
	[ ! -e "$tmp/no-mv" ] || exit 1
	exec $(command -v mv) "\$@"
END
cp "$tmp/bin/crm_attribute" "$tmp/bin/crm_resource"
cp "$tmp/bin/crm_attribute" "$tmp/bin/crm_node"
chmod +x "$tmp/bin"/*

# What is to run an agent, if anything.
around=
library=$agents/qarb-agent.sh

# From now on the agents see a mock uptime, which only `pass` advances.
mock_uptime() {
	library=$tmp/library.sh
	printf '. "%s"\nagent_uptime() { cat "%s"; }\n' "$agents/qarb-agent.sh" "$tmp/uptime" >"$library"
	sed 's/ .*//; s/\.//' /proc/uptime >"$tmp/uptime"
}
real_uptime() { library=$agents/qarb-agent.sh; }

# pass MILLISECONDS
pass() {
	read -r uptime <"$tmp/uptime"
	echo $((uptime + $1 / 10)) >"$tmp/uptime"
}

# agent NAME ACTION [VARIABLE=VALUE...]
agent() {
	name=$1 action=$2
	shift 2
	$around env PATH="$tmp/bin:$PATH" QARB_AGENT_LIB="$library" HA_RSCTMP="$tmp/state" \
		QARB_COROSYNC_CONF="$tmp/corosync.conf" OCF_RESOURCE_INSTANCE="try-$name" \
		OCF_RESKEY_qarbctl="$tmp/bin/qarbctl" "$@" "$agents/$name" "$action" 2>"$tmp/errors"
}

# answers NAME CODE AGENT ACTION [VARIABLE=VALUE...]: one test.
answers() {
	name=$1 want=$2
	shift 2
	agent "$@" >"$tmp/out"
	got=$?
	assert "$name: code $got, wanted $want" [ $got = "$want" ]
}

assert() {
	text=$1
	shift
	"$@"
	tap_result $? "$text" "$tmp/errors"
}

# called NAME LINE: checks the last call of a mock, and clears the list of calls.
called() {
	last=$(grep -v '^status' "$tmp/calls" | tail -n 1)
	assert "$1: reported '$last', wanted '$2'" [ "$last" = "$2" ]
	: >"$tmp/calls"
}

says() { assert "$1: says '$2'" grep -qF -- "$2" "$tmp/errors"; }

# status VOTE ARBITER...: as qarbctl prints it; an arbiter is PHASE:SHARED:AGE:LEADER[:LEASE].
status() {
	printf 'qarb_%s\n' "command='status'" "warning=''" "cluster='a; exit'" "vote=$1" others_reach_arbiters=true
	shift
	i=0
	for a in "$@"; do
		IFS=: read -r phase shared age leader lease <<-END
			$a
		END
		printf "qarb_arbiters_${i}_%s\n" "phase='$phase'" "shared=$shared" "beat_age_ms=${age#null}" \
			"hold_in_use_ms=${lease:-450}" "leader=${leader#null}" nodes_0_node_id=1 "nodes_0_name='node1'" \
			nodes_0_score=9 nodes_1_node_id=2 "nodes_1_name='node2'" nodes_count=2
		i=$((i + 1))
	done
	printf 'qarb_%s\n' "arbiters_count=$i" heuristics_score=0 heuristics_outdone=false timings_hold_ms=450
}

# look NAME COLOUR VOTE ARBITERS LEADER [VARIABLE=VALUE]: what one look reports.
look() {
	looked=$1 expected="#health-qarb=$2 qarb-vote=$3 qarb-arbiters=$4 qarb-leader=$5 qarb-score=${score:-0} "
	shift 5
	: >"$tmp/calls"
	answers "$looked" 0 health monitor "$@"
	seen=$(sed -n 's/^attribute --name \([^ ]*\) --update \([^ ]*\) --delay 0$/\1=\2/p' "$tmp/calls" | tr '\n' ' ')
	assert "$looked: reported $seen" [ "$seen" = "$expected" ]
	: >"$tmp/calls"
}

# colour COLOUR VOTE ARBITERS LEADER: what is reported of the status when a second look confirms it.
colour() {
	answers "a first look at $*" 0 health monitor OCF_RESKEY_dampening=0
	look "a second look at $*" "$@" OCF_RESKEY_dampening=0
}
