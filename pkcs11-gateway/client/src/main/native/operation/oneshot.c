/* Single-part operations, sent as one request. */
#include "call.h"
#include "operation.h"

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
            ch_call_begin(call, session->library, CH_TYPE_SIGN);
            ch_put_sign_request(&call->out, &(struct ch_sign_request){session->handle, use, operation->key, data, operation->use});
            break;
        case CH_OPERATION_DIGEST:
            ch_call_begin(call, session->library, CH_TYPE_DIGEST);
            ch_put_digest_request(&call->out, &(struct ch_digest_request){session->handle, use, data});
            break;
        case CH_OPERATION_ENCRYPT:
            ch_call_begin(call, session->library, CH_TYPE_ENCRYPT);
            ch_put_encrypt_request(&call->out, &(struct ch_encrypt_request){session->handle, use, operation->key, data});
            break;
        case CH_OPERATION_SIGN_RECOVER:
            ch_call_begin(call, session->library, CH_TYPE_SIGN_RECOVER);
            ch_put_sign_recover_request(&call->out, &(struct ch_sign_recover_request){session->handle, use, operation->key, data, operation->use});
            break;
        case CH_OPERATION_VERIFY_RECOVER:
            ch_call_begin(call, session->library, CH_TYPE_VERIFY_RECOVER);
            ch_put_verify_recover_request(&call->out, &(struct ch_verify_recover_request){session->handle, use, operation->key, data});
            break;
        default:
            ch_call_begin(call, session->library, CH_TYPE_DECRYPT);
            ch_put_decrypt_request(&call->out, &(struct ch_decrypt_request){session->handle, use, operation->key, data, operation->use});
            break;
    }
}

bool ch_is_slow(const struct ch_operation *operation) {
    CK_KEY_TYPE key = operation->rule->key;
    return key == CKK_SLH_DSA || key == CKK_HSS || key == CKK_XMSS || key == CKK_XMSSMT;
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
