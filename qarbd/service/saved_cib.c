/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Publishes whether Pacemaker fences first, has promoted roles, and how long it waits for sbd.
 * It also publishes the service addresses.
 * Pacemaker replaces its saved CIB atomically after each change of the configuration, until a write
 * fails. This one source serves at boot, and without a fence bridge.
 */
#include "qarbd/service/service.h"

#include <poll.h>
#include <sys/stat.h>
#include <unistd.h>

#include "config/sbd_cover.h"
#include "qarbd/shared/log.h"
#include "sys/clock.h"
#include "sys/smallfile.h"
#include "sys/thread.h"

enum {
	SAVED_CIB_INTERVAL_MS = 1000,
	SAVED_CIB_START_MS = 300, /* the longest delay of qarbd's start by a slow file system */
	SAVED_CIB_STACK_SIZE = 512 * 1024,
};

struct saved_cib {
	struct stat file; /* just before it was read */
	struct fences_first result;
	struct stat sbd_pid; /* just before sbd's times were read */
	struct sbd_times sbd;
};

static bool is_same_file(const struct stat *a, const struct stat *b)
{
	return a->st_ino == b->st_ino && a->st_size == b->st_size &&
	       a->st_ctim.tv_sec == b->st_ctim.tv_sec && a->st_ctim.tv_nsec == b->st_ctim.tv_nsec;
}

static void publish_addresses(struct shm *m)
{
	struct service_addresses now, before = {};

	service_addresses_read(FENCES_FIRST_SAVED, &now);
	(void)LATEST_GET(&m->addresses, &before);
	if (memcmp(&now, &before, sizeof(now)) == 0)
		return;
	LATEST_PUT(&m->addresses, &now);
	shm_wake(m, PROC_CHECKS);
}

static void saved_cib_update(struct saved_cib *w, struct shm *m)
{
	struct stat file = {};

	/* The saved CIB stays behind when Pacemaker is removed. */
	if (access("/usr/sbin/pacemakerd", F_OK) != 0 &&
	    access("/usr/local/sbin/pacemakerd", F_OK) != 0) {
		w->result = (struct fences_first){ .reason = "Pacemaker is not installed" };
		return;
	}
	if (stat(FENCES_FIRST_SAVED, &file) == 0 && w->result.known &&
	    is_same_file(&file, &w->file))
		return;
	w->file = file;
	w->result = fences_first_decide(FENCES_FIRST_SAVED);
	publish_addresses(m);
	/* A disk of sbd may hang, so it is tried again only at such rare moments. */
	if (w->sbd.watchdog_s == 0)
		w->sbd_pid = (struct stat){};
}

/* sbd reads its settings only when it starts. At a shutdown it may end before qarbd, and that must
 * not change what the two nodes store. */
static void update_sbd(struct saved_cib *w)
{
	struct stat pid;

	if (stat(SBD_PID_FILE, &pid) != 0) {
		if (!sbd_is_enabled())
			w->sbd = (struct sbd_times){};
	} else if (!w->result.fences_first && !is_same_file(&pid, &w->sbd_pid)) {
		w->sbd_pid = pid;
		w->sbd = sbd_read_times(nullptr);
	}
}

static void publish_sbd(const struct saved_cib *w, struct shm *m)
{
	uint32_t spare_s = sbd_cover_spare_s(&w->sbd, &w->result);

	if (atomic_exchange(&m->sbd_spare_s, spare_s) != spare_s)
		shm_wake(m, PROC_DECIDER);
	LATEST_PUT(&m->sbd_times, &w->sbd);
}

static void publish_fact(struct shm *m, _Atomic bool *fact, bool value)
{
	if (atomic_exchange(fact, value) != value)
		shm_wake(m, PROC_DECIDER);
}

static void *saved_cib_run(void *user)
{
	struct shm *m = user;
	struct pollfd wake = { .fd = m->wake_fd[PROC_FILES], .events = POLLIN };
	struct saved_cib w = {};

	log_init_thread(PROC_FILES);
	for (;;) {
		shm_drain(wake.fd);
		last_record_follow(m, STATE_DIR);
		saved_cib_update(&w, m);
		publish_fact(m, &m->fences_first, w.result.fences_first);
		publish_fact(m, &m->leaves_running, w.result.leaves_running);
		publish_fact(m, &m->lacks_roles, !w.result.has_roles);
		update_sbd(&w);
		publish_sbd(&w, m);
		LATEST_PUT(&m->fences_first_reason, &w.result);
		(void)poll(&wake, 1, SAVED_CIB_INTERVAL_MS);
	}
	return nullptr;
}

enum rc saved_cib_start(struct shm *m)
{
	uint64_t until_ms = clock_now_ms() + SAVED_CIB_START_MS;

	if (!thread_start(saved_cib_run, m, SAVED_CIB_STACK_SIZE))
		return RC_AGAIN;
	while (LATEST_COUNT(&m->fences_first_reason) == 0 && clock_now_ms() < until_ms)
		(void)poll(nullptr, 0, 1);
	return RC_OK;
}
