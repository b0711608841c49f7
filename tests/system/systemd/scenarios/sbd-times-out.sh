# SPDX-License-Identifier: GPL-2.0-or-later
#
# health names a timeout that is shorter than sbd's wait, without and with a disk. Such fencing fails, and the advice repairs it.
# Needs: own-cluster

. "${here:?}/lab/sbd.sh"
. "$here/lab/change.sh"
. "$here/lab/disk.sh"
# shellcheck disable=SC2034 # for install_qarb
from_source=yes

disk=/dev/disk/by-id/san1
property() { on node1 crm_attribute --name "$1" --update "$2"; }
reports() { on node1 qarbctl health | tr -s ' \n' ' ' | tee "${lab:?}/health" | grep -E "$1"; }
advised() { sed 's/.* to at least \([0-9]*\)s.*/\1/' "$lab/health"; }
fencing_fails() { logged node1 pacemaker 'Peer node2 was not terminated' "@$cut_at"; }
cut_power() { cut_at=$EPOCHSECONDS && power_off node2; }
is_fenced() { on node1 crm_mon -1 | grep 'OFFLINE: \[ node2 \]'; }
set_parameter() { on node1 crm_resource --resource sbd --set-parameter "$1" --parameter-value "$2"; }

make_cluster --enable
step "qarb is installed on the nodes" both install_qarb
step "sbd is enabled" both add_sbd 5
restart
step "the witness gets its command" add_witness arbiter
step "qarb is set up" change setup witness:arbiter.example.org
step "Pacemaker waits 15 s for the watchdog" property stonith-watchdog-timeout 15
step "it has no fence device" on node1 crm_resource --delete --resource fence --resource-type primitive

# Later releases extend their timeout.
if on node1 pacemakerd --version | grep -q '^Pacemaker 2\.\(0\|1\.[0-7]$\)'; then
	step "a fencing may take 14 s" property stonith-timeout 14
	step "that is enough" on node1 qarbctl health --wait=60
	step "a fencing may take 12 s" property stonith-timeout 12
	step "health names that" within 30 reports "UNPROTECTED.*watchdog takes 15 s, but stonith-timeout is 12 s"
	step "node2 loses power" cut_power
	step "its fencing fails" within 90 fencing_fails
	step "the advice is followed" property stonith-timeout "$(advised)"
	step "node2 is fenced" within 90 is_fenced
	step "it boots" power_on node2
	step "it joins" healthy
fi

step "the nodes get a disk" both give_disk
step "it has a msgwait of 10 s" on node1 sbd -d $disk -1 5 -4 10 create
step "sbd will use it" both on sh -c "echo SBD_DEVICE=$disk >>/etc/default/sbd"
step "Pacemaker does not wait for the watchdog" property stonith-watchdog-timeout 0
step "a fencing may take 60 s" property stonith-timeout 60
restart
step "the disk fences, and its power_timeout does not count" \
	pcs stonith create sbd fence_sbd devices=$disk pcmk_host_list="node1 node2" power_timeout=5
step "the cluster is healthy" on node1 qarbctl health --wait=60
step "the device may take 10 s" set_parameter pcmk_reboot_timeout 10
step "health names that" within 30 reports "UNPROTECTED.*sbd takes 10 s, but pcmk_reboot_timeout of sbd is 10 s"
step "node2 loses power" cut_power
step "its fencing fails" within 90 fencing_fails
step "the advice is followed" set_parameter pcmk_reboot_timeout "$(advised)"
step "node2 is fenced" within 90 is_fenced
