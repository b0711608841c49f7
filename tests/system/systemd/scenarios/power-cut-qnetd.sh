# SPDX-License-Identifier: GPL-2.0-or-later
#
# With PAF and a qnetd, a standby that lagged waits for the primary after a power cut, and a last node waits for nobody.
# Needs: own-cluster

. "${here:?}/lab/powercut.sh"

both_have_top_score() { [ "$(has_saved_score "$1" 1001 | wc -l)" = 2 ]; }

make_database
start_at_boot
for rows in 1 2; do
	power_fails_with_lag
	primary_returns $rows
done

step "node2 replicates" within 120 is_ready node1
step "node1 dies" lose_power node1
step "node2 is promoted" within 120 is_writable node2
step "the dead primary keeps its score" within 30 both_have_top_score node2
step "node2 loses power" lose_power node2
step "it boots" power_on node2
step "it is the primary again, without a wait for node1" within 150 is_writable node2
step "no node has fenced itself" nobody_fenced_itself
