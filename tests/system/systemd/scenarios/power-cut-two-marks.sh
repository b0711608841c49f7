# SPDX-License-Identifier: GPL-2.0-or-later
#
# A primary that was replaced during an outage of the witness waits for its successor after a power cut, even if it has won a split.
# Needs: own-cluster

. "${here:?}/lab/powercut.sh"

set_role() { on "$1" crm_resource --resource pg-clone --meta --set-parameter target-role --parameter-value "$2"; }
has_saved_role() { on "$1" grep "name=\"target-role\" value=\"$2\"" /var/lib/pacemaker/cib/cib.xml; }
is_standby() { [ "$(sql "$1" 'select pg_is_in_recovery()')" = t ]; }
has_tried_fencing() { on "$1" test -e /run/fence_failed; }
lacks_mark() { ! has_mark "$1"; }

# break_fencing NODE: until the next boot.
break_fencing() {
	# shellcheck disable=SC2016 # for the shell of the node
	on "$1" sh -ec '
		agent=$(command -v fence_lab)
		sed "s,^off | reboot),& touch /run/fence_failed; exit 1," "$agent" >/root/fence_broken
		chmod +x /root/fence_broken
		mount --bind /root/fence_broken "$agent"'
}

# wins_split PRIMARY ROWS first|last: the witness returns before the nodes, or after their Pacemakers.
wins_split() {
	local newer
	newer=$(other "$1")
	step "$newer replicates" within 120 is_ready "$1"
	step "it may be promoted" within 30 has_saved_score "$newer" 1000
	step "the witness loses power" power_off arbiter
	step "Pacemaker stops on $1" on "$1" systemctl stop pacemaker
	step "$newer is promoted" within 90 is_writable "$newer"
	step "it commits a row" sql "$newer" 'insert into t default values'
	step "Pacemaker has finished" on "$newer" crm_resource --wait --timeout=60s
	step "no node is to be promoted" set_role "$newer" Unpromoted
	step "that is on the disk" within 30 has_saved_role "$newer" Unpromoted
	step "$newer is demoted" within 60 is_standby "$newer"
	step "both nodes lose power" both lose_power

	[ "$3" = last ] || step "the witness boots" power_on arbiter
	step "both nodes boot" both switch_on
	step "both Pacemakers run" within 180 nodes_are_online
	step "both nodes are standbys" within 90 both is_standby
	[ "$3" = first ] || step "the witness boots" power_on arbiter
	step "both nodes have the vote" within 90 both votes
	step "fencing stops working" both break_fencing
	step "$newer is cut off" cables down "$newer" 0 1 2
	step "$1 is alone" within 60 has_members "$1" 1
	step "it wins the split" within 60 quorate "$1"
	step "it cannot fence $newer" within 60 has_tried_fencing "$1"
	step "both nodes lose power" both lose_power

	step "$1 boots" switch_on "$1"
	step "it waits for $newer" within 120 waits_for "$1" "$newer"
	step "Pacemaker does not start" stays_held "$1"
	step "not after the other node's lease either" throughout 70 is_held "$1"
	step "$newer boots" power_on "$newer"
	step "both Pacemakers run" within 180 nodes_are_online
	step "a node may be promoted" set_role "$newer" Started
	step "$newer is the primary again" within 180 is_writable "$newer"
	step "no commit is lost" has_rows "$newer" "$2"
	step "no node keeps its record" within 60 both lacks_mark
}

make_database witness:arbiter.example.org
start_at_boot
wins_split node1 1 first
wins_split node2 2 last
