/* SPDX-License-Identifier: GPL-2.0-or-later */
/* `qarbctl timing`: the profiles, and the times that it shows or writes. */
#ifndef QARBCTL_TIMING_TIMING_H
#define QARBCTL_TIMING_TIMING_H

#include "qarbctl/change/plan/expected_times.h"
#include "qarbctl/change/tasks/transition_delay.h"
#include "qarbctl/node/conf.h"
#include "qarbctl/status/text.h"

/* Settings for a kind of cluster. The other times follow from them. */
struct profile {
	const char *name;
	uint32_t token_ms;
	const char *consensus, *end_consensus; /* nullptr: the key is removed */
	uint32_t dead_ms;		       /* 0: it follows the token */
	bool fast; /* Pacemaker's sleep of a second is a large part of the failover */
};

#define TIMING_DELAY_ADVICE                                                                        \
	"Pacemaker often sleeps for a second in a failover. To avoid that, run:\n"                 \
	"  " TRANSITION_DELAY_SET

#define TIMING_RESULTS "results; fencing and the start of the services come on top of a failover"

#define PROFILE_OPTION "--profile=default|fast|fast-patient|cloud"
/* in: name, the value of --profile, or nullptr.  returns: its row, or nullptr. */
const struct profile *timing_profile(const char *name);

/* What `qarbctl timing` shows, as text and as XML or JSON. */
struct timing_view {
	struct policy policy;
	const char *source;	       /* where the policy comes from */
	const struct ipc_status *live; /* of the running daemon; nullptr for a file */
	struct times_advance advance;  /* with the longest takeover time of a live node */
	struct expected_times outlook;
	const struct profile *profile; /* of --profile, or nullptr */
	bool suggest;		       /* --suggest was given */
	uint64_t token_ms;	       /* of --token, or 0 */
	uint32_t tolerate_ms;	       /* of --tolerate, or 0 */
	uint64_t round_trip_ms;	       /* of --round-trip, or 0 */
	struct times_suggestion suggestion;
	struct times_advance suggested; /* with the times of the suggestion */
};

/* From qnetd.c, if the arbiter is a qnetd. Correct the suggestion and the advances of a view. */
void timing_qnetd_complete(struct timing_view *v);
void timing_print(const struct timing_view *v);
void timing_emit(const struct timing_view *v, enum command_form form);

/* Write the token, the profile, knet's timers and the times that suit them into f. */
void timing_write(struct conf *f, struct timing_view *v);

#endif
