# SPDX-License-Identifier: GPL-2.0-or-later
# qarb-crm. Uses base, model, command, and of the shell the reading of corosync.conf. The CIB is libxml2's; times,
# exit codes and the upgrade of old schemas are libcrmcommon's, whose pkg-config name is "pacemaker".
PKGS.crm-snippets := pacemaker libxml-2.0
PKGS.crm-snippets/rules := pacemaker libxml-2.0
# libxml2's BAD_CAST casts away const, which clang judges where it is used.
CFLAGS.crm-snippets := -Wno-cast-qual
CFLAGS.crm-snippets/rules := -Wno-cast-qual
