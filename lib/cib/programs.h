/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Runs Pacemaker's command-line programs. No other file may (tests/lint/pacemaker). */
#ifndef QARB_CIB_PROGRAMS_H
#define QARB_CIB_PROGRAMS_H

#include "cib/xml.h"
#include "sys/child.h"

enum cibprogram {
	PROGRAM_ATTRD_UPDATER,
	PROGRAM_CIBADMIN,
	PROGRAM_CRMADMIN,
	PROGRAM_CRM_ATTRIBUTE,
	PROGRAM_CRM_DIFF,
	PROGRAM_CRM_MON,
	PROGRAM_CRM_NODE,
	PROGRAM_CRM_RESOURCE,
	PROGRAM_CRM_SIMULATE,
	PROGRAM_CRM_VERIFY,
	PROGRAM_PACEMAKERD,
};

enum {
	CIBPROGRAMS_ARGS_MAX = 8,
	CIBPROGRAMS_WAIT_MS =
		120000, /* they wait 30 s for each of their calls to the CIB manager */
};

struct cibprograms_call {
	enum cibprogram program;
	const char *args[CIBPROGRAMS_ARGS_MAX];
	const char *cib_file; /* if set, the program uses it instead of the live CIB */
	uint32_t timeout_ms;  /* 0: CIBPROGRAMS_WAIT_MS */
	const volatile sig_atomic_t *interrupt; /* this and the next, as in child_options */
	uint32_t grace_ms;
};

/* The texts are never nullptr. If the program could not be started, `errors` has the reason. */
struct cibprograms_result {
	int code; /* as child_run() */
	char *output, *errors;
};

/* The caller passes the result to cibprograms_free(). The program ends with this process. */
struct cibprograms_result cibprograms_run(const struct cibprograms_call *call);
void cibprograms_free(struct cibprograms_result *r);
/* Run a program for its exit status alone. returns: as child_run(). */
int cibprograms_try(const struct cibprograms_call *call);
/* Free the result of a program that prints XML.
 * returns: the root element, for cibxml_free(); nullptr if it has failed or printed something
 * else. */
xmlNode *cibprograms_parse(struct cibprograms_result r);
const char *cibprograms_name(enum cibprogram program);

/* Remove the environment variables that lead Pacemaker's programs and libraries away from the live
 * CIB. Call this before any use of Pacemaker. returns: the name of one that was set, or nullptr. */
const char *cibprograms_clear(void);

#endif
