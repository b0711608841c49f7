/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The dates of certificates: two that certtool made, and texts that are no certificates. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <string.h>
#include <sys/mman.h>
#include <time.h>
#include <unistd.h>

#include <cmocka.h>

#include "sys/certificate.h"

/* 2020-01-01 to 2021-01-01 */
static const char expired[] = "-----BEGIN CERTIFICATE-----\n"
			      "MIIBrjCCAVWgAwIBAgIUSIf0ijfyPFvvTdLzgcG1XmqcvUQwCgYIKoZIzj0EAwIw\n"
			      "DzENMAsGA1UEAxMEdGVzdDAeFw0yMDAxMDEwMDAwMDBaFw0yMTAxMDEwMDAwMDBa\n"
			      "MAwxCjAIBgNVBAMTAW4wWTATBgcqhkjOPQIBBggqhkjOPQMBBwNCAARsM4JHW3pJ\n"
			      "hXS8GopbzGrO1v9Zf3BaB+bXkg5yfBkzW2LnSZLUgjUuoYVcomDfHrHl/56qQBC5\n"
			      "yXVLTBi794ndo4GRMIGOMAwGA1UdEwEB/wQCMAAwHQYDVR0lBBYwFAYIKwYBBQUH\n"
			      "AwIGCCsGAQUFBwMBMA8GA1UdEQQIMAaHBH8AAAEwDgYDVR0PAQH/BAQDAgeAMB0G\n"
			      "A1UdDgQWBBQouhHQLe0XcgVcjW4HcmF6Pq1NMzAfBgNVHSMEGDAWgBSii+oHrqpO\n"
			      "1Lk4jZkk10zCd7q7YDAKBggqhkjOPQQDAgNHADBEAiA4zjVUJyuOqOD6nssuLR5o\n"
			      "cfvQrs+mNRgU4h3mVie+xQIgBXK+kGPKU0BsPmZYUoflznuBMEfhHy0s+eZ3hi4C\n"
			      "y5g=\n"
			      "-----END CERTIFICATE-----\n";

/* 2049-12-31 23:59:59 to 2061-03-01 00:00:01: the first date has two digits for its year */
static const char later[] = "-----BEGIN CERTIFICATE-----\n"
			    "MIIBTjCB9KADAgECAhRutDFBb8h89g53jv2UDfqlL8Dt8DAKBggqhkjOPQQDAjAM\n"
			    "MQowCAYDVQQDEwF4MCAXDTQ5MTIzMTIzNTk1OVoYDzIwNjEwMzAxMDAwMDAxWjAM\n"
			    "MQowCAYDVQQDEwF4MFkwEwYHKoZIzj0CAQYIKoZIzj0DAQcDQgAEOwDNkEFUX51u\n"
			    "HM/9IcOKiSXs31fI8uCCsmC93Fk6F7K6WncHTzzFlRPk+gYDR2zohzBqbGHNXJJ0\n"
			    "95OOsZBnTqMyMDAwDwYDVR0TAQH/BAUwAwEB/zAdBgNVHQ4EFgQUoovqB66qTtS5\n"
			    "OI2ZJNdMwne6u2AwCgYIKoZIzj0EAwIDSQAwRgIhAK5lbCU7M2GaSXEgk/dO+ewM\n"
			    "R2V9N2jXII4VI2HfWP6mAiEAiy56k1C4jEl0sCevJs6AuFwISj3PS+y5T9EOYAD8\n"
			    "tyI=\n"
			    "-----END CERTIFICATE-----\n";

static bool read_text(const char *text, size_t length, struct certificate_expiry *expiry)
{
	int fd = memfd_create("pem", MFD_CLOEXEC);
	char path[32];
	bool found;

	assert_int_equal(write(fd, text, length), length);
	(void)snprintf(path, sizeof(path), "/proc/self/fd/%d", fd);
	found = certificate_read_expiry(path, expiry);
	(void)close(fd);
	return found;
}

static void expect_expiry(const char *text, int64_t time_s, const char *date)
{
	struct certificate_expiry expiry;

	assert_true(read_text(text, strlen(text), &expiry));
	assert_true(expiry.time_s == time_s);
	assert_string_equal(expiry.date, date);
}

static void what_is_no_certificate_has_no_date(void **)
{
	struct certificate_expiry expiry;

	assert_false(certificate_read_expiry("/nonexistent/cert.pem", &expiry));
	assert_false(certificate_read_expiry("/", &expiry));
	for (size_t length = 0; length < 140; length++)
		assert_false(read_text(expired, length, &expiry));
}

static void both_kinds_of_dates_are_read(void **)
{
	expect_expiry(expired, 1609459200, "2021-01-01");
	/* With a 32-bit time_t, GnuTLS reports the end of 2037 for any later date. */
	if (sizeof(time_t) > 4)
		expect_expiry(later, 2876860801, "2061-03-01");
}

static void the_first_certificate_of_a_chain_counts_also_after_text_and_with_crlf(void **)
{
	char text[4096];
	char crlf[2 * sizeof(text)] = "";
	char *to = crlf;

	(void)snprintf(text, sizeof(text), "\xef\xbb\xbfSubject: CN=n\n\n%s%s", expired, later);
	expect_expiry(text, 1609459200, "2021-01-01");
	for (const char *p = text; *p != 0; *to++ = *p++)
		if (*p == '\n')
			*to++ = '\r';
	expect_expiry(crlf, 1609459200, "2021-01-01");
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(what_is_no_certificate_has_no_date),
		cmocka_unit_test(both_kinds_of_dates_are_read),
		cmocka_unit_test(
			the_first_certificate_of_a_chain_counts_also_after_text_and_with_crlf),
	};

	return cmocka_run_group_tests(tests, nullptr, nullptr);
}
