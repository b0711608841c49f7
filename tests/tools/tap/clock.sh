# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=sh
#
# The clock for the deadlines of tests. `date` and bash's SECONDS follow the time of day, which jumps ahead when a
# virtual machine resumes.

# The time since the boot, in steps of 10 ms.
clock_ms() {
	read -r clock_uptime _ </proc/uptime
	echo "${clock_uptime%.*}${clock_uptime#*.}0"
}

clock_s() { echo $(($(clock_ms) / 1000)); }
