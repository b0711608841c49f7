/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "wire/slotread.h"

#include <string.h>

/* A slot that is still changing after so many passes counts as unreadable. */
enum { PASSES_MAX = 16 };

void slotread_decode(struct slotread *r, const uint8_t *copies, const struct disk_facts *facts,
		     uint32_t slot_index, struct slot_read *out)
{
	uint64_t *fingerprint = &r->fingerprint[slot_index], before = *fingerprint;
	uint8_t pass = ++r->passes[slot_index];
	enum rc rc = slotwire_read(copies, facts->uuid, &facts->map, slot_index, out, fingerprint);

	if (rc != RC_OK && (pass == 1 || *fingerprint != before)) {
		if (pass < PASSES_MAX)
			return;
		memset(out, 0, sizeof(*out));
		out->rc = RC_BADSUM;
	}
	r->left &= ~slot_bit(slot_index);
}
