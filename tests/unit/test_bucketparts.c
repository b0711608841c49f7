/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The parts of a bucket that need no connection. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>
#include <stdio.h>
#include <string.h>

#include "arbiter/bucket/sigv4.h"
#include "arbiter/bucket/storekey.h"
#include "arbiter/bucket/storereply.h"
#include "wire/bucketaddr.h"
#include "wire/bucketwire.h"

/* The two examples for objects in "Signature Calculations for the Authorization Header" of Amazon's
 * API reference for S3. */
static void the_signer_agrees_with_amazons_examples(void **)
{
	static const char id[] = "AKIAIOSFODNN7EXAMPLE";
	static const char secret[] = "wJalrXUtnFEMI/K7MDENG/bPxRfiCYEXAMPLEKEY";
	char hash[SIGV4_HASH_SIZE], date[SIGV4_DATE_SIZE], text[SIGV4_AUTHORIZATION_SIZE];
	const struct sigv4_header get[] = { { "host", "examplebucket.s3.amazonaws.com" },
					    { "range", "bytes=0-9" },
					    { "x-amz-content-sha256", hash },
					    { "x-amz-date", date } };
	const struct sigv4_header put[] = { { "date", "Fri, 24 May 2013 00:00:00 GMT" },
					    { "host", "examplebucket.s3.amazonaws.com" },
					    { "x-amz-content-sha256", hash },
					    { "x-amz-date", date },
					    { "x-amz-storage-class", "REDUCED_REDUNDANCY" } };
	struct sigv4_request r = { "GET", "/test.txt", get, 4, hash, date, "us-east-1" };

	sigv4_date(1369353600, date);
	assert_true(sigv4_hash(nullptr, 0, hash) && sigv4_sign(&r, id, secret, text));
	assert_string_equal(
		text, "AWS4-HMAC-SHA256 Credential=AKIAIOSFODNN7EXAMPLE/20130524/us-east-1/s3/"
		      "aws4_request,SignedHeaders=host;range;x-amz-content-sha256;x-amz-date,"
		      "Signature=f0e8bdb87c964420e857bd35b5d6ed310bd44f0170aba48dd91039c6036bdb41");
	r = (struct sigv4_request){ "PUT", "/test%24file.text", put, 5, hash, date, "us-east-1" };
	assert_true(sigv4_hash("Welcome to Amazon S3.", 21, hash) &&
		    sigv4_sign(&r, id, secret, text));
	assert_string_equal(strrchr(text, '='),
			    "=98ad721746da40c64f1a55b78f14c238d841ea1380cd77a1b5971af0ece108bd");
}

static void an_address_gives_the_host_and_the_path(void **)
{
	static const char *const cases[][3] = {
		{ "s3://votes/a/b", "votes.s3.us-east-1.amazonaws.com", "/a/b/" },
		{ "s3://v.otes/a?region=eu-west-1", "s3.eu-west-1.amazonaws.com", "/v.otes/a/" },
		{ "s3://votes/a?region=cn-north-1", "votes.s3.cn-north-1.amazonaws.com.cn", "/a/" },
		{ "s3://votes/a?endpoint=https://nas:443", "nas", "/votes/a/" },
		{ "s3://votes/a?endpoint=http://[2001:db8::1]:443", "[2001:db8::1]:443",
		  "/votes/a/" },
		{ "azure://acct/votes/a", "acct.blob.core.windows.net", "/votes/a/" },
		{ "azure://acct/votes/a?endpoint=acct.blob.example", "acct.blob.example",
		  "/votes/a/" },
		{ "azure://acct/votes/a?endpoint=http://h:10000/acct", "h:10000",
		  "/acct/votes/a/" },
	};
	struct bucket_address a;
	struct bucket_place place;

	for (size_t i = 0; i < ARRAY_SIZE(cases); i++) {
		assert_null(bucketaddr_parse(cases[i][0], &a));
		bucketaddr_place(&a, &place);
		assert_string_equal(place.authority, cases[i][1]);
		assert_string_equal(place.path, cases[i][2]);
	}
}

static struct storekey key;

static const char *parse(const char *text, bool sas)
{
	char copy[1024];

	(void)snprintf(copy, sizeof(copy), "%s", text);
	return storekey_parse(copy, strlen(copy), &(struct storekey_use){ "votes", "nas", sas },
			      &key);
}

#define PAIR "aws_access_key_id = ID\naws_secret_access_key = s/e+c=\n"
#define OTHER "aws_access_key_id = X\naws_secret_access_key = Y\naws_session_token = Z\n"

static void credentials_are_read_as_tools_save_them(void **)
{
	static const char *const cases[][2] = {
		{ PAIR, "" },
		{ "\xef\xbb\xbf[default]\r\naws_access_key_id\t=\tID # ours\r\n"
		  "aws_secret_access_key=s/e+c= \r\naws_session_token = T==",
		  "T==" },
		{ "[default]\n" OTHER "[qarb]\n" PAIR "[more]\n" OTHER, "" },
		{ "[a]\n" OTHER "[b]\n" OTHER "[profile nas]\n" PAIR "[qarb]\n" OTHER, "" },
		{ "[123_Admin]\nregion = x\n; aws_access_key_id = OLD\n" PAIR, "" },
		{ "export AWS_ACCESS_KEY_ID=\"ID\"\nexport AWS_SECRET_ACCESS_KEY='s/e+c='\n"
		  "export AWS_SESSION_TOKEN=T\n",
		  "T" },
		{ "$Env:AWS_ACCESS_KEY_ID=\"ID\"\n$Env:AWS_SECRET_ACCESS_KEY=\"s/e+c=\"\n", "" },
		{ "Access key ID,Secret access key\r\nID,s/e+c=\r\n", "" },
		{ "\"User name\";\"Access key ID\";\"Secret access key\"\nme;\"ID\";\"s/e+c=\"\n",
		  "" },
		{ "Access key ID\tSecret access key\nID\ts/e+c=\n", "" },
		{ "{\"accessKey\":\"ID\",\"secretKey\":\"s/e+c=\",\"sessionToken\":null}", "" },
		{ "Access Key: ID\nSecret Key: s/e+c=\n", "" },
		{ "{\"url\":\"http://h\",\"accessKey\":\"ID\",\"secretKey\":\"s\\/e+c=\"}", "" },
		{ "{\n \"Credentials\": {\n  \"AccessKeyId\" : \"ID\",\n  \"SecretAccessKey\": "
		  "\"s/e+c=\",\n  \"Token\": \"T\"\n }\n}\n",
		  "T" },
	};

	for (size_t i = 0; i < ARRAY_SIZE(cases); i++) {
		const char *flaw = parse(cases[i][0], false);

		if (flaw != nullptr)
			fail_msg("%s: %s", cases[i][0], flaw);
		assert_string_equal(key.id, "ID");
		assert_string_equal(key.secret, "s/e+c=");
		assert_string_equal(key.token, cases[i][1]);
	}
}

#define SAS "sp=rcw&se=2027-01-31T12:30:00Z&sig=a%2Bb%3D"

static void a_sas_is_found_wherever_azure_prints_it(void **)
{
	static const char *const cases[] = {
		SAS,
		"?" SAS "\r\n",
		"\"" SAS "\"\n",
		"# sig=old\nhttps://acct.blob.core.windows.net/votes?" SAS "\n",
		"BlobEndpoint=https://acct.blob.core.windows.net/;SharedAccessSignature=" SAS,
		"export AZURE_STORAGE_SAS_TOKEN=" SAS,
		"[default]\nsas = " SAS,
	};

	for (size_t i = 0; i < ARRAY_SIZE(cases); i++) {
		assert_null(parse(cases[i], true));
		assert_string_equal(key.token, SAS);
		assert_int_equal(key.expiry_s, 1801398600);
	}
}

static void a_sas_is_due_in_the_last_third_of_its_life(void **)
{
	static const struct {
		const char *sas, *end;
		int warning_h;
	} cases[] = {
		{ "se=2027-01-31&sig=x", "2027-01-31 00:00 UTC", 14 * 24 },
		{ "st=2026-01-31&se=2027-01-31&sig=x", "2027-01-31 00:00 UTC", 14 * 24 },
		{ "st=2027-01-01&se=2027-01-01T09:00Z&sig=x", "2027-01-01 09:00 UTC", 3 },
		{ "se=2027-01-08&skt=2027-01-01&ske=2027-01-08&sig=x", "2027-01-08 00:00 UTC", 56 },
		{ "skt=2027-01-01&ske=2027-01-07&st=2027-01-06&se=2028-01-01&sig=x",
		  "2027-01-07 00:00 UTC", 48 },
	};
	char date[STOREKEY_DATE_SIZE];

	for (size_t i = 0; i < ARRAY_SIZE(cases); i++) {
		assert_null(parse(cases[i].sas, true));
		assert_true(storekey_expiry_date(&key, date));
		assert_string_equal(date, cases[i].end);
		assert_int_equal((key.expiry_s - key.renew_s) / 3600, cases[i].warning_h);
	}
}

static void unclear_credentials_are_refused(void **)
{
	assert_non_null(strstr(parse("", false), "aws_access_key_id = ID is missing"));
	assert_non_null(strstr(parse("[a]\n" PAIR "[b]\n" OTHER, false), "several profiles"));
	assert_non_null(strstr(parse(PAIR OTHER, false), "two different"));
	assert_non_null(strstr(parse("aws_access_key_id = I D\n", false), "a blank"));
	assert_non_null(
		strstr(parse("AccountName=a;AccountKey=k==", true), "an account key is not"));
	assert_non_null(strstr(parse("sp=r&sig=a+b", true), "not escaped"));
}

/* Written from the table in disk-format.md, and not by the encoder. */
static const uint8_t golden[] = "QARBPAIR"
				"\1\0\0\0"
				"\1\0\0\0"
				"0123456789abcdef"
				"\0\4QARB"
				"\xfc\x1f\2\7\11"
				"\xf9\xf2\xb8\x4a";

static void an_object_keeps_its_bytes(void **)
{
	static struct bucket_object o = { .bare_etags = true, .pair = "QARB" }, back;
	uint8_t bytes[BUCKETWIRE_SIZE_MAX];
	size_t size = sizeof(golden) - 1;

	memcpy(o.nonce, "0123456789abcdef", sizeof(o.nonce));
	o.pair[4096] = 7;
	o.pair[4097] = 9;
	assert_int_equal(bucketwire_encode(&o, bytes), size);
	assert_memory_equal(bytes, golden, size);
	assert_int_equal(bucketwire_decode(golden, size, &back), RC_OK);
	assert_memory_equal(&back, &o, sizeof(o));
	for (size_t i = 0; i < size; i++) {
		assert_int_not_equal(bucketwire_decode(golden, i, &back), RC_OK);
		bytes[i] ^= 1;
		assert_int_not_equal(bucketwire_decode(bytes, size, &back), RC_OK);
		bytes[i] ^= 1;
	}
}

static void a_store_cannot_put_odd_text_into_a_log_or_a_request(void **)
{
	static const char body[] = "<Error><Code>\033[2J</Code></Error>";
	static struct storereply a;

	storereply_take_header(&a, "ETag: \"a\"\rx: y\r\n", 16);
	storereply_take_body(&a, body, sizeof(body));
	storereply_end(&a, 400);
	assert_string_equal(a.etag, "");
	assert_string_equal(a.code, "");
}

static void the_console_of_minio_is_not_a_store(void **)
{
	static const char body[] = "<Error><Code>InvalidArgument</Code><Message>S3 API Requests "
				   "must be made to API port.</Message></Error>";
	static struct storereply a;

	storereply_take_body(&a, body, strlen(body));
	storereply_end(&a, 400);
	assert_int_equal(storereply_failure(&a), FAILURE_NOT_A_STORE);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(the_signer_agrees_with_amazons_examples),
		cmocka_unit_test(an_address_gives_the_host_and_the_path),
		cmocka_unit_test(credentials_are_read_as_tools_save_them),
		cmocka_unit_test(a_sas_is_found_wherever_azure_prints_it),
		cmocka_unit_test(a_sas_is_due_in_the_last_third_of_its_life),
		cmocka_unit_test(unclear_credentials_are_refused),
		cmocka_unit_test(an_object_keeps_its_bytes),
		cmocka_unit_test(a_store_cannot_put_odd_text_into_a_log_or_a_request),
		cmocka_unit_test(the_console_of_minio_is_not_a_store),
	};

	return cmocka_run_group_tests(tests, nullptr, nullptr);
}
