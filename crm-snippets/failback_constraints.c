/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The constraints of a failback. */
#include "crm-snippets/failback.h"

#include <inttypes.h>
#include <string.h>

#include <crm/common/results.h>

/* Run a tool that changes the CIB. cib and the result are those of failback_constrain(). */
static int change_cib(const struct failback *b, const char *cib, const char *const command[])
{
	const char *output;
	int rc = runner_run(cib, command, RUNNER_ERRORS | (cib != NULL ? 0 : RUNNER_CHANGES),
			    &output);

	if (rc == CRM_EX_MULTIPLE)
		crm_end(COMMAND_UNSAFE,
			"refused: %s runs on several nodes, but crm_resource can only move it from "
			"a single node",
			b->rsc);
	if (rc > 0)
		runner_complain(output);
	if (rc != 0 && cib != NULL)
		runner_fail(command[0], rc);
	/* The caller reports the state of the live CIB. */
	if (rc != 0 && rc != CHILD_INTERRUPTED)
		crm_message("%s %s", command[0], runner_text(rc));
	return rc != 0 ? runner_exit(rc) : COMMAND_DONE;
}

/* A promotion may be under way when the ban comes, and another one follows on the way back. */
uint64_t failback_recovery_s(const struct failback *b)
{
	return MAX(b->timeout_s, 2 * b->promotion_s);
}

/* Add ("--move", "--ban") or remove ("--clear") a constraint for one node. It has a lifetime.
 * The other arguments and the result are those of failback_constrain(). */
static int change_constraint(const struct failback *b, const char *cib, const char *what,
			     const char *node)
{
	bool bans_target = strcmp(what, "--ban") == 0 && cluster_same_name(node, b->to);
	uint64_t lifetime_s = bans_target ? failback_recovery_s(b) : b->timeout_s;
	const char *more = strcmp(what, "--clear") != 0
				   ? text_make("--lifetime=PT%" PRIu64 "S", lifetime_s)
				   : NULL;
	const char *role = b->promotable ? "--promoted" : NULL;
	/* Without --node, --clear would also remove the bans from all other nodes. */
	const char *const command[] = { "crm_resource", what, "--resource", b->rsc, "--node",
					node,		more, role,	    NULL };

	return change_cib(b, cib, command);
}

static const char *ban_id(const struct failback *b)
{
	return text_make("cli-ban-%s-on-%s", b->rsc, b->banned);
}

static xmlNode *find_ban(const struct failback *b, xmlNode *cib)
{
	for (DOM_EACH(x, cib, "rsc_location"))
		if (cibxml_has(x, "id", ban_id(b)) && cibxml_child(x, "rule") != NULL)
			return x;
	crm_end(COMMAND_FAILED, "crm_resource writes no ban with a lifetime: nothing was changed");
}

/* A new ban would be merged into an expired one with its id, and take over its role. */
static int clear_old_ban(const struct failback *b, const char *cib)
{
	if (b->banned == NULL || dom_find_with(b->cfg->constraints, "id", ban_id(b)) == NULL)
		return COMMAND_DONE;
	return change_constraint(b, cib, "--clear", b->banned);
}

/* A ban with a lifetime has a rule, and then the scheduler heeds only the role of that rule.
 * crm_resource gives it none, so its ban would stop the old primary instead of demoting it.
 * returns: a file with the corrected ban. */
static const char *draft_ban(const struct failback *b)
{
	xmlNode *constraints = cibxml_parse("<constraints/>"), *ban;
	xmlNode *cib = simulate_copy(b->cfg, false);
	const char *file = scratch_save(cib);

	cibxml_free(cib);
	(void)clear_old_ban(b, file);
	(void)change_constraint(b, file, "--ban", b->banned);
	cib = scratch_read(file);
	ban = xmlAddChild(constraints, xmlDocCopyNode(find_ban(b, cib), constraints->doc, 1));
	if (b->bans_role)
		cibxml_set(cibxml_child(ban, "rule"), "role", "Promoted");
	file = scratch_save(constraints);
	cibxml_free(constraints);
	cibxml_free(cib);
	return file;
}

static int add_constraints(const struct failback *b, const char *cib)
{
	/* The draft can end the program, so it comes before any change. */
	const char *ban = b->banned != NULL ? draft_ban(b) : NULL;
	const char *const add_ban[] = {
		"cibadmin", "--modify", "--scope=constraints", "--xml-file", ban, NULL,
	};
	int code = clear_old_ban(b, cib);

	if (code == COMMAND_DONE)
		code = change_constraint(b, cib, "--move", b->to);
	if (code != COMMAND_DONE || ban == NULL)
		return code;
	return change_cib(b, cib, add_ban);
}

static int remove_constraints(const struct failback *b, const char *cib)
{
	int code = change_constraint(b, cib, "--clear", b->to), ban = COMMAND_DONE;

	if (b->banned != NULL)
		ban = change_constraint(b, cib, "--clear", b->banned);
	return code != COMMAND_DONE ? code : ban;
}

int failback_constrain(const struct failback *b, const char *cib, bool add)
{
	return add ? add_constraints(b, cib) : remove_constraints(b, cib);
}

int failback_ban_target(const struct failback *b, bool add)
{
	return change_constraint(b, NULL, add ? "--ban" : "--clear", b->to);
}

const char *failback_clear_command(const char *rsc, const char *node)
{
	return text_make("crm_resource --clear --resource %s%s%s", text_word(rsc),
			 node != NULL ? " --node " : "", node != NULL ? text_word(node) : "");
}
