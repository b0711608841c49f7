/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What `qarb-witness status` shows. */
#ifndef QARB_WITNESS_STATUS_H
#define QARB_WITNESS_STATUS_H

#include "cli/command.h"
#include "witness/service.h"

/* A cluster that has a disk here. */
struct status_cluster {
	char name[NAME_SIZE];
	uint32_t nodes; /* that are connected */
};

struct status {
	const char *directory;
	struct service service;
	bool space_known;
	uint64_t free_bytes;
	uint32_t count;
	struct status_cluster *cluster;
};

enum status_verdict { STATUS_SERVED = 0, STATUS_FAILING, STATUS_SILENT, STATUS_STOPPED };

enum status_verdict status_judge(const struct status *s);
/* in: form, FORM_JSON or FORM_PROMETHEUS. */
void status_print_for_programs(const struct status *s, enum command_form form);

#endif
