/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * One description of an answer, written as JSON (RFC 8259) or as XML, so that the two
 * cannot differ.
 *
 * An object's plain values are JSON members or XML attributes; they come before the objects and
 * lists inside it.  A list is a JSON array, or an XML element with one element an item.  What is
 * not known is null in JSON and left out in XML.  Text that is no UTF-8 becomes U+FFFD byte by
 * byte.
 */
#ifndef QARB_CLI_EMIT_H
#define QARB_CLI_EMIT_H

#include "cli/command.h"

enum { EMIT_API_VERSION = 1, EMIT_DEPTH_MAX = 16 };

struct emit {
	FILE *f;
	bool xml;
	/* Nothing was written inside what was opened last.  In XML attributes can still be added.
	 */
	bool fresh;
	uint32_t depth;
	const char *name[EMIT_DEPTH_MAX]; /* of what is open; literals */
	bool list[EMIT_DEPTH_MAX];
};

/* in: form, FORM_JSON or FORM_XML; command, whose answer it is.  NULL: the caller opens an object
 * or a list itself, as JSON alone. */
void emit_begin(struct emit *e, enum command_form form, FILE *f, const char *command);
/* Close what is open. */
void emit_end(struct emit *e);

/* In a list, name is that of the item's XML element. */
void emit_object(struct emit *e, const char *name);
void emit_list(struct emit *e, const char *name);
/* Close the innermost object or list. */
void emit_close(struct emit *e);

void emit_text(struct emit *e, const char *key, const char *text);
void emit_number(struct emit *e, const char *key, uint64_t number);
void emit_bool(struct emit *e, const char *key, bool value);
/* A number that may be unknown. */
void emit_optional(struct emit *e, const char *key, uint64_t number, bool known);
/* 64-bit ids are text, because many readers keep numbers as floating point: "0x1f", and with 16
 * digits "000000000000001f". */
void emit_hex(struct emit *e, const char *key, uint64_t id);
void emit_digits(struct emit *e, const char *key, uint64_t id);
/* An item of a list of node ids. */
void emit_node_id(struct emit *e, uint32_t node_id);

#endif
