/* SPDX-License-Identifier: GPL-2.0-or-later */
/* `qarbctl disk probe`: how long a device takes for a heartbeat. */
#include <inttypes.h>
#include <signal.h>
#include <string.h>

#include "base/number.h"
#include "qarbctl/disk/disk.h"
#include "qarbctl/predict/times.h"
#include "rules/timing.h"
#include "sys/clock.h"

enum {
	SECONDS_DEFAULT = 60,
	SECONDS_MAX = 86400,
	PACE_MS = 20, /* pause between heartbeats; shorter than in any daemon */
	BLOCK = HEADWIRE_BLOCK_SIZE,
};

struct probe {
	uint64_t seconds;
	bool write;
	bool scratch_given;
	uint64_t scratch; /* byte offset of the block that --write writes back */
	bool quorum_disk;
	bool paired; /* a write and a read share one round trip, as on a witness */
	struct disk_header header;
	uint64_t read_offset;
	size_t read_size;
	struct disk_latency read, written, beat;
	uint64_t worst_gap_us; /* between two completions, including the pause of PACE_MS */
	uint64_t failed;
	uint64_t last_end_us;
	uint64_t beat_us;	/* the slowest heartbeat to expect */
	uint64_t round_trip_ms; /* of a witness */
};

static volatile sig_atomic_t probe_ended;

static void end_early(int)
{
	probe_ended = 1;
}

/* returns: the upper bound of the bucket, exclusive. */
static uint64_t bucket_us(uint32_t bucket)
{
	return (uint64_t)DISK_PROBE_FIRST_US << bucket;
}

void disk_probe_add(struct disk_latency *s, uint64_t us)
{
	uint32_t bucket = 0;

	while (bucket + 1 < DISK_PROBE_BUCKETS && us >= bucket_us(bucket))
		bucket++;
	s->bucket[bucket]++;
	s->best_us = s->count == 0 ? us : min_u64(s->best_us, us);
	s->count++;
	s->sum_us += us;
	s->worst_us = max_u64(s->worst_us, us);
}

uint64_t disk_probe_within_us(const struct disk_latency *s, uint32_t per_mille)
{
	uint64_t wanted = (s->count * per_mille + 999) / 1000;
	uint64_t seen = 0;

	for (uint32_t i = 0; i + 1 < DISK_PROBE_BUCKETS; i++) {
		seen += s->bucket[i];
		if (seen >= wanted)
			return min_u64(bucket_us(i), s->worst_us);
	}
	return s->worst_us;
}

const char *disk_probe_advise(uint64_t beat_us)
{
	uint64_t least = times_least_dead_ms(beat_us);
	uint64_t advised = times_advised_dead_ms(beat_us);

	if (least > DEAD_MS_MAX)
		return text_make("the device is too slow for any dead_ms: the maximum is %d",
				 DEAD_MS_MAX);
	if (advised > DEAD_MS_MAX)
		return text_make("minimum dead_ms: %" PRIu64
				 "; advised: none, because it would exceed the maximum of %d",
				 least, DEAD_MS_MAX);
	return text_make("minimum dead_ms: %" PRIu64 "; advised: %" PRIu64 " or more", least,
			 advised);
}

/* A heartbeat writes and reads in one round trip. If it changes a promise it waits for a flush, and
 * before that perhaps for the flush of another node. */
uint64_t disk_probe_of_witness(const struct disk_latency *read, const struct disk_latency *written,
			       uint64_t *round_trip_ms)
{
	uint64_t flush_us = written->best_us - min_u64(written->best_us, read->best_us);
	uint64_t beat_us = max_u64(read->worst_us, written->worst_us + flush_us);

	*round_trip_ms = read->best_us / 1000 + 1;
	while (times_line_beat_ms(*round_trip_ms) * 1000 < beat_us)
		++*round_trip_ms;
	/* If the line loses packets, a day brings more losses in a row than a probe sees. */
	if (read->worst_us - read->best_us >= (uint64_t)TIMES_RETRANSMIT_MS * 1000)
		return times_line_beat_ms(*round_trip_ms) * 1000;
	return beat_us;
}

/* Refuse a scratch block among the slots of a quorum disk, even if its header is corrupt. A daemon
 * may still write there, and this command would write back an older block.
 * in: size, the size of the device. */
static void check_slots(struct disk_device *dev, const struct probe *p, uint64_t size)
{
	bool remains;

	memset(dev->now, 0, HEADWIRE_DISK_SIZE);
	disk_read(dev, dev->now, (size_t)min_u64(size / BLOCK * BLOCK, HEADWIRE_DISK_SIZE), 0);
	remains = disk_content_remains(dev->now);
	if (remains || disk_content_sbd(dev->now))
		disk_fail(dev, COMMAND_UNSAFE,
			  "--scratch %" PRIu64 " is within %s: the offset must be at least %d",
			  p->scratch,
			  remains ? "a quorum disk with a damaged header" : "an sbd device",
			  HEADWIRE_DISK_SIZE);
}

/* The command writes back what it has read, so it destroys nothing. But it would undo another
 * program's concurrent write, so the block must be unused. */
static void choose_scratch(struct disk_device *dev, struct probe *p, uint64_t size)
{
	if (p->paired && (p->scratch_given || !p->quorum_disk))
		disk_fail(dev, COMMAND_UNSAFE, "%s",
			  p->quorum_disk ? "--scratch cannot be used with a witness"
					 : "no quorum disk: see qarbctl disk init");
	/* This is safe on a witness: it accepts an unchanged block, and rejects the block once a
	 * node has overwritten it. */
	if (p->paired) {
		p->scratch = HEADWIRE_DISK_SIZE - BLOCK;
		return;
	}
	if (!p->quorum_disk && !p->scratch_given)
		disk_fail(dev, COMMAND_UNSAFE,
			  "no quorum disk: --write needs --scratch OFFSET, a block "
			  "that nothing uses");
	if (!p->scratch_given)
		p->scratch = HEADWIRE_DISK_SIZE;
	if (p->quorum_disk && p->scratch < HEADWIRE_DISK_SIZE)
		disk_fail(dev, COMMAND_UNSAFE,
			  "--scratch %" PRIu64
			  " is within the quorum disk's header and slots, which end at %d",
			  p->scratch, HEADWIRE_DISK_SIZE);
	if (!p->scratch_given && size >= HEADWIRE_DISK_SIZE && size < HEADWIRE_DISK_SIZE + BLOCK)
		disk_fail(dev, COMMAND_FAILED,
			  "large enough for a quorum disk, but --write needs %d bytes: probe "
			  "without --write",
			  HEADWIRE_DISK_SIZE + BLOCK);
	if (size < BLOCK || p->scratch > size - BLOCK)
		disk_fail(dev, COMMAND_FAILED,
			  "no block to write at offset %" PRIu64 ": the device ends at %" PRIu64,
			  p->scratch, size);
	if (p->scratch < HEADWIRE_DISK_SIZE)
		check_slots(dev, p, size);
	disk_require_unused(dev);
}

static void prepare_probe(struct disk_device *dev, struct probe *p)
{
	struct blkdev_facts facts;
	enum rc rc;

	disk_require(dev, disk_inspect(dev, &facts));
	if (facts.size < BLOCK)
		disk_fail(dev, COMMAND_FAILED, "too small to be read");
	rc = facts.size >= HEADWIRE_DISK_SIZE ? access_read_header(&dev->io, &p->header)
					      : RC_TOOSMALL;
	p->quorum_disk = rc == RC_OK || rc == RC_PARTIAL;
	p->paired = kind_of(dev->path)->pairs_requests;
	if (access_ops_of(dev->path)->trial != nullptr && p->write)
		disk_fail(
			dev, COMMAND_USAGE,
			"--write cannot be used with a %s: 'qarbctl disk test' measures its writes",
			kind_of(dev->path)->name);
	p->read_size = BLOCK;
	if (p->quorum_disk)
		p->read_offset = headwire_slot_offset(0, 0);
	/* A witness sends a node only what has changed, and never many packets. */
	if (p->quorum_disk && !p->paired && p->header.facts.map.count != 0)
		p->read_size = (size_t)p->header.facts.map.count * 2 * BLOCK;
	if (p->write)
		choose_scratch(dev, p, facts.size);
}

static bool record_io(struct probe *p, struct disk_latency *s, enum rc rc, uint64_t start_us)
{
	uint64_t end_us = clock_now_us();

	if (rc != RC_OK) {
		p->failed++;
		return false;
	}
	disk_probe_add(s, end_us - start_us);
	p->worst_gap_us = max_u64(p->worst_gap_us, end_us - p->last_end_us);
	p->last_end_us = end_us;
	return true;
}

/* Write a block, then read all slots, as a heartbeat does. */
static void one_beat(struct disk_device *dev, struct probe *p)
{
	uint64_t start_us = clock_now_us();
	uint64_t read_us;
	bool good = true;

	if (p->write)
		good = record_io(p, &p->written,
				 access_write(&dev->io, dev->then, BLOCK, p->scratch), start_us);
	read_us = clock_now_us();
	if (record_io(p, &p->read, access_read(&dev->io, dev->now, p->read_size, p->read_offset),
		      read_us) &&
	    good)
		disk_probe_add(&p->beat, clock_now_us() - start_us);
}

static void run_probe(struct disk_device *dev, struct probe *p)
{
	struct sigaction action = { .sa_handler = end_early }, before;
	uint64_t end_us;

	if (p->write)
		disk_read(dev, dev->then, BLOCK, p->scratch);
	probe_ended = 0;
	(void)sigaction(SIGINT, &action, &before);
	p->last_end_us = clock_now_us();
	end_us = p->last_end_us + p->seconds * 1000000;
	while (!probe_ended && clock_now_us() < end_us) {
		one_beat(dev, p);
		clock_sleep_ms(PACE_MS);
	}
	(void)sigaction(SIGINT, &before, nullptr);
	if (p->beat.count == 0)
		disk_fail(dev, COMMAND_FAILED,
			  "no heartbeat completed: %" PRIu64 " reads or writes failed", p->failed);
}

static void print_histogram(const char *name, const struct disk_latency *s)
{
	if (s->count == 0)
		return;
	(void)printf("%s: %" PRIu64 ", mean %.3f ms, 99 %% within %.3f ms, worst %.3f ms\n", name,
		     s->count, (double)s->sum_us / (double)s->count / 1000,
		     (double)disk_probe_within_us(s, 990) / 1000, (double)s->worst_us / 1000);
	for (uint32_t i = 0; i < DISK_PROBE_BUCKETS; i++) {
		if (s->bucket[i] == 0)
			continue;
		if (i + 1 < DISK_PROBE_BUCKETS)
			(void)printf("  below %10.3f ms  %10" PRIu64 "\n",
				     (double)bucket_us(i) / 1000, s->bucket[i]);
		else
			(void)printf("  longer            %10" PRIu64 "\n", s->bucket[i]);
	}
}

static void show_text(const struct disk_device *dev, const struct probe *p)
{
	const struct timings *t = &p->header.facts.timings;
	uint64_t margin_ms = t->hold_ms - min_u32(t->hold_ms, t->interval_ms);
	const char *shortfall = p->paired ? "NOT enough if the line loses packets or the storage "
					    "stalls; a line that is only slow needs no change"
					  : "NOT enough";

	(void)printf("%s: %s, reading %zu bytes at %" PRIu64, dev->path,
		     p->quorum_disk ? "quorum disk" : "no quorum disk", p->read_size,
		     p->read_offset);
	if (p->write)
		(void)printf(", writing back 4096 bytes at %" PRIu64 "\n", p->scratch);
	else
		(void)printf(", writing nothing\n");
	print_histogram("read", &p->read);
	print_histogram("write", &p->written);
	(void)printf("worst gap between two completions: %.3f ms, failed: %" PRIu64 "\n",
		     (double)p->worst_gap_us / 1000, p->failed);
	(void)printf("worst heartbeat: %.3f ms", (double)p->beat_us / 1000);
	if (p->paired)
		(void)printf(
			" (expected, %s)\nminimum dead_ms: %" PRIu64
			"; qarbd follows a slow line by itself. For one that loses packets: "
			"qarbctl timing --suggest --round-trip=%" PRIu64 "\n",
			p->write ? "with two flushes, or with three lost packets on a lossy line"
				 : "without the witness's storage: use --write",
			times_least_dead_ms(p->beat_us), p->round_trip_ms);
	else
		(void)printf(
			"%s\n%s\n  why: a node has the vote for dead_ms / 2 after a heartbeat, "
			"and the next one begins after dead_ms / 8. So a heartbeat may take "
			"3/8 of\n  dead_ms. The advised value allows for twice the slowest "
			"heartbeat. A path failover is only included if one happened during "
			"the probe.\n",
			p->write ? "" : " (twice the worst read: nothing was written)",
			disk_probe_advise(p->beat_us));
	if (p->quorum_disk)
		(void)printf("with the hold_ms of this disk's header (%u) a heartbeat may take "
			     "%" PRIu64 " ms: %s\n",
			     t->hold_ms, margin_ms,
			     p->beat_us / 1000 < margin_ms ? "enough" : shortfall);
}

static void sample_json(struct emit *j, const char *key, const struct disk_latency *s)
{
	emit_object(j, key);
	emit_number(j, "count", s->count);
	emit_number(j, "mean_us", s->count == 0 ? 0 : s->sum_us / s->count);
	emit_number(j, "within_99_percent_us", disk_probe_within_us(s, 990));
	emit_number(j, "worst_us", s->worst_us);
	emit_list(j, "histogram");
	for (uint32_t i = 0; i < DISK_PROBE_BUCKETS; i++) {
		if (s->bucket[i] == 0)
			continue;
		emit_object(j, nullptr);
		if (i + 1 < DISK_PROBE_BUCKETS)
			emit_number(j, "below_us", bucket_us(i));
		emit_number(j, "count", s->bucket[i]);
		emit_close(j);
	}
	emit_close(j);
	emit_close(j);
}

static void show_json(const struct disk_device *dev, const struct probe *p)
{
	uint64_t least = times_least_dead_ms(p->beat_us);
	uint64_t advised = times_advised_dead_ms(p->beat_us);
	struct emit j;

	if (p->paired)
		advised = times_least_dead_ms(times_line_beat_ms(p->round_trip_ms) * 1000);
	emit_begin(&j, FORM_JSON, stdout, nullptr);
	emit_object(&j, nullptr);
	emit_text(&j, "device", dev->path);
	emit_bool(&j, "quorum_disk", p->quorum_disk);
	emit_bool(&j, "written", p->write);
	sample_json(&j, "read", &p->read);
	sample_json(&j, "write", &p->written);
	emit_number(&j, "worst_gap_us", p->worst_gap_us);
	emit_number(&j, "failed", p->failed);
	emit_number(&j, "worst_beat_us", p->beat_us);
	emit_optional(&j, "bears_dead_ms", least, least <= DEAD_MS_MAX);
	emit_optional(&j, "advised_dead_ms", advised, advised <= DEAD_MS_MAX);
	emit_optional(&j, "round_trip_ms", p->round_trip_ms, p->paired);
	emit_end(&j);
}

int disk_probe_main(int argc, char **argv)
{
	static struct disk_device storage;
	struct disk_device *dev = disk_begin(&storage);
	struct probe p = { .seconds = SECONDS_DEFAULT };
	enum command_form form = FORM_TEXT;
	const char *scratch = nullptr;
	const struct command_option options[] = {
		{ "seconds", 0, .number = &p.seconds, .least = 1, .most = SECONDS_MAX },
		{ "write", 0, .flag = &p.write },
		{ "scratch", 0, .text = &scratch },
		{ "output-as", 'o', .form = &form, .allowed = "text or json" },
		{ 0 },
	};
	const struct command_line line = { "disk probe", disk_help, options, 1, 1, "one DEVICE" };

	ctl_parse(&line, &argc, &argv);
	p.scratch_given = scratch != nullptr;
	if (p.scratch_given &&
	    (!number_read(scratch, INT64_MAX, &p.scratch) || p.scratch % BLOCK != 0))
		COMMAND_FAIL(COMMAND_USAGE,
			     "--scratch=%s: must be a byte offset that is a multiple of %d",
			     scratch, BLOCK);
	if (p.scratch_given && !p.write)
		COMMAND_FAIL(COMMAND_USAGE, "--scratch requires --write");
	ctl_require(disk_target(dev, CTL_CONFIG, argv[0], nullptr));
	disk_open(dev, p.write);
	prepare_probe(dev, &p);
	run_probe(dev, &p);
	disk_close(dev);
	/* Without --write, a write to a disk is assumed to take as long as a read. */
	p.beat_us = p.write ? p.beat.worst_us : 2 * p.read.worst_us;
	if (p.paired)
		p.beat_us = disk_probe_of_witness(&p.read, &p.written, &p.round_trip_ms);
	(form == FORM_JSON ? show_json : show_text)(dev, &p);
	return COMMAND_DONE;
}
