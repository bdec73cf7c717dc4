/*
 * Multi-part operations at a gateway. An operation lives on one node. If that node fails, the kept input is replayed on
 * another, and output that the application already has is skipped.
 *
 * An AES-GCM decryption has no output before its end, so its input stays here until then. If the plaintext does not fit
 * one reply, the input is sent twice: for the node to check the tag, and then to decrypt.
 */
#include <string.h>

#include "library.h"

/* Maximum input per request. */
#define CHUNK (256U * 1024)

/* One call on the stream: the application's input, and the buffer for the output. */
struct step {
    struct ch_session *session;
    struct ch_operation *operation;
    struct ch_bytes data; /* follows the kept input */
    struct ch_buffer *output;
    uint64_t deadline;
    uint64_t pass_bytes; /* the length of the whole input if it is sent twice, otherwise 0 */
};

static bool sends_at_the_end(const struct ch_operation *operation) {
    return operation->kind == CH_OPERATION_DECRYPT && operation->mechanism == CKM_AES_GCM;
}

static struct step step_of(struct ch_session *session, struct ch_operation *operation, const uint8_t *data, size_t size, struct ch_buffer *output) {
    return (struct step){
        .session = session,
        .operation = operation,
        .data = ch_bytes_of(data, size),
        .output = output,
        .deadline = ch_now() + session->transport->config.call_timeout_ms,
    };
}

static CK_RV begin(struct step *step) {
    struct ch_operation *operation = step->operation;
    struct ch_library *library = step->session->library;
    uint64_t number = atomic_fetch_add(&library->operations, 1) + 1;
    struct ch_call call;
    struct ch_operation_begin_request request = {
        .session = step->session->handle,
        .operation = number,
        .kind = operation->kind,
        .mechanism = {operation->mechanism, ch_bytes_of(operation->parameters.data, operation->parameters.size)},
        .key = operation->key,
        .use = operation->use,
        .pass_bytes = step->pass_bytes,
    };
    ch_call_begin(&call, &library->transport, CH_TYPE_OPERATION_BEGIN);
    ch_put_operation_begin_request(&call.out, &request);
    CK_RV rv = ch_call_finish(&call, CH_ONCE, step->session->slot);
    if (rv == CKR_OK) {
        operation->remote = number;
        operation->fed = 0;
        operation->keys_fed = 0;
        operation->given = 0;
    }
    return rv;
}

/* Appends output, skipping the bytes already received from a previous node. */
static CK_RV take(struct step *step, struct ch_bytes output) {
    struct ch_operation *operation = step->operation;
    uint64_t again = operation->total_out - operation->given;
    uint32_t skipped = again < output.size ? (uint32_t)again : output.size;
    if (!ch_buffer_append(step->output, output.data + skipped, output.size - skipped)) {
        return CKR_HOST_MEMORY;
    }
    operation->given += output.size;
    if (operation->given > operation->total_out) {
        operation->total_out = operation->given;
    }
    return CKR_OK;
}

static CK_RV update(struct step *step, struct ch_bytes chunk) {
    struct ch_call call;
    struct ch_operation_update_request request = {
        .session = step->session->handle,
        .operation = step->operation->remote,
        .data = chunk,
    };
    struct ch_operation_update_reply reply;
    ch_call_begin(&call, step->session->transport, CH_TYPE_OPERATION_UPDATE);
    ch_put_operation_update_request(&call.out, &request);
    CK_RV rv = ch_call_send(&call, CH_ONCE, step->session->slot);
    if (rv == CKR_OK) {
        ch_get_operation_update_reply(&call.body, &reply);
        rv = ch_call_read(&call);
    }
    if (rv == CKR_OK) {
        rv = take(step, reply.data);
    }
    if (rv == CKR_OK) {
        step->operation->fed += chunk.size;
    }
    ch_call_end(&call);
    return rv;
}

/* Gets the next key to digest. Returns false if there is none. */
static bool next_key(const struct ch_operation *operation, struct ch_digested_key *key) {
    if (operation->keys_fed * sizeof *key >= operation->keys.size) {
        return false;
    }
    memcpy(key, operation->keys.data + operation->keys_fed * sizeof *key, sizeof *key);
    return true;
}

static CK_RV feed_key(struct step *step, uint64_t key) {
    struct ch_call call;
    struct ch_operation_key_request request = {
        .session = step->session->handle,
        .operation = step->operation->remote,
        .key = key,
    };
    ch_call_begin(&call, step->session->transport, CH_TYPE_OPERATION_KEY);
    ch_put_operation_key_request(&call.out, &request);
    CK_RV rv = ch_call_finish(&call, CH_ONCE, step->session->slot);
    step->operation->keys_fed += rv == CKR_OK;
    return rv;
}

/* The next chunk of the kept input followed by data, up to the next key or the end of the pass. Empty at the end. */
static struct ch_bytes next_chunk(const struct step *step) {
    const struct ch_operation *operation = step->operation;
    struct ch_digested_key key;
    uint64_t most = next_key(operation, &key) && key.at - operation->fed < CHUNK ? key.at - operation->fed : CHUNK;
    const uint8_t *source = operation->kept.data;
    uint64_t size = operation->kept.size;
    uint64_t at = operation->fed < step->pass_bytes ? operation->fed : operation->fed - step->pass_bytes;
    if (at >= size) {
        at -= size;
        source = step->data.data;
        size = step->data.size;
    }
    uint64_t left = size - at;
    return (struct ch_bytes){left == 0 ? NULL : source + at, (uint32_t)(left > most ? most : left)};
}

static CK_RV feed_all(struct step *step) {
    CK_RV rv = step->operation->remote == 0 ? begin(step) : CKR_OK;
    while (rv == CKR_OK) {
        struct ch_digested_key key;
        if (next_key(step->operation, &key) && key.at == step->operation->fed) {
            rv = feed_key(step, key.key);
            continue;
        }
        struct ch_bytes chunk = next_chunk(step);
        if (chunk.size == 0) {
            break;
        }
        rv = update(step, chunk);
    }
    return rv;
}

static CK_RV end(struct step *step, struct ch_bytes signature) {
    struct ch_call call;
    struct ch_operation_finish_request request = {
        .session = step->session->handle,
        .operation = step->operation->remote,
        .signature = signature,
    };
    struct ch_operation_finish_reply reply;
    ch_call_begin(&call, step->session->transport, CH_TYPE_OPERATION_FINISH);
    ch_put_operation_finish_request(&call.out, &request);
    CK_RV rv = ch_call_send(&call, ch_is_slow(step->operation) ? CH_ONCE_SLOW : CH_ONCE, step->session->slot);
    if (rv == CKR_OK) {
        ch_get_operation_finish_reply(&call.body, &reply);
        rv = ch_call_read(&call);
    }
    if (rv == CKR_OK) {
        rv = take(step, reply.data);
    }
    if (rv != CH_LOST) {
        step->operation->remote = 0;
    }
    ch_call_end(&call);
    return rv;
}

/* Whether to restart the operation on another node after this result. */
static bool should_restart(struct step *step, CK_RV *rv) {
    struct ch_operation *operation = step->operation;
    if (*rv != CH_LOST && *rv != CKR_OPERATION_NOT_INITIALIZED) {
        return false;
    }
    operation->remote = 0;
    operation->fed = 0;
    operation->given = 0;
    if (operation->replay_dropped) {
        *rv = CKR_OPERATION_NOT_INITIALIZED;
        return false;
    }
    if (ch_now() >= step->deadline) {
        *rv = CKR_DEVICE_ERROR;
        return false;
    }
    return true;
}

CK_RV ch_stream_feed(struct ch_session *session, struct ch_operation *operation, const uint8_t *data, size_t size, struct ch_buffer *output) {
    if (sends_at_the_end(operation)) {
        return CKR_OK;
    }
    /* Decryption returns the whole plaintext of AES-GCM with one call, and so with a length of type CK_ULONG. */
    if (operation->mechanism == CKM_AES_GCM && operation->total_in + size > (CK_ULONG)-1) {
        return CKR_DATA_LEN_RANGE;
    }
    struct step step = step_of(session, operation, data, size, output);
    CK_RV rv;
    do {
        rv = feed_all(&step);
    } while (rv != CKR_OK && should_restart(&step, &rv));
    return rv;
}

CK_RV ch_stream_feed_key(struct ch_session *session, struct ch_operation *operation, uint64_t key) {
    struct ch_digested_key next = {.at = operation->kept.size, .key = key};
    struct ch_buffer nothing = {0};
    if (!ch_buffer_append(&operation->keys, (const uint8_t *)&next, sizeof next)) {
        return CKR_HOST_MEMORY;
    }
    CK_RV rv = ch_stream_feed(session, operation, NULL, 0, &nothing);
    ch_buffer_free(&nothing);
    return rv == CKR_OK ? ch_stream_keep(session, operation, NULL, 0) : rv;
}

CK_RV ch_stream_finish(struct ch_session *session, struct ch_operation *operation, const uint8_t *data, size_t size, struct ch_bytes signature, struct ch_buffer *output) {
    struct step step = step_of(session, operation, data, size, output);
    uint64_t input = (uint64_t)operation->kept.size + size;
    if (sends_at_the_end(operation) && input > (uint64_t)CH_MAX_OUTPUT_BYTES + operation->tag_bytes) {
        step.pass_bytes = input;
    }
    CK_RV rv;
    do {
        rv = feed_all(&step);
        if (rv == CKR_OK) {
            rv = end(&step, signature);
        }
    } while (rv != CKR_OK && should_restart(&step, &rv));
    return rv;
}

CK_RV ch_stream_keep(struct ch_session *session, struct ch_operation *operation, const uint8_t *data, size_t size) {
    bool fits = operation->kept.size + size <= session->transport->config.replay_limit_bytes;
    if (sends_at_the_end(operation) || (fits && !operation->replay_dropped)) {
        return ch_buffer_append(&operation->kept, data, size) ? CKR_OK : CKR_HOST_MEMORY;
    }
    ch_buffer_free(&operation->kept);
    ch_buffer_free(&operation->keys);
    if (!operation->replay_dropped) {
        operation->pinned = &session->transport->silence.pinned;
        (void)atomic_fetch_add(operation->pinned, 1);
    }
    operation->replay_dropped = true;
    operation->fed = 0;
    operation->keys_fed = 0;
    return CKR_OK;
}
