# SPDX-License-Identifier: GPL-2.0-or-later
#
# pcs starts and stops the local node without `pcs host auth`, also after setup.
# Needs: no-device only-pcs

. "${here:?}/lab/change.sh"

hosts=/var/lib/pcsd/known-hosts
step "pcs knows no hosts" both on mv $hosts $hosts.away
set_up_witness
there=$(idle)
step "pcs stops $there" on "$there" pcs cluster stop --force
step "pcs starts it" on "$there" pcs cluster start
recovers
step "pcs knows the hosts again" both on mv $hosts.away $hosts
