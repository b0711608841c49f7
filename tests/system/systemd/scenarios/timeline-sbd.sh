# SPDX-License-Identifier: GPL-2.0-or-later
#
# timeline names a reset by sbd, an sbd that refuses to start, and a Pacemaker that quits because of sbd's timeout.
# Needs: own-cluster

. "${here:?}/lab/sbd.sh"
# shellcheck source=../lab/causes.sh
. "$here/lab/causes.sh"

make_pair witness
step "sbd is enabled" both add_sbd 5
step "it has time to log a reset" both on sed -i 's/noflush/flush/' /etc/default/sbd
restart

incident sbd-reset other survivor
step "sbd's watcher of Pacemaker hangs" on "$lost" pkill --signal STOP --full 'sbd: watcher: Pacemaker'
fenced_and_back
names token-lost sbd-reset

incident sbd-refused other survivor
step "the disk of sbd will be missing" \
	on "$lost" sed -i -e '1i SBD_DEVICE=/dev/missing' -e '1i SBD_OPTS="-s 5"' /etc/default/sbd
step "$lost reboots" reboots "$lost" on "$lost" systemctl reboot
step "it boots" power_on "$lost"
step "sbd has failed" within 150 on "$lost" systemctl is-failed sbd
names shut-down "shut-down sbd-refused"
step "sbd needs no disk" on "$lost" sed -i '/^SBD_DEVICE/d' /etc/default/sbd
step "the cluster starts" on "$lost" systemctl restart corosync pacemaker

incident pacemaker-quit other survivor
step "$lost stops its cluster" on "$lost" systemctl stop pacemaker corosync
step "Pacemaker waits 12 s for sbd" on "$survivor" crm_attribute --name stonith-watchdog-timeout --update 12
step "the sbd of $lost needs longer" on "$lost" sed -i 's/TIMEOUT=5/TIMEOUT=20/' /etc/default/sbd
step "it starts its cluster" on "$lost" systemctl start pacemaker
step "Pacemaker quits, so $lost is fenced" within 90 is_fenced "$lost"
step "Pacemaker no longer waits for sbd" on "$survivor" crm_attribute --name stonith-watchdog-timeout --delete
fenced_and_back
names corosync-stopped pacemaker-quit
