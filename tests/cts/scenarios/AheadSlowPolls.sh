# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="One node of two loses power, and the other is so slow that a poll takes 2 ms: its polls ahead leave most of the time to other work"
POLL_MS=2
LAB_DEVICE=qarb
LAB_PACEMAKER=no
LAB_FENCING=no
LAB_TOKEN=4000
LAB_PRELOAD=$LAB_BIN/shim_poll.so
LAB_QARBD_ENV=QARB_POLL_MS=$POLL_MS

scenario()
{
	local since from to polls percent
	scene_both_vote
	lab_expect steady node1
	since=$(lab_now_ns)
	lab_power_off node2
	scene_ring_was_ahead node1 "$since" 1
	lab_require 5 "node1 has polled ahead" lab_was_logged node1 "$since" ' polled-ahead '
	from=$(lab_logged_at node1 "$since" ' next-ring-decided ')
	to=$(lab_logged_at node1 "$since" ' polled-ahead ')
	polls=$(grep -oP -m 1 ' polled-ahead times=\K\d+' "$LAB_DIR/node1/log/syslog")
	percent=$((100 * polls * POLL_MS * 1000000 / (to - from)))
	echo "  $polls polls took $percent % of the time" >>"$LAB_DIR/timeline"
	((percent <= 25)) || lab_fail "$polls polls took $percent % of the time"
	lab_expect voting node1
}
