/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The arbiters of the mock cluster of fixture_change.h, and their keys. */
#ifndef QARB_TESTS_FIXTURE_CHANGE_ARBITERS_H
#define QARB_TESTS_FIXTURE_CHANGE_ARBITERS_H

#include "fixture_change_state.h"
#include "arbiter/access.h"
#include "arbiter/witness/witness.h"
#include "qarbctl/change/preflight/round_trip.h"
#include "qarbctl/change/preflight/find_qnetd.h"

enum rc __wrap_access_open(struct access *io, const char *path, enum access_mode mode);
void __wrap_access_use_config(const struct config *c);
enum arbiter_failure __wrap_access_failure(void);
bool __wrap_credentials_load(struct credentials *c, const char *dir, const char *key_file,
			     const struct witness_address *a, char *why);
void __wrap_disk_prepare(const struct config *c, uint32_t arbiter, enum disk_purpose purpose);
bool __wrap_disk_is_among(const struct config *c, uint32_t arbiter, const struct config *others);
bool __wrap_round_trip_measure(const struct config *c, uint32_t arbiter,
			       struct disk_latency *reads);
const char *__wrap_find_qnetd_why_unreachable(const char *host, const char *port);
struct qnetd_trial __wrap_find_qnetd_try(const struct config *c);

struct qnetd_trial __wrap_find_qnetd_try(const struct config *)
{
	if (mock->no_qnetd)
		return (struct qnetd_trial){ FAILURE_NO_ANSWER, "no answer" };
	if (mock->no_certificate && mock_here == 1)
		return (struct qnetd_trial){ FAILURE_NO_KEY, "the certificate is missing" };
	return (struct qnetd_trial){ FAILURE_NONE, nullptr };
}

const char *__wrap_find_qnetd_why_unreachable(const char *host, const char *port)
{
	(void)host, (void)port;
	return mock->no_qnetd ? "Connection refused" : nullptr;
}

bool __wrap_round_trip_measure(const struct config *c, uint32_t arbiter, struct disk_latency *reads)
{
	(void)c, (void)arbiter;
	*reads = (struct disk_latency){};
	disk_probe_add(reads, mock->node[mock_here].line_us);
	return true;
}

/* A witness opens if the node has its key. */
static inline bool mock_has_key(const char *host)
{
	char path[CREDENTIALS_PATH_SIZE];

	(void)snprintf(path, sizeof(path), CREDENTIALS_DIR "/%.2s.psk", host);
	return mock_text(mock_here, path) != nullptr &&
	       strcmp(mock_text(mock_here, path), "wrong") != 0;
}

/* It may name the file of a key. */
static struct config mock_config;

void __wrap_access_use_config(const struct config *c)
{
	mock_config = *c;
}

enum rc __wrap_access_open(struct access *io, const char *path, enum access_mode)
{
	io->ops = nullptr;
	mock->node[mock_here].logins++;
	for (uint32_t i = 0; i < mock_config.policy.arbiter_count; i++)
		if (strcmp(mock_config.arbiter[i].device, path) == 0 &&
		    mock_config.arbiter[i].key[0] != 0)
			return RC_OK;
	return mock_has_key(strchr(path, ':') + 1) ? RC_OK : RC_REFUSED;
}

enum arbiter_failure __wrap_access_failure(void)
{
	return FAILURE_NO_KEY;
}

bool __wrap_credentials_load(struct credentials *c, const char *dir, const char *key_file,
			     const struct witness_address *a, char *why)
{
	(void)dir, (void)key_file;
	why[0] = 0;
	c->key = (struct keyfile_key){ .size = 16, .name = "lab@1" };
	return mock_has_key(a->host[0]);
}

void __wrap_disk_prepare(const struct config *c, uint32_t arbiter, enum disk_purpose purpose)
{
	const struct arbiter_config *a = &c->arbiter[arbiter];
	const char host[] = { a->device[8], a->device[9], 0 };

	mock->node[mock_here].logins++;
	if (a->key[0] == 0 && !mock_has_key(host))
		COMMAND_FAIL(COMMAND_FAILED, "%s: no keys", a->device);
	if (purpose != DISK_RESET_OWN && purpose != DISK_RETIRE_OWN)
		return;
	for (int n = 0; n < 2; n++)
		if (mock_votes(n) && strstr(mock->node[n].loaded, host) != nullptr)
			mock_violate("an arbiter is initialised while qarbd uses it");
	if (!mock_change(a->device))
		COMMAND_FAIL(COMMAND_FAILED, "planted");
	mock->retired &= ~(1U << (host[1] & 15));
	if (purpose == DISK_RETIRE_OWN)
		mock->retired |= 1U << (host[1] & 15);
}

/* The first two characters of a host name the witness, so w1 and w1.example.org are the same. */
bool __wrap_disk_is_among(const struct config *c, uint32_t arbiter, const struct config *others)
{
	for (uint32_t i = 0; i < others->policy.arbiter_count; i++)
		if (strncmp(others->arbiter[i].device, c->arbiter[arbiter].device,
			    strlen("witness:w1")) == 0)
			return true;
	return false;
}

#endif
