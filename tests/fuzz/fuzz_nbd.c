/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * All that a client can send to a witness. The first byte says whether the witness requires TLS,
 * and whether the login succeeds. This file stands in for the channel and for the exports, and
 * checks what witness/nbd/dialogue.h promises to them.
 */
#include <errno.h>
#include <stdlib.h>
#include <string.h>

#include "base/check.h"
#include "wire/witness/nbdwire.h"
#include "witness/nbd/dialogue.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

enum { NEEDS_TLS = 1, LOGIN_FAILS = 2, SENT_MAX = 4 * DIALOGUE_PAYLOAD_MAX };

static struct {
	const uint8_t *input;
	size_t left;
	size_t sent;
	bool login_fails;
	bool open;
	struct dialogue_export export;
} run;

bool channel_receive(struct channel *, void *data, size_t size)
{
	if (size > run.left)
		return false;
	memcpy(data, run.input, size);
	run.input += size;
	run.left -= size;
	return true;
}

/* The comparison lets the sanitizers see every byte that leaves. */
bool channel_send(struct channel *, const void *data, size_t size)
{
	static uint8_t copy[NBDWIRE_REPLY_SIZE + DIALOGUE_PAYLOAD_MAX];
	static int (*volatile compare)(const void *, const void *, size_t) = memcmp;

	CHECK(size != 0 && size <= sizeof(copy));
	memcpy(copy, data, size);
	CHECK(compare(copy, data, size) == 0);
	run.sent += size;
	return run.sent < SENT_MAX;
}

bool channel_start_tls(struct channel *c)
{
	CHECK(c->login != nullptr && !c->secure && !run.open);
	c->secure = !run.login_fails;
	return c->secure;
}

/* The first letter of the name selects the kind of export. */
static bool export_open(const struct channel *c, const char *name, struct dialogue_export *e)
{
	CHECK(!run.open && (c->login == nullptr || c->secure) && strlen(name) <= NBDWIRE_TEXT_MAX);
	if (name[0] == 'm')
		return false;
	e->handle = &run;
	e->size = name[0] == 'n' ? UINT64_C(1) << 41 : 65536;
	e->read_only = name[0] == 'r';
	e->refusal = name[0] == 'x' ? name : nullptr;
	run.export = *e;
	run.open = true;
	return true;
}

static void export_close(void *handle)
{
	CHECK(handle == &run && run.open);
	run.open = false;
}

static int check_range(const void *handle, uint32_t size, uint64_t offset)
{
	static const int errors[] = { 0, 0, EPERM, EINVAL, ENOSPC, ESHUTDOWN, ENOMEM, EROFS };

	CHECK(handle == &run && run.open && run.export.refusal == nullptr);
	CHECK(size != 0 && size <= DIALOGUE_PAYLOAD_MAX);
	CHECK(offset < run.export.size && offset + size <= run.export.size);
	return errors[offset % 8];
}

static int export_read(void *handle, uint8_t *out, uint32_t size, uint64_t offset)
{
	int error = check_range(handle, size, offset);

	if (error == 0)
		memset(out, 'r', size);
	return error;
}

static int export_write(void *handle, const uint8_t *data, uint32_t size, uint64_t offset)
{
	CHECK(!run.export.read_only && memcmp(data, run.input - size, size) == 0);
	return check_range(handle, size, offset);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	static const struct dialogue_exports exports = { export_open, export_close, export_read,
							 export_write };
	struct channel channel = { .fd = -1 };
	struct dialogue d = { .channel = &channel, .exports = &exports, .patience_ms = 1 };

	if (size == 0)
		return 0;
	memset(&run, 0, sizeof(run));
	run.input = data + 1;
	run.left = size - 1;
	run.login_fails = (data[0] & LOGIN_FAILS) != 0;
	if ((data[0] & NEEDS_TLS) != 0)
		channel.login = (const void *)&run;
	dialogue_run(&d);
	CHECK(!run.open && d.due_ms != 0);
	return 0;
}
