/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "fence-bridge/agent/agent.h"

/* clang-format off */
#define PARAMETER(name, more, mixed, content, text) \
	"\t<parameter name=\"" name "\" unique=\"0\" required=\"0\"" more ">\n" \
	"\t\t<getopt mixed=\"" mixed "\"/>\n" \
	"\t\t<content " content "/>\n" \
	"\t\t<shortdesc lang=\"en\">" text "</shortdesc>\n" \
	"\t</parameter>\n"
#define ACTION(name, more) "\t<action name=\"" name "\"" more "/>\n"
#define NODE "Node to fence: its name in corosync.conf, or its node id"
#define TEXT "type=\"string\""
#define FLAG "type=\"boolean\""
#define SECONDS(n) "type=\"second\" default=\"" n "\""

const char metadata_xml[] =
	"<?xml version=\"1.0\" ?>\n"
	"<resource-agent name=\"fence_qarb\" shortdesc=\"Fencing through the arbiters of qarb\">\n"
	"<longdesc>fence_qarb orders a node that runs qarbd, through the arbiters, to fence itself (poison).\n"
	"It succeeds only if the node is certainly dead: its armed watchdog has fired, or, for reboot, the node "
	"has booted again. A delivered order is not enough.\n"
	"It refuses to fence a node if the node has no armed watchdog, if its qarbd was shut down cleanly, or if on_poison is stop. On the node where the agent runs, qarbd must be running and reach its arbiters.\n"
	"The node switches itself off if the cluster property stonith-action or fencing-action is off, and "
	"otherwise it reboots. A node that its watchdog resets always boots again.</longdesc>\n"
	"<vendor-url>https://clusterlabs.org/</vendor-url>\n"
	"<parameters>\n"
	PARAMETER("action", "", "-o, --action=[action]", TEXT " default=\"reboot\"", "Fencing action")
	PARAMETER("plug", " obsoletes=\"port\"", "-n, --plug=[name]", TEXT, NODE)
	PARAMETER("port", " deprecated=\"1\"", "-n, --plug=[name]", TEXT, NODE)
	PARAMETER("power_timeout", "", "-t, --power-timeout=[seconds]", SECONDS("50"),
		  "How long to wait until the node is certainly dead; must be less than pcmk_reboot_timeout and more than "
		  "the watchdog&apos;s timeout and dead_ms")
	PARAMETER("unsafe_silence", "", "--unsafe-silence=[seconds]", SECONDS("0"),
		  "UNSAFE: a node without an armed watchdog counts as dead after this many seconds of silence (0: never). A node that has only lost its arbiters is also silent, and may keep writing to your "
		  "data")
	PARAMETER("verbose", "", "-v, --verbose", FLAG, "Print what the agent is waiting for")
	PARAMETER("version", "", "-V, --version", FLAG, "Print the version and exit")
	PARAMETER("help", "", "-h, --help", FLAG, "Print the options and exit")
	"</parameters>\n"
	"<actions>\n"
	ACTION("on", " automatic=\"0\"")
	ACTION("off", "")
	ACTION("reboot", "")
	ACTION("status", "")
	ACTION("list", "")
	ACTION("monitor", "")
	ACTION("metadata", "")
	ACTION("validate-all", "")
	"</actions>\n"
	"</resource-agent>\n";
/* clang-format on */
