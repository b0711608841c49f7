/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Gives each file to a fuzzer's function once. It stands in for libFuzzer, so that the corpus needs
 * no build of its own.
 *
 * usage: fuzz_NAME FILE...
 */
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

enum { INPUT_SIZE_MAX = 131072 };

static bool replay_file(const char *path)
{
	static uint8_t buffer[INPUT_SIZE_MAX + 1];
	FILE *file = fopen(path, "rb");
	uint8_t *input;
	size_t size;
	bool is_whole;

	if (file == nullptr)
		return false;
	size = fread(buffer, 1, sizeof(buffer), file);
	is_whole = feof(file) != 0;
	(void)fclose(file);
	if (!is_whole)
		return false;
	/* With a copy of the exact size, the sanitizer notices a read beyond the end. */
	input = malloc(size);
	if (input == nullptr)
		return false;
	memcpy(input, buffer, size);
	LLVMFuzzerTestOneInput(input, size);
	free(input);
	return true;
}

int main(int argc, char **argv)
{
	for (int i = 1; i < argc; i++) {
		fprintf(stderr, "%s\n", argv[i]);
		if (!replay_file(argv[i])) {
			fprintf(stderr, "must be a readable file of at most %d bytes\n",
				INPUT_SIZE_MAX);
			return 1;
		}
	}
	return argc > 1 ? 0 : 2;
}
