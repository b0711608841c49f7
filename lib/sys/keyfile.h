/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Files of pre-shared keys, with one NAME:HEX on each line. Editors and mail programs change such
 * files, so any line ending, a byte order mark, UTF-16, blanks, empty lines and comments (#) are
 * accepted. No message quotes the file, because any part of it may be a secret.
 */
#ifndef QARB_SYS_KEYFILE_H
#define QARB_SYS_KEYFILE_H

#include <stddef.h>
#include <stdint.h>

enum {
	KEYFILE_SIZE_MAX = 1024 * 1024,
	KEYFILE_NAME_SIZE = 128 + 1, /* the limit of GnuTLS */
	KEYFILE_SECRET_MAX = 512,    /* the limit of psktool(1) */
	KEYFILE_LINE_SIZE = KEYFILE_NAME_SIZE + 2 * KEYFILE_SECRET_MAX + 2,
	KEYFILE_WHY_SIZE = 400,
};

/* The unused bytes are zero, so keys can be compared with memcmp(). */
struct keyfile_key {
	uint32_t size; /* of the secret */
	uint8_t secret[KEYFILE_SECRET_MAX];
	char name[KEYFILE_NAME_SIZE + 3]; /* no control characters; sized to avoid padding */
};

/* Call see() for the key of each valid line, in order, even after an invalid line. The key is wiped
 * when see() returns. This never waits for a pipe or a device.
 * out: why, empty until the first error, then one line with the file, the line and the cause.
 * returns: whether there is a key and no error. If not, errno is ENODATA for a file
 * without a key, EINVAL for an error in the contents, and otherwise says why the file cannot be
 * read. */
bool keyfile_read(const char *path, void (*see)(const struct keyfile_key *key, void *context),
		  void *context, char why[KEYFILE_WHY_SIZE]);

/* out: line, NAME:HEX and a newline, as GnuTLS and libnbd read it. */
void keyfile_format(const struct keyfile_key *key, char line[KEYFILE_LINE_SIZE]);

/* Reduce UTF-16 to the low byte of each character, which is all that ASCII needs.
 * returns: whether the result is a text, without a NUL before its end. */
bool keyfile_narrow(char *text, size_t size);
/* Turn into blanks what looks like a blank or like nothing: a tab, a byte order mark, a no-break
 * space, a zero-width space, and the end-of-file mark of DOS. */
void keyfile_blank_invisible(char *line);

#endif
