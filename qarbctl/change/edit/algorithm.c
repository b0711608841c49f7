/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Writes the algorithm, and the votes of the device that follow from it, into corosync.conf. */
#include <string.h>

#include "config/parser.h"
#include "qarbctl/change/edit/device.h"
#include "qarbctl/convert/convert.h"
#include "qarbctl/node/conf.h"

void conf_fit_votes(struct conf *f, enum algorithm algorithm)
{
	static struct config_problems ignored;
	static struct config c;
	uint32_t total;

	config_totem(&f->items, &c, &ignored);
	total = config_total_votes(&c);
	conf_remove(f, "quorum.expected_votes");
	/* pcs and crm derive the votes from this key. */
	if (config_model_is_net(&f->items) && conf_has_slots(f))
		conf_set(f, DEVICE "net.algorithm", config_key_word(KEY_algorithm, algorithm));
	if (algorithm == ALGORITHM_FFSPLIT)
		conf_set(f, DEVICE "votes", "1");
	else if (total != c.nodes.count)
		conf_set_number(f, DEVICE "votes", total - 1);
	else
		conf_remove(f, DEVICE "votes"); /* corosync derives them */
}

bool conf_read_algorithm(const char *word, enum algorithm *algorithm)
{
	uint32_t value = config_find_word(KEY_algorithm, word, strlen(word));

	if (value > config_keys[KEY_algorithm].max)
		return false;
	*algorithm = (enum algorithm)value;
	return true;
}

void conf_set_algorithm(struct conf *f, enum algorithm algorithm)
{
	static const char converted[] = CONVERT_ALGORITHM_NOTE;
	struct config_problems *notes = &f->notes;
	uint32_t kept = 0;

	conf_set(f, QARB "algorithm", config_key_word(KEY_algorithm, algorithm));
	conf_fit_votes(f, algorithm);
	/* What the conversion has noted of its own choice is no longer true. */
	for (uint32_t i = 0; i < min_u32(notes->count, CONFIG_PROBLEMS_MAX); i++)
		if (strncmp(notes->line[i], converted, strlen(converted)) != 0)
			memmove(notes->line[kept++], notes->line[i], sizeof(notes->line[i]));
	notes->count = kept;
}

uint32_t conf_count_single_votes(const struct conf *f)
{
	static struct config_problems ignored;
	static struct config c;

	config_totem(&f->items, &c, &ignored);
	return config_total_votes(&c) == c.nodes.count ? c.nodes.count : 0;
}

void conf_choose_algorithm(struct conf *f)
{
	uint32_t count = conf_count_single_votes(f);

	if (count < 4 || count % 2 != 0)
		return;
	conf_set_algorithm(f, ALGORITHM_FFSPLIT);
	config_problem(&f->notes,
		       CONVERT_ALGORITHM_NOTE
		       "ffsplit is chosen: %u of %u nodes keep quorum without the arbiter, as now. "
		       "With --algorithm=lms, a last node could go on alone instead.",
		       count / 2 + 1, count);
}
