/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Whether a copy of a promotable resource can take over, by what the CIB has recorded. A simulation
 * does not show that: it lets each pending operation succeed, and trusts each score. */
#ifndef QARB_CIB_COPY_H
#define QARB_CIB_COPY_H

#include "cib/running.h"

enum cibcopy_state {
	CIBCOPY_READY = 0,
	CIBCOPY_STOPPED,
	CIBCOPY_FAILED,
	CIBCOPY_BUSY,	     /* an operation is pending */
	CIBCOPY_UNSCORED,    /* its score allows no promotion */
	CIBCOPY_STALE,	     /* see cibdrbd_mark_stale() */
	CIBCOPY_UNCONFIRMED, /* its score may be from before its start */
	CIBCOPY_UNSEEN,	     /* the same, and this node does not know when that was */
};

enum { CIBCOPY_REASON_SIZE = 80 };

struct cibcopy {
	enum cibcopy_state state;
	char reason[CIBCOPY_REASON_SIZE]; /* such as "it is starting"; empty if it is ready */
};

/* in: primary, a promoted instance of live; node, Pacemaker's name for the node of the copy;
 * read_ms, a time of clock_now_ms() before the CIB was read. */
struct cibcopy cibcopy_judge(const struct cibrunning *live, const struct cibinstance *primary,
			     const char *node, uint64_t read_ms);
/* returns: the first promoted instance of the primitive with this id, or nullptr. */
const struct cibinstance *cibcopy_primary(const struct cibrunning *live, const char *id);

#endif
