# SPDX-License-Identifier: GPL-2.0-or-later
#
# Four nodes, lms, from corosync-qdevice: setup, set, arbiter replace with a node off, its return, undo and remove keep quorum.
# Needs: own-cluster

. "${here:?}/lab/lifecycle.sh"

make_qdevice_nodes 4 lms
lifecycle lms node2
