/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * fence bridge: finds elements and values in the XML of the CIB. Every element that is passed may
 * be NULL. Results are borrowed from the document, and NULL if there is none.
 */
#ifndef QARB_FENCE_BRIDGE_CIBXML_H
#define QARB_FENCE_BRIDGE_CIBXML_H

#include <stdbool.h>

struct _xmlNode;
struct _xmlHashTable;

bool cibxml_is(const struct _xmlNode *n, const char *name);
const char *cibxml_attribute(const struct _xmlNode *n, const char *name);
bool cibxml_has(const struct _xmlNode *n, const char *name, const char *value);
struct _xmlNode *cibxml_parent(const struct _xmlNode *n);
struct _xmlNode *cibxml_child(const struct _xmlNode *parent, const char *name);
/* The next sibling with the same name. */
struct _xmlNode *cibxml_next(const struct _xmlNode *n);
/* The element below root that follows n in the document. Begin with n == root. */
struct _xmlNode *cibxml_walk(const struct _xmlNode *root, const struct _xmlNode *n);

/* for (CIBXML_EACH(n, parent, name)) goes through the children with this name. */
#define CIBXML_EACH(n, parent, name)                                                               \
	const struct _xmlNode *n = cibxml_child(parent, name);                                     \
	(n) != NULL;                                                                               \
	(n) = cibxml_next(n)

/* An index of the elements by their ids, to be freed with cibxml_index_free(). Without memory it
 * is NULL, and then nothing is found in it. */
struct _xmlHashTable *cibxml_index(const struct _xmlNode *configuration);
void cibxml_index_free(struct _xmlHashTable *ids);
struct _xmlNode *cibxml_find(struct _xmlHashTable *ids, const char *id);
/* returns: the element that the id-ref of n names, or else n. */
const struct _xmlNode *cibxml_resolve(struct _xmlHashTable *ids, const struct _xmlNode *n);

/* A value from sets of nvpairs, as if every rule of a set held.
 * in: sets, their parent; kind, their element's name. */
const char *cibxml_property(const struct _xmlNode *sets, const char *kind, const char *name);
/* The same, but sets with a rule are skipped, and id-ref is followed. */
const char *cibxml_setting(struct _xmlHashTable *ids, const struct _xmlNode *sets, const char *kind,
			   const char *name);

/* Read a file. returns: its root element, to be freed with cibxml_free(); NULL: no XML there. */
struct _xmlNode *cibxml_read(const char *path);
void cibxml_free(struct _xmlNode *root);

#endif
