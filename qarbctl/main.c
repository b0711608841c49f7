/* SPDX-License-Identifier: GPL-2.0-or-later */
/* qarbctl: chooses the command. */
#include <fcntl.h>
#include <stdio.h>

#include "qarbctl/shared/ctl.h"

static const char main_help[] =
	"Usage: qarbctl COMMAND [OPTION]... [ARGUMENT]...\n"
	"Inspect and manage the quorum arbiter of this node.\n"
	"\n"
	"  health      show how the cluster is, what it would survive, and what to do\n"
	"  status      show whether this node has the vote, and if not, why\n"
	"  monitor     show the health, refreshed every second\n"
	"  why         show the last decision: who took part, who won, and why\n"
	"  timeline    show what happened in the last failover, in milliseconds\n"
	"  timing      show the times that follow from the configuration, and why\n"
	"  setup       make qarb the quorum device of a running cluster\n"
	"  arbiter     list, add, replace and remove the arbiters of the cluster\n"
	"  alone       let the last node go on without its arbiter\n"
	"  drill       cause one fault, and see whether the cluster does what it should\n"
	"  check       check the configuration file\n"
	"  convert     convert the configuration of another quorum device to qarb\n"
	"  explain     show who would win each split of the cluster, and why\n"
	"  heuristics  show the state, score and last result of each check\n"
	"  disk        init, list, dump, probe, repair and accept quorum disks\n"
	"  weight      set, clear and list the weights of this node's workload\n"
	"  evict       have a node fenced through Pacemaker\n"
	"  poison      order a node to reboot or stop, through the quorum disk\n"
	"  trace       save the flight recorder and print the name of its file\n"
	"  replay      replay a recorded trace through the decision code\n"
	"  report      collect what a bug report needs in one archive\n"
	"\n"
	"  -V, --version  print the version and exit\n"
	"  -h, --help     print this and exit; 'qarbctl COMMAND --help' shows more\n"
	"\n"
	"Exit status: 0 done, 1 failed, 2 usage, 3 daemon not running, 4 refused because unsafe,\n"
	"5 not permitted.\n";

static const struct command_choice main_commands[] = {
	{ "status", status_main },
	{ "health", health_main },
	{ "why", why_main },
	{ "timing", timing_main },
	{ "check", check_main },
	{ "explain", explain_main },
	{ "disk", disk_main },
	{ "weight", weight_main },
	{ "evict", evict_main },
	{ "poison", poison_main },
	{ "trace", trace_main },
	{ "replay", replay_main },
	{ "heuristics", heuristics_main },
	{ "convert", convert_main },
	{ "report", report_main },
	{ "monitor", monitor_main },
	{ "timeline", timeline_main },
	{ "setup", setup_main },
	{ "arbiter", arbiter_main },
	{ "alone", alone_main },
	{ "drill", drill_main },
	{ "step", step_main },
	{ NULL, NULL },
};

int main(int argc, char **argv)
{
	if (!command_fill_stdfds(O_RDONLY))
		return COMMAND_FAILED;
	return command_end(command_choose(main_commands, "", main_help, argc, argv));
}
