/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The findings of the rules, and their output formats. */
#ifndef QARB_CRM_FINDING_H
#define QARB_CRM_FINDING_H

#include "cli/command.h"
#include "crm-snippets/dom.h"

enum severity { SEVERITY_INFO = 0, SEVERITY_WARNING, SEVERITY_ERROR };
extern const char *const severity_words[];

struct finding {
	const char *rule;
	enum severity severity;
	const char *reason;
	const char *remedy;
	const char **xml_id;
	size_t id_count;
};

struct findings {
	const char *rule; /* the rule that is running */
	struct finding *finding;
	size_t count;
};

/* Add a finding with its reason. in: xml_id, of the element at fault, or NULL. */
void finding_add(struct findings *all, enum severity severity, const char *xml_id,
		 const char *format, ...) __attribute__((format(printf, 4, 5)));
struct finding *finding_last(const struct findings *all);
/* Add the id of an element at fault to the last finding. NULL and duplicates are ignored. */
void finding_add_id(struct findings *all, const char *xml_id);
void finding_add_ids(struct findings *all, const struct dom_list *elements);
/* Set the remedy of the last finding. */
void finding_remedy(struct findings *all, const char *format, ...)
	__attribute__((format(printf, 2, 3)));
/* The ids as a comma-separated list. */
const char *finding_ids(const struct finding *f);

size_t finding_count(const struct findings *all, enum severity severity);
void findings_print(const struct findings *all, enum command_form form);

#endif
