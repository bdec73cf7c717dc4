#include "gate.h"

#include <stdlib.h>

#include "library.h"
#include "pool.h"
#include "this_process.h"

/* How long C_Finalize lets running calls finish before it shuts down their connections. */
#define GRACE_MS 500
/* After this time C_Finalize returns without freeing the memory that unfinished calls still use. */
#define GIVE_UP_MS 5000

/* The gate counts running calls. This bit is set while new calls may enter. */
#define OPEN (1ULL << 63)

struct ch_process {
    unsigned number;
    atomic_ullong gate;
    ch_mutex lock;
    ch_condition changed;
    bool closing; /* guarded by the lock */
    struct ch_library *_Atomic library;
    struct ch_process *parent; /* the parent's state as inherited at the fork; never freed */
};

static struct ch_process *_Atomic current;

static struct ch_process *process_new(struct ch_process *parent) {
    struct ch_process *process = calloc(1, sizeof *process);
    if (process == NULL) {
        return NULL;
    }
    process->number = ch_process_number();
    process->parent = parent;
    ch_mutex_init(&process->lock);
    ch_condition_init(&process->changed);
    return process;
}

/* Returns this process's state, creating it if necessary. NULL if out of memory. */
static struct ch_process *process_of_this_fork(void) {
    struct ch_process *found = atomic_load(&current);
    if (found != NULL && found->number == ch_process_number()) {
        return found;
    }
    struct ch_process *created = process_new(found);
    if (created != NULL && !atomic_compare_exchange_strong(&current, &found, created)) {
        ch_mutex_destroy(&created->lock);
        ch_condition_destroy(&created->changed);
        free(created);
        return found;
    }
    return created;
}

struct ch_library *ch_enter(void) {
    struct ch_process *process = atomic_load(&current);
    if (process == NULL || process->number != ch_process_number()) {
        return NULL;
    }
    if ((atomic_fetch_add(&process->gate, 1) & OPEN) != 0) {
        return atomic_load_explicit(&process->library, memory_order_relaxed);
    }
    if (atomic_fetch_sub(&process->gate, 1) == 1) {
        ch_lock(&process->lock);
        ch_broadcast(&process->changed);
        ch_unlock(&process->lock);
    }
    return NULL;
}

void ch_leave(struct ch_library *library) {
    struct ch_process *process = library->process;
    if (atomic_fetch_sub(&process->gate, 1) == 1) {
        ch_lock(&process->lock);
        ch_broadcast(&process->changed);
        ch_unlock(&process->lock);
    }
}

CK_RV ch_gate_open(void) {
    struct ch_process *process = process_of_this_fork();
    if (process == NULL) {
        return CKR_HOST_MEMORY;
    }
    CK_RV rv = CKR_CRYPTOKI_ALREADY_INITIALIZED;
    struct ch_library *library = NULL;
    ch_platform_start();
    ch_lock(&process->lock);
    while (process->closing) {
        ch_wait(&process->changed, &process->lock);
    }
    if ((atomic_load(&process->gate) & OPEN) == 0) {
        rv = ch_library_new(process->parent == NULL ? NULL : atomic_load(&process->parent->library), &library);
    }
    if (rv == CKR_OK) {
        library->process = process;
        atomic_store(&process->library, library);
        (void)atomic_fetch_or(&process->gate, OPEN);
    }
    ch_unlock(&process->lock);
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
            ch_connections_cut(library->transport.connections);
        }
        ch_wait_until(&process->changed, &process->lock, ch_now() + 50);
    }
}

CK_RV ch_gate_close(void) {
    struct ch_process *process = atomic_load(&current);
    if (process == NULL || process->number != ch_process_number()) {
        return CKR_CRYPTOKI_NOT_INITIALIZED;
    }
    ch_lock(&process->lock);
    CK_RV rv = (atomic_load(&process->gate) & OPEN) != 0 ? CKR_OK : CKR_CRYPTOKI_NOT_INITIALIZED;
    if (rv == CKR_OK) {
        struct ch_library *library = atomic_load(&process->library);
        process->closing = true;
        (void)atomic_fetch_and(&process->gate, ~OPEN);
        ch_begin_closing(&library->transport);
        bool empty = drain(process, library);
        atomic_store(&process->library, NULL);
        if (empty) {
            ch_say_goodbye(&library->transport);
            ch_library_free(library);
        }
        process->closing = false;
        ch_broadcast(&process->changed);
    }
    ch_unlock(&process->lock);
    return rv;
}
