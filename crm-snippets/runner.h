/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * crm-snippets: Pacemaker's tools as children, and what becomes of them and us when somebody ends
 * this program.
 */
#ifndef QARB_CRM_RUNNER_H
#define QARB_CRM_RUNNER_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include <libxml/tree.h>

#include "sys/child.h"

enum runner_flags {
	RUNNER_ERRORS = 1,   /* its complaints belong to its output; else they are dropped */
	RUNNER_CHANGES = 2,  /* it changes something that must not stay half done */
	RUNNER_LOOKS = 4,    /* it answers at once where all is well */
	RUNNER_WORKS = 8,    /* it computes, which may take minutes; its XML counts also where it
				ends with 1, because not all could be done */
	RUNNER_RETURNS = 16, /* also where somebody ends this program; so does what changes
			       something */
};

enum runner_code {
	RUNNER_NOT_RUN = CHILD_NOT_RUN,
	RUNNER_STOPPED = CHILD_INTERRUPTED, /* somebody ends this program, so the tool was ended or
					       not begun */
	RUNNER_LATE = CHILD_TIMED_OUT,	    /* it took too long and was ended */
};

/* From here on a signal does not end us at once: the tool that runs is ended, and what must not
 * stay is put away.  A tool that changes something gets time to be done with it. */
void runner_catch(void);
/* Has a signal come since? */
bool runner_stopped(void);
/* If so, end the program: nothing has been changed. */
void runner_heed(void);

/* Run a program without a shell.  flags: of enum runner_flags.  out: output, what it prints, to be
 * freed.  returns: its exit code, 128 and the signal that ended it, or of enum runner_code. */
int runner_run(const char *const argv[], unsigned int flags, char **output);
/* The same of one that prints XML.  out: code.  returns: a document, to be freed; NULL: there is
 * none, or the tool has failed. */
xmlDoc *runner_read(const char *const argv[], unsigned int flags, int *code);
/* Show what a tool complains of, but not what it shows of the CIB: there are passwords in it. */
void runner_complain(const char *output);
/* "ended with code 78", as a sentence about a tool goes on. */
const char *runner_text(int code);
/* Our exit code for a tool's that is not 0. */
int runner_exit(int code);
/* May the tool have done its work, though it does not say so? */
bool runner_unsure(int code);
/* End the program because of a tool without which it cannot go on. */
_Noreturn void runner_fail(const char *tool, int code);

#endif
