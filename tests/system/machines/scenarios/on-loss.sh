# SPDX-License-Identifier: GPL-2.0-or-later
#
# With on_loss: reboot, a node that is cut off from the witness and the other node reboots itself through sysrq.

use_witness
step "the node will act before Pacemaker, because it has no long lease" eval 'set_key rest_ms 0 && set_key outage_ms 0'
step "on_loss is set" set_key on_loss reboot
from=$(serving) to=$(idle)
step "fencing is slow, so that the node acts first" on node1 crm_resource --resource fence --set-parameter pcmk_delay_base --parameter-value 15s
step "Pacemaker is idle" within 60 pacemaker_is_ready
step "$from is cut off" cables down "$from" 0 3
step "it goes down" within 20 is_down "$from"
step "the kernel has reset it" console_has "$from" "sysrq: Resetting"
step "$to takes over" within 90 serves "$to"
step "it has kept quorum" kept_quorum "$to"
undisturbed "$from goes down" "$to fences $from" "app starts on $to"
