/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What a plan shows, what a change keeps, and how it is taken back. */
#include <fcntl.h>
#include <sys/stat.h>

#include "fixture_change_pair.h"
#include "qarbctl/change/change.h"
#include "qarbctl/change/edit/device.h"
#include "qarbctl/change/edit/revert.h"
#include "qarbctl/node/unfinished.h"
#include "sys/smallfile.h"

/* in: text, nullptr for any. */
static int count_dated_copies(int node, const char *text)
{
	static const char prefix[] = HISTORY "/corosync.conf.2";
	int count = 0;

	for (int i = 0; i < MOCK_FILES; i++) {
		const struct mock_file *f = &mock->node[node].file[i];

		if (strncmp(f->path, prefix, strlen(prefix)) == 0 &&
		    (text == nullptr || strcmp(f->text, text) == 0))
			count++;
	}
	return count;
}

static void a_refusal_names_the_real_mistake_and_the_right_command(void **)
{
	begin(one_witness);
	demand(run(set, "--yes", "algorithm=FFSPLIT") == COMMAND_FAILED);
	demand(said("must be one of lms, ffsplit") && !said("votes ="));
	demand(run(set, "--yes", "timeout=5000") == COMMAND_USAGE && said("timing --apply"));
	mock_put(1, CTL_CONFIG, FILE_OF(PAIR, QARB_WITH("   witness: w2\n")));
	demand(run(remove, "--yes") == COMMAND_UNSAFE && said("'qarbctl arbiter sync'"));
	demand(mock->changes == 0);
}

static void sbd_is_shown_that_two_node_has_ended(void **)
{
	begin(two_node);
	demand(run(setup, "--yes", "witness:w1") == 0);
	for (int n = 1; n <= 2; n++)
		demand(strstr(mock->log,
			      text_make("node%d: corosync-cfgtool -R \n"
					"node%d: corosync-cmapctl -s quorum.two_node u8 0 \n",
					n, n)));
	mock->log[0] = 0;
	demand(run(remove, "--yes") == 0 && strstr(mock->log, "cmapctl") == nullptr);
}

static void the_plan_shows_the_diff_and_the_cost(void **)
{
	begin(two_node);
	demand(run(setup, "--dry-run", "--verbose", "witness:w1") == 0);
	demand(said("\n- two_node:\t1\n") && said("\n+   witness: w1\n"));
	demand(said("\n- config_version: 7\n+ config_version: 8\n"));
	demand(said("cost: without the arbiter, quorum needs 2 of 2 nodes (now 1). With it"));
	begin(one_witness);
	demand(run(setup, "--dry-run", "witness:w3") == 0 && !said("quorum needs"));
	demand(said("stop using the witness w1"));
	demand(run(timing, "--apply", "-nv", "--token=5000") == 0 && said("nothing is restarted"));
	demand(said("\n+ token: 5000\n") && said("  11.0 s\n"));
	demand(mock->changes == 0);
}

static void each_change_that_is_made_leaves_a_dated_copy(void **)
{
	begin(qdevice);
	mock->no_vote = true;
	demand(run(setup, "--yes", "witness:w1") == 1 && count_dated_copies(0, nullptr) == 0);
	mock->no_vote = false;
	demand(run(setup, "--yes", "witness:w1") == 0 && run(setup, "--yes", "witness:w3") == 0);
	for (int n = 0; n < 2; n++)
		demand(count_dated_copies(n, qdevice) == 1 && count_dated_copies(n, nullptr) == 2);
}

static void a_file_that_differs_is_refused_with_its_line(void **)
{
	begin(two_node);
	mock_put(1, CTL_CONFIG, FILE_OF(PAIR, " # for 2\n two_node:\t1\n"));
	demand(run(setup, "--yes", "witness:w1") == COMMAND_UNSAFE);
	demand(said("(line 18 is ' # for 2' instead of ' # for two')"));
}

static bool file_has(const char *path, const char *text)
{
	char line[16];

	return smallfile_read_line(path, line, sizeof(line)) && strcmp(line, text) == 0;
}

static void a_file_keeps_its_links_owner_and_group(void **)
{
	char directory[] = "/tmp/qarb-links-XXXXXX", file[64], soft[64], hard[64];
	struct stat before = {}, after = {};
	bool good;

	assert_non_null(mkdtemp(directory));
	(void)snprintf(file, sizeof(file), "%s/file", directory);
	(void)snprintf(soft, sizeof(soft), "%s/soft", directory);
	(void)snprintf(hard, sizeof(hard), "%s/hard", directory);
	good = __real_local_write(file, "old\n", 0640) && symlink("file", soft) == 0;
	(void)!chown(file, 3, 4); /* Only root can. */
	good = good && stat(file, &before) == 0 && __real_local_write(soft, "longer\n", 0644) &&
	       file_has(file, "longer") && stat(file, &after) == 0;
	good = good && link(file, hard) == 0 && __real_local_write(soft, "new", 0644) &&
	       file_has(hard, "new");
	(void)unlink(file);
	(void)unlink(soft);
	(void)unlink(hard);
	(void)__real_rmdir(directory);
	assert_true(good);
	assert_int_equal(after.st_uid, before.st_uid);
	assert_int_equal(after.st_gid, before.st_gid);
	assert_int_equal(after.st_mode, before.st_mode);
}

/* Whether both nodes run with this file, whatever its version, and with nothing else. */
static bool cluster_has(const char *text)
{
	bool qarb = strstr(text, "model: qarb") != nullptr;

	for (int i = 0; i < 2; i++) {
		const struct mock_node *n = &mock->node[i];

		if (!node_same(mock_text(i, CTL_CONFIG), text) || !node_same(n->loaded, text) ||
		    n->masked || n->qarbd != qarb || n->enabled != qarb ||
		    n->qdevice != (strstr(text, "model: net") != nullptr) ||
		    mock_text(i, NODE_SAVED_OLD) != nullptr ||
		    (!qarb && mock_text(i, UNIT_WHOLE) != nullptr))
			return false;
	}
	return !mock->maintenance;
}

static bool loaded(const char *text)
{
	return strstr(mock->node[0].loaded, text) != nullptr &&
	       strstr(mock->node[1].loaded, text) != nullptr;
}

/* An administrator replaces the first `old` in the file of both nodes, and reloads it. */
static void edit(const char *old, const char *new)
{
	const char *text = mock_text(0, CTL_CONFIG), *at = strstr(text, old);

	assert_non_null(at);
	text = text_make("%.*s%s%s", (int)(at - text), text, new, at + strlen(old));
	put_everywhere(CTL_CONFIG, text);
	for (int n = 0; n < 2; n++)
		(void)snprintf(mock->node[n].loaded, MOCK_TEXT_SIZE, "%s", text);
}

static void begin_with_setup(const char *text)
{
	begin(text);
	put_everywhere("/var/lib/pcsd/known-hosts", "");
	demand(run(setup, "--yes", "witness:w1") == 0);
	mock->log[0] = 0;
	mock->changes = 0;
}

static void set_refuses_bad_input(void **)
{
	static const char *const words[] = { "", "=1", "evict", ".a=1", "a.=1", "a..b=1", "a b=1" };

	begin(one_witness);
	for (size_t i = 0; i < ARRAY_SIZE(words); i++)
		demand(run(set, "--yes", words[i]) == COMMAND_USAGE && said("must be KEY=VALUE"));
	demand(run(set, "--yes", "colt_start=all") == 1 && said("unknown key"));
	demand(run(set, "--yes", "cold_start=some") == 1 && said("cold_start = some"));
	demand(run(set, "--yes", "cold_start=all\n}") == 1 && said("a line end"));
	demand(run(set, "--yes", "witness=") == COMMAND_UNSAFE && said("no arbiter"));
	demand(run(set, "--yes", "gateway=") == 0 && said("gateway is not set"));
	put_everywhere(MOCK_PVE, one_witness);
	demand(run(set, "--yes", "on_arbiter=/bin/a b") == COMMAND_USAGE && said("Proxmox"));
	demand(mock->changes == 0);
	begin(qdevice);
	demand(run(set, "--yes", "evict=off") == 1 && said("first run 'qarbctl setup'"));
}

static void set_writes_and_removes_keys_with_a_reload(void **)
{
	begin(one_witness);
	demand(run(set, "--yes", "cold_start=all", "heuristics.a.program=/bin/echo $x='1'") == 0);
	demand(loaded("   cold_start: all\n") && loaded("     program: /bin/echo $x='1'\n"));
	demand(run(set, "--yes", "cold_start=all") == 0 && said("Nothing to do"));
	demand(run(set, "--yes", "cold_start=", "heuristics.a.program=") == 0);
	demand(cluster_has(one_witness) && strstr(mock->log, "systemctl") == nullptr);
}

static void set_ends_only_when_qarbd_has_the_value(void **)
{
	begin(one_witness);
	mock->node[1].keeps_cold_start = true;
	demand(run(set, "--yes", "cold_start=all") == 1 && said("not taken the new settings"));
	demand(cluster_has(one_witness));
}

bool __wrap_nowayout_is(const char *class, const char *device);

bool __wrap_nowayout_is(const char *, const char *device)
{
	return strcmp(device, "/dev/watchdog7") == 0;
}

static void qarbd_is_not_stopped_to_leave_a_watchdog_with_nowayout(void **)
{
	begin(FILE_OF(PAIR, QARB_WITH("   witness: w1\n   watchdog: /dev/watchdog7\n")));
	demand(run(set, "--yes", "watchdog=") == COMMAND_UNSAFE && said("nowayout"));
	demand(run(remove, "--yes") == COMMAND_UNSAFE && said("nowayout"));
	demand(mock->changes == 0);
}

static void the_votes_follow_the_algorithm(void **)
{
	static struct conf f;

	begin(one_witness);
	demand(run(set, "--yes", "algorithm=ffsplit") == 0 && loaded("  votes: 1\n"));
	demand(run(set, "--yes", "algorithm=") == 0 && cluster_has(one_witness));
	conf_begin(&f, FILE_OF(PAIR " node {\n  nodeid: 3\n  quorum_votes: 3\n }\n", MODEL_NET));
	conf_fit_votes(&f, ALGORITHM_LMS);
	assert_string_equal(config_find(&f.items, "quorum.device.votes"), "4");
}

static void undo_takes_back_the_last_change_once(void **)
{
	begin(one_witness);
	demand(run(undo, "--yes") == 0 && said("Nothing to do"));
	demand(run(arbiter, "replace", "--yes", "witness", "witness:w3") == 0 && loaded("w3"));
	mock_here = 1;
	demand(run(undo, "-yv") == 0 && said("\n+   witness: w1\n"));
	mock_here = 0;
	demand(cluster_has(one_witness) && mock_version(mock->node[0].loaded) == 9);
	demand(run(undo, "--yes") == 0 && said("Nothing to do"));
	demand(run(set, "--yes", "evict=off") == 0);
	demand(run(setup, "--undo", "--yes") == 0 && said("Nothing to do") && loaded("evict: off"));
}

static void undo_keeps_what_others_have_changed(void **)
{
	begin(one_witness);
	demand(run(set, "--yes", "evict=off", "cold_start=all", "heuristics.a.program=/bin/a") ==
	       0);
	edit("cold_start: all", "cold_start: last");
	edit("# ours", "# theirs");
	demand(run(undo, "--yes") == 0 && said("cold_start stays as it is: it was edited since"));
	demand(loaded("# theirs") && loaded("cold_start: last") && !loaded("evict"));
	demand(!loaded("heuristics"));
	put_everywhere(CTL_CONFIG, qdevice);
	put_everywhere(HISTORY "/last/before.conf", one_witness);
	put_everywhere(HISTORY "/last/after.conf", one_witness);
	demand(run(undo, "--yes") == 1 && said("another quorum device"));
}

static void remove_gives_the_old_file_and_the_old_device(void **)
{
	const char *const texts[] = { two_node, qdevice };

	for (size_t i = 0; i < ARRAY_SIZE(texts); i++) {
		begin_with_setup(texts[i]);
		demand(run(undo, "--yes") == 0 && cluster_has(texts[i]));
		begin_with_setup(texts[i]);
		demand(run(set, "--yes", "evict=off") == 0);
		demand(run(arbiter, "add", "--yes", "witness:w2", "witness:w3") == 0);
		demand(run(remove, "--yes") == 0 && said("qarb is removed") &&
		       cluster_has(texts[i]));
		demand(mock_version(mock->node[1].loaded) == 11);
		demand(run(remove, "--yes") == 0 && said("Nothing to do"));
		mock->log[0] = 0;
		demand(run(undo, "--yes") == 0 && loaded("evict: off") && mock_votes(1));
		demand(run(remove, "--yes") == 0 && cluster_has(texts[i]));
	}
}

static void remove_keeps_what_others_have_changed(void **)
{
	begin_with_setup(qdevice);
	edit("}\nnodelist", " # slow\n token: 3001\n}\nnodelist");
	demand(run(remove, "--yes") == 0 && loaded(" # slow\n token: 3001\n"));
	edit(" # slow\n token: 3001\n", "");
	demand(cluster_has(qdevice));
}

static void remove_follows_a_new_node_list(void **)
{
	static struct conf f;
	struct past_changes_change setup = {
		.before = FILE_OF(PAIR, " expected_votes: 2\n" TWO_NODE),
		.after = FILE_OF(
			NODE(1) " node {\n  ring0_addr: 10.0.0.2\n  nodeid: 2\n  name: b\n }\n",
			QARB_WITH("")),
	};

	conf_begin(&f, "totem {\n\tcluster_name: lab\n}\nnodelist {\n"
		       "\tnode {\n\t\tnodeid: 2\n\t\tname: b\n\t}\n"
		       "\tnode {\n\t\tnodeid: 3\n\t\tname: c\n\t}\n" NODE(1) "}\n"
									     "quorum {\n" QARB_WITH(
										     "") "}\n");
	revert_setup(&f, setup, false);
	assert_string_equal(f.text,
			    "totem {\n\tcluster_name: lab\n}\nnodelist {\n"
			    "\tnode {\n\t\tnodeid: 2\n\t}\n"
			    "\tnode {\n\t\tnodeid: 3\n\t\tname: c\n\t}\n" NODE(1) "}\n"
										  "quorum {\n}\n");
}

static void remove_without_a_history_leaves_no_device(void **)
{
	begin(one_witness);
	demand(run(timing, "--apply", "--yes", "--profile=fast-patient") == 0 &&
	       loaded("consensus"));
	demand(run(remove, "--yes") == 0 && said("gets no device") && said("only fencing decides"));
	demand(loaded("two_node: 1") && !loaded("device") && !loaded("consensus"));
}

static void remove_refuses_what_cannot_work(void **)
{
	begin_with_setup(qdevice);
	mock->agents = true;
	demand(run(remove, "--yes") == COMMAND_UNSAFE && said("remove them first"));
	mock->agents = false;
	mock->no_qnetd = true;
	demand(run(remove, "--yes") == 1 && said("on qnetd, port 5403: Connection refused"));
	demand(mock->changes == 0);
	mock->no_qnetd = false;
	mock->qnetd_refuses = true;
	demand(run(remove, "--yes") == 1 && said("does not vote") && said("as it was before"));
	demand(mock_votes(0) && mock_votes(1) && mock_text(1, UNIT_WHOLE) != nullptr);
	demand(run(remove, "--yes", "--no-device") == 0 && loaded("two_node: 1") && !loaded("net"));
	demand(said("pcmk_delay_max"));
}

/* The mock fails a test as soon as both sides of a split could have quorum.
 * in: back, whether an unfinished change is then taken back instead of finished. */
static void try_faults(int (*command)(int, char **), const char *text, enum mock_fault fault,
		       bool back)
{
	static const char *const argv[] = { "command", "--yes", nullptr };
	static struct mock start;
	int stride = mock_stride(7);
	int changes;

	begin_with_setup(text);
	start = *mock;
	demand(mock_run(command, argv) == 0);
	changes = mock->changes;
	for (int at = 1 + ((int)fault + back) % stride; at <= changes; at += stride) {
		*mock = start;
		mock->fault = fault;
		mock->fault_at = at;
		(void)mock_run(command, argv);
		mock->lost = false;
		if (back && unfinished_exists())
			demand(run(setup, "--undo", "--yes") == 0 &&
			       cluster_has(start.node[0].loaded));
		else
			demand(mock_run(command, argv) == 0 && cluster_has(text));
	}
}

static void remove_and_undo_survive_a_fault_at_any_point(void **)
{
	for (enum mock_fault fault = FAULT_FAIL; fault <= FAULT_NODE_LOST; fault++) {
		for (int back = 0; back < 2; back++) {
			try_faults(remove_main, two_node, fault, back);
			try_faults(remove_main, qdevice, fault, back);
		}
		try_faults(undo_main, qdevice, fault, false);
	}
}

static void undo_takes_back_an_unfinished_change_before_a_finished_one(void **)
{
	begin(one_witness);
	demand(run(set, "--yes", "evict=off") == 0);
	mock->fault = FAULT_KILL;
	mock->fault_at = mock->changes + 12;
	demand(run(set, "--yes", "cold_start=all") == 128 + SIGKILL && unfinished_exists());
	demand(unfinished_keeps_the_arbiters());
	demand(run(undo, "--yes") == 0 && loaded("evict: off") && !loaded("cold_start"));
	demand(run(undo, "--yes") == 0 && cluster_has(one_witness));
}

static void an_unfinished_undo_names_the_way_back(void **)
{
	begin(one_witness);
	demand(run(set, "--yes", "evict=off") == 0);
	mock->fault = FAULT_NODE_LOST;
	mock->fault_at = mock->changes + 12;
	demand(run(undo, "--yes") == 1 && said("go back with 'qarbctl setup --undo'"));
	mock->lost = false;
	demand(run(setup, "--undo", "--yes") == 0 && loaded("evict: off"));
}

static void undo_names_the_only_key_if_that_was_edited(void **)
{
	begin(one_witness);
	demand(run(set, "--yes", "cold_start=all") == 0);
	edit("cold_start: all", "cold_start: last");
	demand(run(undo, "--yes") == 0 && said("cold_start stays as it is") &&
	       said("Nothing to do"));
}

static void the_undo_of_a_removal_still_knows_the_original_device(void **)
{
	begin_with_setup(qdevice);
	demand(run(remove, "--yes", "--no-device") == 0 && run(undo, "--yes") == 0);
	demand(run(remove, "--yes") == 0 && cluster_has(qdevice));
}

static void an_arbiter_with_a_new_address_is_not_emptied(void **)
{
	begin(one_witness);
	demand(run(arbiter, "replace", "--yes", "witness:w1", "witness:w1.example.org") == 0);
	demand(!said("disk init"));
	demand(run(undo, "--yes") == 0 && !said("disk init"));
}

static void remove_names_an_arbiter_that_it_could_not_empty(void **)
{
	begin(one_witness);
	demand(run(remove, "--yes") == 0 && !said("could not be emptied"));
	begin(one_witness);
	put_everywhere(CREDENTIALS_DIR "/w1.psk", "wrong");
	demand(run(remove, "--yes") == 0 && said("witness:w1/lab could not be emptied"));
	demand(said("'qarbctl disk init --force --label witness witness:w1/lab'"));
}

static void set_warns_where_a_new_gateway_does_not_answer(void **)
{
	begin(one_witness);
	mock->node[0].router_answers = true;
	demand(run(set, "--dry-run", "gateway=auto") == 0 && !said("warning: 10.0.0.1: check g"));
	demand(said("warning: 10.0.0.2: check gateway would fail here: exit status 1: 0 of 1"));
	demand(run(set, "--yes", "gateway=atuo") == 0 && said("gateway would fail here"));
	demand(run(set, "--yes", "cold_start=all") == 0 && !said("would fail here"));
}

static void forget_setup(int node)
{
	for (struct mock_file *f = mock->node[node].file; f < mock->node[node].file + MOCK_FILES;
	     f++)
		if (strncmp(f->path, HISTORY, strlen(HISTORY)) == 0)
			memset(f, 0, sizeof(*f));
}

static void remove_on_a_replaced_node_drops_no_device_that_its_peer_knows(void **)
{
	begin_with_setup(qdevice);
	forget_setup(0);
	mock->changes = 0;
	demand(run(remove, "--yes") == COMMAND_UNSAFE && mock->changes == 0 && !said("Plan"));
	demand(said("node2: it knows the quorum device") && said("--no-device"));
	demand(run(remove, "--yes", "--no-device") == 0 && loaded("two_node: 1"));
	begin_with_setup(two_node);
	forget_setup(0);
	demand(run(remove, "--yes") == 0 && loaded("two_node: 1"));
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_refusal_names_the_real_mistake_and_the_right_command),
		cmocka_unit_test(sbd_is_shown_that_two_node_has_ended),
		cmocka_unit_test(the_plan_shows_the_diff_and_the_cost),
		cmocka_unit_test(each_change_that_is_made_leaves_a_dated_copy),
		cmocka_unit_test(a_file_that_differs_is_refused_with_its_line),
		cmocka_unit_test(a_file_keeps_its_links_owner_and_group),
		cmocka_unit_test(set_refuses_bad_input),
		cmocka_unit_test(set_writes_and_removes_keys_with_a_reload),
		cmocka_unit_test(set_ends_only_when_qarbd_has_the_value),
		cmocka_unit_test(qarbd_is_not_stopped_to_leave_a_watchdog_with_nowayout),
		cmocka_unit_test(the_votes_follow_the_algorithm),
		cmocka_unit_test(undo_takes_back_the_last_change_once),
		cmocka_unit_test(undo_keeps_what_others_have_changed),
		cmocka_unit_test(remove_gives_the_old_file_and_the_old_device),
		cmocka_unit_test(remove_keeps_what_others_have_changed),
		cmocka_unit_test(remove_follows_a_new_node_list),
		cmocka_unit_test(remove_without_a_history_leaves_no_device),
		cmocka_unit_test(remove_refuses_what_cannot_work),
		cmocka_unit_test(remove_and_undo_survive_a_fault_at_any_point),
		cmocka_unit_test(undo_takes_back_an_unfinished_change_before_a_finished_one),
		cmocka_unit_test(an_unfinished_undo_names_the_way_back),
		cmocka_unit_test(undo_names_the_only_key_if_that_was_edited),
		cmocka_unit_test(the_undo_of_a_removal_still_knows_the_original_device),
		cmocka_unit_test(an_arbiter_with_a_new_address_is_not_emptied),
		cmocka_unit_test(remove_names_an_arbiter_that_it_could_not_empty),
		cmocka_unit_test(set_warns_where_a_new_gateway_does_not_answer),
		cmocka_unit_test(remove_on_a_replaced_node_drops_no_device_that_its_peer_knows),
	};

	return cmocka_run_group_tests(tests, nullptr, nullptr);
}
