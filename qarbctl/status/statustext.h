/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Words for the values of a status, and its forms for programs. */
#ifndef QARBCTL_STATUS_STATUSTEXT_H
#define QARBCTL_STATUS_STATUSTEXT_H

#include "qarbctl/shared/field.h"
#include "wire/ipcwire.h"

const char *status_reason(enum vote_reason reason);
/* Did the arbiter of this index answer within hold_ms? One that was lost keeps its phase. */
bool status_usable(const struct ipc_status *s, uint32_t index);
const char *status_phase(const struct ipc_status *s, uint32_t index);
const char *status_rank(enum rank_step step);
/* returns: the time from the status until until_ms; 0 if that time has passed. */
uint64_t status_left(const struct ipc_status *s, uint64_t until_ms);
bool status_has_vote(const struct ipc_status *s);
const char *status_node_name(const struct ipc_status *s, uint32_t node_id);

/* Names of keys are stable; times are durations in milliseconds.
 * in: form, FORM_JSON or FORM_XML. */
void status_emit(const struct ipc_response *r, enum command_form form);
void heuristics_emit(const struct ipc_checks *all, enum command_form form);
void status_emit_fitness(struct emit *e, const struct fitness *fitness);
void status_emit_times(struct emit *e, const struct policy *p);
/* The only metric that is printed if the daemon does not run. */
void status_prometheus_up(bool up);
void status_prometheus(const struct ipc_response *r);
/* in: node_id, by slot.  "nobody" for an empty set. */
void status_print_nodes(const uint32_t *node_id, uint64_t set);
/* The first part of status: vote, attention, arbiters and nodes. */
void status_print_head(const struct ipc_response *r);
void status_print(const struct ipc_response *r);

/* A status has a copy of the decision for each arbiter. The copies differ only if the daemon is of
 * release 0.1.0, where each arbiter had its own decision. */
bool status_repeats_decision(const struct ipc_status *s, uint32_t index, uint32_t earlier);
/* returns: 1 if all copies agree, otherwise the number of arbiters. */
uint32_t status_decision_count(const struct ipc_status *s);
/* How long slot i has been silent. One that does not verify on d may do so on another arbiter of
 * the same decision.  returns: UINT64_MAX if none shows it. */
uint64_t status_silent_ms(const struct ipc_status *s, const struct disk_status *d, uint32_t i);
/* Does the qarbd of slot i write heartbeats while it has no corosync? It is not live then. */
bool status_lacks_corosync(const struct ipc_status *s, const struct disk_status *d, uint32_t i);

#endif
