/* The connections of a process. A call has one to itself until its reply has arrived. */
#ifndef CRATON_POOL_H
#define CRATON_POOL_H

#include "transport.h"

void ch_connections_init(struct ch_connection *connections);

/*
 * Returns an exclusive connection to the preferred node. Returns NULL if none became free before the deadline, or if
 * the node is unreachable; in that case the next node becomes the preferred one, and *busy is set if the node is running.
 */
struct ch_connection *ch_connection_take(struct ch_transport *transport, uint64_t deadline, bool *fresh, bool *busy);
/*
 * Returns a connection to the pool. If calls have moved to another node meanwhile, this counts as a move, because the
 * new node must see what the old one has just done.
 */
void ch_connection_release(struct ch_transport *transport, struct ch_connection *connection);
void ch_connection_drop(struct ch_connection *connection);

/* An idle connection to the preferred node without connecting, NULL if there is none. */
struct ch_connection *ch_connection_idle(struct ch_transport *transport);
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
