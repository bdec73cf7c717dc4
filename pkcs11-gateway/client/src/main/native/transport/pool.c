#include "pool.h"

#include "handshake.h"
#include "this_process.h"

/* After this many polls of a millisecond, a thread that waits for a connection goes before the others. */
#define STARVING_POLLS 200

void ch_connections_init(struct ch_connection *connections) {
    for (unsigned i = 0; i < CH_MAX_CONNECTIONS; i++) {
        atomic_store(&connections[i].socket.fd, -1);
    }
}

static bool claim(struct ch_connection *connection, int from) {
    return atomic_load_explicit(&connection->state, memory_order_relaxed) == from
        && atomic_compare_exchange_strong(&connection->state, &from, CH_BUSY);
}

/* The pool index that this thread tries first. Hashing spreads threads over the pool. */
static unsigned first_index(void) {
    return (unsigned)((ch_thread_id() * 0x9E3779B97F4A7C15ULL) >> 58) % CH_MAX_CONNECTIONS;
}

/* Whether the connection is still usable: the route is unchanged and its node has not failed since it was opened. */
static bool is_current(struct ch_transport *transport, const struct ch_connection *connection) {
    return connection->route == atomic_load(&transport->gateways.route)
        && connection->failures == atomic_load(&transport->gateways.failures[connection->node])
        && ch_socket_is_ours(&connection->socket);
}

static struct ch_connection *claim_any(struct ch_transport *transport, unsigned first, int state) {
    for (unsigned i = 0; i < CH_MAX_CONNECTIONS; i++) {
        struct ch_connection *connection = &transport->connections[(first + i) % CH_MAX_CONNECTIONS];
        if (claim(connection, state)) {
            return connection;
        }
    }
    return NULL;
}

struct ch_connection *ch_connection_idle(struct ch_transport *transport) {
    struct ch_connection *connection;
    while ((connection = claim_any(transport, first_index(), CH_IDLE)) != NULL && !is_current(transport, connection)) {
        ch_connection_drop(connection);
    }
    return connection;
}

static struct ch_connection *claim_free(struct ch_transport *transport) {
    unsigned first = first_index();
    struct ch_connection *connection = claim_any(transport, first, CH_IDLE);
    return connection == NULL ? claim_any(transport, first, CH_EMPTY) : connection;
}

/*
 * Nothing signals a release, so a thread polls while all connections are busy. A thread that makes calls in a loop would
 * always get its own connection back first, so it stands back while another one is starving.
 */
static struct ch_connection *claim_entry(struct ch_transport *transport, uint64_t deadline) {
    struct ch_connection *connection = NULL;
    unsigned polls = 0;
    while (!ch_closing(transport)) {
        if (polls >= STARVING_POLLS || atomic_load_explicit(&transport->starving, memory_order_relaxed) == 0) {
            connection = claim_free(transport);
        }
        if (connection != NULL || ch_now() >= deadline) {
            break;
        }
        if (++polls == STARVING_POLLS) {
            (void)atomic_fetch_add(&transport->starving, 1);
        }
        (void)ch_pause(transport, 1);
    }
    if (polls >= STARVING_POLLS) {
        (void)atomic_fetch_sub(&transport->starving, 1);
    }
    return connection;
}

/*
 * Claims a pool entry to replace an outdated connection. The old one stays open meanwhile, so that the application
 * always has a connection. If the pool is full, reuses the old entry.
 */
static struct ch_connection *claim_replacement(struct ch_transport *transport, struct ch_connection *old) {
    struct ch_connection *connection = claim_any(transport, first_index(), CH_EMPTY);
    if (connection == NULL) {
        ch_connection_close(old);
    }
    return connection == NULL ? old : connection;
}

struct ch_connection *ch_connection_take(struct ch_transport *transport, uint64_t deadline, bool *fresh, bool *busy) {
    struct ch_connection *old = claim_entry(transport, deadline);
    struct ch_connection *connection = old;
    if (old == NULL) {
        return NULL;
    }
    if (ch_socket_is_open(&old->socket)) {
        if (is_current(transport, old)) {
            *fresh = false;
            return old;
        }
        connection = claim_replacement(transport, old);
    }
    *fresh = true;
    connection->route = atomic_load(&transport->gateways.route);
    unsigned node = ch_gateway_of(connection->route);
    connection->is_prohibited = false;
    connection->is_busy = false;
    bool connected = ch_connect(transport, connection, node);
    if (connection->is_prohibited) {
        (void)atomic_fetch_or(&transport->gateways.prohibited, 1ULL << node);
    } else {
        (void)atomic_fetch_and(&transport->gateways.prohibited, ~(1ULL << node));
    }
    if (!connected) {
        *busy = connection->is_busy;
        atomic_store(&old->state, CH_IDLE);
        atomic_store(&connection->state, CH_EMPTY); /* may be the same entry as old */
        ch_gateway_failed(transport, node, "cannot be reached");
        return NULL;
    }
    if (connection != old) {
        ch_connection_drop(old);
    }
    return connection;
}

void ch_connection_release(struct ch_transport *transport, struct ch_connection *connection) {
    unsigned long long route = atomic_load(&transport->gateways.route);
    if (connection->route == route) {
        atomic_store(&connection->state, CH_IDLE);
        return;
    }
    if (ch_gateway_of(route) != connection->node) {
        ch_count_move(&transport->gateways);
    }
    ch_connection_drop(connection);
}

void ch_connection_drop(struct ch_connection *connection) {
    ch_connection_close(connection);
    atomic_store(&connection->state, CH_EMPTY);
}

void ch_connections_cut(struct ch_connection *connections) {
    for (unsigned i = 0; i < CH_MAX_CONNECTIONS; i++) {
        if (atomic_load(&connections[i].state) == CH_BUSY) {
            ch_socket_interrupt(&connections[i].socket);
        }
    }
}

void ch_connections_close(struct ch_connection *connections) {
    for (unsigned i = 0; i < CH_MAX_CONNECTIONS; i++) {
        if (ch_socket_is_open(&connections[i].socket)) {
            ch_socket_close(&connections[i].socket);
        }
    }
}

void ch_connections_free(struct ch_connection *connections) {
    for (unsigned i = 0; i < CH_MAX_CONNECTIONS; i++) {
        ch_connection_close(&connections[i]);
    }
}
