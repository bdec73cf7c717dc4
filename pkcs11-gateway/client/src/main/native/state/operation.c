#include "operation.h"

#include <string.h>

#include "library.h"

/* The most by which a ciphertext is longer than its plaintext: a tag, or padding. */
#define MAX_EXPANSION_BYTES 16U

/* The CKF_ flag that the mechanism and the key need for each kind of operation. */
static const CK_FLAGS usages[CH_OPERATION_KINDS] = {
    [CH_OPERATION_ENCRYPT] = CKF_ENCRYPT,
    [CH_OPERATION_DECRYPT] = CKF_DECRYPT,
    [CH_OPERATION_DIGEST] = CKF_DIGEST,
    [CH_OPERATION_SIGN] = CKF_SIGN,
    [CH_OPERATION_VERIFY] = CKF_VERIFY,
    [CH_OPERATION_SIGN_RECOVER] = CKF_SIGN_RECOVER,
    [CH_OPERATION_VERIFY_RECOVER] = CKF_VERIFY_RECOVER,
};

void ch_operation_end(struct ch_operation *operation) {
    if (operation->pinned != NULL) {
        (void)atomic_fetch_sub(operation->pinned, 1);
    }
    ch_buffer_free(&operation->parameters);
    ch_buffer_free(&operation->signature);
    ch_buffer_free(&operation->kept);
    ch_buffer_free(&operation->keys);
    ch_buffer_free(&operation->held);
    *operation = (struct ch_operation){0};
}

void ch_operation_abandon(struct ch_session *session, struct ch_operation *operation) {
    uint64_t remote = operation->remote;
    ch_operation_end(operation);
    if (remote != 0) {
        struct ch_call call;
        struct ch_operation_cancel_request request = {.session = session->handle, .operation = remote};
        ch_call_begin(&call, session->transport, CH_TYPE_OPERATION_CANCEL);
        ch_put_operation_cancel_request(&call.out, &request);
        /* The result is ignored: at the latest, the gateway drops the operation when the session ends. */
        (void)ch_call_finish(&call, CH_BRIEF, session->slot);
    }
}

CK_RV ch_operation_conclude(struct ch_session *session, struct ch_operation *operation, CK_RV rv) {
    if (ch_indicator == 0) {
        ch_indicator = CH_FLAG_NOT_APPROVED; /* the indicator of an earlier operation must not remain */
    }
    if (rv == CKR_DEVICE_ERROR || rv == CKR_CRYPTOKI_NOT_INITIALIZED) {
        ch_operation_end(operation); /* no gateway to notify */
    } else {
        ch_operation_abandon(session, operation);
    }
    return rv;
}

static CK_RV check_key(struct ch_session *session, struct ch_operation *operation, uint64_t key) {
    struct ch_key_facts_reply facts;
    CK_RV rv = ch_facts_of_key(session, key, &facts);
    if (rv != CKR_OK) {
        return rv;
    }
    /* The token's policy decides whether an AES key can take the place of a generic secret. */
    bool doubtful = facts.key_type == CKK_AES && operation->rule->key == CKK_GENERIC_SECRET;
    if (doubtful && (rv = ch_check_use(session, operation->kind, operation->mechanism, key)) != CKR_OK) {
        return rv;
    }
    if (!doubtful && !ch_rule_takes(operation->rule, facts.key_type)) {
        return CKR_KEY_TYPE_INCONSISTENT;
    }
    operation->key = key;
    operation->key_bytes = facts.size_bytes;
    operation->auth_order = facts.always_authenticate ? ++session->auth_order : 0;
    if ((facts.usage & usages[operation->kind]) == 0) {
        return CKR_KEY_FUNCTION_NOT_PERMITTED;
    }
    return facts.limited != 0 ? ch_check_use(session, operation->kind, operation->mechanism, key) : CKR_OK;
}

CK_RV ch_operation_prepare(struct ch_session *session, struct ch_operation *operation, uint8_t kind, CK_MECHANISM_TYPE mechanism, uint64_t key) {
    struct ch_mechanism_entry entry;
    CK_RV rv = ch_slot_mechanism(session->library, session->slot, mechanism, usages[kind], &entry);
    if (rv != CKR_OK) {
        return rv;
    }
    operation->kind = kind;
    operation->mechanism = mechanism;
    operation->rule = ch_rule_of(mechanism);
    rv = kind == CH_OPERATION_DIGEST ? CKR_OK : check_key(session, operation, key);
    /* An invalid key takes precedence over an unsupported use of the mechanism. */
    bool good_key = rv == CKR_OK || rv == CKR_KEY_FUNCTION_NOT_PERMITTED;
    return good_key && (entry.flags & usages[kind]) == 0 ? ch_refuse_mechanism(session->library, mechanism) : rv;
}

CK_RV ch_operation_init(struct ch_session *session, struct ch_operation *operation, uint8_t kind, const CK_MECHANISM *mechanism, CK_OBJECT_HANDLE key) {
    if (mechanism == NULL) {
        if (!operation->active) {
            return CKR_ARGUMENTS_BAD;
        }
        ch_operation_abandon(session, operation);
        return CKR_OK;
    }
    if (operation->active) {
        return CKR_OPERATION_ACTIVE;
    }
    CK_RV rv = ch_operation_prepare(session, operation, kind, mechanism->mechanism, ch_object_of(session, key));
    if (rv == CKR_OK) {
        rv = ch_encode_parameters(mechanism, &session->library->aliases, &operation->parameters, &operation->tag_bytes);
    }
    if (rv == CKR_OK) {
        operation->active = true;
    } else {
        ch_operation_end(operation);
    }
    return rv;
}

static uint64_t less(uint64_t a, uint64_t b) {
    return a > b ? a - b : 0;
}

enum ch_length ch_output_length(const struct ch_operation *operation, uint64_t input, uint64_t *length) {
    bool decrypts = operation->kind == CH_OPERATION_DECRYPT;
    switch (operation->rule->output) {
        case CH_OUTPUT_FIXED:
            *length = operation->rule->size;
            return CH_LENGTH_EXACT;
        case CH_OUTPUT_KEY_SIZE:
            *length = operation->key_bytes;
            if (operation->key_bytes == 0) {
                return CH_LENGTH_UNKNOWN;
            }
            return decrypts || operation->kind == CH_OPERATION_VERIFY_RECOVER ? CH_LENGTH_AT_MOST : CH_LENGTH_EXACT;
        case CH_OUTPUT_TWO_ORDERS:
            *length = 2ULL * operation->key_bytes;
            return operation->key_bytes == 0 ? CH_LENGTH_UNKNOWN : CH_LENGTH_EXACT;
        case CH_OUTPUT_TAGGED:
            *length = decrypts ? less(input, operation->tag_bytes) : input + operation->tag_bytes;
            return CH_LENGTH_EXACT;
        case CH_OUTPUT_PADDED:
            *length = decrypts ? input : (input / 16 + 1) * 16;
            return decrypts ? CH_LENGTH_AT_MOST : CH_LENGTH_EXACT;
        case CH_OUTPUT_SAME:
            *length = input;
            return CH_LENGTH_EXACT;
        case CH_OUTPUT_ASKED:
            *length = operation->tag_bytes;
            return CH_LENGTH_EXACT;
        case CH_OUTPUT_WRAPPED:
            *length = decrypts ? less(input, 8) : (input + 7) / 8 * 8 + 8;
            return decrypts ? CH_LENGTH_AT_MOST : CH_LENGTH_EXACT;
        case CH_OUTPUT_UNKNOWN:
            break;
    }
    *length = 0;
    return CH_LENGTH_UNKNOWN;
}

CK_RV ch_operation_deliver_held(struct ch_operation *operation, CK_BYTE *out, CK_ULONG *size) {
    /* The output may have been computed for an earlier function. */
    operation->indicator |= ch_indicator;
    ch_indicator = operation->indicator;
    CK_ULONG room = *size;
    *size = operation->held.size;
    if (out == NULL) {
        return CKR_OK;
    }
    if (room < operation->held.size) {
        return CKR_BUFFER_TOO_SMALL;
    }
    if (operation->held.size > 0) {
        memcpy(out, operation->held.data, operation->held.size);
    }
    ch_buffer_free(&operation->held);
    operation->holds = false;
    return CKR_OK;
}

CK_RV ch_operation_deliver(struct ch_operation *operation, struct ch_bytes output, CK_BYTE *out, CK_ULONG *size) {
    if (out != NULL && *size >= output.size) {
        *size = output.size;
        if (output.size > 0) {
            memcpy(out, output.data, output.size);
        }
        return CKR_OK;
    }
    if (!ch_buffer_append(&operation->held, output.data, output.size)) {
        return CKR_HOST_MEMORY;
    }
    operation->holds = true;
    return ch_operation_deliver_held(operation, out, size);
}

CK_RV ch_check_input(const struct ch_operation *operation, const CK_BYTE *data, CK_ULONG size) {
    if (data == NULL && size > 0) {
        return CKR_ARGUMENTS_BAD;
    }
    if (size <= CH_MAX_INPUT) {
        return CKR_OK;
    }
    switch (operation->kind) {
        case CH_OPERATION_DECRYPT:
            return CKR_ENCRYPTED_DATA_LEN_RANGE;
        case CH_OPERATION_VERIFY_RECOVER:
            return CKR_SIGNATURE_LEN_RANGE;
        case CH_OPERATION_DIGEST:
            return CKR_ARGUMENTS_BAD; /* C_Digest may not return CKR_DATA_LEN_RANGE */
        default:
            return CKR_DATA_LEN_RANGE;
    }
}

bool ch_is_buffered(const struct ch_operation *operation) {
    return operation->remote == 0 && !operation->replay_dropped && operation->keys.size == 0;
}

bool ch_fits_one_shot(const struct ch_operation *operation, uint64_t size) {
    uint32_t expansion = operation->kind == CH_OPERATION_DECRYPT ? MAX_EXPANSION_BYTES : 0;
    return size + operation->parameters.size <= CH_MAX_DATA_BYTES + expansion;
}

bool ch_is_slow(const struct ch_operation *operation) {
    CK_KEY_TYPE key = operation->rule->key;
    return key == CKK_SLH_DSA || key == CKK_HSS || key == CKK_XMSS || key == CKK_XMSSMT;
}

void ch_messages_end(struct ch_messages **messages) {
    if (*messages != NULL) {
        ch_operation_end(&(*messages)->process);
        ch_operation_end(&(*messages)->message);
        free(*messages);
        *messages = NULL;
    }
}

void ch_messages_abandon(struct ch_session *session, uint8_t kind) {
    if (session->messages[kind] != NULL) {
        ch_operation_abandon(session, &session->messages[kind]->message);
        ch_messages_end(&session->messages[kind]);
    }
}
