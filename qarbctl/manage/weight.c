/* SPDX-License-Identifier: GPL-2.0-or-later */
/* `qarbctl weight`: the weights of the services on this node. */
#include <inttypes.h>
#include <string.h>

#include "base/number.h"
#include "qarbctl/shared/ctl.h"

static const char weight_help[] =
	"Usage: qarbctl weight set INSTANCE NUMBER [--lease=MS]\n"
	"       qarbctl weight clear INSTANCE\n"
	"       qarbctl weight list [--output-as=FORM]\n"
	"Manage the weights of the services on this node. If a split leaves partitions of equal\n"
	"size, the heavier one gets the vote. In a healthy cluster weights have no effect.\n"
	"\n"
	"  set    set the weight of one instance, 0 to 4294967295; all weights are added up\n"
	"  clear  remove the weight of one instance\n"
	"  list   print all weights, including the one from workload: auto\n"
	"\n"
	"  -l, --lease=MS        the weight expires after MS milliseconds (100 to 86400000);\n"
	"                        by default it stays until it is cleared or qarbd exits\n"
	"  -o, --output-as=FORM  text (default) or json\n"
	"  -h, --help            print this and exit\n";

static void weight_print_json(const struct ipc_weights *w)
{
	struct emit j;

	emit_begin(&j, FORM_JSON, stdout, nullptr);
	emit_object(&j, nullptr);
	emit_number(&j, "sum", w->sum);
	emit_list(&j, "weights");
	for (uint32_t i = 0; i < w->count; i++) {
		emit_object(&j, nullptr);
		emit_text(&j, "instance", w->weight[i].name);
		emit_number(&j, "weight", w->weight[i].value);
		emit_optional(&j, "left_ms", w->weight[i].left_ms,
			      w->weight[i].left_ms != UINT64_MAX);
		emit_close(&j);
	}
	emit_end(&j);
}

static void weight_print(const struct ipc_weights *w)
{
	for (uint32_t i = 0; i < w->count; i++) {
		(void)printf("%-24s %10u  ", w->weight[i].name, w->weight[i].value);
		if (!name_is_valid(w->weight[i].name)) /* the row of workload: auto */
			(void)printf("the services that Pacemaker runs here\n");
		else if (w->weight[i].left_ms == UINT64_MAX)
			(void)printf("until it is cleared\n");
		else
			(void)printf("%" PRIu64 " ms left\n", w->weight[i].left_ms);
	}
	(void)printf("%-24s %10u\n", "sum", w->sum);
}

static void weight_take_name(struct ipc_request *q, const char *name)
{
	if (!name_is_valid(name))
		COMMAND_FAIL(COMMAND_USAGE,
			     "an instance name must have 1 to %d characters and no blanks",
			     NAME_SIZE - 1);
	memcpy(q->u.weight.name, name, strlen(name) + 1);
}

static int weight_set(int argc, char **argv)
{
	struct ipc_request q = { .type = IPC_WEIGHT };
	uint64_t lease_ms = 0;
	uint64_t value;
	const struct command_option options[] = {
		{ "lease", 'l', .number = &lease_ms, .least = WEIGHT_TTL_MS_MIN,
		  .most = WEIGHT_TTL_MS_MAX },
		{ 0 },
	};
	const struct command_line line = {
		"weight set", weight_help, options, 2, 2, "an instance and a number"
	};

	ctl_parse(&line, &argc, &argv);
	weight_take_name(&q, argv[0]);
	if (!number_read(argv[1], UINT32_MAX, &value))
		return command_refuse(COMMAND_USAGE, "weight %s: must be 0 to 4294967295", argv[1]);
	q.u.weight.value = (uint32_t)value;
	q.u.weight.lease_ms = (uint32_t)lease_ms;
	(void)ctl_answer(&q);
	return COMMAND_DONE;
}

static int weight_clear(int argc, char **argv)
{
	const struct command_line line = { "weight clear", weight_help, nullptr, 1, 1,
					   "one instance" };
	struct ipc_request q = { .type = IPC_WEIGHT_CLEAR };

	ctl_parse(&line, &argc, &argv);
	weight_take_name(&q, argv[0]);
	(void)ctl_answer(&q);
	return COMMAND_DONE;
}

static int weight_list(int argc, char **argv)
{
	const struct ipc_request q = { .type = IPC_WEIGHT_LIST };
	enum command_form form = ctl_parse_form("weight list", weight_help, "text or json", argc,
						argv);

	(form == FORM_JSON ? weight_print_json : weight_print)(&ctl_answer(&q)->weights);
	return COMMAND_DONE;
}

int weight_main(int argc, char **argv)
{
	static const struct command_choice choices[] = {
		{ "set", weight_set },
		{ "clear", weight_clear },
		{ "list", weight_list },
		{ nullptr, nullptr },
	};

	return command_choose(choices, "weight", weight_help, argc, argv);
}
