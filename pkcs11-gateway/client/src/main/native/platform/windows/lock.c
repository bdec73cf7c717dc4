#include "lock.h"

#include <windows.h>

#include "clock.h"

_Static_assert(sizeof(ch_mutex) == sizeof(SRWLOCK) && sizeof(ch_condition) == sizeof(CONDITION_VARIABLE) && sizeof(ch_once) == sizeof(INIT_ONCE),
    "platform_types.h must match windows.h");

void ch_mutex_init(ch_mutex *mutex) {
    InitializeSRWLock((SRWLOCK *)mutex);
}

void ch_mutex_destroy(ch_mutex *mutex) {
    (void)mutex;
}

void ch_lock(ch_mutex *mutex) {
    AcquireSRWLockExclusive((SRWLOCK *)mutex);
}

bool ch_try_lock(ch_mutex *mutex) {
    return TryAcquireSRWLockExclusive((SRWLOCK *)mutex);
}

void ch_unlock(ch_mutex *mutex) {
    ReleaseSRWLockExclusive((SRWLOCK *)mutex);
}

void ch_condition_init(ch_condition *condition) {
    InitializeConditionVariable((CONDITION_VARIABLE *)condition);
}

void ch_condition_destroy(ch_condition *condition) {
    (void)condition;
}

void ch_wait(ch_condition *condition, ch_mutex *mutex) {
    (void)SleepConditionVariableSRW((CONDITION_VARIABLE *)condition, (SRWLOCK *)mutex, INFINITE, 0);
}

void ch_wait_until(ch_condition *condition, ch_mutex *mutex, uint64_t deadline) {
    uint64_t now = ch_now();
    (void)SleepConditionVariableSRW((CONDITION_VARIABLE *)condition, (SRWLOCK *)mutex, deadline > now ? (DWORD)(deadline - now) : 0, 0);
}

void ch_broadcast(ch_condition *condition) {
    WakeAllConditionVariable((CONDITION_VARIABLE *)condition);
}

void ch_run_once(ch_once *once, void (*function)(void)) {
    BOOL is_first = FALSE;
    if (InitOnceBeginInitialize((INIT_ONCE *)once, 0, &is_first, NULL) && is_first) {
        function();
        (void)InitOnceComplete((INIT_ONCE *)once, 0, NULL);
    }
}
