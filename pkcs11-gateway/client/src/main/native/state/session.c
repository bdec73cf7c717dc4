#include "session.h"

#include <stdlib.h>

#include "bytes.h"
#include "library.h"
#include "pending.h"

/*
 * Marks handles that the library assigned: to a resumed session, while no gateway was reachable, or because the cluster's
 * handle is this high, which happens only with 32 bits.
 */
#define LOCAL_HANDLE ((CK_ULONG)1 << (8 * sizeof(CK_ULONG) - 2))

void ch_sessions_init(struct ch_sessions *sessions) {
    for (unsigned i = 0; i < CH_SESSION_LOCKS; i++) {
        ch_mutex_init(&sessions->locks[i]);
    }
}

static unsigned bucket_of(uint64_t handle) {
    return (unsigned)((handle * 0x9E3779B97F4A7C15ULL) >> 32) % CH_SESSION_BUCKETS;
}

static ch_mutex *lock_of(struct ch_sessions *sessions, uint64_t handle) {
    return &sessions->locks[bucket_of(handle) % CH_SESSION_LOCKS];
}

void ch_search_end(struct ch_search *search) {
    free(search->handles);
    if (search->template != NULL) {
        ch_wipe(search->template, search->template_size);
        free(search->template);
    }
    *search = (struct ch_search){0};
}

void ch_session_free(struct ch_session *session) {
    for (unsigned i = 0; i < CH_OPERATION_KINDS; i++) {
        ch_operation_end(&session->operations[i]);
        ch_messages_end(&session->messages[i]);
    }
    ch_search_end(&session->search);
    ch_async_end(session);
    ch_aliases_drop_owned(&session->library->aliases, &session->aliases);
    ch_mutex_destroy(&session->lock);
    free(session);
}

void ch_sessions_free(struct ch_sessions *sessions) {
    for (unsigned i = 0; i < CH_SESSION_BUCKETS; i++) {
        while (sessions->buckets[i] != NULL) {
            struct ch_session *session = sessions->buckets[i];
            sessions->buckets[i] = session->next;
            ch_session_free(session);
        }
    }
    for (unsigned i = 0; i < CH_SESSION_LOCKS; i++) {
        ch_mutex_destroy(&sessions->locks[i]);
    }
}

struct ch_session *ch_session_new(struct ch_library *library, uint32_t slot, CK_FLAGS flags) {
    struct ch_session *session = calloc(1, sizeof *session);
    if (session != NULL) {
        session->library = library;
        session->transport = &library->transport;
        session->slot = slot;
        session->read_write = (flags & CKF_RW_SESSION) != 0;
        session->asynchronous = (flags & CKF_ASYNC_SESSION) != 0;
        ch_mutex_init(&session->lock);
    }
    return session;
}

/* The caller holds the lock of the name. */
static struct ch_session *named(struct ch_sessions *sessions, CK_SESSION_HANDLE name) {
    struct ch_session *session = sessions->buckets[bucket_of(name)];
    while (session != NULL && session->name != name) {
        session = session->next;
    }
    return session;
}

static bool add_as(struct ch_session *session, CK_SESSION_HANDLE name) {
    struct ch_sessions *sessions = &session->library->sessions;
    ch_lock(lock_of(sessions, name));
    bool is_free = name < LOCAL_HANDLE || named(sessions, name) == NULL;
    if (is_free) {
        session->name = name;
        session->next = sessions->buckets[bucket_of(name)];
        sessions->buckets[bucket_of(name)] = session;
    }
    ch_unlock(lock_of(sessions, name));
    return is_free;
}

CK_SESSION_HANDLE ch_session_add(struct ch_session *session) {
    bool keeps_handle = ch_session_is_open(session) && !session->resumed && session->handle < LOCAL_HANDLE;
    CK_SESSION_HANDLE name;
    do { /* with 32 bits, the counter can wrap around to a session that is still open */
        name = keeps_handle ? session->handle : LOCAL_HANDLE | atomic_fetch_add(&session->library->sessions.local_handles, 1) % LOCAL_HANDLE;
    } while (!add_as(session, name));
    return name;
}

struct ch_session *ch_session_retain(struct ch_sessions *sessions, CK_SESSION_HANDLE name) {
    ch_lock(lock_of(sessions, name));
    struct ch_session *session = named(sessions, name);
    if (session != NULL) {
        session->references++;
    }
    ch_unlock(lock_of(sessions, name));
    return session;
}

void ch_session_forget(struct ch_session *session) {
    struct ch_sessions *sessions = &session->library->sessions;
    ch_lock(lock_of(sessions, session->name));
    struct ch_session **at = &sessions->buckets[bucket_of(session->name)];
    while (*at != NULL && *at != session) {
        at = &(*at)->next;
    }
    if (*at == session) {
        *at = session->next;
    }
    session->closed = true;
    ch_unlock(lock_of(sessions, session->name));
    (void)atomic_fetch_add(&session->library->slots.closed_sessions[session->slot], 1);
    ch_parking_lost(session);
}

void ch_session_release(struct ch_session *session) {
    ch_mutex *lock = lock_of(&session->library->sessions, session->name);
    ch_lock(lock);
    bool last = --session->references == 0 && session->closed;
    ch_unlock(lock);
    if (last) {
        ch_parking_lost(session); /* it may have been opened in the cluster during C_CloseAllSessions */
        ch_session_free(session);
    }
}

void ch_sessions_forget(struct ch_sessions *sessions, uint32_t slot) {
    for (unsigned i = 0; i < CH_SESSION_BUCKETS; i++) {
        struct ch_session *unused = NULL;
        ch_lock(&sessions->locks[i % CH_SESSION_LOCKS]);
        struct ch_session **at = &sessions->buckets[i];
        while (*at != NULL) {
            struct ch_session *session = *at;
            if (session->slot != slot) {
                at = &session->next;
                continue;
            }
            *at = session->next;
            session->closed = true;
            ch_parking_lost(session);
            if (session->references == 0) {
                session->next = unused;
                unused = session;
            }
        }
        ch_unlock(&sessions->locks[i % CH_SESSION_LOCKS]);
        while (unused != NULL) {
            struct ch_session *session = unused;
            unused = session->next;
            ch_session_free(session);
        }
    }
}
