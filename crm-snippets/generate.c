/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The command "qarb-crm generate". */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <crm/common/results.h>

#include "crm-snippets/rules/rules.h"

/* ---- applying a change to the CIB atomically ---- */

static const char *without_feature_set(const char *text)
{
	xmlNode *patch = cibxml_parse(text);
	xmlNode *cib = dom_find_with(patch, "crm_feature_set", "3.1.0");
	xmlBuffer *buffer = xmlBufferCreate();

	if (cib != nullptr && xmlUnsetProp(cib, dom_text("crm_feature_set")) == 0 &&
	    xmlNodeDump(buffer, patch->doc, patch, 0, 1) >= 0)
		text = text_make("%s\n", (const char *)xmlBufferContent(buffer));
	xmlBufferFree(buffer);
	cibxml_free(patch);
	return text;
}

/* returns: the XML patch from old to next. in: versioned, it fits only this version of the CIB.
 * Uses crm_diff, because since 2.1.9 libcrmcommon can only compare XML that it parsed itself. */
static const char *apply_patch(xmlNode *old, xmlNode *next, bool versioned)
{
	struct cibprograms_call command = { PROGRAM_CRM_DIFF,
					    .args = { "--original", nullptr, "--new", nullptr,
						      versioned ? nullptr : "--no-version" } };
	long long epoch = cibvalue_number(cibxml_attribute(old, "epoch"), 0);
	/* If a CIB has no feature set, crm_diff prints the whole CIB, which cibadmin may reject. So
	 * add one for the comparison, and remove it from the patch. */
	bool lent = cibxml_attribute(old, "crm_feature_set") == nullptr;
	const char *text;
	int rc;

	/* The CIB manager accepts a patch only if it increases the version. */
	cibxml_set(next, "epoch", text_make("%lld", epoch + 1));
	cibxml_set(next, "num_updates", "0");
	if (lent) {
		cibxml_set(old, "crm_feature_set", "3.1.0");
		cibxml_set(next, "crm_feature_set", "3.1.0");
	}
	command.args[1] = scratch_save(old);
	command.args[3] = scratch_save(next);
	rc = runner_run(command, 0, &text);
	if (rc != CRM_EX_OK && rc != CRM_EX_ERROR)
		runner_fail(cibprograms_name(command.program), rc);
	/* Like diff, crm_diff exits with 1 if there is a difference. */
	if (rc == CRM_EX_OK || text[0] == 0)
		crm_end(COMMAND_FAILED, "crm_diff did not print a patch");
	return lent ? without_feature_set(text) : text;
}

/* in: cib, a file, or nullptr for the live CIB; flags, RUNNER_CHANGES unless it is a copy; what,
 * the error message. returns: false if the CIB has changed since we read it. */
static bool run_patch(const char *cib, const char *patch, unsigned int flags, const char *what)
{
	const struct cibprograms_call command = { PROGRAM_CIBADMIN,
						  .args = { "--patch", "--xml-file", patch },
						  .cib_file = cib };
	const char *output;
	int rc = runner_run(command, RUNNER_ERRORS | flags, &output);
	/* The tool may have made its change, although it did not report success. */
	bool unsure = rc == CHILD_INTERRUPTED || rc == CHILD_TIMED_OUT || rc > 128 ||
		      rc == CRM_EX_DISCONNECT || rc == CRM_EX_TIMEOUT;

	if (rc == 0 || rc == CRM_EX_OLD)
		return rc == 0;
	if (rc > 0)
		runner_complain(output);
	crm_end(runner_exit(rc), "%s (%s %s): %s", what, cibprograms_name(command.program),
		runner_text(rc),
		flags != 0 && unsure
			? "the change may have been applied; run the command again to find out"
			: "nothing was changed");
}

/* returns: the complaints of crm_verify about a file. */
static const char *verify_file(const char *cib)
{
	const struct cibprograms_call command = { PROGRAM_CRM_VERIFY,
						  .args = { "--xml-file", cib, "-VV" } };
	const char *output;
	int rc = runner_run(command, RUNNER_ERRORS, &output);

	if (rc < 0)
		runner_fail(cibprograms_name(command.program), rc);
	return rc == 0 ? "" : output;
}

/* Exits if the patch makes the CIB worse. */
static void try_on_copy(const xmlNode *cib, const char *patch)
{
	const char *copy = scratch_save(cib), *before = verify_file(copy), *rest;

	(void)run_patch(copy, patch, 0, "cannot apply the change to a copy of the CIB");
	rest = verify_file(copy);
	/* crm_verify may already complain about this cluster. Reject only new complaints. */
	while (*rest != 0) {
		const char *line = text_before(rest, "\n");

		rest += strlen(line) + (rest[strlen(line)] != 0);
		if (strstr(before, line) != nullptr)
			continue;
		runner_complain(line);
		crm_end(COMMAND_FAILED, "crm_verify rejects the changed CIB: nothing was changed");
	}
}

/* Verify the patch on a copy, then apply it. Exits if the patch is rejected.
 * in: path, the CIB file, or nullptr for the live CIB.
 * returns: false if the CIB has changed since `old` was read. A change of the status counts too. */
static bool apply_plan(const char *path, xmlNode *old, xmlNode *next)
{
	xmlNode *patch = cibxml_parse(apply_patch(old, next, true));
	const char *file;

	if (patch == nullptr)
		crm_end(COMMAND_FAILED, "crm_diff did not print a patch");
	file = scratch_save(patch);
	cibxml_free(patch);
	try_on_copy(old, file);
	if (!run_patch(path, file, RUNNER_CHANGES, "cannot apply the change to the CIB"))
		return false;
	(void)printf("applied\n");
	return true;
}

/* ---- the command ---- */

static const char generate_help[] =
	"Usage: qarb-crm generate --resource=R --policy=POLICY [OPTION]...\n"
	"Print or apply the changes that align a resource's constraints with the arbiter.\n"
	"\n"
	"  --resource=R      the resource, group or clone\n"
	"  --policy=POLICY   sticky: it stays where it runs until an administrator moves it\n"
	"                    follow-tie-breaker: it prefers the nodes in tie_breaker's order\n"
	"  --prefer=LIST     prefer these nodes in this order, such as node2,node1\n"
	"  --format=FORM     crmsh (default), pcs or xml (a patch for cibadmin --patch)\n"
	"  --apply           verify the change on a copy, then apply it atomically\n"
	"  --cib=FILE        read this CIB instead of the live one; --apply changes the file\n"
	"  --config=FILE     corosync.conf (default /etc/corosync/corosync.conf)\n"
	"  -h, --help        print this and exit\n"
	"\n"
	"Exit status: 0 done, 1 failed, 2 usage, 3 cluster not running, 4 refused because the\n"
	"change would contradict the arbiter, 5 not permitted.\n";

enum { GENERATE_ATTEMPTS = 5 }; /* give up if the CIB changes during each attempt */

enum format { FORMAT_CRMSH = 0, FORMAT_PCS, FORMAT_XML, FORMAT_NONE };

/* Print one line that describes a change, as a comment in the output format. */
static void print_line(enum format form, const char *line)
{
	(void)fputs(form == FORMAT_XML ? "<!-- " : form == FORMAT_NONE ? "" : "# ", stdout);
	for (const char *c = line; *c != 0; c++) {
		(void)putchar(*c);
		/* An XML comment must not contain "--", but a name may. */
		if (form == FORMAT_XML && c[0] == '-' && c[1] == '-')
			(void)putchar(' ');
	}
	(void)puts(form == FORMAT_XML ? " -->" : "");
}

/* Print one change.  returns: the command that makes it, for crm or pcs. */
static const char *describe_change(const struct plan *p, const struct plan_change *c,
				   enum format form)
{
	const char *id = text_word(c->id), *score = cluster_score_text(c->score);
	const char *rsc = text_word(c->rsc != nullptr ? c->rsc : p->rsc);
	const char *node = text_word(c->node != nullptr ? c->node : "");
	const char *more = c->discovery != nullptr
				   ? text_make(" resource-discovery=%s", text_word(c->discovery))
				   : "";
	bool crm = form == FORMAT_CRMSH;

	switch (c->kind) {
	case PLAN_ADD_LOCATION:
		print_line(form, text_line("adds %s: %s%s on %s scores %s%s", id, rsc,
					   p->promoted ? " promoted" : "", node, score, more));
		if (crm)
			return text_make("crm configure location %s %s %s%s: %s", id, rsc,
					 p->promoted ? text_make("role=%s ", p->role) : "", score,
					 node);
		if (p->promoted) /* pcs supports a role only in a rule */
			return text_make("pcs constraint location %s rule constraint-id=%s "
					 "role=%s score=%s '#uname' eq %s",
					 rsc, id, p->role, score, node);
		return text_make("pcs constraint location add %s %s %s %s", id, rsc, node, score);
	case PLAN_REMOVE_LOCATION:
		print_line(form, text_line("removes %s", id));
		return text_make("%s delete %s", crm ? "crm configure" : "pcs constraint", id);
	case PLAN_SET_STICKINESS:
		print_line(form, text_line("%s: resource-stickiness becomes %s%s", rsc, score,
					   c->before != nullptr ? text_make(" instead of %s",
									    text_word(c->before))
								: ""));
		return text_make(crm ? "crm resource meta %s set resource-stickiness %s"
				     : "pcs resource meta %s resource-stickiness=%s",
				 rsc, score);
	}
	abort();
}

static void check_crmsh_names(const struct plan *p)
{
	for (ARRAY_EACH(c, p->change)) {
		const char *const names[] = { c->id, c->node, c->rsc != nullptr ? c->rsc : p->rsc };

		for (size_t k = 0; k < ARRAY_SIZE(names); k++)
			if (names[k] != nullptr && !text_suits_crmsh(names[k]))
				crm_end(COMMAND_FAILED,
					"crmsh cannot handle the name %s: use --format=pcs, "
					"--format=xml or --apply",
					names[k]);
	}
}

/* Print the commands, or one atomic command if they are not safe after each line. Its patch has no
 * version, because the status of the CIB changes before anybody can paste it. */
static void print_commands(struct cluster_config *cfg, const struct plan *p, enum format form,
			   const char *commands)
{
	const char *harm = paste_find_harm(cfg, p), *patch = "";
	char **lines;

	if (harm == nullptr) {
		(void)fputs(commands, stdout);
		return;
	}
	print_line(form, text_line("single commands %s, so one patch makes all changes", harm));
	lines = g_strsplit(apply_patch(cfg->cib, p->next.cib, false), "\n", 0);
	for (char **line = lines; *line != nullptr; line++)
		patch = text_make("%s%s", patch, g_strstrip(*line));
	g_strfreev(lines);
	(void)printf("cibadmin --patch --xml-text %s\n", text_word(patch));
}

/* Whether a set of meta attributes counts for a resource whose stickiness the plan sets. */
static bool set_is_affected(const struct cluster_config *cfg, const struct plan *p,
			    const xmlNode *set)
{
	for (ARRAY_EACH(c, p->change)) {
		if (c->kind != PLAN_SET_STICKINESS)
			continue;
		if (cibxml_is(set->parent, "rsc_defaults"))
			return true;
		for (const xmlNode *x = cluster_resource(cfg, c->rsc); x != nullptr; x = x->parent)
			if (x == set->parent || cibxml_template(cfg->by_id, x) == set->parent)
				return true;
	}
	return false;
}

/* With such a rule, owners let a service fail back at night. */
static void warn_of_rules(const struct cluster_config *cfg, const struct plan *p, enum format form)
{
	for (DOM_EACH(set, cfg->configuration, "meta_attributes"))
		if (cibxml_child(set, "rule") != nullptr &&
		    cibxml_pair_in_set(cfg->by_id, set, "resource-stickiness") != nullptr &&
		    set_is_affected(cfg, p, set))
			print_line(form,
				   text_line("warning: this can override the stickiness that the "
					     "rule in %s sets",
					     text_word(cibxml_id(set))));
}

/* With FORMAT_NONE, only describe the changes. */
static void print_plan(struct cluster_config *cfg, const struct plan *p, enum format form)
{
	const char *commands = "";

	if (form == FORMAT_CRMSH)
		check_crmsh_names(p);
	if (p->change == nullptr)
		print_line(form, text_line("%s already follows the policy: nothing to change",
					   text_word(p->rsc)));
	/* Pacemaker may notice that a move is due only at the next change of the CIB. */
	for (ARRAY_EACH(x, trial_of(cfg)->step[0].interrupted))
		print_line(form, text_line("warning: Pacemaker is due to interrupt %s, and any "
					   "change can set that off",
					   text_word(cibxml_id(*x))));
	warn_of_rules(cfg, p, form);
	if (p->unusual != nullptr)
		print_line(form, text_line("avoids the usual stickiness: %s", p->unusual));
	for (ARRAY_EACH(c, p->change))
		commands = text_make("%s%s\n", commands, describe_change(p, c, form));
	if (form == FORMAT_CRMSH || form == FORMAT_PCS)
		print_commands(cfg, p, form, commands);
	if (form == FORMAT_XML && p->change != nullptr)
		(void)fputs(apply_patch(cfg->cib, p->next.cib, true), stdout);
}

int generate_main(int argc, char **argv)
{
	static const char *const policies[] = { "sticky", "follow-tie-breaker", nullptr };
	static const char *const formats[] = { "crmsh", "pcs", "xml", nullptr };
	const char *cib = nullptr, *config = nullptr;
	const char *rsc = nullptr, *prefer = nullptr, *why;
	int policy = -1, format = FORMAT_CRMSH;
	bool apply = false, done = false;
	const struct command_option options[] = {
		{ .name = "cib", .text = &cib },
		{ .name = "config", .text = &config },
		{ .name = "resource", .text = &rsc },
		{ .name = "prefer", .text = &prefer },
		{ .name = "policy",
		  .word = &policy,
		  .words = policies,
		  .allowed = "sticky or follow-tie-breaker" },
		{ .name = "format",
		  .word = &format,
		  .words = formats,
		  .allowed = "crmsh, pcs or xml" },
		{ .name = "apply", .flag = &apply },
		{ .name = nullptr },
	};
	const struct command_line line = { "generate", generate_help, options, 0, 0, nullptr };
	int code = command_read(&line, &argc, &argv);

	if (code != COMMAND_GO_ON)
		return code;
	if (rsc == nullptr || policy < 0)
		return command_refuse(
			COMMAND_USAGE,
			"--resource and --policy are required (see 'qarb-crm generate --help')");
	/* Even the result of a monitor changes the CIB, so a retry is common. */
	for (int attempt = 1; !done; attempt++) {
		struct plan p = { .rsc = rsc,
				  .policy = (enum plan_policy)policy,
				  .prefer = prefer };
		struct cluster_config *cfg;

		if (attempt > GENERATE_ATTEMPTS)
			crm_end(COMMAND_FAILED,
				"giving up because the CIB changed during each of %d attempts: "
				"nothing was changed",
				GENERATE_ATTEMPTS);
		if (attempt > 1)
			crm_message("the CIB has changed in the meantime: trying again");
		cfg = crm_open(cib, config, false);
		if (cfg->corosync == nullptr)
			crm_end(COMMAND_FAILED, "/etc/corosync/corosync.conf: not found; specify "
						"another file with --config");
		if (trial_is_too_large(cfg))
			crm_end(COMMAND_UNSAFE,
				"refused: the cluster is too large to simulate a change: the limit "
				"is %s",
				trial_limit_text());
		why = plan_make(cfg, &p);
		if (why != nullptr)
			crm_end(COMMAND_UNSAFE, "refused: %s%s", why,
				p.instead != nullptr ? text_make("; %s", p.instead) : "");
		print_plan(cfg, &p, apply ? FORMAT_NONE : (enum format)format);
		done = !apply || p.change == nullptr || apply_plan(cib, cfg->cib, p.next.cib);
		plan_free(&p);
	}
	return COMMAND_DONE;
}
