#include "facts.h"

#include "library.h"

void ch_facts_init(struct ch_facts_cache *cache) {
    for (unsigned i = 0; i < CH_FACTS_LOCKS; i++) {
        ch_mutex_init(&cache->locks[i]);
    }
}

void ch_facts_free(struct ch_facts_cache *cache) {
    for (unsigned i = 0; i < CH_FACTS_LOCKS; i++) {
        ch_mutex_destroy(&cache->locks[i]);
    }
}

static unsigned index_of(uint64_t object) {
    return (unsigned)((object * 0x9E3779B97F4A7C15ULL) >> 32) % CH_FACTS;
}

static bool is_current(const struct ch_facts *entry, struct ch_facts_epoch epoch) {
    return entry->epoch.changes == epoch.changes
        && (!ch_is_session_object(entry->object) || entry->epoch.closed_sessions == epoch.closed_sessions);
}

static bool lookup(const struct ch_session *session, uint64_t object, struct ch_key_facts_reply *facts) {
    struct ch_library *library = session->library;
    uint32_t slot = session->slot;
    /* Only a reply tells of changes by other processes. */
    if (atomic_load(&library->transport.stamped[slot]) + library->transport.config.key_cache_ms <= ch_now()) {
        return false;
    }
    struct ch_facts_cache *cache = &library->facts;
    unsigned at = index_of(object);
    uint64_t stamp = atomic_load(&library->transport.stamps[slot]);
    struct ch_facts_epoch epoch = ch_facts_epoch(session);
    ch_lock(&cache->locks[at % CH_FACTS_LOCKS]);
    const struct ch_facts *entry = &cache->entries[at];
    bool found = entry->object == object && entry->slot == slot && entry->stamp == stamp && is_current(entry, epoch);
    if (found) {
        *facts = entry->facts;
    }
    ch_unlock(&cache->locks[at % CH_FACTS_LOCKS]);
    return found;
}

static void store(struct ch_library *library, struct ch_facts_epoch epoch, uint32_t slot, uint64_t object, const struct ch_key_facts_reply *facts) {
    struct ch_facts_cache *cache = &library->facts;
    unsigned at = index_of(object);
    uint64_t stamp = atomic_load(&library->transport.stamps[slot]);
    if (stamp == 0) {
        return; /* without a stamp we could not detect stale facts */
    }
    ch_lock(&cache->locks[at % CH_FACTS_LOCKS]);
    cache->entries[at] =
        (struct ch_facts){.object = object, .stamp = stamp, .epoch = epoch, .slot = slot, .facts = *facts};
    ch_unlock(&cache->locks[at % CH_FACTS_LOCKS]);
}

void ch_facts_forget(struct ch_facts_cache *cache, uint64_t object) {
    unsigned at = index_of(object);
    ch_lock(&cache->locks[at % CH_FACTS_LOCKS]);
    if (cache->entries[at].object == object) {
        cache->entries[at].object = 0;
    }
    ch_unlock(&cache->locks[at % CH_FACTS_LOCKS]);
}

struct ch_facts_epoch ch_facts_epoch(const struct ch_session *session) {
    const struct ch_slots *slots = &session->library->slots;
    return (struct ch_facts_epoch){
        .changes = atomic_load(&slots->epochs[session->slot]),
        .closed_sessions = atomic_load(&slots->closed_sessions[session->slot]),
    };
}

void ch_facts_of_new_key(struct ch_session *session, struct ch_facts_epoch epoch, uint64_t key, uint64_t key_type, uint64_t usage, uint64_t size_bytes) {
    if (usage == 0 || size_bytes > CH_MAX_ATTRIBUTE_BYTES) {
        return;
    }
    struct ch_key_facts_reply facts = {
        .object_class = CKO_SECRET_KEY,
        .key_type = key_type,
        .usage = usage,
        .size_bytes = (uint32_t)size_bytes,
    };
    store(session->library, epoch, session->slot, key, &facts);
}

CK_RV ch_facts_of_key(struct ch_session *session, uint64_t key, struct ch_key_facts_reply *facts) {
    struct ch_library *library = session->library;
    if (key == CK_INVALID_HANDLE) {
        return CKR_KEY_HANDLE_INVALID;
    }
    if (lookup(session, key, facts)) {
        return CKR_OK;
    }
    struct ch_facts_epoch epoch = ch_facts_epoch(session);
    struct ch_call call;
    struct ch_key_facts_request request = {.session = session->handle, .object = key};
    ch_call_begin(&call, &library->transport, CH_TYPE_KEY_FACTS);
    ch_put_key_facts_request(&call.out, &request);
    CK_RV rv = ch_call_send(&call, CH_ORDINARY, session->slot);
    if (rv == CKR_OK) {
        ch_get_key_facts_reply(&call.body, facts);
        rv = ch_call_read(&call);
    }
    if (rv == CKR_OK) {
        store(library, epoch, session->slot, key, facts);
    }
    ch_call_end(&call);
    return rv == CKR_OBJECT_HANDLE_INVALID ? CKR_KEY_HANDLE_INVALID : rv;
}

CK_RV ch_check_use(struct ch_session *session, uint8_t kind, CK_MECHANISM_TYPE mechanism, uint64_t key) {
    struct ch_call call;
    struct ch_check_use_request request = {.session = session->handle, .kind = kind, .mechanism = mechanism, .key = key};
    ch_call_begin(&call, session->transport, CH_TYPE_CHECK_USE);
    ch_put_check_use_request(&call.out, &request);
    CK_RV rv = ch_call_finish(&call, CH_ORDINARY, session->slot);
    return rv == CKR_OBJECT_HANDLE_INVALID ? CKR_KEY_HANDLE_INVALID : rv;
}
