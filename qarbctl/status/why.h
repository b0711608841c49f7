/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The last decision and its inputs. */
#ifndef QARBCTL_STATUS_WHY_H
#define QARBCTL_STATUS_WHY_H

#include "qarbctl/status/statustext.h"

void why_print(const struct ipc_response *r);
/* form is FORM_JSON or FORM_XML. */
void why_emit(const struct ipc_response *r, enum command_form form);
/* returns: the votes of the fit nodes of a partition. */
uint64_t why_fit_votes(const struct decision_status *n, const struct decision_view *v);
/* returns: why a partition was not ranked, or "" if it was. */
const char *why_not_ranked(const struct decision_status *n, const struct decision_view *v);
/* returns: why a node cannot run resources, or "" if it can. */
const char *why_unable(enum unable unable);

#endif
