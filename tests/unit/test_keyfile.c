/* SPDX-License-Identifier: GPL-2.0-or-later */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/util.h"
#include "sys/keyfile.h"

#define BYTES(text) text, sizeof(text) - 1

static char path[] = "/tmp/qarb-keyfile.XXXXXX";
static char seen[2 * KEYFILE_LINE_SIZE];
static char why[KEYFILE_WHY_SIZE];

static void see(const struct keyfile_key *key, void *)
{
	keyfile_format(key, seen + strlen(seen));
}

static bool read_bytes(const char *bytes, size_t size)
{
	FILE *f = fopen(path, "w");

	assert_non_null(f);
	assert_int_equal(fwrite(bytes, 1, size, f), size);
	assert_int_equal(fclose(f), 0);
	seen[0] = 0;
	return keyfile_read(path, see, nullptr, why);
}

static void assert_refused(const char *cause)
{
	assert_memory_equal(why, path, strlen(path));
	if (strncmp(why + strlen(path), cause, strlen(cause)) != 0)
		fail_msg("'%s' lacks '%s'", why, cause);
	assert_null(strstr(why, "c0ffee"));
}

static void a_key_is_the_same_however_the_file_was_saved(void **)
{
	static const struct {
		const char *bytes;
		size_t size;
	} files[] = {
		{ BYTES("w:0a\n") },
		{ BYTES("w:0a") },
		{ BYTES("w:0A\r\n") },
		{ BYTES("\r# w:11\rw:0a\r") },
		{ BYTES("\xef\xbb\xbfw:0a\n\x1a") },
		{ BYTES("\n \t\n\tw : 0a  # new\n\n") },
		{ BYTES("\xe2\x80\x8bw:0a\xc2\xa0\n") },
		{ BYTES("\xff\xfew\0:\0000\0a\0\r\0\n\0") },
		{ BYTES("\xfe\xff\0w\0:\0000\0a") },
		{ BYTES("w\0:\0000\0a\0") },
		{ BYTES("\0w\0:\0000\0a") },
	};

	for (size_t i = 0; i < ARRAY_SIZE(files); i++) {
		if (!read_bytes(files[i].bytes, files[i].size))
			fail_msg("file %zu: %s", i, why);
		assert_string_equal(seen, "w:0a\n");
	}
}

static void an_error_names_the_line_and_the_cause_but_no_secret(void **)
{
	static const struct {
		const char *bytes;
		size_t size;
		const char *cause;
	} files[] = {
		{ BYTES(""), ": the file contains no key" },
		{ BYTES("# w:c0ffee\n"), ": the file contains no key" },
		{ BYTES("\r\n\r\nc0ffee\r\n"), ":3: expected a key of the form NAME:HEX" },
		{ BYTES(":c0ffee"), ":1: expected a key" },
		{ BYTES("c0ffee:w"), ":1: the colon must be followed by hexadecimal" },
		{ BYTES("w:"), ":1: the colon must be followed by hexadecimal" },
		{ BYTES("w:c0ffee 00"), ":1: the colon must be followed by hexadecimal" },
		{ BYTES("w:c0ffee0"), ":1: the key has an odd number of digits" },
		{ BYTES("w\033:c0ffee"), ":1: the name of the key contains a control character" },
		{ BYTES("-----BEGIN CERTIFICATE-----\nc0ffee\n"), ":1: this is a certificate" },
		{ BYTES("PK\3\4\0\0w:c0ffee"), ": not a text file" },
	};

	for (size_t i = 0; i < ARRAY_SIZE(files); i++) {
		assert_false(read_bytes(files[i].bytes, files[i].size));
		assert_int_equal(errno,
				 strstr(why, "contains no key") != nullptr ? ENODATA : EINVAL);
		assert_refused(files[i].cause);
		assert_string_equal(seen, "");
	}
}

static void an_invalid_line_does_not_hide_the_other_keys(void **)
{
	assert_false(read_bytes(BYTES("a:01\nwrong\nb:02\nwrong\n")));
	assert_refused(":2: expected");
	assert_string_equal(seen, "a:01\nb:02\n");
}

static void the_limits_are_exact(void **)
{
	char *text = malloc(KEYFILE_SIZE_MAX + 1);

	assert_non_null(text);
	memset(text, 'a', KEYFILE_SIZE_MAX + 1);
	text[128] = ':';
	assert_true(read_bytes(text, 129 + 1024));
	assert_int_equal(strlen(seen), KEYFILE_LINE_SIZE - 1);
	assert_false(read_bytes(text, 129 + 1026));
	assert_refused(":1: the key is longer than 1024 digits");
	memcpy(text + 128, "a:", 2);
	assert_false(read_bytes(text, 132));
	assert_refused(":1: the name of the key is longer than 128");
	memcpy(text, "w:0a#", 5);
	assert_true(read_bytes(text, KEYFILE_SIZE_MAX));
	assert_false(read_bytes(text, KEYFILE_SIZE_MAX + 1));
	assert_refused(": a key file must not be larger than 1 MiB");
	free(text);
}

static void a_file_that_cannot_be_read_is_named_with_the_cause(void **)
{
	bool root = geteuid() == 0;
	bool good;

	assert_true(read_bytes(BYTES("w:c0ffee\n")));
	assert_int_equal(chmod(path, 0), 0);
	if (!root || seteuid(65534) == 0) {
		good = keyfile_read(path, see, nullptr, why);
		assert_true(!root || seteuid(0) == 0);
		assert_false(good);
		assert_refused(": not readable by user ");
	}
	assert_int_equal(unlink(path), 0);
	assert_false(keyfile_read(path, see, nullptr, why));
	assert_int_equal(errno, ENOENT);
	assert_refused(": No such file");
	assert_int_equal(mkfifo(path, 0600), 0);
	assert_false(keyfile_read(path, see, nullptr, why));
	assert_refused(": not a regular file");
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_key_is_the_same_however_the_file_was_saved),
		cmocka_unit_test(an_error_names_the_line_and_the_cause_but_no_secret),
		cmocka_unit_test(an_invalid_line_does_not_hide_the_other_keys),
		cmocka_unit_test(the_limits_are_exact),
		cmocka_unit_test(a_file_that_cannot_be_read_is_named_with_the_cause),
	};
	int failed;

	(void)close(mkstemp(path));
	failed = cmocka_run_group_tests(tests, nullptr, nullptr);
	(void)unlink(path);
	return failed;
}
