/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "crm-snippets/apply.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <crm/common/results.h>

#include "crm-snippets/crm.h"
#include "crm-snippets/runner.h"
#include "crm-snippets/scratch.h"
#include "crm-snippets/text.h"

/* Uses crm_diff, because since 2.1.9 libcrmcommon can only compare XML that it parsed itself. */
char *apply_patch(xmlNode *old, xmlNode *next)
{
	char before[SCRATCH_SIZE], after[SCRATCH_SIZE];
	const char *const command[] = { "crm_diff", "--original", before, "--new", after, NULL };
	const char *epoch = cibxml_attribute(old, "epoch");
	/* If a CIB has no feature set, crm_diff prints the whole CIB, which cibadmin may reject. So
	 * add one for the comparison, and remove it from the patch. */
	static const char version[] = " crm_feature_set=\"3.1.0\"";
	bool lent = cibxml_attribute(old, "crm_feature_set") == NULL;
	char *text, *mark;
	int rc;

	/* The CIB manager accepts a patch only if it increases the version. */
	dom_set(next, "epoch", text_make("%ld", (epoch != NULL ? strtol(epoch, NULL, 10) : 0) + 1));
	dom_set(next, "num_updates", "0");
	if (lent) {
		dom_set(old, "crm_feature_set", "3.1.0");
		dom_set(next, "crm_feature_set", "3.1.0");
	}
	scratch_save(old->doc, before);
	scratch_save(next->doc, after);
	rc = runner_run(command, 0, &text);
	mark = lent && text != NULL ? strstr(text, version) : NULL;
	if (mark != NULL)
		memmove(mark, mark + strlen(version), strlen(mark + strlen(version)) + 1);
	/* Like diff, crm_diff exits with 1 if there is a difference. */
	if (rc == CRM_EX_ERROR && text != NULL && text[0] != 0)
		return text;
	if (rc == CRM_EX_OK || rc == CRM_EX_ERROR)
		crm_end(COMMAND_FAILED, "crm_diff did not print a patch");
	runner_fail(command[0], rc);
}

static void write_patch(const char *text, char path[SCRATCH_SIZE])
{
	FILE *file;

	scratch_name(path);
	file = fopen(path, "wxe");
	if (file == NULL || fputs(text, file) < 0 || fclose(file) != 0)
		crm_end(COMMAND_FAILED, "%s: %s", path, strerror(errno));
}

/* Run a tool that changes a CIB. in: flags, RUNNER_CHANGES for the real CIB or 0 for the shadow
 * CIB; what, the error message. returns: false if the CIB has changed since we read it. */
static bool run_tool(const char *const command[], unsigned int flags, const char *what)
{
	char *output;
	int rc = runner_run(command, RUNNER_ERRORS | flags, &output);

	if (rc > 0 && rc != CRM_EX_OLD)
		runner_complain(output);
	free(output);
	if (rc != 0 && rc != CRM_EX_OLD)
		crm_end(runner_exit(rc), "%s (%s %s): %s", what, command[0], runner_text(rc),
			flags != 0 && runner_unsure(rc) ? "the change may have been applied; run "
							  "the command again to find out"
							: "nothing was changed");
	return rc == 0;
}

/* returns: the complaints of crm_verify about the shadow CIB. The caller frees them. */
static char *verify_shadow(void)
{
	static const char *const command[] = { "crm_verify", "--live-check", "-VV", NULL };
	char *output;
	int rc = runner_run(command, RUNNER_ERRORS, &output);

	if (rc < 0)
		runner_fail(command[0], rc);
	if (rc == 0)
		output[0] = 0;
	return output;
}

/* returns: false if the CIB has changed since we read it. */
static bool try_in_shadow(const char *const patch[])
{
	static const char *const create[] = { "crm_shadow", "--batch", "--force",
					      "--create",   "qarb",    NULL };
	char *before, *after, *rest;
	bool taken;

	(void)run_tool(create, 0, "cannot create a shadow CIB");
	(void)setenv("CIB_shadow", "qarb", 1);
	before = verify_shadow();
	taken = run_tool(patch, 0, "cannot apply the change to the shadow CIB");
	rest = after = verify_shadow();
	/* crm_verify may already complain about this cluster. Reject only new complaints. */
	for (const char *line; taken && (line = strsep(&rest, "\n")) != NULL;) {
		if (strstr(before, line) != NULL)
			continue;
		runner_complain(line);
		crm_end(COMMAND_FAILED, "crm_verify rejects the changed CIB: nothing was changed");
	}
	free(before);
	free(after);
	(void)unsetenv("CIB_shadow");
	return taken;
}

bool apply_plan(const char *path, xmlNode *old, xmlNode *next)
{
	char file[SCRATCH_SIZE];
	const char *const patch[] = { "cibadmin", "--patch", "--xml-file", file, NULL };
	char *text = apply_patch(old, next);
	bool taken;

	write_patch(text, file);
	free(text);
	/* Keep the shadow CIB in our private directory, where its name cannot collide. */
	(void)setenv("CIB_shadow_dir", scratch_directory(), 1);
	(void)unsetenv("CIB_shadow");
	if (path != NULL)
		(void)setenv("CIB_file", path, 1);
	taken = try_in_shadow(patch) &&
		run_tool(patch, RUNNER_CHANGES, "cannot apply the change to the CIB");
	if (taken)
		(void)printf("applied\n");
	/* If the plan is retried, crm_simulate runs again and would read this variable. */
	(void)unsetenv("CIB_shadow_dir");
	if (path != NULL)
		(void)unsetenv("CIB_file");
	return taken;
}
