/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The state of the mock cluster of fixture_change.h, its faults, and the check after a change. */
#ifndef QARB_TESTS_FIXTURE_CHANGE_STATE_H
#define QARB_TESTS_FIXTURE_CHANGE_STATE_H

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <unistd.h>

#include <cmocka.h>

#include "fixture_no_sbd.h"
#include "qarbctl/disk/disk.h"
#include "qarbctl/node/node.h"
#include "qarbctl/node/unit.h"
#include "qarbctl/shared/quorumstate.h"
#include "sys/child.h"

#define MOCK_SECRET "00112233445566778899aabbccddeeff"
#define MOCK_PVE "/etc/pve/corosync.conf"
#define MOCK_PACKAGE "/lib/systemd/system/corosync-qdevice.service.d/qarbd.conf"

enum { MOCK_FILES = 32, MOCK_TEXT_SIZE = 1536 };

enum mock_fault { FAULT_NONE, FAULT_FAIL, FAULT_SIGNAL, FAULT_KILL, FAULT_NODE_LOST };

/* A test causes a fault only at every n-th change. With LONG=1, it does so at each. */
static inline int mock_stride(int n)
{
	return getenv("LONG") != nullptr ? 1 : n;
}

struct mock_file {
	char path[80];
	char text[MOCK_TEXT_SIZE];
};

struct mock_node {
	uint32_t check_ms; /* how long each check takes */
	struct mock_file file[MOCK_FILES];
	char loaded[MOCK_TEXT_SIZE]; /* what corosync runs with */
	char knet[MOCK_TEXT_SIZE];   /* the file before that, whose token gives knet's timers */
	bool qarbd, masked, enabled, qdevice;
	bool decree;
	uint64_t decree_ms;
	bool parked;		/* the running qarbd uses no arbiter */
	bool failed;		/* the unit qarbd */
	const char *frozen;	/* no path that begins so can be written */
	bool freezes_late;	/* that begins with the first change */
	const char *unreadable; /* each path that begins so */
	const char *silent;	/* each question that begins so gets no answer */
	const char *fails;	/* each command that begins so */
	const char *revives_at; /* before such a command, something starts corosync-qdevice */
	uint32_t logins;	/* at any witness */
	bool router_answers;
	bool keeps_cold_start;		 /* its qarbd does not take that key from a reload */
	uint64_t line_us;		 /* how long an arbiter takes to answer */
	struct quorumstate started_with; /* the options that a reload does not change */
};

static struct mock {
	struct mock_node node[2];
	bool agents, maintenance, mark; /* in the CIB */
	bool fences_by_timeout;		/* the same */
	bool pacemaker_stopped;		/* only its saved CIB can be read */
	int forget_code;		/* of qarb-crm forget */
	int forgotten;			/* how often that was run for node 3 */
	bool lost;			/* node2 is cut off, and goes on as it was */
	bool no_vote, no_witness_ssh;
	enum arbiter_failure failure; /* that each qarbd has with its arbiters */
	bool ignores_quorum;	      /* in the CIB */
	bool no_qnetd, no_certificate, qnetd_refuses;
	bool one_path, no_force_gather; /* of node2 */
	const char *cib;		/* the configuration, or nullptr */
	bool older_release;		/* node2 has another release */
	uint32_t digest;		/* of the last command without ssh */
	const char *vote_list;		/* the members with their votes, or nullptr */
	uint32_t retired;		/* a bit for the number of each witness */
	enum storage_state storage;	/* of the first arbiter */
	bool silent;			/* qarbd gets no answer from it, and holds the vote */
	int leaves_after;		/* node2 is in the ring for so many more questions */
	bool corosync_hangs;		/* from the change with the number fault_at on */
	bool vote_not_cast;		/* votequorum does not yet count the vote that qarbd has */
	bool no_quorum;
	char delay[16]; /* transition-delay in the CIB, or empty */
	bool no_address, is_guest;
	const char *cmap;	 /* more lines of corosync-cmapctl, or nullptr */
	uint64_t slept_ms;	 /* by all processes together */
	uint64_t reloaded_ms[2]; /* slept_ms at the first two reloads */
	uint32_t reloads;
	/* ssh to node2 and to the witnesses */
	const char *ssh_config_user; /* nullptr: root */
	const char *ssh_user;	     /* the only one that can log in; nullptr: root */
	const char *chatter;	     /* the shell prints it before and after each command */
	const char *forced_output;   /* a forced command prints this instead */
	int forced_code;
	int ssh_calls, ssh_fails_from, ssh_fails_until; /* these calls to node2 fail */
	bool terminal, peer_joins;
	enum mock_fault fault;
	int fault_at, changes;	/* the fault comes before the change with this number */
	int split_at, meetings; /* without ssh, node2 is missing from this meeting on */
	pid_t command;
	char violation[200];
	char log[16384]; /* all changes */
} *mock;

static int mock_here; /* the index of the node that this process runs on */
static char *mock_output;
static jmp_buf *mock_exit; /* where an action goes on that ends its program */
static int mock_code;

static inline char *mock_text(int node, const char *path)
{
	for (int i = 0; i < MOCK_FILES; i++)
		if (strcmp(mock->node[node].file[i].path, path) == 0)
			return mock->node[node].file[i].text;
	return nullptr;
}

static inline void mock_put(int node, const char *path, const char *text)
{
	struct mock_file *f = mock->node[node].file;

	while (f->path[0] != 0)
		f++;
	for (int i = 0; i < MOCK_FILES; i++)
		if (strcmp(mock->node[node].file[i].path, path) == 0)
			f = &mock->node[node].file[i];
	(void)snprintf(f->path, sizeof(f->path), "%s", path);
	(void)snprintf(f->text, sizeof(f->text), "%s", text);
}

static inline void mock_violate(const char *what)
{
	(void)snprintf(mock->violation, sizeof(mock->violation), "%s", what);
}

static inline bool mock_runs(int node)
{
	return mock->node[node].qarbd && strstr(mock->node[node].loaded, "model: ") != nullptr;
}

static inline bool mock_votes(int node)
{
	return mock_runs(node) && !mock->node[node].parked;
}

static inline bool mock_has_qnetd(int node)
{
	const char *text = mock->node[node].loaded;

	return strstr(text, "model: net") != nullptr && strstr(text, "witness") == nullptr;
}

/* returns: as `systemctl cat corosync-qdevice`, without the original unit. */
static inline const char *mock_unit(int node)
{
	const char *whole = mock_text(node, UNIT_WHOLE), *dropin = mock_text(node, UNIT_DROPIN);

	if (dropin == nullptr)
		dropin = mock_text(node, MOCK_PACKAGE);
	if (whole != nullptr)
		return whole;
	return dropin != nullptr ? dropin : "";
}

static inline void mock_audit(void)
{
	for (int n = 0; n < 2; n++) {
		const struct mock_node *other = &mock->node[1 - n];

		if (mock->node[n].qarbd && mock->node[n].qdevice && mock_has_qnetd(n))
			mock_violate("qarbd and corosync-qdevice run on one node");
		if (mock_votes(0) && mock_votes(1) && mock_has_qnetd(0) != mock_has_qnetd(1))
			mock_violate("only one node votes with the qnetd");
		if (mock_votes(n) && (strstr(other->loaded, "two_node") != nullptr ||
				      (other->qdevice && !mock_has_qnetd(n))))
			mock_violate("one node has qarb's vote, and the other has quorum without");
		if (mock_votes(0) && mock_votes(1) &&
		    (strstr(mock->node[n].loaded, "w3") != nullptr) !=
			    (strstr(other->loaded, "w3") != nullptr))
			mock_violate("the nodes vote with different arbiters");
	}
}

/* in: prefix, nullptr matches nothing. */
static inline bool mock_begins(const char *text, const char *prefix)
{
	return prefix != nullptr && strncmp(text, prefix, strlen(prefix)) == 0;
}

static inline bool mock_is_frozen(const char *path)
{
	const struct mock_node *n = &mock->node[mock_here];

	return mock_begins(path, n->frozen) && (!n->freezes_late || mock->changes != 0);
}

/* Count a change, and cause the fault.  returns: whether the change is to be made. */
static inline bool mock_change(const char *what)
{
	size_t used = strlen(mock->log);

	(void)snprintf(mock->log + used, sizeof(mock->log) - used, "node%d: %s\n", mock_here + 1,
		       what);
	if (++mock->changes != mock->fault_at)
		return true;
	mock->lost |= mock->fault == FAULT_NODE_LOST;
	if (mock->fault == FAULT_SIGNAL || mock->fault == FAULT_KILL)
		(void)kill(mock->command, mock->fault == FAULT_KILL ? SIGKILL : SIGINT);
	if (mock->lost && mock_here == 1)
		command_exit(255);
	return mock->fault != FAULT_FAIL;
}

#endif
