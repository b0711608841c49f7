/* SPDX-License-Identifier: GPL-2.0-or-later */
/* qarbctl convert: reads the file and prints the result. */
#include "qarbctl/convert/convert.h"

#include <string.h>

#include "qarbctl/predict/times.h"

static const char convert_help[] =
	"Usage: qarbctl convert FILE\n"
	"Print the section quorum of corosync.conf for qarb, made from a cluster.conf with\n"
	"<quorumd>, or from a corosync.conf with `model: net`.  Comments name the settings that\n"
	"have no equivalent or work differently.  FILE is not changed; - is standard\n"
	"input.\n";

static const char *check_key(const struct check_config *k, const char *word)
{
	return text_make(QARB "heuristics.%s.%s", k->name, word);
}

static void write_check(struct conf *f, const struct check_config *k)
{
	conf_set(f, check_key(k, "program"), k->program);
	if (k->shell)
		conf_set(f, check_key(k, "shell"), "yes");
	if (k->score != 1)
		conf_set_number(f, check_key(k, "score"), k->score);
	conf_set_number(f, check_key(k, "interval_ms"), k->interval_ms);
	conf_set_number(f, check_key(k, "timeout_ms"), k->timeout_ms);
	conf_set_number(f, check_key(k, "tko"), k->tko);
}

void convert_finish(struct convert *c)
{
	const struct heuristics *h = &c->heuristics;
	struct times_suggestion s;

	times_suggest(&c->totem, 0, &s);
	conf_set(c->file, "quorum.provider", "corosync_votequorum");
	conf_set(c->file, DEVICE "model", "qarb");
	conf_set_times(c->file, &s.policy);
	if (c->votes != 0)
		conf_set_number(c->file, DEVICE "votes", c->votes);
	if (h->count == 0)
		return;
	if (h->min_score != 0)
		conf_set_number(c->file, QARB "heuristics.min_score", h->min_score);
	for (uint32_t i = 0; i < h->count; i++)
		write_check(c->file, &h->check[i]);
	if (check_is_exec(&h->check[0]))
		return;
	convert_note("Every healthy node must pass the checks. Remove a check that passes "
		     "only where a service runs or is promoted, and write `workload: "
		     "auto` or use ocf:qarb:workload instead.");
}

int convert_main(int argc, char **argv)
{
	const struct command_line line = { "convert", convert_help, nullptr, 1, 1, "one file" };
	static struct conf file;
	struct convert c = { .file = &file };
	const char *text;
	size_t size = 0, mark;

	ctl_parse(&line, &argc, &argv);
	text = ctl_load(strcmp(argv[0], "-") != 0 ? argv[0] : nullptr, &size);
	conf_begin(&file, "");
	/* corosync refuses a byte order mark, but a conversion can ignore it. */
	mark = strncmp(text, "\xef\xbb\xbf", 3) == 0 ? 3 : 0;
	if (text[mark + strspn(text + mark, " \t\r\n")] == '<')
		convert_qdisk(argv[0], text, size, &c);
	else
		convert_qdevice(argv[0], text + mark, size - mark, &c);
	convert_finish(&c);
	convert_note("In corosync.conf, replace the section quorum with this one.");
	(void)fputs(file.text, stdout);
	return COMMAND_DONE;
}
