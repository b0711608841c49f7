/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "wire/outagewire.h"

#include <string.h>

#include "wire/line_codec.h"

/* No time is larger, so that a reader can add times without an overflow. */
#define OUTAGEWIRE_MS_MAX (UINT64_C(1) << 44)

const char *const outage_kind_words[OUTAGE_KIND_COUNT] = { OUTAGE_KINDS(ROW_WORD) };
const char *const outage_class_words[OUTAGE_CLASS_COUNT] = { "planned", "failure", "unknown" };

enum outage_class outage_class_of(const struct outage_span *o)
{
#define ROW_CLASS(id, word, class) [id] = (class),
	static const enum outage_class classes[] = { OUTAGE_KINDS(ROW_CLASS) };

	return o->troubled ? OUTAGE_FAILURE : classes[o->kind];
}

void outage_count(struct outage_total total[OUTAGE_CLASS_COUNT], const struct outage_line *line)
{
	const struct outage_span *o = &line->outage;
	struct outage_total *sum = &total[outage_class_of(o)];

	if (line->type == OUTAGE_TOTAL)
		memcpy(total, line->total, sizeof(line->total));
	if (line->type != OUTAGE_BACK || !outage_is_certain(o) ||
	    strcmp(line->host, line->node) != 0)
		return;
	sum->count++;
	sum->least_ms += o->least_ms;
	sum->most_ms += o->most_ms;
}

static bool is_name_byte(char c)
{
	return (unsigned char)c > ' ' && c != 0x7f;
}

static void walk_name(struct line_codec *l, const char *key, char *name, size_t size)
{
	line_codec_key(l, key);
	for (size_t i = 0; i < size - 1 && !l->failed; i++) {
		if (l->reading && l->at < l->size && is_name_byte(l->in[l->at]))
			name[i] = l->in[l->at++];
		else if (!l->reading && name[i] != 0)
			line_codec_text(l, is_name_byte(name[i]) ? (char[]){ name[i], 0 } : "?");
		else
			break;
	}
}

static uint32_t walk_word(struct line_codec *l, const char *const *words, uint32_t count,
			  uint32_t v)
{
	for (uint32_t i = 0; i < count; i++)
		if (line_codec_option(l, words[i], i == v))
			return i;
	l->failed = true;
	return 0;
}

static void walk_ms(struct line_codec *l, const char *text, uint64_t *ms)
{
	line_codec_text(l, text);
	*ms = line_codec_number(l, min_u64(*ms, OUTAGEWIRE_MS_MAX), OUTAGEWIRE_MS_MAX, 10);
}

static void walk_unless_zero(struct line_codec *l, const char *text, uint64_t *v)
{
	if (line_codec_option(l, text, *v != 0))
		walk_ms(l, "", v);
}

static void walk_flag(struct line_codec *l, const char *text, bool *v)
{
	*v = line_codec_option(l, text, *v);
}

static void walk_outage(struct line_codec *l, struct outage_span *o)
{
	static const char *const steps[OUTAGE_STEP_COUNT] = {
		" silent_ms=",	" noticed_ms=", " voted_ms=",
		" stopped_ms=", " fenced_ms=",	" starting_ms=",
	};

	line_codec_key(l, "kind");
	o->kind = walk_word(l, outage_kind_words, OUTAGE_KIND_COUNT, o->kind);
	walk_ms(l, " least_ms=", &o->least_ms);
	walk_ms(l, " most_ms=", &o->most_ms);
	for (uint32_t i = 0; i < OUTAGE_STEP_COUNT; i++)
		walk_unless_zero(l, steps[i], &o->step_ms[i]);
	walk_unless_zero(l, " ring=", &o->ring_seq);
	walk_unless_zero(l, " mark=", &o->mark);
	walk_flag(l, " unbounded", &o->unbounded);
	walk_flag(l, " by_day", &o->by_day);
	walk_flag(l, " hole", &o->hole);
	walk_flag(l, " saw_end", &o->saw_end);
	walk_flag(l, " troubled", &o->troubled);
	walk_flag(l, " stopping", &o->stopping);
	walk_flag(l, " quorate", &o->quorate);
	walk_flag(l, " has_others", &o->has_others);
}

static void walk_service(struct line_codec *l, struct outage_line *v)
{
	walk_name(l, "service", v->service, sizeof(v->service));
	for (uint32_t i = 0; i < OUTAGE_CLASS_COUNT && v->type == OUTAGE_TOTAL; i++) {
		line_codec_u64(l, outage_class_words[i], &v->total[i].count);
		walk_ms(l, ",", &v->total[i].least_ms);
		walk_ms(l, ",", &v->total[i].most_ms);
	}
	if (v->type == OUTAGE_TOTAL)
		return;
	if (v->type == OUTAGE_BACK)
		walk_name(l, "from", v->from, sizeof(v->from));
	walk_name(l, "host", v->host, sizeof(v->host));
	if (v->type == OUTAGE_DOWN || v->type == OUTAGE_BACK)
		walk_outage(l, &v->outage);
	if (v->type == OUTAGE_RUN || v->type == OUTAGE_BACK)
		line_codec_hex(l, "after", &v->after);
	line_codec_hex(l, "run", &v->run);
	line_codec_u64(l, "call", &v->call);
}

/* The format comes last, so that no line that a power cut has torn is valid. */
static void walk_line(struct line_codec *l, struct outage_line *v)
{
	static const char *const types[OUTAGE_TYPE_COUNT] = { "head", "total", "run",
							      "down", "back",  "gone" };

	line_codec_text(l, OUTAGEWIRE_MAGIC);
	v->type = walk_word(l, types, OUTAGE_TYPE_COUNT, v->type);
	if (v->type == OUTAGE_HEAD) {
		walk_ms(l, " file=", &v->file);
		line_codec_bool(l, "watching", &v->watching);
	} else {
		walk_service(l, v);
	}
	walk_name(l, "node", v->node, sizeof(v->node));
	walk_ms(l, " unix_ms=", &v->at.unix_ms);
	if (v->type == OUTAGE_HEAD || v->type == OUTAGE_DOWN) {
		line_codec_hex(l, "boot", &v->at.boot);
		walk_ms(l, " now_ms=", &v->at.now_ms);
	}
	line_codec_text(l, " format=1");
}

size_t outagewire_encode(const struct outage_line *line, char text[OUTAGEWIRE_LINE_SIZE])
{
	struct line_codec l = line_codec_writer(text, OUTAGEWIRE_LINE_SIZE);
	struct outage_line copy = *line;

	walk_line(&l, &copy);
	return l.failed ? 0 : l.at;
}

bool outagewire_decode(const char *text, struct outage_line *line)
{
	size_t size = strlen(text);
	struct line_codec l;

	while (size != 0 && !is_name_byte(text[size - 1]))
		size--;
	l = line_codec_reader(text, size);
	*line = (struct outage_line){};
	walk_line(&l, line);
	return line_codec_end(&l);
}
