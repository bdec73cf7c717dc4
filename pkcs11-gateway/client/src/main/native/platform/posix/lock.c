#include "lock.h"

#include <time.h>

void ch_mutex_init(ch_mutex *mutex) {
    (void)pthread_mutex_init(mutex, NULL);
}

void ch_mutex_destroy(ch_mutex *mutex) {
    (void)pthread_mutex_destroy(mutex);
}

void ch_lock(ch_mutex *mutex) {
    (void)pthread_mutex_lock(mutex);
}

bool ch_try_lock(ch_mutex *mutex) {
    return pthread_mutex_trylock(mutex) == 0;
}

void ch_unlock(ch_mutex *mutex) {
    (void)pthread_mutex_unlock(mutex);
}

void ch_condition_init(ch_condition *condition) {
    pthread_condattr_t clock;
    (void)pthread_condattr_init(&clock);
    (void)pthread_condattr_setclock(&clock, CLOCK_MONOTONIC);
    (void)pthread_cond_init(condition, &clock);
    (void)pthread_condattr_destroy(&clock);
}

void ch_condition_destroy(ch_condition *condition) {
    (void)pthread_cond_destroy(condition);
}

void ch_wait(ch_condition *condition, ch_mutex *mutex) {
    (void)pthread_cond_wait(condition, mutex);
}

void ch_wait_until(ch_condition *condition, ch_mutex *mutex, uint64_t deadline) {
    struct timespec at = {.tv_sec = (time_t)(deadline / 1000), .tv_nsec = (long)(deadline % 1000) * 1000000};
    (void)pthread_cond_timedwait(condition, mutex, &at);
}

void ch_broadcast(ch_condition *condition) {
    (void)pthread_cond_broadcast(condition);
}

void ch_run_once(ch_once *once, void (*function)(void)) {
    (void)pthread_once(once, function);
}
