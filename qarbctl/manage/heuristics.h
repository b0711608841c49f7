/* SPDX-License-Identifier: GPL-2.0-or-later */
/* `qarbctl heuristics` as JSON or XML. */
#ifndef QARBCTL_MANAGE_HEURISTICS_H
#define QARBCTL_MANAGE_HEURISTICS_H

#include "cli/field.h"
#include "wire/ipcwire.h"

void heuristics_emit(const struct ipc_checks *all, enum command_form form);

#endif
