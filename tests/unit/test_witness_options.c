/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The commands of the witness use the options of its systemd unit. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "fixture_witness_command.h"
#include "fixture_witness_disk.h"
#include "sys/smallfile.h"
#include "witness/unit_options.h"

static int read_text(const char *text, struct unit_options *u)
{
	char path[BLKDEV_PATH_SIZE];

	fixture_path("options", path);
	assert_true(smallfile_replace(AT_FDCWD, path, text, 0600));
	return unit_options_read(path, u);
}

static void the_file_is_read_as_systemd_reads_it(void **)
{
	static const char *const rows[][2] = {
		{ "", "" },
		{ "OPTIONS=\"\"", "" },
		{ "OPTIONS=\"--port=1  -f\"\n", "[--port=1][-f]" },
		{ " OPTIONS = '-a -b' \r\n", "[-a][-b]" },
		{ "OPTIONS=-a -b\r\n", "[-a][-b]" },
		{ "OPTIONS=-a\nOPTIONS=-b\n#OPTIONS=-c\n; it's OPTIONS=-d\n", "[-b]" },
		{ "MORE_OPTIONS=-a\nOPTIONS2=-b\nOPTIONS\n", "" },
		{ "OTHER=\"\nOPTIONS=-a\n\"\n", "" },
		{ "OTHER=it's\nOPTIONS=-a", "[-a]" },
		{ "OPTIONS=\"-a \\\n -b\n-c\"", "[-a][-b][-c]" },
		{ "OPTIONS=\"--state='/a b' -f\"", "[--state=/a b][-f]" },
		{ "OPTIONS=\"--state=\\\"/a b\\\"\"", "[--state=/a b]" },
		{ "OPTIONS=--state=\"/a b\"", "[--state=/a b]" },
		{ "OPTIONS=\"-a", "[-a]" },
	};
	static struct unit_options u;

	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		char got[256] = "";

		assert_int_equal(read_text(rows[i][0], &u), 0);
		for (int k = 1; k < u.argc; k++)
			(void)snprintf(got + strlen(got), sizeof(got) - strlen(got), "[%s]",
				       u.argv[k]);
		assert_string_equal(got, rows[i][1]);
		assert_null(u.argv[u.argc]);
	}
}

static void too_much_is_an_error(void **)
{
	static char text[ENVFILE_SIZE + 1] = "OPTIONS=";
	static struct unit_options u;

	for (size_t i = strlen(text); i < ENVFILE_SIZE; i++)
		text[i] = i % 2 == 0 ? 'x' : ' ';
	assert_int_equal(read_text(text, &u), EFBIG);
	text[ENVFILE_SIZE - 1] = 0;
	assert_int_equal(read_text(text, &u), E2BIG);
}

/* The command sees the test's own /etc, and no systemd. */
#define with_options(file, options, words)                                                         \
	run("unshare --mount sh -ec 'mount -t tmpfs none /etc; mount -t tmpfs none /run; "         \
	    "mkdir /etc/default /etc/sysconfig; echo OPTIONS=\\\"" options "\\\" >/etc/" file      \
	    "/qarb-witness; \"$W\" " words "' 2>&1")

static void commands_use_the_options_of_the_unit(void **)
{
	if (run("unshare --mount mount -t tmpfs none /etc 2>&1") != 0)
		skip_because("needs a mount of its own");
	assert_int_equal(commands_prepare(), 0);
	assert_int_equal(with_options("default", "--state=$S --listen=::1", "status"), 0);
	assert_printed("/state: served, disks of 1 clusters");
	assert_int_equal(with_options("sysconfig", "--state $S", "status demo"), 0);
	assert_int_equal(with_options("default", "--state=$S", "list --state=$T"), 0);
	assert_printed("no cluster has a disk here");
	assert_int_equal(with_options("default", "--state=$S --port=0", "list"), 2);
	assert_printed("qarb-witness: /etc/default/qarb-witness: --port=0: must be from 1");
	assert_int_equal(with_options("default", "--port=0", "list --state=$S"), 0);
	stop();
	assert_int_equal(run("mkdir \"$T/k\""), 0);
	assert_int_equal(with_options("default", "--state=$S --keys=$T --port=99", "add web"), 0);
	assert_printed(":99/web\n");
	assert_int_equal(with_options("default", "--state=$S --keys=$T", "add --keys=$T/k db"), 0);
	assert_int_equal(run("test -s \"$T/cluster-web.psk\" && test -s \"$T/k/cluster-db.psk\""),
			 0);
	assert_int_equal(with_options("default", "--state=$S --tls=off", "add other"), 1);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(the_file_is_read_as_systemd_reads_it),
		cmocka_unit_test(too_much_is_an_error),
		with_disk(commands_use_the_options_of_the_unit),
	};

	return cmocka_run_group_tests(tests, make_folder, remove_folder);
}
