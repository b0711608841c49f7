/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cib/property.h"

#define SET "cluster_property_set"
#define PACEMAKER_3_0_2 "3.20.5"

static const struct {
	const char *old_name, *new_name;
	const char *since; /* a feature set */
} cibproperty_renamed[] = {
	{ "stonith-action", "fencing-action", PACEMAKER_3_0_2 },
	{ "stonith-enabled", "fencing-enabled", PACEMAKER_3_0_2 },
	{ "stonith-timeout", "fencing-timeout", PACEMAKER_3_0_2 },
	{ "stonith-watchdog-timeout", "fencing-watchdog-timeout", PACEMAKER_3_0_2 },
};

/* Each DC writes its feature set into the CIB, and no older node can join it. */
static const char *cibproperty_preferred_name(const xmlNode *configuration, const char *name)
{
	const xmlNode *cib = configuration != nullptr ? configuration->parent : nullptr;
	const char *features = cibxml_attribute(cib, "crm_feature_set");

	for (size_t i = 0; i < ARRAY_SIZE(cibproperty_renamed) && features != nullptr; i++)
		if (strcmp(name, cibproperty_renamed[i].old_name) == 0 &&
		    strverscmp(features, cibproperty_renamed[i].since) >= 0)
			return cibproperty_renamed[i].new_name;
	return name;
}

struct cibproperty cibproperty_get(xmlHashTable *ids, const xmlNode *configuration,
				   const char *name)
{
	const xmlNode *all = cibxml_child(configuration, "crm_config");
	struct cibproperty preferred = { .name = cibproperty_preferred_name(configuration, name) };
	struct cibproperty old = { .name = name };

	preferred.value = cibxml_setting(ids, all, SET, preferred.name, &preferred.xml_id);
	if (preferred.value != nullptr)
		return preferred;
	old.value = cibxml_setting(ids, all, SET, old.name, &old.xml_id);
	if (old.value != nullptr || cibxml_property(all, SET, old.name) != nullptr)
		return old;
	return preferred;
}
