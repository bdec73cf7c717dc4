#include "async.h"
#include "pending.h"
#include "session_call.h"

CK_RV C_SignInit(CK_SESSION_HANDLE handle, CK_MECHANISM *mechanism, CK_OBJECT_HANDLE key) {
    struct ch_session *session;
    CK_RV rv = ch_session_enter(handle, &session);
    if (rv != CKR_OK) {
        return rv;
    }
    if (mechanism == NULL) {
        ch_async_cancel_sign(session);
    }
    return ch_session_leave(session, ch_operation_init(session, &session->operations[CH_OPERATION_SIGN], CH_OPERATION_SIGN, mechanism, key));
}

CK_RV C_Sign(CK_SESSION_HANDLE handle, CK_BYTE *data, CK_ULONG size, CK_BYTE *signature, CK_ULONG *signature_size) {
    struct ch_session *session;
    CK_RV rv = ch_session_enter(handle, &session);
    if (rv != CKR_OK) {
        return rv;
    }
    rv = session->asynchronous
        ? ch_async_sign(session, data, size, signature, signature_size)
        : ch_operation_one_shot(session, &session->operations[CH_OPERATION_SIGN], data, size, signature, signature_size);
    return ch_session_leave(session, rv);
}

CK_RV C_SignUpdate(CK_SESSION_HANDLE handle, CK_BYTE *data, CK_ULONG size) {
    struct ch_session *session;
    CK_RV rv = ch_session_enter(handle, &session);
    if (rv != CKR_OK) {
        return rv;
    }
    return ch_session_leave(session, ch_operation_absorb(session, &session->operations[CH_OPERATION_SIGN], data, size));
}

CK_RV C_SignFinal(CK_SESSION_HANDLE handle, CK_BYTE *signature, CK_ULONG *signature_size) {
    struct ch_session *session;
    CK_RV rv = ch_session_enter(handle, &session);
    if (rv != CKR_OK) {
        return rv;
    }
    return ch_session_leave(session, ch_operation_final(session, &session->operations[CH_OPERATION_SIGN], signature, signature_size));
}
