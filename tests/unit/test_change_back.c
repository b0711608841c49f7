/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What a plan shows, what a change keeps, and how it is taken back. */
#include <fcntl.h>
#include <sys/stat.h>

#include "fixture_change.h"
#include "qarbctl/change/change.h"
#include "qarbctl/change/history.h"
#include "sys/smallfile.h"

#define NODE(id) " node {\n  ring0_addr: 10.0.0." #id "\n  nodeid: " #id "\n }\n"
#define PAIR NODE(1) NODE(2)
#define FILE_OF(nodes, quorum)                                                                     \
	"# ours\ntotem {\n cluster_name: lab\n config_version: 7\n}\nnodelist {\n" nodes           \
	"}\nquorum {\n provider: corosync_votequorum\n" quorum "}\n"
#define TWO_NODE " # for two\n two_node:\t1\n"
#define QDEVICE                                                                                    \
	" device {\n  votes: 1\n  model: net\n  net {\n   # in the cellar\n   host: qnetd\n"       \
	"   algorithm: ffsplit\n  }\n }\n"
#define QARB_WITH(keys)                                                                            \
	" device {\n  model: qarb\n  timeout: 1125\n  sync_timeout: 2250\n  qarb {\n" keys         \
	"  }\n }\n"

#define run(command, ...)                                                                          \
	mock_run(command##_main, (const char *const[]){ #command, __VA_ARGS__, NULL })
#define said(text) (strstr(mock_output, text) != NULL)
#define demand(condition)                                                                          \
	do {                                                                                       \
		if (!(condition))                                                                  \
			fail_msg("%s, fault at %d:\n%s%s", #condition, mock->fault_at, mock->log,  \
				 mock_output);                                                     \
	} while (0)

static const char two_node[] = FILE_OF(PAIR, TWO_NODE);
static const char qdevice[] = FILE_OF(PAIR, QDEVICE);
static const char one_witness[] = FILE_OF(PAIR, QARB_WITH("   witness: w1\n"));

static void put_everywhere(const char *path, const char *text)
{
	mock_put(0, path, text);
	mock_put(1, path, text);
}

static void begin(const char *text)
{
	mock_reset(text);
	put_everywhere(CREDENTIALS_DIR "/w1.psk", "key");
}

/* in: text, NULL for any. */
static int count_dated_copies(int node, const char *text)
{
	static const char prefix[] = HISTORY "/corosync.conf.2";
	int count = 0;

	for (int i = 0; i < MOCK_FILES; i++) {
		const struct mock_file *f = &mock->node[node].file[i];

		if (strncmp(f->path, prefix, strlen(prefix)) == 0 &&
		    (text == NULL || strcmp(f->text, text) == 0))
			count++;
	}
	return count;
}

static void the_plan_shows_the_diff_and_the_cost(void **state)
{
	(void)state;
	begin(two_node);
	demand(run(setup, "--dry-run", "witness:w1") == 0);
	demand(said("\n- two_node:\t1\n") && said("\n+   witness: w1\n"));
	demand(said("\n- config_version: 7\n+ config_version: 8\n"));
	demand(said("cost: without the arbiter, quorum needs 2 of 2 nodes (now 1). With it"));
	begin(one_witness);
	demand(run(setup, "--dry-run", "witness:w3") == 0 && !said("quorum needs"));
	demand(said("cost: witness:w1/lab is no longer an arbiter"));
	demand(run(timing, "--apply", "--dry-run", "--token=5000") == 0 && said("does not pause"));
	demand(said("\n+ token: 5000\n") && said("a dead node after 11000 ms (now 6600)"));
	demand(mock->changes == 0);
}

static void each_change_that_is_made_leaves_a_dated_copy(void **state)
{
	(void)state;
	begin(qdevice);
	mock->no_vote = true;
	demand(run(setup, "--yes", "witness:w1") == 1 && count_dated_copies(0, NULL) == 0);
	mock->no_vote = false;
	demand(run(setup, "--yes", "witness:w1") == 0 && run(setup, "--yes", "witness:w3") == 0);
	for (int n = 0; n < 2; n++)
		demand(count_dated_copies(n, qdevice) == 1 && count_dated_copies(n, NULL) == 2);
}

static void a_file_that_differs_is_refused_with_its_line(void **state)
{
	(void)state;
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

static void a_file_keeps_its_links_owner_and_group(void **state)
{
	char directory[] = "/tmp/qarb-links-XXXXXX", file[64], soft[64], hard[64];
	struct stat before = { 0 }, after = { 0 };
	bool good;

	(void)state;
	assert_non_null(mkdtemp(directory));
	(void)snprintf(file, sizeof(file), "%s/file", directory);
	(void)snprintf(soft, sizeof(soft), "%s/soft", directory);
	(void)snprintf(hard, sizeof(hard), "%s/hard", directory);
	good = __real_change_write(file, "old\n", 0640) && symlink("file", soft) == 0;
	(void)!chown(file, 3, 4); /* Only root can. */
	good = good && stat(file, &before) == 0 && __real_change_write(soft, "longer\n", 0644) &&
	       file_has(file, "longer") && stat(file, &after) == 0;
	good = good && link(file, hard) == 0 && __real_change_write(soft, "new", 0644) &&
	       file_has(hard, "new");
	(void)unlink(file);
	(void)unlink(soft);
	(void)unlink(hard);
	(void)rmdir(directory);
	assert_true(good);
	assert_int_equal(after.st_uid, before.st_uid);
	assert_int_equal(after.st_gid, before.st_gid);
	assert_int_equal(after.st_mode, before.st_mode);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(the_plan_shows_the_diff_and_the_cost),
		cmocka_unit_test(each_change_that_is_made_leaves_a_dated_copy),
		cmocka_unit_test(a_file_that_differs_is_refused_with_its_line),
		cmocka_unit_test(a_file_keeps_its_links_owner_and_group),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
