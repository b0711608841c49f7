# SPDX-License-Identifier: GPL-2.0-or-later
#
# One node after the other is rebooted, as after a kernel update.

reboot_node() {
	local -a move=()
	! serves "$1" || move=("app stops on $1" "app starts on $(other "$1")")
	step "$1 reboots" reboots "$1" on "$1" systemctl --no-block reboot
	step "$1 is back" power_on "$1"
	recovers "$1 goes down" "${move[@]}"
}

in_turn reboot_node
