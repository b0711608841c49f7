/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Encodes and decodes a status for wire/ipcwire.c, from the rows of model/status_fields.h. */
#ifndef QARB_WIRE_STATUSWIRE_H
#define QARB_WIRE_STATUSWIRE_H

#include "wire/codec.h"
#include "wire/ipcwire.h"

void statuswire_status(struct codec *l, struct ipc_status *r);
void statuswire_why(struct codec *l, struct ipc_status *s);
void statuswire_fitness(struct codec *l, struct fitness *r);

#endif
