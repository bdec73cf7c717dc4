/* C_OpenSession, C_CloseSession, C_CloseAllSessions and C_GetSessionInfo. */
#include "session_call.h"

/*
 * Succeeds even without a gateway; the session is then opened in the cluster before its first call. libp11 up to 0.4.12
 * hangs if a process cannot open its first session, but it handles failed calls well.
 */
static CK_RV open_session(struct ch_library *library, CK_SLOT_ID slot, CK_FLAGS flags, CK_SESSION_HANDLE *handle) {
    if (handle == NULL) {
        return CKR_ARGUMENTS_BAD;
    }
    if (slot >= CH_MAX_SLOTS) {
        return CKR_SLOT_ID_INVALID;
    }
    if ((flags & CKF_SERIAL_SESSION) == 0) {
        return CKR_SESSION_PARALLEL_NOT_SUPPORTED;
    }
    struct ch_session *session = ch_session_new(library, (uint32_t)slot, flags);
    if (session == NULL) {
        return CKR_HOST_MEMORY;
    }
    CK_RV rv = ch_parking_open(session, true);
    if (rv == CKR_DEVICE_ERROR || rv == CKR_TOKEN_NOT_PRESENT) {
        ch_gateways_warn_inaccessible(&library->transport);
        rv = CKR_OK;
    }
    if (rv == CKR_OK) {
        *handle = ch_session_add(session);
    } else {
        ch_session_free(session);
    }
    return rv;
}

/* The application and callback parameters are unused, because this library sends no notifications. */
CK_RV C_OpenSession(CK_SLOT_ID slot, CK_FLAGS flags, void *application, CK_NOTIFY notify, CK_SESSION_HANDLE *handle) {
    (void)application;
    (void)notify;
    struct ch_library *library = ch_enter();
    if (library == NULL) {
        return CKR_CRYPTOKI_NOT_INITIALIZED;
    }
    CK_RV rv = open_session(library, slot, flags, handle);
    ch_leave(library);
    return rv;
}

CK_RV C_CloseSession(CK_SESSION_HANDLE handle) {
    struct ch_session *session;
    CK_RV rv = ch_session_find(handle, &session);
    if (rv != CKR_OK) {
        return rv;
    }
    if (ch_session_is_open(session)) {
        rv = ch_parking_close(session);
    }
    if (!ch_session_is_open(session)) {
        ch_session_forget(session);
    }
    return ch_session_leave(session, rv);
}

CK_RV C_CloseAllSessions(CK_SLOT_ID slot) {
    struct ch_library *library = ch_enter();
    if (library == NULL) {
        return CKR_CRYPTOKI_NOT_INITIALIZED;
    }
    /* A session that another thread opens from here on may stay open in the cluster, and needs its receipts. */
    uint64_t mark = ch_receipts_mark(&library->transport.receipts);
    CK_RV rv = CKR_SLOT_ID_INVALID;
    if (slot < CH_MAX_SLOTS) {
        struct ch_call call;
        struct ch_close_all_sessions_request request = {.slot = slot};
        ch_call_begin(&call, &library->transport, CH_TYPE_CLOSE_ALL_SESSIONS);
        ch_put_close_all_sessions_request(&call.out, &request);
        rv = ch_call_finish(&call, CH_SLOW, (uint32_t)slot);
    }
    ch_disrupted(&library->transport); /* sessions that were opened or parked during the call may have been closed too */
    if (rv == CKR_OK) {
        ch_slot_changed(&library->slots, (uint32_t)slot);
        ch_sessions_forget(&library->sessions, (uint32_t)slot);
        ch_receipts_drop_slot(&library->transport.receipts, (uint32_t)slot, mark);
    }
    ch_leave(library);
    return rv;
}

/* Never cached: session pools use this call to check whether a session is still alive. */
CK_RV C_GetSessionInfo(CK_SESSION_HANDLE handle, CK_SESSION_INFO *info) {
    struct ch_session *session;
    CK_RV rv = ch_session_enter(handle, &session);
    if (rv != CKR_OK) {
        return rv;
    }
    return ch_session_leave(session, info == NULL ? CKR_ARGUMENTS_BAD : ch_session_info(session, info));
}
