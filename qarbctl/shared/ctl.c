/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "qarbctl/shared/ctl.h"

#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <unistd.h>

#include "base/number.h"
#include "config/corosync_conf.h"

void ctl_require(int exit_code)
{
	if (exit_code != COMMAND_DONE)
		command_exit(exit_code);
}

void ctl_parse(const struct command_line *c, int *argc, char ***argv)
{
	int exit_code = command_read(c, argc, argv);

	if (exit_code != COMMAND_GO_ON)
		command_exit(exit_code);
}

void ctl_require_file(enum rc rc, const char *error)
{
	if (rc != RC_OK)
		COMMAND_FAIL(rc == RC_REFUSED ? COMMAND_NOT_PERMITTED : COMMAND_FAILED, "%s",
			     error);
}

const char *ctl_load(const char *path, size_t *size)
{
	static char *text;
	char error[CONFIG_LINE_SIZE];

	free(text);
	ctl_require_file(corosync_conf_load(path, &text, size, error, sizeof(error)), error);
	text[*size] = 0;
	return text;
}

void ctl_scan(const char *name, const char *text, size_t size, struct config_items *items)
{
	char error[CONFIG_LINE_SIZE];

	if (corosync_conf_parse(text, size, items, error, sizeof(error)) != RC_OK)
		COMMAND_FAIL(COMMAND_FAILED, "%s: %s", name, error);
	config_derive_node_ids(items);
}

const char *ctl_read(const char *path, struct config_items *items)
{
	const char *name = path != nullptr ? path : CTL_CONFIG;
	size_t size = 0;
	const char *text = ctl_load(name, &size);

	ctl_scan(name, text, size, items);
	return text;
}

int ctl_memory_fd(const char *text)
{
	int fd = memfd_create("qarb", MFD_CLOEXEC);

	if (dprintf(fd, "%s", text) < 0)
		COMMAND_FAIL(COMMAND_FAILED, "out of memory");
	return fd;
}

char *ctl_memory_file(const char *text)
{
	return text_make("/proc/%d/fd/%d", getpid(), ctl_memory_fd(text));
}

void ctl_validate(const struct config_items *items, struct config *c)
{
	static struct config_problems problems;

	if (config_parse(items, c, &problems) == RC_OK)
		return;
	corosync_conf_show(stderr, "", &problems);
	command_exit(COMMAND_FAILED);
}

void ctl_config(const char *path, struct config *c)
{
	static struct config_items items;

	ctl_read(path, &items);
	ctl_validate(&items, c);
}

uint32_t ctl_find_node(const struct config *c, const char *word, const char *before,
		       const char *after)
{
	const uint32_t *id = c->nodes.node_id, none = c->nodes.count;
	uint32_t by_name = none, by_name_too = none, by_id = none;
	uint64_t number;

	for (uint32_t i = 0; i < c->nodes.count; i++) {
		/* Nodes may have no name: an empty word must match none of them. */
		if (word[0] != 0 && strcmp(c->node_name[i], word) == 0)
			*(by_name == none ? &by_name : &by_name_too) = i;
		if (number_read(word, UINT32_MAX, &number) && number == id[i])
			by_id = i;
	}
	if (by_name_too != none)
		COMMAND_FAIL(COMMAND_USAGE, "%s'%s' is the name of node %u and of node %u%s",
			     before, word, id[by_name], id[by_name_too], after);
	if (by_name != none && by_id != none && by_name != by_id)
		COMMAND_FAIL(COMMAND_USAGE, "%s'%s' is the name of node %u and the id of node %u%s",
			     before, word, id[by_name], id[by_id], after);
	return min_u32(by_name, by_id);
}

const char *ctl_local_time(time_t at)
{
	char text[40];
	struct tm tm;

	if (localtime_r(&at, &tm) == nullptr || strftime(text, sizeof(text), "%F %T", &tm) == 0)
		return "";
	return text_make("%s", text);
}

enum command_form ctl_parse_form(const char *name, const char *help, const char *forms, int argc,
				 char **argv)
{
	enum command_form form = FORM_TEXT;
	const struct command_option options[] = {
		{ "output-as", 'o', .form = &form, .allowed = forms }, { 0 }
	};

	ctl_parse(&(struct command_line){ name, help, options, 0, 0, nullptr }, &argc, &argv);
	return form;
}

uint32_t ctl_find_node_id(const struct ipc_status *s, const char *word)
{
	static struct config c;
	const char *known = "";
	uint32_t i;

	c.nodes.count = s->node_count;
	for (i = 0; i < s->node_count; i++) {
		c.nodes.node_id[i] = s->node[i].node_id;
		memcpy(c.node_name[i], s->node[i].name, NAME_SIZE);
		known = text_make("%s%s%u (%s)", known, i == 0 ? "" : ", ", s->node[i].node_id,
				  c.node_name[i][0] != 0 ? c.node_name[i] : "no name");
	}
	i = ctl_find_node(&c, word, "", ": nothing was ordered");
	if (i == c.nodes.count)
		COMMAND_FAIL(
			COMMAND_USAGE,
			"%s: no node of this cluster has this name or id; corosync.conf has %s",
			word, known);
	return c.nodes.node_id[i];
}
