#include "silence.h"

#include <poll.h>
#include <sys/socket.h>

#include "library.h"

/* A node is silent after three steps: the wait for its reply, and one for each of two probes. */
#define STEPS 3
#define STEPS_PER_ATTEMPT 10
#define MIN_STEP_MS 250
/* The interval at which a waiting thread looks at the probes. */
#define POLL_MS 10
/* The next gateway may be down, or another address of the same node. */
#define MAX_ALTERNATIVES 4

struct wait {
    struct ch_library *library;
    struct ch_connection *connection;
    struct ch_reply *reply;
    uint32_t step_ms;
    uint64_t deadline;
    unsigned long long mark; /* the connection's route, as struct ch_silence holds it */
    enum ch_transfer result;
};

/* A probe is a connection without data. The kernel accepts it, but only a running process closes it. */
static void start_probe(const struct wait *wait, struct ch_connection *probe, unsigned node) {
    if (ch_socket_open(wait->library, probe, node, wait->step_ms)) {
        (void)shutdown(atomic_load(&probe->fd), SHUT_WR);
    }
}

static bool is_answered(struct ch_connection *probe) {
    struct pollfd closed = {.fd = atomic_load(&probe->fd), .events = POLLIN};
    return poll(&closed, 1, 0) > 0;
}

/* Waits briefly for the reply. Returns false if any thread has heard from the node, or if the wait is over. */
static bool stays_suspected(struct wait *wait) {
    wait->result = ch_connection_receive(wait->connection, wait->reply, POLL_MS);
    return wait->result == CH_TIMEOUT && wait->reply->size == 0 && ch_now() < wait->deadline
        && atomic_load(&wait->library->silence.suspected) == wait->mark;
}

/* The clock is read before the sockets, so that a pause of this process does not look like silence. */
static bool ignores_probe(struct wait *wait, struct ch_connection probes[2], unsigned index) {
    uint64_t end = ch_now() + wait->step_ms;
    start_probe(wait, &probes[index], wait->connection->node);
    for (bool is_over = false; !is_over;) {
        is_over = ch_now() + POLL_MS >= end;
        if (!stays_suspected(wait) || is_answered(&probes[0]) || is_answered(&probes[1])) {
            return false;
        }
    }
    return true;
}

/*
 * Returns how many places after the suspect the first gateway that answers is, or 0. If all are slow, the cause is
 * probably the network or a shared machine, and a move would not help.
 */
static unsigned find_alternative(struct wait *wait) {
    struct ch_connection probes[MAX_ALTERNATIVES];
    unsigned node = wait->connection->node;
    unsigned count = 0;
    unsigned distance = 0;
    do {
        if (count < MAX_ALTERNATIVES && count + 1 < ch_gateways_count(wait->library)) {
            node = ch_gateway_after(wait->library, node);
            probes[count] = (struct ch_connection){.fd = -1};
            start_probe(wait, &probes[count++], node);
        }
        if (!stays_suspected(wait)) {
            break;
        }
        for (unsigned i = count; i > 0; i--) {
            distance = is_answered(&probes[i - 1]) ? i : distance;
        }
    } while (distance == 0);
    while (count > 0) {
        ch_connection_close(&probes[--count]);
    }
    return distance;
}

static void move_by(const struct wait *wait, unsigned distance) {
    for (unsigned node = wait->connection->node; distance > 0; distance--) {
        ch_gateway_leave(wait->library, node, node == wait->connection->node ? "does not answer calls or probes" : "skipped");
        node = ch_gateway_after(wait->library, node);
    }
}

static void end_suspicion(const struct wait *wait) {
    atomic_ullong *suspected = &wait->library->silence.suspected;
    unsigned long long mark = wait->mark;
    if (atomic_load_explicit(suspected, memory_order_relaxed) == mark) {
        (void)atomic_compare_exchange_strong(suspected, &mark, 0);
    }
}

/* One thread probes, and the others wait for its result. */
static bool is_silent(struct wait *wait) {
    struct ch_silence *silence = &wait->library->silence;
    unsigned long long none = 0;
    if (atomic_load(&silence->confirmed) != wait->mark && atomic_compare_exchange_strong(&silence->suspected, &none, wait->mark)) {
        struct ch_connection probes[2] = {{.fd = -1}, {.fd = -1}};
        unsigned distance = ignores_probe(wait, probes, 0) ? find_alternative(wait) : 0;
        if (distance > 0 && ignores_probe(wait, probes, 1) && atomic_load(&silence->pinned) == 0) {
            move_by(wait, distance);
            atomic_store(&silence->confirmed, wait->mark);
        }
        end_suspicion(wait);
        ch_connection_close(&probes[0]);
        ch_connection_close(&probes[1]);
    } else {
        while (stays_suspected(wait)) {
        }
    }
    return wait->result == CH_TIMEOUT && atomic_load(&silence->confirmed) == wait->mark;
}

enum ch_transfer ch_receive_unless_silent(struct ch_library *library, struct ch_connection *connection, struct ch_reply *reply, uint32_t timeout_ms) {
    uint32_t step_ms = library->config.attempt_timeout_ms / STEPS_PER_ATTEMPT;
    step_ms = step_ms < MIN_STEP_MS ? MIN_STEP_MS : step_ms;
    if (timeout_ms <= STEPS * step_ms) {
        return ch_connection_receive(connection, reply, timeout_ms);
    }
    struct wait wait = {.library = library, .connection = connection, .reply = reply, .step_ms = step_ms, .mark = connection->route + 1};
    wait.result = ch_connection_receive(connection, reply, step_ms);
    if (wait.result == CH_TIMEOUT) {
        wait.deadline = ch_now() + timeout_ms - step_ms;
        if (ch_gateways_count(library) > 1 && is_silent(&wait)) {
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
