# SPDX-License-Identifier: GPL-2.0-or-later
#
# Installing and configuring qarb in the guests, with commands that every release has.

: "${lab:?}" "${conf:?}"
software=$lab/../software

# install_qarb MACHINE
install_qarb() {
	local packages='qarb_*.deb qarb-pacemaker_*.deb qarb-doc_*.deb'
	[ "$1" != arbiter ] || packages='qarb-witness_*.deb'
	if [ -d "$software/root" ]; then
		tar -c -C "$software/root" . | on "$1" sh -c 'tar -x -m -C / --keep-directory-symlink && systemctl daemon-reload && sync'
	else
		# shellcheck disable=SC2086 # patterns
		(cd "$software" && tar -c $packages) | on "$1" sh -c "tar -x -m && dpkg --install $packages && sync"
	fi
}

start_cluster() {
	step "array 1 starts" start_array 1
	step "the nodes continue from the snapshot" both restore
	step "they reach the array" both on dd if="$(lun 1)" of=/dev/null bs=4096 count=1 iflag=direct
	step "the cluster is as it was saved" within 60 pacemaker_is_ready
	step "the samplers work" both forget_quorum
	undisturbed
}

add_third_machine() { step "the third machine continues from the snapshot" restore arbiter; }

write_device() {
	on "$1" sh -c "sed -i -e '/two_node:/d; /^  device {/,/^  }/d; /provider:/r /dev/stdin' $conf && sync" <<-END
		  device {
		    model: qarb
		    timeout: 1875
		    sync_timeout: 3750
		    qarb {
		$(printf '      %s\n' "${@:2}")
		    }
		  }
	END
}

# configure LINE...: the section qarb of corosync.conf gets these lines.
configure() { both write_device "$@" && on node1 corosync-cfgtool -R; }

# init_disk A [LABEL]
init_disk() { on node1 qarbctl disk init --label "${2:-san$1}" "$(lun "$1")"; }

start_qarb() {
	step "qarbd starts" both on sh -c 'systemctl enable --now qarbd qarb-fence-bridge && sync'
	recovers
}

# use_disk [LINE...]: the arbiter is the LUN of array 1, and is found by its label.
use_disk() {
	step "the LUN becomes a quorum disk" init_disk 1
	step "corosync.conf names it" configure 'disk: san1' "$@"
	start_qarb
}

use_witness() {
	add_third_machine
	step "the witness gets its command" follow doc/arbiters/witness.md arbiter '^qarb-witness add '
	step "a node gets its command" follow doc/arbiters/witness.md node1 '^qarbctl setup witness:' --yes
	recovers
}

# fence_with AGENT [PARAMETER VALUE]: in place of the power switch.
fence_with() {
	local more=''
	(($# == 1)) || more="<nvpair id='fence-more' name='$2' value='$3'/>"
	on node1 cibadmin --replace --scope resources --xml-text "<primitive id='fence' class='stonith' type='$1'>
		<instance_attributes id='fence-options'><nvpair id='fence-hosts' name='pcmk_host_list' value='node1 node2'/>
		$more</instance_attributes></primitive>" && within 60 pacemaker_is_ready
}

# has_open NODE PREFIX: the path of the device that qarbd uses.
# shellcheck disable=SC2016 # expanded in the guest
has_open() { on "$1" sh -c 'readlink /proc/$(pgrep qarbd-disk0)/fd/*' | grep "^$2"; }
health_has() { { on "$1" qarbctl health || :; } | tr -s ' \n' ' ' | tee /dev/stderr | grep -qF -e "$2"; }
# vote_is_on NODE: in corosync's last answer to the sampler. On an emulated machine, `qarbctl status` can take longer
# than a path failover.
vote_is_on() {
	local flags casts_vote=256
	flags=$(sed -n 's/^I .* flags=\([0-9]*\) .*/\1/p' "${shared:?}/$1.quorum" | tail -n 1)
	[ -n "$flags" ] && ((flags & casts_vote))
}
is_watched() { status_has "$1" '^watchdog: armed'; }
console_has() { grep -F -e "$2" "${shared:?}/$1.log"; }
