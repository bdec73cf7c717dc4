/* Message-based signing and verification: each message is an ordinary operation. */
#include "message.h"
#include "session_call.h"
#include "verify.h"

/* No supported mechanism has per-message parameters. */
static CK_RV check_parameter(CK_ULONG size) {
    return size == 0 ? CKR_OK : CKR_MECHANISM_PARAM_INVALID;
}

static CK_RV begin(struct ch_session *session, uint8_t kind, enum ch_stage stage, CK_ULONG parameter_size) {
    CK_RV rv = check_parameter(parameter_size);
    return rv == CKR_OK ? ch_message_begin(session, kind, stage) : rv;
}

/* Finds the multi-part message in progress. An invalid parameter ends it. */
static CK_RV find_message(struct ch_session *session, uint8_t kind, CK_ULONG parameter_size, struct ch_operation **message) {
    struct ch_messages *messages = session->messages[kind];
    if (messages == NULL || messages->message.stage != CH_PARTS) {
        return CKR_OPERATION_NOT_INITIALIZED;
    }
    *message = &messages->message;
    CK_RV rv = check_parameter(parameter_size);
    return rv == CKR_OK ? rv : ch_operation_conclude(session, *message, rv);
}

CK_RV C_MessageSignInit(CK_SESSION_HANDLE handle, CK_MECHANISM *mechanism, CK_OBJECT_HANDLE key) {
    return ch_messages_init(handle, CH_OPERATION_SIGN, mechanism, key);
}

CK_RV C_SignMessage(CK_SESSION_HANDLE handle, void *parameter, CK_ULONG parameter_size, CK_BYTE *data, CK_ULONG size, CK_BYTE *signature, CK_ULONG *signature_size) {
    (void)parameter;
    struct ch_session *session;
    CK_RV rv = ch_session_enter(handle, &session);
    if (rv != CKR_OK) {
        return rv;
    }
    rv = begin(session, CH_OPERATION_SIGN, CH_ONE_SHOT, parameter_size);
    if (rv == CKR_OK) {
        struct ch_operation *message = &session->messages[CH_OPERATION_SIGN]->message;
        rv = ch_operation_one_shot(session, message, data, size, signature, signature_size);
    }
    return ch_session_leave(session, rv);
}

CK_RV C_SignMessageBegin(CK_SESSION_HANDLE handle, void *parameter, CK_ULONG parameter_size) {
    (void)parameter;
    struct ch_session *session;
    CK_RV rv = ch_session_enter(handle, &session);
    return rv != CKR_OK ? rv : ch_session_leave(session, begin(session, CH_OPERATION_SIGN, CH_PARTS, parameter_size));
}

/*
 * Signs with the last part. The part is consumed only once, however often the application retries with a small buffer.
 */
static CK_RV sign_last(struct ch_session *session, struct ch_operation *message, CK_BYTE *data, CK_ULONG size, CK_BYTE *signature, CK_ULONG *signature_size) {
    if (!message->holds) {
        uint64_t length = 0;
        if (ch_output_length(message, 0, &length) == CH_LENGTH_EXACT && (signature == NULL || *signature_size < length)) {
            *signature_size = length;
            return signature == NULL ? CKR_OK : CKR_BUFFER_TOO_SMALL;
        }
        CK_RV rv = ch_operation_absorb(session, message, data, size);
        if (rv != CKR_OK) {
            return rv;
        }
    }
    return ch_operation_final(session, message, signature, signature_size);
}

CK_RV C_SignMessageNext(CK_SESSION_HANDLE handle, void *parameter, CK_ULONG parameter_size, CK_BYTE *data, CK_ULONG size, CK_BYTE *signature, CK_ULONG *signature_size) {
    (void)parameter;
    struct ch_session *session;
    CK_RV rv = ch_session_enter(handle, &session);
    if (rv != CKR_OK) {
        return rv;
    }
    struct ch_operation *message;
    rv = find_message(session, CH_OPERATION_SIGN, parameter_size, &message);
    if (rv == CKR_OK) {
        rv = signature_size == NULL
            ? ch_operation_absorb(session, message, data, size)
            : sign_last(session, message, data, size, signature, signature_size);
    }
    return ch_session_leave(session, rv);
}

CK_RV C_MessageSignFinal(CK_SESSION_HANDLE handle) {
    return ch_messages_final(handle, CH_OPERATION_SIGN);
}

CK_RV C_MessageVerifyInit(CK_SESSION_HANDLE handle, CK_MECHANISM *mechanism, CK_OBJECT_HANDLE key) {
    return ch_messages_init(handle, CH_OPERATION_VERIFY, mechanism, key);
}

CK_RV C_VerifyMessage(CK_SESSION_HANDLE handle, void *parameter, CK_ULONG parameter_size, CK_BYTE *data, CK_ULONG size, CK_BYTE *signature, CK_ULONG signature_size) {
    (void)parameter;
    struct ch_session *session;
    CK_RV rv = ch_session_enter(handle, &session);
    if (rv != CKR_OK) {
        return rv;
    }
    rv = begin(session, CH_OPERATION_VERIFY, CH_ONE_SHOT, parameter_size);
    if (rv == CKR_OK) {
        struct ch_operation *message = &session->messages[CH_OPERATION_VERIFY]->message;
        rv = ch_operation_verify(session, message, data, size, signature, signature_size);
    }
    return ch_session_leave(session, rv);
}

CK_RV C_VerifyMessageBegin(CK_SESSION_HANDLE handle, void *parameter, CK_ULONG parameter_size) {
    (void)parameter;
    struct ch_session *session;
    CK_RV rv = ch_session_enter(handle, &session);
    return rv != CKR_OK ? rv : ch_session_leave(session, begin(session, CH_OPERATION_VERIFY, CH_PARTS, parameter_size));
}

/* A signature comes with the last part. */
CK_RV C_VerifyMessageNext(CK_SESSION_HANDLE handle, void *parameter, CK_ULONG parameter_size, CK_BYTE *data, CK_ULONG size, CK_BYTE *signature, CK_ULONG signature_size) {
    (void)parameter;
    struct ch_session *session;
    CK_RV rv = ch_session_enter(handle, &session);
    if (rv != CKR_OK) {
        return rv;
    }
    struct ch_operation *message;
    rv = find_message(session, CH_OPERATION_VERIFY, parameter_size, &message);
    if (rv == CKR_OK) {
        rv = ch_operation_absorb(session, message, data, size);
    }
    if (rv == CKR_OK && (signature != NULL || signature_size > 0)) {
        rv = ch_operation_verify_final(session, message, signature, signature_size);
    }
    return ch_session_leave(session, rv);
}

CK_RV C_MessageVerifyFinal(CK_SESSION_HANDLE handle) {
    return ch_messages_final(handle, CH_OPERATION_VERIFY);
}
