# SPDX-License-Identifier: GPL-2.0-or-later
#
# No machine accepts ssh. The same line on each node sets the witness up, and later replaces it.
# Needs: no-device

. "${here:?}/lab/change.sh"

# carry_key MACHINE: as with a USB stick.
carry_key() {
	on "$1" cat /var/lib/qarb-witness/tls/cluster-lab.psk |
		on "$2" sh -c "umask 077 && mkdir -p /etc/qarb/tls && cat >/etc/qarb/tls/$1.example.org.psk"
}
type_there() { told on "$1" qarbctl "${@:2}" --yes; }

for name in arbiter arbiter2; do
	step "$name gets its command" add_witness $name
	step "it accepts no ssh" sshd $name off
	step "the nodes get its key" eval "carry_key $name node1 && carry_key $name node2"
done
step "the nodes accept no ssh" both sshd off
step "each node gets the same line" both type_there setup witness:arbiter.example.org
arrived arbiter.example.org
step "each node gets the next line" both type_there arbiter replace witness:arbiter.example.org witness:arbiter2.example.org
arrived arbiter2.example.org
step "the nodes accept ssh again" both sshd on
