/* Signatures with message recovery. */
#include "session_call.h"

static CK_RV init(CK_SESSION_HANDLE handle, uint8_t kind, const CK_MECHANISM *mechanism, CK_OBJECT_HANDLE key) {
    struct ch_session *session;
    CK_RV rv = ch_session_enter(handle, &session);
    return rv != CKR_OK ? rv : ch_session_leave(session, ch_operation_init(session, &session->operations[kind], kind, mechanism, key));
}

static CK_RV run(CK_SESSION_HANDLE handle, uint8_t kind, CK_BYTE *data, CK_ULONG size, CK_BYTE *out, CK_ULONG *out_size) {
    struct ch_session *session;
    CK_RV rv = ch_session_enter(handle, &session);
    return rv != CKR_OK ? rv : ch_session_leave(session, ch_operation_one_shot(session, &session->operations[kind], data, size, out, out_size));
}

CK_RV C_SignRecoverInit(CK_SESSION_HANDLE handle, CK_MECHANISM *mechanism, CK_OBJECT_HANDLE key) {
    return init(handle, CH_OPERATION_SIGN_RECOVER, mechanism, key);
}

CK_RV C_SignRecover(CK_SESSION_HANDLE handle, CK_BYTE *data, CK_ULONG size, CK_BYTE *signature, CK_ULONG *signature_size) {
    return run(handle, CH_OPERATION_SIGN_RECOVER, data, size, signature, signature_size);
}

CK_RV C_VerifyRecoverInit(CK_SESSION_HANDLE handle, CK_MECHANISM *mechanism, CK_OBJECT_HANDLE key) {
    return init(handle, CH_OPERATION_VERIFY_RECOVER, mechanism, key);
}

CK_RV C_VerifyRecover(CK_SESSION_HANDLE handle, CK_BYTE *signature, CK_ULONG signature_size, CK_BYTE *data, CK_ULONG *size) {
    return run(handle, CH_OPERATION_VERIFY_RECOVER, signature, signature_size, data, size);
}
