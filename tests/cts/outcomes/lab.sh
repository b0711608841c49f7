# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
#
# The scenario that cluster.py runs. It boots the machines, prints the directory of the test cluster, and keeps
# it until standard input ends.
LAB_DEVICE=absent
LAB_START_NODES=none
LAB_SAMPLER=no

scenario()
{
	echo "$LAB_DIR"
	read -r || :
}

scenario_audit() { :; }
