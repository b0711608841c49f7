/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Two qarbds and a corosync-qnetd with ffsplit (doc/qnetd-protocol.md; README.md has the details).
 * Even rings have both nodes, and odd rings have one. The search goes from ring FIRST to ring LAST.
 */
#ifndef FIRST
#define FIRST 0
#endif
#ifndef LAST
#define LAST 1
#endif
#ifndef FAULT
#define FAULT no_fault
#endif
#ifndef ROOM
#define ROOM 3 /* messages on the way to a node */
#endif

#define ALONE(i) (ring[i] % 2 == 1)
#define PEER (1 - me)
#define UNLISTED 7

mtype = { ACK, NACK, REPLY };
mtype = { NONE, SHORT, LONG, READY }; /* the length of a lease, or what a node waits for */
mtype = { no_fault, no_wait, always_young, always_long, always_credit, any_knock, asked_knock,
	  clear_without_ack, clear_after_nack, connects_voting, confirms_voting, silent_server };

/* A node. */
byte ring[2] = FIRST;
mtype lease[2] = NONE;
bit counted[2]; /* votequorum may count a yes */
bit young[2];
bit fresh[2]; /* the lease was renewed after the peer's wait began */

/* Its connection. */
bit up[2], acked[2], clear[2], owes[2];
bit first[2]; /* the first list for its ring is not answered */
byte asked[2];
mtype wait[2] = NONE;
chan down[2] = [ROOM] of { mtype, byte };

/* The server. */
bit session[2];
bit current[2]; /* the session belongs to the node's present connection */
byte listed[2] = UNLISTED;
byte unread[2]; /* votes that the node has not taken yet */
bit awaited[2]; /* the server waits for this node to confirm a NACK */

inline send_vote(to, vote)
{
	if
	:: current[to] -> down[to] ! vote, listed[to]; unread[to]++
	:: else
	fi
}

/* Either node may win, so the ranking plays no part. */
inline decide()
{
	awaited[0] = 0;
	awaited[1] = 0;
	if
	:: session[0] && session[1] && listed[0] != UNLISTED && listed[1] != UNLISTED ->
		if
		:: listed[0] % 2 == 1 && listed[1] % 2 == 1 -> awaited[0] = 1; send_vote(0, NACK)
		:: listed[0] % 2 == 1 && listed[1] % 2 == 1 -> awaited[1] = 1; send_vote(1, NACK)
		:: listed[0] % 2 == 0 && listed[0] == listed[1] -> send_vote(0, ACK); send_vote(1, ACK)
		:: else
		fi
	:: session[0] && !session[1] && listed[0] != UNLISTED -> send_vote(0, ACK)
	:: session[1] && !session[0] && listed[1] != UNLISTED -> send_vote(1, ACK)
	:: else
	fi
}

/* claim_drop(), and what a new ring does to the connection */
inline new_ring(i)
{
	ring[i]++;
	lease[i] = NONE;
	wait[i] = NONE;
	first[i] = 1
}

/* claim_ack() */
inline take_ack()
{
	if
	:: of_ring == ring[me] && ALONE(me) && wait[me] == NONE ->
		if
		:: lease[me] != NONE || FAULT == no_wait -> wait[me] = READY
		:: lease[me] == NONE && clear[me] && (first[me] || FAULT == always_credit) ->
			wait[me] = SHORT
		:: else ->
			fresh[PEER] = 0;
			wait[me] = (clear[me] || young[me] || FAULT == always_young -> SHORT : LONG)
		fi
	:: of_ring == ring[me] && ALONE(me) && wait[me] != NONE &&
	   (clear[me] || FAULT == any_knock) && (asked[me] == 0 || FAULT == asked_knock) ->
		wait[me] = READY
	:: else -> fresh[PEER] = (wait[me] == NONE -> 0 : fresh[PEER])
	fi;
	acked[me] = 1;
	owes[me] = 0
}

active [2] proctype node()
{
	bit me = _pid;
	mtype kind;
	byte of_ring;

end:	do
	/* Totem. A node notices a split at any time after the other. */
	:: d_step { !ALONE(me) && ring[me] < LAST -> new_ring(me) }
	:: d_step { me == 0 && ALONE(0) && ALONE(1) && ring[0] < LAST -> new_ring(0); new_ring(1) }

	/* Time. A crash of the daemon is some of these steps and a close. */
	:: d_step { lease[me] != NONE -> lease[me] = NONE }
	:: d_step { lease[me] == NONE && counted[me] -> counted[me] = 0 }
	:: d_step { young[me] -> young[me] = 0 }
	/* The wait is over, and so is each lease that it covers. */
	:: d_step {
		wait[me] == SHORT || wait[me] == LONG ->
		if
		:: !fresh[PEER] && (wait[me] == LONG || lease[PEER] != LONG) ->
			lease[PEER] = NONE;
			counted[PEER] = 0
		:: else
		fi;
		wait[me] = READY
	}

	/* A hello that answers one of this node. */
	:: d_step {
		!ALONE(me) && ring[me] == ring[PEER] ->
		young[me] = 1;
		clear[me] = acked[me] || (up[me] && FAULT == clear_without_ack)
	}

	/* The connection. Either end may close it without the other knowing. */
	:: d_step {
		!up[me] && !session[me] &&
		(!counted[me] || (ALONE(me) && lease[me] != NONE) || FAULT == connects_voting) ->
		up[me] = 1; session[me] = 1; current[me] = 1; first[me] = 1
	}
	:: d_step {
		up[me] ->
		do
		:: nempty(down[me]) -> down[me] ? _, _
		:: empty(down[me]) -> break
		od;
		up[me] = 0; current[me] = 0; acked[me] = 0; clear[me] = 0; owes[me] = 0;
		first[me] = 0; asked[me] = 0; unread[me] = 0; wait[me] = NONE;
		lease[me] = (ALONE(me) -> lease[me] : NONE)
	}
	:: atomic {
		session[me] && len(down[PEER]) < ROOM ->
		session[me] = 0; current[me] = 0; listed[me] = UNLISTED;
		if
		:: FAULT == silent_server && listed[PEER] % 2 == 0
		:: else -> decide()
		fi
	}
	:: atomic {
		current[me] && len(down[me]) < ROOM - 1 && len(down[PEER]) < ROOM ->
		listed[me] = ring[me];
		decide();
		down[me] ! REPLY, ring[me];
		asked[me]++
	}
	:: d_step {
		nempty(down[me]) ->
		down[me] ? kind, of_ring;
		if
		:: kind == REPLY -> asked[me]--; first[me] = first[me] && of_ring != ring[me]
		:: kind == ACK -> unread[me]--; take_ack()
		:: kind == NACK ->
			unread[me]--; lease[me] = NONE; wait[me] = NONE; acked[me] = 0; owes[me] = 1;
			clear[me] = clear[me] && FAULT == clear_after_nack
		fi;
		kind = 0; of_ring = 0
	}
	/* The server takes only the confirmation of its last vote. */
	:: d_step {
		owes[me] && len(down[PEER]) < ROOM && (!counted[me] || FAULT == confirms_voting) ->
		owes[me] = 0;
		if
		:: current[me] && awaited[me] && unread[me] == 0 -> awaited[me] = 0; send_vote(PEER, ACK)
		:: else
		fi
	}

	/* claim_echo(). The reply follows all that the server has sent before. */
	:: d_step {
		current[me] && empty(down[me]) && acked[me] &&
		(ALONE(me) && wait[me] == READY || !ALONE(me) && clear[me]) ->
		assert(ALONE(me) && !counted[PEER] ||
		       !ALONE(me) && !(ALONE(PEER) && lease[PEER] != NONE));
		lease[me] = (ALONE(me) && (!young[PEER] || FAULT == always_long) -> LONG : SHORT);
		counted[me] = 1; fresh[me] = 1; clear[me] = 1
	}
	od
}
