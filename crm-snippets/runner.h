/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Runs Pacemaker's command-line tools, and handles signals that arrive meanwhile. */
#ifndef QARB_CRM_RUNNER_H
#define QARB_CRM_RUNNER_H

#include <stdbool.h>

#include <libxml/tree.h>

#include "sys/child.h"

enum runner_flags {
	RUNNER_ERRORS = 1,   /* include standard error in the output */
	RUNNER_CHANGES = 2,  /* the tool makes a change that must not be left half done */
	RUNNER_QUICK = 4,    /* the tool normally answers at once: use a short timeout */
	RUNNER_SLOW = 8,     /* the tool may take minutes; use its XML even if it exits with 1 */
	RUNNER_RETURNS = 16, /* return after a signal, do not exit; implied by RUNNER_CHANGES */
};

/* Catch signals from now on, so that the program can stop the running tool and clean up before it
 * exits. A tool that makes a change gets some time to finish. */
void runner_catch(void);
/* returns: whether a signal has been caught. */
bool runner_stopped(void);
/* Exit if a signal has been caught. Call this only while nothing has been changed. */
void runner_exit_if_interrupted(void);

/* Run a program without a shell.
 * in: cib, a file that the tool uses instead of the live CIB, or NULL; flags, enum runner_flags.
 * out: output, which is kept like the strings of text.h.
 * returns: as child_run(). CHILD_INTERRUPTED may also mean that the tool was not started. */
int runner_run(const char *cib, const char *const argv[], unsigned int flags, const char **output);
/* Like runner_run(), for a tool that prints XML.
 * out: code.
 * returns: the root element, for cibxml_free(); NULL if the tool failed or printed no XML. */
xmlNode *runner_read(const char *cib, const char *const argv[], unsigned int flags, int *code);
/* Print a tool's error messages, but not the CIB excerpts among them, which may contain
 * passwords. */
void runner_complain(const char *output);
/* returns: a text such as "exited with code 78", to follow the name of the tool. */
const char *runner_text(int code);
/* returns: this program's exit code for the exit code of a tool that failed. */
int runner_exit(int code);
/* Report that an essential tool has failed, and exit. */
_Noreturn void runner_fail(const char *tool, int code);

/* ---- temporary files ---- */

/* A private directory for copies of the CIB, which contain passwords of fence devices. It is
 * created in TMPDIR or /tmp on first use. Call runner_catch() before that. */
const char *scratch_directory(void);
/* returns: the path for a new file. */
const char *scratch_name(void);
/* Save the document of this element in a new file. returns: its path. */
const char *scratch_save(const xmlNode *root);
/* returns: the root element of the file, to be freed with cibxml_free(). */
xmlNode *scratch_read(const char *path);
/* Remove the directory and its content, if it was created. */
void scratch_remove(void);

#endif
