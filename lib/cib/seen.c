/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The file has a line "NODE-ID TRANSITION-KEY TIME" for each operation. */
#include "cib/seen.h"

#include <fcntl.h>
#include <stdio.h>

#include "cib/services.h"
#include "sys/smallfile.h"

enum { CIBSEEN_FILE_SIZE = 256 * 1024, CIBSEEN_NAME_SIZE = 160 };

const char *cibseen_path = "/run/qarb-copies";

/* returns: a text that is valid until the next call; "" if there is no file. */
static const char *read_notes(void)
{
	static char text[CIBSEEN_FILE_SIZE];
	ssize_t size = smallfile_read(AT_FDCWD, cibseen_path, 0, text, sizeof(text) - 1);

	text[size > 0 ? size : 0] = 0;
	return text;
}

/* out: name, the start of the operation's line, with the newline before it. */
static uint64_t find(const char *notes, const xmlNode *op, char name[CIBSEEN_NAME_SIZE])
{
	const xmlNode *state = op->parent->parent->parent->parent;
	const char *node = cibxml_id(state), *key = cibxml_attribute(op, "transition-key");
	const char *line;

	(void)snprintf(name, CIBSEEN_NAME_SIZE, "\n%.64s %.90s ", node != nullptr ? node : "",
		       key != nullptr ? key : "");
	line = strstr(notes, name);
	return line != nullptr ? strtoull(line + strlen(name), nullptr, 10) : CIBSEEN_NEVER;
}

uint64_t cibseen_at_ms(const xmlNode *op)
{
	char name[CIBSEEN_NAME_SIZE];

	return op != nullptr ? find(read_notes(), op, name) : CIBSEEN_NEVER;
}

static void print_history(FILE *out, const xmlNode *history, const char *notes, uint64_t now_ms)
{
	for (CIBXML_EACH(op, history, "lrm_rsc_op")) {
		char name[CIBSEEN_NAME_SIZE];
		uint64_t seen_ms;

		if (!cibxml_has(op, "interval", "0") || cibservices_pending(op))
			continue;
		seen_ms = min_u64(find(notes, op, name), now_ms);
		(void)fprintf(out, "%s%llu", name, (unsigned long long)seen_ms);
	}
}

void cibseen_note(const xmlNode *cib, uint64_t now_ms)
{
	const char *notes = read_notes();
	struct cibservices_cluster c;
	char *text = nullptr;
	size_t size;
	FILE *out = open_memstream(&text, &size);

	if (out == nullptr)
		return;
	cibservices_open(&c, cib);
	for (CIBXML_EACH(state, c.status, "node_state")) {
		for (CIBXML_EACH(history, cibservices_histories(state), "lrm_resource")) {
			char guest[CIBSERVICES_ID_SIZE];
			const xmlNode *rsc = cibservices_resource(&c, cibxml_id(history), guest);

			if (rsc != nullptr && cibservices_service_role(&c, rsc) == ROLE_PROMOTED)
				print_history(out, history, notes, now_ms);
		}
	}
	cibservices_close(&c);
	/* After a failure, the new operations stay unseen until the next change of the CIB. */
	if (fclose(out) == 0 && strcmp(text, notes) != 0)
		(void)smallfile_replace(AT_FDCWD, cibseen_path, text, 0644);
	free(text);
}
