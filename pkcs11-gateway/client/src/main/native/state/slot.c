#include "slot.h"

#include <stdlib.h>

#include "library.h"
#include "log.h"

/* Maximum age of the table behind C_GetMechanismInfo, which programs call for one mechanism after another. */
#define TABLE_AGE_MS 1000

void ch_slots_init(struct ch_slots *slots) {
    ch_mutex_init(&slots->lock);
}

void ch_slots_free(struct ch_slots *slots) {
    for (unsigned i = 0; i < CH_MAX_SLOTS; i++) {
        free(slots->tables[i].entries);
    }
    ch_mutex_destroy(&slots->lock);
}

void ch_slot_changed(struct ch_slots *slots, uint32_t slot) {
    if (slot < CH_MAX_SLOTS) {
        (void)atomic_fetch_add(&slots->epochs[slot], 1);
    }
}

/* ---- mechanisms ---- */

static CK_RV keep_table(struct ch_library *library, uint32_t slot, const struct ch_mechanism_list_reply *reply, unsigned refusals) {
    struct ch_reader in;
    uint32_t count = reply->mechanisms.count;
    struct ch_mechanism_entry *entries = calloc(count == 0 ? 1 : count, sizeof *entries);
    if (entries == NULL) {
        return CKR_HOST_MEMORY;
    }
    ch_reader_init(&in, reply->mechanisms.wire.data, reply->mechanisms.wire.size);
    for (uint32_t i = 0; i < count; i++) {
        ch_get_mechanism_entry(&in, &entries[i]);
    }
    struct ch_mechanism_table *table = &library->slots.tables[slot];
    ch_lock(&library->slots.lock);
    free(table->entries);
    *table = (struct ch_mechanism_table){.entries = entries, .count = count, .fetched = ch_now(), .refusals = refusals};
    ch_unlock(&library->slots.lock);
    return CKR_OK;
}

CK_RV ch_slot_fetch(struct ch_library *library, CK_SLOT_ID slot) {
    if (slot >= CH_MAX_SLOTS) {
        return CKR_SLOT_ID_INVALID;
    }
    unsigned refusals = atomic_load(&library->transport.refused_mechanisms);
    struct ch_call call;
    struct ch_mechanism_list_request request = {.slot = (uint32_t)slot};
    struct ch_mechanism_list_reply reply;
    ch_call_begin(&call, &library->transport, CH_TYPE_MECHANISM_LIST);
    ch_put_mechanism_list_request(&call.out, &request);
    CK_RV rv = ch_call_send(&call, CH_ORDINARY, CH_NO_SLOT);
    if (rv == CKR_OK) {
        ch_get_mechanism_list_reply(&call.body, &reply);
        rv = ch_call_read(&call);
    }
    if (rv == CKR_OK) {
        rv = keep_table(library, (uint32_t)slot, &reply, refusals);
    }
    ch_call_end(&call);
    return rv;
}

/* Fetches the mechanism table unless the cached one is younger than age_ms (0: any age) and no node has contradicted it. */
static CK_RV need_table(struct ch_library *library, CK_SLOT_ID slot, uint64_t age_ms) {
    if (slot >= CH_MAX_SLOTS) {
        return CKR_SLOT_ID_INVALID;
    }
    const struct ch_mechanism_table *table = &library->slots.tables[slot];
    ch_lock(&library->slots.lock);
    bool there = table->entries != NULL && table->refusals == atomic_load(&library->transport.refused_mechanisms) &&
                 (age_ms == 0 || ch_now() - table->fetched < age_ms);
    ch_unlock(&library->slots.lock);
    return there ? CKR_OK : ch_slot_fetch(library, slot);
}

CK_RV ch_slot_refresh(struct ch_library *library, CK_SLOT_ID slot) {
    return need_table(library, slot, TABLE_AGE_MS);
}

CK_RV ch_slot_cached_mechanism(struct ch_library *library, CK_SLOT_ID slot, CK_MECHANISM_TYPE type, struct ch_mechanism_entry *entry) {
    CK_RV rv = CKR_MECHANISM_INVALID;
    ch_lock(&library->slots.lock);
    const struct ch_mechanism_table *table = &library->slots.tables[slot];
    for (uint32_t i = 0; i < table->count && rv != CKR_OK; i++) {
        if (table->entries[i].type == type) {
            *entry = table->entries[i];
            rv = CKR_OK;
        }
    }
    ch_unlock(&library->slots.lock);
    return rv;
}

CK_RV ch_refuse_mechanism(struct ch_library *library, CK_MECHANISM_TYPE type) {
    if (atomic_load(&library->transport.approved_mode)) {
        bool takes_hash = type == CKM_ECDSA || type == CKM_RSA_PKCS || type == CKM_RSA_PKCS_PSS;
        ch_log(&library->transport.config, "refused mechanism 0x%lx: approved mode does not offer it for this function%s", (unsigned long)type,
               takes_hash ? "; signatures need a token whose policy allows prehashed-signing" : "");
    }
    return CKR_MECHANISM_INVALID;
}

CK_RV ch_slot_mechanism(struct ch_library *library, uint32_t slot, CK_MECHANISM_TYPE type, CK_FLAGS usage, struct ch_mechanism_entry *entry) {
    CK_RV rv = need_table(library, slot, 0);
    if (rv == CKR_OK && (ch_slot_cached_mechanism(library, slot, type, entry) != CKR_OK || (entry->flags & usage) == 0)) {
        /* The token's policy may allow it by now. */
        rv = ch_slot_fetch(library, slot);
        return rv == CKR_OK && ch_slot_cached_mechanism(library, slot, type, entry) != CKR_OK ? ch_refuse_mechanism(library, type) : rv;
    }
    return rv;
}

CK_RV ch_check_mechanism(struct ch_session *session, const CK_MECHANISM *mechanism, CK_FLAGS usage) {
    struct ch_mechanism_entry entry;
    if (mechanism == NULL) {
        return CKR_ARGUMENTS_BAD;
    }
    CK_RV rv = ch_slot_mechanism(session->library, session->slot, mechanism->mechanism, usage, &entry);
    return rv == CKR_OK && (entry.flags & usage) == 0 ? ch_refuse_mechanism(session->library, entry.type) : rv;
}

CK_RV ch_read_mechanism(struct ch_session *session, const CK_MECHANISM *mechanism, CK_FLAGS usage, struct ch_buffer *parameters) {
    uint32_t tag_bytes;
    CK_RV rv = ch_check_mechanism(session, mechanism, usage);
    return rv == CKR_OK ? ch_encode_parameters(mechanism, &session->library->aliases, parameters, &tag_bytes) : rv;
}
