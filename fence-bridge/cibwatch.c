/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "fence-bridge/cibwatch.h"

#include <stdlib.h>

#include <crm/cib.h>
#include <crm/common/results.h>
#include <crm_config.h>

#include "fence-bridge/cibxml.h"

enum { CIBWATCH_ANSWER_S = 10 };

static cib_t *cibwatch_api;
static struct cibwatch_handlers cibwatch_handlers;

static void cibwatch_on_lost(gpointer user)
{
	(void)user;
	/* The library may still use cibwatch_api, so it is freed before the next connection. */
	cibwatch_handlers.lost();
}

static void cibwatch_on_diff(const char *event, xmlNode *msg)
{
	(void)event;
	(void)msg;
	cibwatch_handlers.changed();
}

static void cibwatch_on_answer(xmlNode *msg, int call_id, int rc, xmlNode *output, void *user)
{
	static struct cluster_state f; /* too large for the stack */

	(void)msg;
	(void)call_id;
	(void)user;
	cluster_state_read(rc == pcmk_ok ? output : NULL, &f);
	cibwatch_handlers.state(&f);
}

void cibwatch_disconnect(void)
{
	if (cibwatch_api == NULL)
		return;
	(void)cibwatch_api->cmds->signoff(cibwatch_api);
	cib_delete(cibwatch_api);
	cibwatch_api = NULL;
}

enum rc cibwatch_connect(const struct cibwatch_handlers *h)
{
	cibwatch_disconnect();
	cibwatch_handlers = *h;
	/* A shadow copy would hide the real CIB of the cluster. */
	(void)unsetenv("CIB_shadow");
	cibwatch_api = cib_new();
	if (cibwatch_api == NULL ||
	    cibwatch_api->cmds->signon(cibwatch_api, "qarb-fence-bridge", cib_query) != pcmk_ok ||
	    cibwatch_api->cmds->set_connection_dnotify(cibwatch_api, cibwatch_on_lost) != pcmk_ok ||
	    cibwatch_api->cmds->add_notify_callback(cibwatch_api, "cib_diff_notify",
						    cibwatch_on_diff) != pcmk_ok) {
		cibwatch_disconnect();
		return RC_AGAIN;
	}
	return RC_OK;
}

enum rc cibwatch_query(void)
{
	int call;

	if (cibwatch_api == NULL)
		return RC_AGAIN;
	call = cibwatch_api->cmds->query(cibwatch_api, NULL, NULL, cib_none);
	if (call <= 0)
		return RC_AGAIN;
	(void)cibwatch_api->cmds->register_callback(cibwatch_api, call, CIBWATCH_ANSWER_S, FALSE,
						    NULL, "qarb_facts", cibwatch_on_answer);
	return RC_OK;
}

void cibwatch_read_saved(struct cluster_state *f)
{
	xmlNode *cib = cibxml_read(CRM_CONFIG_DIR "/cib.xml");

	cluster_state_read(cib, f);
	cibxml_free(cib);
}
