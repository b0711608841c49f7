# SPDX-License-Identifier: GPL-2.0-or-later
#
# qarbd opens one path before the multipath device exists. It switches to that device, and survives the loss of the path.

use_disk
step "node2 is as early in a boot" on node2 sh -e -c '
	systemctl stop qarbd multipathd.socket multipathd
	multipath -F
	rm /var/lib/qarb/*san1'
step "qarbd starts" on node2 systemctl start qarbd
step "it has the vote" within 40 votes node2
step "it uses one path" has_open node2 /dev/sd
step "multipathd starts" on node2 systemctl start multipathd
step "the multipath device exists" within 60 has_two_paths node2 1
step "qarbd switches to it" within 30 has_open node2 /dev/dm-
step "the status names it" within 10 status_has node2 "$(lun 1)"

step "the path that node2 uses fails" cables down node2 "$(active_network node2 1)"
step "the disk is lost" within 20 console_has node2 disk-lost
step "the vote stays" throughout 20 vote_is_on node2
step "the disk is back after the path failover" within 30 console_has node2 disk-back
step "no write has failed" not logged node2 qarbd "write failed"
steady
