/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What a node reports about the software of its services. */
#include "fence-bridge/inquiry/software.h"
#include "fixture_scheduler.h"

#define UNIT "<primitive id='web' class='systemd' type='web'/>"

static const char *report(const char *resources)
{
	static char text[1024];
	struct cibservices_cluster c;
	xmlNode *cib;
	FILE *out;

	(void)snprintf(text, sizeof(text),
		       "<cib><configuration><resources>%s</resources></configuration></cib>",
		       resources);
	cib = cibxml_parse(text);
	cibservices_open(&c, cib);
	text[0] = 0;
	out = fmemopen(text, sizeof(text), "w");
	software_report(&c, out);
	assert_int_equal(fclose(out), 0);
	cibservices_close(&c);
	cibxml_free(cib);
	return text;
}

static void the_states_of_units_are_passed_on(void **)
{
	static const struct {
		const char *resources, *systemctl, *expected;
	} rows[] = {
		{ UNIT, "exit 1", "" },
		{ UNIT, "echo loaded", "" },
		{ UNIT, "echo not-found", "lacks web\n" },
		{ UNIT, "echo masked", "masks web\n" },
		{ UNIT, "echo bad-setting", "rejects web\n" },
		{ "<primitive id='web' class='lsb' type='qarb-none'/>", "", "lacks web\n" },
	};

	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		program_replace("systemctl", rows[i].systemctl);
		assert_string_equal(report(rows[i].resources), rows[i].expected);
		program_replace("systemctl", nullptr);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(the_states_of_units_are_passed_on),
	};

	return cmocka_run_group_tests(tests, nullptr, nullptr);
}
