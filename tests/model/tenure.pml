/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Tenure in a pair (doc/protocol.md#tenure), without time. The two nodes never both have the vote
 * alone. README.md has what is simplified, and the faults.
 */
#ifndef RINGS
#define RINGS 2		/* common ones */
#endif
#ifndef STARTS
#define STARTS 1	/* of a daemon or a node, after the first ones */
#endif
#ifndef ROOM
#define ROOM 2		/* notes on the way to a node */
#endif
#ifndef ASKERS
#define ASKERS 1	/* nodes that ask and pledge */
#endif
#define BOTH 2
#define peer (1 - me)

#define no_mark 1
#define unconfirmed_mark 2
#define silence_ends_mark 3
#define holder_unmarks 4
#define unstored_pledge 5
#define pledge_is_lost 6
#define mark_is_lost 7
#define tenure_in_a_file 8
#define ring_frees 9
#define answer_keeps_tenure 10
#define any_ring 11
#define any_asker 12
#define leaver_is_freed 13
#define answer_voids_all 14
#ifndef FAULT
#define FAULT 0
#endif

mtype = { ASK, FREE, PLEDGE };
chan inbox[2] = [ROOM] of { mtype, byte, byte };	/* kind, ring, asker */

/* Common rings have even numbers. The next odd one is the ring of a node alone. */
byte ring, starts;
bool joined;
byte view[2] = 1;

/* the arbiter */
byte named = BOTH;
byte mark[2];		/* the ring of a block with the mark, or 0 */

/* the daemon */
byte incarnation[2];
bool lease[2];		/* for a ring of this node alone */
bool claims[2], leaving[2];
/* until corosync ends */
bool tenure[2];
byte freed[2];
/* on the node's disk */
bool pledge[2], backup[2];

#define alone(n) (view[n] % 2 == 1)
#define votes_alone(n) (alone(n) && (lease[n] || (tenure[n] && !pledge[n])))
#define reads_mark (mark[peer] > freed[me] && named != me && !tenure[me] && FAULT != silence_ends_mark)

inline start_daemon()
{
	starts++;
	incarnation[me]++;
	leaving[me] = false;
	claims[me] = false
}

inline enter(new)
{
	view[me] = new;
	lease[me] = false;
	claims[me] = false
}

inline take_note()
{
	inbox[me] ? kind, its_ring, asker;
	if
	:: its_ring == view[me] || FAULT == any_ring ->
		if
		:: kind == ASK ->
			tenure[me] = tenure[me] && FAULT == answer_keeps_tenure;
			if
			:: len(inbox[peer]) < ROOM -> inbox[peer] ! FREE, view[me], asker
			:: else
			fi
		:: kind == FREE && (asker == incarnation[me] || FAULT == any_asker) &&
		   (!leaving[me] || FAULT == leaver_is_freed) ->
			pledge[me] = false;
			freed[me] = (FAULT == answer_voids_all -> 255 : its_ring)
		:: kind == PLEDGE && !leaving[me] && !pledge[me] -> tenure[me] = true
		:: else
		fi
	:: else
	fi;
	kind = 0; its_ring = 0; asker = 0
}

active [2] proctype node()
{
	byte me = _pid, its_ring, asker;
	mtype kind;

end:	do
	/* A node may notice a ring late, or miss it. */
	:: d_step { joined && view[me] < ring ->
		enter(ring);
		pledge[me] = pledge[me] && (FAULT != ring_frees || leaving[me]);
		tenure[me] = tenure[me] && FAULT != ring_frees }
	:: d_step { !alone(me) && (!joined || view[me] < ring) -> enter(view[me] + 1) }

	/* A grant waits until the lease of the peer has ended. That node may not know it yet. */
	:: d_step { alone(me) && !leaving[me] && !pledge[me] && !reads_mark ->
		named = me; lease[peer] = false; lease[me] = true }
	:: d_step { !alone(me) && view[me] == view[peer] -> named = BOTH }

	/* The claim, its write, and the read after it. Any report of a fencing may be false. */
	:: d_step { lease[me] && !tenure[me] -> claims[me] = true }
	:: d_step { mark[me] = (claims[me] || (tenure[me] && FAULT != holder_unmarks) -> view[me] : 0) }
	:: d_step { claims[me] && (mark[me] == view[me] || FAULT == no_mark) ->
		tenure[me] = lease[me] || FAULT == unconfirmed_mark; claims[me] = false }

	/* The notes. */
	:: d_step { me < ASKERS && !alone(me) && !leaving[me] && len(inbox[peer]) < ROOM ->
		inbox[peer] ! ASK, view[me], incarnation[me] }
	:: d_step { me < ASKERS && !alone(me) && !leaving[me] ->
		leaving[me] = true; tenure[me] = false; pledge[me] = FAULT != unstored_pledge }
	:: d_step { !alone(me) && leaving[me] && len(inbox[peer]) < ROOM ->
		inbox[peer] ! PLEDGE, view[me], 0 }
	:: d_step { len(inbox[me]) > 0 -> take_note() }
	:: d_step { len(inbox[me]) > 0 -> inbox[me] ? _, _, _ }

	/* A restart of the daemon, and a reboot. */
	:: d_step { me < ASKERS && starts < STARTS -> start_daemon() }
	:: d_step { starts < STARTS && alone(me) ->
		start_daemon();
		lease[me] = false; freed[me] = 0; tenure[me] = backup[me];
		pledge[me] = pledge[me] && FAULT != pledge_is_lost }
	:: d_step { FAULT == tenure_in_a_file -> backup[me] = tenure[me] }
	:: d_step { FAULT == mark_is_lost -> mark[me] = 0 }
	od
}

active proctype network()
{
end:	do
	:: d_step { !joined && ring < 2 * RINGS -> ring = ring + 2; joined = true }
	:: joined = false
	:: assert(!(votes_alone(0) && votes_alone(1)))
	od
}
