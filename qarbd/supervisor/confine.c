/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Takes from a process the rights that only the supervisor and the administrator's programs need.
 */
#include <errno.h>
#include <fcntl.h>
#include <grp.h>
#include <linux/capability.h>
#include <linux/securebits.h>
#include <pwd.h>
#include <seccomp.h>
#include <stdio.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/syscall.h>
#include <unistd.h>

#include "base/util.h"
#include "qarbd/shared/log.h"
#include "qarbd/supervisor/supervisor.h"

#define CONFINE_USER "qarbd"

enum {
	CONFINE_REAL_TIME = 1U << CAP_SYS_NICE | 1U << CAP_IPC_LOCK | 1U << CAP_SYS_RESOURCE,
	/* Keys belong to root, may be anywhere, and are replaced while the worker runs. */
	CONFINE_AS_USER = CONFINE_REAL_TIME | 1U << CAP_DAC_READ_SEARCH,
	CONFINE_FILES = 1U << CAP_CHOWN | 1U << CAP_FOWNER | 1U << CAP_DAC_OVERRIDE,
	/* With the mount option hidepid, only CAP_SYS_PTRACE shows corosync in /proc. */
	CONFINE_AS_ROOT = CONFINE_AS_USER | CONFINE_FILES | 1U << CAP_SYS_PTRACE,
};

static int confine_guarded_fd = -1;

static uint32_t confine_capabilities(void)
{
	struct __user_cap_header_struct header = { .version = _LINUX_CAPABILITY_VERSION_3 };
	struct __user_cap_data_struct has[_LINUX_CAPABILITY_U32S_3] = {};

	return syscall(SYS_capget, &header, has) == 0 ? has[0].effective : UINT32_MAX;
}

static void confine_keep_capabilities(uint32_t wanted)
{
	struct __user_cap_header_struct header = { .version = _LINUX_CAPABILITY_VERSION_3 };
	struct __user_cap_data_struct kept[_LINUX_CAPABILITY_U32S_3] = {};

	kept[0].permitted = kept[0].effective = confine_capabilities() & wanted;
	(void)syscall(SYS_capset, &header, kept);
	/* Without this and the filter, root would regain everything with an exec. */
	(void)prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0);
}

/* A list of the allowed calls would cost the vote when a library begins to use another one. */
static void confine_calls(struct shm *m)
{
	static const int denied[] = {
		SCMP_SYS(execve),
		SCMP_SYS(execveat),
		SCMP_SYS(ptrace),
		SCMP_SYS(process_vm_writev),
		SCMP_SYS(open_by_handle_at), /* with CAP_DAC_READ_SEARCH, it leads out of a
						container */
	};
	scmp_filter_ctx filter = seccomp_init(SCMP_ACT_ALLOW);
	int rc = filter != nullptr ? 0 : -ENOMEM;

	for (size_t i = 0; i < ARRAY_SIZE(denied) && rc == 0; i++)
		rc = seccomp_rule_add(filter, SCMP_ACT_ERRNO(EPERM), denied[i], 0);
	if (rc == 0)
		rc = seccomp_load(filter);
	if (rc != 0 && proc_first_warning(&m->warned, PROC_WARN_FILTER))
		log_notice("not fully confined: seccomp is not available (%s)", strerror(-rc));
	seccomp_release(filter);
}

/* getpwnam() could wait for a directory server.  returns: nullptr if there is no such user. */
static const struct passwd *confine_find_user(void)
{
	FILE *f = fopen("/etc/passwd", "re");
	const struct passwd *user;

	if (f == nullptr)
		return nullptr;
	do
		user = fgetpwent(f);
	while (user != nullptr && strcmp(user->pw_name, CONFINE_USER) != 0);
	(void)fclose(f);
	return user;
}

/* The user nobody is no substitute, because any of its processes could then stop the worker.
 * returns: nullptr, or why the process keeps its user. */
static const char *confine_leave_root(void)
{
	/* The worker must still read its keys, and the supervisor must be able to kill it. */
	const uint32_t needed = 1U << CAP_DAC_READ_SEARCH | 1U << CAP_KILL;
	const struct passwd *user = confine_find_user();

	if (user == nullptr)
		return "there is no user " CONFINE_USER "; 'systemd-sysusers qarb.conf' creates it";
	if ((confine_capabilities() & needed) != needed)
		return "qarbd lacks CAP_DAC_READ_SEARCH or CAP_KILL";
	/* With this bit the capabilities outlast the change of user, also for access(). */
	if (prctl(PR_SET_SECUREBITS, SECBIT_NO_SETUID_FIXUP, 0, 0, 0) != 0)
		return strerror(errno);
	if (setgroups(0, nullptr) != 0 || setgid(user->pw_gid) != 0 || setuid(user->pw_uid) != 0)
		return strerror(errno);
	/* The change has turned off core dumps, and has left /proc/self/oom_score_adj to root. */
	(void)prctl(PR_SET_DUMPABLE, 1, 0, 0, 0);
	return nullptr;
}

static bool confine_map_guarded(struct shm *m, int fd, int rights)
{
	return mmap(m->guarded, SHM_GUARDED_SIZE, rights, MAP_SHARED | MAP_FIXED, fd, 0) !=
	       MAP_FAILED;
}

/* A worker could take back a mere mprotect(). So the pages move into a file, whose seal makes every
 * later mapping read-only for good. */
void confine_prepare(struct shm *m)
{
	const int seals = F_SEAL_FUTURE_WRITE | F_SEAL_SHRINK;
	int fd = memfd_create("config", MFD_CLOEXEC | MFD_ALLOW_SEALING);

	if (fd < 0)
		return;
	if (write(fd, m->guarded, SHM_GUARDED_SIZE) == SHM_GUARDED_SIZE &&
	    confine_map_guarded(m, fd, PROT_READ | PROT_WRITE) &&
	    fcntl(fd, F_ADD_SEALS, seals) == 0)
		confine_guarded_fd = fd;
	else
		(void)close(fd);
}

void confine_process(struct shm *m)
{
	confine_keep_capabilities(CONFINE_AS_ROOT);
	confine_calls(m);
}

void confine_network_worker(struct shm *m)
{
	bool guarded = confine_map_guarded(m, confine_guarded_fd, PROT_READ);
	const char *why = confine_leave_root();

	if (!guarded && proc_first_warning(&m->warned, PROC_WARN_GUARD))
		log_notice("not fully confined: the kernel cannot seal the configuration");
	if (why != nullptr && proc_first_warning(&m->warned, PROC_WARN_USER))
		log_notice("not fully confined: the workers stay root: %s", why);
	confine_keep_capabilities(why == nullptr ? CONFINE_AS_USER : CONFINE_AS_ROOT);
	confine_calls(m);
}
