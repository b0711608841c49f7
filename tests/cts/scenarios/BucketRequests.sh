# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="The requests of an idle pair, and of a lone node, are counted at a store 100 ms away that closes idle connections: each rest costs one round"
SCENARIO_SECONDS=540
lab_bucket_pair
lab_bucket_far
LAB_PACEMAKER=no
LAB_FENCING=no

COUNT_SECONDS=90 # three times rest_ms

# After a death, the survivor stays awake for about a minute.
is_quiet() { ! lab_bucket_got $(($(lab_now_ns) - 5000000000)) .; }

# Amazon S3 Standard charges $5 for a million writes, and $0.40 for a million reads: count WHO MOST-CENTS
count()
{
	local since writes reads cents
	lab_demand 150 cost "$1 rests" is_quiet
	since=$(lab_now_ns)
	sleep "$COUNT_SECONDS"
	writes=$(lab_bucket_requests "$since" ' PUT ')
	reads=$(($(lab_bucket_requests "$since" .) - writes))
	cents=$(((writes * 500 + reads * 40) * 30 * 86400 / COUNT_SECONDS / 1000000))
	printf '  %s: %d writes and %d reads in %d s, which is $%d.%02d a month\n' "$1" "$writes" "$reads" \
		"$COUNT_SECONDS" $((cents / 100)) $((cents % 100)) >>"$LAB_DIR/timeline"
	((writes > 0 && cents <= $2)) || lab_blame cost "$1 has made $writes writes, and costs $cents cents a month"
}

scenario()
{
	scene_both_vote
	lab_expect steady node1
	count "an idle pair" 175
	lab_power_off node2
	lab_require 20 "node1 is alone and has the vote" scene_alone_with_vote node1
	count "a lone node" 90
	lab_expect voting node1
}
