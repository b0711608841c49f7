# SPDX-License-Identifier: GPL-2.0-or-later
#
# The kernel kills Corosync because memory is short. After the node's boot, `qarbctl timeline --all-nodes` quotes the kernel.

# The guests usually keep no journal, and ignore the kernel's log.
keep_journal() {
	on "$1" sh -ec 'printf "[Journal]\nStorage=persistent\nReadKMsg=yes\n" >/etc/systemd/journald.conf.d/more.conf
		systemctl restart systemd-journald && journalctl --flush && sync'
}
starve_corosync() { on "$1" sh -c 'echo 1M >/sys/fs/cgroup/system.slice/corosync.service/memory.max; sleep 1; journalctl --sync'; }
answer() { on "$1" qarbctl timeline --all-nodes | sed -n '1,/^$/p' | tee /dev/stderr | tr '\n' ' '; }
quotes_the_kernel() { [[ $(answer "$1") == *"lost: $2 "*"memory was short"*" $2 kernel: "*"(corosync)"* ]]; }

use_disk
from=$(idle) to=$(serving)
step "both nodes keep their journals" both keep_journal
step "Corosync on $from runs out of memory" starve_corosync "$from"
step "$from is fenced" within 90 is_down "$from"
step "its fencing is confirmed" within 60 logged "$to" pacemaker "Peer $from was terminated"
step "$from boots" power_on "$from"
step "timeline on $to quotes its kernel" within 90 quotes_the_kernel "$to" "$from"
for node in node1 node2; do
	on $node journalctl --quiet --output=short-unix
done >"${shared:?}/journals.log"
recovers "$to fences $from" "$from goes down"
