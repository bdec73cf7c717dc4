/*
 * C_GetOperationState and C_SetOperationState. A saved state is the data that the library keeps to replay an operation
 * on another node: the mechanism, the key handle and the input so far. It contains only what the application supplied,
 * any process that can see the key can resume it, and it is validated like the arguments of C_*Init.
 */
#include <string.h>

#include "session_call.h"

/* "CHOS" */
#define MAGIC 0x534F4843U
#define VERSION 1U

/* The standard saves the operation kinds up to CH_OPERATION_VERIFY. */
#define SAVED_KINDS (CH_OPERATION_VERIFY + 1)

/* Detects corruption, not tampering: a caller who edits a state could have supplied the same input directly. */
static uint64_t checksum(const uint8_t *data, size_t size) {
    uint64_t sum = 0xCBF29CE484222325ULL;
    for (size_t i = 0; i < size; i++) {
        sum = (sum ^ data[i]) * 0x100000001B3ULL;
    }
    return sum;
}

static void put_buffer(struct ch_writer *out, const struct ch_buffer *buffer) {
    ch_put_bytes(out, ch_bytes_of(buffer->data, buffer->size), UINT32_MAX);
}

static void put_operation(struct ch_writer *out, const struct ch_operation *operation) {
    ch_put_u8(out, operation->kind);
    ch_put_u8(out, operation->stage == CH_PARTS);
    ch_put_u8(out, operation->signature_first);
    ch_put_u64(out, operation->mechanism);
    ch_put_u64(out, operation->key);
    ch_put_u32(out, operation->tag_bytes);
    ch_put_u64(out, operation->total_in);
    ch_put_u64(out, operation->total_out);
    put_buffer(out, &operation->parameters);
    put_buffer(out, &operation->signature);
    put_buffer(out, &operation->kept);
    put_buffer(out, &operation->keys);
}

static CK_RV write_state(const struct ch_session *session, struct ch_writer *out) {
    uint8_t count = 0;
    ch_put_u32(out, MAGIC);
    ch_put_u16(out, VERSION);
    ch_put_u32(out, session->slot);
    for (unsigned kind = 0; kind < SAVED_KINDS; kind++) {
        const struct ch_operation *operation = &session->operations[kind];
        if (!operation->active) {
            continue;
        }
        if (operation->replay_dropped || operation->kept.size > session->transport->config.replay_limit_bytes || operation->holds) {
            return CKR_STATE_UNSAVEABLE; /* too much input, or output that the application has yet to fetch */
        }
        put_operation(out, operation);
        count++;
    }
    ch_put_u64(out, checksum(out->data, out->size));
    if (count == 0) {
        return CKR_OPERATION_NOT_INITIALIZED;
    }
    return out->failed ? CKR_HOST_MEMORY : CKR_OK;
}

CK_RV C_GetOperationState(CK_SESSION_HANDLE handle, CK_BYTE *state, CK_ULONG *size) {
    struct ch_session *session;
    CK_RV rv = ch_session_enter(handle, &session);
    if (rv != CKR_OK) {
        return rv;
    }
    if (size == NULL) {
        return ch_session_leave(session, CKR_ARGUMENTS_BAD);
    }
    struct ch_writer out;
    uint8_t memory[1024];
    ch_writer_init(&out, memory, sizeof memory, UINT32_MAX);
    rv = write_state(session, &out);
    if (rv == CKR_OK) {
        CK_ULONG room = *size;
        *size = out.size;
        if (state != NULL && room < out.size) {
            rv = CKR_BUFFER_TOO_SMALL;
        } else if (state != NULL) {
            memcpy(state, out.data, out.size);
        }
    }
    ch_writer_wipe(&out);
    return ch_session_leave(session, rv);
}

static bool get_buffer(struct ch_reader *in, struct ch_buffer *buffer) {
    struct ch_bytes bytes = ch_get_bytes(in, UINT32_MAX);
    return in->failed || ch_buffer_append(buffer, bytes.data, bytes.size);
}

/* Checks that the digested keys are in order and lie within the kept input. */
static bool are_in_order(const struct ch_operation *operation) {
    struct ch_digested_key key;
    uint64_t last = 0;
    for (size_t at = 0; at + sizeof key <= operation->keys.size; at += sizeof key) {
        memcpy(&key, operation->keys.data + at, sizeof key);
        if (key.at < last || key.at > operation->kept.size) {
            return false;
        }
        last = key.at;
    }
    return operation->keys.size % sizeof key == 0;
}

/* Reads one operation into operations[kind] and validates its mechanism and key like C_*Init. */
static CK_RV get_operation(struct ch_session *session, struct ch_reader *in, struct ch_operation *operations) {
    uint8_t kind = ch_get_u8(in);
    if (in->failed || kind == 0 || kind >= SAVED_KINDS || operations[kind].active) {
        return CKR_SAVED_STATE_INVALID;
    }
    struct ch_operation *operation = &operations[kind];
    operation->active = true;
    operation->stage = ch_get_bool(in) ? CH_PARTS : CH_FRESH;
    operation->signature_first = ch_get_bool(in);
    CK_MECHANISM_TYPE mechanism = ch_get_u64(in);
    uint64_t key = ch_get_u64(in);
    operation->tag_bytes = ch_get_u32(in);
    operation->total_in = ch_get_u64(in);
    operation->total_out = ch_get_u64(in);
    if (!get_buffer(in, &operation->parameters) || !get_buffer(in, &operation->signature) || !get_buffer(in, &operation->kept)
        || !get_buffer(in, &operation->keys)) {
        return CKR_HOST_MEMORY;
    }
    CK_RV rv = in->failed || !are_in_order(operation) ? CKR_SAVED_STATE_INVALID : ch_operation_prepare(session, operation, kind, mechanism, key);
    switch (rv) {
        case CKR_MECHANISM_INVALID:
        case CKR_KEY_HANDLE_INVALID:
        case CKR_KEY_TYPE_INCONSISTENT:
        case CKR_KEY_FUNCTION_NOT_PERMITTED:
            return CKR_SAVED_STATE_INVALID;
        default:
            return rv;
    }
}

static CK_RV read_state(struct ch_session *session, const CK_BYTE *state, size_t size, struct ch_operation *operations) {
    struct ch_reader in;
    if (size < 8 || size > CH_MAX_INPUT) {
        return CKR_SAVED_STATE_INVALID;
    }
    ch_reader_init(&in, state + size - 8, 8);
    if (ch_get_u64(&in) != checksum(state, size - 8)) {
        return CKR_SAVED_STATE_INVALID;
    }
    ch_reader_init(&in, state, size - 8);
    if (ch_get_u32(&in) != MAGIC || ch_get_u16(&in) != VERSION || ch_get_u32(&in) != session->slot) {
        return CKR_SAVED_STATE_INVALID;
    }
    CK_RV rv = CKR_OK;
    while (rv == CKR_OK && !ch_reader_done(&in)) {
        rv = get_operation(session, &in, operations);
    }
    return rv;
}

/* The key is optional, because the state contains its handle. If given, it must match. */
static CK_RV check_given(uint64_t given, const struct ch_operation *one, const struct ch_operation *other) {
    if (given == CK_INVALID_HANDLE) {
        return CKR_OK;
    }
    if (!one->active && !other->active) {
        return CKR_KEY_NOT_NEEDED;
    }
    return (one->active && one->key == given) || (other->active && other->key == given) ? CKR_OK : CKR_KEY_CHANGED;
}

static CK_RV restore(struct ch_session *session, const CK_BYTE *state, CK_ULONG size, CK_OBJECT_HANDLE cipher_key, CK_OBJECT_HANDLE signature_key) {
    struct ch_operation operations[SAVED_KINDS] = {0};
    CK_RV rv = read_state(session, state, size, operations);
    if (rv == CKR_OK) {
        rv = check_given(ch_object_of(session, cipher_key), &operations[CH_OPERATION_ENCRYPT], &operations[CH_OPERATION_DECRYPT]);
    }
    if (rv == CKR_OK) {
        rv = check_given(ch_object_of(session, signature_key), &operations[CH_OPERATION_SIGN], &operations[CH_OPERATION_VERIFY]);
    }
    for (unsigned kind = 0; kind < SAVED_KINDS; kind++) {
        if (rv == CKR_OK) {
            ch_operation_abandon(session, &session->operations[kind]);
            session->operations[kind] = operations[kind];
        } else {
            ch_operation_end(&operations[kind]);
        }
    }
    return rv;
}

CK_RV C_SetOperationState(CK_SESSION_HANDLE handle, CK_BYTE *state, CK_ULONG size, CK_OBJECT_HANDLE cipher_key, CK_OBJECT_HANDLE signature_key) {
    struct ch_session *session;
    CK_RV rv = ch_session_enter(handle, &session);
    if (rv != CKR_OK) {
        return rv;
    }
    rv = state == NULL ? CKR_ARGUMENTS_BAD : restore(session, state, size, cipher_key, signature_key);
    return ch_session_leave(session, rv);
}
