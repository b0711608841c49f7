# SPDX-License-Identifier: GPL-2.0-or-later
#
# With fence_qarb as the only fence device, one node starts the service after both machines were shut down.

use_disk 'watchdog: /dev/watchdog'
step "fence_qarb is the only fence device" fence_with fence_qarb
step "the watchdogs are armed" within 20 both is_watched
serve_on node1
for node in node2 node1; do
	step "$node shuts down" shut_down $node
	step "it is off" within 180 is_down $node
done
undisturbed "node2 goes down" "app stops on node1" "node1 goes down"

step "node1 boots" power_on node1
step "it gets the vote" within 90 votes node1
step "it starts the service" within 120 serves node1
undisturbed "app starts on node1"
step "qarbd has the multipath device" has_open node1 /dev/dm-
