/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Two qarbds and a corosync-qnetd with ffsplit (qnetd-protocol.md; README.md has the details).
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
#ifndef FENCING
#define FENCING 0 /* whether Pacemaker may fence first */
#endif
#ifndef ROOM
#define ROOM 3 /* messages on the way to a node */
#endif

#define ALONE(i) (ring[i] % 2 == 1)
#define PEER (1 - me)
#define UNLISTED 7

mtype = { ACK, NACK };
mtype = { NONE, LONG, READY }; /* what a node waits for */
mtype = { no_fault, no_wait, always_trusts, clear_outlives_link, clear_after_nack, any_ring,
	  claim_outlives_ring, confirms_voting, server_drops_holder };

/* A node. */
byte ring[2] = FIRST;
bit claim[2];
bit counted[2]; /* votequorum counts a yes that was polled in this lone ring */
bit fresh[2];	/* the claim was renewed after the peer's wait began */
bit fences[2];	/* Pacemaker fences first */

/* Its connection. */
bit up[2], acked[2], clear[2], owes[2];
mtype wait[2] = NONE;
chan down[2] = [ROOM] of { mtype, byte };

/* For the judge. */
bit forgotten[2]; /* the server has dropped this holder before its time */
bit doomed;	  /* a node has taken the vote from such a holder, and fences it first */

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

/* votequorum announces nothing for a new ring before a poll in that ring. */
inline new_ring(i)
{
	ring[i]++;
	claim[i] = claim[i] && FAULT == claim_outlives_ring;
	counted[i] = 0;
	forgotten[i] = 0;
	wait[i] = NONE
}

/* claim_ack() */
inline take_ack()
{
	if
	:: (of_ring == ring[me] || FAULT == any_ring) && ALONE(me) && wait[me] == NONE ->
		fresh[PEER] = 0;
		wait[me] = (claim[me] || clear[me] || FAULT == no_wait -> READY : LONG)
	:: else
	fi;
	acked[me] = 1;
	owes[me] = 0
}

inline drop()
{
	session[me] = 0; current[me] = 0; listed[me] = UNLISTED;
	decide()
}

active [2] proctype node()
{
	bit me = _pid;
	mtype kind;
	byte of_ring;

end:	do
	/* Totem. A node notices a split at any time after the other. */
	:: d_step { !ALONE(me) && ring[me] < LAST -> new_ring(me) }
	:: d_step {
		me == 0 && ALONE(0) && ALONE(1) && ring[0] < LAST ->
		new_ring(0); new_ring(1); doomed = 0
	}

	/* The nodes may disagree about the fact, and it may change at any time. */
	:: d_step { FENCING -> fences[me] = !fences[me] }

	/* Time. A crash of the daemon is some of these steps and a close. */
	:: d_step { claim[me] -> claim[me] = 0 }
	:: d_step { !claim[me] && counted[me] -> counted[me] = 0; forgotten[me] = 0 }
	/* The full wait is over, and so is each claim that it covers. */
	:: d_step {
		wait[me] == LONG ->
		if
		:: !fresh[PEER] -> claim[PEER] = 0; counted[PEER] = 0; forgotten[PEER] = 0
		:: else
		fi;
		wait[me] = READY
	}
	/* claim_ready_ms() with fencing. The head start covers nothing. */
	:: d_step {
		wait[me] == LONG && (fences[me] || FAULT == always_trusts) ->
		doomed = doomed || (fences[me] && forgotten[PEER]);
		wait[me] = READY
	}

	/* A hello that answers one of this node. */
	:: d_step {
		!ALONE(me) && ring[me] == ring[PEER] ->
		clear[me] = acked[me]
	}

	/* The connection. Either end may close it without the other knowing. */
	:: d_step { !up[me] && !session[me] -> up[me] = 1; session[me] = 1; current[me] = 1 }
	:: d_step {
		up[me] ->
		do
		:: nempty(down[me]) -> down[me] ? _, _
		:: empty(down[me]) -> break
		od;
		up[me] = 0; current[me] = 0; acked[me] = 0; owes[me] = 0;
		clear[me] = clear[me] && FAULT == clear_outlives_link;
		unread[me] = 0; wait[me] = NONE
	}
	/* The server drops a silent node only when its vote has ended, unless it forgets the node. */
	:: atomic {
		session[me] && len(down[PEER]) < ROOM &&
		(!counted[me] || FAULT == server_drops_holder) -> drop()
	}
	:: atomic {
		session[me] && len(down[PEER]) < ROOM && counted[me] -> forgotten[me] = 1; drop()
	}
	:: atomic {
		current[me] && len(down[me]) < ROOM && len(down[PEER]) < ROOM ->
		listed[me] = ring[me];
		decide()
	}
	:: d_step {
		nempty(down[me]) ->
		down[me] ? kind, of_ring;
		unread[me]--;
		if
		:: kind == ACK -> take_ack()
		:: kind == NACK ->
			claim[me] = 0; wait[me] = NONE; acked[me] = 0; owes[me] = 1;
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

	/* lease_take_echo(). The reply follows all that the server has sent before. */
	:: d_step {
		current[me] && empty(down[me]) && wait[me] == READY ->
		assert(!counted[PEER] || doomed);
		claim[me] = 1; counted[me] = 1; fresh[me] = 1; clear[me] = 1; forgotten[me] = 0
	}
	od
}
