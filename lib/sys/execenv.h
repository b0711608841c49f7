/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The environment variables that a heuristic has under corosync-qdevice. */
#ifndef QARB_SYS_EXECENV_H
#define QARB_SYS_EXECENV_H

/* In a command: drop the variables of the login session, because a service would not have them. */
void execenv_leave_session(void);
/* Add to this process the variables that systemd gives to the unit of corosync-qdevice. */
void execenv_apply(void);

#endif
