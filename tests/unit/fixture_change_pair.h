/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The files with which a mock pair begins, and how to run a command on it. */
#ifndef QARB_TESTS_FIXTURE_CHANGE_PAIR_H
#define QARB_TESTS_FIXTURE_CHANGE_PAIR_H

#include "fixture_change.h"
#include "fixture_demand.h"

#define NODE(id) " node {\n  ring0_addr: 10.0.0." #id "\n  nodeid: " #id "\n }\n"
#define PAIR NODE(1) NODE(2)
#define FILE_OF(nodes, quorum)                                                                     \
	"# ours\ntotem {\n cluster_name: lab\n config_version: 7\n}\nnodelist {\n" nodes           \
	"}\nquorum {\n provider: corosync_votequorum\n" quorum "}\n"
#define TWO_NODE " # for two\n two_node:\t1\n"
#define MODEL_NET                                                                                  \
	" device {\n  votes: 1\n  model: net\n  net {\n   # in the cellar\n   host: qnetd\n"       \
	"   algorithm: ffsplit\n  }\n }\n"
#define QARB_WITH(keys)                                                                            \
	" device {\n  model: qarb\n  timeout: 1125\n  sync_timeout: 2250\n  qarb {\n" keys         \
	"  }\n }\n"

#define run(command, ...)                                                                          \
	mock_run(command##_main, (const char *const[]){ #command, __VA_ARGS__, nullptr })

static const char two_node[] = FILE_OF(PAIR, TWO_NODE);
static const char qdevice[] = FILE_OF(PAIR, MODEL_NET);
static const char one_witness[] = FILE_OF(PAIR, QARB_WITH("   witness: w1\n"));

static void put_everywhere(const char *path, const char *text)
{
	mock_put(0, path, text);
	mock_put(1, path, text);
}

static void begin(const char *text)
{
	mock_reset(text);
	put_everywhere(CREDENTIALS_DIR "/w1.psk", "key");
}

#endif
