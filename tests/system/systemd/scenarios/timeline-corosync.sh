# SPDX-License-Identifier: GPL-2.0-or-later
#
# timeline names why a node left the membership, and why it does not come back.
# Needs: own-cluster

# shellcheck source=../lab/causes.sh
. "${here:?}/lab/causes.sh"

fence_delay() { on node1 crm_resource --resource fence --set-parameter pcmk_delay_base --parameter-value "$1"; }
# set_version NODE NUMBER
set_version() { on "$1" sed -i "/config_version:/d; s/^totem {/&\n    config_version: $2/" "${conf:?}"; }

make_pair qnetd

incident power-cut dc lost
step "$lost survives a pause" pause "$lost" 2.6
step "the cluster stays whole" throughout 6 nodes_are_online
step "$lost loses power" power_off "$lost"
step "it is fenced" within 90 is_fenced "$lost"
step "$survivor serves" within 60 serves "$survivor"
step "timeline says that it cannot read that journal" \
	on "$survivor" sh -c "qarbctl timeline | grep '^not read: the journal of $lost: '"
fenced_and_back
names token-lost journal-ends
step "history has the time that the service was away" \
	on "$lost" sh -c "qarbctl history | grep -m 1 ' fell silent' | grep ' $lost .* [0-9.]* s$'"

step "the fence device is slow" fence_delay 8
incident paused other survivor
step "$lost pauses" pause "$lost" 10
fenced_and_back
names token-lost not-scheduled
step "the fence device is quick" fence_delay 0

incident link-down other survivor
step "both links of $lost break" cables down "$lost" 0 1
fenced_and_back
names token-lost link-down

incident corosync-crashed other survivor
step "corosync crashes" on "$lost" systemctl kill --signal SEGV corosync
fenced_and_back
names token-lost crashed

incident kill-requested other survivor
step "$survivor has that corosync killed" on "$survivor" corosync-cfgtool -k "${lost#node}"
fenced_and_back
names token-lost kill-requested

incident pacemaker-crashed other lost
step "Pacemaker will restart late" on "$lost" sh -c 'mkdir /run/systemd/system/pacemaker.service.d &&
	printf "[Service]\\nRestartSec=30\\n" >/run/systemd/system/pacemaker.service.d/late.conf && systemctl daemon-reload'
step "all its daemons are killed" on "$lost" systemctl kill --signal KILL pacemaker
fenced_and_back
names pacemaker-gone crashed

incident corosync-stopped other lost
step "corosync is ended under Pacemaker" on "$lost" systemctl kill --signal TERM corosync
fenced_and_back
names left corosync-stopped

incident shut-down other survivor
step "$lost stops its cluster" on "$lost" systemctl stop pacemaker corosync
step "$survivor is alone" within 30 is_alone "$survivor"
names shut-down shut-down

incident=old-config-version incident_began=$EPOCHSECONDS
step "$lost has an old file" set_version "$lost" 3
step "$survivor has a newer one" set_version "$survivor" 9
step "$survivor reloads it" on "$survivor" corosync-cfgtool -R
on "$lost" systemctl start corosync
step "corosync quits" within 60 logs_now "$lost" corosync 'is different than my config version'
step "its unit has ended" within 30 not on "$lost" systemctl is-active corosync
step "$survivor is alone" within 30 is_alone "$survivor"
names left old-config-version
step "$lost gets the new file" set_version "$lost" 9
step "$lost starts its cluster" on "$lost" systemctl restart corosync pacemaker

incident wrong-key other survivor
step "$lost stops its cluster" on "$lost" systemctl stop pacemaker corosync
step "it gets another key" add_authkey "$lost"
step "it starts corosync" on "$lost" systemctl start corosync
step "$survivor cannot read its packets" within 30 logs_now "$survivor" corosync 'Unable to decrypt'
names "shut-down wrong-key" "shut-down wrong-key"

incident=missing-key
step "corosync stops" on "$lost" systemctl stop corosync
step "its key is gone" on "$lost" rm /etc/corosync/authkey
step "it does not start" not on "$lost" systemctl start corosync
names "shut-down wrong-key" "shut-down bad-config"
