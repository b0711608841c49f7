/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/field.h"

#include <inttypes.h>

void field_put(struct emit *e, const char *key, struct field_value value, const char *)
{
	char id[24];

	if (value.type == FIELD_TYPE_ID) {
		(void)snprintf(id, sizeof(id), "0x%" PRIx64, value.number);
		value.text = id;
	}
	if (value.text != nullptr && !value.null)
		emit_text(e, key, value.text);
	else if (value.type == FIELD_TYPE_BOOL && !value.null)
		emit_bool(e, key, value.number != 0);
	else
		emit_optional(e, key, value.number, !value.null);
}

void field_open(struct emit *e, enum field_group group, const char *key, const char *)
{
	(group == FIELD_LIST ? emit_list : emit_object)(e, key);
}

void field_close(struct emit *e)
{
	emit_close(e);
}

void field_begin(struct emit *e, enum command_form form, const char *command)
{
	emit_begin(e, form, stdout, command);
}

void field_end(struct emit *e)
{
	emit_end(e);
}
