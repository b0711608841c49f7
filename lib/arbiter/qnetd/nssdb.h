/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The certificates of corosync-qdevice, for GnuTLS. They are in a database of NSS, which pcs, crmsh
 * and pvecm have made. GnuTLS reads it as it is, through the PKCS#11 module of NSS. Nothing is
 * written or copied.
 */
#ifndef QARB_ARBITER_QNETD_NSSDB_H
#define QARB_ARBITER_QNETD_NSSDB_H

#include <gnutls/gnutls.h>

#include "arbiter/qnetd/qdevice_options.h"

/* One process can have one database open.
 * in: own, whether this node's certificate is needed.
 * out: why, if it fails.
 * returns: the authorities of the database, and this node's certificate and key; or nullptr. */
gnutls_certificate_credentials_t nssdb_open(const struct qdevice_options *o, bool own, char *why,
					    size_t size);
/* No session may use the credentials any more. */
void nssdb_close(gnutls_certificate_credentials_t credentials);

#endif
