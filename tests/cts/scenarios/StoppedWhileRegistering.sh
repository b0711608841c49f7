# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="qarbd is stopped while corosync forms a ring and has yet to answer its registration: corosync survives"
LAB_DEVICE=qarb
LAB_PACEMAKER=no
LAB_FENCING=no
# The ring forms 8.8 s after the cut.
LAB_TOKEN=4000
# With it a use of memory that was freed is no longer harmless by chance.
LAB_COROSYNC_ENV=MALLOC_PERTURB_=165

scenario()
{
	scene_end_while_registering lab_device_stop node1
}
