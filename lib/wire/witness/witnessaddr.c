/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "wire/witness/witnessaddr.h"

#include <stdio.h>
#include <string.h>

#include "base/util.h"
#include "model/kind.h"
#include "wire/witness/exportname.h"

static const char scheme[] = WITNESS_SCHEME;

static const char bad_host[] = "a host must be a name or an address of up to 127 characters";
static const char no_brackets[] = "an IPv6 address must be in brackets: [2001:db8::1]";

/* Accept the characters of host names and of IPv4 and IPv6 addresses. */
static bool host_allowed(const char *host, size_t length)
{
	return length != 0 && length < WITNESSADDR_HOST_SIZE && host[0] != '-' &&
	       strspn(host, LETTERS_AND_DIGITS ".-_:%") >= length;
}

static const char *add_host(struct witness_address *a, const char *host, size_t length)
{
	if (!host_allowed(host, length))
		return bad_host;
	if (a->host_count == WITNESSADDR_HOSTS_MAX)
		return "at most 4 hosts are allowed";
	memcpy(a->host[a->host_count], host, length);
	a->host[a->host_count++][length] = 0;
	return nullptr;
}

const char *witnessaddr_add_hosts(struct witness_address *a, const char *list)
{
	const char *why = nullptr;

	while (why == nullptr && *list != 0) {
		size_t length = strcspn(list, " \t,");

		if (length > 2 && list[0] == '[' && list[length - 1] == ']')
			why = add_host(a, list + 1, length - 2);
		else if (length != 0)
			why = add_host(a, list, length);
		list += length;
		list += strspn(list, " \t,");
	}
	return why == nullptr && a->host_count == 0 ? "a host is needed" : why;
}

/* Parse the port and advance *text past it. returns: nullptr, or an error text. */
static const char *parse_port(const char **text, uint32_t *port)
{
	const char *p = *text;
	uint32_t n = 0;

	while (*p >= '0' && *p <= '9' && n <= UINT16_MAX)
		n = n * 10 + (uint32_t)(*p++ - '0');
	if (*p == ',')
		return "all hosts share one port: write it once, after the last host";
	if (strchr(p, ':') != nullptr)
		return no_brackets;
	if (n == 0 || n > UINT16_MAX || (*p != 0 && *p != '/' && *p != '?'))
		return "the port must be a number from 1 to 65535";
	*text = p;
	*port = n;
	return nullptr;
}

/* Parse the hosts and the port, and advance *text past them. returns: nullptr, or an error text. */
static const char *parse_hosts(const char **text, struct witness_address *a)
{
	const char *p = *text;
	const char *why;

	for (;;) {
		size_t length = strcspn(p, ",:/?");

		if (*p == '[') {
			length = strcspn(++p, "]");
			why = p[length] == ']' ? add_host(a, p, length) : bad_host;
			length++;
		} else {
			why = strncmp(p, "::", 2) == 0 ? no_brackets : add_host(a, p, length);
		}
		if (why != nullptr)
			return why;
		p += length;
		if (*p != ',')
			break;
		p++;
	}
	if (*p != 0 && *p != ':' && *p != '/' && *p != '?')
		return bad_host;
	*text = p + (*p == ':');
	return *p == ':' ? parse_port(text, &a->port) : nullptr;
}

const char *witnessaddr_parse(const char *text, struct witness_address *a)
{
	const char *why;

	memset(a, 0, sizeof(*a));
	a->port = WITNESSADDR_PORT;
	a->tls = true;
	if (strncmp(text, scheme, sizeof(scheme) - 1) != 0)
		return "must be witness:HOST[:PORT][/EXPORT]";
	text += sizeof(scheme) - 1;
	why = parse_hosts(&text, a);
	if (why != nullptr)
		return why;
	if (*text == '/') {
		size_t length = strcspn(++text, "?");

		if (length < sizeof(a->export))
			memcpy(a->export, text, length);
		if (length >= sizeof(a->export) || !exportname_cluster_allowed(a->export))
			return "the export must be a name of up to 63 letters, digits, dots, "
			       "underscores and dashes";
		text += length;
	}
	if (strcmp(text, "?tls=off") == 0)
		a->tls = false;
	else if (*text != 0 && strcmp(text, "?tls=on") != 0)
		return "the question mark must be followed by tls=on or tls=off";
	return nullptr;
}

bool witnessaddr_format(const struct witness_address *a, char *text, size_t size)
{
	size_t at = (size_t)snprintf(text, size, "%s", scheme);

	for (uint32_t i = 0; i < a->host_count && at < size; i++) {
		bool bare = strchr(a->host[i], ':') == nullptr;

		at += (size_t)snprintf(text + at, size - at, "%s%s%s%s", i == 0 ? "" : ",",
				       bare ? "" : "[", a->host[i], bare ? "" : "]");
	}
	if (at < size && a->port != WITNESSADDR_PORT)
		at += (size_t)snprintf(text + at, size - at, ":%u", a->port);
	if (at < size && a->export[0] != 0)
		at += (size_t)snprintf(text + at, size - at, "/%s", a->export);
	if (at < size && !a->tls)
		at += (size_t)snprintf(text + at, size - at, "?tls=off");
	return at < size;
}
