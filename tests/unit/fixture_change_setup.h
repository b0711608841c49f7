/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A mock pair before and after `qarbctl setup witness:w3`. */
#ifndef QARB_TESTS_FIXTURE_CHANGE_SETUP_H
#define QARB_TESTS_FIXTURE_CHANGE_SETUP_H

#include "fixture_change.h"
#include "fixture_demand.h"
#include "qarbctl/node/unfinished.h"

#define NODES                                                                                      \
	"nodelist {\n node {\n  ring0_addr: 10.0.0.1\n  nodeid: 1\n }\n"                           \
	" node {\n  ring0_addr: 10.0.0.2\n  nodeid: 2\n }\n}\n"
#define FILE_WITH(quorum)                                                                          \
	"# it's $(text) `only`; \"here\"\ntotem {\n cluster_name: lab\n config_version: "          \
	"7\n}\n" NODES "quorum {\n provider: corosync_votequorum\n" quorum "}\n"
#define QARB_WITH(arbiters)                                                                        \
	FILE_WITH(" device {\n  model: qarb\n  timeout: 1125\n  sync_timeout: 2250\n"              \
		  "  qarb {\n" arbiters "  }\n }\n")

#define setup(...) mock_run(setup_main, (const char *const[]){ "setup", __VA_ARGS__, nullptr })

static const char two_node[] = FILE_WITH(" two_node: 1\n");
static const char qdevice[] = FILE_WITH(
	" device {\n  model: net\n  votes: 1\n  net {\n   host: qnetd\n  }\n }\n");
static const char one_witness[] = QARB_WITH("   witness: w1\n");

static inline void put_everywhere(const char *path, const char *text)
{
	mock_put(0, path, text);
	mock_put(1, path, text);
}

static inline bool is_as_before(const char *text)
{
	bool good = !mock->maintenance && !mock->mark;

	for (int i = 0; i < 2; i++) {
		const struct mock_node *n = &mock->node[i];

		good = good && strcmp(mock_text(i, CTL_CONFIG), text) == 0 &&
		       strcmp(n->loaded, text) == 0 && !n->masked &&
		       n->qarbd == (text == one_witness) && n->enabled == n->qarbd &&
		       n->qdevice == (text == qdevice) &&
		       mock_text(i, NODE_SAVED "/old.conf") == nullptr &&
		       mock_text(i, CREDENTIALS_DIR "/w3.psk") == nullptr;
	}
	return good;
}

static inline bool is_done(void)
{
	bool good = !mock->mark;

	for (int i = 0; i < 2; i++) {
		const struct mock_node *n = &mock->node[i];

		good = good && mock_votes(i) && strstr(n->loaded, "w3") != nullptr && n->enabled &&
		       strcmp(mock_text(i, CTL_CONFIG), mock->node[0].loaded) == 0 && !n->qdevice &&
		       mock_text(i, NODE_SAVED "/old.conf") == nullptr &&
		       mock_text(i, CREDENTIALS_DIR "/w3.psk") != nullptr;
	}
	return good;
}

static inline void begin(const char *text)
{
	mock_reset(text);
	mock->agents = text == one_witness;
	put_everywhere(CREDENTIALS_DIR "/w1.psk", "key");
}

#endif
