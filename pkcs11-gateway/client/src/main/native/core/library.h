/*
 * Library state between C_Initialize and C_Finalize, and the gate that every call passes.
 *
 * All state is in one heap object per process. A forked child detects from its process number that the object belongs
 * to its parent. It leaves that object alone (its locks may be held by threads that do not exist in the child) and
 * creates its own.
 */
#ifndef CRATON_LIBRARY_H
#define CRATON_LIBRARY_H

#include <pthread.h>
#include <stdatomic.h>
#include <stdbool.h>
#include <stdint.h>

#include "config.h"
#include "connection.h"
#include "deferred_login.h"
#include "facts.h"
#include "gateways.h"
#include "parking.h"
#include "pkcs11.h"
#include "receipts.h"
#include "session.h"
#include "silence.h"
#include "slot.h"
#include "wire_messages.h"

_Static_assert(sizeof(CK_ULONG) == 8, "CK_ULONG values are sent unconverted and must have 64 bits");
_Static_assert(__BYTE_ORDER__ == __ORDER_LITTLE_ENDIAN__, "CK_ULONG values are sent unconverted and must be little-endian");

struct ch_process;
struct ch_remote;
struct ch_secure_context;

struct ch_library {
    struct ch_process *process;
    struct ch_config config;
    struct ch_identity identity;
    struct ch_connection connections[CH_MAX_CONNECTIONS];
    atomic_uint starving; /* the number of threads that have long waited for a connection */
    struct ch_gateways gateways;
    struct ch_silence silence;
    struct ch_receipts receipts;
    /* Addresses of remote gateways, by gateway index, and the TLS context. NULL unless certificates are configured. */
    struct ch_remote *remotes;
    struct ch_secure_context *secure;
    /* Whether the library file passed the integrity check. */
    bool is_checked;
    /* Whether a node in approved mode has refused the library because it was not checked. */
    atomic_bool refused_unchecked;
    /* Whether any handshake has succeeded. */
    atomic_bool connected;
    atomic_bool approved_mode; /* of the node that accepted the last handshake */
    /* Set when a call timed out without reaching a node. Until one is reached, calls use a short timeout. */
    atomic_bool outage;
    /* The last request number taken. */
    atomic_ullong sequence;
    /* One entry per call in flight: a lower bound of its request number, or 0 if the entry is free. */
    atomic_ullong in_flight[CH_MAX_CALLS];
    /* Cached lower bound of the oldest unanswered request number. It may be too low, never too high. */
    atomic_ullong oldest;
    /* Counts events after which a request may take effect unnoticed, such as an attempt without an answer. */
    atomic_ullong disruptions;
    /* Pending functions of asynchronous sessions: each holds a connection. */
    atomic_uint pending;
    /* The last number assigned to a multi-part operation. */
    atomic_ullong operations;
    struct ch_slots slots;
    struct ch_sessions sessions;
    struct ch_parking parking;
    struct ch_facts_cache facts;
    struct ch_logins logins;
};

/* Returns the library, which cannot be finalized until ch_leave, or NULL if this process has not initialized it. */
struct ch_library *ch_enter(void);
void ch_leave(struct ch_library *library);
/* Whether C_Finalize is waiting: calls should end. */
bool ch_closing(const struct ch_library *library);
/* Sleeps for the given time. Returns false immediately when C_Finalize is called. */
bool ch_pause(struct ch_library *library, uint64_t milliseconds);
/* Waits until C_Finalize. */
void ch_wait_for_end(struct ch_library *library);

/* Prevents the reuse of all sessions that exist now. */
static inline void ch_disrupted(struct ch_library *library) {
    (void)atomic_fetch_add(&library->disruptions, 1);
}

/* Milliseconds of the monotonic clock. */
uint64_t ch_now(void);

#endif
