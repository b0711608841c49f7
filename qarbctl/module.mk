# SPDX-License-Identifier: GPL-2.0-or-later
# qarbctl: one directory for each group of commands, and shared/.
PKGS.qarbctl := libqb libcmap blkid libnbd libxml-2.0
PKGS.qarbctl/convert := libxml-2.0
PKGS.qarbctl/disk := libcmap blkid
PKGS.qarbctl/shared := libqb libcmap
