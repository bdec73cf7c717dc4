/* Locks and condition variables. None is recursive. */
#ifndef CRATON_LOCK_H
#define CRATON_LOCK_H

#include <stdbool.h>
#include <stdint.h>

#include "platform_types.h"

void ch_mutex_init(ch_mutex *mutex);
void ch_mutex_destroy(ch_mutex *mutex);
void ch_lock(ch_mutex *mutex);
bool ch_try_lock(ch_mutex *mutex);
void ch_unlock(ch_mutex *mutex);

void ch_condition_init(ch_condition *condition);
void ch_condition_destroy(ch_condition *condition);
/* Both waits may return early. The deadline is a value of ch_now. */
void ch_wait(ch_condition *condition, ch_mutex *mutex);
void ch_wait_until(ch_condition *condition, ch_mutex *mutex, uint64_t deadline);
void ch_broadcast(ch_condition *condition);

/* Runs the function once per process. Other callers wait until it has returned. Initialise with CH_ONCE_INIT. */
void ch_run_once(ch_once *once, void (*function)(void));

#endif
