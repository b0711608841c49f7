# SPDX-License-Identifier: GPL-2.0-or-later
#
# A running cluster with a witness and the packages of 1.1.0 is upgraded by upgrading.md.
# Needs: own-cluster packages release-1.1.0

release=1.1.0
# shellcheck source=../lab/upgrade.sh
. "${here:?}/lab/upgrade.sh"

make_old_witness_cluster
uuid=$(uuid_of "witness:${third:?}")
step "the disk has a UUID" test -n "$uuid"
upgrade_cluster "witness:$third"
step "the disk is the one that $release has made" test "$uuid" = "$(uuid_of "witness:$third")"
step "pcs shows the device" eval "told pcs quorum device status | grep '^State:\s*Connected'"
