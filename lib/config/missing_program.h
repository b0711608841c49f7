/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Programs of checks that are missing on this node. */
#ifndef QARB_CONFIG_MISSING_PROGRAM_H
#define QARB_CONFIG_MISSING_PROGRAM_H

#include "config/config.h"

/* out: warnings, with one more line for each check whose program cannot be run here. */
void missing_program_warn(const struct config *c, struct config_problems *warnings);

/* The same for the program that is run when an arbiter is lost. */
void missing_program_warn_hook(const struct config_hook *hook, struct config_problems *warnings);

#endif
