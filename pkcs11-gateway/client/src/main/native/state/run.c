/* Runs operations: in one request if the input fits, and otherwise as a stream. */
#include "library.h"

static struct ch_mechanism_use mechanism_of(const struct ch_operation *operation) {
    return (struct ch_mechanism_use){
        operation->mechanism,
        ch_bytes_of(operation->parameters.data, operation->parameters.size),
    };
}

/* Reads the reply's only field. */
static struct ch_bytes output_of(struct ch_call *call) {
    union {
        struct ch_sign_reply sign;
        struct ch_digest_reply digest;
        struct ch_encrypt_reply encrypt;
        struct ch_decrypt_reply decrypt;
        struct ch_sign_recover_reply sign_recover;
        struct ch_verify_recover_reply verify_recover;
    } reply;
    switch (call->type) {
        case CH_TYPE_SIGN:
            ch_get_sign_reply(&call->body, &reply.sign);
            return reply.sign.signature;
        case CH_TYPE_DIGEST:
            ch_get_digest_reply(&call->body, &reply.digest);
            return reply.digest.digest;
        case CH_TYPE_ENCRYPT:
            ch_get_encrypt_reply(&call->body, &reply.encrypt);
            return reply.encrypt.data;
        case CH_TYPE_SIGN_RECOVER:
            ch_get_sign_recover_reply(&call->body, &reply.sign_recover);
            return reply.sign_recover.signature;
        case CH_TYPE_VERIFY_RECOVER:
            ch_get_verify_recover_reply(&call->body, &reply.verify_recover);
            return reply.verify_recover.data;
        default:
            ch_get_decrypt_reply(&call->body, &reply.decrypt);
            return reply.decrypt.data;
    }
}

void ch_put_one_shot(struct ch_call *call, const struct ch_session *session, const struct ch_operation *operation, struct ch_bytes data) {
    struct ch_mechanism_use use = mechanism_of(operation);
    switch (operation->kind) {
        case CH_OPERATION_SIGN:
            ch_call_begin(call, session->transport, CH_TYPE_SIGN);
            ch_put_sign_request(&call->out, &(struct ch_sign_request){session->handle, use, operation->key, data, operation->use});
            break;
        case CH_OPERATION_DIGEST:
            ch_call_begin(call, session->transport, CH_TYPE_DIGEST);
            ch_put_digest_request(&call->out, &(struct ch_digest_request){session->handle, use, data});
            break;
        case CH_OPERATION_ENCRYPT:
            ch_call_begin(call, session->transport, CH_TYPE_ENCRYPT);
            ch_put_encrypt_request(&call->out, &(struct ch_encrypt_request){session->handle, use, operation->key, data});
            break;
        case CH_OPERATION_SIGN_RECOVER:
            ch_call_begin(call, session->transport, CH_TYPE_SIGN_RECOVER);
            ch_put_sign_recover_request(&call->out, &(struct ch_sign_recover_request){session->handle, use, operation->key, data, operation->use});
            break;
        case CH_OPERATION_VERIFY_RECOVER:
            ch_call_begin(call, session->transport, CH_TYPE_VERIFY_RECOVER);
            ch_put_verify_recover_request(&call->out, &(struct ch_verify_recover_request){session->handle, use, operation->key, data});
            break;
        default:
            ch_call_begin(call, session->transport, CH_TYPE_DECRYPT);
            ch_put_decrypt_request(&call->out, &(struct ch_decrypt_request){session->handle, use, operation->key, data, operation->use});
            break;
    }
}

CK_RV ch_run_one_shot(struct ch_session *session, struct ch_operation *operation, struct ch_bytes data, CK_BYTE *out, CK_ULONG *out_size) {
    struct ch_call call;
    ch_put_one_shot(&call, session, operation, data);
    enum ch_effort effort = ch_is_slow(operation) ? CH_SLOW : CH_ORDINARY;
    CK_RV rv = ch_call_send(&call, effort, session->slot);
    if (rv == CKR_OK) {
        struct ch_bytes output = output_of(&call);
        rv = ch_call_read(&call);
        if (rv == CKR_OK) {
            rv = ch_operation_deliver(operation, output, out, out_size);
        }
    }
    ch_call_end(&call);
    return rv;
}

/* ---- C_Sign, C_Digest, C_Encrypt, C_Decrypt ---- */

CK_RV ch_run_whole(struct ch_session *session, struct ch_operation *operation, const CK_BYTE *data, CK_ULONG size, struct ch_buffer *output) {
    CK_ULONG room = 0;
    struct ch_bytes none = {NULL, 0};
    if (ch_fits_one_shot(operation, size)) {
        CK_RV rv = ch_run_one_shot(session, operation, ch_bytes_of(data, size), NULL, &room);
        *output = operation->held;
        operation->held = (struct ch_buffer){0};
        operation->holds = false;
        return rv;
    }
    /* Input too large for one request is sent in parts. After a failover it is resent from the caller's buffer. */
    CK_RV rv = operation->rule->whole ? CKR_DATA_LEN_RANGE : ch_stream_feed(session, operation, data, size, output);
    if (rv == CKR_OK) {
        rv = ch_stream_finish(session, operation, data, size, none, output);
    }
    return rv == CKR_OK && output->size > UINT32_MAX ? CKR_DATA_LEN_RANGE : rv;
}

static CK_RV run(struct ch_session *session, struct ch_operation *operation, CK_BYTE *data, CK_ULONG size, CK_BYTE *out, CK_ULONG *out_size) {
    if (operation->holds) {
        return ch_operation_deliver_held(operation, out, out_size);
    }
    uint64_t length = 0;
    enum ch_length known = ch_output_length(operation, size, &length);
    if (length > CH_MAX_INPUT) {
        return CKR_DATA_LEN_RANGE; /* C_Decrypt would not take this ciphertext */
    }
    if (out == NULL && known != CH_LENGTH_UNKNOWN) {
        *out_size = length;
        return CKR_OK;
    }
    if (known == CH_LENGTH_EXACT && *out_size < length) {
        *out_size = length;
        return CKR_BUFFER_TOO_SMALL;
    }
    if (ch_fits_one_shot(operation, size)) {
        return ch_run_one_shot(session, operation, ch_bytes_of(data, size), out, out_size);
    }
    struct ch_buffer output = {0};
    CK_RV rv = ch_run_whole(session, operation, data, size, &output);
    if (rv == CKR_OK) {
        rv = ch_operation_deliver(operation, ch_bytes_of(output.data, output.size), out, out_size);
    }
    ch_buffer_free(&output);
    return rv;
}

CK_RV ch_operation_one_shot(struct ch_session *session, struct ch_operation *operation, CK_BYTE *data, CK_ULONG size, CK_BYTE *out, CK_ULONG *out_size) {
    if (!operation->active) {
        return CKR_OPERATION_NOT_INITIALIZED;
    }
    if (operation->stage == CH_PARTS) {
        return ch_operation_conclude(session, operation, CKR_OPERATION_ACTIVE);
    }
    CK_RV rv = out_size == NULL ? CKR_ARGUMENTS_BAD : ch_check_input(operation, data, size);
    if (rv != CKR_OK) {
        return ch_operation_conclude(session, operation, rv);
    }
    operation->stage = CH_ONE_SHOT;
    rv = run(session, operation, data, size, out, out_size);
    if (rv == CKR_BUFFER_TOO_SMALL || (rv == CKR_OK && out == NULL)) {
        return rv; /* the operation stays active */
    }
    return ch_operation_conclude(session, operation, rv);
}

/* ---- the Update functions without output, and their Final functions ---- */

CK_RV ch_operation_absorb(struct ch_session *session, struct ch_operation *operation, CK_BYTE *data, CK_ULONG size) {
    if (!operation->active) {
        return CKR_OPERATION_NOT_INITIALIZED;
    }
    if (operation->stage == CH_ONE_SHOT) {
        return ch_operation_conclude(session, operation, CKR_OPERATION_ACTIVE);
    }
    if (operation->rule->whole) {
        return ch_operation_conclude(session, operation, CKR_OPERATION_NOT_INITIALIZED);
    }
    CK_RV rv = ch_check_input(operation, data, size);
    if (rv != CKR_OK) {
        return ch_operation_conclude(session, operation, rv);
    }
    operation->stage = CH_PARTS;
    uint64_t total = operation->kept.size + size;
    if (ch_is_buffered(operation) && total <= session->transport->config.replay_limit_bytes
        && ch_fits_one_shot(operation, total)) {
        return ch_buffer_append(&operation->kept, data, size)
            ? CKR_OK
            : ch_operation_conclude(session, operation, CKR_HOST_MEMORY);
    }
    struct ch_buffer nothing = {0};
    rv = ch_stream_feed(session, operation, data, size, &nothing);
    if (rv == CKR_OK) {
        rv = ch_stream_keep(session, operation, data, size);
    }
    ch_buffer_free(&nothing);
    return rv == CKR_OK ? rv : ch_operation_conclude(session, operation, rv);
}

static CK_RV finish(struct ch_session *session, struct ch_operation *operation, CK_BYTE *out, CK_ULONG *out_size) {
    if (ch_is_buffered(operation)) {
        return run(session, operation, operation->kept.data, operation->kept.size, out, out_size);
    }
    if (operation->holds) {
        return ch_operation_deliver_held(operation, out, out_size);
    }
    uint64_t length = 0;
    enum ch_length known = ch_output_length(operation, 0, &length);
    if (known == CH_LENGTH_EXACT && (out == NULL || *out_size < length)) {
        *out_size = length;
        return out == NULL ? CKR_OK : CKR_BUFFER_TOO_SMALL;
    }
    struct ch_buffer output = {0};
    struct ch_bytes none = {NULL, 0};
    CK_RV rv = ch_stream_finish(session, operation, NULL, 0, none, &output);
    if (rv == CKR_OK) {
        rv = ch_operation_deliver(operation, ch_bytes_of(output.data, output.size), out, out_size);
    }
    ch_buffer_free(&output);
    return rv;
}

CK_RV ch_operation_final(struct ch_session *session, struct ch_operation *operation, CK_BYTE *out, CK_ULONG *out_size) {
    if (!operation->active) {
        return CKR_OPERATION_NOT_INITIALIZED;
    }
    if (operation->stage == CH_ONE_SHOT) {
        return ch_operation_conclude(session, operation, CKR_OPERATION_ACTIVE);
    }
    if (operation->rule->whole) {
        return ch_operation_conclude(session, operation, CKR_OPERATION_NOT_INITIALIZED);
    }
    if (out_size == NULL) {
        return ch_operation_conclude(session, operation, CKR_ARGUMENTS_BAD);
    }
    operation->stage = CH_PARTS;
    CK_RV rv = finish(session, operation, out, out_size);
    if (rv == CKR_BUFFER_TOO_SMALL || (rv == CKR_OK && out == NULL)) {
        return rv;
    }
    return ch_operation_conclude(session, operation, rv);
}
