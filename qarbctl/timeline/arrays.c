/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The arrays of struct timeline. */
#include <stdlib.h>
#include <string.h>

#include "qarbctl/timeline/timeline.h"

void *timeline_grow(void *array, size_t count, size_t size)
{
	/* The array may be full if its count is a power of two. */
	if ((count & (count - 1)) == 0)
		array = reallocarray(array, 2 * count + 1, size);
	if (array == nullptr)
		COMMAND_FAIL(COMMAND_FAILED, "out of memory");
	return array;
}

void timeline_clear(struct timeline *t)
{
	void *arrays[] = { t->entry,  t->incident, t->record, t->life,
			   t->outage, t->row,	   t->shift,  t->doubt };

	for (size_t i = 0; i < ARRAY_SIZE(arrays); i++)
		free(arrays[i]);
	memset(t, 0, sizeof(*t));
}
