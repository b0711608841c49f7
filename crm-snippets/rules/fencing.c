/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Rules about fencing. The vote decides who may continue; only fencing proves that the others have
 * stopped. */
#include "cib/fencing/fencer.h"
#include "crm-snippets/rules/rules.h"

/* How one node can be fenced. */
struct fencing {
	const struct cluster_config *cfg;
	enum cibdevice_answer fenced;
	xmlNode **level; /* its topology levels */
	const xmlNode
		*stopped;    /* a device that could fence it if it were not stopped, or nullptr */
	const xmlNode *qarb; /* a device with fence_qarb that can do so, or nullptr */
	bool other;	     /* there is a device with another agent */
	bool refusing;	     /* a fence_qarb is left out, because it would refuse */
};

/* fence_qarb refuses a node whose silence would prove nothing. */
static bool would_refuse(const struct cluster_config *cfg, const xmlNode *device)
{
	if (cfg->corosync == nullptr || cfg->watchdog_resets)
		return false;
	return cibvalue_score(cluster_parameter(cfg, device, "unsafe_silence", nullptr)) <= 0;
}

static bool note_device(const struct cibdevice *d, const xmlNode *, void *user)
{
	struct fencing *x = user;

	if (cibdevice_needs_crash(d))
		return false;
	if (cibdevice_is_disabled(d)) {
		x->stopped = d->rsc;
	} else if (!cibdevice_has_agent(d, "fence_qarb")) {
		x->other = true;
	} else if (would_refuse(x->cfg, d->rsc)) {
		x->refusing = true;
		return false;
	} else {
		x->qarb = d->rsc;
	}
	return true;
}

static struct fencing fencing_of(const struct cluster_config *cfg, const struct cluster_node *n)
{
	struct fencing x = { .cfg = cfg, .fenced = CIBDEVICE_YES };
	const struct cibfencer_question q = { .ids = cfg->by_id,
					      .configuration = cfg->configuration,
					      .target = n->xml,
					      .works = note_device,
					      .user = &x };

	/* The rule node-names reports a node that the CIB lacks. A single node needs no fencing. */
	if (cibxml_attribute(n->xml, "uname") == nullptr || array_count(cfg->node) == 1)
		return x;
	for (CIBXML_EACH(l, cibxml_child(cfg->configuration, "fencing-topology"), "fencing-level"))
		if (cibfencer_uses_level(&q, l))
			*ARRAY_APPEND(x.level) = l;
	x.fenced = cibfencer_judge(&q).fenced;
	return x;
}

/* A node that is cut off and has no qarbd keeps its quorum until totem's consensus is over, so sbd
 * does not reset it. The others have the vote long before, and only wait for the timeout. */
void end_consensus_check(struct cluster_config *cfg, struct findings *out)
{
	const char *id, *name = cluster_property_name(cfg, "stonith-watchdog-timeout");

	if (!cfg->end_consensus || !cibfencer_has_watchdog(cfg->by_id, cfg->configuration))
		return;
	(void)cluster_property(cfg, name, &id);
	finding_add(out, SEVERITY_ERROR, id,
		    "end_consensus is on, and %s is set: Pacemaker can take a node for fenced "
		    "while it still runs its services",
		    name);
	finding_remedy(out,
		       "fence with a device and set %s=0, or run: qarbctl timing --apply "
		       "--profile=fast",
		       name);
}

static bool fencing_is_disabled(const struct cluster_config *cfg)
{
	return cibvalue_truth(cluster_property(cfg, "stonith-enabled", nullptr)) == 0;
}

static void advise_start(struct findings *out, const char *device)
{
	finding_remedy(out,
		       "the device %s has the target-role Stopped: run 'pcs stonith enable %s' or "
		       "'crm resource start %s'",
		       device, text_word(device), text_word(device));
}

/* Add one note for all nodes that have this doubtful answer. */
static void report_unchecked(const struct cluster_config *cfg, enum cibdevice_answer answer,
			     struct findings *out)
{
	const char *names = "", **ids = nullptr;

	for (ARRAY_EACH(n, cfg->node)) {
		struct fencing x = fencing_of(cfg, n);

		if (x.fenced != answer)
			continue;
		names = text_join(names, ", ", n->name);
		*ARRAY_APPEND(ids) = cibxml_id(n->xml);
		for (ARRAY_EACH(level, x.level))
			*ARRAY_APPEND(ids) = cibxml_id(*level);
	}
	if (ids == nullptr)
		return;
	finding_add(out, SEVERITY_INFO, nullptr, "the fencing of %s was not checked: %s", names,
		    cibfencer_doubt(answer));
	for (ARRAY_EACH(id, ids))
		finding_add_id(out, *id);
	finding_remedy(out, "fence each such node once as a test");
}

bool node_is_unfenced(const struct cluster_config *cfg, const struct cluster_node *n)
{
	return !fencing_is_disabled(cfg) && fencing_of(cfg, n).fenced == CIBDEVICE_NO;
}

/* A node that nothing can fence blocks the recovery of everything that ran on it. */
void node_unfenced_check(struct cluster_config *cfg, struct findings *out)
{
	if (fencing_is_disabled(cfg))
		return;
	for (ARRAY_EACH(n, cfg->node)) {
		struct fencing x = fencing_of(cfg, n);

		if (x.fenced != CIBDEVICE_NO || cluster_is_only_in_cib(cfg, n))
			continue;
		finding_add(out, SEVERITY_ERROR, cibxml_id(n->xml),
			    "no fencing device %scan fence %s: when it fails, its services are "
			    "never recovered",
			    x.level != nullptr ? "in its fencing levels " : "", n->name);
		finding_add_ids(out, x.level);
		if (x.stopped != nullptr)
			advise_start(out, cibxml_id(x.stopped));
		else if (x.refusing)
			finding_remedy(out,
				       "fence_qarb needs a watchdog, and the default on_poison: "
				       "read fence_qarb(8), and run 'qarbctl set "
				       "watchdog=/dev/watchdog on_poison=reboot'");
		else if (x.level != nullptr)
			finding_remedy(
				out,
				"give %s a level whose devices can all fence it from another node; "
				"levels by name hide those by pattern or attribute",
				n->name);
		else if (x.other || x.qarb != nullptr)
			finding_remedy(out, "let the device of %s run on another node", n->name);
		else
			finding_remedy(
				out, "add a device whose pcmk_host_list or pcmk_host_map names %s",
				n->name);
	}
	report_unchecked(cfg, CIBDEVICE_IF_LISTED, out);
	report_unchecked(cfg, CIBDEVICE_UNCHECKED, out);
}

/* fence_qarb asks a node to reset itself and waits for its watchdog. That is a good last level, but
 * it does not replace a device that cuts the power. */
void fence_qarb_alone_check(struct cluster_config *cfg, struct findings *out)
{
	if (fencing_is_disabled(cfg))
		return;
	for (ARRAY_EACH(n, cfg->node)) {
		struct fencing x = fencing_of(cfg, n);

		if (x.qarb == nullptr || x.other)
			continue;
		finding_add(
			out, SEVERITY_WARNING, cibxml_id(n->xml),
			"only fence_qarb can fence %s, and it relies on that node's own watchdog",
			n->name);
		finding_add_id(out, cibxml_id(x.qarb));
		finding_add_ids(out, x.level);
		finding_remedy(out,
			       "fence %s with an external device (IPMI, PDU, hypervisor) at level "
			       "1, and use fence_qarb at level 2",
			       n->name);
	}
}

void stonith_disabled_check(struct cluster_config *cfg, struct findings *out)
{
	const char *name = cluster_property_name(cfg, "stonith-enabled"), *value, *id;

	if (!fencing_is_disabled(cfg))
		return;
	value = cluster_property(cfg, name, &id);
	finding_add(out, SEVERITY_ERROR, id,
		    "%s=%s: after a split, the winner starts services before the loser is "
		    "known to have stopped them",
		    name, value);
	finding_remedy(out, "configure fencing devices and set %s=true", name);
}
