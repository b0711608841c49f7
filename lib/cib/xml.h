/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Finds elements and values in the XML of a CIB. Any element argument may be nullptr. Results point
 * into the document, and are nullptr if nothing is found.
 */
#ifndef QARB_CIB_XML_H
#define QARB_CIB_XML_H

#include <limits.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include <libxml/hash.h>
#include <libxml/parser.h>

#include "base/util.h"

/* Is n an element with this name? */
bool cibxml_is(const xmlNode *n, const char *name);
const char *cibxml_attribute(const xmlNode *n, const char *name);
const char *cibxml_id(const xmlNode *n);
/* Does n have an attribute with this value? */
bool cibxml_has(const xmlNode *n, const char *name, const char *value);
xmlNode *cibxml_child(const xmlNode *parent, const char *name);
/* The next sibling with the same name. */
xmlNode *cibxml_next(const xmlNode *n);
/* The element below root that follows n in document order. Begin with n == root. */
xmlNode *cibxml_walk(const xmlNode *root, const xmlNode *n);

/* for (CIBXML_EACH(n, parent, name)) iterates over the children with this name. */
#define CIBXML_EACH(n, parent, name)                                                               \
	xmlNode *n = cibxml_child(parent, name);                                                   \
	(n) != nullptr;                                                                            \
	(n) = cibxml_next(n)

/* Index the elements by id. Free the result with xmlHashFree(). It is nullptr if there is no
 * memory, and lookups then find nothing. */
xmlHashTable *cibxml_index(const xmlNode *configuration);
xmlNode *cibxml_find(xmlHashTable *ids, const char *id);
/* returns: the element that the id-ref of n names, or else n. */
const xmlNode *cibxml_resolve(xmlHashTable *ids, const xmlNode *n);
/* The template that a resource is based on. */
const xmlNode *cibxml_template(xmlHashTable *ids, const xmlNode *rsc);
/* The element that has the class and the type of a resource: its template, or itself. */
const xmlNode *cibxml_agent(xmlHashTable *ids, const xmlNode *rsc);

/* The nvpair that gives a name its value in one set. */
const xmlNode *cibxml_pair_in_set(xmlHashTable *ids, const xmlNode *set, const char *name);
/* The value that takes effect for a name. Sets with a rule are skipped, and id-ref is followed.
 * in: owner, the parent of the sets, whose template also counts; kind, the sets' element name.
 * out: xml_id (optional), the id of its nvpair. */
const char *cibxml_setting(xmlHashTable *ids, const xmlNode *owner, const char *kind,
			   const char *name, const char **xml_id);
/* Like cibxml_setting(), but every rule is assumed to be true, and id-ref is not followed. */
const char *cibxml_property(const xmlNode *owner, const char *kind, const char *name);
/* A meta attribute of the resource, of its group, clone or bundle, or else of rsc_defaults. */
const char *cibxml_meta(xmlHashTable *ids, const xmlNode *configuration, const xmlNode *rsc,
			const char *name, const char **xml_id);

/* Parser options. libxml2 stays quiet, because we report a parse error in one line. */
enum {
	CIBXML_PARSE = XML_PARSE_NOBLANKS | XML_PARSE_NONET | XML_PARSE_HUGE | XML_PARSE_NOERROR |
		       XML_PARSE_NOWARNING
};

/* Read a file. returns: its root element, to be freed with cibxml_free(); nullptr if it is not
 * XML. */
xmlNode *cibxml_read(const char *path);
/* The same for a text, and for a copy of a document. */
xmlNode *cibxml_parse(const char *text);
xmlNode *cibxml_copy(const xmlNode *root);
void cibxml_free(xmlNode *root);

/* Append an element. in: id, or nullptr. */
xmlNode *cibxml_add(xmlNode *parent, const char *name, const char *id);
void cibxml_set(xmlNode *n, const char *name, const char *value);
void cibxml_remove(xmlNode *n);

/* The following functions parse values of the CIB as Pacemaker does. Pacemaker has functions for
 * this, but they differ between its versions. */

enum { CIBVALUE_INFINITY = 1000000 }; /* Pacemaker's score INFINITY */

/* Compare a keyword, such as a role, without regard to case. text may be nullptr. */
static inline bool cibvalue_is(const char *text, const char *word)
{
	return text != nullptr && strcasecmp(text, word) == 0;
}

/* in: text, or nullptr; pattern, an extended regular expression. An invalid one matches nothing. */
bool cibvalue_matches(const char *text, const char *pattern);

/* returns: what follows a prefix, or nullptr if text is nullptr or begins otherwise. */
static inline const char *cibvalue_after(const char *text, const char *prefix)
{
	if (text == nullptr || strncmp(text, prefix, strlen(prefix)) != 0)
		return nullptr;
	return text + strlen(prefix);
}

/* returns: 1 for true, 0 for false, -1 for nullptr or any other text, where the default applies. */
static inline int cibvalue_truth(const char *text)
{
	static const char *const words[2][5] = {
		{ "false", "off", "no", "n", "0" },
		{ "true", "on", "yes", "y", "1" },
	};

	for (int truth = 0; truth < 2 && text != nullptr; truth++)
		for (size_t i = 0; i < ARRAY_SIZE(words[0]); i++)
			if (strcasecmp(text, words[truth][i]) == 0)
				return truth;
	return -1;
}

static inline long long cibvalue_number(const char *text, long long if_null)
{
	return text == nullptr ? if_null : strtoll(text, nullptr, 10);
}

/* returns: the score, limited to +-CIBVALUE_INFINITY; 0 if text is nullptr or not a number. */
static inline int cibvalue_score(const char *text)
{
	long long score;

	if (text == nullptr)
		return 0;
	if (strcmp(text, "INFINITY") == 0 || strcmp(text, "+INFINITY") == 0)
		return CIBVALUE_INFINITY;
	if (strcmp(text, "-INFINITY") == 0)
		return -CIBVALUE_INFINITY;
	score = strtoll(text, nullptr, 10);
	if (score > CIBVALUE_INFINITY)
		return CIBVALUE_INFINITY;
	return score < -CIBVALUE_INFINITY ? -CIBVALUE_INFINITY : (int)score;
}

/* Parse the attribute crmd of a node_state. Pacemaker before 2.1.7 writes "online". Later versions
 * write the time when the node joined, or 0. */
static inline bool cibvalue_online(const char *text)
{
	return text != nullptr && (strcmp(text, "online") == 0 || strtoll(text, nullptr, 10) > 0);
}

/* Parse a duration such as "20", "20s", "1.5 min" or "500ms". Like Pacemaker, ignore decimals and
 * the rest of the unit. returns: milliseconds; -1 if text is nullptr or not a duration. */
static inline long long cibvalue_ms(const char *text)
{
	static const char blanks[] = " \t\n\v\f\r";
	static const struct {
		const char *name;
		long long us;
	} units[] = {
		/* "ms" must come before "m". */
		{ "ms", 1000 },	   { "us", 1 },		{ "s", 1000000 },
		{ "m", 60000000 }, { "h", 3600000000 },
	};
	const char *unit;
	long long count;

	if (text == nullptr)
		return -1;
	text += strspn(text, blanks);
	if (text[0] < '0' || text[0] > '9')
		return -1;
	count = strtoll(text, nullptr, 10);
	unit = text + strspn(text, "0123456789.");
	unit += strspn(unit, blanks);
	if (unit[0] == 0)
		unit = "s";
	for (size_t i = 0; i < ARRAY_SIZE(units); i++)
		if (strncasecmp(unit, units[i].name, strlen(units[i].name)) == 0)
			return (count < LLONG_MAX / units[i].us ? count * units[i].us : LLONG_MAX) /
			       1000;
	return -1;
}

#endif
