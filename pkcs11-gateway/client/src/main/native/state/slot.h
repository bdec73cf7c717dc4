/* Slot data cached between calls: the list of slots and their mechanism tables. */
#ifndef CRATON_SLOT_H
#define CRATON_SLOT_H

#include <stdatomic.h>
#include <stdbool.h>
#include <stdint.h>

#include "buffer.h"
#include "lock.h"
#include "pkcs11.h"
#include "wire_messages.h"

struct ch_library;
struct ch_session;

struct ch_mechanism_table {
    struct ch_mechanism_entry *entries;
    uint32_t count;
    uint64_t fetched;  /* ch_now() */
    unsigned refusals; /* the transport's refused_mechanisms before it was fetched */
};

struct ch_slots {
    /* Counts this process's own changes to its view of each token. Replies change the transport's stamps instead. */
    atomic_uint epochs[CH_MAX_SLOTS];
    atomic_uint closed_sessions[CH_MAX_SLOTS];
    ch_mutex lock; /* guards the fields below; never held during a call */
    struct ch_mechanism_table tables[CH_MAX_SLOTS];
    CK_SLOT_ID known[CH_MAX_SLOTS]; /* slots of the last list */
    uint32_t known_count;
    CK_SLOT_ID counted[CH_MAX_SLOTS]; /* the list of which a caller has only been told the length */
    uint32_t counted_count;
    bool has_counted;
};

void ch_slots_init(struct ch_slots *slots);
void ch_slots_free(struct ch_slots *slots);
/* Invalidates the slot's cached key facts, for example after a login or logout. */
void ch_slot_changed(struct ch_slots *slots, uint32_t slot);
/* Fetches the slot's mechanism table. */
CK_RV ch_slot_fetch(struct ch_library *library, CK_SLOT_ID slot);
/* The same, unless the cached one is recent. */
CK_RV ch_slot_refresh(struct ch_library *library, CK_SLOT_ID slot);
/* Like ch_slot_mechanism, without a request. */
CK_RV ch_slot_cached_mechanism(struct ch_library *library, CK_SLOT_ID slot, CK_MECHANISM_TYPE type, struct ch_mechanism_entry *entry);
/* Looks up a mechanism. Returns CKR_MECHANISM_INVALID if the token does not support it. An entry that lacks the usage is not from the cache. */
CK_RV ch_slot_mechanism(struct ch_library *library, uint32_t slot, CK_MECHANISM_TYPE type, CK_FLAGS usage, struct ch_mechanism_entry *entry);
/* Returns CKR_MECHANISM_INVALID. In approved mode, logs that mode as the reason. */
CK_RV ch_refuse_mechanism(struct ch_library *library, CK_MECHANISM_TYPE type);
/* Checks that the token supports the mechanism for this usage (a CKF_ flag). */
CK_RV ch_check_mechanism(struct ch_session *session, const CK_MECHANISM *mechanism, CK_FLAGS usage);
/* Like ch_check_mechanism, and encodes the parameters. The caller frees the buffer. */
CK_RV ch_read_mechanism(struct ch_session *session, const CK_MECHANISM *mechanism, CK_FLAGS usage, struct ch_buffer *parameters);

#endif
