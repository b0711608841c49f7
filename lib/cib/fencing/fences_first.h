/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Decides whether Pacemaker fences first (pacemaker.md#pacemaker-fences-first). */
#ifndef QARB_CIB_FENCING_FENCES_FIRST_H
#define QARB_CIB_FENCING_FENCES_FIRST_H

#include <stdint.h>

/* Pacemaker saves its CIB here after each change of the configuration. */
#define FENCES_FIRST_SAVED "/var/lib/pacemaker/cib/cib.xml"

enum { FENCES_FIRST_REASON_SIZE = 160 };

struct fences_first {
	bool known;	     /* a CIB was read */
	bool leaves_running; /* see fences_first_leaves_running() */
	bool fences_first;
	bool has_roles; /* an enabled resource can be promoted, and that needs quorum */
	/* No resource starts before a fencing has ended, and only sbd may leave a node running. */
	bool waits_for_sbd;
	bool has_watchdog_wait;		       /* Pacemaker may wait for a watchdog */
	uint32_t watchdog_wait_s;	       /* its least value; 0 if Pacemaker may derive it */
	char reason[FENCES_FIRST_REASON_SIZE]; /* why not, for people; otherwise empty */
	/* Why this CIB lets the fence bridge evict no member that hangs, for people; or empty. */
	char hang_obstacle[FENCES_FIRST_REASON_SIZE];
};

/* Is a member that hangs evicted with this CIB, where evictions are on? */
static inline bool fences_first_evicts_hangs(const struct fences_first *f)
{
	return f->known && f->hang_obstacle[0] == 0;
}

/* Only the configuration counts, so all nodes with the same CIB get the same result.
 * in: path, of a file with a CIB. */
struct fences_first fences_first_decide(const char *path);

/* qarbd includes this file without the headers of libxml2. */
struct _xmlHashTable;
struct _xmlNode;

/* Can the fencing of any node be reported as done while that node still runs its services? */
bool fences_first_leaves_running(struct _xmlHashTable *ids, const struct _xmlNode *configuration);
/* Such an sbd resets a node whose controller blocks. So no controller may be asked for its state:
 * it logs each question, and its disk may be frozen for a backup. */
bool fences_first_has_diskless_sbd(struct _xmlHashTable *ids, const struct _xmlNode *configuration);

#endif
