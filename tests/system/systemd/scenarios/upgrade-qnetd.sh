# SPDX-License-Identifier: GPL-2.0-or-later
#
# A running cluster with a qnetd and the packages of 1.1.0 is upgraded by upgrading.md.
# Needs: own-cluster packages release-1.1.0

release=1.1.0
# shellcheck source=../lab/upgrade.sh
. "${here:?}/lab/upgrade.sh"

make_old_qnetd_cluster
upgrade_cluster qnetd
step "pcs shows the device" shows pcs quorum device status --full
