/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Arrays on the heap. Like the strings of text.h, they are kept until the program ends. */
#ifndef QARB_CRM_ARRAY_H
#define QARB_CRM_ARRAY_H

#include <glib.h>

/* returns: zeroed memory. qarb-crm aborts if there is none. */
void *memory_keep(size_t size);
/* returns: the array, or a larger copy of it, with room for one more element. */
void *array_grow(void *array, size_t count, size_t size);

/* Add an element and increment count. The result points to the element. */
#define ARRAY_APPEND(array, count)                                                                 \
	((array) = array_grow(array, count, sizeof(*(array))), &(array)[(count)++])

/* for (ARRAY_EACH(x, array, count)) points x to each element. An empty array may be NULL. */
#define ARRAY_EACH(x, array, count)                                                                \
	__typeof__(*(array)) *(x) = (array);                                                       \
	(x) != NULL && (x) < (array) + (count);                                                    \
	(x)++

#endif
