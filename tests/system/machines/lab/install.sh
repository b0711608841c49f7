# SPDX-License-Identifier: GPL-2.0-or-later
#
# The second snapshot, with which each scenario starts: qarb is installed, and the nodes have the LUN of array 1.

# shellcheck disable=SC2034 # for restore()
snapshot=${image:?}/snapshot
step "the nodes continue from the first snapshot" both restore
step "qarb is installed" both install_qarb
step "the nodes log in to array 1" add_array 1
step "the third machine continues" restore arbiter
step "the witness is installed" install_qarb arbiter
step "the cluster is healthy" within 60 pacemaker_is_ready
step "the guests are saved" save_all "${lab:?}/../installed"
