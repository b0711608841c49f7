# SPDX-License-Identifier: GPL-2.0-or-later
#
# A quorum disk that hangs does not hold up a reboot.

use_disk 'evict: off'
node=$(idle)
step "the array dies" array 1 dies
step "the vote ends" within 60 lacks_vote "$node"
step "$node begins to reboot" shut_down "$node" reboot
step "it is down within 100 s" within 100 is_down "$node"
step "the other node has seen it leave" within 30 console_has "$(other "$node")" "Sync left[1]"
