# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="qarbd starts while the ring is broken, and is killed before the next ring: corosync survives"
LAB_DEVICE=qarb
LAB_PACEMAKER=no
LAB_FENCING=no
# The ring forms 8.8 s after the cut.
LAB_TOKEN=4000
# With this setting corosync crashes if it uses memory that it has freed.
LAB_COROSYNC_ENV=MALLOC_PERTURB_=165

scenario()
{
	scene_end_while_registering scene_daemon_killed node1
}
