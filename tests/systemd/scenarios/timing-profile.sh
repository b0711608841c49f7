# SPDX-License-Identifier: GPL-2.0-or-later
#
# timing --apply goes to the profile fast-patient, which survives a link cut of 12 s, and back to the default.

totem_has() { on "$1" corosync-cmapctl -g "runtime.config.totem.$2" | grep "= $3\$"; }
timing_has() { on "$1" qarbctl timing | grep "$2"; }
no_warning() { ! on "$1" qarbctl status | grep -e '^warning' -e '^error'; }
names_consensus() { on node1 grep consensus "${conf:?}" || on node2 grep consensus "$conf"; }
has_delay() { on node1 crm_attribute --query --name transition-delay; }
nothing_to_do() { on node1 qarbctl timing --apply --profile "$1" | grep 'Nothing to do'; }

# switch_to PROFILE TOKEN CONSENSUS DEAD_MS
switch_to() {
	step "one command sets the profile $1" on node1 qarbctl timing --apply --profile "$1" --yes
	step "corosync uses its token" both totem_has token "$2"
	step "corosync uses its consensus" both totem_has consensus "$3"
	step "qarbd uses its times" within 10 both status_has "^timings: dead $4 ms"
	step "both nodes keep the vote" throughout 10 both votes
	step "no node warns" within 30 both no_warning
	step "a second run has nothing to do" nothing_to_do "$1"
	steady
}

pids=$(main_pid node1 && main_pid node2)
switch_to fast-patient 1000 20000 1500
step "timing names the link cut that passes" both timing_has '^  link cut  *16000 ms'
step "transition-delay was only offered" not has_delay

step "the links of node1 are pulled" cables down node1 0 1
sleep 12
step "the links are back" cables up node1 0 1
step "corosync has two links" within 30 links_are_up 2
step "both nodes have the vote" within 10 both votes
steady

switch_to default 3000 3600 2250
step "the keys of fast-patient are gone" not names_consensus
step "qarbd was not restarted" test "$pids" = "$(main_pid node1 && main_pid node2)"
