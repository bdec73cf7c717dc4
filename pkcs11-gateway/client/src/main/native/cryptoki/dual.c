/* Dual-function operations: an encryption or decryption and a digest, signature or verification over the same data. */
#include "cipher.h"
#include "session_call.h"

/* Checks that both operations accept another part. If not, neither is changed. */
static CK_RV take_parts(const struct ch_operation *cipher, const struct ch_operation *other) {
    if (!cipher->active || !other->active || cipher->rule->whole || other->rule->whole || other->signature_first) {
        return CKR_OPERATION_NOT_INITIALIZED;
    }
    return cipher->stage == CH_ONE_SHOT || other->stage == CH_ONE_SHOT ? CKR_OPERATION_ACTIVE : CKR_OK;
}

/* The other operation receives the plaintext only after the application has received the output. */
static CK_RV encrypt(struct ch_session *session, uint8_t kind, CK_BYTE *data, CK_ULONG size, CK_BYTE *out, CK_ULONG *out_size) {
    struct ch_operation *cipher = &session->operations[CH_OPERATION_ENCRYPT];
    struct ch_operation *other = &session->operations[kind];
    struct ch_buffer plain = {0}; /* a copy, because the output may overwrite the input */
    CK_RV rv = take_parts(cipher, other);
    if (rv == CKR_OK && ch_check_input(cipher, data, size) == CKR_OK && !ch_buffer_append(&plain, data, size)) {
        rv = CKR_HOST_MEMORY;
    }
    if (rv == CKR_OK) {
        rv = ch_operation_cipher(session, cipher, data, size, out, out_size);
    }
    if (rv == CKR_OK && out != NULL) {
        rv = ch_operation_absorb(session, other, plain.data, plain.size);
    }
    ch_buffer_free(&plain);
    return rv;
}

static CK_RV decrypt(struct ch_session *session, uint8_t kind, CK_BYTE *data, CK_ULONG size, CK_BYTE *out, CK_ULONG *out_size) {
    struct ch_operation *cipher = &session->operations[CH_OPERATION_DECRYPT];
    struct ch_operation *other = &session->operations[kind];
    CK_RV rv = take_parts(cipher, other);
    if (rv == CKR_OK) {
        rv = ch_operation_cipher(session, cipher, data, size, out, out_size);
    }
    return rv == CKR_OK && out != NULL ? ch_operation_absorb(session, other, out, *out_size) : rv;
}

CK_RV C_DigestEncryptUpdate(CK_SESSION_HANDLE handle, CK_BYTE *data, CK_ULONG size, CK_BYTE *out, CK_ULONG *out_size) {
    struct ch_session *session;
    CK_RV rv = ch_session_enter(handle, &session);
    return rv != CKR_OK ? rv : ch_session_leave(session, encrypt(session, CH_OPERATION_DIGEST, data, size, out, out_size));
}

CK_RV C_DecryptDigestUpdate(CK_SESSION_HANDLE handle, CK_BYTE *data, CK_ULONG size, CK_BYTE *out, CK_ULONG *out_size) {
    struct ch_session *session;
    CK_RV rv = ch_session_enter(handle, &session);
    return rv != CKR_OK ? rv : ch_session_leave(session, decrypt(session, CH_OPERATION_DIGEST, data, size, out, out_size));
}

CK_RV C_SignEncryptUpdate(CK_SESSION_HANDLE handle, CK_BYTE *data, CK_ULONG size, CK_BYTE *out, CK_ULONG *out_size) {
    struct ch_session *session;
    CK_RV rv = ch_session_enter(handle, &session);
    return rv != CKR_OK ? rv : ch_session_leave(session, encrypt(session, CH_OPERATION_SIGN, data, size, out, out_size));
}

CK_RV C_DecryptVerifyUpdate(CK_SESSION_HANDLE handle, CK_BYTE *data, CK_ULONG size, CK_BYTE *out, CK_ULONG *out_size) {
    struct ch_session *session;
    CK_RV rv = ch_session_enter(handle, &session);
    return rv != CKR_OK ? rv : ch_session_leave(session, decrypt(session, CH_OPERATION_VERIFY, data, size, out, out_size));
}
