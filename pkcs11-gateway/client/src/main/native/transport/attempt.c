#include "attempt.h"

#include "handshake.h"
#include "log.h"

/* The wait for a reply continues past the attempt timeout if at least this much of it arrived in that time. */
#define MIN_PROGRESS_BYTES 16384

void ch_call_begin(struct ch_call *call, struct ch_transport *transport, uint16_t type) {
    call->transport = transport;
    call->type = type;
    ch_writer_init(&call->out, call->request_memory, sizeof call->request_memory, CH_MAX_FRAME_BYTES + 4);
    ch_start_frame(&call->out, type, 0, 0, 0);
    call->reply = (struct ch_reply){.data = call->reply_memory, .capacity = sizeof call->reply_memory};
    ch_reader_init(&call->body, NULL, 0);
}

void ch_call_end(struct ch_call *call) {
    ch_writer_wipe(&call->out);
    ch_reply_wipe(&call->reply);
}

CK_RV ch_call_read(struct ch_call *call) {
    if (!ch_reader_done(&call->body)) {
        ch_log(&call->transport->config, "malformed reply of type %u", call->type);
        return CKR_DEVICE_ERROR;
    }
    return CKR_OK;
}

/*
 * Extends the deadline of a CH_LONG call whose node is alive, leaving time to try another node if this one fails later.
 */
static void extend_deadline(struct ch_attempt *attempt) {
    if (attempt->effort == CH_LONG) {
        uint64_t more = ch_now() + (uint64_t)attempt->call->transport->config.call_timeout_ms * CH_SLOW_FACTOR;
        attempt->deadline = more < attempt->latest ? more : attempt->latest;
    }
}

bool ch_attempt_probe(struct ch_attempt *attempt) {
    if (!ch_node_answers(attempt->call->transport, attempt->connection->node)) {
        return false;
    }
    attempt->probes++;
    extend_deadline(attempt);
    return true;
}

bool ch_attempt_should_reconnect(struct ch_attempt *attempt) {
    if (attempt->effort != CH_LONG || attempt->probes < attempt->max_probes) {
        return false;
    }
    attempt->probes = 0;
    attempt->max_probes *= 2;
    attempt->fresh = false;
    return true;
}

enum ch_transfer ch_attempt_wait(struct ch_attempt *attempt) {
    struct ch_call *call = attempt->call;
    struct ch_transport *transport = call->transport;
    unsigned rounds = attempt->effort == CH_SLOW || attempt->effort == CH_ONCE_SLOW ? CH_SLOW_FACTOR : 1;
    for (bool first = true;; first = false) {
        uint64_t now = ch_now();
        uint64_t left = attempt->deadline > now ? attempt->deadline - now : 1;
        uint32_t limit = left < transport->config.attempt_timeout_ms ? (uint32_t)left : transport->config.attempt_timeout_ms;
        size_t before = call->reply.size;
        enum ch_transfer result = ch_receive_unless_silent(transport, attempt->connection, &call->reply, limit, !first);
        if (result != CH_TIMEOUT || ch_now() >= attempt->deadline || ch_closing(transport)) {
            return result;
        }
        bool progressing = call->reply.size - before >= MIN_PROGRESS_BYTES;
        if (!progressing && ((attempt->effort != CH_LONG && --rounds == 0) || !ch_attempt_probe(attempt))) {
            return result;
        }
        if (ch_attempt_should_reconnect(attempt)) {
            return CH_BROKEN;
        }
    }
}

enum ch_transfer ch_attempt_transmit(struct ch_attempt *attempt) {
    struct ch_call *call = attempt->call;
    uint64_t now = ch_now();
    uint64_t end = attempt->effort == CH_LONG ? attempt->latest : attempt->deadline;
    ch_patch_u32(&call->out, CH_TYPE_AND_FLAGS_AT, call->type | (attempt->wants_receipt ? CH_REQUEST_RECEIPT << 16 : 0));
    ch_patch_u32(&call->out, CH_DEADLINE_AT, end > now ? (uint32_t)(end - now) : 1);
    call->reply.size = 0;
    return ch_connection_send(attempt->connection, call->out.data, call->out.size);
}

bool ch_attempt_matches(struct ch_attempt *attempt) {
    struct ch_call *call = attempt->call;
    bool matches = ch_read_reply_header(call->reply.data, call->reply.size, &attempt->header, &call->body)
        && attempt->header.type == call->type && attempt->header.sequence == attempt->sequence;
    if (!matches) {
        ch_log(&call->transport->config, "%s: reply does not match the request", ch_gateway_name(call->transport, attempt->connection->node));
    }
    return matches;
}

enum ch_transfer ch_call_before(struct ch_attempt *attempt, struct ch_call *call) {
    struct ch_attempt other = {.call = call, .effort = CH_SLOW, .deadline = attempt->deadline, .connection = attempt->connection};
    if (!ch_finish_frame(&call->out)) {
        return CH_BROKEN; /* out of memory */
    }
    other.sequence = atomic_fetch_add(&call->transport->sequence, 1) + 1;
    ch_patch_u64(&call->out, CH_SEQUENCE_AT, other.sequence);
    enum ch_transfer result = ch_attempt_transmit(&other);
    result = result == CH_DONE ? ch_attempt_wait(&other) : result;
    if (result == CH_DONE && !ch_attempt_matches(&other)) {
        return CH_BROKEN;
    }
    attempt->header = other.header;
    return result;
}
