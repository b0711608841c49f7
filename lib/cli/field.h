/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * JSON and XML output that has a schema. Each call gives the field's type and description as well
 * as its value. field.c prints the values. doc/schema/generate.c implements the same functions,
 * and prints the schema instead.
 *
 * The plain fields of an object must come before its objects and lists (see cli/emit.h).
 */
#ifndef QARB_CLI_FIELD_H
#define QARB_CLI_FIELD_H

#include "base/util.h"
#include "cli/emit.h"

enum field_type {
	FIELD_TYPE_BOOL,
	FIELD_TYPE_U32,
	FIELD_TYPE_U64,
	FIELD_TYPE_ID, /* 64 bits, printed as hexadecimal text */
	FIELD_TYPE_TEXT,
	FIELD_TYPE_NAME, /* text of lower-case letters and hyphens */
	FIELD_TYPE_WORD, /* one of `words` */
};

struct field_value {
	enum field_type type;
	bool nullable;
	bool null;
	uint64_t number;
	const char *text;
	const char *const *words;
	size_t word_count;
};

#define FIELD_CONSTRUCTOR(name, c_type, field_type, member)                                        \
	static inline struct field_value name(c_type value)                                        \
	{                                                                                          \
		return (struct field_value){ .type = (field_type), .member = value };              \
	}
FIELD_CONSTRUCTOR(field_bool, bool, FIELD_TYPE_BOOL, number)
FIELD_CONSTRUCTOR(field_u32, uint32_t, FIELD_TYPE_U32, number)
FIELD_CONSTRUCTOR(field_u64, uint64_t, FIELD_TYPE_U64, number)
FIELD_CONSTRUCTOR(field_id, uint64_t, FIELD_TYPE_ID, number)
FIELD_CONSTRUCTOR(field_text, const char *, FIELD_TYPE_TEXT, text)
FIELD_CONSTRUCTOR(field_name, const char *, FIELD_TYPE_NAME, text)

static inline struct field_value field_same(struct field_value value)
{
	return value;
}

static inline struct field_value field_nullable(bool known, struct field_value value)
{
	value.nullable = true;
	value.null = !known;
	return value;
}

/* The C type of x chooses the type of the field. A comparison is an int: cast it to bool. */
/* clang-format off */
#define FIELD_VALUE(x) \
	_Generic((x), bool: field_bool, uint8_t: field_u32, uint32_t: field_u32, \
		 uint64_t: field_u64, const char *: field_text, char *: field_text, \
		 struct field_value: field_same)(x)
/* clang-format on */
/* A number that is null in JSON, and left out of XML and metrics, if it is not known. */
#define FIELD_IF(known, x) field_nullable(known, FIELD_VALUE(x))
#define FIELD_UNLESS(unknown, x) FIELD_IF((x) != (unknown), x)
/* The word array[x]. The schema allows the words from array[first] on. */
#define FIELD_WORD_FROM(first, array, x)                                                           \
	((struct field_value){ .type = FIELD_TYPE_WORD,                                            \
			       .text = COMMAND_WORD(array, x),                                     \
			       .words = (array) + (first),                                         \
			       .word_count = ARRAY_SIZE(array) - (first) })
#define FIELD_WORD(array, x) FIELD_WORD_FROM(0, array, x)

#define FIELD(e, key, x, about) field_put(e, key, FIELD_VALUE(x), about)
void field_put(struct emit *e, const char *key, struct field_value value, const char *about);

/* FIELD_OPTIONAL is an object that may be missing. */
enum field_group { FIELD_OBJECT, FIELD_OPTIONAL, FIELD_LIST };

void field_open(struct emit *e, enum field_group group, const char *key, const char *about);
void field_close(struct emit *e);

/* Begin and end the output of a command on stdout. form is as for emit_begin(). */
void field_begin(struct emit *e, enum command_form form, const char *command);
void field_end(struct emit *e);

#endif
