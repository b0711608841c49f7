# SPDX-License-Identifier: GPL-2.0-or-later
#
# A dead LUN that qarb does not use holds up neither qarbd nor its commands, and is named.

use_disk
step "the nodes log in to array 2" add_array 2
step "array 2 dies" array 2 dies
step "qarbd restarts" on node2 systemctl restart qarbd
step "it has the vote again" within 30 votes node2

step "disk list shows the disk" eval "patience=30 on node2 qarbctl disk list >'${lab:?}/list' 2>&1 && grep ^san1 '$lab/list'"
step "and names the dead device" grep -F "$(lun 2) does not answer" "$lab/list"

step "qarbd starts without knowing where its disk was" on node2 sh -c 'rm /var/lib/qarb/device-san1 && systemctl restart qarbd'
step "it has the vote again" within 40 votes node2
step "the log names the dead device" logged node2 qarbd "$(lun 2) does not answer"
step "only one process waits for it" within 10 eval "on node2 pgrep -c qarb-search | grep -x 1"
steady
