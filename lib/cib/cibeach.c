/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cib/cibeach.h"

#include <errno.h>
#include <signal.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>

/* What the second process has found. The first one asks whatever is not done. */
struct second_half {
	bool done[NODES_MAX];
	struct cibeach_answer answer[NODES_MAX];
};

static void cibeach_ask_one(struct cibloss_cluster *l, uint32_t node_id, struct cibeach_answer *a)
{
	struct cibloss_question q = { .causes = &a->causes };

	(void)members_add(&q.nodes, node_id);
	a->loss = cibloss_of(l, &q);
}

/* returns: as fork() does in the parent. The child ends by the deadline of `l`. */
static pid_t cibeach_start(struct cibloss_cluster *l, const struct members *nodes,
			   struct second_half *half)
{
	pid_t pid;

	/* Any question lets the cluster settle, and both processes need that result. */
	(void)cibloss_of(l, &(struct cibloss_question){ .causes = NULL });
	pid = fork();
	if (pid != 0)
		return pid;
	(void)prctl(PR_SET_PDEATHSIG, SIGKILL);
	for (uint32_t k = nodes->count / 2; k < nodes->count && l->failure == NULL; k++) {
		cibeach_ask_one(l, nodes->node_id[k], &half->answer[k]);
		half->done[k] = l->failure == NULL;
	}
	_exit(0);
}

void cibeach_ask(struct cibloss_cluster *l, const struct members *nodes,
		 struct cibeach_answer *answers)
{
	struct second_half *half = mmap(NULL, sizeof(*half), PROT_READ | PROT_WRITE,
					MAP_SHARED | MAP_ANONYMOUS, -1, 0);
	pid_t pid = -1;

	if (half != MAP_FAILED && nodes->count > 2)
		pid = cibeach_start(l, nodes, half);
	for (uint32_t k = 0; k < nodes->count / 2; k++)
		cibeach_ask_one(l, nodes->node_id[k], &answers[k]);
	while (pid > 0 && waitpid(pid, NULL, 0) < 0 && errno == EINTR)
		continue;
	for (uint32_t k = nodes->count / 2; k < nodes->count; k++) {
		if (pid > 0 && half->done[k])
			answers[k] = half->answer[k];
		else
			cibeach_ask_one(l, nodes->node_id[k], &answers[k]);
	}
	if (half != MAP_FAILED)
		(void)munmap(half, sizeof(*half));
}
