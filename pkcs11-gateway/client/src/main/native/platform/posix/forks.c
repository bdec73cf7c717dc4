/* Keeps forks and OpenSSL calls apart; see this_process.h. */
#include <pthread.h>
#include <stdatomic.h>

#include "clock.h"
#include "this_process.h"
#include "thread_local.h"

/* The longest that a fork waits for OpenSSL calls, and the reverse. A handshake step takes a few milliseconds. */
#define FORK_WAIT_MS 500

static pthread_rwlock_t inside = PTHREAD_RWLOCK_INITIALIZER;
/* The number of forks that wait for the write lock. The lock itself prefers readers, which could starve them. */
static atomic_uint waiting_forks;
/* The thread that holds the write lock during a fork. */
static _Atomic pthread_t forking;
/* Whether this thread holds the read lock. */
static CH_THREAD_LOCAL bool shares;

/* On the wall clock, because the locks of musl and of glibc before 2.30 know no other. */
static struct timespec end_of_wait(void) {
    struct timespec until;
    clock_gettime(CLOCK_REALTIME, &until);
    until.tv_nsec += FORK_WAIT_MS * 1000000L;
    until.tv_sec += until.tv_nsec / 1000000000L;
    until.tv_nsec %= 1000000000L;
    return until;
}

static bool is_forking(void) {
    return pthread_equal(atomic_load(&forking), pthread_self());
}

static void before_fork(void) {
    struct timespec until = end_of_wait();
    (void)atomic_fetch_add(&waiting_forks, 1);
    if (pthread_rwlock_timedwrlock(&inside, &until) == 0) {
        atomic_store(&forking, pthread_self());
    }
    (void)atomic_fetch_sub(&waiting_forks, 1);
}

static void in_parent(void) {
    if (is_forking()) {
        atomic_store(&forking, 0);
        (void)pthread_rwlock_unlock(&inside);
    }
}

static void in_child(void) {
    static const pthread_rwlock_t unlocked = PTHREAD_RWLOCK_INITIALIZER;
    inside = unlocked;
    atomic_store(&waiting_forks, 0);
    atomic_store(&forking, 0);
}

void ch_forks_watch(void) {
    (void)pthread_atfork(before_fork, in_parent, in_child);
}

static bool share(void) {
    if (atomic_load(&waiting_forks) == 0 && pthread_rwlock_tryrdlock(&inside) == 0) {
        return true;
    }
    struct timespec until = end_of_wait();
    for (uint64_t end = ch_now() + FORK_WAIT_MS; atomic_load(&waiting_forks) != 0 && ch_now() < end;) {
        (void)nanosleep(&(struct timespec){.tv_nsec = 1000000}, NULL);
    }
    return pthread_rwlock_timedrdlock(&inside, &until) == 0;
}

/* The wait is bounded, because the application's fork handlers may call the library or wait for a thread that does. */
void ch_forks_hold(void) {
    shares = !is_forking() && share();
}

void ch_forks_release(void) {
    if (shares) {
        shares = false;
        (void)pthread_rwlock_unlock(&inside);
    }
}
