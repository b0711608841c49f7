/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "fence-bridge/fencetrial.h"

#include <errno.h>
#include <stdatomic.h>
#include <sys/mman.h>
#include <unistd.h>

#include <crm/common/results.h>
#include <crm/stonith-ng.h>

#include "cib/cibdevice.h"
#include "cib/cibsim.h"
#include "client/inquiry.h"
#include "model/node.h"
#include "sys/clock.h"

enum {
	TRIAL_ACTION_S = 20, /* Pacemaker's default for the monitor of a device */
	TRIAL_LIMIT_S = 120, /* for all devices of a node */
	/* A slower device may never answer while `health` waits. Its last result stands in. */
	TRIAL_SLOW_MS = INQUIRY_WAIT_MS / 2,
	TRIAL_STANDS_IN_MS = 30 * 60000,
	/* A real fencing waits while its device is busy, so monitoring leaves it mostly idle. */
	TRIAL_REST_FACTOR = 10,
	TRIAL_POLL_MS = 5,
};

struct result {
	uint64_t digest; /* of the configuration and the node; 0: it must not be used again */
	uint64_t ended_ms, took_ms;
	bool works;
	char reason[2 * CIBUSAGE_ID_SIZE];
};

/* In shared memory, by the position of the node in the CIB. */
static struct record {
	_Atomic uint32_t busy_until_s; /* the process that sets this writes the result */
	struct result last;
	char status_agent[CIBUSAGE_ID_SIZE]; /* it has that action; its metadata take long */
} * records;

struct trial {
	const struct cibusage_cluster *c;
	struct record *record;
	const char *target;
	stonith_t *fencer;
	stonith_key_value_t *capable; /* the devices that the fencer would use for the target */
	bool tried;		      /* an agent has run */
	struct result result;
};

bool fencetrial_init(void)
{
	records = mmap(NULL, NODES_MAX * sizeof(*records), PROT_READ | PROT_WRITE,
		       MAP_SHARED | MAP_ANONYMOUS, -1, 0);
	return records != MAP_FAILED;
}

static stonith_t *trial_connect(void)
{
	stonith_t *fencer = stonith_api_new();
	int fd;

	if (fencer == NULL || fencer->cmds->connect(fencer, INQUIRY_NAME, &fd) == pcmk_ok)
		return fencer;
	stonith_api_delete(fencer);
	return NULL;
}

bool fencetrial_has_fencer(void)
{
	stonith_t *fencer = trial_connect();

	if (fencer == NULL)
		return false;
	stonith_api_delete(fencer);
	return true;
}

/* ---- one trial ---- */

/* returns: `otherwise` if the agent gives no metadata. */
static bool trial_has_action(const struct trial *t, const char *agent, const char *name,
			     bool otherwise)
{
	char *text = NULL;
	xmlNode *metadata;
	bool found = otherwise;

	(void)t->fencer->cmds->metadata(t->fencer, st_opt_sync_call, agent, NULL, &text,
					TRIAL_ACTION_S);
	metadata = cibxml_parse(text != NULL ? text : "");
	if (metadata != NULL)
		found = cibusage_child_with(cibxml_child(metadata, "actions"), "action", "name",
					    name) != NULL;
	cibxml_free(metadata);
	free(text);
	return found;
}

static bool trial_has_status(const struct trial *t, const char *agent)
{
	if (cibvalue_is(agent, t->record->status_agent))
		return true;
	if (cibvalue_after(agent, "fence_") == NULL || !trial_has_action(t, agent, "status", false))
		return false;
	(void)snprintf(t->record->status_agent, sizeof(t->record->status_agent), "%s", agent);
	return true;
}

/* Would a device of another name get the same parameters from these pairs? */
static bool trial_can_copy(const xmlNode *device, const xmlNode *set)
{
	if (cibxml_attribute(device, "template") != NULL || cibxml_attribute(set, "id-ref") != NULL)
		return false;
	if (cibxml_next(set) != NULL || cibxml_child(set, "rule") != NULL)
		return false;
	for (CIBXML_EACH(pair, set, "nvpair"))
		if (cibxml_attribute(pair, "value") == NULL || cibxml_has(pair, "value", "lrm://"))
			return false;
	return true;
}

/* The fencer monitors a device only on the node where it is started. So register a copy that can
 * fence no node. Without a copy, the monitor on that other node has to do. */
static int trial_monitor_copy(const struct trial *t, const xmlNode *device, const char *agent)
{
	const xmlNode *set = cibxml_child(device, "instance_attributes");
	stonith_key_value_t *parameters;
	stonith_t *f = t->fencer;
	char id[CIBUSAGE_ID_SIZE];
	int rc;

	if (!trial_can_copy(device, set))
		return pcmk_ok;
	parameters = stonith_key_value_add(NULL, "pcmk_host_check", "static-list");
	parameters = stonith_key_value_add(parameters, "pcmk_host_list", INQUIRY_NAME);
	for (CIBXML_EACH(pair, set, "nvpair")) {
		const char *name = cibxml_attribute(pair, "name");

		if (cibvalue_after(name, "pcmk_host_") == NULL)
			parameters = stonith_key_value_add(parameters, name,
							   cibxml_attribute(pair, "value"));
	}
	(void)snprintf(id, sizeof(id), INQUIRY_NAME "-%s", t->target);
	rc = f->cmds->register_device(f, st_opt_sync_call, id, NULL, agent, parameters);
	if (rc == pcmk_ok)
		rc = f->cmds->monitor(f, st_opt_sync_call, id, TRIAL_ACTION_S);
	(void)f->cmds->remove_device(f, st_opt_sync_call, id);
	stonith_key_value_freeall(parameters, 1, 1);
	return rc;
}

/* The action "status" also shows a plug that does not exist or is off, but not all agents have it.
 * returns: what is wrong with the device, or NULL. */
static const char *trial_run_agent(const struct trial *t, const xmlNode *device, const char *agent)
{
	const char *action = cibxml_setting(t->c->ids, device, "instance_attributes",
					    "pcmk_reboot_action", NULL);
	stonith_t *f = t->fencer;
	int rc;

	if (action != NULL && !trial_has_action(t, agent, action, true))
		return "has a pcmk_reboot_action that its agent lacks";
	if (trial_has_status(t, agent)) {
		rc = f->cmds->status(f, st_opt_sync_call, cibxml_id(device), t->target,
				     TRIAL_ACTION_S);
		if (rc == pcmk_ok)
			return NULL;
		return rc == -ETIME ? "does not answer" : "fails the action status";
	}
	rc = f->cmds->monitor(f, st_opt_sync_call, cibxml_id(device), TRIAL_ACTION_S);
	if (rc == -ENODEV)
		rc = trial_monitor_copy(t, device, agent);
	return rc == pcmk_ok ? NULL : "fails the action monitor";
}

static bool trial_is_capable(const struct trial *t, const xmlNode *device)
{
	for (const stonith_key_value_t *d = t->capable; d != NULL; d = d->next)
		if (cibxml_has(device, "id", d->value))
			return true;
	return false;
}

static bool trial_device_works(const xmlNode *device, void *user)
{
	struct trial *t = user;
	const char *agent = cibxml_attribute(cibxml_agent(t->c->ids, device), "type");
	const char *fault;

	/* fence_kdump succeeds only for a node that writes a crash dump. */
	if (!trial_is_capable(t, device) || cibvalue_is(agent, "fence_kdump"))
		return false;
	/* This agent would only ask qarbd, as `health` does itself. */
	if (cibvalue_is(agent, "fence_qarb"))
		return true;
	t->tried = true;
	fault = trial_run_agent(t, device, agent);
	if (fault != NULL)
		(void)snprintf(t->result.reason, sizeof(t->result.reason), "%s %s",
			       cibxml_id(device), fault);
	return fault == NULL;
}

static _Noreturn void trial_run(const struct cibusage_cluster *c, const xmlNode *node,
				uint64_t digest, struct record *r)
{
	struct trial t = { .c = c,
			   .record = r,
			   .target = cibxml_attribute(node, "uname"),
			   .result.reason = "the fencer has no device or complete level for it" };
	uint64_t began_ms = clock_now_ms();

	(void)alarm(TRIAL_LIMIT_S);
	t.fencer = trial_connect();
	if (t.fencer != NULL)
		(void)t.fencer->cmds->query(t.fencer, st_opt_sync_call, t.target, &t.capable,
					    TRIAL_ACTION_S);
	t.result.works = cibdevice_try(c, node, trial_device_works, &t);
	t.result.ended_ms = clock_now_ms();
	t.result.took_ms = t.result.ended_ms - began_ms;
	/* A fencer that has just started knows no devices yet. */
	if (t.tried || t.result.took_ms >= TRIAL_SLOW_MS)
		t.result.digest = digest;
	r->last = t.result;
	atomic_store(&r->busy_until_s, 0);
	_exit(0);
}

/* ---- the shared results ---- */

static struct record *trial_record_of(const xmlNode *node)
{
	size_t position = 0;

	for (const xmlNode *n = node->prev; n != NULL; n = n->prev)
		position += !cibxml_has(n, "type", "remote");
	return &records[position % NODES_MAX];
}

/* The epoch grows with each change of the configuration. */
static uint64_t trial_digest(const xmlNode *node)
{
	const xmlNode *cib = xmlDocGetRootElement(node->doc);
	char text[CIBUSAGE_ID_SIZE];

	(void)snprintf(text, sizeof(text), "%lld %s",
		       cibvalue_number(cibxml_attribute(cib, "epoch"), 0), cibxml_id(node));
	return cibsim_digest(text);
}

static bool trial_is_recent(const struct result *last, const xmlNode *node, uint64_t age_ms)
{
	return last->digest == trial_digest(node) && clock_now_ms() < last->ended_ms + age_ms;
}

void fencetrial_begin(const struct cibusage_cluster *c, const xmlNode *node, uint64_t age_ms)
{
	struct record *r = trial_record_of(node);
	uint32_t now_s = (uint32_t)(clock_now_ms() / 1000);
	uint32_t until_s = atomic_load(&r->busy_until_s);

	if (age_ms != 0)
		age_ms = max_u64(age_ms, TRIAL_REST_FACTOR * r->last.took_ms);
	if (now_s <= until_s || trial_is_recent(&r->last, node, age_ms))
		return;
	if (atomic_compare_exchange_strong(&r->busy_until_s, &until_s, now_s + TRIAL_LIMIT_S) &&
	    fork() == 0)
		trial_run(c, node, trial_digest(node), r);
}

static bool trial_stands_in(const struct result *last, const xmlNode *node)
{
	return last->took_ms >= TRIAL_SLOW_MS && trial_is_recent(last, node, TRIAL_STANDS_IN_MS);
}

/* More trials would show a repair sooner, but wrong passwords can lock a device's account. */
static const char *trial_note_on_age(const struct result *last)
{
	if (clock_now_ms() < last->ended_ms + INQUIRY_WAIT_MS)
		return "";
	return " (in an earlier trial; 'qarbctl health' tries again)";
}

void fencetrial_report(const xmlNode *node, uint64_t deadline_ms, FILE *out)
{
	struct record *r = trial_record_of(node);

	while (atomic_load(&r->busy_until_s) != 0 && clock_now_ms() < deadline_ms)
		clock_sleep_ms(TRIAL_POLL_MS);
	if (atomic_load(&r->busy_until_s) != 0 && !trial_stands_in(&r->last, node))
		(void)fprintf(out, "unchecked the fence device of %s has not answered yet\n",
			      cibxml_attribute(node, "uname"));
	else if (r->last.works)
		(void)fprintf(out, "fences %s\n", cibxml_id(node));
	else
		(void)fprintf(out, "cannot-fence %s %s%s\n", cibxml_id(node), r->last.reason,
			      trial_note_on_age(&r->last));
}
