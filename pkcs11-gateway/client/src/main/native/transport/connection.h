/* Connections to gateways: a small pool, one connection for one call at a time. */
#ifndef CRATON_CONNECTION_H
#define CRATON_CONNECTION_H

#include <pthread.h>
#include <stdatomic.h>
#include <stdbool.h>
#include <stdint.h>
#include <sys/types.h>

#include "spin.h"
#include "wire_messages.h"

/* Maximum connections per process. Further concurrent calls wait. A gateway accepts 256 in total. */
#define CH_MAX_CONNECTIONS 64
/* Maximum concurrent calls per process. */
#define CH_MAX_CALLS 256

struct ch_library;
struct ch_secure_channel;

enum ch_connection_state { CH_EMPTY, CH_IDLE, CH_BUSY };

struct ch_connection {
    /* Aligned to its own cache line, because each thread tries its own entry first. */
    _Alignas(64) atomic_int state;
    atomic_int fd;
    /* Identifies the socket, so that a descriptor that the application closed and reused is left alone. */
    dev_t device;
    ino_t inode;
    unsigned long long route; /* the gateway route when opened; the handshake sends its move count */
    unsigned node; /* the index of its gateway */
    unsigned failures; /* the node's failure count when the connection was opened */
    uint64_t presence;   /* from the handshake; 0 if the gateway does not know receipts */
    uint64_t generation; /* see receipts.h; 0 before the first request */
    bool is_prohibited;  /* the handshake was refused because the cluster does not admit the application */
    bool is_busy;        /* the node accepted the connection, and then was too slow or asked for a retry */
    uint32_t receive_timeout_ms;
    uint32_t send_timeout_ms;
    uint32_t spin_limit_us; /* 0 for a remote gateway, which never answers in time */
    struct ch_spin spin;
    struct ch_secure_channel *secure; /* NULL for a Unix socket */
};

/* The credentials that identify this process to the cluster. */
struct ch_credentials {
    bool known;
    uint64_t version; /* incremented for each new identity, so that only a rejected one is discarded */
    uint8_t application[CH_APPLICATION_ID_BYTES];
    uint8_t token[CH_RESUME_TOKEN_BYTES];
    uint32_t token_size;
};

struct ch_identity {
    pthread_mutex_t first; /* held during a first handshake, so that there is only one */
    pthread_mutex_t lock;  /* guards credentials; held only to copy them */
    struct ch_credentials credentials;
};

/* An incoming reply. It starts in the caller's memory and moves to the heap if it outgrows that. */
struct ch_reply {
    uint8_t *data;
    size_t size;
    size_t capacity;
    bool on_heap;
};

enum ch_transfer {
    CH_DONE,
    CH_BROKEN, /* closed, or malformed data */
    CH_TIMEOUT, /* any partial data is kept */
    CH_SILENT,  /* see silence.h */
    CH_REFUSED, /* the request was not sent, because the node refused the receipts */
    CH_REPEAT,  /* the request must be sent on another connection; the node has not failed */
};

void ch_connections_init(struct ch_connection *connections);
void ch_identity_init(struct ch_identity *identity);
void ch_identity_free(struct ch_identity *identity);

/*
 * Returns an exclusive connection to the preferred node. Returns NULL if none became free before the deadline, or if
 * the node is unreachable; in that case the next node becomes the preferred one, and *busy is set if the node is running.
 */
struct ch_connection *ch_connection_take(struct ch_library *library, uint64_t deadline, bool *fresh, bool *busy);
/*
 * Returns a connection to the pool. If calls have moved to another node meanwhile, this counts as a move, because the
 * new node must see what the old one has just done.
 */
void ch_connection_release(struct ch_library *library, struct ch_connection *connection);
void ch_connection_drop(struct ch_library *library, struct ch_connection *connection);
/* Closes the socket. The caller still owns the pool entry and must release it. */
void ch_connection_close(struct ch_connection *connection);
enum ch_transfer ch_connection_send(struct ch_connection *connection, const uint8_t *frame, size_t size);
/* Receives one whole frame, continuing from any partial data that a timeout left in reply. */
enum ch_transfer ch_connection_receive(struct ch_connection *connection, struct ch_reply *reply, uint32_t timeout_ms);
void ch_reply_wipe(struct ch_reply *reply);
/* Whether the node answers a handshake. */
bool ch_node_answers(struct ch_library *library, unsigned node);

/* Connects to a node, without TLS or a handshake. Sets errno on failure. */
bool ch_socket_open(struct ch_library *library, struct ch_connection *connection, unsigned node, uint32_t timeout_ms);
/* Opens a connection outside the pool. The caller must close it, even on failure. */
bool ch_connection_open(struct ch_library *library, struct ch_connection *connection);

/* An idle connection to the preferred node without connecting, NULL if there is none. */
struct ch_connection *ch_connection_idle(struct ch_library *library);
/* Shuts down busy connections, which interrupts the calls waiting on them. */
void ch_connections_cut(struct ch_connection *connections);
/*
 * Closes the descriptors that are still ours, without notifying the peer. This is all that a child may do with its
 * parent's connections.
 */
void ch_connections_close(struct ch_connection *connections);
/* Like ch_connections_close, and frees their TLS state. */
void ch_connections_free(struct ch_connection *connections);

#endif
