/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "arbiter/net/diagnose.h"

#include <errno.h>
#include <libnbd.h>
#include <linux/sock_diag.h>
#include <linux/tcp.h>
#include <netdb.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/util.h"

/* A connection that has carried less than this may not have needed a packet of full size yet. */
enum { DIAGNOSE_SMALL_BYTES = 4096 };

static struct diagnosis found(enum arbiter_failure failure, const char *text)
{
	return (struct diagnosis){ failure, text };
}

struct diagnosis diagnose_lookup(const char *host, int error)
{
	if (error == EAI_NONAME && strchr(host, ':') != NULL && strchr(host, '%') != NULL)
		return found(FAILURE_NO_ROUTE,
			     "not a link-local address with a network interface of this node");
	if (error == EAI_NONAME && strchr(host, ':') != NULL)
		return found(FAILURE_NO_NAME, "not a valid IPv6 address");
	if (error == EAI_NONAME || error == EAI_NODATA)
		return found(FAILURE_NO_NAME, "no such name");
	if (error == EAI_AGAIN)
		return found(FAILURE_NO_NAME, "the name service does not answer");
	return found(FAILURE_NO_NAME, gai_strerror(error));
}

struct diagnosis diagnose_connect(const char *address, int error)
{
	if (error == ECONNREFUSED)
		return found(FAILURE_NOT_LISTENING,
			     "connection refused, so no witness is listening; check host and port");
	if (error == ETIMEDOUT)
		return found(FAILURE_NO_ANSWER,
			     "no answer: check host and port, and the firewalls");
	if (error == ENETUNREACH || error == EADDRNOTAVAIL)
		return found(FAILURE_NO_ROUTE, "this node has no route to that network");
	if (error == EHOSTUNREACH)
		return found(FAILURE_NO_ANSWER,
			     "no route to the host: it is off, or a firewall rejects the port");
	if (error == EACCES || error == EPERM)
		return found(FAILURE_NO_ROUTE,
			     "a firewall or a security policy forbids the connection");
	if (error == EINVAL && strncmp(address, "fe80:", 5) == 0)
		return found(
			FAILURE_NO_ROUTE,
			"a link-local address needs its network interface, as in fe80::1%eth0");
	return found(FAILURE_OTHER, strerror(error));
}

bool diagnose_heard(int fd)
{
	struct tcp_info tcp = { 0 };
	socklen_t size = sizeof(tcp);

	return getsockopt(fd, IPPROTO_TCP, TCP_INFO, &tcp, &size) != 0 ||
	       tcp.tcpi_bytes_received != 0;
}

struct diagnosis diagnose_silence(int fd)
{
	struct tcp_info tcp = { 0 };
	uint32_t memory[SK_MEMINFO_VARS] = { 0 };
	socklen_t size = sizeof(tcp);

	if (getsockopt(fd, IPPROTO_TCP, TCP_INFO, &tcp, &size) != 0)
		return found(FAILURE_NO_ANSWER, "no answer in time");
	if (tcp.tcpi_bytes_received == 0)
		return found(
			FAILURE_NO_ANSWER,
			"no answer in time, although the port is open: the witness hangs, or this "
			"is another service");
	/* One side holds packets that are out of order, and the gap before them does not close. */
	size = sizeof(memory);
	(void)getsockopt(fd, SOL_SOCKET, SO_MEMINFO, memory, &size);
	if (tcp.tcpi_sacked != 0 ||
	    (tcp.tcpi_rcv_ooopack != 0 && memory[SK_MEMINFO_RMEM_ALLOC] != 0))
		return found(
			FAILURE_LARGE_PACKETS,
			"no answer in time: small packets arrive, but large ones are lost; check "
			"the MTU of the path");
	if (tcp.tcpi_bytes_received < DIAGNOSE_SMALL_BYTES && tcp.tcpi_unacked == 0)
		return found(
			FAILURE_NO_ANSWER,
			"no answer in time on a new connection: after a crash, one of several "
			"witnesses waits for up to a minute; otherwise check its load, and the MTU "
			"of the path");
	return found(FAILURE_NO_ANSWER, "no answer in time");
}

enum login { ANY, KEY, CERTIFICATE };

/* A witness sends no TLS alert, so the cause follows from the step at which it hangs up. libnbd
 * names the last handshake messages as (received/sent): 1 is our hello, and 2 is the server's.
 * libnbd has no codes for these errors, so this table is where its texts become ours. */
static const struct {
	const char *part; /* of libnbd's error */
	enum login login;
	enum arbiter_failure failure;
	const char *meaning;
} causes[] = {
	{ "server requires TLS", ANY, FAILURE_TLS_DIFFERS,
	  "the witness requires TLS: remove tls: off" },
	{ "refused TLS", ANY, FAILURE_TLS_DIFFERS,
	  "the witness runs without TLS: use tls: off, or start it without --tls=off" },
	{ "magic", ANY, FAILURE_NOT_A_WITNESS, "the server is not a witness: check host and port" },
	{ "opt_go", ANY, FAILURE_REFUSED, "the witness refuses the export: see its log" },
	{ "NBD_OPT_GO", ANY, FAILURE_REFUSED, "the witness refuses the export: see its log" },
	{ "server disconnected", ANY, FAILURE_REFUSED,
	  "the server closed the connection: see its log" },
	{ "psk_set_client", KEY, FAILURE_BAD_KEY, "this node's key is shorter than 8 digits" },
	{ "Insufficient credentials", KEY, FAILURE_BAD_KEY,
	  "the witness uses certificates, but this node has a key" },
	{ "(-1/1)", KEY, FAILURE_BAD_KEY,
	  "the witness rejects this node's key as unknown or wrong" },
	{ "x509_trust_file", CERTIFICATE, FAILURE_BAD_CERTIFICATE,
	  "this node's ca-cert.pem is invalid" },
	{ "x509_crl_file", CERTIFICATE, FAILURE_BAD_CERTIFICATE,
	  "this node's ca-crl.pem is invalid" },
	{ "x509_key_file", CERTIFICATE, FAILURE_BAD_CERTIFICATE,
	  "this node's client-cert.pem and client-key.pem are invalid, or are not a pair" },
	{ "(2/1)", CERTIFICATE, FAILURE_BAD_KEY,
	  "the witness uses keys, but this node has a certificate" },
	{ "gnutls_record_", CERTIFICATE, FAILURE_BAD_CERTIFICATE,
	  "the witness rejects this node's certificate: it is from another CA, revoked, or not "
	  "valid yet" },
};

enum arbiter_failure diagnose_handshake(const char *error, const char *fault,
					const struct credentials *c, char *why, bool *rejected)
{
	enum login login = c == NULL ? ANY : c->key.size != 0 ? KEY : CERTIFICATE;
	const char *call = strstr(error, ": "); /* the name of libnbd's function is of no use */

	if (fault != NULL) {
		(void)snprintf(why, WITNESS_WHY_SIZE, "the certificate of the witness %s", fault);
		*rejected = true;
		return FAILURE_BAD_CERTIFICATE;
	}
	for (size_t i = 0; i < ARRAY_SIZE(causes); i++) {
		if (strstr(error, causes[i].part) == NULL ||
		    (causes[i].login != ANY && causes[i].login != login))
			continue;
		if (causes[i].login == ANY || c == NULL)
			(void)snprintf(why, WITNESS_WHY_SIZE, "%s", causes[i].meaning);
		else
			(void)snprintf(why, WITNESS_WHY_SIZE, "%s (%.150s)%s%.140s",
				       causes[i].meaning, c->path, c->flaw[0] != 0 ? "; " : "",
				       c->flaw);
		*rejected |= causes[i].login != ANY;
		return causes[i].failure;
	}
	(void)snprintf(why, WITNESS_WHY_SIZE, "the handshake failed: %.300s",
		       call != NULL ? call + 2 : error);
	*rejected |= strstr(error, "gnutls") != NULL;
	return FAILURE_OTHER;
}

bool diagnose_refusal(struct nbd_handle *h, char *why, bool *banned)
{
	static const char once[] = "refused: ", for_good[] = "refused until restart: ";
	char *text = nbd_get_export_description(h);
	bool last = text != NULL && strncmp(text, for_good, strlen(for_good)) == 0;
	bool refused = last || (text != NULL && strncmp(text, once, strlen(once)) == 0);

	if (refused) {
		*banned = last;
		(void)snprintf(why, WITNESS_WHY_SIZE, "the witness refuses%s: %s",
			       last ? " this node until qarbd restarts" : "",
			       strchr(text, ':') + 2);
		for (char *at = why; *at != 0; at++) {
			if ((unsigned char)*at < ' ' || (unsigned char)*at > '~')
				*at = '?';
		}
	}
	free(text);
	return refused;
}
