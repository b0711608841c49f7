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
const char *apply_patch(xmlNode *old, xmlNode *next)
{
	const char *command[] = { "crm_diff", "--original", NULL, "--new", NULL, NULL };
	long long epoch = cibvalue_number(cibxml_attribute(old, "epoch"), 0);
	/* If a CIB has no feature set, crm_diff prints the whole CIB, which cibadmin may reject. So
	 * add one for the comparison, and remove it from the patch. */
	static const char version[] = " crm_feature_set=\"3.1.0\"";
	bool lent = cibxml_attribute(old, "crm_feature_set") == NULL;
	const char *text, *mark;
	int rc;

	/* The CIB manager accepts a patch only if it increases the version. */
	dom_set(next, "epoch", text_make("%lld", epoch + 1));
	dom_set(next, "num_updates", "0");
	if (lent) {
		dom_set(old, "crm_feature_set", "3.1.0");
		dom_set(next, "crm_feature_set", "3.1.0");
	}
	command[2] = scratch_save(old);
	command[4] = scratch_save(next);
	rc = runner_run(NULL, command, 0, &text);
	if (rc != CRM_EX_OK && rc != CRM_EX_ERROR)
		runner_fail(command[0], rc);
	/* Like diff, crm_diff exits with 1 if there is a difference. */
	if (rc == CRM_EX_OK || text[0] == 0)
		crm_end(COMMAND_FAILED, "crm_diff did not print a patch");
	mark = lent ? strstr(text, version) : NULL;
	if (mark != NULL)
		return text_make("%.*s%s", (int)(mark - text), text, mark + strlen(version));
	return text;
}

/* returns: the path of a new file with this text. */
static const char *write_patch(const char *text)
{
	const char *path = scratch_name();
	FILE *file = fopen(path, "wxe");

	if (file == NULL || fputs(text, file) < 0 || fclose(file) != 0)
		crm_end(COMMAND_FAILED, "%s: %s", path, strerror(errno));
	return path;
}

/* Run a tool that changes a CIB. in: flags, RUNNER_CHANGES for the real CIB or 0 for the shadow
 * CIB; what, the error message. returns: false if the CIB has changed since we read it. */
static bool run_tool(const char *const command[], unsigned int flags, const char *what)
{
	const char *output;
	int rc = runner_run(NULL, command, RUNNER_ERRORS | flags, &output);
	/* The tool may have made its change, although it did not report success. */
	bool unsure = rc == RUNNER_STOPPED || rc == RUNNER_LATE || rc > 128 ||
		      rc == CRM_EX_DISCONNECT || rc == CRM_EX_TIMEOUT;

	if (rc == 0 || rc == CRM_EX_OLD)
		return rc == 0;
	if (rc > 0)
		runner_complain(output);
	crm_end(runner_exit(rc), "%s (%s %s): %s", what, command[0], runner_text(rc),
		flags != 0 && unsure
			? "the change may have been applied; run the command again to find out"
			: "nothing was changed");
}

/* returns: the complaints of crm_verify about the shadow CIB. */
static const char *verify_shadow(void)
{
	static const char *const command[] = { "crm_verify", "--live-check", "-VV", NULL };
	const char *output;
	int rc = runner_run(NULL, command, RUNNER_ERRORS, &output);

	if (rc < 0)
		runner_fail(command[0], rc);
	return rc == 0 ? "" : output;
}

/* returns: false if the CIB has changed since we read it. */
static bool try_in_shadow(const char *const patch[])
{
	static const char *const create[] = { "crm_shadow", "--batch", "--force",
					      "--create",   "qarb",    NULL };
	const char *before, *rest;
	bool taken;

	(void)run_tool(create, 0, "cannot create a shadow CIB");
	(void)setenv("CIB_shadow", "qarb", 1);
	before = verify_shadow();
	taken = run_tool(patch, 0, "cannot apply the change to the shadow CIB");
	rest = verify_shadow();
	/* crm_verify may already complain about this cluster. Reject only new complaints. */
	while (taken && *rest != 0) {
		const char *line = text_before(rest, "\n");

		rest += strlen(line) + (rest[strlen(line)] != 0);
		if (strstr(before, line) != NULL)
			continue;
		runner_complain(line);
		crm_end(COMMAND_FAILED, "crm_verify rejects the changed CIB: nothing was changed");
	}
	(void)unsetenv("CIB_shadow");
	return taken;
}

bool apply_plan(const char *path, xmlNode *old, xmlNode *next)
{
	const char *file = write_patch(apply_patch(old, next));
	const char *const patch[] = { "cibadmin", "--patch", "--xml-file", file, NULL };
	bool taken;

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
