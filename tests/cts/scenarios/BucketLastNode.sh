# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="The last node serves through 25 s without the store"
lab_bucket_pair
lab_bucket_far

scenario()
{
	local since
	scene_sole
	sleep 4 # until it has the long lease
	lab_expect casting node1
	lab_arbiters_lose bucket
	sleep 25
	since=$(lab_now_ns)
	lab_arbiters_back
	lab_demand 40 back "node1 writes to the store again" lab_bucket_got "$since" ' PUT .* 200$'
	# A lease that was not renewed would have ended by now.
	sleep 35
	lab_expect voting node1
}
