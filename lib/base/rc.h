/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The result type of the project.
 *
 * RC_OK is 0, and no member is negative. Results are compared only with == and !=. Return codes of
 * other libraries (errno, cs_error_t, pcmk_rc_*) are converted right where the library is called.
 */
#ifndef QARB_BASE_RC_H
#define QARB_BASE_RC_H

#define RC_MUST_CHECK __attribute__((warn_unused_result))

enum rc {
	RC_OK = 0,
	RC_BADMAGIC,	/* not one of our blocks */
	RC_BADVERSION,	/* our block, but in an unsupported format */
	RC_BADSUM,	/* checksum mismatch: torn or corrupt */
	RC_BADUUID,	/* a block of another disk */
	RC_MISDIRECTED, /* a block of another slot, copy or node */
	RC_BADVALUE,	/* a field is out of range, or reserved bytes are not zero */
	RC_TOOSMALL,	/* buffer or device too small */
	RC_PARTIAL,	/* one of two copies is valid: use it, but read again if possible */
	RC_IO,		/* the device reported an error */
	RC_TIMEOUT,	/* no answer in time: the outcome is unknown */
	RC_GONE,	/* the other side closed, or the device vanished */
	RC_BUSY,	/* in use by another process */
	RC_REFUSED,	/* the request is valid, but not permitted */
	RC_NOTFOUND,	/* no such thing */
	RC_SYNTAX,	/* text that cannot be parsed */
	RC_AGAIN,	/* not now; try again */
	RC_UNSAFE,	/* the request is permitted, but a safety rule forbids it now */
	RC_COUNT
};

/* returns: a short lower-case text, never NULL. */
const char *rc_text(enum rc rc);

#endif
