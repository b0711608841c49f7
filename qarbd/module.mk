# SPDX-License-Identifier: GPL-2.0-or-later
# The daemon: one directory for each of its processes, and shared/ for what all of them use.
PKGS.qarbd := libqb libvotequorum libcmap libcpg libcorosync_common libnbd
PKGS.qarbd/worker := libnbd
PKGS.qarbd/service := libqb libcmap libcpg
PKGS.qarbd/shared := libcorosync_common
PKGS.qarbd/voter := libvotequorum libcmap libcpg
