/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "qarbctl/change/preflight/unit_check.h"

#include <string.h>
#include <sys/statvfs.h>

#include "qarbctl/change/tasks/corosync_timeout.h"
#include "qarbctl/change/edit/device_model.h"
#include "qarbctl/node/unit.h"

/* systemd refuses to reload with less free space in /run. */
enum { UNIT_CHECK_RELOAD_MIB = 16 };

static void require_reload(void)
{
	struct statvfs fs;

	if (statvfs(UNIT_RUNTIME, &fs) != 0 || fs.f_blocks == 0)
		return;
	if ((uint64_t)fs.f_bfree * fs.f_bsize / 1024 / 1024 < UNIT_CHECK_RELOAD_MIB)
		COMMAND_FAIL(COMMAND_FAILED,
			     "systemd cannot reload: /run needs %d MiB of free space",
			     UNIT_CHECK_RELOAD_MIB);
}

static void refuse_unloaded(const char *unit)
{
	if (!unit_has(unit, "LoadState", "loaded"))
		COMMAND_FAIL(
			COMMAND_FAILED,
			"systemd cannot start %s.service, which is %s: see 'systemctl status %s'",
			unit, unit_property(unit, "LoadState"), unit);
}

static bool is_of_device(const char *unit)
{
	return strncmp(unit, "qarb", strlen("qarb")) == 0 || strcmp(unit, QDEVICE ".service") == 0;
}

/* returns: a foreign unit that is active, and that one of these properties names; or nullptr. */
static const char *find_active(const char *unit, const char *properties)
{
	char *rest = text_make("%s", unit_property(unit, properties));

	for (const char *other; (other = strsep(&rest, " \n")) != nullptr;) {
		if (other[0] == 0 || is_of_device(other))
			continue;
		if (unit_is_active(other))
			return other;
	}
	return nullptr;
}

static void require_stop(const char *unit)
{
	const char *other = find_active(
		unit, "RequiredBy,RequisiteOf,BoundBy,ConsistsOf,PropagatesStopTo");

	if (other != nullptr)
		COMMAND_FAIL(COMMAND_UNSAFE,
			     "a stop of %s would also stop %s: change that dependency to Wants=",
			     unit, other);
	other = find_active(unit, "UpheldBy");
	if (other != nullptr)
		COMMAND_FAIL(COMMAND_UNSAFE,
			     "%s would not stay stopped, because %s upholds it: change Upholds= to "
			     "Wants=",
			     unit, other);
	if (unit_has(unit, "RefuseManualStop,RefuseManualStart", "yes"))
		COMMAND_FAIL(COMMAND_FAILED,
			     "%s.service cannot be stopped and started: remove RefuseManualStop= "
			     "and RefuseManualStart=",
			     unit);
	/* The steps reload systemd, and the edit would then take effect untried. */
	if (unit_has(unit, "NeedDaemonReload", "yes") && unit_has(unit, "LoadState", "loaded"))
		COMMAND_FAIL(COMMAND_FAILED,
			     "%s.service was edited: first run 'systemctl daemon-reload'", unit);
}

/* The steps unmask qarbd, because an earlier change may have left the mask. */
static void require_qarbd(void)
{
	static const char mask[] = UNIT_LOCAL "/qarbd.service";

	if (unit_has("qarbd", "LoadState", "masked") &&
	    !unit_has("qarbd", "UnitFileState", "masked-runtime"))
		return;
	refuse_unloaded("qarbd");
	require_stop("qarbd");
	if (unit_has("qarbd", "FragmentPath", mask))
		COMMAND_FAIL(COMMAND_FAILED,
			     "%s is in the way of the mask that a change needs: put your settings "
			     "into a drop-in",
			     mask);
}

/* A stop of the unit would leave that process running beside qarbd. */
static void refuse_stray_qdevice(void)
{
	if (unit_has(QDEVICE, "SubState", "running") || local_ask_qarbd() != nullptr)
		return;
	if (corosync_timeout_ask_quorum().device_votes || LOCAL_ASK(QDEVICE "-tool", "-s"))
		COMMAND_FAIL(COMMAND_FAILED,
			     QDEVICE " runs outside its unit: end it, disable what has started it, "
				     "and run 'systemctl enable --now " QDEVICE "'");
}

static bool sets_program(const char *path)
{
	char *rest = node_load_or_fail(path);

	for (char *line; (line = strsep(&rest, "\n")) != nullptr;) {
		line += strspn(line, " \t");
		if (strcmp(strsep(&line, " \t="), "ExecStart") == 0)
			return true;
	}
	return false;
}

/* Drop-ins override a whole unit, and each other in the order of their names.
 * in: by_dropin, whether qarb's drop-in makes the stand-in. */
static void refuse_other_program(bool by_dropin)
{
	char *rest = text_make("%s", unit_property(QDEVICE, "DropInPaths"));

	for (const char *path; (path = strsep(&rest, " ")) != nullptr;) {
		int order = strcmp(basename(path), basename(UNIT_DROPIN));
		bool overrides = by_dropin ? order > 0 : order != 0;

		if (overrides && sets_program(path))
			COMMAND_FAIL(COMMAND_FAILED,
				     "%s would start its own program instead of qarbd: remove "
				     "ExecStart= there, and put options into "
				     "COROSYNC_QDEVICE_OPTIONS",
				     path);
	}
}

/* The stand-in inherits these settings. */
static void require_standin(void)
{
	if (unit_has(QDEVICE, "Type", "forking") || unit_has(QDEVICE, "Type", "oneshot"))
		COMMAND_FAIL(COMMAND_FAILED,
			     QDEVICE ".service has Type=%s, but qarb's stand-in stays in the "
				     "foreground: see 'systemctl cat " QDEVICE "'",
			     unit_property(QDEVICE, "Type"));
	if (unit_has(QDEVICE, "ExecStartPost", "ignore_errors=no"))
		COMMAND_FAIL(COMMAND_FAILED,
			     "ExecStartPost= of " QDEVICE ".service may fail without that program: "
			     "remove it, or put '-' before its command");
	if (unit_has(QDEVICE, "After", "pacemaker.service"))
		COMMAND_FAIL(COMMAND_FAILED,
			     QDEVICE ".service starts after Pacemaker, but qarbd must start "
				     "before it: remove that order");
}

void unit_check_require(const struct job *job)
{
	bool had_qdevice = job->before.device == NODE_QDEVICE;
	bool gets_standin = device_model_has_pcs() || job->after.config.model_net;

	if (!job->flags.pause || !unit_has_systemd())
		return;
	require_reload();
	require_qarbd();
	if (had_qdevice)
		refuse_stray_qdevice();
	if (job->after.suits_qdevice)
		refuse_unloaded(QDEVICE);
	if (job->before.suits_qdevice || job->after.suits_qdevice)
		require_stop(QDEVICE);
	if (job->before.device == NODE_QARB || !gets_standin)
		return;
	refuse_other_program(job->after.suits_qdevice || unit_is_standin());
	require_standin();
}

/* With the same qnetd, the two programs can vote side by side until task_start(). */
void unit_check_refuse_restarted(const struct job *job)
{
	bool leaves_qnetd = job->before.device == NODE_QDEVICE && !job->after.suits_qdevice;
	bool can_turn = !job->flags.back && !job->flags.one_way;

	if (leaves_qnetd && can_turn && unit_runs(UNIT_ORIGINAL))
		COMMAND_FAIL(COMMAND_UNSAFE,
			     "something has started " QDEVICE
			     " again: pause the timer, cron job or monitor that does so");
}
