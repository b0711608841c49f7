/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "witness/server/keyring.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <fnmatch.h>
#include <limits.h>
#include <pthread.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <time.h>
#include <unistd.h>

#include "base/util.h"
#include "cli/utf8.h"
#include "sys/certificate.h"
#include "wire/witness/exportname.h"
#include "witness/log.h"
#include "witness/server/control_socket.h"

#define SAY(text, ...) (void)snprintf(text, KEYRING_TEXT_SIZE, __VA_ARGS__)

enum { KEYRING_WARN_S = 30 * 24 * 3600 }; /* warn this long before a certificate expires */

/* Each file has an entry without a key, and one for each of its keys. */
struct entry {
	struct entry *next;
	char file[KEYRING_FILE_SIZE];
	struct keyfile_key key;
};

static pthread_mutex_t keyring_mutex = PTHREAD_MUTEX_INITIALIZER;
static const struct keyfile_key no_key;
static struct {
	const char *path;
	bool certificates;
	struct certificate_expiry served;
	struct entry *entries;
	uint64_t stamp, first_stamp; /* of the files: when last read, and at the start */
	uint32_t generation;
	char problem[KEYRING_TEXT_SIZE];
	bool unusable; /* the problem keeps the witness from starting */
} ring;

const char *keyring_file(const char *cluster, const char *ending, char name[KEYRING_FILE_SIZE])
{
	(void)snprintf(name, KEYRING_FILE_SIZE, KEYRING_PREFIX "%s.%s", cluster, ending);
	return name;
}

static const char *join(const char *dir, const char *file, char path[PATH_MAX])
{
	(void)snprintf(path, PATH_MAX, "%s/%s", dir, file);
	return path;
}

bool keyring_has_certificates(const char *path)
{
	char file[PATH_MAX];

	return access(join(path, KEYRING_SHARED, file), F_OK) != 0 &&
	       access(join(path, "server-cert.pem", file), F_OK) == 0;
}

/* in: file, nullptr for any file; key, nullptr for any key. */
static const struct entry *find(const struct entry *e, const char *file,
				const struct keyfile_key *key)
{
	for (; e != nullptr; e = e->next) {
		if ((file == nullptr || strcmp(e->file, file) == 0) &&
		    (key != nullptr ? memcmp(&e->key, key, sizeof(*key)) == 0 : e->key.size != 0))
			break;
	}
	return e;
}

/* ---- reading the files ---- */

static void add_entry(const struct keyfile_key *key, void *file)
{
	struct entry *e = malloc(sizeof(*e));

	/* A missing entry could open a disk to the shared keys. */
	if (e == nullptr)
		abort();
	*e = (struct entry){ .next = ring.entries, .key = *key };
	(void)snprintf(e->file, sizeof(e->file), "%.95s", (const char *)file);
	ring.entries = e;
}

/* Explain errno. */
static void cannot_read(const char *path)
{
	struct stat st;

	SAY(ring.problem, "%.200s: %s", path, strerror(errno));
	if (errno == EACCES && stat(path, &st) == 0)
		SAY(ring.problem,
		    "%.200s: the witness runs as user %u and cannot read this (owner %u, mode "
		    "%03o): give it to that user with chown, or restart the systemd unit",
		    path, geteuid(), st.st_uid, st.st_mode & 0777);
}

static void read_file(char *file, const struct entry *before)
{
	char why[KEYFILE_WHY_SIZE], path[PATH_MAX];
	struct stat st;

	(void)join(ring.path, file, path);
	add_entry(&no_key, file);
	if (fnmatch("*.shared", file, 0) == 0 || keyfile_read(path, add_entry, file, why))
		return;
	/* All shared keys may be removed. A cluster's file is only empty by accident. */
	if (errno == ENODATA &&
	    (strcmp(file, KEYRING_SHARED) == 0 || (stat(path, &st) == 0 && st.st_size != 0)))
		return;
	if (errno == EACCES)
		cannot_read(path);
	else
		SAY(ring.problem, "%s", why);
	/* The file of one cluster must not keep the witness from serving the others. */
	ring.unusable |= strcmp(file, KEYRING_SHARED) == 0 &&
			 find(ring.entries, file, nullptr) == nullptr;
	for (; (before = find(before, file, nullptr)) != nullptr; before = before->next) {
		if (find(ring.entries, file, &before->key) == nullptr)
			add_entry(&before->key, file);
	}
}

/* The commands delete only the file of a revoked key. */
static void warn_if_deleted(const struct entry *old)
{
	bool was_own = old->key.size != 0 && fnmatch(KEYRING_PREFIX "*.psk", old->file, 0) == 0;

	if (!was_own || find(ring.entries, old->file, &no_key) != nullptr)
		return;
	if (find(ring.entries, KEYRING_SHARED, nullptr) != nullptr)
		log_line(LOG_WARNING,
			 "%s was deleted, so the shared key now opens that cluster's disk; to lock "
			 "it, run qarb-witness revoke",
			 old->file);
}

static void read_keys(struct dirent **names, int count)
{
	struct entry *before = ring.entries;

	/* Backwards, so that a cluster's key is still found as such if keys.psk has it too. */
	ring.entries = nullptr;
	while (count-- > 0)
		read_file(names[count]->d_name, before);
	while (before != nullptr) {
		struct entry *next = before->next;

		warn_if_deleted(before);
		free(before);
		before = next;
	}
}

/* The revocation list is optional, but one that cannot be read must not be ignored. */
static void check_certificates(void)
{
	static const char *const files[] = { "ca-crl.pem", "ca-cert.pem", "server-key.pem",
					     "server-cert.pem" };
	char path[PATH_MAX];

	for (size_t i = 0; i < ARRAY_SIZE(files); i++) {
		if (access(join(ring.path, files[i], path), R_OK) != 0 &&
		    (i != 0 || errno != ENOENT)) {
			cannot_read(path);
			ring.unusable = true;
		}
	}
	if (ring.generation == 0)
		(void)certificate_read_expiry(path, &ring.served);
}

int keyring_is_key_file(const struct dirent *d)
{
	static const char *const patterns[] = { KEYRING_SHARED, KEYRING_PREFIX "*.psk",
						KEYRING_PREFIX "*.old", KEYRING_PREFIX "*.shared" };

	if (strlen(d->d_name) >= KEYRING_FILE_SIZE)
		return false;
	if (ring.certificates)
		return fnmatch("*.pem", d->d_name, 0) == 0;
	for (size_t i = 0; i < ARRAY_SIZE(patterns); i++) {
		if (fnmatch(patterns[i], d->d_name, 0) == 0)
			return true;
	}
	return false;
}

static void refresh(void)
{
	struct dirent **names = nullptr;
	int count = scandir(ring.path, &names, keyring_is_key_file, alphasort);
	uint64_t stamp = 1; /* changes with the names, contents and permissions of the files */
	char path[PATH_MAX];

	for (int i = 0; i < count; i++) {
		struct stat st = {};

		(void)stat(join(ring.path, names[i]->d_name, path), &st);
		stamp = (stamp * 1000003 + st.st_ino) * 1000003 + (uint64_t)st.st_size;
		stamp = (stamp * 1000003 + (uint64_t)st.st_ctim.tv_sec) * 1000003 +
			(uint64_t)st.st_ctim.tv_nsec;
	}
	if (count < 0) {
		cannot_read(ring.path);
		ring.unusable = true;
	} else if (stamp != ring.stamp || ring.problem[0] != 0) {
		ring.stamp = stamp;
		ring.problem[0] = 0;
		if (ring.certificates)
			check_certificates();
		else
			read_keys(names, count);
		ring.generation++;
	}
	while (count-- > 0)
		free(names[count]);
	free(names);
}

bool keyring_open(const char *path)
{
	/* The directory stays open, with a lock for keyring_is_watched(). */
	(void)fcntl(open(path, O_RDONLY | O_CLOEXEC), F_OFD_SETLK,
		    &(struct flock){ .l_type = F_RDLCK });
	ring.path = path;
	ring.certificates = keyring_has_certificates(path);
	refresh();
	ring.first_stamp = ring.stamp;
	if (ring.unusable)
		log_error("%s", ring.problem);
	else if (!ring.certificates && ring.entries == nullptr)
		log_error("%s holds no keys or certificates", path);
	return !ring.unusable && (ring.certificates || ring.entries != nullptr);
}

bool keyring_is_watched(int dir)
{
	struct flock lock = { .l_type = F_WRLCK };

	return fcntl(dir, F_OFD_GETLK, &lock) != 0 || lock.l_type != F_UNLCK;
}

/* ---- using the keys ---- */

bool keyring_uses_psk(void)
{
	return ring.path != nullptr && !ring.certificates;
}

bool keyring_find(const char *name, struct keyfile_key *key)
{
	const struct entry *e;

	(void)pthread_mutex_lock(&keyring_mutex);
	refresh();
	for (e = ring.entries;
	     e != nullptr && (e->key.size == 0 || strcmp(e->key.name, name) != 0);)
		e = e->next;
	*key = e != nullptr ? e->key : no_key;
	(void)pthread_mutex_unlock(&keyring_mutex);
	return key->size != 0;
}

static bool has(const char *cluster, const char *ending, const struct keyfile_key *key)
{
	char file[KEYRING_FILE_SIZE];

	return find(ring.entries, keyring_file(cluster, ending, file), key) != nullptr;
}

static void judge(const struct keyfile_key *key, const char *cluster, char *why)
{
	const struct entry *e = key->size != 0 ? find(ring.entries, nullptr, key) : nullptr;

	if (e != nullptr && (has(cluster, "psk", key) || has(cluster, "old", key)))
		return;
	if (e == nullptr && key->size != 0) {
		SAY(why, "key '%s' was revoked", key->name);
	} else if (e != nullptr && strcmp(e->file, KEYRING_SHARED) != 0) {
		const char *owner = e->file + strlen(KEYRING_PREFIX);

		SAY(why,
		    "key '%s' belongs to cluster %.*s and does not open the disk of cluster %s",
		    key->name, (int)(strrchr(owner, '.') - owner), owner, cluster);
	} else if (has(cluster, "psk", &no_key) && !has(cluster, "shared", &no_key)) {
		SAY(why,
		    has(cluster, "psk", nullptr)
			    ? "cluster %s has its own key, so the shared key does not open its disk"
			    : "cluster %s has no valid key: it was revoked, or its file is broken",
		    cluster);
	}
}

bool keyring_opens(const struct keyfile_key *key, const char *cluster, char why[KEYRING_TEXT_SIZE])
{
	why[0] = 0;
	(void)pthread_mutex_lock(&keyring_mutex);
	judge(key, cluster, why);
	(void)pthread_mutex_unlock(&keyring_mutex);
	return why[0] == 0;
}

/* out: k, without its name.  returns: whether the entry is worth a line. */
static bool describe(const struct entry *e, struct control_socket_key *k)
{
	const char *ending = strrchr(e->file, '.');
	const char *cluster = e->file + strlen(KEYRING_PREFIX);

	*k = (struct control_socket_key){ .use = KEY_SHARED, .cluster = "-" };
	if (strcmp(e->file, KEYRING_SHARED) == 0)
		return e->key.size != 0;
	if (ending - cluster >= NAME_SIZE)
		return false;
	(void)snprintf(k->cluster, sizeof(k->cluster), "%.*s", (int)(ending - cluster), cluster);
	if (!exportname_cluster_allowed(k->cluster))
		return false;
	if (strcmp(ending, ".psk") != 0) {
		k->use = KEY_PREVIOUS;
		return e->key.size != 0 || strcmp(ending, ".shared") == 0;
	}
	k->use = e->key.size != 0 ? KEY_OWN : KEY_REVOKED;
	return e->key.size != 0 || find(ring.entries, e->file, nullptr) == nullptr;
}

void keyring_print(FILE *file)
{
	(void)pthread_mutex_lock(&keyring_mutex);
	for (const struct entry *e = ring.entries; e != nullptr; e = e->next) {
		struct control_socket_key k;

		if (!describe(e, &k))
			continue;
		(void)snprintf(k.name, sizeof(k.name), "%.128s", e->key.name);
		utf8_make_printable(k.name);
		(void)fprintf(file, "key=%u %s %s\n", (unsigned int)k.use, k.cluster, k.name);
	}
	(void)pthread_mutex_unlock(&keyring_mutex);
}

void keyring_health(struct keyring_health *h)
{
	int64_t left_s = ring.served.time_s - (int64_t)time(nullptr);

	(void)pthread_mutex_lock(&keyring_mutex);
	if (ring.path != nullptr)
		refresh();
	*h = (struct keyring_health){ .certificate_expiry_s = ring.served.time_s,
				      .generation = ring.generation };
	if (ring.served.time_s != 0 && left_s < KEYRING_WARN_S)
		SAY(left_s < 0 ? h->problem : h->warning,
		    "%.200s/server-cert.pem: %s on %s; nodes cannot connect after that date",
		    ring.path, left_s < 0 ? "expired" : "expires", ring.served.date);
	if (ring.certificates && ring.stamp != ring.first_stamp)
		SAY(h->warning, "%.200s: restart the witness to use the new files", ring.path);
	if (ring.problem[0] != 0)
		SAY(h->problem, "%.440s; the keys that were read before stay valid", ring.problem);
	(void)pthread_mutex_unlock(&keyring_mutex);
}
