# SPDX-License-Identifier: GPL-2.0-or-later
# Everything that touches the world, one folder for each process of the daemon; shared/ has what all of
# them use. Uses base, model, wire, client and the door of core.
PKGS.qarbd/shell := libqb libvotequorum libcmap libcpg libcorosync_common libnbd
PKGS.qarbd/shell/config := libcmap
PKGS.qarbd/shell/disk := libnbd
PKGS.qarbd/shell/service := libqb libcpg
PKGS.qarbd/shell/shared := libcorosync_common
PKGS.qarbd/shell/voter := libvotequorum libcmap libcpg
