# SPDX-License-Identifier: GPL-2.0-or-later
#
# The serving node is lost while Pacemaker starts on its peer. The fence bridge marks it from within its sandbox.

lost=$(serving) starting=$(idle)

is_confined() { on "$1" grep -x 'Seccomp:.2' "/proc/$(on "$1" pgrep -ox qarb-joinwatch)/status"; }
hold_controller() { on "$1" kill -STOP "$(on "$1" pidof pacemaker-controld)"; }
knows_member() { on "$1" crm_node --list | grep "$2 member"; }
has_no_mark() {
	local status
	status=$(on "$1" cibadmin --query --scope status) && [[ $status != *qarb-lost-node* ]]
}

step "qarb-joinwatch runs in the sandbox" is_confined "$starting"
step "Pacemaker stops on $starting" on "$starting" systemctl stop pacemaker
step "$lost lets no node join" hold_controller "$lost"
step "Pacemaker starts on $starting" on "$starting" systemctl start pacemaker
step "it knows $lost as a member" within 60 knows_member "$starting" "$lost"
step "$lost loses power" power_off "$lost"
step "the bridge marks it" within 60 logged "$starting" qarb-fence-bridge "marked it for fencing"
step "$starting serves" within 120 serves "$starting"
step "it has fenced $lost" happened "$lost goes down" "$starting fences $lost" "app starts on $starting"
step "the mark was the reason" logged "$starting" pacemaker "qarb-lost-node-${lost#node} is thought to be active"
step "the mark is gone" within 20 has_no_mark "$starting"
step "$lost boots" power_on "$lost"
