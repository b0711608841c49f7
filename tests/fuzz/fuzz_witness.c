/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Texts about a witness from people and clients: names of exports and addresses. An
 * accepted text is written again with the same meaning.
 */
#include <stdlib.h>
#include <string.h>

#include "wire/witness/exportname.h"
#include "wire/witness/witnessaddr.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

enum { TEXT_SIZE = 512 };

static void check_export(const char *text)
{
	char again[EXPORTNAME_SIZE];
	struct export_name e;

	if (!exportname_parse(text, &e))
		return;
	exportname_format(&e, again);
	/* Nothing that leads out of a directory. */
	if (strcmp(text, again) != 0 || e.cluster[0] == '.' || strchr(e.cluster, '/') != nullptr)
		abort();
}

static void check_address(const char *text)
{
	char again[2 * TEXT_SIZE];
	char twice[2 * TEXT_SIZE];
	struct witness_address a;

	if (witnessaddr_parse(text, &a) != nullptr)
		return;
	if (a.host_count == 0 || !witnessaddr_format(&a, again, sizeof(again)) ||
	    witnessaddr_parse(again, &a) != nullptr ||
	    !witnessaddr_format(&a, twice, sizeof(twice)) || strcmp(again, twice) != 0)
		abort();
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	char text[TEXT_SIZE];

	if (size >= sizeof(text))
		return 0;
	memcpy(text, data, size);
	text[size] = 0;
	check_export(text);
	check_address(text);
	return 0;
}
