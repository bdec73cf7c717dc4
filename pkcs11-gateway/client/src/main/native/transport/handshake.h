/* The first exchange on a connection. */
#ifndef CRATON_HANDSHAKE_H
#define CRATON_HANDSHAKE_H

#include <stdbool.h>

#include "connection.h"
#include "frame.h"

/* Presents this process's identity to the node, or obtains a new one. */
bool ch_handshake(struct ch_library *library, struct ch_connection *connection);

#endif
