/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Each row of the table of keys agrees with qarb.conf(5), and survives IPC and the trace. */
#include <ctype.h>

#include "config/config.h"
#include "fixture_config.h"
#include "wire/ipcwire.h"
#include "wire/trace/line.h"

enum { PAGE_SIZE_MAX = 65536 };

/* The page without its macros. Each line is a section heading, a list item, or the paragraph of a
 * key in the form `key: text`. */
static char page[PAGE_SIZE_MAX];

static void append_words(char *line)
{
	static const char macros[] = " Ar Bl Cm El Ic It Li Ns Pa Pp Pq Ql Sh Sx Sy Xr ";
	bool is_macro = line[0] == '.';
	char padded[256];

	for (char *w = strtok(line + is_macro, " \n"); w != nullptr; w = strtok(nullptr, " \n")) {
		(void)snprintf(padded, sizeof(padded), " %s ", w);
		if (!is_macro || strstr(macros, padded) == nullptr)
			(void)snprintf(page + strlen(page), sizeof(page) - strlen(page), " %s", w);
	}
}

static int read_page(void **)
{
	static const char section[] = "\\& Ns Ar NAME";
	FILE *f = fopen("doc/man/qarb.conf.5", "re");
	char line[256];

	while (f != nullptr && fgets(line, sizeof(line), f) != nullptr) {
		char *end = page + strlen(page);
		size_t room = sizeof(page) - strlen(page);
		char *name = strstr(line, section);

		line[strcspn(line, "\n")] = 0;
		if (name != nullptr) {
			const char *rest = name + strlen(section);

			rest += rest[0] != 0 ? strlen(" Ns Ic ") : 0;
			*name = '*';
			memmove(name + 1, rest, strlen(rest) + 1);
		}
		if (strncmp(line, ".It Ic ", 7) == 0)
			(void)snprintf(end, room, "\n%s:", line + 7);
		else if (strncmp(line, ".Sh ", 4) == 0 || strcmp(line, ".It") == 0)
			(void)snprintf(end, room, "\n%s", line);
		else
			append_words(line);
	}
	return f != nullptr && fclose(f) == 0 && strlen(page) < sizeof(page) - 1 ? 0 : -1;
}

static bool is_of_qarb(const struct config_key *k)
{
	return k->name != nullptr && strncmp(k->name, QARB, strlen(QARB)) == 0;
}

/* returns: the line of the page that has these words, valid until the next call. */
static const char *paragraph(const char *words)
{
	static char text[PAGE_SIZE_MAX];
	const char *at = strstr(page, words);

	text[0] = 0;
	if (at == nullptr)
		fail_msg("qarb.conf(5) lacks '%s'", words);
	else
		(void)snprintf(text, sizeof(text), "%.*s", (int)strcspn(at + 1, "\n") + 1, at);
	return text;
}

/* returns: whether the text has these whole words. */
[[gnu::format(printf, 2, 3)]]
static bool has(const char *text, const char *format, ...)
{
	char words[128];
	va_list ap;

	va_start(ap, format);
	(void)vsnprintf(words, sizeof(words), format, ap);
	va_end(ap);
	for (const char *at = strstr(text, words); at != nullptr; at = strstr(at + 1, words))
		if (!isalnum((unsigned char)at[strlen(words)]) && at[strlen(words)] != '_')
			return true;
	return false;
}

static void check_number(const struct config_key *k, const char *text)
{
	const char *usual = strstr(text, " Default: ");
	bool any_time = k->min == 1 && k->max == CONFIG_MS_MAX;

	if (!any_time && k->max != UINT32_MAX && !has(text, " %u to %u", k->min, k->max))
		fail_msg("%s: the limits are %u to %u", k->name, k->min, k->max);
	if (k->fallback >= k->min && !has(text, " Default: %u", k->fallback))
		fail_msg("%s: the default is %u", k->name, k->fallback);
	if (k->fallback < k->min && (usual == nullptr || isdigit((unsigned char)usual[10])))
		fail_msg("%s: the default is derived", k->name);
}

static void each_key_has_a_paragraph_with_its_default_and_limits(void **)
{
	assert_true(has(page, "milliseconds, 1 to %d", CONFIG_MS_MAX));
	FOR_EACH_KEY (k) {
		char heading[CONFIG_KEY_SIZE];
		const char *text;

		if (k->name == nullptr || (!is_of_qarb(k) && !k->in_policy) ||
		    (k->flags & KEY_RESERVED))
			continue;
		(void)snprintf(heading, sizeof(heading),
			       "\n%s:", k->name + (is_of_qarb(k) ? strlen(QARB) : 0));
		text = paragraph(heading);
		if (k->type == KEY_NUMBER)
			check_number(k, text);
		for (uint32_t i = k->min; k->words != nullptr && i <= k->max; i++)
			if (!has(text, " %s", k->words[i]))
				fail_msg("%s: the value %s is missing", k->name, k->words[i]);
		if (k->type == KEY_WORD && !has(text, " Default: %s", k->words[k->fallback]))
			fail_msg("%s: the default is %s", k->name, k->words[k->fallback]);
	}
}

static void each_paragraph_has_a_key(void **)
{
	uint32_t count = 0;

	for (const char *at = strstr(page, "\n.Sh KEYS OF QARB"); at != strstr(page, "\n.Sh QNETD");
	     at = strchr(at + 1, '\n')) {
		char name[CONFIG_KEY_SIZE];
		bool found = at[1] == '.';

		(void)snprintf(name, sizeof(name), QARB "%.*s", (int)strcspn(at + 1, ":"), at + 1);
		FOR_EACH_KEY (k)
			found = found || (is_of_qarb(k) && strcmp(k->name, name) == 0);
		if (!found)
			fail_msg("%s is not in the table", name);
		count += at[1] != '.';
	}
	assert_true(count > 40);
}

static void the_page_lists_the_local_keys_and_those_that_need_a_restart(void **)
{
	FOR_EACH_KEY (k) {
		const char *word = is_of_qarb(k) ? k->name + strlen(QARB) : k->name;

		if (word == nullptr)
			continue;
		if (has(paragraph("To change the arbiters,"), " %s", word) !=
		    (k->restart != nullptr))
			fail_msg("%s: does it need a restart?", k->name);
		if (is_of_qarb(k) && has(paragraph("Nodes may differ in"), " %s", word) !=
					     ((k->flags & KEY_NOT_HASHED) != 0))
			fail_msg("%s: may nodes differ in it?", k->name);
	}
}

static void walk(struct codec *l, void *policy)
{
	ipcwire_walk_policy(l, policy);
}

static void each_member_of_the_policy_survives_ipc_and_the_trace(void **)
{
	static const struct codec_format format = { "TEST", 1U << IPCWIRE_VERSION, walk };

	FOR_EACH_KEY (k) {
		struct policy sent, got;
		struct line_codec line;
		uint8_t bytes[512];
		char text[1024];
		uint32_t version;
		size_t size;

		if (!k->in_policy)
			continue;
		memset(&sent, 0, sizeof(sent));
		memset(&got, 0, sizeof(got));
		config_key_set(k, &sent, 1);
		size = codec_encode(&format, IPCWIRE_VERSION, 0, &sent, bytes, sizeof(bytes));
		assert_int_equal(codec_decode(&format, bytes, size, &version, &got), RC_OK);
		assert_memory_equal(&got, &sent, sizeof(sent));
		memset(&got, 0, sizeof(got));
		line = line_codec_writer(text, sizeof(text));
		traceline_walk_policy(&line, &sent);
		line = line_codec_reader(text, line.at);
		traceline_walk_policy(&line, &got);
		assert_true(line_codec_end(&line));
		assert_memory_equal(&got, &sent, sizeof(sent));
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(each_key_has_a_paragraph_with_its_default_and_limits),
		cmocka_unit_test(each_paragraph_has_a_key),
		cmocka_unit_test(the_page_lists_the_local_keys_and_those_that_need_a_restart),
		cmocka_unit_test(each_member_of_the_policy_survives_ipc_and_the_trace),
	};

	return cmocka_run_group_tests(tests, read_page, nullptr);
}
