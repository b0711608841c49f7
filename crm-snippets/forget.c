/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The command "qarb-crm forget".
 *
 * Before Pacemaker 2.1.7, `crm_node --remove` disconnects from the controller as soon as it has
 * sent its request, and libqb drops the unread requests of a client that has gone. A controller
 * that is not scheduled in between keeps the node in its cache, and as DC writes it back into the
 * CIB. So this command makes that request itself, and stays connected until it sees the result.
 */
#include "crm-snippets/crm.h"

#include <stdio.h>

#include <crm/common/ipc_controld.h>

#include "base/number.h"
#include "cib/services.h"
#include "sys/clock.h"

static const char forget_help[] =
	"Usage: qarb-crm forget NODE [OPTION]...\n"
	"Remove a node that has left the cluster from the CIB and from Pacemaker's memory.\n"
	"NODE is its name or its id.\n"
	"\n"
	"  --dry-run         only check that the node runs no service\n"
	"  -h, --help        print this and exit\n"
	"\n"
	"Exit status: 0 done, 1 failed, 2 usage, 3 cluster not running, 4 refused because unsafe,\n"
	"5 not permitted.\n";

enum { FORGET_WAIT_MS = 30000, FORGET_POLL_MS = 20 };

enum cache_state { CACHE_NOT_ASKED, CACHE_ASKED, CACHE_LACKS_NODE };

struct forget {
	const char *name; /* nullptr if the node was given by its id */
	uint32_t id;	  /* 0 if it was given by its name */
	enum cache_state cache;
};

static void on_reply(pcmk_ipc_api_t *, enum pcmk_ipc_event event, crm_exit_t status, void *data,
		     void *context)
{
	const pcmk_controld_api_reply_t *reply = data;
	struct forget *f = context;

	if (event != pcmk_ipc_event_reply || status != CRM_EX_OK ||
	    reply->reply_type != pcmk_controld_reply_nodes)
		return;
	f->cache = CACHE_LACKS_NODE;
	for (const GList *item = reply->data.nodes; item != nullptr; item = item->next) {
		const pcmk_controld_api_node_t *n = item->data;

		if (f->name != nullptr ? cluster_same_name(n->uname, f->name) : n->id == f->id)
			f->cache = CACHE_NOT_ASKED;
	}
}

/* The controller sends the request to all controllers, and acts when its own copy comes back.
 * returns: whether it has. */
static bool purge_from_controllers(struct forget *f)
{
	uint64_t end_ms = clock_now_ms() + FORGET_WAIT_MS;
	pcmk_ipc_api_t *api = nullptr;
	int rc = pcmk_new_ipc_api(&api, pcmk_ipc_controld);

	if (rc == pcmk_rc_ok) {
		pcmk_register_ipc_callback(api, on_reply, f);
		rc = pcmk_connect_ipc(api, pcmk_ipc_dispatch_main);
	}
	if (rc == pcmk_rc_ok)
		rc = pcmk_ipc_purge_node(api, f->name, f->id);
	while (rc == pcmk_rc_ok && f->cache != CACHE_LACKS_NODE && clock_now_ms() < end_ms) {
		if (f->cache == CACHE_NOT_ASKED) {
			f->cache = CACHE_ASKED;
			rc = pcmk_controld_api_list_nodes(api);
		}
		if (!g_main_context_iteration(nullptr, FALSE))
			clock_sleep_ms(FORGET_POLL_MS);
	}
	pcmk_free_ipc_api(api);
	return f->cache == CACHE_LACKS_NODE;
}

/* returns: the node's element in the output of crm_mon, or nullptr if the CIB lacks it. */
static const xmlNode *find_in_cib(const struct forget *f, const char *word)
{
	const struct cibprograms_call call = {
		PROGRAM_CRM_MON,
		.args = { "-1", "--output-as=xml", "--exclude=all", "--include=nodes" },
	};
	int code;
	xmlNode *root = runner_read(call, RUNNER_QUICK, &code);

	if (root == nullptr)
		runner_fail(cibprograms_name(call.program), code);
	if (f->name != nullptr)
		return cluster_node_element(cibxml_child(root, "nodes"), "name", word);
	return cibservices_child_with(cibxml_child(root, "nodes"), "node", "id", word);
}

/* Pacemaker would start the services of a forgotten node elsewhere, and fence nothing first. */
static void require_idle(const xmlNode *node)
{
	const char *name = cibxml_attribute(node, "name");
	bool idle = cibxml_has(node, "unclean", "false") &&
		    cibxml_has(node, "resources_running", "0");

	if (cibxml_has(node, "online", "true"))
		crm_end(COMMAND_UNSAFE, "%s is online: stop its cluster first", name);
	if (!idle)
		crm_end(COMMAND_UNSAFE,
			"Pacemaker has not fenced %s, which may still run services: switch it off, "
			"and run 'stonith_admin --confirm %s'",
			name, text_word(name));
}

/* Pacemaker would learn of such a node again, and fence it because it has never seen it. */
static void require_unlisted(const char *name)
{
	const struct cluster_config *cfg = crm_open(nullptr, nullptr, false);

	for (ARRAY_EACH(n, cfg->node)) {
		bool is_listed = n->in_corosync && !cluster_is_renamed(n) &&
				 !cluster_is_renumbered(n);

		if (is_listed && cluster_same_name(n->name, name))
			crm_end(COMMAND_UNSAFE,
				"%s is in the nodelist of corosync.conf: run 'qarbctl node remove "
				"%s'",
				name, text_word(name));
	}
}

/* This reaches the fencer and the attribute manager, too. */
static void remove_from_cib(const char *name)
{
	const struct cibprograms_call call = { PROGRAM_CRM_NODE,
					       .args = { "--remove", name, "--force" } };
	const char *output;
	int code = runner_run(call, RUNNER_ERRORS | RUNNER_CHANGES, &output);

	if (code == 0)
		return;
	runner_complain(output);
	runner_fail("crm_node --remove", code);
}

int forget_main(int argc, char **argv)
{
	bool dry_run = false;
	const struct command_option options[] = {
		{ .name = "dry-run", .flag = &dry_run },
		{ .name = nullptr },
	};
	const struct command_line line = { "forget", forget_help, options, 1, 1, "one NODE" };
	int code = command_read(&line, &argc, &argv);
	struct forget f = {};
	const xmlNode *node;
	uint64_t id;

	if (code != COMMAND_GO_ON)
		return code;
	if (number_read(argv[0], UINT32_MAX, &id) && id != 0)
		f.id = (uint32_t)id;
	else
		f.name = argv[0];
	crm_require_live("");
	node = find_in_cib(&f, f.name != nullptr ? f.name : text_make("%u", f.id));
	if (node != nullptr)
		require_idle(node);
	if (dry_run)
		return COMMAND_DONE;
	if (node != nullptr)
		require_unlisted(cibxml_attribute(node, "name"));
	if (!purge_from_controllers(&f))
		return command_refuse(COMMAND_FAILED,
				      "Pacemaker's controller does not answer, or keeps %s: see "
				      "'crm_node --list'",
				      argv[0]);
	if (node != nullptr)
		remove_from_cib(cibxml_attribute(node, "name"));
	(void)printf(node != nullptr ? "Pacemaker does not know %s any more.\n"
				     : "The CIB has no node %s.\n",
		     text_line("%s", argv[0]));
	return COMMAND_DONE;
}
