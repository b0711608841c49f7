/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Finds elements and values in the XML of a CIB, for the fence bridge and qarb-crm. Any element
 * argument may be NULL. Results point into the document, and are NULL if nothing is found.
 */
#ifndef QARB_FENCE_BRIDGE_CIBXML_H
#define QARB_FENCE_BRIDGE_CIBXML_H

#include <stdbool.h>

#include <libxml/hash.h>
#include <libxml/tree.h>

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
	(n) != NULL;                                                                               \
	(n) = cibxml_next(n)

/* Index the elements by id. Free the result with xmlHashFree(). It is NULL if there is no memory,
 * and lookups then find nothing. */
xmlHashTable *cibxml_index(const xmlNode *configuration);
xmlNode *cibxml_find(xmlHashTable *ids, const char *id);
/* returns: the element that the id-ref of n names, or else n. */
const xmlNode *cibxml_resolve(xmlHashTable *ids, const xmlNode *n);
/* The template that a resource is based on. */
const xmlNode *cibxml_template(xmlHashTable *ids, const xmlNode *rsc);

/* The nvpair that takes effect for a name. Sets with a rule are skipped, and id-ref is followed.
 * in: owner, the parent of the sets, whose template also counts; kind, the sets' element name. */
const xmlNode *cibxml_pair(xmlHashTable *ids, const xmlNode *owner, const char *kind,
			   const char *name);
/* The value of that nvpair. */
const char *cibxml_setting(xmlHashTable *ids, const xmlNode *owner, const char *kind,
			   const char *name);
/* Like cibxml_setting(), but every rule is assumed to be true, and id-ref is not followed. */
const char *cibxml_property(const xmlNode *owner, const char *kind, const char *name);
/* Find a meta attribute's nvpair in the resource, its group, clone or bundle, or rsc_defaults. */
const xmlNode *cibxml_meta(xmlHashTable *ids, const xmlNode *configuration, const xmlNode *rsc,
			   const char *name);

/* Read a file. returns: its root element, to be freed with cibxml_free(); NULL if it is not XML. */
xmlNode *cibxml_read(const char *path);
void cibxml_free(xmlNode *root);

#endif
