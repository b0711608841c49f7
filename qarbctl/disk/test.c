/* SPDX-License-Identifier: GPL-2.0-or-later */
/* `qarbctl disk test`: whether an object store can be an arbiter. */
#include "arbiter/access.h"
#include "qarbctl/disk/disk.h"

static const char *const step_words[] = { TRIAL_STEPS(ROW_WORD) };
static const char *const step_texts[] = { TRIAL_STEPS(ROW_TEXT) };

static const char *outcome_of(const struct trial *t, enum trial_step step)
{
	if (step == t->passed)
		return "failed";
	return step < t->passed ? "passed" : "skipped";
}

static void show_text(const char *path, const struct trial *t)
{
	(void)printf("%s:\n", path);
	for (enum trial_step step = 0; step < TRIAL_STEP_COUNT; step++)
		(void)printf("  %-8s %s\n", outcome_of(t, step), step_texts[step]);
	if (t->passed != TRIAL_STEP_COUNT)
		return;
	if (t->expiry[0] != 0)
		(void)printf("the SAS is valid until %s\n", t->expiry);
	if (t->bare_etags)
		(void)puts("the store needs ETags without their quotes");
	(void)printf("%d rounds of a write and two reads: best %u ms, median %u ms, worst %u ms\n"
		     "%s\n"
		     "the store can be an arbiter; no test shows that it never loses a write\n",
		     TRIAL_ROUND_COUNT, t->best_round_ms, t->median_round_ms, t->worst_round_ms,
		     disk_probe_advise((uint64_t)t->worst_round_ms * 1000));
}

static void show_json(const char *path, const struct trial *t)
{
	bool passed = t->passed == TRIAL_STEP_COUNT;
	struct emit j;

	emit_begin(&j, FORM_JSON, stdout, nullptr);
	emit_object(&j, nullptr);
	emit_text(&j, "device", path);
	emit_bool(&j, "passed", passed);
	emit_text(&j, "failure", arbiter_failure_words[t->failure]);
	emit_text(&j, "why", t->why);
	emit_object(&j, "steps");
	for (enum trial_step step = 0; step < TRIAL_STEP_COUNT; step++)
		emit_text(&j, step_words[step], outcome_of(t, step));
	emit_close(&j);
	emit_bool(&j, "bare_etags", t->bare_etags);
	emit_optional(&j, "best_round_ms", t->best_round_ms, passed);
	emit_optional(&j, "median_round_ms", t->median_round_ms, passed);
	emit_optional(&j, "worst_round_ms", t->worst_round_ms, passed);
	emit_end(&j);
}

int disk_test_main(int argc, char **argv)
{
	static struct disk_device storage;
	struct disk_device *dev = disk_begin(&storage);
	enum command_form form = FORM_TEXT;
	const struct command_option options[] = {
		{ "output-as", 'o', .form = &form, .allowed = "text or json" },
		{ 0 },
	};
	const struct command_line line = { "disk test", disk_help, options, 1, 1, "one BUCKET" };
	struct trial t;
	enum rc rc;

	ctl_parse(&line, &argc, &argv);
	if (access_ops_of(argv[0])->trial == nullptr)
		COMMAND_FAIL(COMMAND_USAGE, "BUCKET must be s3://BUCKET/PREFIX or "
					    "azure://ACCOUNT/CONTAINER/PREFIX");
	ctl_require(disk_target(dev, CTL_CONFIG, argv[0], nullptr));
	rc = access_ops_of(dev->path)->trial(dev->path, &t);
	(form == FORM_JSON ? show_json : show_text)(dev->path, &t);
	(void)fflush(stdout);
	disk_require(dev, rc);
	return COMMAND_DONE;
}
