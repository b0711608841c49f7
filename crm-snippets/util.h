/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Helpers for arrays, strings and XML. Arrays and strings are never freed, because qarb-crm runs
 * only briefly. */
#ifndef QARB_CRM_UTIL_H
#define QARB_CRM_UTIL_H

#include <glib.h>

#include "cib/xml.h"
#include "cli/text.h"

/* returns: zeroed memory. qarb-crm aborts if there is none. */
void *memory_keep(size_t size);

/* An array is a pointer to its first element, and has its count in front of that. nullptr is
 * empty. */
size_t array_count(const void *array);
/* returns: the array, or a larger copy of it, with one more element. */
void *array_grow(void *array, size_t size);

/* Add an element. The result points to it. */
#define ARRAY_APPEND(array)                                                                        \
	((array) = array_grow(array, sizeof(typeof(*(array)))), &(array)[array_count(array) - 1])

/* for (ARRAY_EACH(x, array)) points x to each element. */
#define ARRAY_EACH(x, array)                                                                       \
	typeof(*(array)) *(x) = (array);                                                           \
	(x) != nullptr && (x) < (array) + array_count(array);                                      \
	(x)++

/* text.c: extends cli/text.h, for messages and shell commands. */

/* Like text_make(), but each byte of a control character or of invalid UTF-8 becomes "?". */
#define text_line(...) text_printable(text_make(__VA_ARGS__))
const char *text_printable(char *line);
/* returns: a copy that outlasts its document, or nullptr for nullptr. */
const char *text_copy(const char *text);
/* Either text may be nullptr. */
bool text_same(const char *a, const char *b);

/* The text up to the first of these characters. */
const char *text_before(const char *text, const char *ends);
/* Append an item to a list, with the separator in between unless the list is empty. */
const char *text_join(const char *list, const char *separator, const char *item);

/* In text_starts_with() and text_is_one_of(), text may be nullptr. */
bool text_starts_with(const char *text, const char *prefix);
#define text_is_one_of(text, ...) text_is_in(text, (const char *const[]){ __VA_ARGS__, nullptr })
bool text_is_in(const char *text, const char *const words[]);

/* Quote a string for the shell, unless all of its characters are safe. */
const char *text_word(const char *text);
/* Can this name be used in a command? It must not begin with "-" like an option, and must not
 * contain control characters, which could end the line. */
bool text_is_usable(const char *name);
/* Is this name safe for crmsh? crmsh splits its arguments again, and might change the wrong
 * object. */
bool text_suits_crmsh(const char *name);

/* dom.c: XML helpers that extend xml.h for qarb-crm: lists of elements, searching and editing.
 */

bool dom_list_has(xmlNode *const *list, const xmlNode *xml);

/* The first element with this name at or below root, or nullptr. root may be nullptr. */
xmlNode *dom_find(xmlNode *root, const char *name);
/* Like dom_find(), for an element whose attribute has this value. */
xmlNode *dom_find_with(xmlNode *root, const char *attribute, const char *value);
/* The next element with this name below root, or nullptr. */
xmlNode *dom_next(const xmlNode *root, const xmlNode *after, const char *name);

/* for (DOM_EACH(x, root, name)) iterates over the elements with this name at or below root. */
#define DOM_EACH(x, root, name)                                                                    \
	xmlNode *x = dom_find(root, name);                                                         \
	(x) != nullptr;                                                                            \
	(x) = dom_next(root, x, name)

/* Add an element to parent. The attributes follow as pairs of name and value, ended by nullptr. */
#define dom_add(parent, name, ...) dom_add_with(parent, name, (const char *const[]){ __VA_ARGS__ })
xmlNode *dom_add_with(xmlNode *parent, const char *name, const char *const attributes[]);
/* in: list, in document order. */
void dom_remove_all(xmlNode *const *list);

static inline const xmlChar *dom_text(const char *text)
{
	return (const xmlChar *)text;
}

#endif
