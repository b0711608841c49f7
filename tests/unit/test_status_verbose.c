/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The details that `status --verbose` prints for a healthy node. */
#include <ctype.h>

#include "fixture_status.h"
#include "qarbctl/status/text.h"

/* Two nodes with the times that are suggested for corosync's default token. */
static struct lab *healthy_lab(void)
{
	struct lab *l = lab_new(2);
	struct policy *p = &l->policy;

	p->token_ms = 3000;
	p->consensus_ms = 3600;
	p->dead_ms = p->sync_timeout_ms = 2250;
	p->timeout_ms = 1125;
	p->interval_ms = p->hold_ms = p->poll_ms = p->settle_ms = p->late_ms = 0;
	p->evict = true;
	timing_derive(p);
	l->facts.timings = timing_of(p);
	ring_of_all(l, 0x1c);
	lab_run(l, 60000);
	return l;
}

/* Add the parts of the answer that come from the service and Pacemaker, and the names of the
 * expected output. */
static void complete(struct ipc_status *s)
{
	(void)snprintf(s->cluster_name, sizeof(s->cluster_name), "web");
	(void)snprintf(s->node[0].name, NAME_SIZE, "node1");
	(void)snprintf(s->node[1].name, NAME_SIZE, "node2");
	(void)snprintf(s->disk[0].name, NAME_SIZE, "disk");
	(void)snprintf(s->disk[0].device, sizeof(s->disk[0].device), "/dev/dm-3");
	s->fences_first = true;
	s->arb.quorate = true;
	s->arb.evict.bridge = s->arb.evict.known = s->arb.evict.fencer = true;
	s->arb.evict.fencing_enabled = true;
}

static void read_expected(char *text, size_t size)
{
	FILE *f = fopen("tests/golden/status/verbose", "re");

	assert_non_null(f);
	text[fread(text, 1, size - 1, f)] = 0;
	(void)fclose(f);
}

/* Numbers differ from run to run, and columns with them. */
static void even_out(char *text)
{
	char *to = text;

	for (const char *from = text; *from != 0; from++) {
		char c = *from;

		if (isdigit((unsigned char)c))
			c = '0';
		if ((c != '0' && c != ' ') || to == text || to[-1] != c)
			*to++ = c;
	}
	*to = 0;
}

static void a_healthy_node_prints_the_expected_details(void **)
{
	static char expected[OUTPUT_SIZE];
	struct lab *l = healthy_lab();

	ask(l, 0, IPC_STATUS);
	complete(&shown.status);
	assert_int_equal(call(show, "show", nullptr), 0);
	read_expected(expected, sizeof(expected));
	even_out(expected);
	even_out(out);
	assert_string_equal(expected, out);
	free(l);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_healthy_node_prints_the_expected_details),
	};

	return cmocka_run_group_tests(tests, make_folder, remove_folder);
}
