/* SPDX-License-Identifier: GPL-2.0-or-later */
/* `qarbctl health`, and `qarbctl monitor`, which repeats it. */
#include <sys/ioctl.h>
#include <sys/wait.h>
#include <unistd.h>

#include "qarbctl/health/accept.h"
#include "qarbctl/health/health.h"
#include "qarbctl/shared/ctl.h"
#include "qarbctl/show/show.h"
#include "sys/clock.h"

enum { OTHER_ROWS = 18, LEAST_ROWS = 24 };
enum { WAIT_POLL_MS = 500, WAIT_QUIET_MS = 2000, WAIT_SECONDS_MAX = 86400 };
/* The verdict is added to this, so that no exit status of a failure is taken for a verdict. */
enum { EXIT_VERDICTS = 10 };

static const char health_help[] =
	"Usage: qarbctl health [OPTION]...\n"
	"Show the verdict for the whole cluster, what it would survive right now, which node\n"
	"reaches which arbiter, and what to do.\n"
	"\n"
	"      --check           exit with 0 only if HEALTHY: 11 AT RISK, 12 UNPROTECTED,\n"
	"                        13 NO QUORUM; do not wake a cluster that rests\n"
	"      --wait[=SECONDS]  like --check, but first wait for HEALTHY; default: no limit\n"
	"      --accept=CODES    these problems, between commas, do not decide the verdict\n"
	"  -o, --output-as=FORM  text (default), xml, json or env\n";

static const char monitor_help[] =
	"Usage: qarbctl monitor [--once]\n"
	"Show 'qarbctl health', and refresh it every second until Ctrl-C.\n"
	"\n"
	"      --once            print once and exit; needs no terminal\n"
	"  -h, --help            print this and exit\n";

/* returns: the health, or nullptr if this user may not ask. */
static const struct health *look_once(struct ctl_reply *reply)
{
	static struct ipc_response r;

	*reply = ctl_try(&(struct ipc_request){ .type = IPC_STATUS }, &r);
	if (reply->exit_code == COMMAND_DONE)
		return health_examine(&r);
	if (reply->exit_code == COMMAND_NOT_PERMITTED)
		return nullptr;
	return health_examine_without_status(reply);
}

/* Pacemaker's tools wait while a node is lost. Their answers then do not fit the earlier status. */
static const struct health *look(struct ctl_reply *reply)
{
	static struct ipc_response r;
	const struct health *h = look_once(reply);

	if (reply->exit_code != COMMAND_DONE ||
	    ctl_try(&(struct ipc_request){ .type = IPC_STATUS }, &r).exit_code != COMMAND_DONE ||
	    ring_same(&r.status.arb.view.ring, &h->s->arb.view.ring))
		return h;
	return look_once(reply);
}

/* To wake a cluster takes some heartbeats, and Pacemaker is asked meanwhile. The next look finds
 * these answers kept. */
static void wake(void)
{
	struct ctl_reply reply;
	pid_t pid = fork();

	if (pid > 0) {
		(void)look_once(&reply);
		(void)waitpid(pid, nullptr, 0);
		health_keep_answers();
		return;
	}
	ctl_wake();
	if (pid == 0)
		_exit(0);
}

static int show(const struct health *h, const struct ctl_reply *reply, enum command_form form,
		uint32_t rows)
{
	if (h != nullptr && reply->exit_code == COMMAND_DONE) {
		if (form == FORM_TEXT)
			health_print(h, rows);
		else
			status_emit(h, form);
		return COMMAND_DONE;
	}
	(void)command_refuse(reply->exit_code, "%s", reply->message);
	if (h != nullptr && form == FORM_TEXT)
		health_print_problems(h);
	else if (h != nullptr)
		health_emit_without_status(h, form);
	return reply->exit_code;
}

static int show_frame(uint32_t rows)
{
	struct ctl_reply reply;
	const struct health *h = look(&reply);

	return show(h, &reply, FORM_TEXT, rows);
}

/* Name each new obstacle once. Its text has times in it that run.  in and out: last. */
static void report_wait(const struct health *h, enum problem_id *last)
{
	if (h->problem_count == 0 || h->problems[0]->id == *last)
		return;
	*last = h->problems[0]->id;
	(void)fprintf(stderr, "waiting: %s (do: %s)\n", h->problem, h->advice);
}

int health_main(int argc, char **argv)
{
	enum command_form form = FORM_TEXT;
	bool check = false, wait = false;
	uint64_t seconds = UINT32_MAX, end_ms, quiet_until_ms;
	struct command_list accepted = {};
	const struct command_option options[] = {
		{ "check", 0, .flag = &check },
		{ "wait", 0, .flag = &wait, .number = &seconds, .most = WAIT_SECONDS_MAX },
		{ "accept", 0, .list = &accepted, .most = COMMAND_LIST_MAX },
		{ "output-as", 'o', .form = &form, .allowed = "text, xml, json or env" },
		{ 0 },
	};
	const struct command_line line = { "health", health_help, options, 0, 0, nullptr };
	struct ctl_reply reply;
	size_t mark = text_mark();
	const struct health *h;
	enum problem_id reported = PROBLEM_NONE;
	int exit_code;

	ctl_parse(&line, &argc, &argv);
	for (uint32_t i = 0; i < accepted.count; i++) {
		accept_require_valid("--accept", accepted.value[i]);
		accept_add(accepted.value[i]);
	}
	end_ms = wait ? clock_now_ms() + 1000 * seconds : 0;
	quiet_until_ms = clock_now_ms() + WAIT_QUIET_MS;
	/* Monitoring calls --check again and again. */
	if (!check)
		wake();
	h = look(&reply);
	while (h != nullptr && h->verdict != HEALTH_HEALTHY && clock_now_ms() < end_ms) {
		if (clock_now_ms() >= quiet_until_ms)
			report_wait(h, &reported);
		text_release(mark);
		clock_sleep_ms(WAIT_POLL_MS);
		h = look(&reply);
	}
	exit_code = show(h, &reply, form, NODES_MAX);
	if (h == nullptr || exit_code != COMMAND_DONE)
		return exit_code;
	if ((check || wait) && h->verdict != HEALTH_HEALTHY)
		return EXIT_VERDICTS + (int)h->verdict;
	return COMMAND_DONE;
}

int monitor_main(int argc, char **argv)
{
	bool once = false;
	const struct command_option options[] = { { "once", 0, .flag = &once }, { 0 } };
	const struct command_line line = { "monitor", monitor_help, options, 0, 0, nullptr };

	ctl_parse(&line, &argc, &argv);
	if (!once && !isatty(STDOUT_FILENO))
		return command_refuse(COMMAND_USAGE,
				      "standard output is not a terminal: use --once");
	for (; ferror(stdout) == 0; (void)sleep(1)) {
		size_t mark = text_mark();
		struct winsize w = {};

		(void)printf("%s%s\n", once ? "" : "\033[H\033[2J", ctl_local_time(time(nullptr)));
		(void)fflush(stdout);
		if (once)
			return show_frame(NODES_MAX);
		/* More rows would push the verdict out of sight. */
		(void)ioctl(STDOUT_FILENO, TIOCGWINSZ, &w);
		(void)show_frame(max_u32(w.ws_row, LEAST_ROWS) - OTHER_ROWS);
		text_release(mark);
	}
	return COMMAND_FAILED;
}
