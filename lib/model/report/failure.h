/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Why this node cannot use an arbiter. The code is set where the failure arises, together with a
 * text that has the details. Programs act on the code, and only show the text. Two failures have
 * the same code if they have the same remedy.
 */
#ifndef QARB_MODEL_REPORT_FAILURE_H
#define QARB_MODEL_REPORT_FAILURE_H

#include "base/rc.h"

/* Each code with its word in JSON and XML. IPC sends the numbers, so add new rows at the end. */
/* clang-format off */
#define ARBITER_FAILURES(X) \
	X(FAILURE_NONE, "none") \
	X(FAILURE_OTHER, "other") /* only the text says more */ \
	/* The path to a witness. */ \
	X(FAILURE_NO_NAME, "no-name") /* its name cannot be resolved */ \
	X(FAILURE_NO_ROUTE, "no-route") /* this node has no route, or may not connect */ \
	X(FAILURE_NO_ANSWER, "no-answer") /* also a connection that broke */ \
	X(FAILURE_LARGE_PACKETS, "large-packets-lost") \
	X(FAILURE_NOT_LISTENING, "not-listening") \
	X(FAILURE_NOT_A_WITNESS, "not-a-witness") \
	/* The login to a witness. */ \
	X(FAILURE_TLS_DIFFERS, "tls-differs") /* only one side uses TLS */ \
	X(FAILURE_NO_KEY, "no-key") /* this node has neither a key file nor certificates */ \
	X(FAILURE_BAD_KEY, "bad-key") /* unreadable, invalid, or rejected by the witness */ \
	X(FAILURE_BAD_CERTIFICATE, "bad-certificate") /* of either side */ \
	X(FAILURE_REFUSED, "refused") /* the witness has its reason in its log */ \
	X(FAILURE_BANNED, "banned") /* refused until qarbd restarts */ \
	/* The storage. */ \
	X(FAILURE_WITNESS_STORAGE, "witness-storage") \
	X(FAILURE_IO, "io-error") \
	X(FAILURE_NOT_FOUND, "not-found") /* no such device or label */ \
	X(FAILURE_READ_ONLY, "read-only") \
	X(FAILURE_UNSUITABLE, "unsuitable") /* this kind of device cannot be a quorum disk */ \
	X(FAILURE_BUSY, "busy") /* another process holds the disk */ \
	/* The header. */ \
	X(FAILURE_NOT_INITIALISED, "not-initialised") \
	X(FAILURE_BAD_HEADER, "bad-header") /* corrupt, or of an unknown format */ \
	X(FAILURE_REPLACED, "replaced") /* not the disk that this run of qarbd has used */ \
	X(FAILURE_NOT_ACCEPTED, "not-accepted") /* not the disk that this node has recorded */ \
	X(FAILURE_OTHER_CLUSTER, "other-cluster") \
	X(FAILURE_SAME_LABEL, "same-label") /* two disks have the label */ \
	X(FAILURE_SAME_DISK, "same-disk") /* two arbiters lead to one disk */ \
	/* The slots. The core finds these. */ \
	X(FAILURE_OTHER_SET, "other-set") /* new, emptied, or used with other arbiters */ \
	X(FAILURE_NOT_SHARED, "not-shared") \
	X(FAILURE_OLDER_STATE, "older-state") /* rolled back, or it has lost a write */ \
	X(FAILURE_SLOT_CORRUPT, "slot-corrupt") \
	X(FAILURE_SLOT_IN_USE, "slot-in-use") /* another daemon writes this node's slot */ \
	X(FAILURE_SLOT_TAKEN, "slot-taken") /* this node's slot was given to another node */ \
	X(FAILURE_NO_SLOT, "no-slot") /* the other nodes have not assigned one yet */ \
	/* qarbctl finds this in the durations of the last requests. */ \
	X(FAILURE_SLOW, "slow") \
	/* The header: the arbiters were changed while this node was off. */ \
	X(FAILURE_RETIRED, "retired") \
	/* The login to a corosync-qnetd. */ \
	X(FAILURE_OLD_SERVER, "old-server") \
	X(FAILURE_SETTINGS_DIFFER, "settings-differ") /* from those of a node that is logged in */ \
	X(FAILURE_SAME_NODE, "same-node") /* this node's id is logged in already */ \
	/* A bucket. The codes for the path to a witness apply too, and so do those of the header. */ \
	X(FAILURE_NO_LIBCURL, "no-libcurl") \
	X(FAILURE_NO_CREDENTIALS, "no-credentials") /* the file is missing or cannot be used */ \
	X(FAILURE_WRONG_CREDENTIALS, "wrong-credentials") /* an unknown key, or a bad signature */ \
	X(FAILURE_EXPIRED_CREDENTIALS, "expired-credentials") /* a session token or a SAS */ \
	X(FAILURE_ACCESS_DENIED, "access-denied") /* valid credentials that lack a right */ \
	X(FAILURE_WRONG_CLOCK, "wrong-clock") /* of this node, in the store's opinion */ \
	X(FAILURE_STORE_CERTIFICATE, "store-certificate") /* not trusted, or TLS has failed */ \
	X(FAILURE_NO_BUCKET, "no-bucket") \
	X(FAILURE_WRONG_REGION, "wrong-region") /* also any redirect */ \
	X(FAILURE_THROTTLED, "throttled") /* 429 */ \
	X(FAILURE_STORE_UNAVAILABLE, "store-unavailable") /* 503, or another error of the server */ \
	X(FAILURE_NOT_A_STORE, "not-a-store") /* an answer that no object store gives */ \
	X(FAILURE_CONDITIONS_IGNORED, "conditions-ignored") /* or refused as not implemented */ \
	X(FAILURE_OBJECT_LOST, "object-lost") /* the object of a slot is missing or malformed */ \
	X(FAILURE_HEADER_LOST, "header-lost") /* the slots work, but no daemon can open the bucket */ \
	/* A single witness. */ \
	X(FAILURE_NO_RECORD, "no-record") /* this node cannot read or write which disk is the newest */
/* clang-format on */
#define FAILURE_ID(id, word) id,
enum arbiter_failure { ARBITER_FAILURES(FAILURE_ID) FAILURE_COUNT };

extern const char *const arbiter_failure_words[FAILURE_COUNT];

/* in: rc, the result of opening a device or of reading its header. */
enum arbiter_failure failure_of_rc(enum rc rc);

/* Whether the key of the witness would let this node in. */
static inline bool failure_concerns_key(enum arbiter_failure failure)
{
	return failure == FAILURE_NO_KEY || failure == FAILURE_BAD_KEY;
}

/* Whether the path works, as far as is known, and only the login of this node fails. */
static inline bool failure_concerns_login(enum arbiter_failure failure)
{
	if (failure >= FAILURE_NO_CREDENTIALS && failure <= FAILURE_STORE_CERTIFICATE)
		return true;
	return failure >= FAILURE_TLS_DIFFERS && failure <= FAILURE_REFUSED;
}

#endif
