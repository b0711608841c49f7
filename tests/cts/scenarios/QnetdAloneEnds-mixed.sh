# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
# shellcheck source=QnetdAloneEnds.sh
. "$LAB_TOP/tests/cts/scenarios/QnetdAloneEnds.sh"
SCENARIO_TEXT="A peer with corosync-qdevice and ffsplit returns after qarbctl alone: that ends, and both get the vote"
LAB_NET_QARBD=node1
