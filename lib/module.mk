# SPDX-License-Identifier: GPL-2.0-or-later
# What the programs share: one static library for each directory.
CFLAGS.lib/core := -Wswitch-enum
PKGS.lib/client := libqb libcmap
PKGS.lib/disk := libnbd
