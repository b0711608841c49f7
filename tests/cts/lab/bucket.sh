# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash
#
# A bucket, for LAB_ARBITERS=bucket: a machine called "bucket" runs the real object store LAB_STORE behind
# tests/cts/bucket/proxy. It has no route. tests/cts/bucket/install unpacks the servers.

LAB_BUCKET_TOOLS=$LAB_TOP/tests/cts/bucket
LAB_BUCKET_FILE=/etc/qarb/quorum.credentials
LAB_BUCKET_USER=qarbtest
LAB_BUCKET_SECRET=a-secret-for-test-clusters-0123456789

lab_has_bucket() { [[ ,$LAB_ARBITERS, == *,bucket,* ]]; }

lab_bucket_api() { [[ $LAB_STORE == azurite ]] && echo azure || echo s3; }

lab_bucket_programs() { echo "$LAB_BUILD/stores/$LAB_STORE"; }

lab_bucket_need()
{
	local programs
	programs=$(lab_bucket_programs)
	[[ -e $programs/complete ]] ||
		lab_skip "needs the store $LAB_STORE: $(cat "$programs.missing" 2>/dev/null || echo "run make check-bucket")"
}

# Its name in commands.
lab_bucket_device()
{
	local place
	place="quorum/lab?endpoint=https://${LAB_STORE_HOST:-$(lab_addr bucket)}:9000"
	[[ $LAB_STORE == azurite ]] && echo "azure://$LAB_BUCKET_USER/$place" || echo "s3://$place"
}

lab_bucket_env() { echo env "STORE_USER=$LAB_BUCKET_USER" "STORE_SECRET=$LAB_BUCKET_SECRET" STORE_PORT=9001; }

# Act as the owner of the store: lab_bucket_owner COMMAND WORD...
lab_bucket_owner()
{
	# shellcheck disable=SC2046
	lab_in bucket $(lab_bucket_env) "$LAB_BUCKET_TOOLS/owner" "$(lab_bucket_api)" "$@"
}

# The certificate is its own authority. It is made once for each test cluster.
lab_bucket_create()
{
	local dir=$LAB_DIR/proxy
	lab_bucket_need
	mkdir "$dir"
	: >"$dir/fault"
	: >"$dir/requests"
	openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes -subj /CN=bucket -days 30 \
		-addext "subjectAltName=IP:10.77.0.95,IP:10.78.0.95,DNS:store" \
		-keyout "$dir/key.pem" -out "$dir/cert.pem" >>"$LAB_DIR/log/openssl.log" 2>&1
}

lab_bucket_serves() { lab_in bucket ss -Hltn 'sport = :9000' | grep -q LISTEN; }

lab_bucket_made()
{
	lab_in bucket test ! -e /run/ended || lab_fail "$LAB_STORE has ended: $(tail -n 1 "$LAB_DIR/bucket/server.out")"
	lab_bucket_owner make quorum 2>/dev/null
}

# The machine boots, and its store has the bucket "quorum". A real store is not slow because the nodes are busy.
lab_bucket_start()
{
	lab_power_on bucket
	# shellcheck disable=SC2046,SC2016
	lab_bg bucket server.out sh -c '"$@"; touch /run/ended' sh "$LAB_HOME/favoured" $(lab_bucket_env) \
		"$LAB_BUCKET_TOOLS/server" "$LAB_STORE" "$(lab_bucket_programs)" /var/lib/store
	LAB_WAIT_STEP=0.5 lab_require 120 "$LAB_STORE takes objects" lab_bucket_made
	lab_bg bucket proxy.out "$LAB_HOME/favoured" "$LAB_BUCKET_TOOLS/proxy" 9000 9001 /run/lab/proxy
	lab_require 20 "the proxy listens" lab_bucket_serves
	lab_stamp bucket serving start
}

# A node trusts the store's certificate, and looks for names only in /etc/hosts.
lab_bucket_trust()
{
	lab_in "$1" sh -e -c 'mkdir -p /etc/qarb
		cp /run/lab/proxy/cert.pem /etc/qarb/quorum.ca.pem
		sed -i "s/^hosts:.*/hosts: files/" /etc/nsswitch.conf'
}

# Write a node's credentials: lab_bucket_credentials NODE [SECRET [END-OF-THE-SAS]]
lab_bucket_credentials()
{
	local user=$LAB_BUCKET_USER secret=${2:-$LAB_BUCKET_SECRET} text
	if [[ $LAB_STORE == azurite ]]; then
		text="sas = $(LAB_BUCKET_SECRET=$secret lab_bucket_owner sas quorum "${3:-2099-01-01T00:00:00Z}")"
	else
		text="aws_access_key_id = $user"$'\n'"aws_secret_access_key = $secret"
	fi
	lab_in "$1" sh -e -c "umask 077; mkdir -p /etc/qarb; cat >/etc/qarb/new; mv /etc/qarb/new $LAB_BUCKET_FILE" <<<"$text"
}

lab_bucket_up()
{
	local n
	lab_bucket_start
	for n in $(lab_node_names); do
		lab_bucket_trust "$n"
		lab_bucket_credentials "$n"
	done
	[[ $LAB_STORE_MS == 0 ]] || lab_arbiter_slow bucket "$LAB_STORE_MS"
}

# Let the proxy make a fault from now on. Without words, it makes none: lab_bucket_fault [WORD...]
lab_bucket_fault()
{
	echo "$*" >"$LAB_DIR/proxy/fault.new"
	mv "$LAB_DIR/proxy/fault.new" "$LAB_DIR/proxy/fault"
	lab_stamp bucket fault proxy "${@:-none}"
}

# The requests that have reached the proxy since a time, and match a pattern: lab_bucket_requests SINCE-NS PATTERN
lab_bucket_requests()
{
	awk -v since="$1" -v pattern="$2" '$1 >= since && $0 ~ pattern { n++ } END { print n + 0 }' \
		"$LAB_DIR/proxy/requests"
}

lab_bucket_got() { (($(lab_bucket_requests "$@") > 0)); }

# A pair with a bucket and corosync's default token. Call these two where a scenario sets its variables.
# shellcheck disable=SC2034
lab_bucket_pair() { LAB_DEVICE=qarb LAB_ARBITERS=bucket; }

# The store is 100 ms away. The times are what qarbctl setup derives for its rounds of about 250 ms.
# shellcheck disable=SC2034
lab_bucket_far() { LAB_SLOW_NODE=bucket LAB_STORE_MS=100 LAB_SYNC_TIMEOUT=3600 LAB_QARB=interval_ms:375; }

scene_store_passes() { lab_answers node1 0 . "$LAB_QARBCTL" disk test "$(lab_bucket_device)"; }

# scene_store_is_refused REASON
scene_store_is_refused()
{
	lab_answers node1 4 "$1" "$LAB_QARBCTL" disk test "$(lab_bucket_device)"
	lab_answers node1 4 "$1" "$LAB_QARBCTL" disk init --force --label lab --cluster lab "$(lab_bucket_device)"
	! lab_bucket_got 0 ' PUT .*/(header|slot-[0-9]+) ' || lab_blame refused "disk init has written to a store that it refuses"
}

lab_health_has()
{
	lab_in "$1" "$LAB_QARBCTL" health --output-as=json >"$LAB_DIR/health.json"
	jq -e --arg code "$2" --arg remedy "$3" \
		'first(.. | .problems? // empty)[0] | .code == $code and .remedy.code == $remedy' "$LAB_DIR/health.json" >/dev/null
}

# The first problem of health soon has these codes: scene_store_problem PROBLEM REMEDY NODE
scene_store_problem()
{
	lab_demand 45 reported "health on $3 has $1, with the remedy $2" lab_health_has "$3" "$1" "$2"
	lab_answers "$3" 0 'problem: .*do: ' "$LAB_QARBCTL" health
}

# The rounds that were repeated count as slow ones for a while, so HEALTHY may come much later than this.
scene_store_is_back()
{
	local n since
	since=$(lab_now_ns)
	for n in node1 node2; do
		lab_demand 45 back "$n writes again" lab_bucket_got "$since" " $(lab_addr "$n") PUT .*/slot-.* 20[01]\$"
		lab_demand 45 back "$n has the vote again" lab_votes "$n"
	done
}

scene_no_secret_is_logged()
{
	local found
	found=$(grep -r -l -E 'secret-for-test-clusters|[?&]sig=' "$LAB_DIR"/{log,corosync.conf,node*/}) || return 0
	lab_blame secret "credentials are in: $found"
}
