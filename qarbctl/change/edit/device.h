/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Edits of the device, its algorithm and its arbiters. The rules of node/conf.h apply. */
#ifndef QARBCTL_CHANGE_EDIT_DEVICE_H
#define QARBCTL_CHANGE_EDIT_DEVICE_H

#include "qarbctl/node/conf.h"

/* Whether qarb is the quorum device. */
bool conf_has_qarb(const struct conf *f);
/* Prepare the device for disks or witnesses, with the times for the token, and remove the options
 * of votequorum that conflict with it. The settings of corosync-qdevice are converted. If the
 * device has such arbiters already, its settings stay.  in: pacemaker, whether it is installed. */
void conf_use_qarb(struct conf *f, bool pacemaker);
/* Say in the plan that the owner's tie_breaker stands. */
void conf_note_tie_breaker(struct conf *f);
/* Give the device the votes that an algorithm needs with this node list. */
void conf_fit_votes(struct conf *f, enum algorithm algorithm);
/* Read a value of the key `algorithm`.  out: algorithm, only if the result is true. */
bool conf_read_algorithm(const char *word, enum algorithm *algorithm);
/* Set the algorithm and its votes. */
void conf_set_algorithm(struct conf *f, enum algorithm algorithm);
/* The number of nodes if there are as many votes as nodes, else 0. */
uint32_t conf_count_single_votes(const struct conf *f);
/* Choose ffsplit if a majority of the nodes then needs no arbiter, but would with lms. */
void conf_choose_algorithm(struct conf *f);

/* Set the arbiters. Those that the file already has keep their names and settings.
 * in: arbiters, each a label, a path, witness:HOST, the address of a bucket, or the name of an
 * arbiter in the file. */
void conf_set_arbiters(struct conf *f, char *const *arbiters, uint32_t count);
/* in: word, as for conf_set_arbiters().  returns: its index, or the number of arbiters. */
uint32_t conf_find_arbiter(const struct config *c, const char *word);
/* Evictions need the names by which Pacemaker knows the nodes, and crm does not write them. */
void conf_name_nodes(struct conf *f);

#endif
