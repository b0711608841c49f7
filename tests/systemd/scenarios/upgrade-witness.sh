# SPDX-License-Identifier: GPL-2.0-or-later
#
# A running cluster with a witness and the packages of 1.0.0 is upgraded by upgrading.md.
# Needs: own-cluster packages release-1.0.0

release=1.0.0
# shellcheck source=../lab/upgrade.sh
. "${here:?}/lab/upgrade.sh"

make_old_witness_cluster
upgrade_cluster witness:arbiter.example.org
step "pcs shows the device" eval "told pcs quorum device status | grep '^State:\s*Connected'"
fails_over
