/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "crm-snippets/crm.h"

#include <stdio.h>

#include "cli/emit.h"

const char *const severity_words[] = { "info", "warning", "error" };

struct finding *finding_last(const struct findings *all)
{
	return &all->finding[array_count(all->finding) - 1];
}

void finding_append(struct findings *all, enum severity severity, const char *xml_id,
		    const char *reason)
{
	*ARRAY_APPEND(all->finding) = (struct finding){ .rule = all->rule,
							.severity = severity,
							.reason = reason };
	finding_add_id(all, xml_id);
}

void finding_add_id(struct findings *all, const char *xml_id)
{
	struct finding *f = finding_last(all);

	for (ARRAY_EACH(known, f->xml_id))
		if (g_strcmp0(*known, xml_id) == 0)
			return;
	if (xml_id != nullptr)
		*ARRAY_APPEND(f->xml_id) = text_copy(xml_id);
}

void finding_add_ids(struct findings *all, xmlNode *const *elements)
{
	for (size_t i = 0; i < array_count(elements); i++)
		finding_add_id(all, cibxml_id(elements[i]));
}

const char *finding_ids(const struct finding *f)
{
	const char *text = "";

	for (ARRAY_EACH(id, f->xml_id))
		text = text_join(text, ", ", *id);
	return text;
}

size_t finding_count(const struct findings *all, enum severity severity)
{
	size_t n = 0;

	for (ARRAY_EACH(f, all->finding))
		n += f->severity == severity;
	return n;
}

static void print_text(const struct findings *all)
{
	for (ARRAY_EACH(f, all->finding)) {
		(void)printf("%s: %s\n  at:     %s\n  reason: %s\n  remedy: %s\n",
			     severity_words[f->severity], f->rule,
			     f->xml_id != nullptr ? finding_ids(f) : "-", f->reason, f->remedy);
	}
	(void)printf("%zu errors, %zu warnings, %zu notes\n", finding_count(all, SEVERITY_ERROR),
		     finding_count(all, SEVERITY_WARNING), finding_count(all, SEVERITY_INFO));
}

/* A text may quote the CIB, so a control character in it must not end the field or the line. */
static void print_field(const char *text)
{
	(void)putchar('\t');
	for (; *text != 0; text++)
		(void)putchar(g_ascii_iscntrl(*text) ? ' ' : *text);
}

void findings_print_brief(const struct findings *all)
{
	for (ARRAY_EACH(f, all->finding)) {
		(void)fputs(severity_words[f->severity], stdout);
		print_field(f->rule);
		print_field(f->reason);
		print_field(f->remedy);
		(void)putchar('\n');
	}
}

static void print_json(const struct findings *all)
{
	struct emit e;

	emit_begin(&e, FORM_JSON, stdout, nullptr);
	emit_object(&e, nullptr);
	emit_list(&e, "findings");
	for (ARRAY_EACH(f, all->finding)) {
		emit_object(&e, nullptr);
		emit_text(&e, "rule", f->rule);
		emit_text(&e, "severity", severity_words[f->severity]);
		emit_list(&e, "xml_ids");
		for (ARRAY_EACH(id, f->xml_id))
			emit_text(&e, nullptr, *id);
		emit_close(&e);
		emit_text(&e, "reason", f->reason);
		emit_text(&e, "remedy", f->remedy);
		emit_close(&e);
	}
	emit_close(&e);
	emit_number(&e, "errors", finding_count(all, SEVERITY_ERROR));
	emit_number(&e, "warnings", finding_count(all, SEVERITY_WARNING));
	emit_number(&e, "notes", finding_count(all, SEVERITY_INFO));
	emit_end(&e);
}

static void print_xml(const struct findings *all)
{
	xmlDoc *doc = xmlNewDoc(dom_text("1.0"));
	xmlNode *root = xmlNewNode(nullptr, dom_text("qarb-result"));

	xmlDocSetRootElement(doc, root);
	cibxml_set(root, "request", "qarb-crm check");
	for (ARRAY_EACH(f, all->finding)) {
		xmlNode *x = dom_add(root, "finding", "rule", f->rule, "severity",
				     severity_words[f->severity], nullptr);

		for (ARRAY_EACH(id, f->xml_id))
			dom_add(x, "element", "xml-id", *id, nullptr);
		xmlNewTextChild(x, nullptr, dom_text("reason"), dom_text(f->reason));
		xmlNewTextChild(x, nullptr, dom_text("remedy"), dom_text(f->remedy));
	}
	(void)xmlDocFormatDump(stdout, doc, 1);
	xmlFreeDoc(doc);
}

void findings_print(const struct findings *all, enum command_form form)
{
	if (form == FORM_JSON)
		print_json(all);
	else if (form == FORM_XML)
		print_xml(all);
	else
		print_text(all);
}
