/* A connection to a gateway, which carries one request and its reply at a time. */
#ifndef CRATON_CONNECTION_H
#define CRATON_CONNECTION_H

#include <stdatomic.h>
#include <stdbool.h>
#include <stdint.h>

#include "network.h"
#include "spin.h"
#include "wire_messages.h"

struct ch_secure_channel;

enum ch_connection_state { CH_EMPTY, CH_IDLE, CH_BUSY };

struct ch_connection {
    /* Aligned to its own cache line, because each thread tries its own entry first. */
    _Alignas(64) atomic_int state;
    struct ch_socket socket;
    unsigned long long route; /* the gateway route when opened; the handshake sends its move count */
    unsigned node; /* the index of its gateway */
    unsigned failures; /* the node's failure count when the connection was opened */
    uint64_t presence;   /* from the handshake; 0 if the gateway does not know receipts */
    uint64_t generation; /* see receipts.h; 0 before the first request */
    bool is_prohibited;  /* the handshake was refused because the cluster does not admit the application */
    bool is_busy;        /* the node accepted the connection, and then was too slow or asked for a retry */
    uint32_t spin_limit_us; /* 0 for a remote gateway, which never answers in time */
    struct ch_spin spin;
    struct ch_secure_channel *secure; /* NULL for a Unix socket */
};

#define CH_CONNECTION_CLOSED {.socket = CH_SOCKET_CLOSED}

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

/* Closes the socket. The owner of a pool entry must still release it. */
void ch_connection_close(struct ch_connection *connection);
enum ch_transfer ch_connection_send(struct ch_connection *connection, const uint8_t *frame, size_t size);
/* Receives one whole frame, continuing from any partial data that a timeout left in reply. */
enum ch_transfer ch_connection_receive(struct ch_connection *connection, struct ch_reply *reply, uint32_t timeout_ms);
void ch_reply_wipe(struct ch_reply *reply);

#endif
