/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "model/config_key.h"

#include <stddef.h>
#include <string.h>

#include "base/util.h"

static_assert(offsetof(struct config, policy) == 0, "one offset serves both structs");
static_assert(sizeof(enum algorithm) == sizeof(uint32_t), "enums are copied as uint32_t");

#define LIST(...) ((const char *const[]){ __VA_ARGS__ })
#define WORDS(...) .words = LIST(__VA_ARGS__), .word_count = ARRAY_SIZE(LIST(__VA_ARGS__))
#define VALUES(kind, low, high, usual)                                                             \
	.type = (kind), .min = (low), .max = (high), .fallback = (usual)
#define NUMBER(low, high, usual) VALUES(KEY_NUMBER, low, high, usual)
#define MS(usual) NUMBER(1, CONFIG_MS_MAX, usual), .about = "milliseconds, without a unit"
#define ONE_OF(usual, ...)                                                                         \
	VALUES(KEY_WORD, 0, ARRAY_SIZE(LIST(__VA_ARGS__)) - 1, usual), WORDS(__VA_ARGS__)
#define SWITCH(usual) ONE_OF(usual, "off", "on")
/* A key that accepts only the values low to high of an existing enum. */
#define RANGE_OF(array, low, high, usual)                                                          \
	VALUES(KEY_WORD, low, high, usual), .words = (array), .word_count = ARRAY_SIZE(array)
#define PATH .type = KEY_PATH
#define PROGRAM .type = KEY_PROGRAM
#define MEMBER(owner, type, m) .member = #m, .offset = offsetof(owner, m), .size = sizeof(type)

/* clang-format off */
const struct config_key config_keys[KEY_COUNT] = {
#define POLICY(type, m, ...) { MEMBER(struct policy, type, m), .in_policy = true, .name = __VA_ARGS__ },
#define CONFIG(type, m, ...) { MEMBER(struct config, type, m), .name = __VA_ARGS__ },
#define KEY(id, ...) { .name = __VA_ARGS__ },
#include "model/config_keys.def"
};
/* clang-format on */

uint32_t config_key_get(const struct config_key *k, const void *owner)
{
	const uint8_t *member = (const uint8_t *)owner + k->offset;
	uint32_t value = *member;

	if (k->size != sizeof(bool))
		memcpy(&value, member, sizeof(value));
	return value;
}

void config_key_set(const struct config_key *k, void *owner, uint32_t value)
{
	uint8_t *member = (uint8_t *)owner + k->offset;

	if (k->size == sizeof(bool))
		*member = value != 0;
	else
		memcpy(member, &value, sizeof(value));
}

const char *config_key_word(enum config_key_id id, uint32_t value)
{
	return value < config_keys[id].word_count ? config_keys[id].words[value] : "?";
}

bool config_key_is_public(const char *word)
{
	FOR_EACH_KEY (k)
		if ((k->flags & KEY_PUBLIC) && strcmp(strrchr(k->name, '.') + 1, word) == 0)
			return true;
	return false;
}
