/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The options of corosync-qdevice, as systemd and that program read them. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#include "arbiter/qnetd/qdevice_options.h"
#include "base/util.h"

#define SET "COROSYNC_QDEVICE_OPTIONS="
#define USUAL "/etc/corosync/qdevice/net/nssdb"

static struct qdevice_options o;

static void wrong_options_are_named(void **)
{
	static const char *const rows[][2] = {
		{ SET "-S", "needs an argument" },
		{ SET "-S net_nss_db_dir", "needs a value" },
		{ SET "-S net_nss_qnetd_cn=", "needs a value" },
		{ SET "-S 'net_nss_db_dir=/a", "not closed" },
		{ SET "-S \"net_nss_db_dir=/it's\"", "single quote" },
	};
	char text[512];

	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		const char *fault = qdevice_options_parse(rows[i][0], &o);

		assert_true(fault != nullptr && strstr(fault, rows[i][1]) != nullptr);
	}
	(void)snprintf(text, sizeof(text), SET "-S net_nss_db_dir=%0256d", 0);
	assert_non_null(qdevice_options_parse(text, &o));
}

static void the_directory_is_found_however_it_is_written(void **)
{
	static const char *const rows[][2] = {
		{ "", USUAL },
		{ SET "\"\"\n", USUAL },
		{ SET "\"-d -S master_wins=off\"\n", USUAL },
		{ "#" SET "-S net_nss_db_dir=/a\n ;" SET "-S net_nss_db_dir=/a", USUAL },
		{ "export " SET "-S net_nss_db_dir=/a", USUAL },
		{ "COROSYNC_QDEVICE_OPTIONS_OLD=-S net_nss_db_dir=/a", USUAL },
		{ SET "-S net_nss_db_dir=/a\n" SET "\n", USUAL },
		{ SET "\"\"\n# it's='\n" SET "\"-S net_nss_db_dir=/a\"\nOTHER=1\n", "/a" },
		{ SET "'-Snet_nss_db_dir=/a'\r\n", "/a" },
		{ SET "-dS NET_NSS_DB_DIR=sql:/a \n", "sql:/a" },
		{ "\tCOROSYNC_QDEVICE_OPTIONS = \"-S net_nss_db_dir=/a", "/a" },
		{ SET "\"-S lock_file=/S,\\\nnet_nss_db_dir=/a,\"", "/a" },
		{ SET "\"-S net_nss_db_dir=/b\n  -S net_nss_db_dir=/a\"", "/a" },
		{ SET "\"-S net_nss_db_dir=\\\"/a b\\\"\"", "/a b" },
		{ SET "\"-S net_nss_db_dir=/a\\ b\"", "/a b" },
	};

	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		assert_null(qdevice_options_parse(rows[i][0], &o));
		assert_string_equal(o.nssdb_dir, rows[i][1]);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(wrong_options_are_named),
		cmocka_unit_test(the_directory_is_found_however_it_is_written),
	};

	return cmocka_run_group_tests(tests, nullptr, nullptr);
}
