/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "fence-bridge/inquiry/readiness.h"

#include <unistd.h>

#include <crm/common/results.h>
#include <crm/stonith-ng.h>

#include "cib/programs.h"
#include "cib/running.h"
#include "client/inquiry.h"
#include "fence-bridge/inquiry/software.h"
#include "sys/child.h"

/* The rest of the time is for the way back. */
enum { READINESS_WAIT_MS = INQUIRY_WAIT_MS * 4 / 5 };

/* This waits for as long as the fencer hangs. */
static bool readiness_has_fencer(void)
{
	stonith_t *fencer = stonith_api_new();
	bool connected;
	int fd;

	if (fencer == nullptr)
		return false;
	connected = fencer->cmds->connect(fencer, INQUIRY_NAME, &fd) == pcmk_ok;
	stonith_api_delete(fencer);
	return connected;
}

static void readiness_ask_qarbctl(FILE *out)
{
	char path[PATH_MAX], *lines;
	const char *argv[] = { "qarbctl", "own-problems", nullptr };

	if (child_find_sibling(argv[0], path) && access(path, X_OK) == 0)
		argv[0] = path;
	lines = child_output_of(argv, READINESS_WAIT_MS);
	(void)fputs(lines != nullptr ? lines : "unchecked its qarbctl gets no status\n", out);
	free(lines);
}

static void readiness_check(const xmlNode *configuration, FILE *out)
{
	struct cibservices_cluster c = { .configuration = configuration,
					 .ids = cibxml_index(configuration) };

	readiness_ask_qarbctl(out);
	/* These lines come last, because a message that is too long is cut off. */
	software_report(&c, out);
	cibservices_close(&c);
}

char *readiness_answer(const char *question, uint32_t own_node_id)
{
	/* The status is most of a large CIB, and is not needed. */
	const struct cibprograms_call query = { PROGRAM_CIBADMIN,
						.args = { "--query", "--scope", "configuration" },
						.timeout_ms = READINESS_WAIT_MS };
	int tag_length = (int)strcspn(question, " ");
	xmlNode *configuration = cibprograms_parse(cibprograms_run(&query));
	char *answer;
	size_t size;
	FILE *out = open_memstream(&answer, &size);

	if (out == nullptr)
		abort();
	(void)fprintf(out, "answer %.*s %u\n", tag_length, question, own_node_id);
	if (configuration == nullptr)
		(void)fputs("unchecked its CIB manager does not answer\n", out);
	else if (!readiness_has_fencer())
		(void)fputs("unchecked its fencer does not answer\n", out);
	else
		readiness_check(configuration, out);
	if (fclose(out) != 0)
		abort();
	cibxml_free(configuration);
	return answer;
}
