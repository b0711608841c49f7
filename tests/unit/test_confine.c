/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What each child of the supervisor may still do. The processes and their rights are real. */
#include <fcntl.h>
#include <linux/capability.h>
#include <pwd.h>
#include <seccomp.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdlib.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <unistd.h>

#include <cmocka.h>

#include "fixture_skip.h"
#include "qarbd/supervisor/supervisor.h"

/* A child's exit status has these bits. */
enum {
	READS_KEY = 1 << 0,
	SETS_OOM_SCORE = 1 << 1,
	WRITES_KEY = 1 << 2,
	IS_ROOT = 1 << 3,
	WRITES_CONFIG = 1 << 4,
	EXECUTES = 1 << 5,
	CHANGES_USER = 1 << 6,
	AS_USER = READS_KEY | SETS_OOM_SCORE,
	AS_ROOT = AS_USER | WRITES_KEY | IS_ROOT,
	UNCONFINED = AS_ROOT | WRITES_CONFIG | EXECUTES | CHANGES_USER,
	USER_ID = 64990,
};

static struct shm *m;
static char key[32];
static struct lacks {
	bool user, seccomp;
	uint32_t capabilities;
} lacks;

struct passwd *__wrap_fgetpwent(FILE *f);
int __real_seccomp_load(scmp_filter_ctx filter);
int __wrap_seccomp_load(scmp_filter_ctx filter);
[[gnu::alias("report_rights")]]
void __wrap_decider_run(struct shm *shm);
[[gnu::alias("report_rights")]]
void __wrap_voter_run(struct shm *shm);
[[gnu::alias("report_rights")]]
void __wrap_service_run(struct shm *shm);
[[gnu::alias("report_rights")]]
void __wrap_checker_run(struct shm *shm);
void __wrap_worker_run(struct shm *shm, uint32_t index);

struct passwd *__wrap_fgetpwent(FILE *)
{
	static char name[] = "qarbd";
	static struct passwd user = { .pw_name = name, .pw_uid = USER_ID, .pw_gid = USER_ID };

	return lacks.user ? nullptr : &user;
}

int __wrap_seccomp_load(scmp_filter_ctx filter)
{
	return lacks.seccomp ? -ECANCELED : __real_seccomp_load(filter);
}

static void report_rights(struct shm *shm)
{
	int rights = 0;

	if (access(key, R_OK) == 0 && open(key, O_RDONLY) >= 0)
		rights |= READS_KEY;
	if (open("/proc/self/oom_score_adj", O_WRONLY) >= 0)
		rights |= SETS_OOM_SCORE;
	if (open(key, O_WRONLY) >= 0)
		rights |= WRITES_KEY;
	if (getuid() == 0 || getgid() == 0)
		rights |= IS_ROOT;
	if (mprotect(shm->guarded, SHM_GUARDED_SIZE, PROT_READ | PROT_WRITE) == 0)
		rights |= WRITES_CONFIG;
	if (execl("/nonexistent", "nothing", nullptr) != 0 && errno == ENOENT)
		rights |= EXECUTES;
	if (setuid(USER_ID + 1) == 0)
		rights |= CHANGES_USER;
	_exit(rights);
}

void __wrap_worker_run(struct shm *shm, uint32_t)
{
	/* The configuration was published after confine_prepare(). */
	if (LATEST_COUNT(&shm->config) != 0)
		report_rights(shm);
}

/* returns: those that are left. */
static uint32_t drop_capabilities(uint32_t dropped)
{
	struct __user_cap_header_struct header = { .version = _LINUX_CAPABILITY_VERSION_3 };
	struct __user_cap_data_struct has[_LINUX_CAPABILITY_U32S_3] = {};

	assert_int_equal(syscall(SYS_capget, &header, has), 0);
	has[0].permitted = has[0].effective &= ~dropped;
	assert_int_equal(syscall(SYS_capset, &header, has), 0);
	return has[0].effective;
}

static void after_fork(void)
{
	(void)drop_capabilities(lacks.capabilities);
}

/* A container may lack the capability or the user's ID, and qemu-user has no seccomp. */
static bool can_confine(void)
{
	int status;
	pid_t pid;

	if ((drop_capabilities(0) & 1U << CAP_DAC_READ_SEARCH) == 0 || prctl(PR_GET_SECCOMP) < 0)
		return false;
	pid = fork();
	if (pid == 0)
		_exit(setuid(USER_ID) != 0);
	return waitpid(pid, &status, 0) == pid && status == 0;
}

/* Start all children with this arbiter.  returns: the rights of one of them. */
static int rights_of(enum proc_id id, const char *device)
{
	static struct config config = { .policy.arbiter_count = 1, .heuristics.count = 1 };
	struct children c = { .m = shm_create(), .after_fork = after_fork };
	int status[PROC_DISK0 + 1];

	m = c.m;
	confine_prepare(m);
	(void)snprintf(config.arbiter[0].device, sizeof(config.arbiter[0].device), "%s", device);
	LATEST_PUT(&m->config, &config);
	(void)snprintf(key, sizeof(key), "/tmp/qarb-key-XXXXXX");
	assert_int_equal(close(mkstemp(key)), 0);
	assert_false(children_start_missing(&c));
	for (size_t i = 0; i < ARRAY_SIZE(status); i++)
		assert_int_equal(waitpid(c.pid[i], &status[i], 0), c.pid[i]);
	assert_int_equal(unlink(key), 0);
	assert_true(WIFEXITED(status[id]));
	return WEXITSTATUS(status[id]);
}

static unsigned count_lines_with(const char *words)
{
	struct log_record line;
	unsigned count = 0;

	for (uint32_t i = 0; i < PROC_COUNT; i++)
		while (queue_take(&m->log_lines[i].queue, &line, sizeof(line)) != 0)
			count += strstr(line.text, words) != nullptr;
	return count;
}

static void each_child_keeps_only_what_it_needs(void **)
{
	if (!can_confine())
		skip_because("needs all rights of root, and seccomp");
	lacks = (struct lacks){};
	assert_int_equal(rights_of(PROC_CHECKS, "witness:a"), UNCONFINED);
	assert_int_equal(rights_of(PROC_DECIDER, "witness:a"), AS_ROOT | WRITES_CONFIG);
	assert_int_equal(rights_of(PROC_VOTER, "witness:a"), AS_ROOT | WRITES_CONFIG);
	assert_int_equal(rights_of(PROC_SERVICE, "witness:a"), AS_ROOT | WRITES_CONFIG);
	assert_int_equal(rights_of(PROC_DISK0, "/dev/a"), AS_ROOT | WRITES_CONFIG);
	assert_int_equal(rights_of(PROC_DISK0, "witness:a"), AS_USER);
	assert_int_equal(rights_of(PROC_DISK0, "qnetd://a"), AS_USER);
	assert_int_equal(rights_of(PROC_DISK0, "s3://a/b"), AS_USER);
	assert_int_equal(count_lines_with("confined"), 0);
}

static void a_step_that_cannot_be_taken_is_logged_once_and_left_out(void **)
{
	static const struct {
		struct lacks lacks;
		int rights;
		const char *logged;
	} cases[] = {
		{ { .user = true }, AS_ROOT, "no user qarbd" },
		{ { .seccomp = true }, AS_USER | EXECUTES, "seccomp" },
		{ { .capabilities = 1U << CAP_DAC_READ_SEARCH }, AS_ROOT, "lacks CAP_" },
		{ { .capabilities = 1U << CAP_KILL }, AS_ROOT, "lacks CAP_" },
		{ { .capabilities = 1U << CAP_SETPCAP }, AS_ROOT, "stay root" },
		{ { .capabilities = 1U << CAP_SETGID }, AS_ROOT, "stay root" },
		{ { .capabilities = 1U << CAP_SETUID }, AS_ROOT, "stay root" },
	};

	if (!can_confine())
		skip_because("needs all rights of root, and seccomp");
	for (size_t i = 0; i < ARRAY_SIZE(cases); i++) {
		lacks = cases[i].lacks;
		assert_int_equal(rights_of(PROC_DISK0, "witness:a"), cases[i].rights);
		assert_int_equal(count_lines_with(cases[i].logged), 1);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(each_child_keeps_only_what_it_needs),
		cmocka_unit_test(a_step_that_cannot_be_taken_is_logged_once_and_left_out),
	};

	return cmocka_run_group_tests(tests, nullptr, nullptr);
}
