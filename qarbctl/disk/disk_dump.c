/* SPDX-License-Identifier: GPL-2.0-or-later */
#include <string.h>
#include <unistd.h>

#include "qarbctl/disk/disk.h"
#include "qarbctl/disk/disk_show.h"
#include "wire/slotwire.h"

/* in: disk, HEADWIRE_DISK_SIZE bytes with header h. out: s, all slots that belong to a node or
 * are not empty. */
static void read_slots(const uint8_t *disk, const struct disk_header *h, struct disk_slots *s)
{
	for (uint32_t i = 0; i < NODES_MAX; i++) {
		const uint8_t *blocks = disk + headwire_slot_offset(h, i, 0);
		struct disk_slot *one = &s->slot[i];
		struct slot ignored;
		uint64_t fingerprint;

		for (uint32_t copy = 0; copy < SLOTWIRE_COPIES; copy++)
			one->copy_rc[copy] = slotwire_decode(blocks + (size_t)copy * SLOTWIRE_SIZE,
							     h->facts.uuid, i, copy, &ignored);
		(void)!slotwire_choose(blocks, h->facts.uuid, i, &one->read, &fingerprint);
		one->there = (i < h->facts.map.count && h->facts.map.node_id[i] != 0) ||
			     one->copy_rc[0] != RC_BADMAGIC || one->copy_rc[1] != RC_BADMAGIC;
	}
}

static int dump(const char *device, enum command_form output)
{
	static struct disk_image disk;
	static struct disk_slots slots;
	struct disk_header h;
	int exit_code = disk_load(device, &disk, &h);

	if (exit_code != COMMAND_DONE)
		return exit_code;
	for (uint32_t copy = 0; copy < HEADWIRE_COPIES; copy++) {
		struct disk_header ignored;

		slots.header_rc[copy] = headwire_decode(disk.byte + (size_t)copy * HEADWIRE_SIZE,
							copy, &ignored);
	}
	read_slots(disk.byte, &h, &slots);
	if (output == FORM_JSON)
		disk_show_json(&h, &slots);
	else
		disk_show_text(&h, &slots);
	return COMMAND_DONE;
}

int disk_dump_main(int argc, char **argv)
{
	enum command_form form = FORM_TEXT;
	const struct command_option options[] = {
		{ "output-as", 'o', .form = &form, .allowed = "text or json" },
		{ 0 },
	};
	const struct command_line line = { "disk dump", disk_help, options, 1, 1, "one DEVICE" };
	char target[DISK_TARGET_SIZE];
	int exit_code = command_read(&line, &argc, &argv);

	if (exit_code != COMMAND_GO_ON)
		return exit_code;
	exit_code = disk_target(argv[0], NULL, target);
	return exit_code == COMMAND_DONE ? dump(target, form) : exit_code;
}
