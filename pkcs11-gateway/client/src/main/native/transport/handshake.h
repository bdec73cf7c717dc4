/* Opens connections: the socket, TLS for a remote node, and the first exchange. */
#ifndef CRATON_HANDSHAKE_H
#define CRATON_HANDSHAKE_H

#include "transport.h"

/* Connects to a node, without TLS or a handshake. Sets errno on failure. */
bool ch_reach(struct ch_transport *transport, struct ch_socket *socket, unsigned node, uint32_t timeout_ms);
/* Connects to a node and presents this process's identity, or obtains a new one. */
bool ch_connect(struct ch_transport *transport, struct ch_connection *connection, unsigned node);
/* Opens a connection outside the pool. The caller must close it, even on failure. */
bool ch_connection_open(struct ch_transport *transport, struct ch_connection *connection);
/* Whether the node answers a handshake. */
bool ch_node_answers(struct ch_transport *transport, unsigned node);

#endif
