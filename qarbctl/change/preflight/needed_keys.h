/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Finds the keys that the nodes need for the witnesses and buckets of a new file. */
#ifndef QARBCTL_CHANGE_PREFLIGHT_NEEDED_KEYS_H
#define QARBCTL_CHANGE_PREFLIGHT_NEEDED_KEYS_H

#include "config/config.h"

/* Take this node's key for an arbiter, or fetch it from the witness, or end the program.
 * in: ssh_user, as for ssh_login_to().
 * returns: a line of a key file, or the credentials for a bucket; nullptr if the arbiter needs no
 * key, or none is known. */
const char *needed_keys_find(const struct config *c, uint32_t arbiter, const char *ssh_user);
/* Like needed_keys_find(), but it takes only the key that this node has. */
const char *needed_keys_own(const struct config *c, uint32_t arbiter);
/* returns: the private CA that this node has for a bucket, or nullptr. */
const char *needed_keys_own_ca(const struct config *c, uint32_t arbiter);

#endif
