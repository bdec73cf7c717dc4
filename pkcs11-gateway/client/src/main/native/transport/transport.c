#include "transport.h"

bool ch_pause(struct ch_transport *transport, uint64_t milliseconds) {
    uint64_t deadline = ch_now() + milliseconds;
    ch_lock(&transport->lock);
    if (!ch_closing(transport)) {
        ch_wait_until(&transport->closed, &transport->lock, deadline);
    }
    ch_unlock(&transport->lock);
    return !ch_closing(transport);
}

void ch_wait_for_end(struct ch_transport *transport) {
    ch_lock(&transport->lock);
    while (!ch_closing(transport)) {
        ch_wait(&transport->closed, &transport->lock);
    }
    ch_unlock(&transport->lock);
}

void ch_begin_closing(struct ch_transport *transport) {
    ch_lock(&transport->lock);
    atomic_store(&transport->closing, true);
    ch_broadcast(&transport->closed);
    ch_unlock(&transport->lock);
}
