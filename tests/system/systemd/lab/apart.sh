# SPDX-License-Identifier: GPL-2.0-or-later
#
# Runs the script $here/run again with its arguments, in a mount namespace of its own. Makes the directory $run and the
# cgroup $group. However the script ends, both are removed, and all processes in the cgroup are killed. The script
# defines skip_all.

: "${here:?}" "${arguments[*]-}"

# What is mounted here ends with this process.
if [ -z "${SYSTEMD_RUN_APART:-}" ]; then
	[ "$(id -u)" = 0 ] || skip_all "it needs root"
	why=$(unshare --mount --net --uts --ipc --pid --cgroup --fork true 2>&1) || skip_all "no namespaces: $why"
	SYSTEMD_RUN_APART=yes exec unshare --mount --propagation private -- "$here/run" "${arguments[@]}"
fi

run=$(mktemp -d) || exit 1
group=$run/cgroup/qarb-systemd-$$

clean_up() {
	trap '' INT TERM HUP
	if [ -d "$group" ]; then
		: >"$run/queue"
		# A group can be removed only when the kernel has finished with its processes.
		for _ in {1..100}; do
			echo 1 >"$group/cgroup.kill"
			find "$group" -depth -type d -delete 2>/dev/null && break
			sleep 0.2
		done
	fi
	wait
	umount "$run/cgroup" 2>/dev/null
	rm -rf --one-file-system "$run"
}
trap clean_up EXIT
trap 'exit 130' INT
trap 'exit 143' TERM HUP

mkdir "$run"/{cgroup,lab,taken,trees}
why=$(mount -t cgroup2 cgroup2 "$run/cgroup" 2>&1 && mkdir "$group" 2>&1) || skip_all "no cgroups: $why"
[ -e "$group/cgroup.kill" ] || skip_all "no cgroup.kill: it needs Linux 5.14"
