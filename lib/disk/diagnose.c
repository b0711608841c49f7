/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "disk/diagnose.h"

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

const char *diagnose_lookup(const char *host, int error)
{
	if (error == EAI_NONAME && strchr(host, ':') != NULL)
		return strchr(host, '%') != NULL
			       ? "not a link-local address with a network interface of this node"
			       : "not a valid IPv6 address";
	if (error == EAI_NONAME || error == EAI_NODATA)
		return "no such name";
	return error == EAI_AGAIN ? "the name service does not answer" : gai_strerror(error);
}

const char *diagnose_connect(const char *address, int error)
{
	if (error == ECONNREFUSED)
		return "connection refused, so no witness is listening; check host and port";
	if (error == ETIMEDOUT)
		return "no answer: check host and port, and the firewalls";
	if (error == ENETUNREACH || error == EADDRNOTAVAIL)
		return "this node has no route to that network";
	if (error == EHOSTUNREACH)
		return "no route to the host: it is off, or a firewall rejects the port";
	if (error == EACCES || error == EPERM)
		return "a firewall or a security policy forbids the connection";
	if (error == EINVAL && strncmp(address, "fe80:", 5) == 0)
		return "a link-local address needs its network interface, as in fe80::1%eth0";
	return strerror(error);
}

bool diagnose_heard(int fd)
{
	struct tcp_info tcp = { 0 };
	socklen_t size = sizeof(tcp);

	return getsockopt(fd, IPPROTO_TCP, TCP_INFO, &tcp, &size) != 0 ||
	       tcp.tcpi_bytes_received != 0;
}

const char *diagnose_silence(int fd)
{
	struct tcp_info tcp = { 0 };
	uint32_t memory[SK_MEMINFO_VARS] = { 0 };
	socklen_t size = sizeof(tcp);

	if (getsockopt(fd, IPPROTO_TCP, TCP_INFO, &tcp, &size) != 0)
		return "no answer in time";
	if (tcp.tcpi_bytes_received == 0)
		return "no answer in time, although the port is open: the witness hangs, or this "
		       "is another service";
	/* One side holds packets that are out of order, and the gap before them does not close. */
	size = sizeof(memory);
	(void)getsockopt(fd, SOL_SOCKET, SO_MEMINFO, memory, &size);
	if (tcp.tcpi_sacked != 0 ||
	    (tcp.tcpi_rcv_ooopack != 0 && memory[SK_MEMINFO_RMEM_ALLOC] != 0))
		return "no answer in time: small packets arrive, but large ones are lost; check "
		       "the MTU of the path";
	if (tcp.tcpi_bytes_received < DIAGNOSE_SMALL_BYTES && tcp.tcpi_unacked == 0)
		return "no answer in time on a new connection: check the load of the witness, and "
		       "the MTU of the path";
	return "no answer in time";
}

enum login { ANY, KEY, CERTIFICATE };

/* nbdkit sends no TLS alert, so the cause follows from the step at which it hangs up. libnbd names
 * the last handshake messages as (received/sent): 1 is our hello, and 2 is the server's. */
static const struct {
	const char *part; /* of libnbd's error */
	enum login login;
	const char *meaning;
} causes[] = {
	{ "server requires TLS", ANY, "the witness requires TLS: remove tls: off" },
	{ "refused TLS", ANY,
	  "the witness runs without TLS: use tls: off, or start it without --tls=off" },
	{ "magic", ANY, "the server is not a witness: check host and port" },
	{ "opt_go", ANY, "the witness refuses the export: see its log" },
	{ "NBD_OPT_GO", ANY, "the witness refuses the export: see its log" },
	{ "server disconnected", ANY, "the server closed the connection: see its log" },
	{ "psk_set_client", KEY, "this node's key is shorter than 8 digits" },
	{ "Insufficient credentials", KEY,
	  "the witness uses certificates, but this node has a key" },
	{ "(-1/1)", KEY, "the witness rejects this node's key as unknown or wrong" },
	{ "x509_trust_file", CERTIFICATE, "this node's ca-cert.pem is invalid" },
	{ "x509_crl_file", CERTIFICATE, "this node's ca-crl.pem is invalid" },
	{ "x509_key_file", CERTIFICATE,
	  "this node's client-cert.pem and client-key.pem are invalid, or are not a pair" },
	{ "(2/1)", CERTIFICATE, "the witness uses keys, but this node has a certificate" },
	{ "gnutls_record_", CERTIFICATE,
	  "the witness rejects this node's certificate: it is from another CA, revoked, or not "
	  "valid yet" },
};

bool diagnose_handshake(const char *error, const char *fault, const struct credentials *c,
			char *why)
{
	enum login login = c == NULL ? ANY : c->key.size != 0 ? KEY : CERTIFICATE;
	const char *call = strstr(error, ": "); /* the name of libnbd's function is of no use */

	if (fault != NULL) {
		(void)snprintf(why, WITNESS_WHY_SIZE, "the certificate of the witness %s", fault);
		return true;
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
		return causes[i].login != ANY;
	}
	(void)snprintf(why, WITNESS_WHY_SIZE, "the handshake failed: %.300s",
		       call != NULL ? call + 2 : error);
	return strstr(error, "gnutls") != NULL;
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
