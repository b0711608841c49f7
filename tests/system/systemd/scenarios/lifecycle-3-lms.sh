# SPDX-License-Identifier: GPL-2.0-or-later
#
# Three nodes, lms: setup, set, arbiter replace with a node off, its return, undo and remove keep quorum.
# Needs: own-cluster

. "${here:?}/lab/lifecycle.sh"

make_nodes 3 ''
lifecycle lms node3
