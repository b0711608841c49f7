/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "qarbctl/manage/corosync_check.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "sys/child.h"

enum {
	COROSYNC_CHECK_WAIT_MS = 20000, /* corosync looks up the nodes' names */
	COROSYNC_CHECK_NONE = 127,	/* exit status of a program that cannot be loaded */
	COROSYNC_CHECK_OUTPUT_SIZE = 8192,
};

/* Take the first line with an error, else the first line, without its log prefix. */
static void corosync_check_choose(char *text, char why[COROSYNC_CHECK_WHY_SIZE])
{
	char *rest = NULL;
	const char *first = NULL;
	const char *chosen = NULL;

	for (char *line = strtok_r(text, "\r\n", &rest); line != NULL && chosen == NULL;
	     line = strtok_r(NULL, "\r\n", &rest)) {
		const char *head = strstr(line, "] ");

		if (head != NULL && strstr(line, "error") != NULL && strstr(line, "error") < head)
			chosen = head + 2;
		else if (first == NULL)
			first = line;
	}
	if (chosen == NULL)
		chosen = first != NULL ? first : "see the log of corosync";
	(void)snprintf(why, COROSYNC_CHECK_WHY_SIZE, "%s", chosen);
}

enum rc corosync_check(const char *path, char why[COROSYNC_CHECK_WHY_SIZE])
{
	const char *const argv[] = { "corosync", "-t", path != NULL ? "-c" : NULL, path, NULL };
	const struct child_options o = { .drop_stdout = true,
					 .output_max = COROSYNC_CHECK_OUTPUT_SIZE,
					 .timeout_ms = COROSYNC_CHECK_WAIT_MS };
	enum rc rc = RC_OK;
	char *text;
	int code;

	why[0] = 0;
	/* corosync reads its key and opens its log, which only root may do. */
	if (geteuid() != 0)
		return RC_NOTFOUND;
	code = child_run(argv, &o, &text);
	if (code == CHILD_NOT_RUN || code == COROSYNC_CHECK_NONE) {
		rc = RC_NOTFOUND;
	} else if (code == CHILD_TIMED_OUT) {
		(void)snprintf(why, COROSYNC_CHECK_WHY_SIZE, "no answer within %d s",
			       COROSYNC_CHECK_WAIT_MS / 1000);
		rc = RC_TIMEOUT;
	} else if (code != 0) {
		corosync_check_choose(text, why);
		rc = RC_REFUSED;
	}
	free(text);
	return rc;
}
