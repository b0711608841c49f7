# SPDX-License-Identifier: GPL-2.0-or-later
#
# With edited units, setup works, or refuses before its plan. The running corosync-qdevice is not disturbed.
# Needs: no-device only-pcs

# shellcheck source=../lab/edits.sh
. "${here:?}/lab/edits.sh"

witness=witness:arbiter.example.org
session() { main_pid node2 corosync-qdevice && on node2 corosync-qdevice-tool -sv | grep 'Connected since'; }

# refused TEXT UNIT LINE...
refused() {
	step "node2 has this in $2: ${*:3}" edit node2 "${@:2}"
	step "setup refuses" refuses "node2: .*$1" setup ${arbiter:+"$arbiter"}
	step "the edit is removed" unedit node2
}

step "the cluster has corosync-qdevice" add_qdevice
step "the witness gets its command" add_witness arbiter
step "a new record of quorum begins" both forget_quorum
remember
before=$(session)

refused 'site.conf would start its own' corosync-qdevice '[Service]' ExecStart= 'ExecStart=/usr/sbin/corosync-qdevice -f -d'
refused 'remove User=' corosync-qdevice '[Service]' User=hacluster
refused 'Type=forking' corosync-qdevice '[Service]' Type=forking
refused 'ExecStartPost=' corosync-qdevice '[Service]' 'ExecStartPost=/usr/bin/pidof corosync-qdevice'
refused 'starts after Pacemaker' corosync-qdevice '[Unit]' After=pacemaker.service
refused 'RefuseManualStop=' corosync-qdevice '[Unit]' RefuseManualStop=yes
refused 'would also stop pacemaker' pacemaker '[Unit]' Requires=corosync-qdevice.service
refused 'corosync.service upholds it' corosync '[Unit]' Upholds=corosync-qdevice.service
refused 'settings of qarbd.service' qarbd '[Unit]' ConditionPathExists=/missing
refused 'settings of qarbd.service' qarbd '[Service]' EnvironmentFile=/missing
refused 'would not start with OPTIONS' qarbd '[Service]' Environment=OPTIONS=--verbose
refused 'could not use the qnetd' qarbd '[Service]' RestrictAddressFamilies=AF_UNIX
arbiter=$witness refused "could not open $witness" qarbd '[Service]' RestrictAddressFamilies=AF_UNIX

step "node2 has its own qarbd.service" on node2 sh -c "cp /usr/lib/systemd/system/qarbd.service $units && systemctl daemon-reload"
step "setup refuses" refuses 'is in the way of the mask' setup
step "it has a masked corosync-qdevice instead" on node2 sh -c "rm $units/qarbd.service && systemctl mask corosync-qdevice"
step "setup refuses" refuses 'which is masked' setup
step "the mask is removed" on node2 systemctl unmask corosync-qdevice
step "a dry run passes" change setup --dry-run
step "nothing has changed" as_before
step "corosync-qdevice has kept its process and its session" test "$before" = "$(session)"
step "no copy of a unit is left" not eval "on node2 sh -c 'systemctl list-units --all; ls /run/systemd/system' | grep rehearsal"

step "corosync-qdevice runs in another unit" on node2 sh -c \
	'systemctl stop corosync-qdevice && systemd-run --collect --unit site -p RuntimeDirectory=corosync-qdevice corosync-qdevice -f'
step "it votes" within 60 qnetd_votes node2
step "setup refuses" refuses 'runs outside its unit' setup
step "it runs in a disabled copy of its own unit" on node2 sh -ec "systemctl stop site
	sed s/^Restart=.*/Restart=always/ /usr/lib/systemd/system/corosync-qdevice.service >$units/corosync-qdevice.service
	systemctl disable corosync-qdevice"
step "that has a sandbox" edit node2 corosync-qdevice '[Service]' ProtectSystem=strict NoNewPrivileges=yes
step "it votes" restart_qdevice node2
step "the move to a witness is refused" refuses 'is in the way' setup $witness
step "qarbd takes over" change setup
step "it starts with corosync" both starts_at_boot
before=$(main_pid node2)
step "the unit restarts" on node2 systemctl restart corosync-qdevice
step "qarbd votes" within 60 votes node2
step "it has restarted, too" test "$before" != "$(main_pid node2)"
step "remove goes back" change remove
steady
