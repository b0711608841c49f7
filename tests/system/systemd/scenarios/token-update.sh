# SPDX-License-Identifier: GPL-2.0-or-later
#
# pcs changes the token, and then the times that qarbctl suggests for it; upwards and back.

# The options of pcs for the suggested times.
suggested() { on node1 qarbctl timing --suggest | sed -En 's/^\s*(timeout|sync_timeout): *([0-9]+).*/\1=\2/p'; }

for token in 10000 3000; do
	step "pcs sets the token to $token" pcs cluster config update totem token=$token
	recovers
	mapfile -t times < <(suggested)
	step "qarbctl suggests two times" test ${#times[@]} = 2
	step "pcs sets ${times[*]}" pcs quorum device update "${times[@]}"
	step "both nodes keep quorum" throughout 25 both quorate
	recovers
	step "node1 uses the times" status_has node1 "^timings:.* ${times[0]/=/ },"
done
