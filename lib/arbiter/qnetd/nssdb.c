/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "arbiter/qnetd/nssdb.h"

#include <dlfcn.h>
#include <gnutls/pkcs11.h>
#include <libgen.h>
#include <limits.h>
#include <link.h>
#include <stdio.h>
#include <string.h>

#define NSSDB_MODULE "libsoftokn3.so"
#define NSSDB_TOKEN "pkcs11:token=NSS%20Certificate%20DB"

enum { NSSDB_ID_SIZE = 64, NSSDB_URL_SIZE = sizeof(NSSDB_TOKEN) + 32 + 3 * QDEVICE_OPTION_SIZE };

/* Debian 11 and Ubuntu 22.04 keep the module in a subdirectory next to libnss3.so, where the
 * dynamic linker does not search.  returns: as dlopen(). */
static void *nssdb_find_module(void)
{
	char origin[PATH_MAX], path[PATH_MAX + sizeof("/nss/" NSSDB_MODULE)];
	void *module = dlopen(NSSDB_MODULE, RTLD_LAZY | RTLD_LOCAL);
	struct link_map *map = nullptr;
	void *nss;

	if (module != nullptr)
		return module;
	nss = dlopen("libnss3.so", RTLD_LAZY | RTLD_LOCAL);
	if (nss == nullptr)
		return nullptr;
	if (dlinfo(nss, RTLD_DI_LINKMAP, &map) == 0) {
		(void)snprintf(origin, sizeof(origin), "%s", map->l_name);
		(void)snprintf(path, sizeof(path), "%s/nss/" NSSDB_MODULE, dirname(origin));
		module = dlopen(path, RTLD_LAZY | RTLD_LOCAL);
	}
	(void)dlclose(nss);
	return module;
}

/* GnuTLS needs the module's full path, which differs between distributions.
 * returns: nullptr, or what is wrong. */
static const char *nssdb_load_module(const char *dir)
{
	static void *module;
	char parameters[PATH_MAX + 64];
	struct link_map *map = nullptr;

	if (module == nullptr)
		module = nssdb_find_module();
	if (module == nullptr || dlinfo(module, RTLD_DI_LINKMAP, &map) != 0)
		return "NSS is not installed (" NSSDB_MODULE ")";
	(void)snprintf(parameters, sizeof(parameters),
		       "p11-kit:configdir='%s' flags=readOnly,noModDB", dir);
	if (gnutls_pkcs11_add_provider(map->l_name, parameters) != GNUTLS_E_SUCCESS)
		return "there is no database of certificates, or it cannot be read";
	return nullptr;
}

/* returns: whether the object is the certificate of an authority, which is now trusted. */
static bool nssdb_trust(gnutls_certificate_credentials_t credentials, gnutls_pkcs11_obj_t object)
{
	gnutls_x509_crt_t certificate;
	bool trusted;

	if (gnutls_x509_crt_init(&certificate) != GNUTLS_E_SUCCESS)
		return false;
	trusted = gnutls_x509_crt_import_pkcs11(certificate, object) == GNUTLS_E_SUCCESS &&
		  gnutls_x509_crt_get_ca_status(certificate, nullptr) == 1 &&
		  gnutls_certificate_set_x509_trust(credentials, &certificate, 1) == 1;
	gnutls_x509_crt_deinit(certificate);
	return trusted;
}

/* The module is no trust store to GnuTLS, so each authority is imported as a certificate. */
static const char *nssdb_take_authorities(gnutls_certificate_credentials_t credentials)
{
	gnutls_pkcs11_obj_t *objects = nullptr;
	unsigned int count = 0;
	bool found = false;

	if (gnutls_pkcs11_obj_list_import_url4(&objects, &count, NSSDB_TOKEN ";type=cert", 0) < 0)
		return "the certificates cannot be read";
	for (unsigned int i = 0; i < count; i++) {
		found = nssdb_trust(credentials, objects[i]) || found;
		gnutls_pkcs11_obj_deinit(objects[i]);
	}
	gnutls_free(objects);
	return found ? nullptr : "the certificate of the qnetd's authority is missing";
}

static void nssdb_append_escaped(char url[NSSDB_URL_SIZE], const void *bytes, size_t size)
{
	for (size_t i = 0; i < size; i++)
		(void)snprintf(url + strlen(url), NSSDB_URL_SIZE - strlen(url), "%%%02x",
			       ((const unsigned char *)bytes)[i]);
}

/* On the node that made the request, the key has no label. So find it by the certificate's id. */
static const char *nssdb_take_own(gnutls_certificate_credentials_t credentials,
				  const char *nickname)
{
	char own[NSSDB_URL_SIZE] = NSSDB_TOKEN ";type=cert;object=";
	char key[NSSDB_URL_SIZE] = NSSDB_TOKEN ";type=private;id=";
	unsigned char id[NSSDB_ID_SIZE];
	size_t size = sizeof(id);
	gnutls_pkcs11_obj_t certificate;
	bool found;

	if (gnutls_pkcs11_obj_init(&certificate) != GNUTLS_E_SUCCESS)
		return "there is not enough memory";
	nssdb_append_escaped(own, nickname, strlen(nickname));
	found = gnutls_pkcs11_obj_import_url(certificate, own, 0) >= 0 &&
		gnutls_pkcs11_obj_get_info(certificate, GNUTLS_PKCS11_OBJ_ID, id, &size) >= 0;
	gnutls_pkcs11_obj_deinit(certificate);
	if (!found)
		return "it is missing";
	nssdb_append_escaped(key, id, size);
	if (gnutls_certificate_set_x509_key_file(credentials, own, key, GNUTLS_X509_FMT_DER) < 0)
		return "its key is missing, or has a password";
	return nullptr;
}

gnutls_certificate_credentials_t nssdb_open(const struct qdevice_options *o, bool own, char *why,
					    size_t size)
{
	gnutls_certificate_credentials_t credentials = nullptr;
	const char *fault = nullptr;

	if (gnutls_pkcs11_init(GNUTLS_PKCS11_FLAG_MANUAL, nullptr) != GNUTLS_E_SUCCESS ||
	    gnutls_certificate_allocate_credentials(&credentials) != GNUTLS_E_SUCCESS)
		fault = "GnuTLS cannot use PKCS#11";
	if (fault == nullptr)
		fault = nssdb_load_module(o->nssdb_dir);
	if (fault == nullptr)
		fault = nssdb_take_authorities(credentials);
	if (fault != nullptr) {
		(void)snprintf(why, size, "%s: %s", o->nssdb_dir, fault);
	} else if (own) {
		fault = nssdb_take_own(credentials, o->nickname);
		if (fault != nullptr)
			(void)snprintf(why, size, "%s: certificate '%s': %s", o->nssdb_dir,
				       o->nickname, fault);
	}
	if (fault == nullptr)
		return credentials;
	nssdb_close(credentials);
	return nullptr;
}

void nssdb_close(gnutls_certificate_credentials_t credentials)
{
	if (credentials != nullptr)
		gnutls_certificate_free_credentials(credentials);
	gnutls_pkcs11_deinit();
}
