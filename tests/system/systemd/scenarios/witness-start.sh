# SPDX-License-Identifier: GPL-2.0-or-later
#
# The witness's unit starts with a key from before its first start, with credentials and with another directory, or fails.
# Needs: own-cluster

tls=${key:?}
tls=${tls%/*}

# configure OPTIONS SETTING: as qarb-witness(8) says.
configure() {
	on arbiter sh -e -c "echo 'OPTIONS=\"$1\"' >/etc/default/qarb-witness
		mkdir -p /etc/systemd/system/qarb-witness.service.d
		printf '[Service]\n%s\n' '$2' >/etc/systemd/system/qarb-witness.service.d/override.conf
		systemctl daemon-reload"
}
restart() { on arbiter systemctl restart qarb-witness; }
says() { on arbiter journalctl -u qarb-witness | grep -F -e "$1"; }

# opens KEY: the witness accepts this key of the cluster lab, and has no disk for it.
opens() {
	on arbiter sh -c "install -D -m 600 $1 /etc/qarb/tls/keys.psk && ~/qarb/build/release/qarbctl disk list witness:127.0.0.1/lab" 2>&1 |
		tee /dev/stderr | grep -q 'no quorum disk\|not a quorum disk'
}

step "the third machine boots" power_on arbiter
step "a key is made before the first start" on arbiter sh -c 'cd && qarb/build/witness/qarb-witness add lab'
step "it becomes a witness" set_up arbiter
step "it serves as soon as systemctl returns" on arbiter qarb-witness status
step "the key works" opens "$tls/cluster-lab.psk"
step "root makes the next key" on arbiter qarb-witness rotate lab
step "that key works at once" opens "$tls/cluster-lab.psk"

step "root puts a key file in place" on arbiter sh -c "cp $key /root/copy && mv /root/copy $key"
step "status notices that the service cannot read it" within 10 not on arbiter qarb-witness status
step "a restart repairs its owner" restart
step "it serves" on arbiter qarb-witness status

step "the key file of one cluster is damaged" on arbiter sh -c "echo damaged >$tls/cluster-other.psk"
step "it starts" restart
step "the key of another cluster works" opens "$tls/cluster-lab.psk"
step "status fails" not on arbiter qarb-witness status
step "status names the file" on arbiter sh -c "qarb-witness status | grep -F 'cluster-other.psk:1: expected a key'"
step "the file is deleted" on arbiter rm "$tls/cluster-other.psk"

step "the shared key is damaged" on arbiter sh -c "cp $key /root/copy && echo damaged >$key"
step "the start fails" not restart
step "the log names the file" within 10 says 'keys.psk:1: expected a key'
step "the file is repaired" on arbiter cp /root/copy "$key"

step "another program has the port" on arbiter sh -c 'systemctl stop qarb-witness && nbdkit -P /run/other.pid null'
step "the start fails" not restart
step "the log names the port" within 10 says 'port 10809 of all addresses: Address already in use'
step "that program ends" on arbiter sh -c 'xargs kill </run/other.pid'

# systemd needs this for credentials. It does it itself, except in a container.
step "mounts in /run are shared" on arbiter mount --make-shared /run
step "root has a key elsewhere" on arbiter sh -c 'mkdir -m 700 /etc/witness && systemctl stop qarb-witness &&
	qarb-witness add --keys=/etc/witness lab'
step "the unit gets it as a credential" configure --keys=/run/credentials/qarb-witness.service \
	LoadCredential=cluster-lab.psk:/etc/witness/cluster-lab.psk
step "it starts" restart
step "that key works" opens /etc/witness/cluster-lab.psk

step "another directory has a user" on arbiter sh -c 'systemctl stop qarb-witness && useradd --system qarb-witness &&
	install -d -m 700 -o qarb-witness -g qarb-witness /srv/witness'
step "only the option names it" configure --state=/srv/witness ''
step "the start fails" not restart
step "the log says why" within 10 says '/srv/witness: Read-only file system'
step "the unit may write there" configure --state=/srv/witness ReadWritePaths=/srv/witness
step "it starts" restart
step "root makes a key there" on arbiter qarb-witness add --state=/srv/witness lab
step "that key works" opens /srv/witness/tls/cluster-lab.psk
