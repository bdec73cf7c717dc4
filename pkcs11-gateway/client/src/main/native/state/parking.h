/*
 * Opens and closes sessions in the cluster, and reuses closed ones (ADR 15). A session that the application closes is
 * parked if the node agrees: it stays open in the cluster, and the next C_OpenSession resumes it without a commit.
 */
#ifndef CRATON_PARKING_H
#define CRATON_PARKING_H

#include <stdbool.h>
#include <stdint.h>

#include "lock.h"
#include "operation.h"
#include "pkcs11.h"
#include "wire_messages.h"

/* Further sessions are closed at once. This bounds the work of a call that must close all parked sessions. */
#define CH_MAX_PARKED 64
/* A session that has generated more IVs is closed, so that the next user of its counter has almost the whole range. */
#define CH_MAX_PARKED_IVS 1024

struct ch_library;
struct ch_session;

struct ch_parked {
    uint64_t handle;
    uint32_t slot;
    bool read_write;
    bool stale;   /* must not be resumed, and may still be open in the cluster */
    bool closing; /* a thread is closing it */
    uint64_t epoch;
    /* The IV counter belongs to the cluster's handle, so it continues. */
    uint64_t ivs;
    struct ch_first_iv first_iv;
};

struct ch_parking {
    ch_mutex lock;        /* never held during a call; no other lock is taken under it */
    unsigned open[CH_MAX_SLOTS]; /* the application's sessions that are open in the cluster and not parked */
    unsigned count;
    unsigned reserved;                      /* entries for sessions that are being parked or resumed */
    struct ch_parked parked[CH_MAX_PARKED]; /* the newest last */
};

enum ch_parked_kind {
    CH_PARKED_ALL,
    CH_PARKED_READ_ONLY,
    CH_PARKED_STALE, /* except those that another thread is closing */
};

void ch_parking_init(struct ch_parking *parking);
void ch_parking_free(struct ch_parking *parking);

/* Gives the session a handle of the cluster. If brief is set, tries each node only once. */
CK_RV ch_parking_open(struct ch_session *session, bool brief);
/* Parks or closes the session and clears its handle. After a failure it may keep the handle, and is then still open. */
CK_RV ch_parking_close(struct ch_session *session);
/* Call when a session is dropped because the cluster no longer knows it. Only the first call counts. */
void ch_parking_lost(struct ch_session *session);
/* Closes parked sessions before a request whose answer would reveal them. Stops at the first failure. */
CK_RV ch_parking_clear(struct ch_library *library, uint32_t slot, enum ch_parked_kind kind);

#endif
