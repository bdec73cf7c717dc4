#include "presentation.h"

#include "log.h"

/* Poll interval for threads that wait while another one presents. */
#define POLL_MS 1
/* A node has committed the changes of a session that got no receipt for this long, but had no reply to say so in. */
#define IDLE_MS 10000
/* Minimum interval between two checks for receipts that can be dropped. */
#define CHECK_EVERY_MS 1000

struct totals {
    unsigned presented;
    unsigned restored;
};

/* Requests that can create or destroy a session object. */
static bool may_get_receipt(uint16_t type) {
    switch (type) {
        case CH_TYPE_CREATE_OBJECT:
        case CH_TYPE_COPY_OBJECT:
        case CH_TYPE_DESTROY_OBJECT:
        case CH_TYPE_GENERATE_KEY:
        case CH_TYPE_GENERATE_KEY_PAIR:
        case CH_TYPE_PASSWORD_KEY:
        case CH_TYPE_UNWRAP_KEY:
        case CH_TYPE_DERIVE_KEY:
        case CH_TYPE_DERIVE_TLS_KEYS:
        case CH_TYPE_ENCAPSULATE_KEY:
        case CH_TYPE_DECAPSULATE_KEY:
            return true;
        default:
            return false;
    }
}

/*
 * The reply to CloseSession has no receipt, but says that those of the session can be dropped. An asynchronous call can
 * be abandoned at any time. With a receipt that would count as a move, which disturbs all other sessions.
 */
bool ch_wants_receipt(const struct ch_attempt *attempt) {
    const struct ch_call *call = attempt->call;
    return attempt->connection->presence != 0 && !attempt->is_asynchronous
        && (call->type == CH_TYPE_CLOSE_SESSION || (may_get_receipt(call->type) && !ch_receipts_are_full(&call->transport->receipts)));
}

/* Whatever the refusal, the receipts are still needed. So the call goes on, at this node or another. */
static enum ch_transfer read_answer(struct ch_attempt *attempt, struct ch_call *call, struct totals *totals) {
    struct ch_present_receipts_reply reply;
    if (attempt->header.code != CKR_OK) {
        attempt->header.flags = (attempt->header.flags & CH_FLAG_NO_MAJORITY) | CH_FLAG_RETRY;
        return CH_REFUSED;
    }
    ch_get_present_receipts_reply(&call->body, &reply);
    if (ch_call_read(call) != CKR_OK) {
        return CH_BROKEN;
    }
    ch_receipts_drop(&call->transport->receipts, &reply.committed);
    totals->restored += reply.restored;
    return CH_DONE;
}

/* Presents the receipts of the sessions that got none after idle_since, in as many requests as it takes. */
static enum ch_transfer present(struct ch_attempt *attempt, uint64_t idle_since, struct totals *totals) {
    struct ch_transport *transport = attempt->call->transport;
    struct ch_receipt_cursor cursor = {.idle_since = idle_since};
    enum ch_transfer result = CH_DONE;
    uint32_t count;
    do {
        struct ch_call call;
        ch_call_begin(&call, transport, CH_TYPE_PRESENT_RECEIPTS);
        size_t count_at = call.out.size;
        ch_put_u32(&call.out, 0);
        count = ch_receipts_put(&transport->receipts, &cursor, &call.out);
        ch_patch_u32(&call.out, count_at, count);
        ch_put_u16(&call.out, 0); /* no extensions */
        if (count > 0) {
            result = ch_call_before(attempt, &call);
            result = result == CH_DONE ? read_answer(attempt, &call, totals) : result;
            totals->presented += result == CH_DONE ? count : 0;
        }
        ch_call_end(&call);
    } while (count > 0 && result == CH_DONE);
    return result;
}

static enum ch_transfer present_all(struct ch_attempt *attempt) {
    struct ch_transport *transport = attempt->call->transport;
    struct totals totals = {0};
    const char *gateway = ch_gateway_name(transport, attempt->connection->node);
    enum ch_transfer result = present(attempt, UINT64_MAX, &totals);
    ch_receipts_presented(&transport->receipts, attempt->connection, result == CH_DONE);
    if (totals.presented > 0) {
        ch_log(&transport->config, "%s: receipts presented: %u, restored: %u", gateway, totals.presented, totals.restored);
    }
    return result;
}

/*
 * Presents receipts that the gateway knows, only to learn which can be dropped. This is left to changes, which may have
 * to wait for the cluster anyway.
 */
static enum ch_transfer drop_committed(struct ch_attempt *attempt) {
    struct ch_receipts *receipts = &attempt->call->transport->receipts;
    struct totals totals = {0};
    if (!may_get_receipt(attempt->call->type)) {
        return CH_DONE;
    }
    uint64_t now = ch_now();
    unsigned long long due = atomic_load_explicit(&receipts->next_check, memory_order_relaxed);
    if (now < due || now < IDLE_MS || !atomic_compare_exchange_strong(&receipts->next_check, &due, now + CHECK_EVERY_MS)) {
        return CH_DONE;
    }
    enum ch_transfer result = present(attempt, ch_receipts_are_full(receipts) ? UINT64_MAX : now - IDLE_MS, &totals);
    return result == CH_REFUSED ? CH_DONE : result;
}

enum ch_transfer ch_present_receipts(struct ch_attempt *attempt) {
    struct ch_transport *transport = attempt->call->transport;
    enum ch_transfer result = CH_DONE;
    while (result == CH_DONE) {
        switch (ch_receipts_admit(transport, attempt->connection)) {
            case CH_ADMITTED:
                return drop_committed(attempt);
            case CH_MUST_PRESENT:
                result = present_all(attempt);
                break;
            case CH_MUST_WAIT:
                result = ch_now() < attempt->deadline && ch_pause(transport, POLL_MS) ? CH_DONE : CH_REPEAT;
                break;
            case CH_MUST_RECONNECT:
                return CH_REPEAT;
        }
    }
    return result;
}

/* A logout removes private session objects, so its reply must not be late either. */
enum ch_transfer ch_accept_receipt(struct ch_attempt *attempt) {
    struct ch_call *call = attempt->call;
    struct ch_receipt_update update = {0};
    if ((attempt->header.flags & CH_FLAG_RECEIPT) != 0) {
        ch_get_receipt_update(&call->body, &update);
    }
    if (call->body.failed || (update.issued.count > 0 && !attempt->wants_receipt)) {
        return CH_BROKEN;
    }
    ch_receipts_drop(&call->transport->receipts, &update.committed);
    bool is_logout = call->type == CH_TYPE_LOGOUT && attempt->header.code == CKR_OK && attempt->connection->presence != 0;
    bool must_be_current = update.issued.count > 0 || is_logout;
    return must_be_current && !ch_receipts_keep(call->transport, attempt->connection, &update.issued) ? CH_REPEAT : CH_DONE;
}
