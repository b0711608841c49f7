/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The manual shows the details of `status` for a healthy node. This test compares it with the real
 * output. */
#include <ctype.h>

#include "fixture_status.h"
#include "qarbctl/status/statustext.h"

static const char command[] = "\n    # qarbctl status --verbose\n    …\n";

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
 * page. */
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

/* in: path, of a page.  out: text, below the command, without its margin, up to an empty line. */
static void read_page(const char *path, char *text, size_t size)
{
	static char page[OUTPUT_SIZE];
	FILE *f = fopen(path, "re");
	const char *at;
	size_t used = 0;

	assert_non_null(f);
	page[fread(page, 1, sizeof(page) - 1, f)] = 0;
	(void)fclose(f);
	at = strstr(page, command);
	if (at == NULL)
		fail_msg("%s does not show 'qarbctl status'", path);
	at += sizeof(command) - 1;
	while (strncmp(at, "    ", 4) == 0) {
		size_t length = strcspn(at, "\n");

		used += (size_t)snprintf(text + used, size - used, "%.*s\n", (int)length - 4,
					 at + 4);
		assert_true(used < size);
		at += length + (at[length] == '\n' ? 1 : 0);
	}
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

static void the_healthy_status_of_the_manual_is_what_is_printed(void **state)
{
	static char shown_there[OUTPUT_SIZE];
	struct lab *l = healthy_lab();

	(void)state;
	ask(l, 0, IPC_STATUS);
	complete(&shown.status);
	assert_int_equal(call(show, "show", NULL), 0);
	read_page("doc/reference/glossary.md", shown_there, sizeof(shown_there));
	even_out(shown_there);
	even_out(out);
	assert_string_equal(shown_there, out);
	free(l);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(the_healthy_status_of_the_manual_is_what_is_printed),
	};

	return cmocka_run_group_tests(tests, make_folder, remove_folder);
}
