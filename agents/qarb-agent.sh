#!/bin/sh
# SPDX-License-Identifier: GPL-2.0-or-later
#
# Functions that the ocf:qarb agents share. The agents need only Pacemaker's own
# tools, so they can print their metadata on every node.
# Pacemaker logs what an agent writes to standard error.
# shellcheck disable=SC2034

OCF_SUCCESS=0
OCF_ERR_GENERIC=1
OCF_ERR_ARGS=2
OCF_ERR_UNIMPLEMENTED=3
OCF_ERR_PERM=4
OCF_ERR_INSTALLED=5
OCF_ERR_CONFIGURED=6
OCF_NOT_RUNNING=7

# Exit codes of qarbctl.
QARBCTL_FAILED=1
QARBCTL_NOT_RUNNING=3
QARBCTL_NOT_PERMITTED=5

: "${QARB_SBINDIR:=@sbindir@}"
: "${QARB_COROSYNC_CONF:=/etc/corosync/corosync.conf}"
: "${HA_RSCTMP:=/run/resource-agents}"
: "${OCF_RESOURCE_INSTANCE:=default}"
: "${OCF_RESKEY_qarbctl:=$QARB_SBINDIR/qarbctl}"
: "${OCF_RESKEY_CRM_meta_interval:=0}"

# crm_resource --force-start passes on the variables of its shell, and these would hide the live CIB.
unset CIB_shadow CIB_file CIB_port CIB_user

agent_name=${0##*/}
agent_state=$HA_RSCTMP/qarb-$agent_name-$OCF_RESOURCE_INSTANCE

agent_log() { printf '%s\n' "$*" >&2; }

# agent_fail CODE TEXT...: exits, with a reason that crm_mon shows.
agent_fail()
{
	agent_code=$1
	shift
	printf 'ocf-exit-reason:%s\n' "$*" >&2
	exit "$agent_code"
}

# agent_is_number TEXT MIN MAX. A number that begins with 0 is refused: the shell would read it as octal.
agent_is_number()
{
	case $1 in
	'' | *[!0-9]* | 0?* | ????????????*) return 1 ;;
	esac
	[ "$1" -ge "$2" ] && [ "$1" -le "$3" ]
}

# Runs qarbctl with a time limit, so that a hung daemon does not make the action time out.
agent_qarbctl() { timeout -k 1 "${agent_timeout:-8}" "$OCF_RESKEY_qarbctl" "$@"; }

# Can qarbd run here? It cannot on a remote node or in a bundle.
agent_has_qarb() { [ -x "$OCF_RESKEY_qarbctl" ] && [ -r "$QARB_COROSYNC_CONF" ]; }

# Hundredths of a second since the machine started. Setting the clock does not change it.
agent_uptime()
{
	read -r agent_up _ </proc/uptime
	echo "${agent_up%.*}${agent_up#*.}"
}

# Writes a new file and renames it, so a reader finds either the old or the new content.
agent_put_state()
{
	[ -d "$HA_RSCTMP" ] || mkdir -p "$HA_RSCTMP" || return 1
	printf '%s\n' "$*" >"$agent_state.new.$$" && mv -f "$agent_state.new.$$" "$agent_state" &&
		return
	rm -f "$agent_state.new.$$"
	return 1
}

# Was the agent started and not stopped? In a read-only directory a stop cannot remove the file, so a probe
# does not trust it there.
agent_runs()
{
	[ -e "$agent_state" ] && { [ "$OCF_RESKEY_CRM_meta_interval" -gt 0 ] || [ -w "$agent_state" ]; }
}

# agent_main ACTION: calls the functions agent_meta_data, agent_validate, agent_start, agent_stop,
# agent_monitor and agent_reload of the agent. The last one is optional.
agent_main()
{
	case ${1-} in
	meta-data)
		agent_meta_data
		exit "$OCF_SUCCESS"
		;;
	usage | help | --help | -h)
		agent_usage
		exit "$OCF_SUCCESS"
		;;
	validate-all)
		agent_validate
		# Programs and files are checked only on request.
		if [ "${OCF_CHECK_LEVEL:-0}" -ge 10 ]; then
			agent_check
		fi
		;;
	start | stop | monitor)
		# An agent with a wrong parameter can still be stopped.
		[ "$1" = stop ] || agent_validate
		"agent_$1"
		exit $?
		;;
	reload-agent)
		command -v agent_reload >/dev/null || exit "$OCF_ERR_UNIMPLEMENTED"
		agent_validate
		agent_reload
		exit $?
		;;
	'')
		agent_usage >&2
		exit "$OCF_ERR_ARGS"
		;;
	*) exit "$OCF_ERR_UNIMPLEMENTED" ;;
	esac
}

agent_usage() { echo "usage: $0 start|stop|monitor|validate-all|meta-data"; }
