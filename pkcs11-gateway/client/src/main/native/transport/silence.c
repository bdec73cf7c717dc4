#include "silence.h"

#include "handshake.h"

/* A node is silent after three steps: the wait for its reply, and one for each of two probes. */
#define STEPS 3
#define STEPS_PER_ATTEMPT 10
#define MIN_STEP_MS 250
/* The interval at which a waiting thread looks at the probes. */
#define POLL_MS 10

struct wait {
    struct ch_transport *transport;
    struct ch_connection *connection;
    struct ch_reply *reply;
    uint32_t step_ms;
    uint64_t deadline;
    unsigned long long mark; /* the connection's route, as struct ch_silence holds it */
    enum ch_transfer result;
};

/* A probe is a connection without data. The kernel accepts it, but only a running process closes it. */
static void start_probe(const struct wait *wait, struct ch_socket *probe, unsigned node) {
    if (ch_reach(wait->transport, probe, node, wait->step_ms)) {
        ch_socket_end_sending(probe);
    }
}

static bool reports_cut_off(struct ch_socket *probe) {
    return ch_socket_is_readable(probe) && ch_socket_peek(probe) == CH_PROBE_CUT_OFF;
}

/* Waits briefly for the reply. Returns false if the wait is over. */
static bool stays_unanswered(struct wait *wait) {
    wait->result = ch_connection_receive(wait->connection, wait->reply, POLL_MS);
    return wait->result == CH_TIMEOUT && wait->reply->size == 0 && ch_now() < wait->deadline;
}

/* The same, but also false if another thread has heard from the node. */
static bool stays_suspected(struct wait *wait) {
    return stays_unanswered(wait) && atomic_load(&wait->transport->silence.suspected) == wait->mark;
}

/* The clock is read before the sockets, so that a pause of this process does not look like silence. */
static bool ignores_probe(struct wait *wait, struct ch_socket probes[2], unsigned index) {
    uint64_t end = ch_now() + wait->step_ms;
    start_probe(wait, &probes[index], wait->connection->node);
    for (bool is_over = false; !is_over;) {
        is_over = ch_now() + POLL_MS >= end;
        if (!stays_suspected(wait) || ch_socket_is_readable(&probes[0]) || ch_socket_is_readable(&probes[1])) {
            return false;
        }
    }
    return true;
}

/*
 * Returns how many places after the suspect the first gateway that answers is, or 0. If all are slow, the cause is
 * probably the network or a shared machine, and a move would not help. A node that is cut off still answers some calls,
 * and is left only for one that reports within a step of its probe that it is not. Any number of gateways in between may
 * be down.
 */
static unsigned find_alternative(struct wait *wait, bool is_cut_off) {
    uint64_t end = ch_now() + wait->step_ms;
    struct ch_socket probes[CH_MAX_KNOWN];
    unsigned node = wait->connection->node;
    unsigned count = 0;
    unsigned distance = 0;
    do {
        if (count + 1 < ch_gateways_count(wait->transport)) {
            node = ch_gateway_after(wait->transport, node);
            probes[count] = (struct ch_socket)CH_SOCKET_CLOSED;
            start_probe(wait, &probes[count++], node);
            end = ch_now() + wait->step_ms;
        }
        if (is_cut_off ? !stays_unanswered(wait) || ch_now() >= end : !stays_suspected(wait)) {
            break;
        }
        for (unsigned i = count; i > 0; i--) {
            distance = ch_socket_is_readable(&probes[i - 1]) && !(is_cut_off && reports_cut_off(&probes[i - 1])) ? i : distance;
        }
    } while (distance == 0);
    while (count > 0) {
        ch_socket_close(&probes[--count]);
    }
    return distance;
}

static bool has_moved(const struct wait *wait) {
    return atomic_load(&wait->transport->silence.confirmed) == wait->mark;
}

static void move_by(const struct wait *wait, unsigned distance, const char *why) {
    if (distance == 0 || has_moved(wait) || atomic_load(&wait->transport->silence.pinned) != 0) {
        return;
    }
    for (unsigned node = wait->connection->node; distance > 0; distance--) {
        ch_gateway_leave(wait->transport, node, node == wait->connection->node ? why : "skipped");
        node = ch_gateway_after(wait->transport, node);
    }
    atomic_store(&wait->transport->silence.confirmed, wait->mark);
}

static void end_suspicion(const struct wait *wait) {
    atomic_ullong *suspected = &wait->transport->silence.suspected;
    unsigned long long mark = wait->mark;
    if (atomic_load_explicit(suspected, memory_order_relaxed) == mark) {
        (void)atomic_compare_exchange_strong(suspected, &mark, 0);
    }
}

/* One thread probes, and the others wait for its result. */
static void leave_if_silent(struct wait *wait) {
    struct ch_silence *silence = &wait->transport->silence;
    unsigned long long none = 0;
    if (!has_moved(wait) && atomic_compare_exchange_strong(&silence->suspected, &none, wait->mark)) {
        struct ch_socket probes[2] = {CH_SOCKET_CLOSED, CH_SOCKET_CLOSED};
        unsigned distance = ignores_probe(wait, probes, 0) ? find_alternative(wait, false) : 0;
        if (distance > 0 && ignores_probe(wait, probes, 1)) {
            move_by(wait, distance, "does not answer calls or probes");
        }
        end_suspicion(wait);
        ch_socket_close(&probes[0]);
        ch_socket_close(&probes[1]);
    } else {
        while (stays_suspected(wait)) {
        }
    }
}

/* All waiting threads together send one probe per step. */
static void leave_if_cut_off(struct wait *wait) {
    atomic_ullong *next_probe = &wait->transport->silence.next_probe;
    struct ch_socket probe = CH_SOCKET_CLOSED;
    while (wait->result == CH_TIMEOUT && !has_moved(wait) && stays_unanswered(wait)) {
        unsigned long long due = atomic_load(next_probe);
        if (reports_cut_off(&probe)) {
            ch_socket_close(&probe);
            move_by(wait, find_alternative(wait, true), "is cut off from its cluster");
        } else if (ch_now() >= due && atomic_compare_exchange_strong(next_probe, &due, ch_now() + wait->step_ms)) {
            ch_socket_close(&probe);
            start_probe(wait, &probe, wait->connection->node);
        }
    }
    ch_socket_close(&probe);
}

enum ch_transfer ch_receive_unless_silent(struct ch_transport *transport, struct ch_connection *connection, struct ch_reply *reply, uint32_t timeout_ms,
                                          bool was_alive) {
    uint32_t step_ms = transport->config.attempt_timeout_ms / STEPS_PER_ATTEMPT;
    step_ms = step_ms < MIN_STEP_MS ? MIN_STEP_MS : step_ms;
    if (timeout_ms <= STEPS * step_ms) {
        return ch_connection_receive(connection, reply, timeout_ms);
    }
    struct wait wait = {.transport = transport, .connection = connection, .reply = reply, .step_ms = step_ms, .mark = connection->route + 1};
    wait.result = ch_connection_receive(connection, reply, step_ms);
    if (wait.result == CH_TIMEOUT) {
        wait.deadline = ch_now() - step_ms + timeout_ms;
        if (ch_gateways_count(transport) > 1) {
            if (!was_alive) {
                leave_if_silent(&wait);
            }
            leave_if_cut_off(&wait);
        }
        if (wait.result == CH_TIMEOUT && has_moved(&wait)) {
            return CH_SILENT;
        }
    }
    if (wait.result == CH_TIMEOUT) {
        uint64_t now = ch_now();
        wait.result = ch_connection_receive(connection, reply, wait.deadline > now ? (uint32_t)(wait.deadline - now) : 1);
    }
    if (wait.result == CH_DONE) {
        end_suspicion(&wait);
    }
    return wait.result;
}
