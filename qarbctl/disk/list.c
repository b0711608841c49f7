/* SPDX-License-Identifier: GPL-2.0-or-later */
#include <limits.h>
#include <unistd.h>

#include "qarbctl/disk/disk.h"
#include "client/ipc.h"

enum { LIST_WAIT_MS = 1000 };

struct list {
	enum command_form output;
	struct emit json;
	unsigned count;
};

static void print_disk(void *context, const struct blkdev_seen *d)
{
	const struct disk_header *h = d->header;
	struct list *l = context;
	char uuid[HEADWIRE_UUID_TEXT_SIZE];

	if (h == nullptr) {
		command_warn("%s does not answer, and is left out", d->path);
		return;
	}
	headwire_uuid_text(h->facts.uuid, uuid);
	if (l->output == FORM_JSON) {
		emit_object(&l->json, nullptr);
		emit_text(&l->json, "label", h->label);
		emit_text(&l->json, "cluster", h->cluster_name);
		emit_text(&l->json, "device", d->path);
		emit_text(&l->json, "uuid", uuid);
		emit_number(&l->json, "nodes", h->facts.map.count);
		emit_bool(&l->json, "lab", h->lab);
		emit_close(&l->json);
	} else {
		if (l->count == 0)
			(void)printf("%-16s %-16s %-36s %5s %s\n", "LABEL", "CLUSTER", "UUID",
				     "NODES", "DEVICE");
		(void)printf("%-16s %-16s %-36s %5u %s%s\n", h->label,
			     h->cluster_name[0] ? h->cluster_name : "-", uuid, h->facts.map.count,
			     d->path, h->lab ? " (for tests)" : "");
	}
	l->count++;
}

static bool qarbd_runs_here(void)
{
	static struct ipc_response r;
	const struct ipc_request q = { .type = IPC_STATUS };

	return ipc_request_send(&q, LIST_WAIT_MS, &r).connect != IPC_CONNECT_NO_DAEMON;
}

int disk_list_main(int argc, char **argv)
{
	static struct disk_device storage;
	struct disk_device *dev = disk_begin(&storage);
	struct list l = { .output = FORM_TEXT };
	const struct command_option options[] = {
		{ "output-as", 'o', .form = &l.output, .allowed = "text or json" },
		{ 0 },
	};
	const struct command_line line = { "disk list", disk_help, options, 0, INT_MAX, nullptr };
	const struct blkdev_seen loaded = { .path = dev->path, .header = &dev->seen.h };
	int exit_code = COMMAND_DONE;

	ctl_parse(&line, &argc, &argv);
	if (argc == 0 && geteuid() != 0)
		return command_refuse(COMMAND_NOT_PERMITTED,
				      "not permitted to read block devices: this needs root");
	if (l.output == FORM_JSON) {
		emit_begin(&l.json, FORM_JSON, stdout, nullptr);
		emit_object(&l.json, nullptr);
		emit_list(&l.json, "disks");
	}
	if (argc == 0)
		blkdev_scan("", nullptr, print_disk, &l);
	for (int i = 0; i < argc; i++) {
		int one = disk_load(dev, argv[i]);

		if (one != COMMAND_DONE) {
			exit_code = one;
			continue;
		}
		(void)print_disk(&l, &loaded);
		if ((dev->seen.states & DISK_RUNNING) != 0 && !qarbd_runs_here())
			command_warn("%s: its slots show running nodes, but no qarbd runs here. %s",
				     loaded.path, disk_target_advice(loaded.path));
	}
	if (l.output == FORM_JSON)
		emit_end(&l.json);
	else if (l.count == 0 && argc == 0)
		(void)puts("no quorum disk among the block devices; for a witness, run qarbctl "
			   "disk list witness:HOST");
	return exit_code;
}
