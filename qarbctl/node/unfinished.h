/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The saved files of a change that was begun on this node, and has not ended. */
#ifndef QARBCTL_NODE_UNFINISHED_H
#define QARBCTL_NODE_UNFINISHED_H

/* The files of an unfinished change, for the caller to free. Both are nullptr if there is none. */
struct unfinished {
	char *old, *new;
};

struct unfinished unfinished_find(void);

/* Whether this node has a change that can be finished or undone. It prints nothing, and is false
 * if the files cannot be read. */
bool unfinished_exists(void);
/* End the program if a saved file exists but cannot be read. The other functions would find no
 * change, and a new one would replace the files. */
void unfinished_require_readable(void);
/* Whether there is such a change, and qarbd has the same arbiters before and after it. */
bool unfinished_keeps_the_arbiters(void);

/* returns: the new file of that change, or nullptr if there is none. */
const char *unfinished_goal(void);
/* As taken_over of struct conf, for that file. */
bool unfinished_goal_is_taken_over(void);

#endif
