/* SPDX-License-Identifier: GPL-2.0-or-later */
/* qarbctl check: validates a configuration file and warns of risky settings. */
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "arbiter/access.h"
#include "arbiter/disk/blkdev.h"
#include "base/bytes.h"
#include "base/number.h"
#include "config/corosync_conf.h"
#include "config/harm.h"
#include "model/config_key.h"
#include "qarbctl/disk/disk.h"
#include "qarbctl/health/accept.h"
#include "qarbctl/health/check.h"
#include "qarbctl/node/end_consensus.h"
#include "sys/child.h"

enum {
	COROSYNC_CHECK_WAIT_MS = 20000, /* corosync looks up the nodes' names */
	COROSYNC_CHECK_NONE = 127,	/* exit status of a program that cannot be loaded */
	COROSYNC_CHECK_OUTPUT_SIZE = 8192,
};

/* Whether this machine is in the node list. This is known only if corosync -t was run. */
enum check_place { CHECK_UNKNOWN, CHECK_HERE, CHECK_ELSEWHERE };

static const char check_help[] =
	"Usage: qarbctl check [--config=FILE] [--sbd=FILE]\n"
	"Check the configuration: one line for each error and each warning.\n"
	"If you are root, corosync is also asked whether it accepts the file.\n"
	"\n"
	"  -c, --config=FILE     the file to check (default /etc/corosync/corosync.conf)\n"
	"  -s, --sbd=FILE        the sbd configuration, to check its watchdog timeout\n"
	"                        (default /etc/default/sbd or /etc/sysconfig/sbd)\n";

static struct config_items check_items;
static struct config_problems check_problems;
static struct config check_config;

/* Read the timeout of sbd from the header of its disk, a big-endian number. */
static bool check_ask_sbd(const char *device, uint32_t *seconds)
{
	static alignas(BLKDEV_ALIGN) uint8_t block[BLKDEV_ALIGN];
	bool known;
	struct access io;

	if (access_open(&io, device, ACCESS_READ) != RC_OK)
		return false;
	known = access_read(&io, block, BLKDEV_ALIGN, 0) == RC_OK && disk_content_sbd(block);
	access_close(&io);
	if (known)
		*seconds = __builtin_bswap32(bytes_load_u32(block + 16));
	return known;
}

/* corosync limits node ids with knet. Check that here for users who cannot run corosync -t. */
static void check_node_ids(const struct config_items *items, const struct config *c)
{
	const char *transport = config_find(items, "totem.transport");

	if (transport != nullptr && strcmp(transport, "knet") != 0)
		return;
	for (uint32_t i = 0; i < c->nodes.count; i++) {
		if (c->nodes.node_id[i] <= UINT16_MAX)
			continue;
		(void)fprintf(stderr,
			      "nodelist.node.nodeid = %u: must be at most %u with knet, which is "
			      "corosync's transport unless totem.transport names another\n",
			      c->nodes.node_id[i], (unsigned int)UINT16_MAX);
		command_exit(COMMAND_FAILED);
	}
}

/* With a qnetd, qarbd replaces the file's sync_timeout in cmap. But sbd sees that of the file for a
 * moment at each reload. */
static void check_sbd(const char *sbd, const struct config_items *items, const struct config *c)
{
	const char *written = config_find(items, "quorum.device.sync_timeout");
	struct policy longest = c->policy;
	uint64_t ms;

	if (written != nullptr && number_read(written, UINT32_MAX, &ms))
		longest.sync_timeout_ms = max_u32(longest.sync_timeout_ms, (uint32_t)ms);
	if (!sbd_spares(sbd, &longest, &check_problems) ||
	    !sbd_allows(sbd, &c->policy, &check_problems))
		COMMAND_FAIL(COMMAND_FAILED, "%s", check_problems.line[0]);
}

static void check_path_failover(const struct config *c)
{
	struct harm_facts facts = { .config = c };
	char path[BLKDEV_PATH_SIZE];
	struct harm harm;

	/* The search for a label reads every disk. */
	if (c->policy.on_loss == SELF_NOTHING)
		return;
	for (uint32_t i = 0; i < c->policy.arbiter_count; i++)
		if (disk_locate(c, i, path) == RC_OK && blkdev_path_is_multipath(path))
			facts.multipath |= 1U << i;
	if (harm_find(HARM_ON_LOSS_MULTIPATH, &facts, &harm))
		COMMAND_FAIL(COMMAND_FAILED, "%s; %s", harm.text, harm.cure);
}

/* returns: the first line with an error, else the first line, without its log prefix. */
static const char *check_complaint(char *text)
{
	const char *first = nullptr;

	for (const char *line; (line = strsep(&text, "\r\n")) != nullptr;) {
		const char *head = strstr(line, "] "), *error = strstr(line, "error");

		if (head != nullptr && error != nullptr && error < head)
			return head + 2;
		if (first == nullptr && line[0] != 0)
			first = line;
	}
	return first != nullptr ? first : "see the log of corosync";
}

/* Ask corosync whether it would start. in: path, or nullptr for corosync's default file. */
static enum check_place check_ask_corosync(const char *path)
{
	const char *const argv[] = { "corosync", "-t", path != nullptr ? "-c" : nullptr, path,
				     nullptr };
	const struct child_options o = { .drop_stdout = true,
					 .output_max = COROSYNC_CHECK_OUTPUT_SIZE,
					 .timeout_ms = COROSYNC_CHECK_WAIT_MS };
	char *text = nullptr;
	/* corosync reads its key and opens its log, which only root may do. */
	int code = geteuid() == 0 ? child_run(argv, &o, &text) : CHILD_NOT_RUN;
	const char *why = text_make("%s", check_complaint(text));

	free(text);
	if (code == 0)
		return CHECK_HERE;
	if (code == CHILD_NOT_RUN || code == COROSYNC_CHECK_NONE)
		return CHECK_UNKNOWN;
	if (code == CHILD_TIMED_OUT)
		COMMAND_FAIL(COMMAND_FAILED, "corosync -t: no answer within %d s",
			     COROSYNC_CHECK_WAIT_MS / 1000);
	if (path == nullptr || strstr(why, "local host") == nullptr)
		COMMAND_FAIL(COMMAND_FAILED, "corosync does not start with it: %s", why);
	return CHECK_ELSEWHERE;
}

void check_require_corosync(const char *path)
{
	(void)check_ask_corosync(path);
}

enum rc check_warn_of_node(const struct config *c, const char *sbd, bool labels,
			   struct config_problems *warnings)
{
	enum rc rc;

	config_warn_local(c, warnings);
	FOR_EACH_KIND (k)
		if (k->has_credentials)
			config_warn_secrets(access_ops_of(k->schemes[0])->credentials_glob,
					    warnings);
	if (labels)
		config_warn_labels(c, warnings);
	rc = sbd_warn(sbd, check_ask_sbd, &c->policy, warnings);
	nowayout_warn(nullptr, c, warnings);
	return rc;
}

/* This is no error, because another node may have a later release that knows the code. */
static void check_accepted(const struct config_items *items)
{
	const char *key = config_keys[KEY_accept].name;
	const char *list = config_find(items, key), *mistake;

	while ((mistake = accept_next_mistake(&list)) != nullptr)
		(void)printf("warning: %s: %s\n", key, mistake);
}

int check_main(int argc, char **argv)
{
	const char *path = nullptr;
	const char *sbd = nullptr;
	const char *text;
	struct stat file;
	enum check_place place;
	int status = COMMAND_DONE;
	const struct command_option options[] = {
		{ "config", 'c', .text = &path },
		{ "sbd", 's', .text = &sbd },
		{ 0 },
	};
	const struct command_line line = { "check", check_help, options, 0, 0, nullptr };

	ctl_parse(&line, &argc, &argv);
	text = ctl_read(path, &check_items);
	/* A pipe can be read only once, so corosync gets a copy. */
	if (path != nullptr && stat(path, &file) == 0 && !S_ISREG(file.st_mode))
		path = ctl_memory_file(text);
	ctl_validate(&check_items, &check_config);
	check_sbd(sbd, &check_items, &check_config);
	check_node_ids(&check_items, &check_config);
	check_path_failover(&check_config);
	place = check_ask_corosync(path);
	(void)printf("configuration good: %u node%s, %u arbiter%s\n", check_config.nodes.count,
		     check_config.nodes.count == 1 ? "" : "s", check_config.policy.arbiter_count,
		     check_config.policy.arbiter_count == 1 ? "" : "s");
	if (place == CHECK_ELSEWHERE)
		(void)printf("warning: this machine is not in the node list: also run this command "
			     "on a node to find out whether corosync starts\n");
	config_warn(&check_items, &check_config, &check_problems);
	if (check_warn_of_node(&check_config, sbd, place == CHECK_HERE, &check_problems) != RC_OK)
		status = command_refuse(COMMAND_FAILED, "%s: cannot be read", sbd);
	(void)end_consensus_check_file(&check_items, &check_config, &check_problems);
	corosync_conf_show(stdout, "warning: ", &check_problems);
	check_accepted(&check_items);
	if (place == CHECK_UNKNOWN)
		(void)printf("note: 'corosync -t' was skipped, because %s: corosync may still "
			     "refuse this file\n",
			     geteuid() != 0 ? "it needs root" : "corosync was not found");
	return status;
}
