# SPDX-License-Identifier: GPL-2.0-or-later
#
# A write to a file on NFS can arrive after its process has ended. So disk init refuses such a file.

add_third_machine
step "the third machine exports a file" on arbiter sh -e -c '
	mkdir /srv/nfs && truncate -s 1M /srv/nfs/quorum
	echo "/srv/nfs *(rw,sync,no_root_squash,no_subtree_check,fsid=0)" >/etc/exports
	printf "[nfsd]\ngrace-time=10\nlease-time=10\n" >/etc/nfs.conf
	systemctl start nfs-server'
step "node1 mounts it" on node1 mount -t nfs4 10.77.0.3:/ /mnt
step "disk init refuses the file" eval "! on node1 qarbctl disk init --label nfs /mnt/quorum 2>'${lab:?}/said' && grep 'use a witness' '$lab/said'"

# shellcheck disable=SC2016 # the guest expands them
step "a process is killed while its write is on the way" on node1 bash -e -c '
	exec 3> >(exec dd of=/mnt/quorum bs=4096 iflag=fullblock oflag=direct,dsync conv=notrunc)
	until [[ $(readlink /proc/$!/fd/1) == /mnt/quorum ]]; do sleep 0.2; done
	ip route add blackhole 10.77.0.3
	yes late | head -c 4096 >&3
	until grep -q nfs_file_direct_write /proc/$!/stack; do sleep 0.2; done
	sleep 1
	kill -KILL $!
	timeout 10 tail --pid=$! -f /dev/null'
step "the write has not arrived" not on arbiter grep -q late /srv/nfs/quorum
step "the network is back" on node1 ip route del blackhole 10.77.0.3
step "it arrives now" within 30 on arbiter grep -q late /srv/nfs/quorum
