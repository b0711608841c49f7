/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The command "qarb-crm check". */
#include <stdio.h>
#include <string.h>

#include "base/util.h"
#include "crm-snippets/crm.h"
#include "crm-snippets/rules/rules.h"
#include "crm-snippets/runner.h"
#include "crm-snippets/text.h"

static const char check_help[] =
	"Usage: qarb-crm check [OPTION]... [RULE]...\n"
	"Look for contradictions between a cluster's CIB and its arbitration; RULE: only these.\n"
	"\n"
	"  --cib=FILE        a CIB in a file instead of the live one\n"
	"  --config=FILE     corosync.conf (default /etc/corosync/corosync.conf)\n"
	"  --sbd=FILE        sbd's configuration (default /etc/default/sbd, /etc/sysconfig/sbd)\n"
	"  --output-as=FORM  text (default), xml or json\n"
	"  --list            print the rules and exit\n"
	"  -h, --help        print this and exit\n"
	"\n"
	"Exit status: 0 nothing above a note, 6 warnings, 7 errors; 1 failed, 2 usage, 3 cluster "
	"not\n"
	"running, 5 not permitted.\n";

static const struct rule {
	const char *id;
	enum severity severity; /* the highest that the rule reports */
	const char *title;
	void (*check)(struct cluster_config *cfg, struct findings *out);
} check_rules[] = {
	{ "stonith-disabled", SEVERITY_ERROR, "fencing is switched off", stonith_disabled_check },
	{ "no-quorum-ignore", SEVERITY_ERROR, "no-quorum-policy=ignore", no_quorum_ignore_check },
	{ "node-unfenced", SEVERITY_ERROR, "a node without a fencing device", node_unfenced_check },
	{ "fence-qarb-alone", SEVERITY_WARNING, "fence_qarb is a node's only fencing",
	  fence_qarb_alone_check },
	{ "sbd-timeout", SEVERITY_ERROR, "sync_timeout not below sbd's watchdog",
	  sbd_timeout_check },
	{ "node-names", SEVERITY_ERROR, "node names of CIB and corosync.conf differ",
	  node_names_check },
	{ "tie-breaker-location", SEVERITY_WARNING,
	  "location scores against the direction of tie_breaker", tie_breaker_location_check },
	{ "stickiness-failback", SEVERITY_WARNING,
	  "failback that nobody asked for: services move when a node returns",
	  stickiness_failback_check },
	{ "stickiness-separates", SEVERITY_WARNING,
	  "stickiness keeps a service from following a promoted role", stickiness_separates_check },
	{ "infinity-preference", SEVERITY_ERROR, "INFINITY preferences that defeat failover",
	  infinity_preference_check },
	{ "move-leftover", SEVERITY_WARNING, "location constraints left behind by a move",
	  move_leftover_check },
	{ "workload-colocation", SEVERITY_ERROR,
	  "workload agent that does not follow its service, or that its service needs",
	  workload_colocation_check },
	{ "fencing-delay", SEVERITY_WARNING,
	  "priority-fencing-delay contradicts the arbiter's ranking", fencing_delay_check },
	{ "device-delay", SEVERITY_WARNING, "a fence device's delay only makes failovers longer",
	  device_delay_check },
	{ "drbd-fence", SEVERITY_WARNING, "DRBD forbids the promotion on other nodes",
	  drbd_fence_check },
};
enum { CHECK_RULES = ARRAY_SIZE(check_rules) };

static bool check_rule_names(char *const *words)
{
	for (; *words != NULL; words++) {
		size_t i = 0;

		while (i < CHECK_RULES && strcmp(check_rules[i].id, *words) != 0)
			i++;
		if (i == CHECK_RULES) {
			crm_message("%s: no such rule, see qarb-crm check --list", *words);
			return false;
		}
	}
	return true;
}

static void read_sbd(struct cluster_config *cfg, const char *path)
{
	if (path != NULL && cluster_read_sbd(cfg, path) != RC_OK)
		crm_end(COMMAND_FAILED, "%s: cannot be read", path);
	/* Try Debian's path first. It is not an error if sbd is not installed. */
	if (path == NULL && cluster_read_sbd(cfg, "/etc/default/sbd") != RC_OK &&
	    cluster_read_sbd(cfg, "/etc/sysconfig/sbd") != RC_OK)
		cfg->sbd_watchdog_ms = 0;
}

int check_main(int argc, char **argv)
{
	struct crm_input in = { NULL, NULL };
	const char *sbd = NULL;
	enum command_form form = FORM_TEXT;
	bool list = false;
	const struct command_option options[] = {
		CRM_OPTIONS(in),
		{ .name = "sbd", .text = &sbd },
		{ .name = "output-as", .form = &form, .allowed = "text, xml or json" },
		{ .name = "list", .flag = &list },
		{ .name = NULL },
	};
	const struct command_line line = { "check", check_help, options, 0, CHECK_RULES, NULL };
	struct findings all = { .count = 0 };
	struct cluster_config cfg;
	int code = command_read(&line, &argc, &argv);

	if (code != COMMAND_GO_ON)
		return code;
	if (!check_rule_names(argv))
		return COMMAND_USAGE;
	for (size_t i = 0; i < CHECK_RULES && list; i++)
		(void)printf("%-20s %-8s %s\n", check_rules[i].id,
			     finding_severity_text(check_rules[i].severity), check_rules[i].title);
	if (list)
		return COMMAND_DONE;
	runner_catch();
	/* The rules understand only the newest schema. */
	crm_open(&in, true, &cfg);
	read_sbd(&cfg, sbd);
	if (cfg.corosync == NULL)
		crm_message("no corosync.conf: rules about tie_breaker and node names are silent");
	for (size_t i = 0; i < CHECK_RULES; i++) {
		all.rule = check_rules[i].id;
		if (argc == 0 || text_is_in(all.rule, (const char *const *)argv))
			check_rules[i].check(&cfg, &all);
	}
	findings_print(&all, form);
	code = finding_count(&all, SEVERITY_WARNING) != 0 ? CRM_FOUND_WARNING : COMMAND_DONE;
	if (finding_count(&all, SEVERITY_ERROR) != 0)
		code = CRM_FOUND_ERROR;
	findings_free(&all);
	cluster_free(&cfg);
	return code;
}
