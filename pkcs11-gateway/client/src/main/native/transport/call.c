#include "call.h"

#include <string.h>

#include "discovery.h"
#include "handshake.h"
#include "log.h"
#include "pool.h"
#include "presentation.h"
#include "rule.h"
#include "this_process.h"

/* Backoff before a retry. It doubles each time, up to the limit. */
#define FIRST_PAUSE_MS 5
#define LONGEST_PAUSE_MS 100
/* Consecutive retryable refusals from one node before the call moves to another. */
#define MAX_REFUSALS 4
/* Consecutive new connections closed without a reply before the request itself is assumed to be the cause. */
#define MAX_CLOSED 4
/* Multiplies the timeout of a call that creates keys, as long as its node answers probes. */
#define LONG_FACTOR 60
/* Call timeout while no gateway is reachable. Each gateway is still tried at least once. */
#define OUTAGE_MS 1000
#define GOODBYE_MS 200
/* The oldest unanswered request number is recomputed once per this many calls. */
#define OLDEST_EVERY 64

enum verdict { ANSWERED, AGAIN, AGAIN_AFTER_PAUSE, LOST };

/*
 * Assigns a request number. A lower bound is published in in_flight first, so that no other thread can miss the call.
 */
static bool take_number(struct ch_transport *transport, struct ch_attempt *attempt) {
    unsigned first = (unsigned)(ch_thread_id() >> 12);
    for (unsigned i = 0; i < CH_MAX_CALLS; i++) {
        unsigned entry = (first + i) % CH_MAX_CALLS;
        unsigned long long unused = 0;
        unsigned long long bound = atomic_load(&transport->sequence) + 1;
        if (atomic_load_explicit(&transport->in_flight[entry], memory_order_relaxed) == 0
            && atomic_compare_exchange_strong(&transport->in_flight[entry], &unused, bound)) {
            attempt->entry = entry;
            attempt->sequence = atomic_fetch_add(&transport->sequence, 1) + 1;
            return true;
        }
    }
    return false;
}

/* A search needs the exact number: it waits for the commit of every change whose receipt may not have arrived. */
static uint64_t oldest_unanswered(const struct ch_attempt *attempt) {
    struct ch_transport *transport = attempt->call->transport;
    if (attempt->sequence % OLDEST_EVERY != 0 && attempt->call->type != CH_TYPE_FIND_OBJECTS) {
        uint64_t known = atomic_load_explicit(&transport->oldest, memory_order_relaxed);
        return known == 0 ? 1 : known;
    }
    unsigned long long oldest = atomic_load(&transport->sequence) + 1;
    for (unsigned i = 0; i < CH_MAX_CALLS; i++) {
        unsigned long long bound = atomic_load(&transport->in_flight[i]);
        if (bound != 0 && bound < oldest) {
            oldest = bound;
        }
    }
    atomic_store(&transport->oldest, oldest);
    return oldest;
}

CH_THREAD_LOCAL unsigned ch_indicator;

static enum verdict classify_reply(struct ch_attempt *attempt, unsigned node) {
    struct ch_call *call = attempt->call;
    if ((attempt->header.flags & CH_FLAG_RETRY) == 0) {
        ch_indicator |= attempt->header.flags & (CH_FLAG_APPROVED | CH_FLAG_NOT_APPROVED);
        bool by_rule = (attempt->header.flags & CH_FLAG_RULE) != 0;
        if (by_rule) {
            ch_log_rule(attempt, node);
        }
        /* A rule, such as a rate limit, refuses a repeated request without looking for the result of an earlier attempt. */
        attempt->may_miss_receipt &= attempt->header.code == CKR_DEVICE_ERROR || (by_rule && attempt->follows_receipt);
        return ANSWERED;
    }
    call->reply.size = 0;
    attempt->closed = 0;
    if ((attempt->header.flags & CH_FLAG_NO_MAJORITY) != 0) {
        attempt->unavailable++;
        attempt->no_majority = attempt->header.code;
        ch_gateway_leave(call->transport, node, "cannot reach a majority");
        return AGAIN;
    }
    attempt->unavailable = 0;
    attempt->no_majority = CKR_OK;
    if (++attempt->refused % MAX_REFUSALS == 0) {
        ch_gateway_failed(call->transport, node, "keeps refusing requests");
    }
    return AGAIN_AFTER_PAUSE;
}

/*
 * Nodes keep the results of a limited number of changes, and refuse a request that is older than all of them. A call that
 * was overtaken while it waited for a connection therefore takes a new number. Its bound in in_flight stays valid.
 */
static void renumber_if_overtaken(struct ch_attempt *attempt) {
    struct ch_transport *transport = attempt->call->transport;
    if (!attempt->was_sent && atomic_load(&transport->sequence) - attempt->sequence > CH_MAX_CONNECTIONS) {
        attempt->sequence = atomic_fetch_add(&transport->sequence, 1) + 1;
        ch_patch_u64(&attempt->call->out, CH_SEQUENCE_AT, attempt->sequence);
    }
}

/* Sends the request on an exclusive connection. attempt->connection is NULL afterwards if no node was reachable. */
static enum ch_transfer send_request(struct ch_attempt *attempt) {
    struct ch_transport *transport = attempt->call->transport;
    bool busy = false;
    attempt->fresh = false;
    attempt->connection = ch_connection_take(transport, attempt->deadline, &attempt->fresh, &busy);
    if (attempt->connection == NULL) {
        if (busy && attempt->effort == CH_BRIEF && !atomic_load(&transport->connected)) {
            attempt->cutoff = 0; /* most programs look for their token only once, when they start */
        }
        return CH_BROKEN;
    }
    attempt->unreachable = 0;
    if (atomic_load_explicit(&transport->outage, memory_order_relaxed)) {
        atomic_store(&transport->outage, false);
    }
    enum ch_transfer presented = ch_present_receipts(attempt);
    if (presented != CH_DONE) {
        return presented;
    }
    renumber_if_overtaken(attempt);
    attempt->was_sent = true;
    attempt->follows_receipt = attempt->may_miss_receipt;
    attempt->wants_receipt = ch_wants_receipt(attempt);
    if (attempt->wants_receipt) {
        attempt->may_miss_receipt = true;
        attempt->receipt_route = attempt->connection->route;
    }
    return ch_attempt_transmit(attempt);
}

/*
 * A node that asks for a retry has done nothing, so a late reply of this kind is no move. If calls still go to this
 * node, the reply may only mean that the connection is from before a move.
 */
static enum verdict settle_reply(struct ch_attempt *attempt, struct ch_connection *connection) {
    struct ch_transport *transport = attempt->call->transport;
    unsigned node = connection->node;
    unsigned long long route = atomic_load(&transport->gateways.route);
    if ((attempt->header.flags & CH_FLAG_RETRY) != 0 && connection->route != route) {
        ch_connection_drop(connection);
        return ch_gateway_of(route) == node ? AGAIN : classify_reply(attempt, node);
    }
    if ((attempt->header.flags & CH_FLAG_GATEWAYS) != 0) {
        ch_gateways_fetch(transport, connection);
    }
    ch_connection_release(transport, connection);
    return classify_reply(attempt, node);
}

/* Releases the connection and classifies the outcome of the attempt. */
static enum verdict settle(struct ch_attempt *attempt, enum ch_transfer result) {
    struct ch_transport *transport = attempt->call->transport;
    struct ch_connection *connection = attempt->connection;
    if (connection == NULL) {
        attempt->unreachable++;
        attempt->unavailable++;
        return attempt->unreachable % ch_gateways_count(transport) == 0 ? AGAIN_AFTER_PAUSE : AGAIN;
    }
    unsigned node = connection->node;
    if (result == CH_DONE) {
        result = ch_attempt_matches(attempt) ? ch_accept_receipt(attempt) : CH_BROKEN;
    }
    attempt->connection = NULL;
    if (result == CH_DONE || result == CH_REFUSED) {
        return settle_reply(attempt, connection);
    }
    ch_connection_drop(connection);
    if (result == CH_REPEAT) {
        return AGAIN;
    }
    if (result == CH_TIMEOUT || result == CH_SILENT) {
        attempt->unavailable++;
        ch_gateway_failed(transport, node, "does not answer");
    } else if (attempt->fresh) {
        attempt->closed++;
        ch_gateway_failed(transport, node, "closed the connection");
    }
    /* An idle connection may predate a restart of the gateway, so the same node is tried once more. */
    return attempt->effort == CH_ONCE || attempt->effort == CH_ONCE_SLOW ? LOST : AGAIN;
}

_Static_assert(CH_MAX_KNOWN <= 64, "each gateway has one bit");

static bool is_prohibited_everywhere(struct ch_transport *transport) {
    unsigned refusing = 0;
    for (unsigned long long bits = atomic_load(&transport->gateways.prohibited); bits != 0; bits &= bits - 1) {
        refusing++;
    }
    return refusing >= ch_gateways_count(transport);
}

/*
 * Decides whether to retry an unanswered call, and backs off if necessary. Returns CKR_OK to retry, or the call's final
 * error.
 */
static CK_RV prepare_retry(struct ch_attempt *attempt, enum verdict verdict) {
    struct ch_transport *transport = attempt->call->transport;
    ch_disrupted(transport);
    if (ch_closing(transport)) {
        return CKR_CRYPTOKI_NOT_INITIALIZED;
    }
    if (verdict == LOST || attempt->effort == CH_OPTIONAL) {
        return CH_LOST;
    }
    if (attempt->no_majority != CKR_OK && attempt->unavailable >= ch_gateways_count(transport)) {
        return attempt->no_majority; /* every node has been tried, so waiting would not help */
    }
    if (attempt->closed >= MAX_CLOSED) {
        ch_log(&transport->config, "giving up on a call: %u connections were closed without a reply", attempt->closed);
        return CKR_DEVICE_ERROR;
    }
    bool none_reached = attempt->unreachable >= ch_gateways_count(transport);
    if (none_reached && is_prohibited_everywhere(transport)) {
        if (!atomic_load(&transport->refused_unchecked)) {
            ch_log(&transport->config, "the cluster does not admit this application: it is not registered, or revoked");
        }
        /* A program that retries in a loop must not keep the nodes busy with TLS handshakes. */
        return ch_pause(transport, LONGEST_PAUSE_MS) ? CKR_DEVICE_ERROR : CKR_CRYPTOKI_NOT_INITIALIZED;
    }
    uint64_t next = ch_now() + (verdict == AGAIN ? 0 : attempt->pause);
    if (next + (none_reached ? attempt->cutoff : 0) >= attempt->deadline) {
        ch_log(&transport->config, "no gateway answered a request of type %u in time (call_timeout_ms = %u)", attempt->call->type,
               transport->config.call_timeout_ms);
        if (none_reached && attempt->effort != CH_BRIEF) {
            atomic_store(&transport->outage, true);
        }
        return CKR_DEVICE_ERROR;
    }
    if (verdict == AGAIN_AFTER_PAUSE) {
        if (!ch_pause(transport, attempt->pause)) {
            return CKR_CRYPTOKI_NOT_INITIALIZED;
        }
        attempt->pause = attempt->pause * 2 > LONGEST_PAUSE_MS ? LONGEST_PAUSE_MS : attempt->pause * 2;
    }
    return CKR_OK;
}

static CK_RV run(struct ch_attempt *attempt) {
    for (;;) {
        enum ch_transfer result = send_request(attempt);
        enum verdict verdict = settle(attempt, result == CH_DONE ? ch_attempt_wait(attempt) : result);
        if (verdict == ANSWERED) {
            return attempt->header.code;
        }
        CK_RV rv = prepare_retry(attempt, verdict);
        if (rv != CKR_OK) {
            return rv;
        }
    }
}

/* Finishes the frame and takes a number. */
static CK_RV prepare(struct ch_attempt *attempt, struct ch_call *call, enum ch_effort effort) {
    struct ch_transport *transport = call->transport;
    uint64_t budget = transport->config.call_timeout_ms;
    *attempt = (struct ch_attempt){.call = call, .effort = effort, .pause = FIRST_PAUSE_MS, .max_probes = CH_SLOW_FACTOR};
    if (transport->config.nodes == 0) {
        return CKR_DEVICE_REMOVED; /* no usable configuration */
    }
    if (!ch_finish_frame(&call->out)) {
        return CKR_ARGUMENTS_BAD; /* more than a frame can hold */
    }
    attempt->latest = ch_now() + budget * LONG_FACTOR;
    budget = effort == CH_SLOW || effort == CH_ONCE_SLOW || effort == CH_LONG ? budget * CH_SLOW_FACTOR : budget;
    if (effort == CH_BRIEF) {
        attempt->cutoff = budget;
    } else if (atomic_load_explicit(&transport->outage, memory_order_relaxed) && budget > OUTAGE_MS) {
        attempt->cutoff = budget - OUTAGE_MS;
    }
    attempt->deadline = ch_now() + budget;
    if (!take_number(transport, attempt)) {
        return CKR_DEVICE_ERROR; /* more calls at once than CH_MAX_CALLS */
    }
    ch_patch_u64(&call->out, CH_SEQUENCE_AT, attempt->sequence);
    ch_patch_u64(&call->out, CH_OLDEST_AT, oldest_unanswered(attempt));
    return CKR_OK;
}

/*
 * Nodes assume that the process has the receipts of all requests before its oldest unanswered one. If one may be missing,
 * a move makes the node commit or discard that change before the application can see it.
 */
static void release_number(struct ch_attempt *attempt) {
    struct ch_transport *transport = attempt->call->transport;
    if (attempt->may_miss_receipt && attempt->receipt_route == atomic_load(&transport->gateways.route)) {
        ch_count_move(&transport->gateways);
    }
    atomic_store(&transport->in_flight[attempt->entry], 0);
}

/* Every reply comes here, and most change nothing. Without a write, threads do not compete for the cache line. */
static void update(atomic_ullong *shared, uint64_t value) {
    if (atomic_load_explicit(shared, memory_order_relaxed) != value) {
        atomic_store(shared, value);
    }
}

static void record_stamp(struct ch_transport *transport, uint32_t slot, uint64_t stamp) {
    update(&transport->stamps[slot], stamp);
    update(&transport->stamped[slot], ch_now());
}

static CK_RV conclude(struct ch_attempt *attempt, uint32_t slot, CK_RV rv) {
    struct ch_transport *transport = attempt->call->transport;
    release_number(attempt);
    if (rv == CKR_DEVICE_ERROR) {
        ch_disrupted(transport);
    } else if (rv == CKR_MECHANISM_INVALID) {
        (void)atomic_fetch_add(&transport->refused_mechanisms, 1);
    }
    if (rv != CH_LOST && slot < CH_MAX_SLOTS && attempt->header.stamp != 0) {
        record_stamp(transport, slot, attempt->header.stamp);
    }
    return rv;
}

CK_RV ch_call_send(struct ch_call *call, enum ch_effort effort, uint32_t slot) {
    struct ch_attempt attempt;
    struct ch_approval_wait wait = {0};
    CK_RV rv;
    do {
        rv = prepare(&attempt, call, effort);
        rv = rv == CKR_OK ? conclude(&attempt, slot, run(&attempt)) : rv;
    } while (rv == CKR_KEY_FUNCTION_NOT_PERMITTED && ch_await_approval(&attempt, &wait));
    return rv;
}

CK_RV ch_call_start(struct ch_call *call, struct ch_attempt *attempt) {
    CK_RV rv = prepare(attempt, call, CH_LONG);
    attempt->is_asynchronous = true;
    attempt->polled = ch_now();
    return rv;
}

/* Whether a silent node is still alive. Probes it once per attempt timeout. */
static bool is_alive(struct ch_attempt *attempt) {
    struct ch_transport *transport = attempt->call->transport;
    uint64_t now = ch_now();
    if (now < attempt->probed + transport->config.attempt_timeout_ms) {
        return true;
    }
    attempt->probed = now;
    return now < attempt->deadline && ch_attempt_probe(attempt);
}

CK_RV ch_call_poll(struct ch_attempt *attempt, uint32_t wait_ms, uint32_t slot) {
    struct ch_call *call = attempt->call;
    enum ch_transfer result = CH_DONE;
    uint64_t unobserved = ch_now() - attempt->polled;
    attempt->deadline += unobserved;
    attempt->latest += unobserved;
    if (attempt->connection == NULL) {
        result = send_request(attempt);
        attempt->probed = ch_now();
    }
    if (result == CH_DONE) {
        result = ch_connection_receive(attempt->connection, &call->reply, wait_ms);
        if (result == CH_TIMEOUT && is_alive(attempt)) {
            if (!ch_attempt_should_reconnect(attempt)) {
                attempt->polled = ch_now();
                return CKR_PENDING;
            }
            result = CH_BROKEN;
        }
    }
    enum verdict verdict = settle(attempt, result);
    CK_RV rv = verdict == ANSWERED ? attempt->header.code : prepare_retry(attempt, verdict);
    attempt->polled = ch_now();
    return verdict != ANSWERED && rv == CKR_OK ? CKR_PENDING : conclude(attempt, slot, rv);
}

void ch_call_drop(struct ch_attempt *attempt) {
    struct ch_transport *transport = attempt->call->transport;
    ch_disrupted(transport);
    if (attempt->connection != NULL) {
        ch_connection_drop(attempt->connection);
    }
    release_number(attempt);
}

CK_RV ch_call_finish(struct ch_call *call, enum ch_effort effort, uint32_t slot) {
    CK_RV rv = ch_call_send(call, effort, slot);
    if (rv == CKR_OK) {
        ch_skip_extensions(&call->body, CH_MAX_EXTENSIONS); /* an empty body has only extensions */
        rv = ch_call_read(call);
    }
    ch_call_end(call);
    return rv;
}

CK_RV ch_call_number(struct ch_call *call, enum ch_effort effort, uint32_t slot, uint64_t *number) {
    uint64_t read = 0;
    CK_RV rv = ch_call_send(call, effort, slot);
    if (rv == CKR_OK) {
        read = ch_get_u64(&call->body);
        ch_skip_extensions(&call->body, CH_MAX_EXTENSIONS);
        rv = ch_call_read(call);
    }
    if (rv == CKR_OK) {
        *number = read;
    }
    ch_call_end(call);
    return rv;
}

static enum ch_transfer say_goodbye(struct ch_transport *transport, struct ch_connection *connection) {
    struct ch_call call;
    struct ch_goodbye_request request = {0};
    ch_call_begin(&call, transport, CH_TYPE_GOODBYE);
    ch_put_goodbye_request(&call.out, &request);
    enum ch_transfer result = ch_finish_frame(&call.out) ? ch_connection_send(connection, call.out.data, call.out.size) : CH_DONE;
    if (result == CH_DONE) {
        result = ch_connection_receive(connection, &call.reply, GOODBYE_MS);
    }
    ch_call_end(&call);
    return result;
}

void ch_say_goodbye(struct ch_transport *transport) {
    struct ch_connection *idle = ch_connection_idle(transport);
    enum ch_transfer result = CH_BROKEN;
    if (idle != NULL) {
        result = say_goodbye(transport, idle);
        ch_connection_drop(idle);
    }
    if (result != CH_BROKEN || !transport->identity.credentials.known) {
        return;
    }
    /*
     * A proxy may have closed the connection. Without a goodbye the node would keep the sessions for 15 minutes. No
     * other thread is in the library at this point.
     */
    struct ch_connection own;
    transport->config.connect_timeout_ms = GOODBYE_MS;
    if (ch_connection_open(transport, &own)) {
        (void)say_goodbye(transport, &own);
    }
    ch_connection_close(&own);
}
