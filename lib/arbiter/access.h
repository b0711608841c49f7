/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Lets a tool read and write an arbiter with slots, whatever its kind. Every call may block. Only
 * one remote arbiter of each kind can be open at a time. Buffers, offsets and sizes must be aligned
 * to HEADWIRE_BLOCK_SIZE.
 */
#ifndef QARB_ARBITER_ACCESS_H
#define QARB_ARBITER_ACCESS_H

#include "arbiter/transfer.h"
#include "arbiter/trial.h"
#include "model/kind.h"
#include "wire/headwire.h"

enum { ACCESS_PATH_SIZE = 256, ACCESS_WHY_SIZE = 400 };

enum access_mode {
	ACCESS_READ,
	ACCESS_REPAIR,
	ACCESS_CREATE,	/* in order to write a new quorum disk */
	ACCESS_REPLACE, /* the same, even if the arbiter protects the one that it has */
};

struct access {
	const struct access_ops *ops; /* nullptr: closed */
	int fd;			      /* of an arbiter that is not remote; otherwise -1 */
};

/* The files that a node may need for an arbiter. */
enum access_file { ACCESS_KEY, ACCESS_CA };

/* Where ssh can fetch a key file (sys/keyfile.h). */
struct access_key_source {
	char host[NET_HOST_SIZE];
	char path[ACCESS_PATH_SIZE];
	char command[ACCESS_PATH_SIZE]; /* creates it there */
};

/* returns: the text of a file, or nullptr. */
typedef char *access_loader(const char *path);

/* A function that fails gives its reason with access_fail(), or in errno. */
struct access_ops {
	enum rc (*open)(struct access *io, const char *device, enum access_mode mode);
	void (*close)(struct access *io);
	enum rc (*transfer)(const struct access *io, struct transfer t, bool writing);
	/* Only qarb writes to it, so it holds nothing but headers and slots. */
	bool is_dedicated;
	/* The nodes may renew its disk, so its disks are ordered (rules/renewal.h). */
	bool has_generations;

	/* Only if some stores of this kind are unfit: test one, and measure its rounds.
	 * returns: RC_OK | RC_UNSAFE: it is unfit | RC_IO. */
	enum rc (*trial)(const char *device, struct trial *t);

	/* Only for a kind with keys or credentials, which qarbctl copies to all nodes. */
	const char *key_dir;
	const char *credentials_glob; /* with has_credentials: all files with secrets */
	/* returns: the text that this node uses, or nullptr. It lasts until the program ends. */
	const char *(*key_text)(const struct arbiter_config *a, enum access_file file,
				access_loader *load);
	/* out: path, in dir, for a new file.  returns: whether the kind has such a file. */
	bool (*key_path)(const char *device, enum access_file file, const char *dir,
			 char path[ACCESS_PATH_SIZE]);
	/* May be nullptr.  returns: whether the arbiter has a key to fetch. */
	bool (*key_source)(const char *device, struct access_key_source *source);
};

#define ACCESS_DECLARE(type, name, worker, address, ops, ...) extern const struct access_ops ops;
ARBITER_KINDS(ACCESS_DECLARE, SKIP_KIND)

const struct access_ops *access_ops_of(const char *device);

/* in: device, a path or a full address.  out: io, closed unless RC_OK.
 * returns: RC_OK | RC_UNSAFE: the store has failed its trial | RC_SYNTAX | as blkdev_open(). */
enum rc access_open(struct access *io, const char *device, enum access_mode mode);
/* io may be closed already. */
void access_close(struct access *io);
/* returns: RC_OK | RC_TOOSMALL: beyond the end of a device | RC_BADVALUE: EINVAL | RC_IO. */
enum rc access_read(const struct access *io, void *buffer, size_t size, uint64_t offset);
enum rc access_write(const struct access *io, void *buffer, size_t size, uint64_t offset);
/* returns: as headwire_choose() and access_read(). */
enum rc access_read_header(const struct access *io, struct disk_header *h);

/* returns: why the last call has failed; empty if it has not, or if its result and errno show why.
 */
const char *access_why(void);
/* returns: the code of that reason, or FAILURE_NONE. */
enum arbiter_failure access_failure(void);

/* Use the keys and the host names of this configuration. It is not copied. */
void access_use_config(const struct config *c);
/* Look for keys and credentials in this directory; nullptr: in that of each kind. It is not
 * copied. */
void access_use_keys(const char *dir);

/* For the kinds. */
const struct config *access_config(void); /* may be nullptr */
const char *access_key_dir(const struct access_ops *ops);
/* Set the reason.  returns: rc. */
enum rc access_fail(enum rc rc, enum arbiter_failure failure, const char *why);

#endif
