# SPDX-License-Identifier: GPL-2.0-or-later
# The service on a third machine: a plugin of nbdkit, and qarb-witness, which runs nbdkit with it.
# Uses base, model and wire, and needs neither corosync nor Pacemaker.
PKGS.witness := nbdkit
