/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cib/programs.h"

#include <errno.h>
#include <stdio.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <unistd.h>

const char *cibprograms_name(enum cibprogram program)
{
	static const char *const names[] = {
		[PROGRAM_ATTRD_UPDATER] = "attrd_updater",
		[PROGRAM_CIBADMIN] = "cibadmin",
		[PROGRAM_CRMADMIN] = "crmadmin",
		[PROGRAM_CRM_ATTRIBUTE] = "crm_attribute",
		[PROGRAM_CRM_DIFF] = "crm_diff",
		[PROGRAM_CRM_MON] = "crm_mon",
		[PROGRAM_CRM_NODE] = "crm_node",
		[PROGRAM_CRM_RESOURCE] = "crm_resource",
		[PROGRAM_CRM_SIMULATE] = "crm_simulate",
		[PROGRAM_CRM_VERIFY] = "crm_verify",
		[PROGRAM_PACEMAKERD] = "pacemakerd",
	};

	return names[program];
}

static void prepare_child(void)
{
	child_search_sbin();
	/* Simulated events must not appear in the cluster's log. */
	(void)unsetenv("PCMK_logfile");
	(void)prctl(PR_SET_PDEATHSIG, SIGKILL);
}

/* Read a file in memory, and close it. in: fd, may be -1. */
static char *take_text(int fd)
{
	off_t end = lseek(fd, 0, SEEK_END);
	size_t size = end > 0 ? (size_t)end : 0;
	char *text = calloc(1, size + 1);

	if (text == nullptr)
		abort();
	if (fd >= 0) {
		(void)!pread(fd, text, size, 0);
		(void)close(fd);
	}
	return text;
}

struct cibprograms_result cibprograms_run(const struct cibprograms_call *call)
{
	int errors = memfd_create("errors", MFD_CLOEXEC);
	const struct child_options o = {
		.prepare = prepare_child,
		.drop_stderr = errors <= 0,
		.error_fd = errors,
		.timeout_ms = call->timeout_ms != 0 ? call->timeout_ms : CIBPROGRAMS_WAIT_MS,
		.interrupt = call->interrupt,
		.grace_ms = call->grace_ms,
	};
	char variable[sizeof("CIB_file=") + PATH_MAX];
	const char *argv[CIBPROGRAMS_ARGS_MAX + 4] = { "env", variable,
						       cibprograms_name(call->program) };
	struct cibprograms_result r;

	memcpy(argv + 3, call->args, sizeof(call->args));
	if (call->cib_file != nullptr)
		(void)snprintf(variable, sizeof(variable), "CIB_file=%s", call->cib_file);
	r.code = child_run(call->cib_file != nullptr ? argv : argv + 2, &o, &r.output);
	if (r.code == CHILD_NOT_RUN)
		(void)dprintf(errors, "%s", strerror(errno));
	r.errors = take_text(errors);
	if (r.output == nullptr)
		r.output = take_text(-1);
	return r;
}

void cibprograms_free(struct cibprograms_result *r)
{
	free(r->output);
	free(r->errors);
}

int cibprograms_try(const struct cibprograms_call *call)
{
	struct cibprograms_result r = cibprograms_run(call);

	cibprograms_free(&r);
	return r.code;
}

xmlNode *cibprograms_parse(struct cibprograms_result r)
{
	xmlNode *root = r.code == 0 ? cibxml_parse(r.output) : nullptr;

	cibprograms_free(&r);
	return root;
}

const char *cibprograms_clear(void)
{
	/* They choose a shadow copy, a file, another cluster, and the view of another user.
	 * CIB_server and the other variables for a remote CIB count only with CIB_port. */
	static const char *const names[] = { "CIB_shadow", "CIB_file", "CIB_port", "CIB_user" };
	const char *found = nullptr;

	for (size_t i = 0; i < ARRAY_SIZE(names); i++) {
		const char *value = getenv(names[i]);

		if (found == nullptr && value != nullptr && value[0] != 0)
			found = names[i];
		(void)unsetenv(names[i]);
	}
	return found;
}
