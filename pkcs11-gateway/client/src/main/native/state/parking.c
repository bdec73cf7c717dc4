#include "parking.h"

#include <string.h>

#include "library.h"

enum answer { PARKED, DECLINED, UNKNOWN };

void ch_parking_init(struct ch_parking *parking) {
    ch_mutex_init(&parking->lock);
}

void ch_parking_free(struct ch_parking *parking) {
    ch_mutex_destroy(&parking->lock);
}

/*
 * Changes with every move and disruption, because both numbers only increase. A session from an earlier epoch is not
 * reused: a request that was sent in it may still take effect.
 */
static uint64_t current_epoch(const struct ch_library *library) {
    return atomic_load(&library->transport.gateways.route) + atomic_load(&library->transport.disruptions);
}

/* ---- requests ---- */

static CK_RV request_open(struct ch_session *session, enum ch_effort effort) {
    struct ch_call call;
    struct ch_open_session_request request = {.slot = session->slot, .read_write = session->read_write};
    ch_call_begin(&call, session->transport, CH_TYPE_OPEN_SESSION);
    ch_put_open_session_request(&call.out, &request);
    return ch_call_number(&call, effort, session->slot, &session->handle);
}

static CK_RV request_close(struct ch_library *library, uint32_t slot, uint64_t handle, enum ch_effort effort) {
    struct ch_call call;
    struct ch_close_session_request request = {.session = handle};
    ch_call_begin(&call, &library->transport, CH_TYPE_CLOSE_SESSION);
    ch_put_close_session_request(&call.out, &request);
    CK_RV rv = ch_call_finish(&call, effort, slot);
    if (rv == CKR_SESSION_HANDLE_INVALID) {
        ch_receipts_drop_session(&library->transport.receipts, handle); /* only a successful reply says so itself */
    }
    return rv;
}

/* Never repeated: the first node would close the session a second later, even if it was resumed at another one. */
static enum answer request_park(struct ch_session *session) {
    struct ch_call call;
    struct ch_park_session_request request = {.session = session->handle};
    struct ch_park_session_reply reply = {0};
    ch_call_begin(&call, session->transport, CH_TYPE_PARK_SESSION);
    ch_put_park_session_request(&call.out, &request);
    CK_RV rv = ch_call_send(&call, CH_OPTIONAL, session->slot);
    if (rv == CKR_OK) {
        ch_get_park_session_reply(&call.body, &reply);
        rv = ch_call_read(&call);
    }
    ch_call_end(&call);
    if (rv == CH_LOST || rv == CKR_DEVICE_ERROR) {
        return UNKNOWN;
    }
    return rv == CKR_OK && reply.parked ? PARKED : DECLINED;
}

static bool request_resume(struct ch_library *library, const struct ch_parked *parked) {
    struct ch_call call;
    struct ch_resume_session_request request = {.session = parked->handle};
    struct ch_resume_session_reply reply = {0};
    ch_call_begin(&call, &library->transport, CH_TYPE_RESUME_SESSION);
    ch_put_resume_session_request(&call.out, &request);
    CK_RV rv = ch_call_send(&call, CH_OPTIONAL, parked->slot);
    if (rv == CKR_OK) {
        ch_get_resume_session_reply(&call.body, &reply);
        rv = ch_call_read(&call);
    }
    ch_call_end(&call);
    return rv == CKR_OK && reply.resumed;
}

/* ---- closing parked sessions ---- */

/* The caller holds the lock. */
static void remove_at(struct ch_parking *parking, unsigned at) {
    parking->count--;
    memmove(&parking->parked[at], &parking->parked[at + 1], (parking->count - at) * sizeof *parking->parked);
}

static bool is_of_kind(const struct ch_parked *parked, enum ch_parked_kind kind, uint64_t epoch) {
    if (kind == CH_PARKED_STALE) {
        return !parked->closing && (parked->stale || parked->epoch != epoch);
    }
    return kind == CH_PARKED_ALL || !parked->read_write;
}

/* The sessions stay in the list until they are closed, so that another thread that needs them closed waits too. */
static unsigned begin_closing(struct ch_library *library, uint32_t slot, enum ch_parked_kind kind, uint64_t *handles) {
    struct ch_parking *parking = &library->parking;
    unsigned found = 0;
    ch_lock(&parking->lock);
    uint64_t epoch = current_epoch(library);
    for (unsigned i = 0; i < parking->count; i++) {
        struct ch_parked *parked = &parking->parked[i];
        if (parked->slot == slot && is_of_kind(parked, kind, epoch)) {
            parked->stale = true;
            parked->closing = true;
            handles[found++] = parked->handle;
        }
    }
    ch_unlock(&parking->lock);
    return found;
}

static void end_closing(struct ch_parking *parking, uint64_t handle, bool closed) {
    ch_lock(&parking->lock);
    unsigned at = 0;
    while (at < parking->count && parking->parked[at].handle != handle) {
        at++;
    }
    if (at < parking->count && closed) {
        remove_at(parking, at);
    } else if (at < parking->count) {
        parking->parked[at].closing = false;
    }
    ch_unlock(&parking->lock);
}

static CK_RV clear(struct ch_library *library, uint32_t slot, enum ch_parked_kind kind, enum ch_effort effort) {
    uint64_t handles[CH_MAX_PARKED];
    unsigned count = begin_closing(library, slot, kind, handles);
    CK_RV rv = CKR_OK;
    for (unsigned i = 0; i < count; i++) {
        if (rv == CKR_OK) {
            rv = request_close(library, slot, handles[i], effort);
            rv = rv == CKR_SESSION_HANDLE_INVALID ? CKR_OK : rv; /* the node has closed it */
        }
        end_closing(&library->parking, handles[i], rv == CKR_OK);
    }
    return rv;
}

CK_RV ch_parking_clear(struct ch_library *library, uint32_t slot, enum ch_parked_kind kind) {
    return clear(library, slot, kind, CH_ORDINARY);
}

/* ---- opening ---- */

/* The caller holds the lock. */
static void count_in(struct ch_session *session) {
    session->counted = true;
    session->library->parking.open[session->slot]++;
}

static bool matches(const struct ch_parked *parked, const struct ch_session *session) {
    return parked->slot == session->slot && parked->read_write == session->read_write;
}

/* Takes the newest session that may be resumed, so that those that are not needed expire. */
static bool take(struct ch_session *session, struct ch_parked *taken) {
    struct ch_parking *parking = &session->library->parking;
    bool found = false;
    ch_lock(&parking->lock);
    for (unsigned i = parking->count; i > 0 && !found; i--) {
        *taken = parking->parked[i - 1];
        found = matches(taken, session) && !taken->stale && taken->epoch == session->epoch;
        if (found) {
            remove_at(parking, i - 1);
            parking->reserved++;
        }
    }
    ch_unlock(&parking->lock);
    return found;
}

static bool resume(struct ch_session *session) {
    struct ch_parking *parking = &session->library->parking;
    struct ch_parked taken;
    if (!take(session, &taken)) {
        return false;
    }
    bool resumed = request_resume(session->library, &taken);
    ch_lock(&parking->lock);
    parking->reserved--;
    if (resumed) {
        session->handle = taken.handle;
        session->ivs = taken.ivs;
        session->first_iv = taken.first_iv;
        session->resumed = true;
        count_in(session);
    } else {
        parking->parked[parking->count++] = taken;
        for (unsigned i = 0; i < parking->count; i++) {
            parking->parked[i].stale |= matches(&parking->parked[i], session); /* the older ones have expired too */
        }
    }
    ch_unlock(&parking->lock);
    return resumed;
}

static unsigned locked_read(struct ch_parking *parking, const unsigned *number) {
    ch_lock(&parking->lock);
    unsigned value = *number;
    ch_unlock(&parking->lock);
    return value;
}

static CK_RV open_new(struct ch_session *session, enum ch_effort effort) {
    struct ch_library *library = session->library;
    struct ch_parking *parking = &library->parking;
    CK_RV rv = request_open(session, effort);
    if (rv == CKR_SESSION_COUNT && locked_read(parking, &parking->count) > 0) {
        for (uint32_t slot = 0; slot < CH_MAX_SLOTS; slot++) { /* the node's limit is for all tokens together */
            (void)clear(library, slot, CH_PARKED_ALL, effort);
        }
        rv = request_open(session, effort);
    }
    if (rv == CKR_OK) {
        ch_lock(&parking->lock);
        count_in(session);
        ch_unlock(&parking->lock);
        (void)clear(library, session->slot, CH_PARKED_STALE, effort);
    }
    return rv;
}

CK_RV ch_parking_open(struct ch_session *session, bool brief) {
    struct ch_library *library = session->library;
    enum ch_effort effort = brief ? CH_BRIEF : CH_ORDINARY;
    session->epoch = current_epoch(library);
    if (locked_read(&library->parking, &library->parking.open[session->slot]) > 0) {
        return resume(session) ? CKR_OK : open_new(session, effort);
    }
    /* A first session must not inherit a login that parked sessions have kept alive. */
    CK_RV rv = clear(library, session->slot, CH_PARKED_ALL, effort);
    return rv == CKR_OK ? open_new(session, effort) : rv;
}

/* ---- closing ---- */

/* Returns whether the application has no open session left on the token. The caller holds the lock. */
static bool count_out(struct ch_session *session) {
    unsigned *open = &session->library->parking.open[session->slot];
    *open -= session->counted;
    session->counted = false;
    return *open == 0;
}

void ch_parking_lost(struct ch_session *session) {
    struct ch_parking *parking = &session->library->parking;
    ch_lock(&parking->lock);
    (void)count_out(session);
    ch_unlock(&parking->lock);
}

/* Logins for one use and pending functions end only with the session in the cluster. The node checks the rest. */
static bool reserve(struct ch_session *session) {
    struct ch_parking *parking = &session->library->parking;
    if (session->auth_order != 0 || session->pending != NULL || session->ivs > CH_MAX_PARKED_IVS
        || session->epoch != current_epoch(session->library)) {
        return false;
    }
    ch_lock(&parking->lock);
    bool reserved = parking->open[session->slot] > 1 && parking->count + parking->reserved < CH_MAX_PARKED;
    parking->reserved += reserved;
    ch_unlock(&parking->lock);
    return reserved;
}

static struct ch_parked entry_of(const struct ch_session *session, bool stale) {
    return (struct ch_parked){
        .handle = session->handle,
        .slot = session->slot,
        .read_write = session->read_write,
        .stale = stale,
        .epoch = session->epoch,
        .ivs = session->ivs,
        .first_iv = session->first_iv,
    };
}

CK_RV ch_parking_close(struct ch_session *session) {
    struct ch_library *library = session->library;
    struct ch_parking *parking = &library->parking;
    bool reserved = reserve(session);
    enum answer answer = reserved ? request_park(session) : DECLINED;
    CK_RV rv = answer == PARKED ? CKR_OK : request_close(library, session->slot, session->handle, CH_SLOW);
    if (answer == UNKNOWN && rv == CKR_SESSION_HANDLE_INVALID) {
        rv = CKR_OK; /* it was parked, and has expired */
    }
    /* The node closes a session that it has parked, so after UNKNOWN the application cannot keep it. */
    bool ended = rv == CKR_OK || answer == UNKNOWN;
    ch_lock(&parking->lock);
    parking->reserved -= reserved;
    if (answer == PARKED || (answer == UNKNOWN && rv != CKR_OK)) {
        parking->parked[parking->count++] = entry_of(session, answer != PARKED);
    }
    bool was_last = ended && count_out(session);
    ch_unlock(&parking->lock);
    if (ended) {
        session->handle = 0;
    }
    /* The login ends only when no parked session is left. */
    return was_last && rv == CKR_OK ? clear(library, session->slot, CH_PARKED_ALL, CH_SLOW) : rv;
}
