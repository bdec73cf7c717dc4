#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <time.h>
#include <unistd.h>

#include "call.h"
#include "integrity.h"
#include "library.h"
#include "remote.h"
#include "secure_context.h"

/* How long C_Finalize lets running calls finish before it shuts down their connections. */
#define GRACE_MS 500
/* After this time C_Finalize returns without freeing the memory that unfinished calls still use. */
#define GIVE_UP_MS 5000

/* The gate counts running calls. This bit is set while new calls may enter. */
#define OPEN (1ULL << 63)

struct ch_process {
    unsigned number;
    atomic_ullong gate;
    pthread_mutex_t lock;
    pthread_cond_t changed;
    atomic_bool closing;
    struct ch_library *_Atomic library;
    struct ch_process *parent; /* the parent's state as inherited at the fork; never freed */
};

static struct ch_process *_Atomic current;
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

static unsigned number_of_this_process(void) {
    unsigned known = atomic_load_explicit(number, memory_order_relaxed);
    if (known != 0) {
        return known;
    }
    unsigned next = atomic_fetch_add(&numbers, 1) + 1;
    return atomic_compare_exchange_strong(number, &known, next) ? next : known;
}

uint64_t ch_now(void) {
    struct timespec now;
    clock_gettime(CLOCK_MONOTONIC, &now);
    return (uint64_t)now.tv_sec * 1000 + (uint64_t)now.tv_nsec / 1000000;
}

static struct ch_process *process_new(struct ch_process *parent) {
    struct ch_process *process = calloc(1, sizeof *process);
    pthread_condattr_t clock;
    if (process == NULL) {
        return NULL;
    }
    process->number = number_of_this_process();
    process->parent = parent;
    (void)pthread_mutex_init(&process->lock, NULL);
    (void)pthread_condattr_init(&clock);
    (void)pthread_condattr_setclock(&clock, CLOCK_MONOTONIC);
    (void)pthread_cond_init(&process->changed, &clock);
    (void)pthread_condattr_destroy(&clock);
    return process;
}

/* Returns this process's state, creating it if necessary. NULL if out of memory. */
static struct ch_process *process_of_this_fork(void) {
    struct ch_process *found = atomic_load(&current);
    if (found != NULL && found->number == number_of_this_process()) {
        return found;
    }
    struct ch_process *created = process_new(found);
    if (created != NULL && !atomic_compare_exchange_strong(&current, &found, created)) {
        (void)pthread_mutex_destroy(&created->lock);
        (void)pthread_cond_destroy(&created->changed);
        free(created);
        return found;
    }
    return created;
}

/* Waits on process->changed with the lock held. Returns false on timeout. */
static bool wait_until(struct ch_process *process, uint64_t deadline) {
    struct timespec at = {.tv_sec = (time_t)(deadline / 1000), .tv_nsec = (long)(deadline % 1000) * 1000000};
    return pthread_cond_timedwait(&process->changed, &process->lock, &at) != ETIMEDOUT;
}

struct ch_library *ch_enter(void) {
    struct ch_process *process = atomic_load(&current);
    if (process == NULL || process->number != number_of_this_process()) {
        return NULL;
    }
    if ((atomic_fetch_add(&process->gate, 1) & OPEN) != 0) {
        return atomic_load_explicit(&process->library, memory_order_relaxed);
    }
    if (atomic_fetch_sub(&process->gate, 1) == 1) {
        (void)pthread_mutex_lock(&process->lock);
        (void)pthread_cond_broadcast(&process->changed);
        (void)pthread_mutex_unlock(&process->lock);
    }
    return NULL;
}

void ch_leave(struct ch_library *library) {
    struct ch_process *process = library->process;
    if (atomic_fetch_sub(&process->gate, 1) == 1) {
        (void)pthread_mutex_lock(&process->lock);
        (void)pthread_cond_broadcast(&process->changed);
        (void)pthread_mutex_unlock(&process->lock);
    }
}

bool ch_closing(const struct ch_library *library) {
    return atomic_load_explicit(&library->process->closing, memory_order_relaxed);
}

bool ch_pause(struct ch_library *library, uint64_t milliseconds) {
    struct ch_process *process = library->process;
    uint64_t deadline = ch_now() + milliseconds;
    (void)pthread_mutex_lock(&process->lock);
    if (!atomic_load(&process->closing)) {
        (void)wait_until(process, deadline);
    }
    bool goes_on = !atomic_load(&process->closing);
    (void)pthread_mutex_unlock(&process->lock);
    return goes_on;
}

void ch_wait_for_end(struct ch_library *library) {
    struct ch_process *process = library->process;
    (void)pthread_mutex_lock(&process->lock);
    while (!atomic_load(&process->closing)) {
        (void)pthread_cond_wait(&process->changed, &process->lock);
    }
    (void)pthread_mutex_unlock(&process->lock);
}

static void library_free(struct ch_library *library) {
    ch_connections_free(library->connections);
    ch_secure_context_free(library->secure);
    ch_remotes_free(library->remotes);
    ch_gateways_free(&library->gateways);
    ch_receipts_free(&library->receipts);
    ch_sessions_free(&library->sessions);
    ch_parking_free(&library->parking);
    ch_slots_free(&library->slots);
    ch_facts_free(&library->facts);
    ch_identity_free(&library->identity);
    ch_logins_free(&library->logins);
    free(library);
}

/* Needed only for remote gateways. */
static bool prepare_remotes(struct ch_library *library, const struct ch_library *parent) {
    if (!library->config.has_certificates) {
        return true;
    }
    library->remotes = ch_remotes_new(&library->config);
    library->secure = ch_secure_context_new(&library->config, parent == NULL ? NULL : parent->secure);
    return library->remotes != NULL && library->secure != NULL;
}

/* The library state inherited from the parent process, or NULL. */
static struct ch_library *inherited(const struct ch_process *process) {
    return process->parent == NULL ? NULL : atomic_load(&process->parent->library);
}

static struct ch_library *library_new(struct ch_process *process) {
    const struct ch_library *parent = inherited(process);
    struct ch_library *library = aligned_alloc(_Alignof(struct ch_library), sizeof *library);
    if (library == NULL) {
        return NULL;
    }
    memset(library, 0, sizeof *library);
    library->process = process;
    ch_connections_init(library->connections);
    ch_config_load(&library->config, parent == NULL ? NULL : &parent->config);
    ch_gateways_init(&library->gateways, &library->config);
    ch_receipts_init(&library->receipts);
    ch_identity_init(&library->identity);
    ch_sessions_init(&library->sessions);
    ch_parking_init(&library->parking);
    ch_slots_init(&library->slots);
    ch_facts_init(&library->facts);
    ch_logins_init(&library->logins, parent == NULL ? NULL : &parent->logins);
    if (!prepare_remotes(library, parent)) {
        library_free(library);
        return NULL;
    }
    return library;
}

/* Closes the connections inherited from the parent process. Sends nothing and takes no lock. */
static void close_inherited(const struct ch_process *process) {
    struct ch_library *library = inherited(process);
    if (library != NULL) {
        ch_connections_close(library->connections);
    }
}

/*
 * A child that cannot see the files (after a chroot, for example) relies on its parent's check. Without a configuration
 * the library offers no service, and must not delay the programs that p11-kit loads it into.
 */
static bool check_integrity(struct ch_library *library, const struct ch_library *parent) {
    enum ch_integrity integrity = library->config.is_absent ? CH_UNCHECKED : ch_integrity_check();
    library->is_checked = integrity == CH_INTACT || (parent != NULL && parent->is_checked);
    return integrity != CH_CHANGED;
}

static CK_RV check_arguments(const CK_C_INITIALIZE_ARGS *args) {
    if (args == NULL) {
        return CKR_OK;
    }
    int callbacks = (args->CreateMutex != NULL) + (args->DestroyMutex != NULL) + (args->LockMutex != NULL)
        + (args->UnlockMutex != NULL);
    if (args->pReserved != NULL || (callbacks != 0 && callbacks != 4)) {
        return CKR_ARGUMENTS_BAD;
    }
    if (callbacks == 4 && (args->flags & CKF_OS_LOCKING_OK) == 0) {
        return CKR_CANT_LOCK; /* OS locks are forbidden, and there are no callbacks for condition variables */
    }
    return CKR_OK;
}

CK_RV C_Initialize(void *args) {
    CK_RV rv = check_arguments(args);
    struct ch_process *process = rv == CKR_OK ? process_of_this_fork() : NULL;
    if (process == NULL) {
        return rv == CKR_OK ? CKR_HOST_MEMORY : rv;
    }
    (void)pthread_mutex_lock(&process->lock);
    while (atomic_load(&process->closing)) {
        (void)pthread_cond_wait(&process->changed, &process->lock);
    }
    if ((atomic_load(&process->gate) & OPEN) != 0) {
        rv = CKR_CRYPTOKI_ALREADY_INITIALIZED;
    } else {
        struct ch_library *library = library_new(process);
        close_inherited(process);
        if (library == NULL) {
            rv = CKR_HOST_MEMORY;
        } else if (!check_integrity(library, inherited(process))) {
            library_free(library);
            rv = CKR_GENERAL_ERROR;
        } else {
            atomic_store(&process->library, library);
            (void)atomic_fetch_or(&process->gate, OPEN);
        }
    }
    (void)pthread_mutex_unlock(&process->lock);
    return rv;
}

/* Waits for running calls to return. Returns false if some remain. The caller holds the lock. */
static bool drain(struct ch_process *process, struct ch_library *library) {
    uint64_t start = ch_now();
    for (;;) {
        if (atomic_load(&process->gate) == 0) {
            return true;
        }
        uint64_t waited = ch_now() - start;
        if (waited >= GIVE_UP_MS) {
            return false;
        }
        if (waited >= GRACE_MS) {
            ch_connections_cut(library->connections);
        }
        (void)wait_until(process, ch_now() + 50);
    }
}

CK_RV C_Finalize(void *reserved) {
    struct ch_process *process = atomic_load(&current);
    if (process == NULL || process->number != number_of_this_process()) {
        return CKR_CRYPTOKI_NOT_INITIALIZED;
    }
    (void)pthread_mutex_lock(&process->lock);
    CK_RV rv = CKR_OK;
    if ((atomic_load(&process->gate) & OPEN) == 0) {
        rv = CKR_CRYPTOKI_NOT_INITIALIZED;
    } else if (reserved != NULL) {
        rv = CKR_ARGUMENTS_BAD;
    }
    if (rv == CKR_OK) {
        struct ch_library *library = atomic_load(&process->library);
        atomic_store(&process->closing, true);
        (void)atomic_fetch_and(&process->gate, ~OPEN);
        (void)pthread_cond_broadcast(&process->changed);
        bool empty = drain(process, library);
        atomic_store(&process->library, NULL);
        if (empty) {
            ch_say_goodbye(library);
            library_free(library);
        }
        atomic_store(&process->closing, false);
        (void)pthread_cond_broadcast(&process->changed);
    }
    (void)pthread_mutex_unlock(&process->lock);
    return rv;
}
