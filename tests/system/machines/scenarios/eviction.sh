# SPDX-License-Identifier: GPL-2.0-or-later
#
# The serving node loses both paths to the disk. It is evicted through Pacemaker's fencer, and the service moves.

use_disk
from=$(serving) to=$(idle)
step "$from loses both paths" cables down "$from" 1 2
step "it is spared for as long as a path failover takes" throughout 50 happened
step "$to does not poll for a ring that is not coming" not logged "$to" qarbd polled-ahead
step "$to takes over" within 90 serves "$to"
step "it has ordered the eviction" logged "$to" qarbd eviction-ordered
step "it has kept quorum" kept_quorum "$to"
undisturbed "$to fences $from" "$from goes down" "app starts on $to"
