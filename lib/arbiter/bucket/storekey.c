/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "arbiter/bucket/storekey.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>
#include <time.h>

#include "base/util.h"
#include "sys/keyfile.h"
#include "sys/smallfile.h"

enum { NAME_SIZE = 64, COLUMNS_MAX = 8, WARNING_MAX_S = 14 * 24 * 3600 };
enum field { FIELD_NONE = 0, FIELD_ID, FIELD_SECRET, FIELD_TOKEN };
/* Of several profiles, the one with the highest rank is used. */
enum rank { RANK_NONE = 0, RANK_OTHER, RANK_DEFAULT, RANK_QARB, RANK_HOST };

struct parser {
	const struct storekey_use *use;
	struct storekey *key;
	enum rank rank, best; /* of the present profile, and of the one in `key` */
	bool fresh;	      /* the present profile has had no value yet */
	const char *flaw;     /* of the best profile */
	uint32_t column_count;
	enum field column[COLUMNS_MAX]; /* of a CSV file */
};

/* Remove blanks, and then one pair of quotes or a comment. */
static char *trim(char *text)
{
	char *end;

	text += strspn(text, " ");
	end = text[0] == '"' || text[0] == '\'' ? strchr(text + 1, text[0]) : nullptr;
	if (end != nullptr) {
		*end = 0;
		return text + 1;
	}
	end = strstr(text, " #");
	if (end == nullptr)
		end = text + strlen(text);
	while (end > text && end[-1] == ' ')
		end--;
	*end = 0;
	return text;
}

/* Tools differ in case and punctuation, and in what comes first: "export AWS_", "$Env:AWS_". */
static enum field field_of(const char *name, size_t length)
{
	static const struct {
		const char *ending;
		enum field field;
	} rows[] = {
		{ "secretaccesskey", FIELD_SECRET }, { "secretkey", FIELD_SECRET },
		{ "accesskeyid", FIELD_ID },	     { "accesskey", FIELD_ID },
		{ "sessiontoken", FIELD_TOKEN },     { "securitytoken", FIELD_TOKEN },
	};
	char letters[NAME_SIZE] = "";
	size_t n = 0;

	for (size_t i = 0; i < length && n + 1 < sizeof(letters); i++)
		if (strchr(LETTERS_AND_DIGITS, name[i]) != nullptr)
			letters[n++] = name[i];
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++)
		if (n >= strlen(rows[i].ending) &&
		    strcasecmp(letters + n - strlen(rows[i].ending), rows[i].ending) == 0)
			return rows[i].field;
	return strcasecmp(letters, "token") == 0 ? FIELD_TOKEN : FIELD_NONE;
}

static bool is_visible(const char *text)
{
	while (*text > ' ' && *text <= '~')
		text++;
	return *text == 0;
}

static void take_value(struct parser *p, enum field field, const char *value)
{
	char *const members[] = { nullptr, p->key->id, p->key->secret, p->key->token };
	size_t size = field == FIELD_TOKEN ? STOREKEY_TOKEN_SIZE : STOREKEY_TEXT_SIZE;

	/* In JSON, credentials without a session token may have null in its place. */
	if (field == FIELD_NONE || value[0] == 0 || strcmp(value, "null") == 0 || p->rank < p->best)
		return;
	if (p->rank > p->best) {
		memset(p->key, 0, sizeof(*p->key));
		p->flaw = nullptr;
	} else if (p->fresh) {
		p->flaw = "it has several profiles: name one of them [qarb] or [default]";
	}
	p->best = p->rank;
	p->fresh = false;
	if (p->flaw != nullptr)
		return;
	if (strlen(value) >= size)
		p->flaw = "a value is too long";
	else if (!is_visible(value))
		p->flaw = "a value contains a blank, or a character that is not ASCII";
	else if (members[field][0] != 0 && strcmp(members[field], value) != 0)
		p->flaw = "it has two different credentials: remove one";
	else
		memcpy(members[field], value, strlen(value) + 1);
}

/* in: line, after the opening bracket. */
static void take_profile(struct parser *p, char *line)
{
	line[strcspn(line, "]")] = 0;
	line = trim(line + (strncmp(line, "profile ", 8) == 0 ? 8 : 0));
	p->fresh = true;
	if (strcasecmp(line, p->use->host) == 0)
		p->rank = RANK_HOST;
	else if (strcasecmp(line, "qarb") == 0)
		p->rank = RANK_QARB;
	else
		p->rank = strcasecmp(line, "default") == 0 ? RANK_DEFAULT : RANK_OTHER;
}

/* NAME = VALUE or NAME: VALUE. */
static void take_assignment(struct parser *p, char *text)
{
	char *at = text + strcspn(text, "=:");

	if (strncasecmp(text, "$env:", 5) == 0)
		at += strcspn(at, "=");
	if (*at != 0)
		take_value(p, field_of(text, (size_t)(at - text)), trim(at + 1));
}

/* The first line of a CSV file names the columns.  returns: whether the line was one of CSV. */
static bool take_columns(struct parser *p, char *line)
{
	bool heading = p->column_count == 0;
	uint32_t named = 0, n = 0;

	if (heading && strpbrk(line, "=:") != nullptr)
		return false;
	for (; line != nullptr && n < COLUMNS_MAX; n++) {
		char *cell = strsep(&line, ",;");

		if (heading)
			p->column[n] = field_of(cell, strlen(cell));
		else
			take_value(p, p->column[n], trim(cell));
		named += p->column[n] != FIELD_NONE;
	}
	if (heading && named >= 2)
		p->column_count = n;
	return true;
}

/* The SAS is the word with sig= in it, after the ? of a URL or after a name and its = sign. */
static void take_sas(struct parser *p, char *line)
{
	static const char ends[] = " \"'?;";
	char *begin = strstr(line, "sig=");
	char *value;

	if (begin == nullptr)
		return;
	begin[strcspn(begin, ends)] = 0;
	while (begin > line && strchr(ends, begin[-1]) == nullptr)
		begin--;
	value = strchr(begin, '=') + 1;
	if (strncmp(begin, "sig=", 4) != 0 && value[strcspn(value, "=&")] == '=')
		begin = value;
	take_value(p, FIELD_TOKEN, begin);
}

/* A spreadsheet may save the columns with tabs between them. */
static void tabs_to_commas(char *text)
{
	size_t length = strcspn(text, "\r\n");

	if (strcspn(text, "=:,;#[{") < length || strcspn(text, "\t") >= length ||
	    field_of(text, length) == FIELD_NONE)
		return;
	while ((text = strchr(text, '\t')) != nullptr)
		*text = ',';
}

/* JSON may escape the slashes of a secret. */
static void unescape_slashes(char *text)
{
	char *to = text;

	for (; *text != 0; text++)
		if (text[0] != '\\' || text[1] != '/')
			*to++ = *text;
	*to = 0;
}

/* The time is 2027-01-31 or 2027-01-31T12:00:00Z, perhaps with escaped colons.
 * in: field, such as "&se=".  returns: 0 if there is none. */
static int64_t sas_time_s(const char *sas, const char *field)
{
	bool is_first = strncmp(sas, field + 1, strlen(field + 1)) == 0;
	const char *at = is_first ? sas : strstr(sas, field);
	struct tm tm = {};

	at = at != nullptr ? strptime(strchr(at, '=') + 1, "%Y-%m-%d", &tm) : nullptr;
	if (at == nullptr)
		return 0;
	if (strptime(at, "T%H%%3A%M", &tm) == nullptr && strptime(at, "T%H%%3a%M", &tm) == nullptr)
		(void)strptime(at, "T%H:%M", &tm);
	return timegm(&tm);
}

/* Renewal is due in the last third of a lifetime.  in: either time may be 0. */
static void take_lifetime(struct storekey *key, int64_t start_s, int64_t end_s)
{
	int64_t warning_s = WARNING_MAX_S;

	if (end_s == 0)
		return;
	if (start_s < end_s && (end_s - start_s) / 3 < warning_s)
		warning_s = (end_s - start_s) / 3;
	if (key->expiry_s == 0 || end_s - warning_s < key->renew_s)
		key->renew_s = end_s - warning_s;
	if (key->expiry_s == 0 || end_s < key->expiry_s)
		key->expiry_s = end_s;
}

/* A user delegation SAS also ends with the key that has signed it. */
static void take_lifetimes(struct storekey *key)
{
	int64_t key_start_s = sas_time_s(key->token, "&skt=");
	int64_t start_s = sas_time_s(key->token, "&st=");

	take_lifetime(key, start_s != 0 ? start_s : key_start_s, sas_time_s(key->token, "&se="));
	take_lifetime(key, key_start_s != 0 ? key_start_s : start_s,
		      sas_time_s(key->token, "&ske="));
}

bool storekey_expiry_date(const struct storekey *key, char date[STOREKEY_DATE_SIZE])
{
	time_t expiry = (time_t)key->expiry_s;
	struct tm tm;

	date[0] = 0;
	return expiry != 0 && gmtime_r(&expiry, &tm) != nullptr &&
	       strftime(date, STOREKEY_DATE_SIZE, "%F %R UTC", &tm) != 0;
}

static const char *check_sas(struct storekey *key)
{
	if (key->token[0] == 0)
		return "it has no shared access signature (sv=...&sig=...); an account key is not "
		       "accepted";
	if (key->token[strspn(key->token, LETTERS_AND_DIGITS "%&=._~:/,-")] != 0)
		return "the signature is not escaped as in a URL: copy it as Azure prints it";
	take_lifetimes(key);
	return nullptr;
}

const char *storekey_parse(char *text, size_t size, const struct storekey_use *use,
			   struct storekey *key)
{
	struct parser p = { .use = use, .key = key, .rank = RANK_DEFAULT, .fresh = true };
	bool json;

	memset(key, 0, sizeof(*key));
	if (!keyfile_narrow(text, size))
		return "not a text file";
	tabs_to_commas(text);
	keyfile_blank_invisible(text);
	json = text[strspn(text, " \r\n")] == '{';
	if (json)
		unescape_slashes(text);
	while (text != nullptr) {
		char *line = strsep(&text, json ? "\r\n{}," : "\r\n");

		line += strspn(line, " ");
		if (line[0] == '#' || line[0] == ';')
			continue;
		if (line[0] == '[' && !json)
			take_profile(&p, line + 1);
		else if (use->sas)
			take_sas(&p, line);
		else if (json || !take_columns(&p, line))
			take_assignment(&p, line);
	}
	if (p.flaw != nullptr)
		return p.flaw;
	if (use->sas)
		return check_sas(key);
	if (key->id[0] == 0)
		return "the line aws_access_key_id = ID is missing";
	return key->secret[0] == 0 ? "the line aws_secret_access_key = SECRET is missing" : nullptr;
}

/* A file that cannot be examined counts as present, so that reading it reports the cause. */
static bool exists(const char *dir, const char *name, const char *ending,
		   char path[STOREKEY_PATH_SIZE])
{
	struct stat st;

	(void)snprintf(path, STOREKEY_PATH_SIZE, "%s/%s.%s", dir, name, ending);
	return lstat(path, &st) == 0 || errno != ENOENT;
}

bool storekey_find(const char *dir, const char *bucket, const char *ending,
		   char path[STOREKEY_PATH_SIZE])
{
	return exists(dir, bucket, ending, path) || exists(dir, "bucket", ending, path) ||
	       exists(dir, bucket, ending, path);
}

bool storekey_load(const char *dir, const struct storekey_use *use, struct storekey *key,
		   char why[STOREKEY_WHY_SIZE])
{
	char path[STOREKEY_PATH_SIZE];
	const char *flaw;
	ssize_t n = -1;
	char *text;

	if (!storekey_find(dir, use->bucket, STOREKEY_CREDENTIALS, path)) {
		(void)snprintf(why, STOREKEY_WHY_SIZE, "no credentials: put %s into %s",
			       use->sas ? "a shared access signature"
					: "aws_access_key_id and aws_secret_access_key",
			       path);
		return false;
	}
	text = calloc(1, STOREKEY_FILE_MAX + 1);
	if (text != nullptr)
		n = smallfile_read(AT_FDCWD, path, O_NONBLOCK, text, STOREKEY_FILE_MAX);
	if (n < 0)
		flaw = strerror(errno);
	else if (n == STOREKEY_FILE_MAX)
		flaw = "the file must be smaller than 64 KiB";
	else
		flaw = storekey_parse(text, (size_t)n, use, key);
	if (n > 0)
		explicit_bzero(text, (size_t)n);
	free(text);
	if (flaw != nullptr) {
		(void)snprintf(why, STOREKEY_WHY_SIZE, "%s: %s", path, flaw);
		return false;
	}
	if (!storekey_find(dir, use->bucket, STOREKEY_CA, key->ca))
		key->ca[0] = 0;
	why[0] = 0;
	return true;
}
