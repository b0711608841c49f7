/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * pcs works with the model qarb. With the model net, it fetches a new node's certificate from
 * net.host. crm writes two_node and delays of fencing with the model qarb. With the model net, it
 * logs in to net.host when a node joins.
 *
 * Everything else, such as monitoring, knows only the model net. So that model stays where it can.
 */
#include "qarbctl/change/edit/device_model.h"

#include <string.h>
#include <unistd.h>

#include "model/config_key.h"
#include "qarbctl/change/edit/device.h"
#include "qarbctl/node/node.h"

#define MODEL_NO_HOST "localhost"

static bool has_program(const char *name)
{
	static const char *const directories[] = { "/usr/sbin", "/usr/bin", "/usr/local/sbin",
						   "/usr/local/bin" };

	for (size_t i = 0; i < ARRAY_SIZE(directories); i++)
		if (access(text_make("%s/%s", directories[i], name), X_OK) == 0)
			return true;
	return false;
}

bool device_model_has_pcs(void)
{
	return has_program("pcs") || access(MODEL_PCS_HOSTS, F_OK) == 0;
}

/* The file is JSON, with an object for each host under its name. */
static bool pcs_knows(const char *host)
{
	const char *hosts = node_load(MODEL_PCS_HOSTS);

	return hosts != nullptr && strstr(hosts, text_make("\"%s\":", host)) != nullptr;
}

/* Both algorithms do the same for a pair. But with lms the device loses its vote when the tool
 * removes a node, and the other node loses quorum for a moment in that reload. */
static void prefer_ffsplit(struct conf *f, const struct config_items *old)
{
	const char *algorithm = config_find(old, DEVICE "net.algorithm");

	if (conf_count_single_votes(f) == 2 &&
	    (algorithm == nullptr || strcmp(algorithm, "ffsplit") == 0))
		conf_set_algorithm(f, ALGORITHM_FFSPLIT);
}

static void set_net(struct conf *f, const struct config_items *old, const char *host)
{
	const char *algorithm;
	bool halves;

	prefer_ffsplit(f, old);
	algorithm = config_find(&f->items, QARB "algorithm");
	halves = algorithm != nullptr && strcmp(algorithm, "ffsplit") == 0;
	conf_set(f, DEVICE "model", "net");
	conf_set(f, DEVICE "net.host", host);
	/* pcs and crm derive the votes of the device from this key. */
	conf_set(f, DEVICE "net.algorithm", halves ? "ffsplit" : "lms");
	/* A corosync-qdevice that got a qnetd's vote under the same name could give quorum to the
	 * other side of a split. With this value it ends at once. */
	conf_set(f, DEVICE "net.tie_breaker", "qarb");
}

void device_model_choose(struct conf *f, const struct config_items *old)
{
	const char *host = config_model_is_net(old) ? config_find(old, DEVICE "net.host") : nullptr;

	if (!device_model_has_pcs() && has_program("crm")) {
		set_net(f, old, MODEL_NO_HOST);
		conf_set(f, DEVICE "net.tls", "off");
		config_problem(&f->reasons,
			       "model: net is chosen: crm knows no other. The section net "
			       "is only for crm, and needs no qnetd.");
	} else if (host != nullptr && !device_model_has_pcs()) {
		set_net(f, old, host);
		config_problem(&f->reasons, "model: net stays, but the qnetd is no longer used.");
	} else if (host != nullptr && pcs_knows(host)) {
		set_net(f, old, host);
		config_problem(
			&f->notes,
			"keep pcsd and the certificates on %s: 'pcs cluster node add' needs them.",
			host);
	}
}

bool device_model_lacks_qnetd(const struct config_items *items)
{
	const char *host = config_find(items, DEVICE "net.host");

	return config_model_is_net(items) && !config_suits_qdevice(items) && host != nullptr &&
	       strcmp(host, MODEL_NO_HOST) == 0;
}
