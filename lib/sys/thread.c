/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "sys/thread.h"

#include <pthread.h>

bool thread_start(void *(*run)(void *user), void *user, size_t stack_size)
{
	pthread_attr_t attributes;
	pthread_t thread;
	bool started;

	if (pthread_attr_init(&attributes) != 0)
		return false;
	(void)pthread_attr_setstacksize(&attributes, stack_size);
	(void)pthread_attr_setdetachstate(&attributes, PTHREAD_CREATE_DETACHED);
	started = pthread_create(&thread, &attributes, run, user) == 0;
	(void)pthread_attr_destroy(&attributes);
	return started;
}
