/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * A mock cluster of two nodes for the commands that change one. The command runs in a real
 * process. Their files, and the programs that they call, are in shared memory. After each
 * change of that state the mock checks that a split could not give quorum to both nodes.
 */
#ifndef QARB_TESTS_FIXTURE_CHANGE_H
#define QARB_TESTS_FIXTURE_CHANGE_H

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <unistd.h>

#include <cmocka.h>

#include "disk/blknet.h"
#include "disk/witness.h"
#include "fixture_no_sbd.h"
#include "qarbctl/change/node.h"
#include "qarbctl/disk/disk.h"
#include "qarbctl/change/line.h"
#include "qarbctl/change/qnetd.h"
#include "qarbctl/change/unit.h"
#include "qarbctl/shared/crmcheck.h"
#include "qarbctl/shared/quorumstate.h"
#include "config/paths.h"
#include "sys/child.h"

#define MOCK_SECRET "00112233445566778899aabbccddeeff"
#define MOCK_PVE "/etc/pve/corosync.conf"
#define MOCK_PACKAGE "/lib/systemd/system/corosync-qdevice.service.d/qarbd.conf"

enum { MOCK_FILES = 32, MOCK_TEXT_SIZE = 1024 };

enum mock_fault { FAULT_NONE, FAULT_FAIL, FAULT_SIGNAL, FAULT_KILL, FAULT_NODE_LOST };

struct mock_file {
	char path[80];
	char text[MOCK_TEXT_SIZE];
};

struct mock_node {
	struct mock_file file[MOCK_FILES];
	char loaded[MOCK_TEXT_SIZE]; /* what corosync runs with */
	char knet[MOCK_TEXT_SIZE];   /* the file before that, whose token gives knet's timers */
	bool qarbd, masked, enabled, qdevice;
	bool failed; /* the unit qarbd */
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
	bool lost;			/* node2 is cut off, and goes on as it was */
	bool no_vote, no_witness_ssh;
	bool ignores_quorum; /* in the CIB */
	bool no_qnetd, qnetd_refuses;
	bool one_path, no_force_gather; /* of node2 */
	const char *cib;		/* the configuration, or NULL */
	bool older_release;		/* node2 has 0.3.0 */
	uint32_t digest;		/* of the last command without ssh */
	const char *vote_list;		/* the members with their votes, or NULL */
	uint32_t retired;		/* a bit for the number of each witness */
	enum storage_state storage;	/* of the first arbiter */
	bool silent;			/* qarbd gets no answer from it, and holds the vote */
	int leaves_after;		/* node2 is in the ring for so many more questions */
	bool corosync_hangs;		/* from the change with the number fault_at on */
	bool vote_not_cast;		/* votequorum does not yet count the vote that qarbd has */
	bool no_quorum;
	uint64_t slept_ms; /* by all processes together */
	/* ssh to node2 and to the witnesses */
	const char *ssh_config_user; /* NULL: root */
	const char *ssh_user;	     /* the only one that can log in; NULL: root */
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
} * mock;

static int mock_here; /* the index of the node that this process runs on */
static char *mock_output;
static jmp_buf *mock_exit; /* where an action goes on that ends its program */
static int mock_code;

int __real_child_run(const char *const argv[], const struct child_options *o, char **output);
int __wrap_child_run(const char *const argv[], const struct child_options *o, char **output);
enum rc __wrap_confile_load(const char *path, char **text, size_t *size, char *error, size_t n);
bool __wrap_change_write(const char *path, const char *text, unsigned int mode);
bool __real_change_write(const char *path, const char *text, unsigned int mode);
int __wrap_access(const char *path, int mode);
uid_t __wrap_geteuid(void);
void __wrap_clock_sleep_ms(uint64_t ms);
_Noreturn void __wrap_command_exit(int exit_code);
int __wrap_check_main(int argc, char **argv);
bool __wrap_peers_join(const struct nodelist *nodes, uint32_t *self);
bool __wrap_peers_another_joins(uint32_t wait_ms);
void __wrap_peers_claim(void);
void __wrap_peers_refuse_if_claimed(const struct config *c);
int __wrap_isatty(int fd);
void __wrap_peers_await(const struct config *c, uint32_t digest);
uint32_t __wrap_peers_meet(uint32_t flags, uint64_t *lost);
enum rc __wrap_disk_ring_ask(uint32_t node_id, struct disk_ring *ring);
int __wrap_ctl_ask_running(const struct ipc_request *q, struct ipc_response *r);
enum rc __wrap_blkdev_open_reading(const char *path, int *fd);
enum arbiter_failure __wrap_blknet_failure(void);
bool __wrap_credentials_load(struct credentials *c, const char *dir, const char *key_file,
			     const struct witness_address *a, char *why);
void __wrap_disk_prepare(const struct config *c, uint32_t arbiter, enum disk_purpose purpose);
struct paths __wrap_paths_compare(const struct config_items *items, const struct config *c);
enum rc __wrap_totem_ask_force_gather(void);
struct quorumstate __wrap_quorumstate_ask(void);
bool __wrap_line_measure(const struct config *c, uint32_t arbiter, struct disk_latency *reads);
void __wrap_crmcheck_run(const char *config, uint32_t timeout_ms, struct crmcheck *c);
const char *__wrap_qnetd_why_unreachable(const char *host, const char *port);

static inline char *mock_text(int node, const char *path)
{
	for (int i = 0; i < MOCK_FILES; i++)
		if (strcmp(mock->node[node].file[i].path, path) == 0)
			return mock->node[node].file[i].text;
	return NULL;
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

static inline bool mock_votes(int node)
{
	return mock->node[node].qarbd && strstr(mock->node[node].loaded, "model: ") != NULL;
}

static inline bool mock_has_qnetd(int node)
{
	const char *text = mock->node[node].loaded;

	return strstr(text, "model: net") != NULL && strstr(text, "witness") == NULL;
}

/* returns: as `systemctl cat corosync-qdevice`, without the original unit. */
static inline const char *mock_unit(int node)
{
	const char *whole = mock_text(node, UNIT_WHOLE), *dropin = mock_text(node, UNIT_DROPIN);

	if (dropin == NULL)
		dropin = mock_text(node, MOCK_PACKAGE);
	if (whole != NULL)
		return whole;
	return dropin != NULL ? dropin : "";
}

static inline void mock_audit(void)
{
	for (int n = 0; n < 2; n++) {
		const struct mock_node *other = &mock->node[1 - n];

		if (mock->node[n].qarbd && mock->node[n].qdevice && mock_has_qnetd(n))
			mock_violate("qarbd and corosync-qdevice run on one node");
		if (mock_votes(0) && mock_votes(1) && mock_has_qnetd(0) != mock_has_qnetd(1))
			mock_violate("only one node votes with the qnetd");
		if (mock_votes(n) && (strstr(other->loaded, "two_node") != NULL ||
				      (other->qdevice && !mock_has_qnetd(n))))
			mock_violate("one node has qarb's vote, and the other has quorum without");
		if (mock_votes(0) && mock_votes(1) &&
		    (strstr(mock->node[n].loaded, "w3") != NULL) !=
			    (strstr(other->loaded, "w3") != NULL))
			mock_violate("the nodes vote with different arbiters");
	}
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

static inline void mock_systemctl(struct mock_node *n, const char *verb, const char *unit)
{
	bool qarbd = strcmp(unit, "qarbd") == 0;
	bool qdevice = strcmp(unit, "corosync-qdevice") == 0 && strstr(n->loaded, "model: net");

	/* The stand-in starts qarbd instead. */
	if (qdevice && strcmp(verb, "start") == 0 &&
	    strstr(mock_unit(mock_here), "Wants=") != NULL) {
		n->qarbd |= !n->masked && !n->qdevice;
		return;
	}
	if (qarbd && strcmp(verb, "stop") == 0 && n->qarbd && mock->agents && !mock->maintenance)
		mock_violate("qarbd stops while its agents are monitored");
	if (qarbd && strcmp(verb, "start") == 0 && n->masked)
		mock_violate("a masked unit is started");
	if ((qarbd || qdevice) && (strcmp(verb, "start") == 0 || strcmp(verb, "stop") == 0))
		*(qarbd ? &n->qarbd : &n->qdevice) = strcmp(verb, "start") == 0;
	if (qarbd && (strcmp(verb, "stop") == 0 || strcmp(verb, "reset-failed") == 0))
		n->failed = strcmp(verb, "stop") == 0 && mock->silent;
	if (qarbd && strcmp(verb, "restart") == 0)
		n->qarbd = true;
	if (qarbd && strstr(verb, "mask") != NULL)
		n->masked = strcmp(verb, "mask") == 0;
	if (qarbd && strstr(verb, "able") != NULL)
		n->enabled = strcmp(verb, "enable") == 0;
}

static inline void mock_program(const char *const argv[])
{
	struct mock_node *n = &mock->node[mock_here];

	if (strcmp(argv[0], "systemctl") == 0 && argv[2] != NULL)
		mock_systemctl(n, argv[1], argv[2]);
	if (strcmp(argv[0], "crm_attribute") == 0)
		*(strcmp(argv[2], "maintenance-mode") == 0
			  ? &mock->maintenance
			  : &mock->mark) = strcmp(argv[3], "--update") == 0;
	for (int i = 0; i < MOCK_FILES && strcmp(argv[0], "rm") == 0; i++)
		if (strncmp(n->file[i].path, argv[2], strlen(argv[2])) == 0)
			memset(&n->file[i], 0, sizeof(n->file[i]));
	if (strcmp(argv[0], "cp") == 0)
		mock_put(mock_here, argv[2], mock_text(mock_here, argv[1]));
	if (strcmp(argv[0], "timeout") == 0 && strcmp(argv[2], "pcs") == 0 && !mock->lost)
		mock_put(1 - mock_here, CTL_CONFIG, mock_text(mock_here, CTL_CONFIG));
	for (int i = 0; i < (mock->lost ? 1 : 2) && strcmp(argv[0], "corosync-cfgtool") == 0; i++) {
		memcpy(mock->node[i].knet, mock->node[i].loaded, MOCK_TEXT_SIZE);
		memcpy(mock->node[i].loaded, mock_text(i, CTL_CONFIG), MOCK_TEXT_SIZE);
	}
	mock_audit();
}

static inline int mock_count(const char *const argv[])
{
	int count = 0;

	while (argv[count] != NULL)
		count++;
	return count;
}

/* Call a function as child_run() would. A process of its own would take most of the tests' time. */
static inline int mock_call(const char *const argv[], const struct child_options *o, char **output)
{
	int printed = memfd_create("printed", 0);
	int saved_out = dup(STDOUT_FILENO), saved_err = dup(STDERR_FILENO);
	jmp_buf here, *outer = mock_exit;

	(void)fflush(stdout);
	(void)dup2(o->input_fd, STDIN_FILENO);
	(void)dup2(printed, STDERR_FILENO);
	if (!o->drop_stdout)
		(void)dup2(printed, STDOUT_FILENO);
	mock_exit = &here;
	if (setjmp(here) == 0)
		mock_code = o->function(mock_count(argv), (char **)(uintptr_t)argv);
	mock_exit = outer;
	(void)fflush(stdout);
	(void)dup2(saved_out, STDOUT_FILENO);
	(void)dup2(saved_err, STDERR_FILENO);
	*output = calloc(1, 4 * MOCK_TEXT_SIZE);
	(void)!pread(printed, *output, 4 * MOCK_TEXT_SIZE - 1, 0);
	(void)close(printed);
	(void)close(saved_out);
	(void)close(saved_err);
	return mock_code;
}

static inline int mock_answer(char **output, const char *text, int code)
{
	*output = strdup(text);
	return code;
}

/* Run a command as root on the other node, or on a witness. */
static inline int mock_remote(const char *const argv[], int input_fd, char **output)
{
	const struct child_options o = { .function = step_main, .input_fd = input_fd };
	int code;

	for (int i = 0; argv[i] != NULL; i++)
		if (argv[i][0] == 0 || argv[i][strspn(argv[i], LETTERS_AND_DIGITS "/._-")] != 0)
			mock_violate("a word for ssh would need quotes");
	if (strcmp(argv[0], "cat") == 0)
		return mock_answer(output, "lab@1:" MOCK_SECRET "\n", 0);
	if (strcmp(argv[1], "--version") == 0)
		return mock_answer(output, "qarbctl 0.2.0\n", 0);
	if (mock->older_release && mock_count(argv + 1) != 4)
		return mock_answer(output,
				   "qarbctl: step is only for qarbctl of the same release\n",
				   COMMAND_USAGE);
	mock_here = 1 - mock_here;
	code = mock_call(argv + 1, &o, output);
	mock_here = 1 - mock_here;
	if (!mock->lost)
		return code;
	free(*output);
	return mock_answer(output, "Timeout, server not responding.\n", 255);
}

/* ssh joins the words, and a shell splits them again. */
static inline int mock_shell(const char *user, const char *const argv[], int input_fd,
			     char **output)
{
	const char *chatter = mock->chatter != NULL ? mock->chatter : "";
	bool echo = strcmp(argv[0], "echo") == 0 && strcmp(argv[1], ";") == 0;
	char *printed;
	bool sudo;
	int code;

	if (mock->forced_output != NULL)
		return mock_answer(output, mock->forced_output, mock->forced_code);
	argv += echo ? 2 : 0;
	sudo = strcmp(argv[0], "sudo") == 0 && strcmp(argv[1], "-n") == 0;
	if (sudo == (strcmp(user, "root") == 0))
		mock_violate("root uses sudo, or another user does not");
	code = mock_remote(sudo ? argv + 2 : argv, input_fd, &printed);
	if (asprintf(output, "%s%s%s%s", chatter, echo ? "\n" : "", printed, chatter) < 0)
		abort();
	free(printed);
	return code;
}

static inline bool mock_ssh_connects(const char *host)
{
	if (host[0] == 'w')
		return !mock->no_witness_ssh;
	mock->ssh_calls++;
	if (mock->ssh_calls >= mock->ssh_fails_from && mock->ssh_calls <= mock->ssh_fails_until)
		return false;
	return !mock->lost;
}

static inline int mock_ssh(const char *const argv[], const struct child_options *o, char **output)
{
	const char *user = mock->ssh_config_user != NULL ? mock->ssh_config_user : "root";

	if (strcmp(argv[1], "-G") == 0)
		return mock_answer(output, status_text("host x\nuser %s\nport 22\n", user), 0);
	for (; strcmp(*argv, "--") != 0; argv++)
		if (strcmp(*argv, "-l") == 0)
			user = argv[1];
	if (!mock_ssh_connects(argv[1]))
		return mock_answer(output, "ssh: No route to host\n", 255);
	if (strcmp(user, mock->ssh_user != NULL ? mock->ssh_user : "root") != 0)
		return mock_answer(output, "Permission denied (publickey).\n", 255);
	return mock_shell(user, argv + 2, o->input_fd, output);
}

static inline int mock_list(const char *directory, char **output)
{
	const char *names = "";

	for (int i = 0; i < MOCK_FILES; i++) {
		const char *path = mock->node[mock_here].file[i].path;

		if (strncmp(path, directory, strlen(directory)) == 0)
			names = status_text("%s%s\n", names, path + strlen(directory) + 1);
	}
	return mock_answer(output, names, 0);
}

int __wrap_child_run(const char *const argv[], const struct child_options *o, char **output)
{
	const char *timeout = mock->fences_by_timeout ? "10s\n" : "0\n";
	const struct {
		const char *line;
		bool good;
		const char *answer;
	} queries[] = {
		{ "crm_node", true, "1 node1 member\n2 node2 member\n" },
		{ "crm_attribute --query --name", mock->mark, "" },
		{ "crm_attribute --query --quiet --default=0 --name stonith-watchdog-timeout",
		  !mock->pacemaker_stopped, timeout },
		{ "env CIB_file=/var/lib/pacemaker/cib/cib.xml crm_attribute --query", true,
		  timeout },
		{ "crm_attribute --query", true, mock->maintenance ? "true\n" : "false\n" },
		{ "cibadmin --query --scope", mock->cib != NULL,
		  mock->cib != NULL ? mock->cib : "" },
		{ "corosync -t", true, "" },
		{ "cibadmin", mock->agents, "" },
		{ "corosync-quorumtool -l", true, mock->vote_list != NULL ? mock->vote_list : "" },
		{ "qarb-check gateway", mock->node[mock_here].router_answers, "0 of 1 answer\n" },
		{ "systemctl is-active", mock->node[mock_here].qarbd, "" },
		{ "systemctl is-failed", mock->node[mock_here].failed, "" },
		{ "systemctl is-enabled", true, "" },
		{ "systemctl cat", true, mock_unit(mock_here) },
	};
	char line[512] = "";

	if (o->function != NULL)
		return mock_call(argv, o, output);
	if (strcmp(argv[0], "ssh") == 0)
		return mock_ssh(argv, o, output);
	if (strcmp(argv[0], "ls") == 0)
		return mock_list(argv[1], output);
	for (int i = 0; argv[i] != NULL; i++)
		(void)snprintf(line + strlen(line), sizeof(line) - strlen(line), "%s ", argv[i]);
	for (size_t i = 0; i < ARRAY_SIZE(queries); i++)
		if (strncmp(line, queries[i].line, strlen(queries[i].line)) == 0) {
			*output = strdup(queries[i].answer);
			return queries[i].good ? 0 : 1;
		}
	*output = strdup("planted");
	if (strcmp(argv[0], "cp") == 0 && mock_text(mock_here, argv[1]) == NULL)
		return 1;
	if (!mock_change(line))
		return 1;
	mock_program(argv);
	return 0;
}

enum rc __wrap_confile_load(const char *path, char **text, size_t *size, char *error, size_t n)
{
	const char *found = mock_text(mock_here, path);

	(void)snprintf(error, n, "%s: not found", path);
	*text = found != NULL ? strdup(found) : NULL;
	*size = found != NULL ? strlen(found) : 0;
	return found != NULL ? RC_OK : RC_NOTFOUND;
}

static inline long mock_version(const char *text)
{
	return strtol(strstr(text, "config_version:") + 15, NULL, 10);
}

bool __wrap_change_write(const char *path, const char *text, unsigned int mode)
{
	bool pve = strcmp(path, MOCK_PVE) == 0;

	if (strstr(text, MOCK_SECRET) != NULL && mode != 0600)
		mock_violate("others can read a key");
	if (!mock_change(path))
		return false;
	mock_put(mock_here, path, text);
	for (int n = 0; pve && n < 2; n++) {
		mock_put(n, path, text);
		if (mock_version(text) > mock_version(mock_text(n, CTL_CONFIG)))
			mock_put(n, CTL_CONFIG, text);
	}
	return true;
}

int __wrap_access(const char *path, int mode)
{
	(void)mode;
	return mock != NULL && mock_text(mock_here, path) != NULL ? 0 : -1;
}

uid_t __wrap_geteuid(void)
{
	return 0;
}

void __wrap_clock_sleep_ms(uint64_t ms)
{
	if (mock != NULL)
		mock->slept_ms += ms;
}

void __wrap_command_exit(int exit_code)
{
	mock_code = exit_code;
	if (mock_exit != NULL && getpid() == mock->command)
		longjmp(*mock_exit, 1);
	(void)fflush(NULL);
	_exit(exit_code);
}

int __wrap_check_main(int argc, char **argv)
{
	(void)argc, (void)argv;
	return 0;
}

bool __wrap_peers_join(const struct nodelist *nodes, uint32_t *self)
{
	(void)nodes;
	*self = (uint32_t)mock_here;
	return false;
}

bool __wrap_peers_another_joins(uint32_t wait_ms)
{
	(void)wait_ms;
	return mock->peer_joins;
}

void __wrap_peers_claim(void)
{
}

void __wrap_peers_refuse_if_claimed(const struct config *c)
{
	(void)c;
}

int __wrap_isatty(int fd)
{
	(void)fd;
	return mock != NULL && mock->terminal;
}

void __wrap_peers_await(const struct config *c, uint32_t digest)
{
	(void)c;
	mock->digest = digest;
}

/* node2 does what node1 does. After the split nothing is known of it. */
uint32_t __wrap_peers_meet(uint32_t flags, uint64_t *lost)
{
	mock->node[1] = mock->node[0];
	mock->lost |= ++mock->meetings == mock->split_at;
	if (mock->lost) {
		mock->node[1].qarbd = false;
		*lost |= 2;
	}
	return flags;
}

enum rc __wrap_disk_ring_ask(uint32_t node_id, struct disk_ring *ring)
{
	*ring = (struct disk_ring){ .runs = true,
				    .cluster_name = "lab",
				    .self = (uint32_t)mock_here + 1,
				    .joined = node_id == 1 || (node_id == 2 && !mock->lost) };
	if (node_id == 2 && mock->leaves_after > 0)
		ring->joined = --mock->leaves_after > 0;
	/* The time is up at once, if there is a limit. */
	if (mock->corosync_hangs && mock->changes >= mock->fault_at && alarm(0) != 0)
		(void)raise(SIGALRM);
	return RC_OK;
}

int __wrap_ctl_ask_running(const struct ipc_request *q, struct ipc_response *r)
{
	static struct node_file loaded;
	struct arb_status *s = &r->status.arb;

	(void)q;
	if (!mock_votes(mock_here))
		return COMMAND_NOT_RUNNING;
	node_parse_as(&loaded, mock->node[mock_here].loaded, true);
	s->policy = loaded.config.policy;
	if (mock->node[mock_here].keeps_cold_start)
		s->policy.cold_start = COLD_START_ANY;
	r->status.config_refused = false;
	r->status.disk[0].storage = mock->storage;
	r->status.node_count = loaded.config.nodes.count;
	s->registered = true;
	s->publication.answer = mock->no_vote ? ANSWER_NO : ANSWER_YES;
	s->publication.until_ms = 25000;
	s->arbiter_count = s->grants = loaded.config.policy.arbiter_count;
	for (uint32_t i = 0; i < s->arbiter_count; i++) {
		const char *device = loaded.config.arbiter[i].device;
		bool silent = mock->silent && strstr(device, "w1") != NULL;

		s->disk[i] = (struct disk_status){ .phase = DISK_BEATING,
						   .shared = true,
						   .beats = 1,
						   .beat_age_ms = silent ? 5000 : 0 };
		(void)snprintf(r->status.disk[i].device, sizeof(r->status.disk[i].device), "%.99s",
			       device);
	}
	return COMMAND_DONE;
}

struct paths __wrap_paths_compare(const struct config_items *items, const struct config *c)
{
	(void)items, (void)c;
	if (mock_here == 1 && mock->one_path)
		return (struct paths){ .kind = PATHS_SHARED, .interface = "eth0" };
	return (struct paths){ .kind = PATHS_SEPARATE };
}

enum rc __wrap_totem_ask_force_gather(void)
{
	return mock_here == 1 && mock->no_force_gather ? RC_NOTFOUND : RC_OK;
}

struct quorumstate __wrap_quorumstate_ask(void)
{
	const struct mock_node *n = &mock->node[mock_here];
	struct quorumstate state = n->started_with;

	state.quorate = !mock->no_quorum;
	state.device_votes = mock_votes(mock_here) || (n->qdevice && !mock->qnetd_refuses);
	state.device_votes &= !mock->vote_not_cast;
	state.two_node = strstr(n->loaded, "two_node") != NULL;
	state.wait_for_all |= state.two_node;
	return state;
}

const char *__wrap_qnetd_why_unreachable(const char *host, const char *port)
{
	(void)host, (void)port;
	return mock->no_qnetd ? "Connection refused" : NULL;
}

bool __wrap_line_measure(const struct config *c, uint32_t arbiter, struct disk_latency *reads)
{
	(void)c, (void)arbiter;
	*reads = (struct disk_latency){ 0 };
	disk_latency_add(reads, mock->node[mock_here].line_us);
	return true;
}

void __wrap_crmcheck_run(const char *config, uint32_t timeout_ms, struct crmcheck *c)
{
	(void)config, (void)timeout_ms;
	c->result = CRMCHECK_DONE;
	c->finding[0] = (struct crmcheck_finding){ false, "fencing-delay", "a delay", "remove it" };
	c->finding[1] = (struct crmcheck_finding){ true, "no-quorum-ignore", "ignored", "heed it" };
	c->count = mock->ignores_quorum ? 2 : 1;
}

/* A witness opens if the node has its key. */
static inline bool mock_has_key(const char *host)
{
	char path[CREDENTIALS_PATH_SIZE];

	(void)snprintf(path, sizeof(path), CREDENTIALS_DIR "/%.2s.psk", host);
	return mock_text(mock_here, path) != NULL &&
	       strcmp(mock_text(mock_here, path), "wrong") != 0;
}

enum rc __wrap_blkdev_open_reading(const char *path, int *fd)
{
	if (!mock_has_key(strchr(path, ':') + 1))
		return RC_REFUSED;
	*fd = dup(STDIN_FILENO);
	return RC_OK;
}

enum arbiter_failure __wrap_blknet_failure(void)
{
	return FAILURE_NO_KEY;
}

bool __wrap_credentials_load(struct credentials *c, const char *dir, const char *key_file,
			     const struct witness_address *a, char *why)
{
	(void)dir, (void)key_file;
	why[0] = 0;
	c->key = (struct keyfile_key){ .size = 16, .name = "lab@1" };
	return mock_has_key(a->host[0]);
}

void __wrap_disk_prepare(const struct config *c, uint32_t arbiter, enum disk_purpose purpose)
{
	const struct arbiter_config *a = &c->arbiter[arbiter];
	const char host[] = { a->device[8], a->device[9], 0 };

	if (a->key[0] == 0 && !mock_has_key(host))
		COMMAND_FAIL(COMMAND_FAILED, "%s: no keys", a->device);
	if (purpose != DISK_RESET_OWN && purpose != DISK_RETIRE_OWN)
		return;
	for (int n = 0; n < 2; n++)
		if (mock_votes(n) && strstr(mock->node[n].loaded, host) != NULL)
			mock_violate("an arbiter is initialised while qarbd uses it");
	if (!mock_change(a->device))
		COMMAND_FAIL(COMMAND_FAILED, "planted");
	mock->retired &= ~(1U << (host[1] & 15));
	if (purpose == DISK_RETIRE_OWN)
		mock->retired |= 1U << (host[1] & 15);
}

static inline void mock_reset(const char *text)
{
	if (mock == NULL)
		mock = mmap(NULL, sizeof(*mock), PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS,
			    -1, 0);
	memset(mock, 0, sizeof(*mock));
	for (int n = 0; n < 2; n++) {
		mock_put(n, CTL_CONFIG, text);
		mock_put(n, "/usr/sbin/corosync-qdevice", "");
		mock_put(n, "/usr/share/qarb/corosync-qdevice.service", "Wants=qarbd.service");
		mock_put(n, "/usr/share/qarb/corosync-qdevice.conf", "Wants=qarbd.service");
		(void)snprintf(mock->node[n].loaded, MOCK_TEXT_SIZE, "%s", text);
		mock->node[n].qdevice = strstr(text, "model: net") != NULL;
		mock->node[n].qarbd = mock->node[n].enabled = strstr(text, "model: qarb") != NULL;
	}
}

static int (*mock_main)(int argc, char **argv);

static inline int mock_command(int argc, char **argv)
{
	mock->command = getpid();
	return mock_main(argc, argv);
}

/* Run a command on node mock_here.  returns: its exit code; mock_output has its output. */
static inline int mock_run(int (*run)(int argc, char **argv), const char *const argv[])
{
	const struct child_options o = { .function = mock_command, .timeout_ms = 120000 };
	int code;

	free(mock_output);
	mock_main = run;
	code = __real_child_run(argv, &o, &mock_output);
	if (mock->violation[0] != 0)
		fail_msg("%s:\n%s%s", mock->violation, mock->log, mock_output);
	assert_null(strstr(mock_output, MOCK_SECRET));
	assert_null(strstr(mock->log, MOCK_SECRET));
	return code;
}

#endif
