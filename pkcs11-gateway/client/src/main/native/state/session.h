/* Client-side session state: active operations and the search. The cluster holds everything else. */
#ifndef CRATON_SESSION_H
#define CRATON_SESSION_H

#include <stdatomic.h>
#include <stdbool.h>
#include <stdint.h>

#include "lock.h"
#include "operation.h"
#include "pkcs11.h"

struct ch_library;
struct ch_pending;

/* A search: the handles of the current page, and what is needed to request the next page. */
struct ch_search {
    bool active;
    uint64_t *handles;
    uint32_t capacity;
    uint32_t count;
    uint32_t given;
    uint64_t cursor;   /* of the next page, 0 after the last */
    uint8_t *template; /* encoded list of attributes */
    uint32_t template_size;
    uint32_t template_count;
};

struct ch_session {
    struct ch_library *library;
    struct ch_transport *transport; /* of the library */
    CK_SESSION_HANDLE name; /* the application's handle */
    uint64_t handle;        /* the cluster's handle, 0 until opened there; differs from name if it was resumed or opened late */
    uint32_t slot;
    bool read_write;
    bool asynchronous;
    bool resumed;   /* it was parked before */
    bool counted;   /* as open by the parking list, and guarded by its lock */
    uint64_t epoch; /* when it was opened in the cluster; see parking.c */
    atomic_bool closed;    /* removed from the table */
    unsigned references;   /* guarded by the table's lock */
    struct ch_session *next;
    ch_mutex lock;  /* one call at a time */
    bool approved;         /* the last service was approved, and no function has failed since */
    uint64_t ivs; /* number of IVs that the library has generated */
    struct ch_first_iv first_iv;
    uint64_t auth_order; /* number of operations begun with a CKA_ALWAYS_AUTHENTICATE key */
    struct ch_operation operations[CH_OPERATION_KINDS];
    struct ch_messages *messages[CH_OPERATION_KINDS]; /* NULL if no message-based process is active */
    struct ch_search search;
    struct ch_alias *aliases; /* of the session's objects; guarded by the lock of the aliases */
    struct ch_pending *pending; /* the function whose result has not been fetched yet, or NULL */
};

#define CH_SESSION_BUCKETS 1024
#define CH_SESSION_LOCKS 16

struct ch_sessions {
    ch_mutex locks[CH_SESSION_LOCKS];
    struct ch_session *buckets[CH_SESSION_BUCKETS];
    atomic_ullong local_handles; /* number of handles assigned by the library */
};

void ch_sessions_init(struct ch_sessions *sessions);
void ch_sessions_free(struct ch_sessions *sessions);

/* NULL if out of memory. */
struct ch_session *ch_session_new(struct ch_library *library, uint32_t slot, CK_FLAGS flags);
/* Only for a session that was never added. */
void ch_session_free(struct ch_session *session);
/* Adds the session to the table, under a handle that no other session has. */
CK_SESSION_HANDLE ch_session_add(struct ch_session *session);
/* The session with this handle, or NULL. It is not freed before ch_session_release. */
struct ch_session *ch_session_retain(struct ch_sessions *sessions, CK_SESSION_HANDLE name);
void ch_session_release(struct ch_session *session);
/* Remove a session, or all of a slot, from the table. Each is freed when the last call leaves it. */
void ch_session_forget(struct ch_session *session);
void ch_sessions_forget(struct ch_sessions *sessions, uint32_t slot);

/* Whether it is open in the cluster. */
static inline bool ch_session_is_open(const struct ch_session *session) {
    return session->handle != 0;
}

void ch_search_end(struct ch_search *search);

#endif
