/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Authorities and certificates, saved among the files of fixture_connect.h. */
#ifndef QARB_TESTS_FIXTURE_CERTIFICATE_H
#define QARB_TESTS_FIXTURE_CERTIFICATE_H

#include "fixture_connect.h"

#include <gnutls/x509.h>

struct issued {
	gnutls_x509_crt_t certificate;
	gnutls_x509_privkey_t key;
};

/* in: issuer, nullptr for a CA; names, a DNS name, or nullptr for the addresses ::1 and fe80::1 and
 * 127.0.0.1; days, until it expires. */
static inline struct issued issue(const struct issued *issuer, const char *name, int days)
{
	static const uint8_t six[][16] = { { [15] = 1 }, { 0xfe, 0x80, [15] = 1 } };
	const char *subject = issuer == nullptr ? name : "leaf";
	time_t now = time(nullptr);
	struct issued i;
	int rc = gnutls_x509_crt_init(&i.certificate) | gnutls_x509_privkey_init(&i.key);
	gnutls_x509_crt_t c = i.certificate;

	rc |= gnutls_x509_privkey_generate(i.key, GNUTLS_PK_ECDSA, 256, 0);
	rc |= gnutls_x509_crt_set_version(c, 3) | gnutls_x509_crt_set_serial(c, "\1", 1);
	rc |= gnutls_x509_crt_set_key(c, i.key);
	rc |= gnutls_x509_crt_set_dn_by_oid(c, GNUTLS_OID_X520_COMMON_NAME, 0, subject,
					    (unsigned int)strlen(subject));
	rc |= gnutls_x509_crt_set_activation_time(c, now - 1000000);
	rc |= gnutls_x509_crt_set_expiration_time(c, now + (time_t)days * 86400);
	rc |= gnutls_x509_crt_set_basic_constraints(c, issuer == nullptr, -1);
	if (name != nullptr)
		rc |= gnutls_x509_crt_set_subject_alt_name(c, GNUTLS_SAN_DNSNAME, name,
							   (unsigned int)strlen(name), 0);
	for (int k = 0; k < 3 && name == nullptr; k++)
		rc |= gnutls_x509_crt_set_subject_alt_name(
			c, GNUTLS_SAN_IPADDRESS, k < 2 ? six[k] : (const uint8_t *)"\x7f\0\0\1",
			k < 2 ? 16 : 4, GNUTLS_FSAN_APPEND);
	rc |= gnutls_x509_crt_sign2(c, (issuer != nullptr ? issuer : &i)->certificate,
				    (issuer != nullptr ? issuer : &i)->key, GNUTLS_DIG_SHA256, 0);
	assert_int_equal(rc, 0);
	return i;
}

static inline void discard(struct issued i)
{
	gnutls_x509_crt_deinit(i.certificate);
	gnutls_x509_privkey_deinit(i.key);
}

/* Save PREFIX-cert.pem and PREFIX-key.pem. */
static inline void save_pair(const char *prefix, struct issued i)
{
	char name[64], pem[4096];
	size_t size = sizeof(pem);

	assert_int_equal(gnutls_x509_crt_export(i.certificate, GNUTLS_X509_FMT_PEM, pem, &size), 0);
	(void)snprintf(name, sizeof(name), "%s-cert.pem", prefix);
	save(name, pem);
	size = sizeof(pem);
	assert_int_equal(gnutls_x509_privkey_export(i.key, GNUTLS_X509_FMT_PEM, pem, &size), 0);
	(void)snprintf(name, sizeof(name), "%s-key.pem", prefix);
	save(name, pem);
}

static inline void save_issued(const char *prefix, const struct issued *issuer, const char *name,
			       int days)
{
	struct issued i = issue(issuer, name, days);

	save_pair(prefix, i);
	discard(i);
}

#endif
