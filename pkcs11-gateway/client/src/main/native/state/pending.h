/* The function of an asynchronous session whose result the application has not fetched yet. */
#ifndef CRATON_PENDING_H
#define CRATON_PENDING_H

#include "call.h"
#include "session.h"

struct ch_async_function {
    const char *name;
    uint16_t type;
};

struct ch_pending {
    const struct ch_async_function *function;
    struct ch_call call;
    struct ch_attempt attempt;
    bool counted; /* counted in library->pending */
    bool persistent;   /* its result outlives the session */
    bool done;
    /* The application's output buffer and, after C_AsyncJoin, the object that stores the result. */
    CK_BYTE *out;
    uint64_t record;
    /* The result, once it is done. */
    CK_RV rv;
    uint64_t object;
    uint64_t additional;
    struct ch_buffer value;
};

/* Call when the function no longer holds a connection. */
void ch_async_uncount(struct ch_session *session, struct ch_pending *pending);
/* Discards a pending signature. */
void ch_async_cancel_sign(struct ch_session *session);
/* Discards any pending function. */
void ch_async_end(struct ch_session *session);

#endif
