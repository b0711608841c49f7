/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/metrics.h"

#include <stdio.h>
#include <string.h>

#include "cli/utf8.h"

void metrics_header(const char *name, const char *help)
{
	const char *end = strrchr(name, '_');
	const char *type = end != nullptr && strcmp(end, "_total") == 0 ? "counter" : "gauge";

	(void)printf("# HELP qarb_%s %s\n# TYPE qarb_%s %s\n", name, help, name, type);
}

static void print_label_value(const char *value)
{
	(void)putchar('"');
	while (*value != 0) {
		size_t length = utf8_length(value);

		if (length == 0)
			(void)fputs("\xef\xbf\xbd", stdout);
		else if (*value == '\n')
			(void)fputs("\\n", stdout);
		else if (*value == '"' || *value == '\\')
			(void)printf("\\%c", *value);
		else
			(void)fwrite(value, 1, length, stdout);
		value += length != 0 ? length : 1;
	}
	(void)putchar('"');
}

void metrics_sample(const char *name, const char *value, const char *const labels[])
{
	(void)printf("qarb_%s", name);
	for (const char *const *label = labels; label != nullptr && *label != nullptr; label += 2) {
		(void)printf("%c%s=", label == labels ? '{' : ',', label[0]);
		print_label_value(label[1]);
	}
	(void)printf("%s %s\n", labels != nullptr ? "}" : "", value);
}
