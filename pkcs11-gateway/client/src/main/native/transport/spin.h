/*
 * Polls a local socket for a short time before the thread goes to sleep on it. Waking a thread takes about as long as
 * the rest of a round trip, but polling pays off only while the reply comes soon and no other thread needs the core.
 */
#ifndef CRATON_SPIN_H
#define CRATON_SPIN_H

#include <stdint.h>

#include "network.h"

/* What polling has achieved on one connection. All zero at first. */
struct ch_spin {
    uint32_t penalty; /* doubles with each miss and shrinks with each hit */
    uint32_t pause;   /* the number of waits that will not poll */
};

/* Returns when the socket is readable, after limit_us, or at once during a pause after a miss. */
void ch_spin(struct ch_spin *spin, struct ch_socket *socket, uint32_t limit_us);

#endif
