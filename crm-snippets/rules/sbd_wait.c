/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A fencing by sbd is a wait. If Pacemaker gives up before its end, each such fencing fails. */
#include "cib/fencing/fencer.h"
#include "config/sbd_cover.h"
#include "crm-snippets/rules/rules.h"

/* From this feature set on, the fencer extends its timeout to the wait for a watchdog. */
#define PACEMAKER_2_1_8 "3.19.5"

enum {
	SBD_WAIT_DEFAULT_S = 60, /* of stonith-timeout */
	SBD_WAIT_AGENT_S = 1,	 /* what an agent needs at least, in addition to msgwait */
};

/* How long Pacemaker lets a fencing take, and the setting that says so. */
struct limit {
	long long seconds;
	const char *name, *xml_id;
};

static struct limit limit_of_cluster(const struct cluster_config *cfg)
{
	struct limit l = { .name = cluster_property_name(cfg, "stonith-timeout") };
	long long ms = cibvalue_ms(cluster_property(cfg, l.name, &l.xml_id));

	l.seconds = ms > 0 ? ms / 1000 : SBD_WAIT_DEFAULT_S;
	return l;
}

static struct limit limit_of_device(const struct cluster_config *cfg, const xmlNode *device)
{
	bool off = text_is_one_of(cluster_property(cfg, "stonith-action", nullptr), "off",
				  "poweroff");
	const char *name = off ? "pcmk_off_timeout" : "pcmk_reboot_timeout";
	struct limit l = { .name = text_make("%s of %s", name, cibxml_id(device)) };

	l.seconds = cibvalue_ms(cluster_parameter(cfg, device, name, &l.xml_id)) / 1000;
	return l.seconds > 0 ? l : limit_of_cluster(cfg);
}

/* Pacemaker adds its own delays to the timeout, but not the agent's. fence_sbd ignores its
 * power_timeout if Pacemaker runs it. */
static long long wait_of_device_s(const struct cluster_config *cfg, const xmlNode *device)
{
	long long delay_ms = cibvalue_ms(cluster_parameter(cfg, device, "delay", nullptr));

	return cfg->sbd.msgwait_s + (delay_ms > 0 ? delay_ms / 1000 : 0);
}

static bool device_times_out(const struct cluster_config *cfg, const struct cibdevice *d)
{
	if (!cibdevice_has_agent(d, "fence_sbd") && !cibdevice_has_agent(d, "external/sbd"))
		return false;
	if (cfg->sbd.msgwait_s == 0 || cibdevice_is_disabled(d))
		return false;
	return limit_of_device(cfg, d->rsc).seconds <=
	       wait_of_device_s(cfg, d->rsc) + SBD_WAIT_AGENT_S;
}

/* With a negative value, Pacemaker waits for twice the watchdog's timeout. */
static long long wait_of_watchdog_s(const struct cluster_config *cfg)
{
	const char *value = cluster_property(cfg, "stonith-watchdog-timeout", nullptr);

	return (value[0] == '-' ? 2LL * cfg->sbd.watchdog_ms : cibvalue_ms(value)) / 1000;
}

/* The fencer ends the whole operation a fifth after its timeout. */
static bool watchdog_times_out(const struct cluster_config *cfg)
{
	const char *features = cibxml_attribute(cfg->cib, "crm_feature_set");

	if (!cibfencer_has_watchdog(cfg->by_id, cfg->configuration) || features == nullptr ||
	    strverscmp(features, PACEMAKER_2_1_8) >= 0)
		return false;
	return limit_of_cluster(cfg).seconds * 6 / 5 <= wait_of_watchdog_s(cfg);
}

static bool device_works(const struct cibdevice *d, const xmlNode *, void *cfg)
{
	return !device_times_out(cfg, d);
}

/* Is there a node for which all fencing times out? */
static bool blocks_recovery(struct cluster_config *cfg)
{
	for (ARRAY_EACH(n, cfg->node)) {
		const struct cibfencer_question q = { .ids = cfg->by_id,
						      .configuration = cfg->configuration,
						      .target = n->xml,
						      .works = device_works,
						      .user = cfg,
						      .without_watchdog = watchdog_times_out(cfg) };

		if (cibxml_attribute(n->xml, "uname") != nullptr && !node_is_unfenced(cfg, n) &&
		    cibfencer_judge(&q).fenced == CIBDEVICE_NO)
			return true;
	}
	return false;
}

static void report(struct findings *out, bool fatal, const char *means, long long wait_s,
		   struct limit l)
{
	finding_add(out, fatal ? SEVERITY_ERROR : SEVERITY_WARNING, l.xml_id,
		    "a fencing by %s takes %lld s, but %s is %lld s: each such fencing times out%s",
		    means, wait_s, l.name, l.seconds,
		    fatal ? ", and the services of a lost node are never recovered" : "");
	finding_remedy(out, "set %s to at least %llds", l.name,
		       (long long)sbd_cover_timeout_s((uint64_t)wait_s));
}

void sbd_wait_check(struct cluster_config *cfg, struct findings *out)
{
	if (cibvalue_truth(cluster_property(cfg, "stonith-enabled", nullptr)) == 0)
		return;
	for (const xmlNode *n = cfg->resources; n != nullptr; n = cibxml_walk(cfg->resources, n)) {
		const struct cibdevice d = { cfg->by_id, cfg->configuration, n };

		if (cibdevice_is(cfg->by_id, n) && device_times_out(cfg, &d))
			report(out, blocks_recovery(cfg), cibxml_id(n), wait_of_device_s(cfg, n),
			       limit_of_device(cfg, n));
	}
	/* The timeouts of devices add up, so the wait may fit if it is not the only means. */
	if (watchdog_times_out(cfg) && blocks_recovery(cfg))
		report(out, true, "sbd's watchdog", wait_of_watchdog_s(cfg), limit_of_cluster(cfg));
}
