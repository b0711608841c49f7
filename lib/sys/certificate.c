/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "sys/certificate.h"

#include <fcntl.h>
#include <gnutls/x509.h>
#include <pthread.h>
#include <time.h>

#include "base/util.h"
#include "sys/smallfile.h"

enum {
	CERTIFICATE_READ_SIZE = 32768,
	CERTIFICATE_EXTENSION = 0xff51, /* from the range for private use; it is never sent */
};

bool certificate_read_expiry(const char *path, struct certificate_expiry *expiry)
{
	unsigned char pem[CERTIFICATE_READ_SIZE];
	ssize_t n = smallfile_read(AT_FDCWD, path, 0, pem, sizeof(pem));
	gnutls_datum_t data = { pem, (unsigned int)n };
	gnutls_x509_crt_t certificate;
	time_t until = -1;
	struct tm tm;

	if (n <= 0 || gnutls_x509_crt_init(&certificate) < 0)
		return false;
	if (gnutls_x509_crt_import(certificate, &data, GNUTLS_X509_FMT_PEM) == 0)
		until = gnutls_x509_crt_get_expiration_time(certificate);
	gnutls_x509_crt_deinit(certificate);
	if (until == -1 || gmtime_r(&until, &tm) == nullptr)
		return false;
	expiry->time_s = until;
	return strftime(expiry->date, sizeof(expiry->date), "%Y-%m-%d", &tm) != 0;
}

static thread_local struct certificate_check *thread_check;

static int verify_server(gnutls_session_t session)
{
	static const struct {
		unsigned int status;
		const char *fault;
	} faults[] = {
		{ GNUTLS_CERT_SIGNER_NOT_FOUND | GNUTLS_CERT_SIGNATURE_FAILURE,
		  "was not signed by the CA in ca-cert.pem" },
		{ GNUTLS_CERT_REVOKED, "has been revoked" },
		{ GNUTLS_CERT_EXPIRED, "has expired, or that of its CA has" },
		{ GNUTLS_CERT_NOT_ACTIVATED, "is not valid yet: check the clocks" },
		{ GNUTLS_CERT_INSECURE_ALGORITHM, "was signed with an insecure algorithm" },
		{ GNUTLS_CERT_UNEXPECTED_OWNER, "does not name the configured host" },
	};
	struct certificate_check *check = thread_check;
	unsigned int status = 0;

	for (size_t i = 0; i < CERTIFICATE_NAMES_MAX && check->name[i][0] != 0; i++) {
		check->passed = gnutls_certificate_verify_peers3(session, check->name[i],
								 &status) == 0 &&
				status == 0;
		if (check->passed)
			return 0;
	}
	for (size_t i = 0; i < ARRAY_SIZE(faults) && check->fault == nullptr; i++)
		check->fault = (status & faults[i].status) != 0 ? faults[i].fault : nullptr;
	if (check->fault == nullptr)
		check->fault = "is invalid";
	return GNUTLS_E_CERTIFICATE_VERIFICATION_ERROR;
}

/* libnbd checks only a name that it has looked up itself, which blocks. It also sends that name to
 * the server, which rejects an IPv6 address. It does not expose its TLS session, but GnuTLS shows
 * each session to every registered extension. This one adds nothing to the handshake. */
static int meet_session(gnutls_session_t session, gnutls_buffer_t)
{
	if (thread_check != nullptr)
		gnutls_session_set_verify_function(session, verify_server);
	return 0;
}

static void register_extension(void)
{
	(void)gnutls_ext_register("qarb", CERTIFICATE_EXTENSION, GNUTLS_EXT_APPLICATION, nullptr,
				  meet_session, nullptr, nullptr, nullptr);
}

void certificate_check_servers(struct certificate_check *check)
{
	static pthread_once_t once = PTHREAD_ONCE_INIT;

	(void)pthread_once(&once, register_extension);
	thread_check = check;
}
