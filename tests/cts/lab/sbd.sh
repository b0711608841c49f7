# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
#
# A real sbd without a disk. It gets no watchdog device: it ends its node with reboot(2), and a node is a pid namespace.

# sbd is the only fencing. Call this where a scenario sets its variables.
lab_sbd_only() { LAB_SBD=yes LAB_FENCING=no LAB_STONITH_ENABLED=true; }

# The environment of sbd and of Pacemaker.
lab_sbd_settings()
{
	printf 'SBD_%s\n' WATCHDOG_DEV=/dev/null "WATCHDOG_TIMEOUT=$LAB_SBD_SECONDS" PACEMAKER=yes STARTMODE=always \
		DELAY_START=no TIMEOUT_ACTION=noflush,reboot MOVE_TO_ROOT_CGROUP=no SYNC_RESOURCE_STARTUP=yes
}

lab_sbd_properties()
{
	if [[ $LAB_SBD == yes ]]; then
		echo '<nvpair id="lab-watchdog" name="have-watchdog" value="true"/>'
		echo "<nvpair id=\"lab-sbd\" name=\"stonith-watchdog-timeout\" value=\"$((2 * LAB_SBD_SECONDS))\"/>"
	else
		echo '<nvpair id="lab-watchdog" name="have-watchdog" value="false"/>'
	fi
}

lab_sbd_configure()
{
	command -v sbd >/dev/null || lab_fail "sbd is not installed"
	lab_sbd_settings | lab_in "$1" sh -e -c 'cat >/etc/default/sbd
		install -D /dev/null /etc/systemd/system/corosync.service.requires/sbd.service'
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
