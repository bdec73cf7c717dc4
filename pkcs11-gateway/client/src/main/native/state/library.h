/* The state of the library between C_Initialize and C_Finalize. It is one heap object for each process. */
#ifndef CRATON_LIBRARY_H
#define CRATON_LIBRARY_H

#include "aliases.h"
#include "call.h"
#include "facts.h"
#include "login.h"
#include "parking.h"
#include "session.h"
#include "slot.h"

struct ch_process;

struct ch_library {
    struct ch_transport transport;
    struct ch_process *process;
    /* Pending functions of asynchronous sessions: each holds a connection. */
    atomic_uint pending;
    /* The last number assigned to a multi-part operation. */
    atomic_ullong operations;
    struct ch_slots slots;
    struct ch_sessions sessions;
    struct ch_aliases aliases;
    struct ch_parking parking;
    struct ch_facts_cache facts;
    struct ch_logins logins;
};

/* parent is NULL unless the process was forked. Returns CKR_GENERAL_ERROR if the integrity check fails. */
CK_RV ch_library_new(struct ch_library *parent, struct ch_library **library);
void ch_library_free(struct ch_library *library);

/* The cluster's handle of an object. For a handle that this process never got, one that no object has. */
static inline uint64_t ch_object_of(const struct ch_session *session, CK_OBJECT_HANDLE handle) {
    return ch_alias_resolve(&session->library->aliases, handle);
}

/* The application's handle of an object that the session has found. Fails only with CKR_HOST_MEMORY. */
static inline CK_RV ch_found_object(struct ch_session *session, uint64_t object, CK_OBJECT_HANDLE *handle) {
    return ch_alias_of(&session->library->aliases, session->slot, object, NULL, handle);
}

/* The same for an object that it has created. */
static inline CK_RV ch_created_object(struct ch_session *session, uint64_t object, CK_OBJECT_HANDLE *handle) {
    return ch_alias_of(&session->library->aliases, session->slot, object, ch_is_session_object(object) ? &session->aliases : NULL, handle);
}

#endif
