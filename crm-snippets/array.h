/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Arrays on the heap. qarb-crm aborts if there is no memory. */
#ifndef QARB_CRM_ARRAY_H
#define QARB_CRM_ARRAY_H

#include <string.h>

#include <glib.h>

/* Resize an array, which may be NULL, to count elements, and zero the last one. */
static inline void *array_grow(void *array, size_t count, size_t size)
{
	char *grown = g_realloc_n(array, count, size);

	memset(grown + (count - 1) * size, 0, size);
	return grown;
}

/* Add a zeroed element and increment count. The result points to the element. */
#define ARRAY_APPEND(array, count)                                                                 \
	((array) = array_grow(array, (count) + 1, sizeof(*(array))), &(array)[(count)++])

/* for (ARRAY_EACH(x, array, count)) points x to each element. An empty array may be NULL. */
#define ARRAY_EACH(x, array, count)                                                                \
	__typeof__(*(array)) *(x) = (array);                                                       \
	(x) != NULL && (x) < (array) + (count);                                                    \
	(x)++

#endif
