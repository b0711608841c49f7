/* SPDX-License-Identifier: GPL-2.0-or-later */
/* How the commands and the worker use a bucket, and what they report. */
#include "fixture_bucket.h"
#include "qarbd/worker/worker.h"

/* ---- the commands ---- */

static void init_makes_all_objects_and_the_header_last(void **)
{
	assert_int_equal(init(), 0);
	assert_string_equal(mock->last_put.object.name, "header");
	assert_non_null(strstr(mock->last_put.head, "PUT /votes/demo/header "));
	assert_non_null(strstr(mock->last_put.head, "if-none-match: *"));
	assert_string_equal(mock_find("slot-63")->name, "slot-63");
	assert_int_equal(call(disk_main, "disk", "dump", target, nullptr), 0);
	assert_non_null(strstr(out, "slot 1, node 2: never started"));
	assert_int_equal(call(disk_main, "disk", "init", "--label", "b", "--config", conf, target,
			      nullptr),
			 COMMAND_UNSAFE);
}

static void the_trial_names_the_fault_of_a_store(void **state)
{
	static const struct {
		size_t fault; /* a bool of the mock, or 0 */
		const char *header, *step, *why;
	} cases[] = {
		{ offsetof(struct mock_store, checks_early), nullptr, "late-write", "too early" },
		{ offsetof(struct mock_store, throttles_writes), nullptr, "rounds", "429" },
		{ offsetof(struct mock_store, loses_writes), nullptr, "conditions", "ETag" },
		{ 0, "x-amz-version-id: 3sL4kq\r\n", "history", "announces versions" },
		{ 0, "x-amz-version-id: 7e5f\r\n", "history", "If the provider has no such" },
		{ 0, "x-ms-version-id: 2026-01-01T00:00:00Z\r\n", "history", "announces versions" },
		{ 0, "x-amz-replication-status: PENDING\r\n", "history", "announces replication" },
		{ 0, "x-ms-or-1_2: complete\r\n", "history", "announces replication" },
		{ 0, "x-amz-expiration: expiry-date=\"x\"\r\n", "history", "announces expiry" },
	};

	for (size_t i = 0; i < ARRAY_SIZE(cases); i++) {
		if (cases[i].fault != 0)
			*((bool *)mock + cases[i].fault) = true;
		mock->header = cases[i].header;
		assert_int_equal(call(disk_main, "disk", "test", "-o", "json", target, nullptr),
				 COMMAND_UNSAFE);
		if (strstr(out, text_make("\"%s\": \"failed\"", cases[i].step)) == nullptr ||
		    strstr(err, cases[i].why) == nullptr)
			fail_msg("%s%s", out, err);
		(void)end(state);
		(void)begin(state);
	}
	/* Amazon's directory buckets, and a bucket whose versioning is suspended. */
	mock->header = "x-amz-expiration: NotImplemented\r\nx-amz-version-id: null\r\n";
	assert_int_equal(call(disk_main, "disk", "test", target, nullptr), 0);
	assert_non_null(strstr(out, "20 rounds of a write and two reads: best "));
}

/* Requests 1 to 5 test the access, and 6 is the first overwrite. Then the second error of each
 * case hits the rounds, at a write or a read. */
static void the_trial_repeats_an_error_that_passes(void **state)
{
	static const struct {
		int status;
		const char *code;
		uint32_t failing[2];
		bool lands;
	} cases[] = {
		{ 500, "InternalError", { 6, 80 }, true },
		{ 503, "SlowDown", { 1, 80 }, false },
		{ 409, "ConditionalRequestConflict", { 6, 82 }, false },
	};

	for (size_t i = 0; i < ARRAY_SIZE(cases); i++) {
		mock_fail(0, cases[i].status, cases[i].code);
		memcpy(mock->failing, cases[i].failing, sizeof(mock->failing));
		mock->failed_put_lands = cases[i].lands;
		if (call(disk_main, "disk", "test", target, nullptr) != 0)
			fail_msg("%d: %s", cases[i].status, err);
		(void)end(state);
		(void)begin(state);
	}
	mock_fail(100, 503, "SlowDown");
	assert_int_equal(call(disk_main, "disk", "test", target, nullptr), COMMAND_FAILED);
	assert_non_null(strstr(err, "503 SlowDown"));
	assert_int_equal(mock->gets, 3);
	/* The repeated step still finds the fault. */
	mock_fail(0, 500, "InternalError");
	mock->puts = mock->gets = 0;
	mock->failing[0] = 10;
	mock->ignores_conditions = true;
	assert_int_equal(call(disk_main, "disk", "test", target, nullptr), COMMAND_UNSAFE);
	assert_non_null(strstr(err, "ignores If-Match"));
}

static void the_header_records_that_etags_must_be_bare(void **)
{
	mock->wants_bare_etags = true;
	assert_int_equal(init(), 0);
	start_and_read();
	assert_int_equal(write_block(1), RC_OK);
}

static void repair_makes_a_lost_slot_again(void **)
{
	const char *watch;

	make_disk();
	mock_find("slot-1")->name[0] = 0;
	assert_int_equal(call(disk_main, "disk", "repair", target, nullptr), COMMAND_FAILED);
	assert_non_null(strstr(out, "slot 1 of node 2: no copy verifies"));
	if (call(disk_main, "disk", "repair", "--clear-slot", "2", "--confirm",
		 "--all-nodes-stopped", target, nullptr) != 0)
		fail_msg("%s", err);
	/* The owner may rest, although neither a slot nor corosync says so. */
	watch = strstr(out, "takeover time, ");
	assert_non_null(watch);
	assert_true(strtoul(strchr(watch, ',') + 1, nullptr, 10) > REST_MS_WITH_BUCKET);
	start_and_read();
}

/* ---- the worker ---- */

static void a_thread_that_could_not_start_is_tried_again(void **)
{
	make_disk();
	world->no_threads = true;
	start_daemon();
	assert_true(SOON(strstr(trouble()->failure, "a thread cannot be started") != nullptr));
	world->no_threads = false;
	assert_true(SOON(is_open()));
}

static void a_round_of_a_pair_is_one_put_and_two_gets(void **)
{
	make_disk();
	config.policy.hold_ms = PATIENCE_MS;
	start_and_read();
	mock->puts = mock->gets = 0;
	for (uint64_t sequence = 1; sequence <= 10; sequence++)
		assert_true(write_block(sequence) == RC_OK && read_slots() == RC_OK);
	assert_int_equal(mock->puts, 10);
	assert_int_equal(mock->gets, 20);
}

static void a_slow_store_is_not_asked_twice_for_each_write(void **)
{
	make_disk();
	start_and_read();
	mock->delay_us = config.policy.hold_ms * 1000;
	assert_int_equal(write_block(1), RC_OK);
	mock->puts = mock->gets = 0;
	assert_int_equal(write_block(2), RC_OK);
	assert_int_equal(mock->puts + mock->gets, 1);
}

static void a_new_worker_repeats_the_write_of_a_dead_one(void **)
{
	make_disk();
	config.policy.hold_ms = PATIENCE_MS;
	start_and_read();
	mock->holds_put = true;
	submit_write(1);
	shm_wake(shm, PROC_DISK0);
	AWAIT(!mock->holds_put);
	kill_worker();
	fork_worker();
	assert_int_equal(outcome(&shm->diskio[0].write), RC_OK);
	assert_int_equal(write_block(2), RC_OK);
	mock_land_held_put();
	assert_int_equal(sequence_stored(), 2);
}

static void a_bucket_that_was_emptied_or_replaced_is_not_written(void **)
{
	make_disk();
	start_and_read();
	memset(mock->object, 0, sizeof(mock->object));
	assert_int_equal(write_block(1), RC_IO);
	assert_int_equal(trouble()->code, FAILURE_NOT_INITIALISED);
	assert_int_equal(init(), 0);
	mock->puts = 0;
	assert_int_equal(read_slots(), RC_IO);
	assert_int_equal(write_block(1), RC_IO);
	assert_int_equal(trouble()->code, FAILURE_REPLACED);
	assert_int_equal(mock->puts, 0);
}

/* A rule of expiry takes the header first, because only the slots are written again. */
static void a_lost_header_is_reported_and_costs_no_vote(void **)
{
	make_disk();
	start_and_read();
	mock_find("header")->name[0] = 0;
	world->later_ms = 15 * 60 * 1000;
	assert_true(SOON(read_slots() == RC_OK && trouble()->code == FAILURE_HEADER_LOST));
	assert_int_equal(write_block(1), RC_OK);
	assert_int_equal(read_slots(), RC_OK);
	assert_int_equal(trouble()->code, FAILURE_HEADER_LOST);
}

static void a_scratch_object_that_minio_creates_is_no_ignored_condition(void **)
{
	make_disk();
	mock->creates_in_spite_of_etag = true;
	mock_find("scratch")->name[0] = 0;
	start_and_read();
}

static void expect_cause(enum arbiter_failure failure)
{
	struct log_record r;

	start_daemon();
	(void)SOON(trouble()->code != FAILURE_NONE);
	if (trouble()->code != failure || strstr(trouble()->failure, "SECRET") != nullptr)
		fail_msg("not %s: %s", arbiter_failure_words[failure], trouble()->failure);
	kill_worker();
	while (queue_take(&shm->log_lines[PROC_DISK0].queue, &r, sizeof(r)) != 0)
		assert_null(strstr(r.text, "SECRET"));
	assert_int_equal(call(disk_main, "disk", "dump", target, nullptr), COMMAND_FAILED);
	assert_int_equal(access_failure(), failure);
	assert_null(strstr(err, "SECRET"));
}

static void each_answer_has_its_cause(void **)
{
	static const struct {
		const char *code;
		int status;
		enum arbiter_failure failure;
	} cases[] = {
		{ "SignatureDoesNotMatch", 403, FAILURE_WRONG_CREDENTIALS },
		{ "ExpiredToken", 400, FAILURE_EXPIRED_CREDENTIALS },
		{ "AccessDenied", 403, FAILURE_ACCESS_DENIED },
		{ "RequestTimeTooSkewed", 403, FAILURE_WRONG_CLOCK },
		{ "NoSuchBucket", 404, FAILURE_NO_BUCKET },
		{ "TooManyRequests", 429, FAILURE_THROTTLED },
		{ "SlowDown", 503, FAILURE_STORE_UNAVAILABLE },
		{ nullptr, 404, FAILURE_NOT_A_STORE },
	};

	for (size_t i = 0; i < ARRAY_SIZE(cases); i++) {
		mock_fail(INT_MAX, cases[i].status, cases[i].code);
		expect_cause(cases[i].failure);
	}
	mock->header = "Location: /elsewhere\r\nx-amz-bucket-region: eu-west-1\r\n";
	mock_fail(INT_MAX, 307, nullptr);
	expect_cause(FAILURE_WRONG_REGION);
	assert_non_null(strstr(err, "region=eu-west-1"));
	assert_string_equal(mock->last.object.name, "header");
	mock_stop();
	expect_cause(FAILURE_NOT_LISTENING);
	world->no_names = true;
	expect_cause(FAILURE_NO_NAME);
	save_credentials("aws_secret_access_key = SECRET");
	expect_cause(FAILURE_NO_CREDENTIALS);
	world->no_libraries = true;
	expect_cause(FAILURE_NO_LIBCURL);
}

static void new_credentials_are_used_and_a_broken_file_is_not(void **)
{
	make_disk();
	start_and_read();
	mock->key_id = "=SECOND/";
	submit_write(1);
	shm_wake(shm, PROC_DISK0);
	assert_true(SOON(trouble()->code == FAILURE_WRONG_CREDENTIALS));
	save_credentials(
		"aws_access_key_id=SECOND\naws_secret_access_key=S\naws_session_token=T\n");
	assert_int_equal(outcome(&shm->diskio[0].write), RC_OK);
	assert_non_null(strstr(mock->last.head, "x-amz-security-token: T\r"));
	save_credentials("aws_access_key_id=THIRD\n");
	assert_true(SOON(read_slots() == RC_OK && trouble()->key_warning[0] != 0));
	assert_non_null(strstr(trouble()->key_warning, "bucket.credentials: the line aws_secret"));
}

static void azure_gets_the_sas_and_its_expiry_is_named(void **)
{
	make_disk();
	use_address("azure://acct/votes");
	save_credentials("sv=2020-12-06&se=2020-01-31T12%3A30%3A00Z&sig=SECRET%3D\n");
	start_and_read();
	assert_non_null(
		strstr(mock->last_put.head, "PUT /acct/votes/demo/slot-0?sv=2020-12-06&se="));
	assert_non_null(strstr(mock->last_put.head, "x-ms-blob-type: BlockBlob"));
	assert_null(strstr(mock->last_put.head, "authorization"));
	assert_string_equal(trouble()->key_warning,
			    "the SAS is valid only until 2020-01-31 12:30 UTC");
	kill_worker();
	mock_fail(INT_MAX, 403, "AuthenticationFailed");
	expect_cause(FAILURE_EXPIRED_CREDENTIALS);
	assert_non_null(strstr(err, "expired on 2020-01-31 12:30 UTC"));
}

static void proxy_variables_are_ignored(void **)
{
	make_disk();
	/* A request through a proxy would have the whole URL in its first line. */
	assert_int_equal(setenv("http_proxy", text_make("http://127.0.0.1:%u", mock_port), 1), 0);
	assert_int_equal(call(disk_main, "disk", "dump", target, nullptr), 0);
	assert_int_equal(unsetenv("http_proxy"), 0);
	assert_memory_equal(mock->last.head, "GET /votes/", 11);
}

static void the_content_type_is_signed(void **)
{
	make_disk();
	start_and_read();
	assert_non_null(strstr(mock->last_put.head, "SignedHeaders=content-type;host;if-match;"));
}

static void a_store_out_of_reach_names_the_ignored_proxy(void **)
{
	mock_stop();
	assert_int_equal(setenv("https_proxy", text_make("http://127.0.0.1:%u", mock_port), 1), 0);
	assert_int_equal(call(disk_main, "disk", "test", target, nullptr), COMMAND_FAILED);
	assert_non_null(strstr(err, "a proxy is set"));
	world->no_names = true;
	assert_int_equal(call(disk_main, "disk", "test", target, nullptr), COMMAND_FAILED);
	assert_non_null(strstr(err, "a proxy is set"));
	assert_int_equal(unsetenv("https_proxy"), 0);
}

static void a_denial_names_the_rights_for_encryption(void **)
{
	mock_fail(INT_MAX, 403, "AccessDenied");
	assert_int_equal(call(disk_main, "disk", "test", target, nullptr), COMMAND_FAILED);
	assert_non_null(strstr(err, "kms:Decrypt and kms:GenerateDataKey"));
}

static void the_trial_names_the_end_of_a_sas(void **)
{
	use_address("azure://acct/votes");
	save_credentials("se=2036-01-31&ske=2035-01-31&sig=SECRET\n");
	assert_int_equal(call(disk_main, "disk", "test", target, nullptr), 0);
	assert_non_null(strstr(out, "the SAS is valid until 2035-01-31 00:00 UTC"));
}

/* Make a round, which must succeed.  returns: whether the warning about the key has this text. */
static bool round_warns_of(const char *text)
{
	static uint64_t sequence;

	must_write(++sequence);
	must_read();
	return strstr(trouble()->key_warning, text) != nullptr;
}

static void refused_credentials_do_not_replace_those_that_work(void **)
{
	make_disk();
	start_and_read();
	mock->reader_id = "=READER/";
	save_credentials("aws_access_key_id=READER\naws_secret_access_key=S\n");
	AWAIT(round_warns_of("403 AccessDenied"));
	mock->key_id = "=FIRST/";
	save_credentials("aws_access_key_id=SECOND\naws_secret_access_key=S\n");
	AWAIT(round_warns_of("403 InvalidAccessKeyId"));
	assert_int_equal(trouble()->code, FAILURE_NONE);

	/* The provider has learnt the new key meanwhile. */
	mock->key_id = nullptr;
	world->later_ms = 60 * 1000;
	AWAIT(!round_warns_of("refused"));
	assert_non_null(strstr(mock->last_put.head, "=SECOND/"));
}

static void refused_credentials_are_tried_at_once_when_the_previous_ones_end(void **)
{
	make_disk();
	start_and_read();
	mock->key_id = "=FIRST/";
	save_credentials("aws_access_key_id=SECOND\naws_secret_access_key=S\n");
	AWAIT(round_warns_of("refused"));
	mock->key_id = "=SECOND/";
	mock->puts = 0;
	(void)round_warns_of("");
	assert_in_range(mock->puts, 1, 5);
}

static void a_later_setting_of_the_bucket_is_reported_and_costs_no_vote(void **)
{
	make_disk();
	start_and_read();
	mock->header = "x-amz-expiration: rule-id=\"all\"\r\n";
	must_write(1);
	must_read();
	assert_string_equal(trouble()->history, "expiry");
	mock->header = nullptr;
	must_write(2);
	must_read();
	assert_string_equal(trouble()->history, "");
	mock->header = "x-ms-or-1_2: complete\r\n";
	must_read();
	assert_string_equal(trouble()->history, "replication");
}

/* ---- what a release has stored: see tests/golden/stored/README.md ---- */

static void load_object(const char *name)
{
	struct mock_object *o = mock_find(name);
	char path[BLKDEV_PATH_SIZE];
	FILE *f;

	fixture_path(name, path);
	f = fopen(path, "re");
	assert_non_null(f);
	(void)snprintf(o->name, sizeof(o->name), "%s", name);
	o->size = fread(o->body, 1, sizeof(o->body), f);
	assert_int_equal(fclose(f), 0);
}

static void load_bucket(const char *archive)
{
	char command[2 * BLKDEV_PATH_SIZE], name[32];

	(void)snprintf(command, sizeof(command), "tar -xzf %s -C '%s'", archive, folder);
	assert_int_equal(system(command), 0);
	load_object("header");
	for (int i = 0; i < NODES_MAX; i++) {
		(void)snprintf(name, sizeof(name), "slot-%d", i);
		load_object(name);
	}
}

static const char *without_commas(char *text)
{
	for (char *at = strchr(text, ','); at != nullptr; at = strchr(at, ','))
		memmove(at, at + 1, strlen(at));
	return text;
}

/* The output has the lines of this file in their order. It may have new fields between them. */
static void assert_output_has(const char *path)
{
	FILE *f = fopen(path, "re");
	const char *rest = without_commas(out);
	char line[256];

	assert_non_null(f);
	while (rest != nullptr && fgets(line, sizeof(line), f) != nullptr)
		rest = strstr(rest, without_commas(line));
	assert_int_equal(fclose(f), 0);
	if (rest == nullptr)
		fail_msg("no %sin:\n%s", line, out);
}

static void a_bucket_of_release_0_4_0_is_read_and_written(void **)
{
	uint64_t next;

	load_bucket("tests/golden/stored/0.4.0/bucket.tar.gz");
	assert_int_equal(call(disk_main, "disk", "dump", "--output-as=json", target, nullptr), 0);
	assert_output_has("tests/golden/stored/0.4.0/bucket.json");
	(void)snprintf(config.cluster_name, sizeof(config.cluster_name), "lab");
	start_and_read();
	next = sequence_read() + 1;
	must_write(next);
	assert_int_equal(sequence_stored(), next);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		with_store(init_makes_all_objects_and_the_header_last),
		with_store(the_trial_names_the_fault_of_a_store),
		with_store(the_trial_repeats_an_error_that_passes),
		with_store(the_header_records_that_etags_must_be_bare),
		with_store(repair_makes_a_lost_slot_again),
		with_store(a_thread_that_could_not_start_is_tried_again),
		with_store(a_round_of_a_pair_is_one_put_and_two_gets),
		with_store(a_slow_store_is_not_asked_twice_for_each_write),
		with_store(a_new_worker_repeats_the_write_of_a_dead_one),
		with_store(a_bucket_that_was_emptied_or_replaced_is_not_written),
		with_store(a_lost_header_is_reported_and_costs_no_vote),
		with_store(a_scratch_object_that_minio_creates_is_no_ignored_condition),
		with_store(each_answer_has_its_cause),
		with_store(new_credentials_are_used_and_a_broken_file_is_not),
		with_store(azure_gets_the_sas_and_its_expiry_is_named),
		with_store(proxy_variables_are_ignored),
		with_store(the_content_type_is_signed),
		with_store(a_store_out_of_reach_names_the_ignored_proxy),
		with_store(a_denial_names_the_rights_for_encryption),
		with_store(the_trial_names_the_end_of_a_sas),
		with_store(refused_credentials_do_not_replace_those_that_work),
		with_store(refused_credentials_are_tried_at_once_when_the_previous_ones_end),
		with_store(a_later_setting_of_the_bucket_is_reported_and_costs_no_vote),
		with_store(a_bucket_of_release_0_4_0_is_read_and_written),
	};

	return cmocka_run_group_tests(tests, make_folder, remove_folder);
}
