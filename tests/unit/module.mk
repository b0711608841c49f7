# SPDX-License-Identifier: GPL-2.0-or-later
# test_<stem>.c: one cmocka program each, linked with all rooms; other .c files go to every test.
PKGS.tests/unit := cmocka libqb libvotequorum libcmap libcpg blkid libxml-2.0 libnbd pacemaker-fencing
LDFLAGS.test_confmap := -Wl,--wrap=cmap_connect,--wrap=cmap_finalize,--wrap=cmap_track_add,--wrap=cmap_get,--wrap=cmap_get_uint8,--wrap=cmap_iter_init,--wrap=cmap_iter_next,--wrap=cmap_iter_finalize
LDFLAGS.test_supervisor := -Wl,--wrap=fork,--wrap=log_sink_direct,--wrap=decider_run,--wrap=voter_run,--wrap=service_run,--wrap=checker_run,--wrap=self_fence_open,--wrap=self_fence_contained,--wrap=proc_lock_memory,--wrap=sched_setscheduler
LDFLAGS.test_service := -Wl,--wrap=cluster_start,--wrap=ipc_server_open,--wrap=qb_loop_create,--wrap=qb_loop_run,--wrap=log_sink_open,--wrap=log_sink_write,--wrap=log_sink_close,--wrap=recorder_open,--wrap=blackbox_save
LDFLAGS.test_nowayout := -Wl,--wrap=ioctl,--wrap=self_fence_find
LDFLAGS.test_self_fence := -Wl,--wrap=opendir,--wrap=fopen,--wrap=kill
LDFLAGS.test_check := -Wl,--wrap=geteuid,--wrap=blkdev_find_label
LDFLAGS.test_ipc_server := -Wl,--wrap=getgrnam,--wrap=getpwnam
LDFLAGS.test_releases := -Wl,--wrap=cpg_initialize,--wrap=cpg_join,--wrap=cpg_finalize,--wrap=cpg_mcast_joined,--wrap=peer_name_trusted
LDFLAGS.test_cluster := -Wl,--wrap=confmap_connect,--wrap=confmap_fd,--wrap=confmap_dispatch,--wrap=confmap_read,--wrap=confmap_last_reload,--wrap=confmap_wait_for_all,--wrap=hellocpg_connect,--wrap=configured_before,--wrap=configured_mark,--wrap=nowayout_warn
LDFLAGS.test_recorder := -Wl,--wrap=open,--wrap=clock_day_ms
LDFLAGS.test_remote := -Wl,--wrap=getaddrinfo
LDFLAGS.test_ringtest := -Wl,--wrap=cpg_initialize,--wrap=cpg_join,--wrap=cpg_finalize,--wrap=cpg_mcast_joined,--wrap=peer_name_check,--wrap=clock_now_ms
