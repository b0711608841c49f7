/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Reads single keys as the table in model/config_keys.def describes them. */
#ifndef QARB_CONFIG_PARSER_H
#define QARB_CONFIG_PARSER_H

#include "config/config.h"
#include "model/config_key.h"

struct config_parser {
	const struct config_items *items;
	struct config *c;
	struct config_problems *problems;
	char section[CONFIG_KEY_SIZE]; /* replaces the * in the name of a key */
};

/* Set p->section to the next NAME of the keys prefix.NAME.anything.
 * in and out: at, 0 at first.  returns: false after the last section. */
bool config_next_section(struct config_parser *p, const char *prefix, uint32_t *at);
/* returns: the value as it was written, nullptr if the key is not given. */
const char *config_text(const struct config_parser *p, enum config_key_id id);
/* Add the line `key = value: ...` to the problems. */
[[gnu::format(printf, 3, 4)]]
void config_complain(struct config_parser *p, enum config_key_id id, const char *format, ...);
/* returns: the index of the first `length` characters of text among the key's words, or more than
 * the key's max. */
uint32_t config_find_word(enum config_key_id id, const char *text, size_t length);
/* Read a number or a word, and complain if it is invalid.
 * returns: the value; the default if the key is not given or invalid. */
uint32_t config_value(struct config_parser *p, enum config_key_id id);
/* Complain if the key is not a command line that can be run without a shell. */
void config_check_program(struct config_parser *p, enum config_key_id id);
/* Read a key into its member of p->c. Does nothing for a key of type KEY_CUSTOM. */
void config_take(struct config_parser *p, enum config_key_id id);
/* Sort structs whose first member is a name, so that the order is the same on all nodes. */
void config_sort(void *array, uint32_t count, size_t size);

/* The steps of config_parse() and config_warn() that have a file of their own. */
void config_check_keys(struct config_parser *p);
void config_warn_gateway(struct config_parser *p);
void config_warn_strays(const struct config_items *items, struct config_problems *warnings);
/* returns: the first problem of a node's id, or nullptr. */
const char *config_take_nodes(struct config_parser *p);
void config_take_totem(struct config_parser *p);
void config_take_arbiters(struct config_parser *p);
void config_take_fitness(struct config_parser *p);
/* Only if config_suits_qdevice(). */
void config_take_net(struct config_parser *p);
void config_take_qnetd(struct config_parser *p);
void config_take_execs(struct config_parser *p);
void config_check_votequorum(struct config_parser *p);

#endif
