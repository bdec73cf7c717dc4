#include "pending.h"

#include <stdlib.h>

#include "library.h"

void ch_async_uncount(struct ch_session *session, struct ch_pending *pending) {
    if (pending->counted) {
        pending->counted = false;
        (void)atomic_fetch_sub(&session->library->pending, 1);
    }
}

void ch_async_end(struct ch_session *session) {
    struct ch_pending *pending = session->pending;
    if (pending == NULL) {
        return;
    }
    if (!pending->done) {
        ch_call_drop(&pending->attempt);
        ch_call_end(&pending->call);
    }
    ch_async_uncount(session, pending);
    ch_buffer_free(&pending->value);
    free(pending);
    session->pending = NULL;
}

void ch_async_cancel_sign(struct ch_session *session) {
    struct ch_pending *pending = session->pending;
    if (pending != NULL && pending->function->type == CH_TYPE_SIGN && pending->record == 0) {
        ch_async_end(session);
    }
}
