/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Finds the errors, warnings and notices ("facts") in a status, for all output formats. */
#ifndef QARBCTL_STATUS_STATUSFACTS_H
#define QARBCTL_STATUS_STATUSFACTS_H

#include "wire/ipcwire.h"

enum fact_level { FACT_INFO = 0, FACT_WARNING, FACT_ERROR };

enum { FACTS_MAX = 512, FACT_TEXT_SIZE = 480 };

/* The rows of facts.def, followed by a row whose id is NULL. */
extern const struct fact_type {
	const char *id;
	enum fact_level level;
} fact_types[];

struct fact {
	enum fact_level level;
	const char *id;	     /* does not change between releases */
	const char *arbiter; /* empty if the fact is about the whole node */
	uint32_t node_id;    /* the node concerned, or 0 */
	char text[FACT_TEXT_SIZE];
};

struct facts {
	uint32_t count;
	struct fact fact[FACTS_MAX];
};

extern const char *const fact_level_words[FACT_ERROR + 1];

/* The result is valid until the next call. */
const struct facts *statusfacts_collect(const struct ipc_status *s);
/* returns: the text with the name of its arbiter, as status_text(). */
const char *statusfacts_line(const struct fact *f);

#endif
