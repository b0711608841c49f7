# SPDX-License-Identifier: GPL-2.0-or-later
#
# ssh as sites have it: forced commands, a user with sudo, banners, chatty shells, a limit on logins, and a broken connection.
# Needs: no-device only-crmsh

. "${here:?}/lab/change.sh"

witness=witness:arbiter.example.org
said() { grep -e "$1" "${lab:?}/said"; }
lacks() { ! said "$1"; }
ends_with() { tail -n 1 "$lab/said" | grep -e "$1"; }
# ask SECONDS NODE ARGUMENT...: keeps the output for said.
ask() {
	deadline=$1 told on "$2" qarbctl "${@:3}" >"$lab/said"
}

# fails_at_once TEXT
fails_at_once() {
	step "setup fails at once" exits 1 ask 40 node1 setup --yes $witness
	step "it says: $1" said "$1"
	step "it does not blame the release" lacks release
	step "its last line is true" ends_with 'nothing was changed'
	step "nothing has changed" as_before
}

# force NODE EXIT-CODE: as cloud images do for root.
force() { sed "s/^/command=\"echo Log in as admin.; exit $2\" /" "$lab/authorized_keys" >"$lab/$1/ssh/authorized_keys"; }

# add_admin MACHINE: root is refused. The shell of admin prints on both streams, without a last line end.
add_admin() {
	force "$1" 0 && on "$1" sh -e -c '
		useradd --password "*" --shell /bin/bash --home-dir /var/lib/admin --create-home admin
		echo "admin ALL=(root) NOPASSWD: /usr/sbin/qarbctl, /usr/bin/cat" >/etc/sudoers.d/admin
		echo "echo Welcome: 1; echo Welcome >&2; printf Welcome" >/var/lib/admin/.bashrc
		install -d -o admin /var/lib/admin/.ssh
		install -o admin /dev/stdin /var/lib/admin/.ssh/authorized_keys
		echo Welcome >/etc/issue.net
		echo "Banner /etc/issue.net" >/etc/ssh/sshd_config.d/banner.conf
		systemctl restart ssh' <"$lab/authorized_keys"
}

remove_admin() {
	cp "$lab/authorized_keys" "$lab/$1/ssh/" && on "$1" sh -e -c '
		userdel --force --remove admin
		rm /etc/sudoers.d/admin /etc/ssh/sshd_config.d/banner.conf
		systemctl restart ssh'
}

# The rule of `ufw limit ssh`, which refuses the sixth login within 30 s.
limit_logins() {
	local new=(iptables "$2" INPUT -p tcp --dport 22 -m conntrack --ctstate NEW -m recent)
	on "$1" "${new[@]}" --set && on "$1" "${new[@]}" --update --seconds 30 --hitcount 6 -j REJECT
}

logins() { logged node2 ssh 'Accepted publickey for admin' | wc -l; }
ssh_has_ended() { ! on node1 sh -c 'pgrep -ax ssh || ls /run/qarbctl-ssh-*'; }
# A command that an earlier scenario has killed leaves its connection open for a while, and the next command uses it.
# shellcheck disable=SC2016 # for the shell of the node
close_connections() { on "$1" sh -c 'for socket in /run/qarbctl-ssh-*; do ssh -O exit -S "$socket" any || true; done'; }

end_connection() {
	local pid
	pid=$(logged node2 ssh 'Accepted publickey for admin' | sed -n '$s/.*sshd[a-z-]*\[\([0-9]*\)\].*/\1/p')
	# A child may end by itself meanwhile.
	on node2 sh -c "children=\$(pgrep -P $pid); kill $pid && { kill \$children; true; }" && echo "the connection was cut"
}

# cut_in STEP ARGUMENT...: node2 ends the connection when the command on node1 begins that step.
cut_in() {
	local line
	change "${@:2}" | while IFS= read -r line; do
		echo "$line"
		[[ $line != "[$1/"* ]] || end_connection
	done >"$lab/said"
	return "${PIPESTATUS[0]}"
}

# meanwhile: node1 waits at its question, and node2 begins the same change.
meanwhile() {
	: >"$lab/first"
	# shellcheck disable=SC2094 # the answer waits for the question
	{
		within 60 grep -q 'Go on' "$lab/first" && ask 20 node2 timing --apply --token=4000 --yes
		echo $? >"$lab/second"
		echo n
	} | on node1 qarbctl timing --apply --token=4000 >"$lab/first" 2>&1
	[ "$(<"$lab/second")" = 4 ]
}

step "no earlier login lasts" both close_connections
step "the witness gets its command" add_witness arbiter
remember
for code in 142 0; do
	step "root's key on node2 has a forced command that exits with $code" force node2 $code
	fails_at_once "node2: Log in as admin"
done
step "node1 does not know the host key of node2" sed -i '/^node2 /d' "$lab/node1/ssh/known_hosts"
fails_at_once "node2: Host key verification failed"
step "it knows the key again" cp "$lab/known_hosts" "$lab/node1/ssh/"

for name in node2 arbiter; do
	step "only admin may log in to $name" add_admin $name
done
step "setup as root gets no key" exits 1 ask 40 node1 setup --yes $witness
step "it shows the reason" said "arbiter.example.org: Log in as admin"
step "node2 limits the logins" limit_logins node2 -A
step "setup works as admin" ask 200 node1 setup --yes --ssh-user=admin $witness
step "it shows nothing of the shells" lacks Welcome
step "it has logged in once" [ "$(logins)" = 1 ]
step "it has closed the connection" within 5 ssh_has_ended
arrived arbiter.example.org

printf '%s\n' 'User admin' 'RequestTTY force' 'RemoteCommand tmux' >"$lab/node1/ssh/config"
step "a second administrator is refused" meanwhile
step "the message names the first one" said 'a change is under way (process .* on node1)'
step "a change survives a broken connection, as the user of ssh_config" cut_in 1 timing --apply --token=4000
step "the connection did break" said 'the connection was cut'
step "its last line is true" ends_with 'vote: YES on all nodes'
arrived arbiter.example.org

rm "$lab/node1/ssh/config"
step "node2 no longer limits the logins" limit_logins node2 -D
for name in node2 arbiter; do
	step "root may log in to $name again" remove_admin $name
done
