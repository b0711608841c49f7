/* SPDX-License-Identifier: GPL-2.0-or-later */
/* How qarbctl logs in to another machine, and becomes root there. */
#ifndef QARBCTL_CHANGE_STEPS_SSH_H
#define QARBCTL_CHANGE_STEPS_SSH_H

enum { SSH_FAILED = 255 }; /* the exit code of ssh itself */

struct ssh_login {
	const char *host;
	const char *user;
	const char *node_name; /* if the machine is a node: for the host keys of Proxmox VE */
	bool sudo;	       /* the user is not root */
	bool may_ask;	       /* ssh may ask for a password, or whether to trust a host key */
	bool hurried;	       /* a new connection gets only a moment */
	bool shared;	       /* see ssh_share() */
};

/* End the program unless the value of --ssh-user is nullptr or the name of a user. */
void ssh_check_user(const char *user);
/* Prepare a login without a password. Nothing is connected yet.
 * in: node_name, or nullptr; user, or nullptr for the User of ssh_config, which is root by
 * default. */
struct ssh_login ssh_login_to(const char *node_name, const char *host, const char *user);
/* Let all calls with this login use one connection, because firewalls limit the number of logins.
 * The first call opens it, and so does a later one if it broke. It is closed when this program
 * exits. If the program is killed, ssh closes it after a few minutes. */
void ssh_share(struct ssh_login *login);

/* The command line that runs a program as root there. The user's shell may print anything before
 * and after the program's output, and may run something else instead. The first line of that
 * output is not joined to anything that the shell has printed.
 * in: words, at most 8, which must need no quotes in a shell.
 * returns: argv, valid until the next call. */
const char *const *ssh_command(const struct ssh_login *login, const char *const words[]);

#endif
