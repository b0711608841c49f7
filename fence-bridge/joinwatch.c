/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "fence-bridge/joinwatch.h"

#include <corosync/cpg.h>
#include <corosync/votequorum.h>
#include <errno.h>
#include <glib.h>
#include <poll.h>
#include <stdatomic.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/wait.h>
#include <syslog.h>
#include <unistd.h>

#include <crm/crm.h>

#include "cib/cibfence.h"
#include "client/flowprobe.h"
#include "client/peer.h"
#include "fence-bridge/serving.h"
#include "sys/child.h"
#include "sys/notify.h"

enum {
	/* In a clean stop, much more time lies between the ends of controller and corosync. */
	JOINWATCH_LOOK_MS = 20,
	JOINWATCH_SYNC_MS = 2,	    /* the mark must be written before Pacemaker acts */
	JOINWATCH_IDLE_MS = 500,    /* corosync needs longer to give up a member */
	JOINWATCH_WRITE_MS = 90000, /* another ring can hold up the CIB for the long wait */
};

struct joinwatch_shared {
	_Atomic uint32_t own_id; /* from the watch, so that it does not depend on qarbd */
	_Atomic bool joined;	 /* from the bridge */
};

static struct {
	pid_t pid;
	struct joinwatch_shared *shared;
	struct qb_ipcc_connection *probe;
	cpg_handle_t groups;
	votequorum_handle_t quorum;
} joinwatch;

/* ---- the mark ---- */

/* Transition -1 means that the start came from outside. It aborts a transition that has begun. */
#define JOINWATCH_KEY "0:-1:0:00000000-0000-0000-0000-000000000000"

/* The mark is a fence device. If the node returns and Pacemaker stops the mark there, that needs no
 * agent and cannot fail. */
static void joinwatch_append_mark(GString *xml, uint32_t node_id)
{
	g_string_append_printf(
		xml,
		"<node_state id='%u'><lrm id='%u'><lrm_resources>"
		"<lrm_resource id='" CIBUSAGE_LOST_MARK "%u' class='stonith' type='fence_qarb'>"
		"<lrm_rsc_op id='" CIBUSAGE_LOST_MARK "%u_last_0' operation='start' interval='0'"
		" call-id='1' rc-code='0' op-status='0' transition-key='" JOINWATCH_KEY "'"
		" transition-magic='0:0;" JOINWATCH_KEY "'/>"
		"</lrm_resource></lrm_resources></lrm></node_state>",
		node_id, node_id, node_id, node_id);
}

/* in: code, what child_run() has just returned. */
static const char *joinwatch_describe_exit(int code)
{
	if (code == CHILD_NOT_RUN)
		return strerror(errno);
	return crm_exit_str(code == CHILD_TIMED_OUT ? CRM_EX_TIMEOUT : (crm_exit_t)code);
}

/* out: reason, the result in words. returns: as child_run(). */
static int joinwatch_write_status(const char *xml, const char **reason)
{
	const char *argv[] = { "cibadmin", "--modify", "--scope=status", "--xml-text", xml, NULL };
	const struct child_options options = { .timeout_ms = JOINWATCH_WRITE_MS };
	char *output;
	int code = child_run(argv, &options, &output);

	*reason = joinwatch_describe_exit(code);
	free(output);
	return code;
}

static void joinwatch_log(uint32_t node_id, int code, const char *reason)
{
	if (code == CRM_EX_OK)
		syslog(LOG_NOTICE,
		       "node %u was lost before Pacemaker had joined here: marked it for fencing",
		       node_id);
	else
		syslog(LOG_ERR, "%snode %u was lost, and may not be fenced: cibadmin failed: %s",
		       notify_prefix(LOG_ERR), node_id, reason);
}

static void joinwatch_mark(const struct members *lost)
{
	GString *xml = g_string_new("<status>");
	const char *reason;
	int code;

	for (uint32_t i = 0; i < lost->count; i++)
		joinwatch_append_mark(xml, lost->node_id[i]);
	code = joinwatch_write_status(g_string_append(xml, "</status>")->str, &reason);
	(void)g_string_free(xml, TRUE);
	/* A Pacemaker that starts later has never seen these nodes, and fences them for that. */
	if (code == CRM_EX_DISCONNECT)
		return;
	for (uint32_t i = 0; i < lost->count; i++)
		joinwatch_log(lost->node_id[i], code, reason);
}

/* ---- the watch ---- */

/* Call this before each request to cpg, because one that is held back makes corosync spin. */
static void joinwatch_await_synchronisation(void)
{
	while (flowprobe_is_held_back(joinwatch.probe))
		(void)poll(NULL, 0, JOINWATCH_SYNC_MS);
}

/* Pacemaker would take a member of its group for a controller, so the group can only be polled.
 * out: peers, the other nodes on which a controller runs. */
static cs_error_t joinwatch_list_controllers(struct members *peers)
{
	struct cpg_name group = { .length = sizeof("crmd"), .value = "crmd" };
	struct cpg_address list[CPG_MEMBERS_MAX];
	int count = CPG_MEMBERS_MAX;
	cs_error_t error;

	joinwatch_await_synchronisation();
	error = cpg_membership_get(joinwatch.groups, &group, list, &count);
	*peers = (struct members){ 0 };
	for (int i = 0; error == CS_OK && i < count; i++)
		if (list[i].nodeid != atomic_load(&joinwatch.shared->own_id))
			(void)members_add(peers, list[i].nodeid);
	return error;
}

static bool joinwatch_has_left_ring(uint32_t node_id)
{
	struct votequorum_info info;

	return votequorum_getinfo(joinwatch.quorum, node_id, &info) == CS_OK &&
	       info.node_state == VOTEQUORUM_NODESTATE_DEAD;
}

/* Mark the nodes that have left the ring together with their controller.
 * in, out: peers, the nodes with a controller at the last look. returns: whether corosync runs. */
static bool joinwatch_look(struct members *peers)
{
	struct members now, lost = { 0 };
	cs_error_t error = joinwatch_list_controllers(&now);

	if (error != CS_OK)
		return error == CS_ERR_TRY_AGAIN;
	for (uint32_t i = 0; i < peers->count; i++) {
		uint32_t node_id = peers->node_id[i];

		if (!members_contain(&now, node_id) && joinwatch_has_left_ring(node_id))
			(void)members_add(&lost, node_id);
	}
	*peers = now;
	if (lost.count != 0 && cibfence_decide(CIBFENCE_SAVED).fences_first)
		joinwatch_mark(&lost);
	/* Discard the notices of new rings, which every client gets. */
	(void)cpg_dispatch(joinwatch.groups, CS_DISPATCH_ALL);
	return true;
}

static void joinwatch_look_until_joined(void)
{
	struct members peers = { 0 };
	unsigned int own_id;

	joinwatch_await_synchronisation();
	if (cpg_local_get(joinwatch.groups, &own_id) != CS_OK)
		return;
	atomic_store(&joinwatch.shared->own_id, own_id);
	while (joinwatch_look(&peers) && !atomic_load(&joinwatch.shared->joined))
		(void)poll(NULL, 0, peers.count != 0 ? JOINWATCH_LOOK_MS : JOINWATCH_IDLE_MS);
}

static void joinwatch_connect_and_look(void)
{
	if (peer_name_check("cpg") != RC_OK || peer_name_check("votequorum") != RC_OK)
		return;
	if (cpg_initialize(&joinwatch.groups, NULL) != CS_OK)
		return;
	if (votequorum_initialize(&joinwatch.quorum, NULL) == CS_OK) {
		joinwatch_look_until_joined();
		(void)votequorum_finalize(joinwatch.quorum);
	}
	joinwatch_await_synchronisation();
	(void)cpg_finalize(joinwatch.groups);
}

/* The probe comes first, so it is held back whenever the connection to cpg is. */
static void joinwatch_watch(void)
{
	joinwatch.probe = flowprobe_open();
	joinwatch_connect_and_look();
	flowprobe_close(joinwatch.probe);
}

bool joinwatch_start(void)
{
	pid_t parent = getpid();

	joinwatch.shared = mmap(NULL, sizeof(*joinwatch.shared), PROT_READ | PROT_WRITE,
				MAP_SHARED | MAP_ANONYMOUS, -1, 0);
	if (joinwatch.shared == MAP_FAILED)
		return false;
	joinwatch.pid = fork();
	if (joinwatch.pid != 0)
		return joinwatch.pid > 0;
	(void)prctl(PR_SET_PDEATHSIG, SIGKILL);
	(void)prctl(PR_SET_NAME, "qarb-joinwatch");
	/* A stop of the service must not look like a failure of this process. */
	(void)signal(SIGTERM, SIG_IGN);
	(void)signal(SIGINT, SIG_IGN);
	openlog("qarb-fence-bridge", LOG_PID, LOG_DAEMON);
	while (getppid() == parent) {
		if (!atomic_load(&joinwatch.shared->joined))
			joinwatch_watch();
		(void)poll(NULL, 0, JOINWATCH_IDLE_MS);
	}
	_exit(0);
}

bool joinwatch_update(const struct cluster_state *cib)
{
	uint32_t own_id = atomic_load(&joinwatch.shared->own_id);
	const struct node_serving *own = serving_find(cib, own_id);

	atomic_store(&joinwatch.shared->joined, own != NULL && own->phase >= CIBNODE_UNPROBED);
	return waitpid(joinwatch.pid, NULL, WNOHANG) == 0;
}
