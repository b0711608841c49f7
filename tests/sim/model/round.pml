/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * model: rounds over three arbiters of which two are needed, and the register on them: lead, propose, and
 * accept by echo.
 *
 * A node visits the arbiters in any order.  On each it writes its block and reads the slots.  After two
 * visits it may end the round, or visit the third arbiter first.  A node that dies takes no more step, so
 * each block may stand on one arbiter only.
 *
 * register.pml and casting.pml include this file.  Before, they define
 *   MBAL_BITS, BAL_BITS, MORE_BITS, MORE  the size of a block's fields, and what else it has
 *   WANTS_MBAL  whether a higher ballot would change anything for this node
 *   HAS_SLOT, TAKES_PART  whether it writes, and whether it visits arbiters at all
 *   DUE_FIRST(s), IN_USE  the arbiters that a round begins with
 * and after it, as inlines,
 *   read(s)     what a visit reads
 *   agree(n), use_agreed(), carry_on(n), committed()  what follows at the end of a round
 *   forget()    what a new round does not know any more
 */

/* What a node does as a leader. */
#define NONE 0
#define PREPARE 1 /* its round writes a new ballot */
#define COMMIT 2  /* its round writes a proposal */
#define STEADY 3

/* One word for each arbiter: for each node, whether its round has yet to visit the arbiter, and its block.
 * With no order among the arbiters, states that differ only by it are one state: the words are sorted. */
int arbiter[3];

#define PART(s, i, at, bits) ((arbiter[s] >> (SIZE * (i) + (at))) & ((1 << (bits)) - 1))
#define DUE(s, i) PART(s, i, 0, 2)
#define MBAL(s, i) PART(s, i, 2, MBAL_BITS)
#define BAL(s, i) PART(s, i, 2 + MBAL_BITS, BAL_BITS)
#define MORE_AT (2 + MBAL_BITS + BAL_BITS)
#define SIZE (MORE_AT + MORE_BITS)

#define TO_WRITE 1
#define TO_READ 2
#define BUSY 3 /* with the block of an earlier round */
#define MARK(s, due) arbiter[s] = (arbiter[s] & ~(3 << (SIZE * me))) | ((due) << (SIZE * me))

#ifdef second_read
/* A node that never leads accepts after two rounds, but does not write what it accepts. */
#define SHOWN (me < LEADERS -> bal : 0)
#else
#define SHOWN bal
#endif
#define BLOCK ((mbal << 2) | (SHOWN << (2 + MBAL_BITS)) | (MORE << MORE_AT))
#define SLOT ((1 << SIZE) - 1)
#define WRITE_BLOCK(s, block) \
	arbiter[s] = (arbiter[s] & ~(SLOT << (SIZE * me))) | ((block) << (SIZE * me))
#define WRITE(s) WRITE_BLOCK(s, BLOCK)

#ifdef FIXED_ORDER
#define sort() skip
#define SAME_AS_LAST(s) false
#else
inline exchange(s, t)
{
	if
	:: arbiter[s] > arbiter[t] ->
		arbiter[s] = arbiter[s] ^ arbiter[t];
		arbiter[t] = arbiter[s] ^ arbiter[t];
		arbiter[s] = arbiter[s] ^ arbiter[t]
	:: else
	fi
}
#define sort() exchange(0, 1); exchange(1, 2); exchange(0, 1)
#define SAME_AS_LAST(s) ((s) != 0 && arbiter[s] == arbiter[((s) + 2) % 3])
#endif

#define MISSING ((DUE(0, me) != 0) + (DUE(1, me) != 0) + (DUE(2, me) != 0))

/* A round that would write what each arbiter has, and could find nothing, does not begin. */
#define NEW_BLOCK(s) (((PART(s, me, 0, SIZE) ^ BLOCK) & ~3) != 0)
#define NEWS(s) (BAL(s, 0) > bal || BAL(s, 1) > bal || BAL(s, NODES - 1) > bal)
#define BEGINS \
	(WANTS_MBAL || NEW_BLOCK(0) || NEW_BLOCK(1) || NEW_BLOCK(2) || NEWS(0) || NEWS(1) || NEWS(2))
#ifdef APART
#define BETWEEN (UNTOUCHED(0) && UNTOUCHED(1) && UNTOUCHED(2))
#define UNTOUCHED(s) (DUE(s, me) == TO_WRITE || DUE(s, me) == BUSY)
#else
#define BETWEEN (MISSING == IN_USE)
#endif
#define VISITS(s) (FREE(s) && !SAME_AS_LAST(s) && (!BETWEEN || BEGINS) && TAKES_PART)

#ifdef LATE
/* An arbiter that a round did not wait for takes part in the next one when the older block has landed, or
 * never will.  At most one arbiter is behind, as each round needs the two others. */
#define DUE_FIRST(s) (DUE(s, me) == 0 || DUE(s, me) == TO_READ -> TO_WRITE : BUSY)
#define LEFT_BEHIND (DUE(0, me) == TO_WRITE || DUE(1, me) == TO_WRITE || DUE(2, me) == TO_WRITE)
#define LEAVE older = (LEFT_BEHIND -> BLOCK : older)
#ifdef overtaken
#define FREE(s) (DUE(s, me) != 0)
#define LANDS(s) \
	:: d_step { older != 0 -> \
		older = older | DUE(s, me); WRITE_BLOCK(s, older); older = 0; sort() }
#else
#define FREE(s) (DUE(s, me) != 0 && DUE(s, me) != BUSY)
#define LANDS(s) \
	:: d_step { DUE(s, me) == BUSY -> WRITE_BLOCK(s, older | TO_WRITE); older = 0; sort() } \
	:: d_step { DUE(s, me) == BUSY -> MARK(s, TO_WRITE); older = 0; sort() }
#endif
#else
#define FREE(s) (DUE(s, me) != 0)
#define LEAVE skip
#define LANDS(s)
#endif

/* The ballot that a round is about: a higher one stops it. */
#define CONCERN (lead == PREPARE -> mbal : BALLOT_OF(bal))

inline next_round()
{
	MARK(0, DUE_FIRST(0));
	MARK(1, DUE_FIRST(1));
	MARK(2, DUE_FIRST(2));
	outbid = 0;
	found = 0;
	sort()
}

/* Read slot j on arbiter s. */
inline look(s, j)
{
	if
	:: MBAL(s, j) > CONCERN && WANTS_MBAL -> outbid = 1
	:: else
	fi;
	if
	:: BAL(s, j) > found && BAL(s, j) > bal && lead <= PREPARE -> found = BAL(s, j)
	:: else
	fi
}

inline visit(s)
{
	if
	:: BETWEEN -> forget()
	:: else
	fi;
#ifdef APART
	if
	:: DUE(s, me) == TO_WRITE -> WRITE(s); MARK(s, TO_READ)
	:: else -> MARK(s, 0); read(s)
	fi;
#else
	if
	:: HAS_SLOT -> WRITE(s)
	:: else -> MARK(s, 0)
	fi;
	read(s);
#endif
	sort()
}

/* The end of a round.  Leader and follower accept by the same rule: a round that carried the value
 * showed no higher ballot. */
inline complete()
{
	if
	:: !outbid && lead != PREPARE && mbal <= BALLOT_OF(bal) -> agree(bal)
	:: else
	fi;
	use_agreed();
	if
	:: lead == NONE && found != 0 -> bal = found /* the echo */
	:: lead == NONE && found == 0
	:: lead != NONE && outbid -> lead = NONE
	:: lead == PREPARE && !outbid ->
		found = (found != 0 -> found : bal);
		carry_on(found);
		bal = NUMBER(mbal, 1);
		lead = COMMIT
	:: lead >= COMMIT && !outbid -> committed()
	fi
}
