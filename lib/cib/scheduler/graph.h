/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Reads the transition graph that the scheduler has planned, and notes its outcome in a copy of the
 * CIB. crm_simulate can play a transition itself, but it copies the whole CIB for each action. That
 * takes a hundred times as long for ten times as many resources.
 */
#ifndef QARB_CIB_SCHEDULER_GRAPH_H
#define QARB_CIB_SCHEDULER_GRAPH_H

#include "cib/xml.h"

/* returns: the actions of resources and the fencings that can be run, in a valid order, and then
 * nullptr. The caller frees the array. */
const xmlNode **cibgraph_actions(const xmlNode *graph);
/* returns: a word such as "start"; for a fencing, its action. */
const char *cibgraph_task(const xmlNode *action);
/* Does it change where a resource runs, or in which role? A monitor does not, for example. */
bool cibgraph_changes(const xmlNode *action);
/* Record the success of an action for which cibgraph_changes() is true. */
void cibgraph_record(xmlNode *cib, const xmlNode *action);
/* Record all such actions of a graph. returns: whether there were any. */
bool cibgraph_record_all(xmlNode *cib, const xmlNode *graph);

#endif
