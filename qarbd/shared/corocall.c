/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "qarbd/shared/log.h"

#include <corosync/corotypes.h>
#include <string.h>

enum { COROCALL_CALLS = 32 }; /* more than the daemon uses */

/* returns: whether the result differs from the previous result of the same function. */
static bool corocall_changed(const char *call, unsigned int error)
{
	static thread_local struct {
		const char *call;
		unsigned int error;
	} last[COROCALL_CALLS];
	size_t i = 0;
	bool changed;

	while (i + 1 < COROCALL_CALLS && last[i].call != nullptr && strcmp(last[i].call, call) != 0)
		i++;
	changed = last[i].error != error;
	last[i].call = call;
	last[i].error = error;
	return changed;
}

static enum rc corocall_rc(unsigned int error)
{
	switch (error) {
	case CS_OK:
		return RC_OK;
	case CS_ERR_EXIST:
		return RC_BUSY;
	case CS_ERR_ACCESS:
		return RC_REFUSED;
	case CS_ERR_NOT_EXIST:
		return RC_NOTFOUND;
	case CS_ERR_LIBRARY:
	case CS_ERR_BAD_HANDLE:
		return RC_GONE;
	default:
		return RC_AGAIN;
	}
}

enum rc corocall_result(const char *call, unsigned int error)
{
	enum rc rc = corocall_rc(error);

	/* Every clean shutdown of corosync closes the connections, so that is not a warning. */
	if (error != CS_ERR_TRY_AGAIN && corocall_changed(call, error) && error != CS_OK)
		log_at(rc == RC_GONE ? LEVEL_INFO : LEVEL_WARNING,
		       "corosync-call-failed call=%s error=%s msg=\"%s\"", call,
		       cs_strerror((cs_error_t)error),
		       rc == RC_GONE ? "corosync is not running" : "corosync refused a request");
	return rc;
}
