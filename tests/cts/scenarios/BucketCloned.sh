# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
. "$LAB_TOP/tests/cts/scenarios/SharedCloned.sh"
SCENARIO_TEXT="An exact copy of node1 starts twice while the pair rests. A bucket keeps no copy out, but the copy notices node1"
lab_bucket_pair

# The credentials are among the files that are copied.
give_arbiter() { :; }
