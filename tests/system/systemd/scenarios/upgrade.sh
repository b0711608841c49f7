# SPDX-License-Identifier: GPL-2.0-or-later
#
# A running cluster is upgraded from the previous release, one machine at a time, and taken back.
# Needs: own-cluster previous-release

[ -d "${lab:?}/trees/previous" ] || skip "the previous release is not in the history of this repository"

# runs MACHINE TREE: the process of the service is the program of that tree.
runs() {
	if [ "$1" = arbiter ]; then
		on arbiter cmp /usr/sbin/qarb-witness ~root/"$2"/build/witness/qarb-witness
	else
		on "$1" cmp "/proc/$(main_pid "$1")/exe" ~root/"$2"/build/release/qarbd
	fi
}

has_own_tool() {
	! on "$1" dpkg-divert --list | grep qdevice && on "$1" corosync-qdevice-tool -s | grep '^State:\s*Connected' &&
		on "$1" systemctl show -p SubState corosync-qdevice | grep running
}

# change TREE MACHINE...
change() {
	local machine
	for machine in "${@:2}"; do
		step "$machine gets $1" set_up "$machine" "$1"
		step "$machine runs it" runs "$machine" "$1"
		[[ $machine == arbiter || $1 == previous ]] || step "corosync-qdevice-tool works" within 10 has_own_tool "$machine"
		recovers
		[ "$machine" = arbiter ] || step "both nodes keep the vote" throughout 25 both votes
		undisturbed
	done
}

there_and_back() {
	change qarb arbiter "$1" "$2"
	change previous "$1" "$2" arbiter
}

make_cluster --enable
add_qarb previous
both_orders there_and_back

# Mixed releases still fail over, in each direction.
change qarb arbiter node1
for node in "$(serving)" "$(idle)"; do
	survivor=$(other "$node")
	step "$node loses power" power_off "$node"
	step "$survivor takes over" within 60 serves "$survivor"
	step "$node boots" power_on "$node"
	recovers "$node goes down" "$survivor fences $node" "app starts on $survivor"
done
