# SPDX-License-Identifier: GPL-2.0-or-later
#
# With DRBD, no stored number is lost when both nodes lose power, and a last node that crashes serves again.

. "${here:?}/lab/drbd.sh"

all_stored() { grep -ho 'stored [0-9]*\.' "${shared:?}"/node?.log; }
has_stored() { [ "$(all_stored | wc -l)" -ge "$1" ]; }
# A number that was lost is stored again.
lost_nothing() { ! all_stored | sort | uniq -d | grep .; }

# goes_on EVENT...: the service starts again, on the node that is then $primary.
goes_on() {
	step "the service starts" within 400 eval 'serves node1 || serves node2'
	primary=$(serving)
	step "$primary stores numbers" within 60 has_stored $(($(all_stored | wc -l) + 3))
	step "none was lost" lost_nothing
	undisturbed "app starts on $primary" "$@"
}

power_fails() {
	secondary=$(other "$primary")
	step "both copies are current" within 200 is_synchronised "$primary"
	step "Pacemaker is idle" is_idle "$primary"
	step "both nodes lose power" both power_off
	undisturbed "node1 goes down" "node2 goes down"
}

waits_for() { on "$1" qarbctl health | tr -s ' \n' ' ' | grep "cold_start waits for $2"; }

secondary_waits() {
	step "the secondary $secondary boots, but its boot does not end" start "$secondary"
	step "it waits for the primary" within 400 waits_for "$secondary" "$primary"
}

make_drbd
primary=node1
forget_events

power_fails
step "both nodes boot" both power_on
goes_on

power_fails
secondary_waits
step "it does not fence the primary for being late" throughout 30 happened
step "the primary boots" power_on "$primary"
goes_on

power_fails
secondary_waits
dead=$primary
step "the administrator gives $dead up" on "$secondary" qarbctl alone --others-are-off --yes
step "DRBD starts, and cannot know whether its copy is current" \
	within 200 eval "on $secondary drbdadm dstate r0 | grep -x Consistent/DUnknown"
step "Pacemaker is idle" within 200 is_idle "$secondary"
step "the administrator declares the copy current" on "$secondary" sh -c 'drbdadm primary --force r0 && drbdadm secondary r0'
goes_on "$secondary fences $dead"

for crash in first second; do
	step "the last node loses power for the $crash time" power_off "$primary"
	step "it boots" power_on "$primary"
	goes_on "$primary goes down" "$primary fences $dead"
	step "it has not waited for $dead" not logged "$primary" qarbd 'reason=cold-start'
done

step "$dead boots" power_on "$dead"
step "DRBD finds a split brain" within 200 console_has "$dead" 'Split-Brain detected'
step "Pacemaker is idle" is_idle "$primary"
step "$dead no longer tries to connect" typed "$dead" '^drbdadm cstate '
step "it gives up its copy" typed "$dead" 'discard-my-data'
if on "$primary" drbdadm cstate r0 | grep -q StandAlone; then
	step "$primary connects again" on "$primary" drbdadm connect r0
fi
step "both copies are current" within 200 is_synchronised "$primary"
step "no number was lost" lost_nothing
undisturbed
