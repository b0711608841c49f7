/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The stand-in is what the unit corosync-qdevice runs in place of that program, so that whatever
 * starts that unit starts qarbd. `qarbctl standin` is not for administrators:
 *
 *   run [OPTION]...   is the process of the unit corosync-qdevice. It starts qarbd, and stops it at
 *                     SIGTERM. Where qarbd cannot serve, it becomes corosync-qdevice with OPTIONs
 *   update            is for an installation or upgrade: a running unit becomes the stand-in
 *   leave             is for the removal of qarb: the unit runs corosync-qdevice again
 *   dropin-gone       is for the removal of qarb-qdevice: the same, unless only qarbd can serve.
 *                     Then a unit in /etc/systemd/system replaces the drop-in of that package
 *
 * The messages go to standard output, because the original unit discards standard error.
 */
#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "config/corosync_conf.h"
#include "model/config_key.h"
#include "qarbctl/change/edit/device_model.h"
#include "qarbctl/change/plan/harmful_settings.h"
#include "qarbctl/change/qdevice/takeover.h"
#include "qarbctl/node/unit.h"
#include "qarbctl/shared/quorumstate.h"
#include "sys/clock.h"
#include "sys/notify.h"

enum { STANDIN_LOOK_S = 2, STANDIN_RETRY_MS = 100 };

/* What corosync.conf asks for. */
struct standin_file {
	struct conf conf;
	struct config config;
	bool suits_qdevice; /* it names no other arbiter */
	bool too_many;	    /* and it has more than two nodes */
	bool refused;	    /* a qarbd that starts would not vote with it */
	char why[CONFIG_LINE_SIZE];
};

static const struct standin_file *standin_read(void)
{
	static struct config_problems problems;
	static struct standin_file f;
	char *text = node_load_conf(CTL_CONFIG);

	conf_begin(&f.conf, text != nullptr ? text : "");
	f.suits_qdevice = f.too_many = false;
	if (text == nullptr) {
		f.refused = access(CTL_CONFIG, F_OK) == 0;
		(void)snprintf(f.why, sizeof(f.why), "it cannot be read: see 'qarbctl check'");
		return &f;
	}
	free(text);
	f.refused = config_parse(&f.conf.items, &f.config, &problems) != RC_OK &&
		    !config_only_votes(&problems) && config_has_device(&f.conf.items);
	if (f.refused)
		(void)snprintf(f.why, sizeof(f.why), "%s", problems.line[0]);
	f.suits_qdevice = config_suits_qdevice(&f.conf.items);
	f.too_many = f.suits_qdevice && f.config.nodes.count > QNETD_NODES_MAX;
	return &f;
}

/* Whether the file has a device that corosync-qdevice cannot provide. */
static bool standin_needs_qarbd(const struct standin_file *f)
{
	return config_has_device(&f->conf.items) && !f->suits_qdevice;
}

/* Whether the cluster's services could stop here without the device. */
static bool standin_is_needed(void)
{
	return quorumstate_ask().needs_device && unit_ask_active("pacemaker") != UNIT_NO;
}

/* pcs stops the unit with the cluster, before it removes the device from corosync.conf, and for a
 * moment after `pcs quorum device update`. */
static int standin_stop(void)
{
	const struct standin_file *f = standin_read();

	if (f->refused && local_ask_qarbd() != nullptr)
		(void)printf("qarbd keeps running, because it could not start again with "
			     "corosync.conf: %s\n",
			     f->why);
	else if (standin_is_needed())
		(void)puts("qarbd keeps running: without its vote this node would lose quorum. To "
			   "stop it: systemctl stop qarbd");
	else if (standin_needs_qarbd(f) && unit_ask_standin() != UNIT_YES)
		(void)puts("qarbd keeps running: this unit no longer stands for it, and only qarbd "
			   "can give the vote of corosync.conf");
	else if (!unit_stop_qarbd())
		return COMMAND_FAILED;
	return COMMAND_DONE;
}

/* in: options, ended by nullptr.  returns: only after a failure. */
static int standin_become_qdevice(const struct standin_file *f, const char *why, char **options)
{
	const char *argv[64] = { unit_find_qdevice(), "-f" };
	sigset_t none;

	(void)printf("qarbd does not take over, so " QDEVICE " runs: %s\n", why);
	if (argv[0] == nullptr) {
		(void)puts(QDEVICE " is not installed");
		return COMMAND_FAILED;
	}
	for (size_t i = 0; options[i] != nullptr && i + 3 < ARRAY_SIZE(argv); i++)
		argv[i + 2] = options[i];
	if (!unit_stop_qarbd())
		return COMMAND_FAILED;
	unit_restore_times(&f->conf.items);
	(void)sigemptyset(&none);
	(void)sigprocmask(SIG_SETMASK, &none, nullptr);
	(void)execv(argv[0], (char *const *)(uintptr_t)argv);
	(void)printf("%s: %s\n", argv[0], strerror(errno));
	return COMMAND_FAILED;
}

/* Whether corosync has loaded a third node, and this node can do without the device for a moment.
 * Until then qarbd goes on with the settings of the pair. */
static bool standin_must_hand_over(const struct standin_file *f)
{
	const struct ipc_status *s = f->too_many ? local_ask_qarbd() : nullptr;

	return f->too_many && (s == nullptr || (s->config_refused && !standin_is_needed()));
}

/* Whether the file has changed since the last call. */
static bool standin_file_changed(void)
{
	static struct stat known;
	struct stat now = {};
	bool changed;

	(void)stat(CTL_CONFIG, &now);
	changed = now.st_ino != known.st_ino || now.st_ctim.tv_sec != known.st_ctim.tv_sec ||
		  now.st_ctim.tv_nsec != known.st_ctim.tv_nsec;
	known = now;
	return changed;
}

/* A section qarb shows that the administrator wants qarbd, and not a silent return. */
static bool standin_falls_back(const struct standin_file *f)
{
	return f->too_many ||
	       (f->suits_qdevice && f->refused && !conf_has_key_in(&f->conf, DEVICE "qarb"));
}

/* returns: why the unit must become corosync-qdevice, or nullptr. */
static const char *standin_hold_trial(const struct standin_file *f, bool serves)
{
	const char *why;

	/* corosync-qdevice cannot use another arbiter. */
	if (!f->suits_qdevice) {
		(void)node_mark(UNIT_TRIAL, false);
		return nullptr;
	}
	/* If the package came while the cluster was stopped, nothing was rehearsed. */
	why = f->refused ? f->why : harmful_settings_takeover(&f->conf.items, &f->config);
	if (why == nullptr)
		why = takeover_judge(&f->config.policy, serves);
	if (why != nullptr) {
		(void)LOCAL_ASK("systemctl", "--no-reload", "disable", "qarbd");
		(void)unit_switch_off();
	}
	return why;
}

static int standin_run(char **options)
{
	const struct timespec look = { .tv_sec = STANDIN_LOOK_S };
	const struct standin_file *f = standin_read();
	bool runs = local_ask_qarbd() != nullptr;
	bool on_trial = takeover_is_on_trial() && !f->too_many;
	/* Ask now, because a Pacemaker that starts with this unit waits until it is ready. */
	bool serves = on_trial && unit_ask_active("pacemaker") != UNIT_NO;
	const char *failure;
	sigset_t term;

	if (standin_falls_back(f) && !runs)
		return standin_become_qdevice(f, f->why, options);
	if (f->refused && runs && !f->too_many) {
		(void)printf("qarbd has refused corosync.conf, and keeps its old settings: %s\n",
			     f->why);
		return COMMAND_UNSAFE;
	}
	(void)sigemptyset(&term);
	(void)sigaddset(&term, SIGTERM);
	(void)sigprocmask(SIG_BLOCK, &term, nullptr);
	/* Wants= is not enough: in a restart of this unit, systemd finds qarbd still running. */
	(void)LOCAL_ASK("systemctl", "--no-block", "start", "qarbd");
	(void)LOCAL_ASK("systemctl", "--no-block", "start", "qarb-fence-bridge");
	while (!notify_ready())
		clock_sleep_ms(STANDIN_RETRY_MS);
	failure = on_trial ? standin_hold_trial(f, serves) : nullptr;
	if (failure != nullptr)
		return standin_become_qdevice(f, failure, options);
	/* While this unit is active, `crm report` asks the qnetd, and fails if there is none. */
	if (device_model_lacks_qnetd(&f->conf.items))
		return COMMAND_DONE;
	while (sigtimedwait(&term, nullptr, &look) != SIGTERM) {
		if (standin_file_changed())
			f = standin_read();
		if (standin_must_hand_over(f))
			return standin_become_qdevice(f, f->why, options);
	}
	return standin_stop();
}

static bool standin_take_over(const struct standin_file *f)
{
	if (f->refused) {
		takeover_decline(f->why);
		return false;
	}
	if (takeover_try(f->conf.text))
		return true;
	/* A stand-in that has not started could not go back. */
	if (!unit_runs(UNIT_ORIGINAL) && unit_switch_off())
		(void)unit_restart_qdevice(&f->conf.items);
	return false;
}

static bool standin_update(void)
{
	const struct standin_file *f = standin_read();

	if (!LOCAL_RUN("systemctl", "daemon-reload"))
		return false;
	if (!unit_is_standin())
		return true;
	/* The package was added to a node that already uses qarb. */
	if (takeover_is_on_trial() && takeover_has_vote())
		(void)node_mark(UNIT_TRIAL, false);
	if (!unit_runs(UNIT_ORIGINAL))
		return true;
	if (f->suits_qdevice && !f->too_many)
		return standin_take_over(f);
	if (f->refused) {
		(void)printf("qarbd does not take over, so " QDEVICE " goes on: %s\n", f->why);
		return true;
	}
	/* The file already names another arbiter, so there is no way back. */
	if (quorumstate_ask().needs_device) {
		(void)puts("This node has quorum only with the device's vote, so qarbd takes over "
			   "later. When the other node is back, run: systemctl restart " QDEVICE);
		return true;
	}
	(void)puts("qarbd takes over from " QDEVICE ": see 'qarbctl health'");
	return LOCAL_RUN("systemctl", "stop", QDEVICE) && LOCAL_RUN("systemctl", "start", QDEVICE);
}

static bool standin_leave(void)
{
	const struct standin_file *f = standin_read();
	/* After `qarbctl setup`, qarbd also starts without this unit. */
	bool runs = unit_runs(UNIT_STANDIN) || (f->suits_qdevice && takeover_has_vote());

	if (!node_mark(UNIT_TRIAL, false) || !unit_remove_dropin() ||
	    !LOCAL_RUN("systemctl", "daemon-reload"))
		return false;
	if (unit_is_standin())
		return true;
	/* At the next start, it would take the place of corosync-qdevice. */
	if (f->suits_qdevice && !LOCAL_RUN("systemctl", "disable", "qarbd"))
		return false;
	if (!runs)
		return true;
	if (!f->suits_qdevice)
		return LOCAL_RUN("systemctl", "stop", QDEVICE);
	if (quorumstate_ask().needs_device) {
		(void)puts(
			"This node has quorum only with the vote of qarbd, so qarbd goes on. When "
			"the other node is back, run: systemctl stop qarbd " QDEVICE
			" && corosync-cfgtool -R && systemctl start " QDEVICE);
		return true;
	}
	return unit_restart_qdevice(&f->conf.items);
}

/* pcs starts the unit with any arbiter, and does not start Pacemaker if that fails. */
static bool standin_lose_dropin(void)
{
	if (!standin_needs_qarbd(standin_read()))
		return standin_leave();
	return node_mark(UNIT_TRIAL, false) && unit_remove_dropin() && unit_install_whole();
}

/* For the removal of the package qarb, which stops qarbd. */
static int standin_may_remove(void)
{
	const struct quorumstate quorum = quorumstate_ask();

	if (takeover_has_vote() && quorum.needs_device)
		return command_refuse(COMMAND_UNSAFE,
				      "this node has quorum only with the vote of qarbd: start the "
				      "other nodes or stop the cluster here, and then remove qarb");
	if (quorum.answers && standin_needs_qarbd(standin_read()))
		return command_refuse(COMMAND_UNSAFE,
				      "only qarbd can give the vote of corosync.conf: first run "
				      "'qarbctl remove', or stop the cluster here for good");
	return COMMAND_DONE;
}

int standin_main(int argc, char **argv)
{
	(void)setvbuf(stdout, nullptr, _IOLBF, 0);
	if (argc >= 2 && strcmp(argv[1], "run") == 0)
		return standin_run(argv + 2);
	if (argc == 2 && strcmp(argv[1], "update") == 0)
		return standin_update() ? COMMAND_DONE : COMMAND_FAILED;
	if (argc == 2 && strcmp(argv[1], "leave") == 0)
		return standin_leave() ? COMMAND_DONE : COMMAND_FAILED;
	if (argc == 2 && strcmp(argv[1], "dropin-gone") == 0)
		return standin_lose_dropin() ? COMMAND_DONE : COMMAND_FAILED;
	if (argc == 2 && strcmp(argv[1], "may-remove") == 0)
		return standin_may_remove();
	return command_refuse(COMMAND_USAGE, "standin is only for the unit " QDEVICE
					     " and for packages: see qarbd(8)");
}
