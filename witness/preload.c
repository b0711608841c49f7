/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * nbdkit tells a plugin neither the socket of a connection nor the key that its client has proved.
 * So qarb-witness also loads the plugin with LD_PRELOAD, and the plugin wraps two functions that
 * nbdkit calls. If that fails, nbdkit checks clients against keys.psk, and only shared keys work.
 * A third wrapper keeps nbdkit from exiting with its parent.
 */
#include <dlfcn.h>
#include <gnutls/gnutls.h>
#include <linux/prctl.h>
#include <stdarg.h>
#include <string.h>
#include <sys/socket.h>

#include "witness/gate.h"
#include "witness/keyring.h"
#include "witness/log.h"

#define WRAPS(name) __asm__(name) __attribute__((visibility("default")))

int preload_getpeername(int fd, struct sockaddr *address, socklen_t *size) WRAPS("getpeername");
int preload_handshake(gnutls_session_t session) WRAPS("gnutls_handshake");
int preload_prctl(int option, ...) WRAPS("prctl");

static gnutls_psk_server_credentials_t preload_credentials;
_Thread_local int preload_socket = -1;
/* The key that the client has named last. It has not proved yet that it has this key. */
static _Thread_local struct keyfile_key preload_named;

int preload_getpeername(int fd, struct sockaddr *address, socklen_t *size)
{
	__typeof__(&preload_getpeername) next;

	*(void **)&next = dlsym(RTLD_NEXT, "getpeername");
	preload_socket = fd;
	return next(fd, address, size);
}

/* nbdkit 1.32 asks for SIGTERM at its parent's exit even without --exit-with-parent. It does so
 * before it loads the plugin, so the plugin could undo that only after a moment of danger. */
int preload_prctl(int option, ...)
{
	__typeof__(&preload_prctl) next;
	unsigned long argument[4];
	va_list ap;

	if (option == PR_SET_PDEATHSIG)
		return 0;
	va_start(ap, option);
	for (int i = 0; i < 4; i++)
		argument[i] = va_arg(ap, unsigned long);
	va_end(ap);
	*(void **)&next = dlsym(RTLD_NEXT, "prctl");
	return next(option, argument[0], argument[1], argument[2], argument[3]);
}

static int look_up(gnutls_session_t session, const char *name, gnutls_datum_t *secret)
{
	(void)session;
	if (!keyring_find(name, &preload_named)) {
		log_rarely(
			LOG_WARNING,
			"%s: refused: unknown key '%.64s': it was revoked, or belongs to another "
			"witness",
			gate_own.peer, name);
		return -1;
	}
	secret->size = preload_named.size;
	secret->data = gnutls_malloc(secret->size);
	if (secret->data == NULL)
		return -1;
	memcpy(secret->data, preload_named.secret, secret->size);
	return 0;
}

static void log_failure(gnutls_session_t session, int error)
{
	const char *peer = gate_own.peer;
	bool psk = keyring_uses_psk();
	bool left = error == GNUTLS_E_PREMATURE_TERMINATION || error == GNUTLS_E_PULL_ERROR ||
		    error == GNUTLS_E_PUSH_ERROR;
	gnutls_datum_t text;

	/* A node gives up attempts that it no longer needs, and look_up() logs its own error. */
	if (psk && (left || error == GNUTLS_E_SRP_PWD_ERROR))
		return;
	if (left) {
		log_rarely(
			LOG_WARNING,
			"%s: the client has left during the TLS handshake: it may not trust this "
			"witness's certificate, or may have a pre-shared key",
			peer);
	} else if (preload_named.size != 0 && (error == GNUTLS_E_RECEIVED_ILLEGAL_PARAMETER ||
					       error == GNUTLS_E_DECRYPTION_FAILED)) {
		log_rarely(LOG_WARNING,
			   "%s: refused: wrong key: it differs from this witness's '%s'", peer,
			   preload_named.name);
	} else if (error == GNUTLS_E_CERTIFICATE_VERIFICATION_ERROR &&
		   gnutls_certificate_verification_status_print(
			   gnutls_session_get_verify_cert_status(session), GNUTLS_CRT_X509, &text,
			   0) == 0) {
		log_rarely(LOG_WARNING, "%s: refused: %s", peer, (const char *)text.data);
		gnutls_free(text.data);
	} else {
		log_rarely(LOG_WARNING, "%s: refused: this witness needs TLS with %s: %s", peer,
			   psk ? "a pre-shared key" : "a certificate from its authority",
			   gnutls_strerror(error));
	}
}

int preload_handshake(gnutls_session_t session)
{
	__typeof__(&preload_handshake) next;
	bool psk = keyring_uses_psk();
	int error = psk ? gnutls_credentials_set(session, GNUTLS_CRD_PSK, preload_credentials) : 0;

	*(void **)&next = dlsym(RTLD_NEXT, "gnutls_handshake");
	gate_own.tried_tls = true;
	if (error == 0)
		error = next(session);
	if (error == 0 && psk) {
		/* A client can name several keys. Record only the one that GnuTLS has verified. */
		const char *proved = gnutls_psk_server_get_username(session);

		if (proved != NULL && preload_named.size != 0 &&
		    strcmp(proved, preload_named.name) == 0)
			gate_own.key = preload_named;
		else
			error = GNUTLS_E_INSUFFICIENT_CREDENTIALS;
	}
	if (error != 0 && gnutls_error_is_fatal(error))
		log_failure(session, error);
	return error;
}

bool preload_init(void)
{
	Dl_info found, own;

	if (gnutls_psk_allocate_server_credentials(&preload_credentials) != 0)
		return false;
	gnutls_psk_set_server_credentials_function(preload_credentials, look_up);
	return dladdr(dlsym(RTLD_DEFAULT, "gnutls_handshake"), &found) != 0 &&
	       dladdr(&preload_credentials, &own) != 0 && found.dli_fbase == own.dli_fbase;
}
