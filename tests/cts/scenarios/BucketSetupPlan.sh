# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="The plan of qarbctl setup for a store 100 ms away has a longer sync_timeout and the requests of a month. Missing credentials, a secret in the address, and a store with versions are refused"
LAB_ARBITERS=bucket
LAB_PACEMAKER=no
LAB_FENCING=no
lab_bucket_far

# A shell on node2 stands for ssh, and takes what the command sends. It needs no sshd.
serve_as_node2()
{
	mkdir "$LAB_DIR/path"
	ln -s "$LAB_QARBCTL" "$LAB_DIR/path"
	mkfifo "$LAB_DIR"/ssh.{command,in,out}
	cat >"$LAB_DIR/path/ssh" <<-'END'
		#!/bin/bash
		[[ " $* " != *" -G "* ]] || exec echo "user root"
		words=" $*"
		echo "qarbctl ${words##*qarbctl }" >/run/lab/ssh.command
		cat >/run/lab/ssh.in
		cat /run/lab/ssh.out
	END
	chmod +x "$LAB_DIR/path/ssh"
	# shellcheck disable=SC2016
	lab_bg node2 ssh.out env PATH="/run/lab/path:$PATH" sh -c 'while read -r line </run/lab/ssh.command; do
		sh -c "$line" </run/lab/ssh.in >/run/ssh.said 2>&1; cat /run/ssh.said >/run/lab/ssh.out; done'
}

# setup_says EXIT-CODE PATTERN [ADDRESS]
setup_says()
{
	lab_answers node1 "$1" "$2" env PATH="/run/lab/path:$PATH" qarbctl setup --dry-run --verbose "${3:-$(lab_bucket_device)}"
}

scenario()
{
	serve_as_node2
	lab_bucket_start
	lab_arbiter_slow bucket "$LAB_STORE_MS"
	lab_bucket_trust node1
	setup_says 1 "no credentials: .* $LAB_BUCKET_FILE"
	setup_says 2 '^qarbctl: the address of the bucket: ' "s3://user:hidden@quorum/lab?endpoint=https://$(lab_addr bucket):9000"
	lab_bucket_credentials node1
	setup_says 0 'interval_ms: [0-9]+ is chosen.*sync_timeout is [3-9][0-9]{3} instead of 2250.* reads a month: .1[.]00 .*nothing was changed'
	lab_answers node2 0 '^$' find /etc /run -maxdepth 2 -name '*.credentials'
	lab_bucket_owner versions quorum
	setup_says 4 'cannot be an arbiter: .*version' "$(lab_bucket_device | sed s,/lab,/other,)"
	scene_no_secret_is_logged
}
