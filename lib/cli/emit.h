/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Writes JSON (RFC 8259), XML or shell variables from the same calls, so that they cannot differ.
 *
 * The plain values of an object become JSON members or XML attributes. They must come before the
 * nested objects and lists. A list becomes a JSON array, or an XML element with one child per item.
 * An unknown value is null in JSON and is left out of XML. Each byte of invalid UTF-8 becomes
 * U+FFFD.
 *
 * FORM_ENV writes each plain value as an assignment for a shell. The variable is named by the path
 * of the value: qarb_arbiters_0_name='w1'. A list ends with its length: qarb_arbiters_count=1.
 */
#ifndef QARB_CLI_EMIT_H
#define QARB_CLI_EMIT_H

#include "cli/command.h"

enum { EMIT_API_VERSION = 1, EMIT_DEPTH_MAX = 16 };

struct emit {
	FILE *f;
	bool xml;
	bool env;
	/* The innermost object or list is still empty, so XML attributes can be added. */
	bool fresh;
	uint32_t depth;
	const char *name[EMIT_DEPTH_MAX]; /* of the open objects and lists; not copied */
	bool list[EMIT_DEPTH_MAX];
	uint32_t items[EMIT_DEPTH_MAX]; /* that a list has so far; only counted for FORM_ENV */
};

/* form is FORM_JSON, FORM_XML or FORM_ENV. With a command, this opens the top-level object and
 * writes api_version and the command. With nullptr, the caller opens the top level. */
void emit_begin(struct emit *e, enum command_form form, FILE *f, const char *command);
/* Close all open objects and lists. */
void emit_end(struct emit *e);

/* In a list, name is only used for the item's XML element. */
void emit_object(struct emit *e, const char *name);
void emit_list(struct emit *e, const char *name);
/* Close the innermost object or list. */
void emit_close(struct emit *e);

void emit_text(struct emit *e, const char *key, const char *text);
void emit_number(struct emit *e, const char *key, uint64_t number);
void emit_bool(struct emit *e, const char *key, bool value);
/* A number that may be unknown. */
void emit_optional(struct emit *e, const char *key, uint64_t number, bool known);
/* 64-bit IDs are written as text, because many JSON parsers store numbers as floating point.
 * This writes "000000000000001f". */
void emit_digits(struct emit *e, const char *key, uint64_t id);
/* A list of numbers (JSON only). */
void emit_numbers(struct emit *e, const char *key, const uint32_t *number, uint32_t count);

#endif
