# SPDX-License-Identifier: GPL-2.0-or-later
#
# Only the worker for a disk is root. Those for a witness and a bucket take new keys.
# Needs: own-cluster packages minio

[ -d "${lab:?}/trees/minio" ] || skip "it needs a store: tests/cts/bucket/install minio"
# shellcheck source=../lab/confined.sh
. "${here:?}/lab/confined.sh"
. "$here/lab/disk.sh"

store=arbiter2.example.org
tools=/root/qarb/tests/cts/bucket

start_proxy() {
	on arbiter2 sh -e -c "
		mkdir /lab/proxy && cd /lab/proxy && touch fault requests
		openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes -subj /CN=store \
			-addext subjectAltName=DNS:$store -keyout key.pem -out cert.pem
		systemd-run --nice=-10 $tools/proxy 9000 9001 /lab/proxy" &&
		both on install -D -m 600 /lab/proxy/cert.pem /etc/qarb/quorum.ca.pem
}

# start_store SECRET: the nodes get it too.
start_store() {
	local -a with_secret=(env STORE_USER=qarbtest "STORE_SECRET=$1" STORE_PORT=9001)
	on arbiter2 systemd-run --unit=store --collect --nice=-10 "${with_secret[@]}" $tools/server minio /root/minio /var/lib/store &&
		within 120 on arbiter2 "${with_secret[@]}" $tools/owner s3 make quorum &&
		both on sh -e -c "umask 077 && cd /etc/qarb
			printf 'aws_access_key_id = qarbtest\naws_secret_access_key = $1\n' >new
			mv new quorum.credentials"
}

uses_all() { uses "$1" /dev/ witness: s3:; }
has_written() { grep " $1 PUT .* 200\$" "${shared:?}/proxy/requests"; }

make_nodes 2 'two_node: 1\n'
step "the nodes have a disk" both give_disk
step "they trust the store's certificate" start_proxy
step "the store has a bucket" start_store the-first-secret
step "the cluster gets three arbiters" \
	change setup /dev/disk/by-id/san1 witness:arbiter.example.org "s3://quorum/lab?endpoint=https://$store:9000"
watch_quorum node1 node2
is_confined node1 'qarbd qarbd root'
is_confined node2 'qarbd qarbd root'
step "all arbiters are in use" within 90 both uses_all

pids=$(worker_pids)
step "the witness makes a new key" on arbiter qarb-witness rotate lab
step "the nodes get it" both copy_cluster_key
step "they change to it" within 120 both logged qarbd 'uses the new key'
step "the previous key is revoked" within 90 on arbiter qarb-witness revoke --old lab
step "the store stops" on arbiter2 sh -c 'systemctl stop store && : >/lab/proxy/requests'
step "it starts with another secret" start_store the-second-secret
step "node1 writes with it" within 120 has_written 10.79.0.1
step "node2 writes with it" within 120 has_written 10.79.0.2
step "no worker was restarted" test "$pids" = "$(worker_pids)"
replaces_stopped_worker
step "all arbiters are in use" within 120 both uses_all
no_loss node1 node2
survives_node2
