/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The output formats of `qarbctl status`, `health` and `why`. */
#ifndef QARBCTL_SHOW_SHOW_H
#define QARBCTL_SHOW_SHOW_H

#include "qarbctl/status/text.h"

struct health;

/* The two parts of the text. */
void status_print_summary(const struct health *h, bool before_details);
void status_print(const struct health *h);
/* form is FORM_JSON, FORM_XML or FORM_ENV. */
void status_emit(const struct health *h, enum command_form form);
/* Print the result of health_without_status(). form is not FORM_TEXT. */
void health_emit_without_status(const struct health *h, enum command_form form);
void status_emit_fitness(struct emit *e, const struct fitness *fitness);
void status_emit_nodes(struct emit *e, const char *key, const struct members *nodes,
		       const char *about);
void status_emit_times(struct emit *e, const struct policy *p);
/* The metrics that are printed even if the daemon does not run. */
void status_prometheus_up(bool up);
void outage_metrics_print(const char *cluster);
void status_prometheus_problem(const struct health *h);
void status_prometheus(const struct health *h);

void why_print(const struct ipc_response *r);
void why_emit(const struct ipc_response *r, enum command_form form);

#endif
