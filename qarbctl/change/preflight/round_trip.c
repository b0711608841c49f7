/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "qarbctl/change/preflight/round_trip.h"

#include "sys/clock.h"

enum { LINE_READS_MIN = 3, LINE_READS_MAX = 20, LINE_PACE_MS = 20, LINE_TIME_MS = 1000 };

bool round_trip_measure(const struct config *c, uint32_t arbiter, struct disk_latency *reads)
{
	static alignas(HEADWIRE_BLOCK_SIZE) uint8_t block[HEADWIRE_BLOCK_SIZE];
	char path[BLKDEV_PATH_SIZE];
	uint64_t end_ms;
	enum rc rc = RC_OK;
	struct access io;

	*reads = (struct disk_latency){};
	if (disk_locate(c, arbiter, path) != RC_OK || access_open(&io, path, ACCESS_READ) != RC_OK)
		return false;
	end_ms = clock_now_ms() + LINE_TIME_MS;
	while (rc == RC_OK && reads->count < LINE_READS_MAX &&
	       (reads->count < LINE_READS_MIN || clock_now_ms() < end_ms)) {
		uint64_t start_us = clock_now_us();

		rc = access_read(&io, block, sizeof(block), 0);
		disk_probe_add(reads, clock_now_us() - start_us);
		clock_sleep_ms(LINE_PACE_MS);
	}
	access_close(&io);
	return rc == RC_OK;
}
