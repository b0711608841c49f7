/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cib/programs.h"

#include <stdlib.h>

#include "base/util.h"

const char *cibprograms_clear(void)
{
	/* They choose a shadow copy, a file, another cluster, and the view of another user.
	 * CIB_server and the other variables for a remote CIB count only with CIB_port. */
	static const char *const names[] = { "CIB_shadow", "CIB_file", "CIB_port", "CIB_user" };
	const char *found = NULL;

	for (size_t i = 0; i < ARRAY_SIZE(names); i++) {
		const char *value = getenv(names[i]);

		if (found == NULL && value != NULL && value[0] != 0)
			found = names[i];
		(void)unsetenv(names[i]);
	}
	return found;
}
