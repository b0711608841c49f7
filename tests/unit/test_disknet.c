/* SPDX-License-Identifier: GPL-2.0-or-later */
/* `qarbctl disk` with the address of a witness in the place of a device. */
#include "fixture_tool.h"

#include <netdb.h>

#include "fixture_witness.h"
#include "arbiter/access.h"
#include "arbiter/witness/witness.h"
#include "qarbctl/disk/disk.h"

static char keys[BLKDEV_PATH_SIZE + 8];
static char target[BLKDEV_PATH_SIZE];
static uint32_t port;

/* Run `qarbctl disk` with these words, ended by nullptr. */
#define disk(...) call(disk_main, "disk", __VA_ARGS__)

int __real_getaddrinfo(const char *host, const char *service, const struct addrinfo *hints,
		       struct addrinfo **list);
int __wrap_getaddrinfo(const char *host, const char *service, const struct addrinfo *hints,
		       struct addrinfo **list);

/* The real name service may be slow, or missing. */
int __wrap_getaddrinfo(const char *host, const char *service, const struct addrinfo *hints,
		       struct addrinfo **list)
{
	return strstr(host, ".invalid") != nullptr ? EAI_NONAME
						   : __real_getaddrinfo(host, service, hints, list);
}

static int begin(void **)
{
	port = witness_free_port();
	witness_start_at(port, "on");
	(void)snprintf(keys, sizeof(keys), "%s/tls", witness_state);
	access_use_keys(keys);
	(void)snprintf(target, sizeof(target), "witness:127.0.0.1:%u/demo", port);
	return 0;
}

static int end(void **)
{
	witness_kill();
	witness_remove_state();
	return 0;
}

static void make_disk(void)
{
	if (disk("init", "--label", "w1", "--config", conf, target, nullptr) != 0)
		fail_msg("%s", err);
}

static void what_is_wrong_is_named_in_one_line(void **)
{
	char text[BLKDEV_PATH_SIZE];

	refused(disk("dump", "witness:", nullptr), 2, "a host must be a name");
	refused(disk("dump", "witness:a\033[2J\nb", nullptr), 2, "witness:a?[2J?b: a host must be");
	refused(disk("dump", "witness:127.0.0.1:0", nullptr), 2, "the port must be a number");
	refused(disk("dump", "witness:127.0.0.1/a/b", nullptr), 2, "the export must be a name");
	refused(disk("dump", "witness:nohost.invalid/demo", nullptr), 1, "host nohost.invalid: ");
	(void)snprintf(text, sizeof(text), "witness:127.0.0.1:%u/demo", witness_free_port());
	refused(disk("dump", text, nullptr), 1,
		"connection refused, so no witness is listening; check host "
		"and port");
	(void)snprintf(text, sizeof(text), "%.200s?tls=off", target);
	refused(disk("dump", text, nullptr), 1, "the witness requires TLS");
	refused(disk("dump", target, nullptr), 1, "no quorum disk");
	refused(disk("repair", target, nullptr), 1, "see qarbctl disk init");
	refused(disk("probe", "--write", target, nullptr), 4, "no quorum disk");
	refused(disk("init", "--lab", "--label", "w1", "--config", conf, target, nullptr), 2,
		"a witness: --lab is for regular files");
}

static void a_node_without_the_keys_is_refused(void **)
{
	char path[BLKDEV_PATH_SIZE + 16];

	access_use_keys("/nonexistent");
	refused(disk("dump", target, nullptr), 1, "no keys in /nonexistent: put the key");
	fixture_path(".", keys);
	fixture_path("keys.psk", path);
	assert_true(fixture_file("keys.psk", 0, path));
	assert_true(fixture_put(path, "qarb:01234567\n", 14, 0));
	access_use_keys(keys);
	refused(disk("dump", target, nullptr), 1, "the witness rejects this node's key");
	(void)unlink(path);
}

static void a_disk_is_made_and_shown_as_on_a_device(void **)
{
	make_disk();
	assert_non_null(strstr(out, "quorum disk 'w1' of cluster 'demo', 2 nodes"));
	refused(disk("init", "--label", "w2", "--config", conf, target, nullptr), 4,
		"already quorum disk 'w1' of this cluster, or of another cluster named 'demo' "
		"(--force overwrites it)");
	assert_int_equal(disk("list", target, nullptr), 0);
	assert_non_null(strstr(out, "w1 "));
	assert_int_equal(disk("dump", target, nullptr), 0);
	assert_non_null(strstr(out, "slot 1, node 2: never started"));
	assert_int_equal(disk("repair", target, nullptr), 0);
	assert_non_null(strstr(out, "nothing to repair"));
	assert_int_equal(disk("probe", "--write", "--seconds", "1", target, nullptr), 0);
	assert_non_null(strstr(out, "failed: 0"));
	assert_non_null(strstr(out, "packets: qarbctl timing --suggest --round-trip="));
	assert_int_equal(
		disk("init", "--force", "--label", "w2", "--config", conf, target, nullptr), 0);
	assert_int_equal(disk("list", target, nullptr), 0);
	assert_non_null(strstr(out, "w2 "));
}

static void the_cluster_names_the_export(void **)
{
	char text[BLKDEV_PATH_SIZE];

	(void)snprintf(text, sizeof(text), "witness:127.0.0.1:%u", port);
	assert_int_equal(disk("init", "--label", "w1", "--config", conf, text, nullptr), 0);
	assert_int_equal(disk("dump", target, nullptr), 0);
	refused(disk("init", "--label", "w1", "--cluster", "a/b", "--config", conf, text, nullptr),
		2, "has no cluster name that is valid");
}

static void what_is_corrupt_is_repaired(void **)
{
	char path[BLKDEV_PATH_SIZE + 16];
	uint8_t block[SLOTWIRE_SIZE];

	make_disk();
	witness_kill();
	memset(block, 0x33, sizeof(block));
	(void)snprintf(path, sizeof(path), "%s/demo.disk", witness_state);
	assert_true(fixture_put(path, block, sizeof(block), 0));
	assert_true(fixture_put(path, block, sizeof(block), HEADWIRE_SLOT_OFFSET));
	assert_true(fixture_put(path, block, sizeof(block), HEADWIRE_SLOT_OFFSET + SLOTWIRE_SIZE));
	witness_start_at(port, "on");
	assert_int_equal(disk("repair", target, nullptr), 1);
	assert_int_equal(disk("repair", "--header", target, nullptr), 0);
	assert_int_equal(disk("repair", "--clear-slot", "1", "--confirm", "--all-nodes-stopped",
			      target, nullptr),
			 0);
	assert_int_equal(disk("repair", target, nullptr), 0);
}

#define with_witness(test) cmocka_unit_test_setup_teardown(test, begin, end)

int main(void)
{
	const struct CMUnitTest tests[] = {
		with_witness(what_is_wrong_is_named_in_one_line),
		with_witness(a_node_without_the_keys_is_refused),
		with_witness(a_disk_is_made_and_shown_as_on_a_device),
		with_witness(the_cluster_names_the_export),
		with_witness(what_is_corrupt_is_repaired),
	};

	return cmocka_run_group_tests(tests, make_folder, remove_folder);
}
