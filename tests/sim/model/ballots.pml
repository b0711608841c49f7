/* SPDX-License-Identifier: GPL-2.0-or-later */
/* model: ballots and proposals as numbers that keep their order. */

/* A ballot is (counter, node); 0: none. */
#define BALLOT_MAX (LEADERS * BALLOTS)
#define COUNTER(b) (((b) + LEADERS - 1) / LEADERS)
#define BALLOT_AFTER(b, node) (COUNTER(b) * LEADERS + (node) + 1)

/* A proposal is (ballot, k); 0: what the arbiters show in the beginning. */
#define NUMBER(b, k) (((b) - 1) * KMAX + (k))
#define BALLOT_OF(n) (((n) + KMAX - 1) / KMAX)
#define IS_LAST(n) ((n) % KMAX == 0)
#define NUMBERS (BALLOT_MAX * KMAX + 1)
