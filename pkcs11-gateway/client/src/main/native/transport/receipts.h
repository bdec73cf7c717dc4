/*
 * The receipts that this process holds: changes of session objects that a node has acknowledged and perhaps not
 * committed. presentation.h hands them back to the cluster.
 *
 * A generation is a time in which one gateway knows all receipts. It ends with a move, and when the gateway reports
 * another presence, as it does after a restart. A generation carries no request until the receipts of earlier ones have
 * been presented, and the replies of a generation that has ended add no receipt.
 */
#ifndef CRATON_RECEIPTS_H
#define CRATON_RECEIPTS_H

#include <stdatomic.h>
#include <stdbool.h>
#include <stdint.h>

#include "lock.h"
#include "wire_messages.h"

/* With this much memory in use, the process asks for no more receipts. Each call in flight may still add one. */
#define CH_MAX_HELD_BYTES (32U * 1024 * 1024)
/* Sessions in one request. A node takes each of them over, and a request that times out drops no receipt. */
#define CH_MAX_PRESENTED_SESSIONS 128U

struct ch_connection;
struct ch_transport;
struct ch_held_session;

struct ch_receipts {
    ch_mutex lock; /* guards everything but the reads of the atomic fields; never held during I/O */
    struct ch_held_session *sessions; /* ordered by handle; each has at least one receipt */
    size_t count;
    size_t capacity;
    uint64_t mark; /* increases with each entry that is added to sessions */
    atomic_size_t bytes;
    /* The current generation, 0 before the first, and the route and presence that it stands for. */
    uint64_t generation;
    unsigned long long route;
    uint64_t presence;
    bool is_presenting;       /* a thread is presenting the receipts for the current generation */
    atomic_ullong presented;  /* the current generation once they have been presented, otherwise 0 */
    atomic_ullong next_check; /* when to ask next which receipts can be dropped */
};

/* What a connection has to do before it carries a request. */
enum ch_admission {
    CH_ADMITTED,
    CH_MUST_PRESENT, /* and then call ch_receipts_presented */
    CH_MUST_WAIT,    /* another thread is presenting */
    CH_MUST_RECONNECT,
};

/* A position in the receipts, which are ordered by session and version. It stays valid when receipts are dropped. */
struct ch_receipt_cursor {
    uint64_t session;
    uint64_t version;
    uint64_t idle_since; /* sessions that got a receipt after this time are skipped */
};

void ch_receipts_init(struct ch_receipts *receipts);
void ch_receipts_free(struct ch_receipts *receipts);
bool ch_receipts_are_full(const struct ch_receipts *receipts);

/* Assigns the connection to the current generation, or begins a new one. */
enum ch_admission ch_receipts_admit(struct ch_transport *transport, struct ch_connection *connection);
/* Ends the presentation that ch_receipts_admit asked for. If it failed, the next connection tries again. */
void ch_receipts_presented(struct ch_receipts *receipts, const struct ch_connection *connection, bool succeeded);
/*
 * Keeps the receipts of a reply, which may be none. Returns false if the connection's generation has ended or memory is
 * exhausted. The application must then not see the reply.
 */
bool ch_receipts_keep(struct ch_transport *transport, const struct ch_connection *connection, const struct ch_receipt_list *issued);
void ch_receipts_drop(struct ch_receipts *receipts, const struct ch_committed_version_list *committed);
/* Call only for a session that has ended in the cluster. */
void ch_receipts_drop_session(struct ch_receipts *receipts, uint64_t handle);
/* The present moment, for ch_receipts_drop_slot. */
uint64_t ch_receipts_mark(struct ch_receipts *receipts);
/* Drops the receipts of the slot's sessions that already had some at the mark. */
void ch_receipts_drop_slot(struct ch_receipts *receipts, uint32_t slot, uint64_t mark);
/* Encodes the receipts after the cursor, as many as fit into one request, and advances it. Returns their number. */
uint32_t ch_receipts_put(struct ch_receipts *receipts, struct ch_receipt_cursor *cursor, struct ch_writer *out);

#endif
