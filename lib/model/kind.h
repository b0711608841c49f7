/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The table of the kinds of arbiter. Other code asks a kind for an ability, and does not compare it
 * with a name. architecture.md#kinds-of-arbiter lists what a new kind needs.
 */
#ifndef QARB_MODEL_KIND_H
#define QARB_MODEL_KIND_H

#include "base/util.h"
#include "model/config_key.h"

/*
 *   WITH_SLOTS(type, name, worker, address, access, members of struct arbiter_kind...)
 *   WITHOUT_SLOTS(type, name, worker, members...)
 *
 *   worker    the main function of its process in qarbd, in qarbd/worker/NAME.c
 *   address   its struct address_ops, in lib/arbiter/NAME/address.c
 *   access    its struct access_ops for tools, in lib/arbiter/NAME/access.c
 *
 * Each of these three columns becomes an array in the module that calls it, so that a program links
 * only what it uses. No format stores a type, so the order of the rows is free.
 */
/* clang-format off */
#define ARBITER_KINDS(WITH_SLOTS, WITHOUT_SLOTS) \
	WITH_SLOTS(ARBITER_DISK, "disk", disk_worker_run, disk_address_ops, disk_access_ops, \
		.key = KEY_disk, .section_keys = KEY_OF_DISK) \
	WITH_SLOTS(ARBITER_WITNESS, "witness", witness_worker_run, witness_address_ops, \
		witness_access_ops, .schemes = { WITNESS_SCHEME }, \
		.key = KEY_witness, .key_omits_scheme = true, .section_keys = KEY_OF_WITNESS, \
		.is_remote = true, .refuses_twins = true, \
		.pairs_requests = true, .logs_waits = true) \
	WITH_SLOTS(ARBITER_BUCKET, "bucket", bucket_worker_run, bucket_address_ops, \
		bucket_access_ops, .schemes = { "s3:", "azure:" }, \
		.key = KEY_bucket, .section_keys = KEY_OF_URL, \
		.is_remote = true, .is_metered = true, .has_credentials = true) \
	WITHOUT_SLOTS(ARBITER_QNETD, "qnetd", qnetd_worker_run, .schemes = { QNETD_SCHEME }, \
		.is_remote = true)
/* clang-format on */

#define WITNESS_SCHEME "witness:"
#define QNETD_SCHEME "qnetd://"
#define SKIP_KIND(...)

enum arbiter_type { ARBITER_KINDS(ROW_ID, ROW_ID) ARBITER_TYPE_COUNT };

struct arbiter_kind {
	enum arbiter_type type; /* the index for other tables */
	const char *name;
	const char *schemes[2]; /* how its addresses begin */

	/* How a kind with slots is configured. */
	enum config_key_id key; /* defines one arbiter in one line; it has the kind's name */
	bool key_omits_scheme;
	enum config_key_flag section_keys; /* marks its keys in a section `arbiter` */

	/* It stores a header and a slot for each node, and lib/core decides. */
	bool has_slots;
	/* It is reached over the network, so a node that loses it still has its storage. It must
	 * reject a write that arrives after a newer one. All others are block devices or files. */
	bool is_remote;
	/* It refuses a second daemon of a node while the first one runs. */
	bool refuses_twins;
	/* A write and a read share one round trip, and carry only what has changed. */
	bool pairs_requests;
	/* Its worker logs why a request waits, before the request has failed. */
	bool logs_waits;
	/* Each request costs money, so the cluster rests by default. */
	bool is_metered;
	/* Its secrets are in files that the configuration does not name. People paste them into the
	 * address by mistake. */
	bool has_credentials;
};

extern const struct arbiter_kind arbiter_kinds[ARBITER_TYPE_COUNT];

#define FOR_EACH_KIND(k)                                                                           \
	for (const struct arbiter_kind *(k) = arbiter_kinds;                                       \
	     (k) < arbiter_kinds + ARBITER_TYPE_COUNT; (k)++)

/* in: device, of a configuration or a status. Without a known scheme it is a disk. */
const struct arbiter_kind *kind_of(const char *device);
/* The same for an address, a path or a label that was typed, valid or not.
 * returns: a kind with slots, because no other has an address that can be typed. */
const struct arbiter_kind *kind_of_word(const char *word);
/* returns: the word as a value of its kind's key. */
const char *kind_key_value(const char *word);
/* returns: the kind with this name, or nullptr. */
const struct arbiter_kind *kind_named(const char *name);

/* Store the abilities of one arbiter that the core needs. */
void kind_add_to_policy(const struct arbiter_kind *kind, uint32_t arbiter, struct policy *p);
bool kind_any_is_metered(const struct config *c);

#endif
