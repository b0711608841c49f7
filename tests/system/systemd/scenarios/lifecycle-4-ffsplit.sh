# SPDX-License-Identifier: GPL-2.0-or-later
#
# Four nodes, ffsplit, from corosync-qdevice: setup, set, arbiter replace with a node off, its return, undo and remove keep quorum.
# Needs: own-cluster

. "${here:?}/lab/lifecycle.sh"

make_qdevice_nodes 4 ffsplit
lifecycle ffsplit node4
