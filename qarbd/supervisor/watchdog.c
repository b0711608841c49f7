/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "qarbd/supervisor/supervisor.h"

#include <errno.h>
#include <fcntl.h>
#include <linux/watchdog.h>
#include <stdio.h>
#include <string.h>
#include <sys/ioctl.h>
#include <unistd.h>

#include "config/config.h"

enum rc watchdog_arm(struct watchdog *w, const char *device, uint32_t wanted_ms, char *why,
		     size_t size)
{
	struct watchdog_info info;
	char name[PROC_NAME_SIZE];
	int seconds = (int)((wanted_ms + 999) / 1000);
	int in_force = 0;
	int holder;
	/* With sbd, each program would reset the node for its own reasons, even on two devices. */
	int sbd = sbd_is_enabled() ? 1 : self_fence_find("sbd");

	w->fd = -1;
	if (sbd != 0) {
		(void)snprintf(why, size, "%s",
			       sbd == SELF_FENCE_UNKNOWN
				       ? "cannot determine whether sbd runs on this node"
				       : "sbd is configured on this node and feeds its watchdog");
		return RC_REFUSED;
	}
	w->fd = open(device, O_WRONLY | O_CLOEXEC);
	if (w->fd < 0 && errno == EBUSY) {
		holder = proc_find_holder(device, "", name);
		/* The first watchdog has two names. */
		if (holder == 0 && strcmp(device, "/dev/watchdog") == 0)
			holder = proc_find_holder("/dev/watchdog0", "", name);
		else if (holder == 0 && strcmp(device, "/dev/watchdog0") == 0)
			holder = proc_find_holder("/dev/watchdog", "", name);
		(void)snprintf(why, size, "in use by %s (pid %d)",
			       holder != 0 ? name : "an unknown process", holder);
		return RC_BUSY;
	}
	if (w->fd < 0) {
		(void)snprintf(why, size, "%s", strerror(errno));
		return RC_NOTFOUND;
	}
	if (ioctl(w->fd, WDIOC_GETSUPPORT, &info) != 0) {
		(void)close(w->fd);
		w->fd = -1;
		(void)snprintf(why, size, "not a watchdog");
		return RC_BADVALUE;
	}
	/* A device with a fixed timeout reports that timeout. */
	(void)ioctl(w->fd, WDIOC_SETTIMEOUT, &seconds);
	if (ioctl(w->fd, WDIOC_GETTIMEOUT, &in_force) != 0 || in_force <= 0)
		in_force = seconds;
	w->timeout_ms = (uint32_t)in_force * 1000;
	w->nowayout = nowayout_is(nullptr, device);
	watchdog_feed(w);
	return RC_OK;
}

void watchdog_feed(const struct watchdog *w)
{
	(void)ioctl(w->fd, WDIOC_KEEPALIVE, 0);
}

enum rc watchdog_disarm(struct watchdog *w)
{
	int off = WDIOS_DISABLECARD;
	bool refused;

	if (w->fd < 0)
		return RC_OK;
	/* If the driver does not support this request, writing "V" disarms it, unless it has
	 * nowayout. */
	refused = ioctl(w->fd, WDIOC_SETOPTIONS, &off) != 0 && (errno == EBUSY || w->nowayout);
	(void)!write(w->fd, "V", 1);
	(void)close(w->fd);
	w->fd = -1;
	return refused ? RC_REFUSED : RC_OK;
}
