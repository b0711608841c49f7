# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="On a node with one processor, a client of cmap makes corosync spin while it waits for the qnetd: the node keeps quorum"
SCENARIO_ALONE=yes
lab_qnetd_pair

READ_CMAP='
import ctypes, time
cmap, handle, value = ctypes.CDLL("libcmap.so.4"), ctypes.c_uint64(), ctypes.c_uint32()
assert cmap.cmap_initialize(ctypes.byref(handle)) == 1
while True:
    cmap.cmap_get_uint32(handle, b"runtime.config.totem.token", ctypes.byref(value))
    time.sleep(1)'

# qarbd starts again, because it counts the processors at its start.
leave_one_processor()
{
	local cpu
	cpu=$(taskset -cp $$ | grep -o '[0-9]*$')
	lab_in "$1" taskset -acp "$cpu" "$(lab_pids_of "$1" corosync)" >/dev/null
	lab_device_stop "$1"
	(taskset -cp "$cpu" $BASHPID >/dev/null && LAB_BRIDGE=no lab_device_start "$1")
	lab_require 30 "$1 has the vote again" lab_votes "$1"
}

scenario()
{
	local rings
	leave_one_processor node1
	lab_expect fenced node2
	lab_bg node1 cmap.out python3 -c "$READ_CMAP"
	sleep 5
	rings=$(lab_corosync_lines node1 'A new membership')
	lab_fault_signal qnetd KILL corosync-qnetd
	lab_power_off node2
	lab_corosync_await node1 'A new membership' "$rings"
	sleep 3
	lab_qnetd_serve
	lab_require 90 "node2 is fenced" lab_was_fenced node2
	lab_require 30 "node1 serves" lab_service_runs node1
}
