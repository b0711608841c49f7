/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "arbiter/witness/diagnose_login.h"

#include <libnbd.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/util.h"

#define GIVEN_UP "the witness has given up the login, and may be out of memory: see its log"

enum login { ANY, KEY, CERTIFICATE };

/* A witness sends a TLS alert only for a fault of its own. Other causes follow from the step at
 * which it hangs up. libnbd names the last handshake messages as (received/sent): 1 is our hello,
 * and 2 is the server's. libnbd has no codes for these errors, so this table is where its texts
 * become ours. */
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
	{ "fatal alert", ANY, FAILURE_REFUSED, GIVEN_UP },
	/* That alert is never encrypted, even if it follows the server's hello. */
	{ "gnutls_record_recv: Decryption has failed", ANY, FAILURE_REFUSED, GIVEN_UP },
	{ "psk_set_client", KEY, FAILURE_BAD_KEY, "this node's key is shorter than 8 digits" },
	{ "Insufficient credentials", KEY, FAILURE_BAD_KEY,
	  "the witness uses certificates, but this node has a key" },
	/* A reset or a timeout at this step says nothing about the key. */
	{ "non-properly terminated. (-1/1)", KEY, FAILURE_BAD_KEY,
	  "the witness rejects this node's key as unknown or wrong, or has just died" },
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
	enum login login = c == nullptr ? ANY : c->key.size != 0 ? KEY : CERTIFICATE;
	const char *call = strstr(error, ": "); /* the name of libnbd's function is of no use */

	if (fault != nullptr) {
		(void)snprintf(why, WITNESS_WHY_SIZE, "the certificate of the witness %s", fault);
		*rejected = true;
		return FAILURE_BAD_CERTIFICATE;
	}
	for (size_t i = 0; i < ARRAY_SIZE(causes); i++) {
		if (strstr(error, causes[i].part) == nullptr ||
		    (causes[i].login != ANY && causes[i].login != login))
			continue;
		if (causes[i].login == ANY || c == nullptr)
			(void)snprintf(why, WITNESS_WHY_SIZE, "%s", causes[i].meaning);
		else
			(void)snprintf(why, WITNESS_WHY_SIZE, "%s (%.150s)%s%.140s",
				       causes[i].meaning, c->path, c->flaw[0] != 0 ? "; " : "",
				       c->flaw);
		*rejected |= causes[i].login != ANY;
		return causes[i].failure;
	}
	(void)snprintf(why, WITNESS_WHY_SIZE, "the handshake failed: %.300s",
		       call != nullptr ? call + 2 : error);
	*rejected |= strstr(error, "gnutls") != nullptr;
	return FAILURE_OTHER;
}

bool diagnose_refusal(struct nbd_handle *h, char *why, bool *banned)
{
	static const char once[] = "refused: ", for_good[] = "refused until restart: ";
	char *text = nbd_get_export_description(h);
	bool last = text != nullptr && strncmp(text, for_good, strlen(for_good)) == 0;
	bool refused = last || (text != nullptr && strncmp(text, once, strlen(once)) == 0);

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
