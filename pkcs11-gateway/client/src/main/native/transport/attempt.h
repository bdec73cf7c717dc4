/* A request with its reply, and one attempt to exchange them on a connection. call.h repeats the attempts. */
#ifndef CRATON_ATTEMPT_H
#define CRATON_ATTEMPT_H

#include "frame.h"
#include "pkcs11.h"
#include "transport.h"

/* Multiplies the timeouts of a slow call. */
#define CH_SLOW_FACTOR 4

enum ch_effort {
    CH_ORDINARY,
    CH_SLOW,   /* PIN checks and calls that wait for leases: longer timeouts while the node answers probes */
    CH_LONG,   /* key creation, which may take minutes: waits, up to a limit, while the node answers probes */
    CH_BRIEF,  /* tries each node once; before the first connection, it waits for a node that is busy */
    CH_ONCE,   /* must not be sent twice: a broken connection gives CH_LOST */
    CH_ONCE_SLOW, /* like CH_ONCE, with the timeouts of CH_SLOW */
    CH_OPTIONAL, /* one attempt at one node: anything but its answer gives CH_LOST */
};

struct ch_call {
    struct ch_transport *transport;
    struct ch_writer out;
    struct ch_reply reply;
    struct ch_reader body;
    uint16_t type;
    uint8_t request_memory[2048];
    uint8_t reply_memory[2048];
};

/* The retry state of a call. */
struct ch_attempt {
    struct ch_call *call;
    enum ch_effort effort;
    uint64_t deadline;
    uint64_t latest; /* hard limit for extensions of the deadline */
    uint64_t cutoff; /* if no node is reachable, the call ends this many milliseconds before the deadline */
    uint64_t sequence;
    bool was_sent;  /* a node may have seen the sequence, so it must not change */
    unsigned entry; /* index into in_flight */
    uint64_t pause;
    struct ch_connection *connection; /* while a reply is awaited */
    bool fresh;                       /* the connection was opened for this call */
    unsigned unreachable; /* consecutive nodes that could not be reached */
    unsigned refused;     /* consecutive refusals with the retry flag */
    unsigned closed;      /* consecutive new connections that were closed without a reply */
    unsigned unavailable;    /* consecutive nodes that were unreachable, timed out or had no majority */
    CK_RV no_majority;    /* the code returned by a node without a majority, or CKR_OK */
    struct ch_reply_header header;
    bool wants_receipt;    /* the latest attempt carries CH_REQUEST_RECEIPT */
    bool may_miss_receipt; /* some attempt carried it, and no reply has told the result */
    bool follows_receipt;  /* an attempt before the latest one carried it */
    unsigned long long receipt_route; /* of the latest attempt that carried it */
    unsigned probes;   /* successful probes of the node while this connection is silent */
    unsigned max_probes;       /* probes after which the request is resent on a new connection */
    bool is_asynchronous;
    /* For asynchronous calls: when the call was last polled, and when its node was last known to be alive. */
    uint64_t polled;
    uint64_t probed;
};

/* Starts the request: the caller encodes its body into call->out. */
void ch_call_begin(struct ch_call *call, struct ch_transport *transport, uint16_t type);
/* CKR_OK if the body was read to its end without failure, else CKR_DEVICE_ERROR. */
CK_RV ch_call_read(struct ch_call *call);
/* Wipes request and reply. */
void ch_call_end(struct ch_call *call);

/* Sends the request on attempt->connection. */
enum ch_transfer ch_attempt_transmit(struct ch_attempt *attempt);
/* Waits for the reply. A slow call keeps waiting while the node answers probes. */
enum ch_transfer ch_attempt_wait(struct ch_attempt *attempt);
/* Reads the header of the reply, and checks that it answers the request. */
bool ch_attempt_matches(struct ch_attempt *attempt);
/* Probes the node with a handshake on another connection. If it answers, it may still be working on the request. */
bool ch_attempt_probe(struct ch_attempt *attempt);
/*
 * A connection can be dead while its node is alive. So a CH_LONG request is periodically resent on a new connection,
 * where it joins the work already in progress. This does not count as a node failure.
 */
bool ch_attempt_should_reconnect(struct ch_attempt *attempt);

/*
 * Sends another request once, on the attempt's connection and within its deadline. After CH_DONE, attempt->header and
 * call->body hold the reply.
 */
enum ch_transfer ch_call_before(struct ch_attempt *attempt, struct ch_call *call);

#endif
