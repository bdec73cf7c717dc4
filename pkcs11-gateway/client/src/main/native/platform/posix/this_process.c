#include "this_process.h"

#include <errno.h>
#include <pthread.h>
#include <sched.h>
#include <stdatomic.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/mman.h>
#include <unistd.h>

/* Counts the process numbers assigned to this process and its ancestors. */
static atomic_uint numbers;
/* Holds this process's number, which is 0 until one is assigned. */
static atomic_uint unwatched;
static atomic_uint *number = &unwatched;

static void in_child(void) {
    atomic_store(number, 0);
}

/*
 * Detects forks with a page that the kernel zeroes in the child. A fork handler would run after those that the
 * application registered before it loaded the library, so it is only the fallback for kernels before 4.14. This is a
 * constructor so that no thread is in a call yet. The library is linked with -z nodelete and is never unloaded.
 */
__attribute__((constructor)) static void watch_forks(void) {
    size_t size = (size_t)sysconf(_SC_PAGESIZE);
    void *page = mmap(NULL, size, PROT_READ | PROT_WRITE, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0);
    /* QEMU's user mode reports success for all advice, even invalid advice, and ignores it. */
    if (page != MAP_FAILED && madvise(page, size, -1) != 0 && madvise(page, size, MADV_WIPEONFORK) == 0) {
        number = page;
    } else {
        (void)pthread_atfork(NULL, NULL, in_child);
    }
}

unsigned ch_process_number(void) {
    unsigned known = atomic_load_explicit(number, memory_order_relaxed);
    if (known != 0) {
        return known;
    }
    unsigned next = atomic_fetch_add(&numbers, 1) + 1;
    return atomic_compare_exchange_strong(number, &known, next) ? next : known;
}

void ch_platform_start(void) {
}

uint32_t ch_process_id(void) {
    return (uint32_t)getpid();
}

void ch_program_name(char *name, size_t size) {
    (void)snprintf(name, size, "%s", program_invocation_short_name);
}

void ch_user_name(char *name, size_t size) {
    (void)snprintf(name, size, "%u", (unsigned)geteuid());
}

bool ch_environment(const char *variable, char *value, size_t size) {
    const char *found = secure_getenv(variable);
    return found != NULL && snprintf(value, size, "%s", found) > 0;
}

uint64_t ch_thread_id(void) {
    return (uint64_t)(uintptr_t)pthread_self();
}

void ch_yield(void) {
    (void)sched_yield();
}
