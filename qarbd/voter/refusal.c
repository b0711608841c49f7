/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "qarbd/voter/refusal.h"

#include <stdio.h>
#include <string.h>

#include "base/util.h"
#include "qarbd/shared/log.h"
#include "qarbd/voter/vq.h"

/* A delayed votequorum message can mark an unregistered device as registered again, but without its
 * name. Such a device can be neither used nor unregistered. */
void refusal_other_name(char name[NAME_SIZE])
{
	struct vq_info info;
	const char *other = vq_getinfo(0, &info) == RC_OK ? info.device_name : "?";

	(void)snprintf(name, NAME_SIZE, "%.*s", NAME_SIZE - 1,
		       other[0] != 0 ? other : DEVICE_WITHOUT_NAME);
}

void refusal_explain_busy(struct refusal *r, const char *other)
{
	if (r->logged_busy)
		return;
	r->logged_busy = true;
	if (strcmp(other, DEVICE_WITHOUT_NAME) == 0)
		log_err("a quorum device without a name is registered with corosync: restart "
			"corosync on this node");
	else
		log_err("another quorum device, '%s', is registered with corosync on this or "
			"another node, and only one can vote: stop its daemon (usually "
			"corosync-qdevice); if that daemon no longer runs, restart corosync; qarbd "
			"keeps retrying",
			other);
}

/* votequorum reads two_node at each reload, and the other options only at its start. */
static const struct {
	uint32_t conflicts;
	const char *key;
	const char *remedy;
} refusal_causes[] = {
	{ VQ_TWO_NODE, "two_node", "reload" },
	{ VQ_LAST_MAN_STANDING, "last_man_standing", "restart corosync" },
	{ VQ_AUTO_TIE_BREAKER, "auto_tie_breaker", "restart corosync" },
	{ VQ_ALLOW_DOWNSCALE, "allow_downscale", "restart corosync" },
};

enum { REFUSAL_VOTES = 1 << 30 };

void refusal_explain(struct refusal *r)
{
	struct vq_info info;
	uint32_t why;

	if (vq_getinfo(0, &info) != RC_OK)
		return;
	why = info.conflicts != 0 ? info.conflicts : REFUSAL_VOTES;
	if (why == r->logged_refusal)
		return;
	r->logged_refusal = why;
	for (size_t i = 0; i < ARRAY_SIZE(refusal_causes); i++)
		if ((why & refusal_causes[i].conflicts) != 0)
			log_err("quorum.%s = 1: corosync refuses a quorum device with this option; "
				"remove it and %s",
				refusal_causes[i].key, refusal_causes[i].remedy);
	if (info.conflicts == 0)
		log_err("quorum.device.votes: corosync refuses a quorum device whose votes it "
			"cannot calculate; remove quorum.expected_votes, set quorum.device.votes "
			"if the nodes have unequal votes, and reload");
}

void refusal_end(struct refusal *r)
{
	if (!r->logged_busy && r->logged_refusal == 0)
		return;
	log_notice("corosync has accepted the quorum device");
	r->logged_busy = false;
	r->logged_refusal = 0;
}
