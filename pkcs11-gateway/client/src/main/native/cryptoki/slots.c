/* Functions about slots, tokens and mechanisms. */
#include <string.h>

#include "gate.h"
#include "padding.h"

static struct ch_bytes literal(const char *text) {
    return ch_bytes_of(text, strlen(text));
}

/* ---- C_GetSlotList ---- */

static void remember_slots(struct ch_slots *slots, const struct ch_slot_list_reply *reply) {
    struct ch_reader in;
    struct ch_slot_entry entry;
    ch_reader_init(&in, reply->slots.wire.data, reply->slots.wire.size);
    ch_lock(&slots->lock);
    slots->known_count = 0;
    for (uint32_t i = 0; i < reply->slots.count; i++) {
        ch_get_slot_entry(&in, &entry);
        if (entry.slot < CH_MAX_SLOTS) {
            slots->known[slots->known_count++] = entry.slot;
        }
    }
    ch_unlock(&slots->lock);
}

static CK_RV fetch_slots(struct ch_library *library) {
    struct ch_call call;
    struct ch_slot_list_request request = {0};
    struct ch_slot_list_reply reply;
    ch_call_begin(&call, &library->transport, CH_TYPE_SLOT_LIST);
    ch_put_slot_list_request(&call.out, &request);
    CK_RV rv = ch_call_send(&call, atomic_load(&library->transport.connected) ? CH_ORDINARY : CH_BRIEF, CH_NO_SLOT);
    if (rv == CKR_OK) {
        ch_get_slot_list_reply(&call.body, &reply);
        rv = ch_call_read(&call);
    }
    if (rv == CKR_OK) {
        remember_slots(&library->slots, &reply);
    }
    ch_call_end(&call);
    return rv;
}

/*
 * Programs ask for the length first, and few ask again if the list has grown by then. A buffer of exactly that length
 * therefore gets the list that was counted (PKCS#11 3.2, section 5.5.1). The caller holds the lock.
 */
static CK_RV give_slots(struct ch_slots *slots, uint32_t found, CK_SLOT_ID *list, CK_ULONG *count) {
    bool has_grown = list != NULL && slots->has_counted && *count == slots->counted_count && *count < found;
    slots->has_counted = list == NULL || (*count < found && !has_grown);
    if (slots->has_counted) {
        memcpy(slots->counted, slots->known, found * sizeof *slots->known);
        slots->counted_count = found;
        *count = found;
        return list == NULL ? CKR_OK : CKR_BUFFER_TOO_SMALL;
    }
    *count = has_grown ? slots->counted_count : found;
    memcpy(list, has_grown ? slots->counted : slots->known, *count * sizeof *list);
    return CKR_OK;
}

/* Without a gateway, returns the last known slots and treats their tokens as not present. */
static CK_RV slot_list(struct ch_library *library, CK_BBOOL present, CK_SLOT_ID *list, CK_ULONG *count) {
    if (count == NULL) {
        return CKR_ARGUMENTS_BAD;
    }
    CK_RV rv = fetch_slots(library);
    if (rv == CKR_CRYPTOKI_NOT_INITIALIZED || rv == CKR_HOST_MEMORY) {
        return rv;
    }
    ch_lock(&library->slots.lock);
    rv = give_slots(&library->slots, rv == CKR_OK || present == CK_FALSE ? library->slots.known_count : 0, list, count);
    ch_unlock(&library->slots.lock);
    return rv;
}

CK_RV C_GetSlotList(CK_BBOOL present, CK_SLOT_ID *list, CK_ULONG *count) {
    struct ch_library *library = ch_enter();
    if (library == NULL) {
        return CKR_CRYPTOKI_NOT_INITIALIZED;
    }
    CK_RV rv = slot_list(library, present, list, count);
    ch_leave(library);
    return rv;
}

/* ---- C_GetSlotInfo, C_GetTokenInfo ---- */

/* Fetches one token; the entry borrows from the call, which the caller ends. */
static CK_RV fetch_token(struct ch_call *call, struct ch_library *library, CK_SLOT_ID slot, struct ch_slot_entry *entry) {
    struct ch_token_info_request request = {.slot = slot};
    struct ch_token_info_reply reply;
    ch_call_begin(call, &library->transport, CH_TYPE_TOKEN_INFO);
    ch_put_token_info_request(&call->out, &request);
    CK_RV rv = ch_call_send(call, atomic_load(&library->transport.connected) ? CH_ORDINARY : CH_BRIEF, CH_NO_SLOT);
    if (rv == CKR_OK) {
        ch_get_token_info_reply(&call->body, &reply);
        rv = ch_call_read(call);
        *entry = reply.token;
    }
    return rv;
}

static bool is_known(struct ch_slots *slots, CK_SLOT_ID slot) {
    bool found = false;
    ch_lock(&slots->lock);
    for (uint32_t i = 0; i < slots->known_count && !found; i++) {
        found = slots->known[i] == slot;
    }
    ch_unlock(&slots->lock);
    return found;
}

static void fill_slot_info(CK_SLOT_INFO *info, const struct ch_slot_entry *entry) {
    ch_pad(info->slotDescription, sizeof info->slotDescription, entry->description);
    ch_pad(info->manufacturerID, sizeof info->manufacturerID, literal("Craton"));
    info->flags = entry->slot_flags;
    info->hardwareVersion = (CK_VERSION){0, 0};
    info->firmwareVersion = (CK_VERSION){entry->version_major, entry->version_minor};
}

static CK_RV slot_info(struct ch_library *library, CK_SLOT_ID slot, CK_SLOT_INFO *info) {
    struct ch_call call;
    struct ch_slot_entry entry = {0};
    if (info == NULL) {
        return CKR_ARGUMENTS_BAD;
    }
    CK_RV rv = slot < CH_MAX_SLOTS ? fetch_token(&call, library, slot, &entry) : CKR_SLOT_ID_INVALID;
    if (rv == CKR_OK) {
        fill_slot_info(info, &entry);
    } else if (rv != CKR_SLOT_ID_INVALID && rv != CKR_CRYPTOKI_NOT_INITIALIZED && is_known(&library->slots, slot)) {
        entry = (struct ch_slot_entry){.slot = slot, .description = literal("Craton HSM")};
        fill_slot_info(info, &entry); /* without CKF_TOKEN_PRESENT */
        rv = CKR_OK;
    }
    if (slot < CH_MAX_SLOTS) {
        ch_call_end(&call);
    }
    return rv;
}

CK_RV C_GetSlotInfo(CK_SLOT_ID slot, CK_SLOT_INFO *info) {
    struct ch_library *library = ch_enter();
    if (library == NULL) {
        return CKR_CRYPTOKI_NOT_INITIALIZED;
    }
    CK_RV rv = slot_info(library, slot, info);
    ch_leave(library);
    return rv;
}

static void fill_token_info(CK_TOKEN_INFO *info, const struct ch_slot_entry *entry) {
    *info = (CK_TOKEN_INFO){
        .flags = entry->token_flags | CKF_ASYNC_SESSION_SUPPORTED, /* implemented by the library */
        .ulMaxSessionCount = entry->max_sessions,
        .ulSessionCount = entry->sessions,
        .ulMaxRwSessionCount = entry->max_read_write_sessions,
        .ulRwSessionCount = entry->read_write_sessions,
        .ulMaxPinLen = entry->max_pin_bytes,
        .ulMinPinLen = entry->min_pin_bytes,
        .ulTotalPublicMemory = CK_UNAVAILABLE_INFORMATION,
        .ulFreePublicMemory = CK_UNAVAILABLE_INFORMATION,
        .ulTotalPrivateMemory = CK_UNAVAILABLE_INFORMATION,
        .ulFreePrivateMemory = CK_UNAVAILABLE_INFORMATION,
        .firmwareVersion = {entry->version_major, entry->version_minor},
    };
    ch_pad(info->label, sizeof info->label, entry->label);
    ch_pad(info->manufacturerID, sizeof info->manufacturerID, literal("Craton"));
    ch_pad(info->model, sizeof info->model, entry->model);
    ch_pad(info->serialNumber, sizeof info->serialNumber, entry->serial);
    ch_pad(info->utcTime, sizeof info->utcTime, literal(""));
}

static CK_RV token_info(struct ch_library *library, CK_SLOT_ID slot, CK_TOKEN_INFO *info) {
    struct ch_call call;
    struct ch_slot_entry entry;
    if (info == NULL) {
        return CKR_ARGUMENTS_BAD;
    }
    if (slot >= CH_MAX_SLOTS) {
        return CKR_SLOT_ID_INVALID;
    }
    CK_RV rv = ch_parking_clear(library, (uint32_t)slot, CH_PARKED_ALL); /* the token counts them as open */
    if (rv != CKR_OK) {
        return rv == CKR_CRYPTOKI_NOT_INITIALIZED ? rv : CKR_TOKEN_NOT_PRESENT;
    }
    rv = fetch_token(&call, library, slot, &entry);
    if (rv == CKR_OK) {
        fill_token_info(info, &entry);
    } else if (rv == CKR_DEVICE_ERROR || rv == CKR_DEVICE_REMOVED) {
        rv = CKR_TOKEN_NOT_PRESENT;
    }
    ch_call_end(&call);
    return rv;
}

CK_RV C_GetTokenInfo(CK_SLOT_ID slot, CK_TOKEN_INFO *info) {
    struct ch_library *library = ch_enter();
    if (library == NULL) {
        return CKR_CRYPTOKI_NOT_INITIALIZED;
    }
    CK_RV rv = token_info(library, slot, info);
    ch_leave(library);
    return rv;
}

/* ---- C_GetMechanismList, C_GetMechanismInfo ---- */

static CK_RV token_absent(CK_RV rv) {
    return rv == CKR_DEVICE_ERROR || rv == CKR_DEVICE_REMOVED ? CKR_TOKEN_NOT_PRESENT : rv;
}

static CK_RV mechanism_list(struct ch_library *library, CK_SLOT_ID slot, CK_MECHANISM_TYPE *list, CK_ULONG *count) {
    if (count == NULL) {
        return CKR_ARGUMENTS_BAD;
    }
    CK_RV rv = ch_slot_fetch(library, slot);
    if (rv != CKR_OK) {
        return token_absent(rv);
    }
    ch_lock(&library->slots.lock);
    const struct ch_mechanism_table *table = &library->slots.tables[slot];
    CK_ULONG room = *count;
    *count = table->count;
    if (list != NULL && room < table->count) {
        rv = CKR_BUFFER_TOO_SMALL;
    } else if (list != NULL) {
        for (uint32_t i = 0; i < table->count; i++) {
            list[i] = table->entries[i].type;
        }
    }
    ch_unlock(&library->slots.lock);
    return rv;
}

CK_RV C_GetMechanismList(CK_SLOT_ID slot, CK_MECHANISM_TYPE *list, CK_ULONG *count) {
    struct ch_library *library = ch_enter();
    if (library == NULL) {
        return CKR_CRYPTOKI_NOT_INITIALIZED;
    }
    CK_RV rv = mechanism_list(library, slot, list, count);
    ch_leave(library);
    return rv;
}

CK_RV C_GetMechanismInfo(CK_SLOT_ID slot, CK_MECHANISM_TYPE type, CK_MECHANISM_INFO *info) {
    struct ch_library *library = ch_enter();
    struct ch_mechanism_entry entry;
    if (library == NULL) {
        return CKR_CRYPTOKI_NOT_INITIALIZED;
    }
    CK_RV rv = info == NULL ? CKR_ARGUMENTS_BAD : token_absent(ch_slot_refresh(library, slot));
    if (rv == CKR_OK) {
        rv = ch_slot_cached_mechanism(library, slot, type, &entry);
    }
    if (rv == CKR_OK) {
        *info = (CK_MECHANISM_INFO){entry.min_key_size, entry.max_key_size, entry.flags};
    }
    ch_leave(library);
    return rv;
}
