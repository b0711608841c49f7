# SPDX-License-Identifier: GPL-2.0-or-later
#
# An update of corosync waits on the serving node. No command of the manual installs it, and the packages can be installed.
# Needs: own-cluster packages

. "${here:?}/lab/change.sh"
. "$here/lab/archive.sh"

refuses() { exits "$@" >"${lab:?}/refusal" && grep -x '  replace corosync' "$lab/refusal"; }
cluster_of() { on "$1" sh -c 'pidof corosync pacemakerd && dpkg-query --show corosync'; }

make_cluster --enable
node=$(serving)
before=$(cluster_of "$node")
step "an update of corosync waits" offer_package "$node" corosync 's/^Version: /&9:/'
step "the headers need it" offer_package "$node" pacemaker-dev 's/^Depends: /&corosync (>= 9:0), /'
step "they are not installed" on "$node" dpkg --remove pacemaker-dev

step "the README's command refuses" refuses 1 told follow README.md "$node" 'setup/machine node'
step "so does build-dep" refuses 4 told on "$node" sh -c 'cd ~/qarb && setup/qarb-apt build-dep -y ./'
step "the node gets packages that were built elsewhere" put "$node" /root "$lab"/trees/packages/*
step "it installs them" follow doc/start/install.md "$node" '^./qarb-apt install ' -y
step "it has qarb" on "$node" qarbctl --version
step "nothing was updated or restarted" test "$before" = "$(cluster_of "$node")"
steady

step "plain apt-get installs the headers" on "$node" apt-get install -y -o Dpkg::Options::=--force-confold pacemaker-dev
step "that does stop the service" within 60 eval "new_events | grep 'app stops on $node'"
