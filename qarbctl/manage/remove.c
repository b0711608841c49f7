/* SPDX-License-Identifier: GPL-2.0-or-later */
/* qarbctl remove: gives the cluster the quorum device that it had before qarb, or none. */
#include "qarbctl/change/change.h"
#include "qarbctl/change/edit/device.h"
#include "qarbctl/change/qdevice/giveback.h"
#include "qarbctl/change/edit/revert.h"
#include "qarbctl/node/boot_wait.h"
#include "qarbctl/node/unfinished.h"

static const char remove_help[] =
	"Usage: qarbctl remove [OPTION]...\n"
	"Take qarb out of this running cluster.  The cluster gets the quorum device that it had\n"
	"before 'qarbctl setup', or none.  Run it on one node.\n"
	"\n"
	"      --no-device       do not return to corosync-qdevice\n" CHANGE_HELP;

/* An earlier run may have been on a node with another history.  returns: its new file, or
 * nullptr. */
static const char *remove_unfinished_goal(bool no_device)
{
	static struct node_file goal;
	const char *text = unfinished_goal();

	if (text == nullptr)
		return nullptr;
	node_parse_as(&goal, text, unfinished_goal_is_taken_over());
	if (goal.device == NODE_QARB || (no_device && goal.device != NODE_NO_DEVICE))
		return nullptr;
	return text;
}

/* Without qarbd nothing would keep this node from serving its old data. */
static void remove_refuse_if_waiting(void)
{
	const struct ipc_status *s = local_ask_qarbd();

	if (boot_wait_reason() != nullptr || (s != nullptr && s->arb.reason == REASON_COLD_START))
		COMMAND_FAIL(COMMAND_UNSAFE,
			     "this node waits for one that may have newer data, and would serve "
			     "without qarb: first end the wait as 'qarbctl health' says");
}

int remove_main(int argc, char **argv)
{
	static struct conf f;
	struct change_options o = {};
	bool no_device = false;
	const struct command_option options[] = {
		{ "no-device", 0, .flag = &no_device },
		CHANGE_OPTIONS(o),
		{ 0 },
	};
	const struct command_line line = { "remove", remove_help, options, 0, 0, nullptr };
	int code = COMMAND_GO_ON;
	const char *goal;

	ctl_parse(&line, &argc, &argv);
	change_begin(&f);
	if (!unfinished_exists())
		remove_refuse_if_waiting();
	if (!no_device && !unfinished_exists())
		code = giveback_if_alone(&o, &f);
	if (code != COMMAND_GO_ON)
		return code;
	goal = remove_unfinished_goal(no_device);
	if (goal != nullptr) {
		conf_begin(&f, goal);
		f.taken_over = false;
	} else if (conf_has_qarb(&f)) {
		struct past_changes_change setup = past_changes_find(HISTORY_SETUP);

		o.lacks_history = setup.before == nullptr && !no_device;
		revert_setup(&f, setup, no_device);
	}
	return change_apply(&o, &f);
}
