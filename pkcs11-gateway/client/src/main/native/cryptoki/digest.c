#include "session_call.h"

CK_RV C_DigestInit(CK_SESSION_HANDLE handle, CK_MECHANISM *mechanism) {
    struct ch_session *session;
    CK_RV rv = ch_session_enter(handle, &session);
    if (rv != CKR_OK) {
        return rv;
    }
    rv = ch_operation_init(session, &session->operations[CH_OPERATION_DIGEST], CH_OPERATION_DIGEST, mechanism, CK_INVALID_HANDLE);
    return ch_session_leave(session, rv);
}

CK_RV C_Digest(CK_SESSION_HANDLE handle, CK_BYTE *data, CK_ULONG size, CK_BYTE *digest, CK_ULONG *digest_size) {
    struct ch_session *session;
    CK_RV rv = ch_session_enter(handle, &session);
    if (rv != CKR_OK) {
        return rv;
    }
    rv = ch_operation_one_shot(session, &session->operations[CH_OPERATION_DIGEST], data, size, digest, digest_size);
    return ch_session_leave(session, rv);
}

CK_RV C_DigestUpdate(CK_SESSION_HANDLE handle, CK_BYTE *data, CK_ULONG size) {
    struct ch_session *session;
    CK_RV rv = ch_session_enter(handle, &session);
    if (rv != CKR_OK) {
        return rv;
    }
    return ch_session_leave(session, ch_operation_absorb(session, &session->operations[CH_OPERATION_DIGEST], data, size));
}

static CK_RV digest_key(struct ch_session *session, uint64_t key) {
    struct ch_operation *operation = &session->operations[CH_OPERATION_DIGEST];
    struct ch_key_facts_reply facts;
    if (!operation->active) {
        return CKR_OPERATION_NOT_INITIALIZED;
    }
    CK_RV rv = operation->stage == CH_ONE_SHOT ? CKR_OPERATION_ACTIVE : ch_facts_of_key(session, key, &facts);
    if (rv == CKR_OK && facts.object_class != CKO_SECRET_KEY) {
        rv = CKR_KEY_INDIGESTIBLE;
    }
    if (rv == CKR_OK) {
        operation->stage = CH_PARTS;
        rv = ch_stream_feed_key(session, operation, key);
    }
    return rv == CKR_OK ? rv : ch_operation_conclude(session, operation, rv);
}

CK_RV C_DigestKey(CK_SESSION_HANDLE handle, CK_OBJECT_HANDLE key) {
    struct ch_session *session;
    CK_RV rv = ch_session_enter(handle, &session);
    return rv != CKR_OK ? rv : ch_session_leave(session, digest_key(session, ch_object_of(session, key)));
}

CK_RV C_DigestFinal(CK_SESSION_HANDLE handle, CK_BYTE *digest, CK_ULONG *digest_size) {
    struct ch_session *session;
    CK_RV rv = ch_session_enter(handle, &session);
    if (rv != CKR_OK) {
        return rv;
    }
    return ch_session_leave(session, ch_operation_final(session, &session->operations[CH_OPERATION_DIGEST], digest, digest_size));
}
