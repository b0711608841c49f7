# SPDX-License-Identifier: GPL-2.0-or-later
#
# A running cluster with a disk and `make install` of 0.1.0 is upgraded to packages by upgrading.md.
# Needs: own-cluster packages release-0.1.0

release=0.1.0
# shellcheck source=../lab/upgrade.sh
. "${here:?}/lab/upgrade.sh"
. "$here/lab/disk.sh"

# As the README of 0.1.0 says, with the times of today's manual.
install_old() {
	on "$1" sh -e -c "
		tar -c -C ~/$release usr lib | tar -x -C / --keep-directory-symlink
		cp /usr/share/qarb/corosync-qdevice.service /etc/systemd/system/
		systemctl daemon-reload
		systemctl enable qarbd" && on "$1" sed -i -e '/two_node:/d; /provider:/r /dev/stdin' "${conf:?}" <<-END
		    device {
		        model: qarb
		        timeout: 1125
		        sync_timeout: 2250
		        qarb {
		            algorithm: lms
		            tie_breaker: lowest
		            dead_ms: 2250
		            arbiter {
		                san1 {
		                    type: disk
		                    device: /dev/disk/by-id/san1
		                }
		            }
		        }
		    }
	END
}

make_cluster --enable
step "the nodes have the disk" both give_disk
step "they have $release and its configuration" both install_old
step "it makes the disk" on node1 qarbctl disk init --label san1 /dev/disk/by-id/san1
step "corosync reads the file" on node1 corosync-cfgtool -R
step "the daemons start" both on systemctl start qarbd
recovers
upgrade_cluster /dev/disk/by-id/san1
fails_over

# The unit that 0.1.0 has put in the place of corosync-qdevice would keep that program from ever starting.
step "qarb can be removed" change remove
step "no unit hides corosync-qdevice" both on test ! -e /etc/systemd/system/corosync-qdevice.service
