#include "verify.h"

#include "session_call.h"

/* Verification has no output, so there is no length query and the call always ends the operation. */
static CK_RV verify_whole(struct ch_session *session, struct ch_operation *operation, struct ch_bytes data, struct ch_bytes signature) {
    struct ch_call call;
    struct ch_verify_request request = {
        .session = session->handle,
        .mechanism = {operation->mechanism, ch_bytes_of(operation->parameters.data, operation->parameters.size)},
        .key = operation->key,
        .data = data,
        .signature = signature,
    };
    ch_call_begin(&call, session->transport, CH_TYPE_VERIFY);
    ch_put_verify_request(&call.out, &request);
    return ch_call_finish(&call, CH_ORDINARY, session->slot);
}

static CK_RV verify_streamed(struct ch_session *session, struct ch_operation *operation, const CK_BYTE *data, CK_ULONG size, struct ch_bytes signature) {
    struct ch_buffer nothing = {0};
    CK_RV rv = ch_stream_feed(session, operation, data, size, &nothing);
    if (rv == CKR_OK) {
        rv = ch_stream_finish(session, operation, data, size, signature, &nothing);
    }
    ch_buffer_free(&nothing);
    return rv;
}

static CK_RV check_signature(const CK_BYTE *signature, CK_ULONG size) {
    if (signature == NULL) {
        return CKR_ARGUMENTS_BAD;
    }
    return size == 0 || size > CH_MAX_SIGNATURE_BYTES ? CKR_SIGNATURE_LEN_RANGE : CKR_OK;
}

CK_RV ch_operation_verify(struct ch_session *session, struct ch_operation *operation, CK_BYTE *data, CK_ULONG size, CK_BYTE *signature, CK_ULONG signature_size) {
    if (!operation->active) {
        return CKR_OPERATION_NOT_INITIALIZED;
    }
    if (operation->stage == CH_PARTS) {
        return ch_operation_conclude(session, operation, CKR_OPERATION_ACTIVE);
    }
    CK_RV rv = ch_check_input(operation, data, size);
    if (rv == CKR_OK) {
        rv = check_signature(signature, signature_size);
    }
    if (rv == CKR_OK && ch_fits_one_shot(operation, size)) {
        rv = verify_whole(session, operation, ch_bytes_of(data, size), ch_bytes_of(signature, signature_size));
    } else if (rv == CKR_OK) {
        rv = verify_streamed(session, operation, data, size, ch_bytes_of(signature, signature_size));
    }
    return ch_operation_conclude(session, operation, rv);
}

CK_RV ch_operation_verify_final(struct ch_session *session, struct ch_operation *operation, CK_BYTE *signature, CK_ULONG signature_size) {
    if (!operation->active) {
        return CKR_OPERATION_NOT_INITIALIZED;
    }
    CK_RV rv = operation->rule->whole ? CKR_OPERATION_NOT_INITIALIZED : check_signature(signature, signature_size);
    if (rv == CKR_OK && ch_is_buffered(operation)) {
        struct ch_bytes data = ch_bytes_of(operation->kept.data, operation->kept.size);
        rv = verify_whole(session, operation, data, ch_bytes_of(signature, signature_size));
    } else if (rv == CKR_OK) {
        struct ch_buffer nothing = {0};
        rv = ch_stream_finish(session, operation, NULL, 0, ch_bytes_of(signature, signature_size), &nothing);
        ch_buffer_free(&nothing);
    }
    return ch_operation_conclude(session, operation, rv);
}

/* ---- C_Verify* and C_VerifySignature*: both families share one active verification ---- */

/* The active verification if signature_first matches how it was begun, otherwise NULL. */
static struct ch_operation *begun(struct ch_session *session, bool signature_first) {
    struct ch_operation *operation = &session->operations[CH_OPERATION_VERIFY];
    return operation->active && operation->signature_first == signature_first ? operation : NULL;
}

CK_RV C_VerifyInit(CK_SESSION_HANDLE handle, CK_MECHANISM *mechanism, CK_OBJECT_HANDLE key) {
    struct ch_session *session;
    CK_RV rv = ch_session_enter(handle, &session);
    if (rv != CKR_OK) {
        return rv;
    }
    rv = ch_operation_init(session, &session->operations[CH_OPERATION_VERIFY], CH_OPERATION_VERIFY, mechanism, key);
    return ch_session_leave(session, rv);
}

CK_RV C_Verify(CK_SESSION_HANDLE handle, CK_BYTE *data, CK_ULONG size, CK_BYTE *signature, CK_ULONG signature_size) {
    struct ch_session *session;
    CK_RV rv = ch_session_enter(handle, &session);
    if (rv != CKR_OK) {
        return rv;
    }
    struct ch_operation *operation = begun(session, false);
    rv = operation == NULL
        ? CKR_OPERATION_NOT_INITIALIZED
        : ch_operation_verify(session, operation, data, size, signature, signature_size);
    return ch_session_leave(session, rv);
}

static CK_RV update(CK_SESSION_HANDLE handle, bool signature_first, CK_BYTE *data, CK_ULONG size) {
    struct ch_session *session;
    CK_RV rv = ch_session_enter(handle, &session);
    if (rv != CKR_OK) {
        return rv;
    }
    struct ch_operation *operation = begun(session, signature_first);
    rv = operation == NULL ? CKR_OPERATION_NOT_INITIALIZED : ch_operation_absorb(session, operation, data, size);
    return ch_session_leave(session, rv);
}

CK_RV C_VerifyUpdate(CK_SESSION_HANDLE handle, CK_BYTE *data, CK_ULONG size) {
    return update(handle, false, data, size);
}

CK_RV C_VerifyFinal(CK_SESSION_HANDLE handle, CK_BYTE *signature, CK_ULONG signature_size) {
    struct ch_session *session;
    CK_RV rv = ch_session_enter(handle, &session);
    if (rv != CKR_OK) {
        return rv;
    }
    struct ch_operation *operation = begun(session, false);
    rv = operation == NULL
        ? CKR_OPERATION_NOT_INITIALIZED
        : ch_operation_verify_final(session, operation, signature, signature_size);
    return ch_session_leave(session, rv);
}

static CK_RV begin_with(struct ch_session *session, const CK_MECHANISM *mechanism, CK_OBJECT_HANDLE key, const CK_BYTE *signature, CK_ULONG size) {
    struct ch_operation *operation = &session->operations[CH_OPERATION_VERIFY];
    CK_RV rv = ch_operation_init(session, operation, CH_OPERATION_VERIFY, mechanism, key);
    if (rv != CKR_OK || mechanism == NULL) {
        return rv;
    }
    uint64_t length = 0;
    rv = check_signature(signature, size);
    if (rv == CKR_OK && ch_output_length(operation, 0, &length) == CH_LENGTH_EXACT && length != size) {
        rv = CKR_SIGNATURE_LEN_RANGE;
    }
    if (rv == CKR_OK && !ch_buffer_append(&operation->signature, signature, size)) {
        rv = CKR_HOST_MEMORY;
    }
    operation->signature_first = true;
    return rv == CKR_OK ? rv : ch_operation_conclude(session, operation, rv);
}

CK_RV C_VerifySignatureInit(CK_SESSION_HANDLE handle, CK_MECHANISM *mechanism, CK_OBJECT_HANDLE key, CK_BYTE *signature, CK_ULONG signature_size) {
    struct ch_session *session;
    CK_RV rv = ch_session_enter(handle, &session);
    return rv != CKR_OK ? rv : ch_session_leave(session, begin_with(session, mechanism, key, signature, signature_size));
}

CK_RV C_VerifySignature(CK_SESSION_HANDLE handle, CK_BYTE *data, CK_ULONG size) {
    struct ch_session *session;
    CK_RV rv = ch_session_enter(handle, &session);
    if (rv != CKR_OK) {
        return rv;
    }
    struct ch_operation *operation = begun(session, true);
    rv = operation == NULL
        ? CKR_OPERATION_NOT_INITIALIZED
        : ch_operation_verify(session, operation, data, size, operation->signature.data, operation->signature.size);
    return ch_session_leave(session, rv);
}

CK_RV C_VerifySignatureUpdate(CK_SESSION_HANDLE handle, CK_BYTE *data, CK_ULONG size) {
    return update(handle, true, data, size);
}

CK_RV C_VerifySignatureFinal(CK_SESSION_HANDLE handle) {
    struct ch_session *session;
    CK_RV rv = ch_session_enter(handle, &session);
    if (rv != CKR_OK) {
        return rv;
    }
    struct ch_operation *operation = begun(session, true);
    rv = operation == NULL
        ? CKR_OPERATION_NOT_INITIALIZED
        : ch_operation_verify_final(session, operation, operation->signature.data, operation->signature.size);
    return ch_session_leave(session, rv);
}
