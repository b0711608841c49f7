/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Finds out whether this node's cable to a network is plugged in. */
#ifndef QARB_CHECK_CARRIER_H
#define QARB_CHECK_CARRIER_H

/* returns: nullptr if an interface on the network of this address has a carrier, or else why
 * not. */
const char *carrier_failure(const char *address);

#endif
