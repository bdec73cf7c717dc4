/* Everything that a process knows about its gateways and the calls in flight. It knows no sessions and no objects. */
#ifndef CRATON_TRANSPORT_H
#define CRATON_TRANSPORT_H

#include <stdatomic.h>
#include <stdbool.h>
#include <stdint.h>

#include "clock.h"
#include "config.h"
#include "connection.h"
#include "gateways.h"
#include "lock.h"
#include "receipts.h"
#include "remote.h"
#include "secure_context.h"
#include "silence.h"

/* Maximum connections per process. Further concurrent calls wait. A gateway accepts 256 in total. */
#define CH_MAX_CONNECTIONS 64
/* Maximum concurrent calls per process. */
#define CH_MAX_CALLS 256

/* The credentials that identify this process to the cluster. */
struct ch_credentials {
    bool known;
    uint64_t version; /* incremented for each new identity, so that only a rejected one is discarded */
    uint8_t application[CH_APPLICATION_ID_BYTES];
    uint8_t token[CH_RESUME_TOKEN_BYTES];
    uint32_t token_size;
};

struct ch_identity {
    ch_mutex first; /* held during a first handshake, so that there is only one */
    ch_mutex lock;  /* guards credentials; held only to copy them */
    struct ch_credentials credentials;
};

struct ch_transport {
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
    /* Counts the replies with CKR_MECHANISM_INVALID, which can mean that the policy of a token has changed. */
    atomic_uint refused_mechanisms;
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
    /* The version stamp in the last reply about each token. Data cached under another stamp is not used. */
    atomic_ullong stamps[CH_MAX_SLOTS];
    atomic_ullong stamped[CH_MAX_SLOTS]; /* ch_now() of that reply */
    atomic_bool closing;
    ch_mutex lock; /* only for the condition */
    ch_condition closed;
};

/* Whether C_Finalize is waiting: calls should end. */
static inline bool ch_closing(const struct ch_transport *transport) {
    return atomic_load_explicit(&transport->closing, memory_order_relaxed);
}

/* Sleeps for the given time. Returns false immediately when C_Finalize is called. */
bool ch_pause(struct ch_transport *transport, uint64_t milliseconds);
/* Waits until C_Finalize. */
void ch_wait_for_end(struct ch_transport *transport);
/* Ends these waits. */
void ch_begin_closing(struct ch_transport *transport);

/* Prevents the reuse of all sessions that exist now. */
static inline void ch_disrupted(struct ch_transport *transport) {
    (void)atomic_fetch_add(&transport->disruptions, 1);
}

#endif
