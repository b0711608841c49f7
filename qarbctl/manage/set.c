/* SPDX-License-Identifier: GPL-2.0-or-later */
/* qarbctl set: changes keys of the section qarb on all nodes. */
#include <string.h>
#include <unistd.h>

#include "model/config_key.h"
#include "qarbctl/change/change.h"
#include "qarbctl/change/edit/device.h"
#include "qarbctl/change/edit/rest_key.h"
#include "qarbctl/health/accept.h"
#include "qarbctl/manage/settings.h"
#include "qarbctl/node/node.h"

enum { SET_WORDS_MAX = 100 };

static const char set_help[] =
	"Usage: qarbctl set [OPTION]... [KEY=VALUE]...\n"
	"Change keys of the section qarb in corosync.conf on all nodes; qarb.conf(5) lists them.\n"
	"Without arguments, list the settings that are in force.\n"
	"KEY= removes a key or a section.  A key in a section has dots: heuristics.NAME.program.\n"
	"\n" CHANGE_HELP;

/* Whether the word begins with names that are joined by dots, and an equals sign. */
static bool set_begins_with_key(const char *word)
{
	for (;; word++) {
		size_t length = strspn(word, LETTERS_AND_DIGITS "_-");

		if (length == 0)
			return false;
		word += length;
		if (word[0] != '.')
			return word[0] == '=';
	}
}

static void set_require_syntax(const char *word)
{
	if (!set_begins_with_key(word))
		COMMAND_FAIL(COMMAND_USAGE,
			     "'%s': must be KEY=VALUE or KEY=, with a key of qarb.conf(5)", word);
	if (strpbrk(word, " \t") != nullptr && access(NODE_PVE_CONFIG, F_OK) == 0)
		COMMAND_FAIL(COMMAND_USAGE,
			     "'%s': Proxmox VE cannot read a value with blanks: use commas in a "
			     "list, and a script for a command",
			     word);
}

/* These keys are outside the section qarb, and must change together. */
static void set_refuse_times(const char *word)
{
	static const char *const keys[] = { "timeout=", "sync_timeout=", "token=", "consensus=" };

	for (size_t i = 0; i < ARRAY_SIZE(keys); i++)
		if (strncmp(word, keys[i], strlen(keys[i])) == 0)
			COMMAND_FAIL(
				COMMAND_USAGE,
				"'%s': not a key of the section qarb: use 'qarbctl timing --apply'",
				word);
}

static void set_one(struct conf *f, const char *word)
{
	const char *value = strchr(word, '=') + 1;
	int key_length = (int)(value - 1 - word);
	const char *key = text_make(QARB "%.*s", key_length, word);
	uint32_t keys_before = f->items.count;
	enum algorithm algorithm = ALGORITHM_LMS;

	if (value[0] != 0) {
		conf_set(f, key, value);
	} else {
		conf_unset(f, key);
		if (f->items.count == keys_before)
			command_warn("%.*s is not set", key_length, word);
	}
	if (strcmp(word, "evict=on") == 0)
		conf_name_nodes(f);
	if (strcmp(key, QARB "rest_ms") == 0)
		rest_key_fit_totem(f);
	if (strcmp(key, QARB "algorithm") != 0)
		return;
	/* The check of the whole file refuses a wrong word. */
	if (value[0] == 0 || conf_read_algorithm(value, &algorithm))
		conf_fit_votes(f, algorithm);
}

static int set_refuse_no_arbiter(void)
{
	return command_refuse(COMMAND_UNSAFE,
			      "no arbiter would be left: see 'qarbctl remove --help'");
}

int set_main(int argc, char **argv)
{
	static struct config config;
	static struct conf f;
	struct change_options o = {};
	bool had_slots;
	const struct command_option options[] = { CHANGE_OPTIONS(o), { 0 } };
	const struct command_line line = { "set", set_help, options, 0, SET_WORDS_MAX, nullptr };

	ctl_parse(&line, &argc, &argv);
	/* A script whose list of keys is empty by mistake must still fail. */
	if (argc == 0 && change_options_given(&o))
		return command_refuse(COMMAND_USAGE,
				      "KEY=VALUE is needed (see 'qarbctl set --help')");
	if (argc == 0)
		return settings_print();
	for (int i = 0; i < argc; i++) {
		set_require_syntax(argv[i]);
		set_refuse_times(argv[i]);
		if (strncmp(argv[i], "accept=", strlen("accept=")) == 0)
			accept_require_valid("accept", strchr(argv[i], '=') + 1);
	}
	change_begin(&f);
	if (!conf_has_qarb(&f))
		return command_refuse(COMMAND_FAILED,
				      "qarb is not the quorum device: first run 'qarbctl setup'");
	had_slots = conf_has_slots(&f);
	for (int i = 0; i < argc; i++)
		set_one(&f, argv[i]);
	if (!had_slots && conf_has_slots(&f))
		return command_refuse(COMMAND_FAILED,
				      "the arbiter is a qnetd: move to a witness or "
				      "a disk with 'qarbctl setup ARBITER'");
	if (had_slots && !conf_has_slots(&f))
		return set_refuse_no_arbiter();
	if (!had_slots && !conf_has_key_in(&f, DEVICE "qarb"))
		conf_remove(&f, DEVICE "qarb");
	ctl_validate(&f.items, &config);
	if (config.policy.arbiter_count == 0)
		return set_refuse_no_arbiter();
	return change_apply(&o, &f);
}
