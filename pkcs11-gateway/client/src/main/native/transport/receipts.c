#include "receipts.h"

#include <stdlib.h>
#include <string.h>

#include "bytes.h"
#include "transport.h"

#define FIRST_CAPACITY 16
/* The low byte of a session handle is its slot. */
#define SLOT_MASK 0xffU

struct held_receipt {
    struct held_receipt *next; /* of a higher version */
    uint64_t version;
    uint32_t size;
    uint8_t sealed[];
};

struct ch_held_session {
    uint64_t handle;
    uint64_t mark;    /* of the receipts when this entry was added */
    uint64_t changed; /* when the latest receipt arrived */
    struct held_receipt *first;
    struct held_receipt *last;
};

void ch_receipts_init(struct ch_receipts *receipts) {
    ch_mutex_init(&receipts->lock);
}

static void drop_up_to(struct ch_receipts *receipts, struct ch_held_session *session, uint64_t version) {
    while (session->first != NULL && session->first->version <= version) {
        struct held_receipt *receipt = session->first;
        size_t bytes = sizeof *receipt + receipt->size;
        session->first = receipt->next;
        (void)atomic_fetch_sub(&receipts->bytes, bytes);
        ch_wipe(receipt, bytes);
        free(receipt);
    }
}

void ch_receipts_free(struct ch_receipts *receipts) {
    for (size_t i = 0; i < receipts->count; i++) {
        drop_up_to(receipts, &receipts->sessions[i], UINT64_MAX);
    }
    free(receipts->sessions);
    ch_mutex_destroy(&receipts->lock);
}

bool ch_receipts_are_full(const struct ch_receipts *receipts) {
    return atomic_load_explicit(&receipts->bytes, memory_order_relaxed) >= CH_MAX_HELD_BYTES;
}

/* ---- generations ---- */

static enum ch_admission admit(struct ch_receipts *receipts, struct ch_connection *connection) {
    if (receipts->generation == 0 || receipts->route != connection->route || receipts->presence != connection->presence) {
        receipts->generation++;
        receipts->route = connection->route;
        receipts->presence = connection->presence;
        receipts->is_presenting = false;
        atomic_store(&receipts->presented, receipts->count == 0 ? receipts->generation : 0);
    }
    connection->generation = receipts->generation;
    if (atomic_load(&receipts->presented) != 0) {
        return CH_ADMITTED;
    }
    if (receipts->is_presenting) {
        return CH_MUST_WAIT;
    }
    receipts->is_presenting = true;
    return CH_MUST_PRESENT;
}

enum ch_admission ch_receipts_admit(struct ch_transport *transport, struct ch_connection *connection) {
    struct ch_receipts *receipts = &transport->receipts;
    if (connection->generation != 0 && connection->generation == atomic_load(&receipts->presented)) {
        return CH_ADMITTED;
    }
    ch_lock(&receipts->lock);
    bool is_current = connection->route == atomic_load(&transport->gateways.route);
    enum ch_admission admission = is_current ? admit(receipts, connection) : CH_MUST_RECONNECT;
    ch_unlock(&receipts->lock);
    return admission;
}

void ch_receipts_presented(struct ch_receipts *receipts, const struct ch_connection *connection, bool succeeded) {
    ch_lock(&receipts->lock);
    if (connection->generation == receipts->generation) {
        receipts->is_presenting = false;
        atomic_store(&receipts->presented, succeeded ? receipts->generation : 0);
    }
    ch_unlock(&receipts->lock);
}

/* ---- the receipts of each session ---- */

/* The index of the first session whose handle is not lower. */
static size_t index_of(const struct ch_receipts *receipts, uint64_t handle) {
    size_t low = 0;
    size_t high = receipts->count;
    while (low < high) {
        size_t middle = low + (high - low) / 2;
        if (receipts->sessions[middle].handle < handle) {
            low = middle + 1;
        } else {
            high = middle;
        }
    }
    return low;
}

/* Adds the session if it is new. NULL if out of memory. */
static struct ch_held_session *session_of(struct ch_receipts *receipts, uint64_t handle) {
    size_t at = index_of(receipts, handle);
    if (at < receipts->count && receipts->sessions[at].handle == handle) {
        return &receipts->sessions[at];
    }
    if (receipts->count == receipts->capacity) {
        size_t capacity = receipts->capacity == 0 ? FIRST_CAPACITY : receipts->capacity * 2;
        struct ch_held_session *sessions = realloc(receipts->sessions, capacity * sizeof *sessions);
        if (sessions == NULL) {
            return NULL;
        }
        receipts->sessions = sessions;
        receipts->capacity = capacity;
    }
    struct ch_held_session *session = &receipts->sessions[at];
    memmove(session + 1, session, (receipts->count++ - at) * sizeof *session);
    *session = (struct ch_held_session){.handle = handle, .mark = receipts->mark++};
    return session;
}

/* Replies can arrive out of order, because any session can destroy the objects of another. */
static void insert(struct ch_held_session *session, struct held_receipt *receipt) {
    bool is_latest = session->first != NULL && session->last->version < receipt->version;
    struct held_receipt **at = is_latest ? &session->last->next : &session->first;
    while (*at != NULL && (*at)->version < receipt->version) {
        at = &(*at)->next;
    }
    receipt->next = *at;
    *at = receipt;
    if (receipt->next == NULL) {
        session->last = receipt;
    }
    session->changed = ch_now();
}

static bool add(struct ch_receipts *receipts, const struct ch_receipt *issued) {
    size_t bytes = sizeof(struct held_receipt) + issued->sealed.size;
    struct held_receipt *receipt = malloc(bytes);
    struct ch_held_session *session = receipt == NULL ? NULL : session_of(receipts, issued->session);
    if (session == NULL) {
        free(receipt);
        return false;
    }
    receipt->version = issued->version;
    receipt->size = issued->sealed.size;
    memcpy(receipt->sealed, issued->sealed.data, issued->sealed.size);
    insert(session, receipt);
    (void)atomic_fetch_add(&receipts->bytes, bytes);
    return true;
}

/*
 * The route is read under the lock. So a receipt is either kept before the first connection of the next route is
 * admitted, which then presents it, or it is refused.
 */
bool ch_receipts_keep(struct ch_transport *transport, const struct ch_connection *connection, const struct ch_receipt_list *issued) {
    struct ch_receipts *receipts = &transport->receipts;
    struct ch_reader in;
    struct ch_receipt each;
    ch_reader_init(&in, issued->wire.data, issued->wire.size);
    ch_lock(&receipts->lock);
    bool kept = connection->generation == receipts->generation && connection->route == atomic_load(&transport->gateways.route);
    for (uint32_t i = 0; i < issued->count && kept; i++) {
        ch_get_receipt(&in, &each);
        kept = add(receipts, &each);
    }
    ch_unlock(&receipts->lock);
    return kept;
}

static void drop(struct ch_receipts *receipts, const struct ch_committed_version *committed) {
    size_t at = index_of(receipts, committed->session);
    if (at == receipts->count || receipts->sessions[at].handle != committed->session) {
        return;
    }
    struct ch_held_session *session = &receipts->sessions[at];
    drop_up_to(receipts, session, committed->version);
    if (session->first == NULL) {
        memmove(session, session + 1, (--receipts->count - at) * sizeof *session);
    }
}

void ch_receipts_drop(struct ch_receipts *receipts, const struct ch_committed_version_list *committed) {
    struct ch_reader in;
    struct ch_committed_version each;
    ch_reader_init(&in, committed->wire.data, committed->wire.size);
    for (uint32_t i = 0; i < committed->count; i++) {
        ch_get_committed_version(&in, &each);
        ch_lock(&receipts->lock);
        drop(receipts, &each);
        ch_unlock(&receipts->lock);
    }
}

void ch_receipts_drop_session(struct ch_receipts *receipts, uint64_t handle) {
    ch_lock(&receipts->lock);
    drop(receipts, &(struct ch_committed_version){handle, UINT64_MAX});
    ch_unlock(&receipts->lock);
}

uint64_t ch_receipts_mark(struct ch_receipts *receipts) {
    ch_lock(&receipts->lock);
    uint64_t mark = receipts->mark;
    ch_unlock(&receipts->lock);
    return mark;
}

void ch_receipts_drop_slot(struct ch_receipts *receipts, uint32_t slot, uint64_t mark) {
    size_t kept = 0;
    ch_lock(&receipts->lock);
    for (size_t i = 0; i < receipts->count; i++) {
        struct ch_held_session *session = &receipts->sessions[i];
        if ((session->handle & SLOT_MASK) == slot && session->mark < mark) {
            drop_up_to(receipts, session, UINT64_MAX);
        } else {
            receipts->sessions[kept++] = *session;
        }
    }
    receipts->count = kept;
    ch_unlock(&receipts->lock);
}

/* A frame has room for one more receipt after CH_MAX_DATA_BYTES. */
static bool has_room(const struct ch_writer *out, uint32_t count) {
    return count < CH_MAX_RECEIPTS && out->size < CH_MAX_DATA_BYTES;
}

uint32_t ch_receipts_put(struct ch_receipts *receipts, struct ch_receipt_cursor *cursor, struct ch_writer *out) {
    uint32_t count = 0;
    uint32_t sessions = 0;
    ch_lock(&receipts->lock);
    for (size_t i = index_of(receipts, cursor->session); i < receipts->count && sessions < CH_MAX_PRESENTED_SESSIONS && has_room(out, count); i++) {
        uint32_t before = count;
        const struct ch_held_session *session = &receipts->sessions[i];
        const struct held_receipt *each = session->changed <= cursor->idle_since ? session->first : NULL;
        for (; each != NULL && has_room(out, count); each = each->next) {
            if (session->handle != cursor->session || each->version > cursor->version) {
                ch_put_receipt(out, &(struct ch_receipt){session->handle, each->version, {each->sealed, each->size}});
                cursor->session = session->handle;
                cursor->version = each->version;
                count++;
            }
        }
        sessions += count > before;
    }
    ch_unlock(&receipts->lock);
    return count;
}
