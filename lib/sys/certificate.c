/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "sys/certificate.h"

#include <fcntl.h>
#include <gnutls/x509.h>
#include <time.h>

#include "sys/smallfile.h"

enum { CERTIFICATE_READ_SIZE = 32768 };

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
	if (until == -1 || gmtime_r(&until, &tm) == NULL)
		return false;
	expiry->time_s = until;
	return strftime(expiry->date, sizeof(expiry->date), "%Y-%m-%d", &tm) != 0;
}
