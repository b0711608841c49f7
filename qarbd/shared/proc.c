/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "qarbd/shared/proc.h"

#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <limits.h>
#include <sched.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/random.h>
#include <sys/resource.h>
#include <sys/syscall.h>
#include <unistd.h>

#include "model/config_key.h"
#include "qarbd/shared/log.h"
#include "sys/smallfile.h"

enum {
	/* corosync's dispatch functions keep a message of 1 MiB on the stack. */
	PROC_STACK_LIMIT = 2048 * 1024,
	PROC_STACK_TOUCHED = 192 * 1024,
	/* No code of qarbd's libraries is this large, but libxml2 may bring 30 MiB of Unicode. */
	PROC_HUGE_TABLE = 16 * 1024 * 1024,
	PROC_IOPRIO_WHO = 1,		/* IOPRIO_WHO_PROCESS */
	PROC_IOPRIO_RT = (1 << 13) | 0, /* class real-time, highest level */
};

/* The sanitizer's shadow memory spans terabytes, and must not be touched. */
#ifdef __SANITIZE_ADDRESS__
#define PROC_MAY_LOCK false
#else
#define PROC_MAY_LOCK true
#endif

static char *proc_argv;
static size_t proc_argv_size;

void proc_init(int argc, char **argv)
{
	char *end = argv[argc - 1] + strlen(argv[argc - 1]);

	/* The environment follows the arguments in memory. Copy it elsewhere, to make room for
	 * longer process names. */
	for (char **variable = environ; *variable == end + 1; variable++) {
		char *copy = strdup(*variable);

		if (copy == nullptr)
			break;
		end = *variable + strlen(*variable);
		*variable = copy;
	}
	proc_argv = argv[0];
	proc_argv_size = (size_t)(end - argv[0]);
}

void proc_name(const char *name)
{
	(void)prctl(PR_SET_NAME, (unsigned long)name, 0, 0, 0);
	if (proc_argv_size != 0) {
		memset(proc_argv, 0, proc_argv_size);
		(void)snprintf(proc_argv, proc_argv_size, "%s", name);
	}
}

void proc_default_signals(void)
{
	sigset_t none;

	for (int number = 1; number <= SIGRTMAX; number++) {
		struct sigaction now;

		/* Reset only ignored signals: a handler can only come from one of our libraries. */
		if (number != SIGHUP && sigaction(number, nullptr, &now) == 0 &&
		    now.sa_handler == SIG_IGN)
			(void)signal(number, SIG_DFL);
	}
	(void)sigemptyset(&none);
	(void)sigprocmask(SIG_SETMASK, &none, nullptr);
}

void proc_small_stack(void)
{
	struct rlimit l;

	if (getrlimit(RLIMIT_STACK, &l) != 0)
		return;
	l.rlim_cur = PROC_STACK_LIMIT;
	(void)setrlimit(RLIMIT_STACK, &l);
}

static void proc_touch_stack(void)
{
	volatile unsigned char stack[PROC_STACK_TOUCHED];

	for (size_t i = 0; i < sizeof(stack); i += 1024)
		stack[i] = 0;
}

bool proc_first_warning(_Atomic uint32_t *warned, enum proc_warning what)
{
	return (atomic_fetch_or(warned, 1U << what) & 1U << what) == 0;
}

static void proc_avoid_oom_kill(_Atomic uint32_t *warned)
{
	int fd = open("/proc/self/oom_score_adj", O_WRONLY | O_CLOEXEC);
	bool done = fd >= 0 && write(fd, "-1000", 5) == 5;

	if (!done && proc_first_warning(warned, PROC_WARN_OOM))
		log_warning(
			"oom_score_adj -1000 not permitted: the kernel may kill this process when "
			"memory is short");
	if (fd >= 0)
		(void)close(fd);
}

enum { LOWEST_PRIORITY = 1, COROSYNC_PRIORITY = 99 };

static bool proc_has_one_processor(void)
{
	cpu_set_t usable;

	return sched_getaffinity(0, sizeof(usable), &usable) == 0 && CPU_COUNT(&usable) == 1;
}

uint32_t proc_priority(const struct config *c)
{
	if (c->priority != 0)
		return c->priority;
	/* Corosync can spin while it waits for the vote (corosync.md). On its processor, a
	 * lower real-time priority then gets no time at all. */
	if (c->scheduler == SCHEDULER_RR && proc_has_one_processor())
		return COROSYNC_PRIORITY;
	return LOWEST_PRIORITY;
}

static bool proc_set_scheduler(int policy, uint32_t priority)
{
	struct sched_param p = { .sched_priority = policy == SCHED_OTHER ? 0 : (int)priority };

	return sched_setscheduler(0, policy, &p) == 0;
}

void proc_schedule(const struct config *c, _Atomic uint32_t *warned)
{
	int policy = c->scheduler == SCHEDULER_FIFO ? SCHED_FIFO : SCHED_RR;
	uint32_t priority = proc_priority(c);
	const char *instead;
	int error;

	if (c->scheduler == SCHEDULER_OTHER)
		policy = SCHED_OTHER;
	if (proc_set_scheduler(policy, priority))
		return;
	error = errno;
	/* RLIMIT_RTPRIO may allow less, and any real-time priority ranks above ordinary load. */
	instead = proc_set_scheduler(policy, LOWEST_PRIORITY) ? "with priority 1" : "without it";
	if (proc_first_warning(warned, PROC_WARN_SCHEDULER))
		log_warning("scheduler %s, priority %u not permitted (%s): continuing %s",
			    config_key_word(KEY_scheduler, c->scheduler), priority, strerror(error),
			    instead);
}

/* mlockall() locks a page only at its first use, which may have to wait for the system disk. So
 * this reads the pages in advance, except for those that would waste megabytes: shared mappings,
 * such as corosync's IPC rings, and huge tables. */
void proc_lock_mappings(void)
{
	FILE *f = PROC_MAY_LOCK ? fopen("/proc/self/maps", "re") : nullptr;
	char line[PATH_MAX];

	while (f != nullptr && fgets(line, sizeof(line), f) != nullptr) {
		unsigned long from, to;
		char rights[8];

		if (sscanf(line, "%lx-%lx %7s", &from, &to, rights) != 3 || rights[0] != 'r' ||
		    rights[3] != 'p')
			continue;
		if (rights[1] == 'w' || to - from < PROC_HUGE_TABLE)
			(void)mlock((void *)from, to - from);
	}
	if (f != nullptr)
		(void)fclose(f);
}

void proc_lock_memory(_Atomic uint32_t *warned)
{
	if (!PROC_MAY_LOCK)
		return;
	if (mlockall(MCL_CURRENT | MCL_FUTURE | MCL_ONFAULT) != 0 &&
	    proc_first_warning(warned, PROC_WARN_MEMORY))
		log_warning("memory cannot be locked (%s): paging may delay the vote",
			    strerror(errno));
	proc_touch_stack();
	proc_lock_mappings();
}

void proc_realtime(const struct config *c, _Atomic uint32_t *warned)
{
	/* The priority comes first, because locking takes CPU time, and a lease may be running. */
	if (c->scheduler != SCHEDULER_OTHER)
		proc_schedule(c, warned);
	proc_lock_memory(warned);
	if (syscall(SYS_ioprio_set, PROC_IOPRIO_WHO, 0, PROC_IOPRIO_RT) != 0 &&
	    proc_first_warning(warned, PROC_WARN_IO))
		log_warning("real-time I/O priority not permitted (%s): continuing without it",
			    strerror(errno));
	proc_avoid_oom_kill(warned);
}

bool proc_start_ticks(int32_t pid, uint64_t *ticks)
{
	char path[64];
	char text[512];
	const char *at;
	ssize_t n;

	*ticks = 0;
	(void)snprintf(path, sizeof(path), "/proc/%d/stat", (int)pid);
	n = smallfile_read(AT_FDCWD, path, 0, text, sizeof(text) - 1);
	if (n <= 0)
		return n == 0 || errno == ENOENT || errno == ESRCH;
	text[n] = 0;
	at = strrchr(text, ')'); /* the name before it may contain anything */
	if (at == nullptr || at[1] == 0)
		return false;
	if (at[2] == 'Z' || at[2] == 'X')
		return true;
	/* state is field 3, starttime field 22 */
	at++;
	for (int field = 3; field < 22 && at != nullptr; field++)
		at = strchr(at + 1, ' ');
	return at != nullptr && sscanf(at, "%" SCNu64, ticks) == 1;
}

int32_t proc_next(DIR *proc)
{
	const struct dirent *e;

	while (proc != nullptr && (e = readdir(proc)) != nullptr)
		if (e->d_name[0] >= '1' && e->d_name[0] <= '9')
			return (int32_t)strtol(e->d_name, nullptr, 10);
	return 0;
}

bool proc_has_open(int32_t pid, const char *path)
{
	char dir[32];
	char name[PATH_MAX], real[PATH_MAX];
	const struct dirent *e;
	bool found = false;
	DIR *d;

	(void)snprintf(dir, sizeof(dir), "/proc/%d/fd", (int)pid);
	d = pid != getpid() && realpath(path, real) != nullptr ? opendir(dir) : nullptr;
	while (d != nullptr && !found && (e = readdir(d)) != nullptr) {
		ssize_t n = readlinkat(dirfd(d), e->d_name, name, sizeof(name) - 1);

		if (n <= 0)
			continue;
		name[n] = 0;
		found = strcmp(name, real) == 0;
	}
	if (d != nullptr)
		(void)closedir(d);
	return found;
}

void proc_name_of(int32_t pid, char name[PROC_NAME_SIZE])
{
	char path[32];

	(void)snprintf(path, sizeof(path), "/proc/%d/comm", (int)pid);
	(void)smallfile_read_line(path, name, PROC_NAME_SIZE);
}

int32_t proc_find_holder(const char *path, const char *prefix, char name[PROC_NAME_SIZE])
{
	DIR *d = opendir("/proc");
	int32_t pid;

	do {
		pid = proc_next(d);
		proc_name_of(pid, name);
	} while (pid != 0 &&
		 (strncmp(name, prefix, strlen(prefix)) != 0 || !proc_has_open(pid, path)));
	if (d != nullptr)
		(void)closedir(d);
	return pid;
}

uint64_t proc_random(void)
{
	uint64_t r = 0;

	while (getrandom(&r, sizeof(r), 0) != (ssize_t)sizeof(r) || r == 0)
		;
	return r;
}
