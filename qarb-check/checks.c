/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The checks of a port, a filesystem and an interface, and the choice of a check. */
#include "qarb-check/checks.h"

#include <errno.h>
#include <fcntl.h>
#include <glob.h>
#include <limits.h>
#include <mntent.h>
#include <netdb.h>
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>
#include <sys/utsname.h>
#include <unistd.h>

#include "base/number.h"
#include "base/util.h"

const char checks_help[] =
	"Usage: qarb-check gateway [--need=N] HOST...\n"
	"       qarb-check tcp HOST PORT\n"
	"       qarb-check mounted [--read-only] PATH\n"
	"       qarb-check link INTERFACE...\n"
	"Check something that a node needs, for the heuristics of qarb.conf(5).\n"
	"\n"
	"  gateway  N of the hosts (default 1) answer a ping; all are pinged in parallel, up to\n"
	"           three times. The HOST auto stands for the routers of the default routes.\n"
	"           link:ADDRESS answers while the interface on that network has a carrier\n"
	"  tcp      the port accepts a connection\n"
	"  mounted  a filesystem is mounted there, and a file can be written to its disk\n"
	"  link     each interface has a link\n"
	"\n"
	"  -V, --version  print the version and exit\n"
	"  -h, --help     print this and exit\n"
	"\n"
	"Exit status: 0 passed, 1 failed, 2 usage.\n";

int checks_fail(const char *format, ...)
{
	va_list arguments;

	va_start(arguments, format);
	(void)vprintf(format, arguments);
	va_end(arguments);
	(void)putchar('\n');
	return COMMAND_FAILED;
}

bool checks_is_host(const char *text)
{
	if (text[0] == 0 || text[0] == '-')
		return false;
	return text[strspn(text, LETTERS_AND_DIGITS ".:_%-")] == 0;
}

/* ---- tcp ---- */

/* returns: 0 if the address accepts a connection, or an errno. */
static int checks_connect(const struct addrinfo *a)
{
	int fd = socket(a->ai_family, a->ai_socktype | SOCK_CLOEXEC, a->ai_protocol);
	int error = 0;

	if (fd < 0)
		return errno;
	if (connect(fd, a->ai_addr, a->ai_addrlen) != 0)
		error = errno;
	(void)close(fd);
	return error;
}

static int checks_tcp(int argc, char **argv)
{
	const struct command_line line = { "tcp", checks_help, nullptr, 0, INT_MAX, nullptr };
	const struct addrinfo hints = { .ai_socktype = SOCK_STREAM, .ai_flags = AI_NUMERICSERV };
	int code = command_read(&line, &argc, &argv);
	struct addrinfo *addresses;
	int error = EHOSTUNREACH;
	uint64_t port;

	if (code != COMMAND_GO_ON)
		return code;
	if (argc != 2)
		return command_refuse(COMMAND_USAGE, "tcp: a host and a port are required");
	if (!checks_is_host(argv[0]))
		return command_refuse(COMMAND_USAGE, "tcp: '%s' is not a host name or address",
				      argv[0]);
	if (!number_read(argv[1], UINT16_MAX, &port) || port == 0)
		return command_refuse(COMMAND_USAGE, "tcp: port '%s': must be 1 to 65535", argv[1]);
	code = getaddrinfo(argv[0], argv[1], &hints, &addresses);
	if (code != 0)
		return checks_fail("%s port %s: %s", argv[0], argv[1], gai_strerror(code));
	for (const struct addrinfo *a = addresses; a != nullptr && error != 0; a = a->ai_next)
		error = checks_connect(a);
	freeaddrinfo(addresses);
	if (error != 0)
		return checks_fail("%s port %s: %s", argv[0], argv[1], strerror(error));
	(void)printf("%s port %s accepts connections\n", argv[0], argv[1]);
	return COMMAND_DONE;
}

/* ---- mounted ---- */

/* The table of mounts also has bind mounts, whose device is that of their parent directory. */
static bool checks_is_mount_point(const char *path)
{
	static char line[4 * PATH_MAX];
	char real[PATH_MAX];
	struct mntent entry;
	bool found = false;
	FILE *table;

	if (realpath(path, real) == nullptr)
		return false;
	table = setmntent("/proc/self/mounts", "re");
	if (table == nullptr)
		return false;
	while (!found && getmntent_r(table, &entry, line, sizeof(line)) != nullptr)
		found = strcmp(entry.mnt_dir, real) == 0;
	(void)endmntent(table);
	return found;
}

/* Write a file to the disk of the current directory, and remove it. Other nodes may have the same
 * filesystem, so the file is named after this node.  returns: 0, or an errno. */
static int checks_write_file(void)
{
	static const char text[] = "written\n";
	struct utsname system;
	char name[sizeof(system.nodename) + sizeof(".qarb-check--XXXXXX")];
	glob_t old;
	int error = 0;
	int fd;

	if (uname(&system) != 0)
		return errno;
	/* Remove the files of a run that was killed. */
	(void)snprintf(name, sizeof(name), ".qarb-check-%s-%s", system.nodename, "??????");
	if (glob(name, GLOB_NOSORT, nullptr, &old) == 0) {
		for (size_t i = 0; i < old.gl_pathc; i++)
			(void)unlink(old.gl_pathv[i]);
		globfree(&old);
	}
	(void)snprintf(name, sizeof(name), ".qarb-check-%s-XXXXXX", system.nodename);
	fd = mkostemp(name, O_CLOEXEC);
	if (fd < 0)
		return errno;
	errno = ENOSPC; /* a short write sets none */
	if (write(fd, text, strlen(text)) != (ssize_t)strlen(text) || fsync(fd) != 0)
		error = errno;
	if (close(fd) != 0 && error == 0)
		error = errno;
	(void)unlink(name);
	return error;
}

static int checks_mounted(int argc, char **argv)
{
	bool read_only = false;
	const struct command_option options[] = { { "read-only", 0, .flag = &read_only }, { 0 } };
	const struct command_line line = { "mounted", checks_help, options, 0, INT_MAX, nullptr };
	int code = command_read(&line, &argc, &argv);
	int error;

	if (code != COMMAND_GO_ON)
		return code;
	if (argc != 1)
		return command_refuse(COMMAND_USAGE, "mounted: exactly one path is required");
	if (argv[0][0] != '/')
		return command_refuse(COMMAND_USAGE, "mounted: '%s' is not an absolute path",
				      argv[0]);
	if (!checks_is_mount_point(argv[0]))
		return checks_fail("%s: nothing is mounted there", argv[0]);
	if (read_only) {
		(void)printf("%s is mounted\n", argv[0]);
		return COMMAND_DONE;
	}
	error = chdir(argv[0]) == 0 ? checks_write_file() : errno;
	if (error != 0)
		return checks_fail("%s: %s", argv[0], strerror(error));
	(void)printf("%s is mounted and writable\n", argv[0]);
	return COMMAND_DONE;
}

/* ---- link ---- */

static bool checks_is_interface_name(const char *text)
{
	if (text[0] == 0 || strchr(text, '/') != nullptr)
		return false;
	return strcmp(text, ".") != 0 && strcmp(text, "..") != 0;
}

static int checks_one_link(const char *interface)
{
	char path[PATH_MAX];
	char carrier = 0;
	int fd;

	if (!checks_is_interface_name(interface))
		return command_refuse(COMMAND_USAGE, "link: '%s' is not an interface name",
				      interface);
	(void)snprintf(path, sizeof(path), "/sys/class/net/%s/carrier", interface);
	fd = open(path, O_RDONLY | O_CLOEXEC);
	if (fd < 0)
		return checks_fail("%s: there is no such interface", interface);
	/* The read fails while the interface is down. */
	(void)!read(fd, &carrier, 1);
	(void)close(fd);
	if (carrier != '1')
		return checks_fail("%s has no link", interface);
	return COMMAND_DONE;
}

static int checks_link(int argc, char **argv)
{
	const struct command_line line = { "link", checks_help, nullptr, 0, INT_MAX, nullptr };
	int code = command_read(&line, &argc, &argv);

	if (code != COMMAND_GO_ON)
		return code;
	if (argc == 0)
		return command_refuse(COMMAND_USAGE, "link: no interface specified");
	for (int i = 0; i < argc; i++) {
		code = checks_one_link(argv[i]);
		if (code != COMMAND_DONE)
			return code;
	}
	for (int i = 0; i < argc; i++)
		(void)printf("%s ", argv[i]);
	(void)puts("up");
	return COMMAND_DONE;
}

int checks_main(int argc, char **argv)
{
	static const struct command_choice choices[] = {
		{ "gateway", checks_gateway }, { "tcp", checks_tcp }, { "mounted", checks_mounted },
		{ "link", checks_link },       { nullptr, nullptr },
	};

	return command_choose(choices, "", checks_help, argc, argv);
}
