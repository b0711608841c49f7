/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "wire/certdate.h"

#include <string.h>

enum {
	DER_SEQUENCE = 0x30,
	DER_INTEGER = 0x02,
	DER_UTC_TIME = 0x17,
	DER_TIME = 0x18,
	DER_VERSION = 0xa0,
	CERT_SIZE = 8192, /* the dates are near the beginning */
};

/* ---- PEM ---- */

static int digit64(char c)
{
	if (c >= 'A' && c <= 'Z')
		return c - 'A';
	if (c >= 'a' && c <= 'z')
		return c - 'a' + 26;
	if (c >= '0' && c <= '9')
		return c - '0' + 52;
	return c == '+' ? 62 : c == '/' ? 63 : -1;
}

/* returns: where `word` begins, or length. */
static size_t find(const char *text, size_t length, const char *word)
{
	size_t size = strlen(word);

	for (size_t i = 0; i + size <= length; i++) {
		if (memcmp(text + i, word, size) == 0)
			return i;
	}
	return length;
}

/* out: der, the first CERT_SIZE bytes of the certificate.  returns: how many there are. */
static size_t take_pem(const char *pem, size_t length, uint8_t der[CERT_SIZE])
{
	static const char begin[] = "-----BEGIN CERTIFICATE-----";
	size_t at = find(pem, length, begin) + sizeof(begin) - 1;
	uint32_t bits = 0;
	uint32_t count = 0;
	size_t size = 0;

	for (; at < length && pem[at] != '-' && size < CERT_SIZE; at++) {
		int digit = digit64(pem[at]);

		if (digit < 0)
			continue;
		bits = bits << 6 | (uint32_t)digit;
		count += 6;
		if (count < 8)
			continue;
		count -= 8;
		der[size++] = (uint8_t)(bits >> count);
	}
	return size;
}

/* ---- DER ---- */

struct der {
	const uint8_t *data;
	size_t size;
	size_t at;
	bool failed;
};

/* Enter the next element.  in: tag that it must have, 0: any.  returns: its length; its content
 * begins at d->at.  An element may be longer than what was kept of it. */
static size_t der_enter(struct der *d, uint8_t tag)
{
	size_t length;
	uint32_t more;

	if (d->failed || d->size - d->at < 2 || (tag != 0 && d->data[d->at] != tag)) {
		d->failed = true;
		return 0;
	}
	length = d->data[d->at + 1];
	d->at += 2;
	if (length < 0x80)
		return length;
	more = (uint32_t)length & 0x7f;
	if (more == 0 || more > 3 || d->size - d->at < more) {
		d->failed = true;
		return 0;
	}
	for (length = 0; more > 0; more--)
		length = length << 8 | d->data[d->at++];
	return length;
}

static void der_skip(struct der *d, uint8_t tag)
{
	size_t length = der_enter(d, tag);

	if (length > d->size - d->at)
		d->failed = true;
	else
		d->at += length;
}

/* Days from 1970 to a day of the Gregorian calendar, whose years begin in March here. */
static int64_t days_of(int64_t year, int64_t month, int64_t day)
{
	year -= month <= 2;
	month += month <= 2 ? 9 : -3;
	return year * 365 + year / 4 - year / 100 + year / 400 + (month * 153 + 2) / 5 + day -
	       719469;
}

/* in: two digits.  returns: -1 if they are none. */
static int64_t pair(const uint8_t *p)
{
	if (p[0] < '0' || p[0] > '9' || p[1] < '0' || p[1] > '9')
		return -1;
	return (p[0] - '0') * 10 + p[1] - '0';
}

/* [YY]YYMMDDHHMMSSZ */
static int64_t der_time(struct der *d)
{
	bool longer = !d->failed && d->at < d->size && d->data[d->at] == DER_TIME;
	size_t length = der_enter(d, longer ? DER_TIME : DER_UTC_TIME);
	const uint8_t *p = d->data + d->at;
	int64_t part[7];

	if (d->failed || length != (longer ? 15U : 13U) || length > d->size - d->at ||
	    p[length - 1] != 'Z') {
		d->failed = true;
		return 0;
	}
	for (size_t i = longer ? 0 : 1; i < 7; i++) {
		part[i] = pair(p + 2 * (i - !longer));
		d->failed = d->failed || part[i] < 0;
	}
	if (!longer)
		part[0] = part[1] < 50 ? 20 : 19;
	d->at += length;
	return days_of(part[0] * 100 + part[1], part[2], part[3]) * 86400 + part[4] * 3600 +
	       part[5] * 60 + part[6];
}

bool certdate_read(const char *pem, size_t length, int64_t *from_s, int64_t *until_s)
{
	uint8_t der[CERT_SIZE];
	struct der d = { .data = der };
	int64_t from;
	int64_t until;

	d.size = take_pem(pem, length, der);
	(void)der_enter(&d, DER_SEQUENCE); /* Certificate */
	(void)der_enter(&d, DER_SEQUENCE); /* TBSCertificate */
	if (!d.failed && d.at < d.size && d.data[d.at] == DER_VERSION)
		der_skip(&d, DER_VERSION);
	der_skip(&d, DER_INTEGER);  /* serial number */
	der_skip(&d, DER_SEQUENCE); /* signature's algorithm */
	der_skip(&d, DER_SEQUENCE); /* issuer */
	(void)der_enter(&d, DER_SEQUENCE);
	from = der_time(&d);
	until = der_time(&d);
	if (d.failed)
		return false;
	*from_s = from;
	*until_s = until;
	return true;
}
