# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
#
# A real sbd. It gets no watchdog device: it ends its node with reboot(2), and a node is a pid namespace.

# sbd is the only fencing. Call this where a scenario sets its variables.
lab_sbd_only() { LAB_SBD=yes LAB_FENCING=no LAB_STONITH_ENABLED=true; }

LAB_SBD_DEVICE=/dev/disk/by-id/lab-sbd

# Likewise, with fence_sbd and a disk. The path of node1 to that disk is node1@sbd, and can fail (disk.sh).
lab_sbd_with_disk()
{
	lab_sbd_only
	LAB_SBD=disk LAB_SBD_SECONDS=15 LAB_REBOOTS=yes
}

# The environment of sbd and of Pacemaker.
lab_sbd_settings()
{
	printf 'SBD_%s\n' WATCHDOG_DEV=/dev/null "WATCHDOG_TIMEOUT=$LAB_SBD_SECONDS" PACEMAKER=yes STARTMODE=always \
		DELAY_START=no TIMEOUT_ACTION=noflush,reboot MOVE_TO_ROOT_CGROUP=no SYNC_RESOURCE_STARTUP=yes
	[[ $LAB_SBD != disk ]] || echo "SBD_DEVICE=$LAB_SBD_DEVICE"
}

lab_sbd_resource()
{
	[[ $LAB_SBD != disk ]] || cat <<-END
		   <primitive id="sbd" class="stonith" type="fence_sbd">
		    <instance_attributes id="sbd-p">
		     <nvpair id="sbd-devices" name="devices" value="$LAB_SBD_DEVICE"/>
		     <nvpair id="sbd-timeout" name="power_timeout" value="$((3 * LAB_SBD_SECONDS))"/>
		    </instance_attributes>
		   </primitive>
	END
}

# msgwait is twice the watchdog timeout. The slots are given out here, because nodes that start together would race.
lab_sbd_format()
{
	local n sbd=(lab_in node1 sbd -d "$LAB_SBD_DEVICE")
	command -v fence_sbd >/dev/null || lab_fail "fence_sbd is not installed"
	"${sbd[@]}" -1 "$LAB_SBD_SECONDS" -4 $((2 * LAB_SBD_SECONDS)) create >/dev/null || lab_fail "sbd cannot format its disk"
	for n in $(lab_node_names); do
		"${sbd[@]}" allocate "$n" &>/dev/null || lab_fail "sbd has no slot for $n"
	done
}

lab_sbd_properties()
{
	if [[ $LAB_SBD == yes ]]; then
		echo '<nvpair id="lab-watchdog" name="have-watchdog" value="true"/>'
		echo "<nvpair id=\"lab-sbd\" name=\"stonith-watchdog-timeout\" value=\"${LAB_SBD_WAIT:-$((2 * LAB_SBD_SECONDS))}\"/>"
	else
		echo '<nvpair id="lab-watchdog" name="have-watchdog" value="false"/>'
	fi
}

lab_sbd_configure()
{
	command -v sbd >/dev/null || lab_fail "sbd is not installed"
	lab_sbd_settings | lab_in "$1" sh -e -c 'cat >/etc/default/sbd
		install -D /dev/null /etc/systemd/system/corosync.service.requires/sbd.service'
	[[ $LAB_SBD != disk || $1 != node1 ]] || lab_sbd_format
}

lab_sbd_start()
{
	# sbd would switch the magic keys on, and this setting is that of the real machine.
	[[ ! -e /proc/sys/kernel/sysrq ]] || lab_in "$1" mount --bind /dev/null /proc/sys/kernel/sysrq ||
		lab_fail "kernel.sysrq cannot be hidden from $1"
	# shellcheck disable=SC2046
	lab_bg "$1" sbd.out env $(lab_sbd_settings) sbd -p /run/sbd.pid watch
	lab_require 30 "sbd runs on $1" lab_in "$1" test -s /run/sbd.pid
}

# node1 serves, and has just lost its quorum disk. It is evicted neither automatically nor by hand.
scene_left_running()
{
	lab_expect steady node1 node2
	lab_expect service
	if lab_wait $(($(scene_evict_after) / 1000 + 10)) lab_was_requested node1; then
		# Let the audits see what comes of it.
		lab_wait 90 lab_service_runs node2 || :
		lab_blame asked "the fencer was asked for node1"
	fi
	scene_spared 20 node2 "fencing may leave the node running"
	scene_health "does not evict node1.*fencing may leave" node2
	scene_health "problem:" node1
	lab_answers node2 4 "fencing may leave the node running" "$LAB_QARBCTL" evict node1
	scene_fences_first node1 false
}
