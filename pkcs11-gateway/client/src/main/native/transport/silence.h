/* Tells a node that is paused or cut off from one that is slow, long before the attempt timeout (ADR 54). */
#ifndef CRATON_SILENCE_H
#define CRATON_SILENCE_H

#include "connection.h"

/* A node that has lost contact with its cluster sends this byte before it closes a probe. */
#define CH_PROBE_CUT_OFF 0xFF

struct ch_transport;

struct ch_silence {
    /* Both hold a route plus one, or 0: the route whose node a thread is probing, and the last one found silent. */
    atomic_ullong suspected;
    atomic_ullong confirmed;
    /* When a thread may next ask whether the node is cut off. */
    atomic_ullong next_probe;
    /* Multi-part operations that cannot be replayed. While there are any, no node is left early. */
    atomic_uint pinned;
};

/*
 * Like ch_connection_receive, but returns CH_SILENT early if the node is silent or cut off while another one is not. A
 * node that was_alive earlier in this call is left only if it reports that it is cut off.
 */
enum ch_transfer ch_receive_unless_silent(struct ch_transport *transport, struct ch_connection *connection, struct ch_reply *reply, uint32_t timeout_ms,
                                          bool was_alive);

#endif
