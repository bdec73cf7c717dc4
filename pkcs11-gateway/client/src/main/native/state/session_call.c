#include "session_call.h"

#include "log.h"

CK_RV ch_session_find(CK_SESSION_HANDLE handle, struct ch_session **found) {
    struct ch_library *library = ch_enter();
    if (library == NULL) {
        return CKR_CRYPTOKI_NOT_INITIALIZED;
    }
    struct ch_session *session = ch_session_retain(&library->sessions, handle);
    if (session == NULL) {
        ch_leave(library);
        return CKR_SESSION_HANDLE_INVALID;
    }
    ch_lock(&session->lock);
    if (session->closed) { /* closed while we waited for the lock */
        ch_unlock(&session->lock);
        ch_session_release(session);
        ch_leave(library);
        return CKR_SESSION_HANDLE_INVALID;
    }
    ch_indicator = 0;
    *found = session;
    return CKR_OK;
}

CK_RV ch_session_ensure_open(struct ch_session *session) {
    if (ch_session_is_open(session)) {
        return CKR_OK;
    }
    CK_RV rv = ch_parking_open(session, false);
    if (rv == CKR_OK || rv == CKR_CRYPTOKI_NOT_INITIALIZED || rv == CKR_HOST_MEMORY) {
        return rv;
    }
    ch_log(&session->transport->config, "a session on slot %u cannot be opened yet: 0x%lx", session->slot, (unsigned long)rv);
    return CKR_DEVICE_ERROR; /* session functions may not return the other codes */
}

CK_RV ch_session_enter(CK_SESSION_HANDLE handle, struct ch_session **found) {
    CK_RV rv = ch_session_find(handle, found);
    if (rv != CKR_OK) {
        return rv;
    }
    rv = ch_session_ensure_open(*found);
    if (rv == CKR_OK) {
        rv = ch_login_catch_up(*found);
    }
    return rv == CKR_OK ? rv : ch_session_leave(*found, rv);
}

CK_RV ch_session_leave(struct ch_session *session, CK_RV rv) {
    struct ch_library *library = session->library;
    if ((rv != CKR_OK && rv != CKR_BUFFER_TOO_SMALL) || !atomic_load(&library->transport.approved_mode)) {
        session->approved = false;
    } else if (ch_indicator != 0) {
        session->approved = ch_indicator == CH_FLAG_APPROVED;
    }
    if (rv == CKR_SESSION_HANDLE_INVALID || rv == CKR_SESSION_CLOSED) {
        ch_session_forget(session);
    }
    ch_unlock(&session->lock);
    ch_session_release(session);
    ch_leave(library);
    return rv;
}

CK_RV ch_session_info(struct ch_session *session, CK_SESSION_INFO *info) {
    struct ch_call call;
    struct ch_session_info_request request = {.session = session->handle};
    struct ch_session_info_reply reply;
    ch_call_begin(&call, session->transport, CH_TYPE_SESSION_INFO);
    ch_put_session_info_request(&call.out, &request);
    CK_RV rv = ch_call_send(&call, CH_ORDINARY, session->slot);
    if (rv == CKR_OK) {
        ch_get_session_info_reply(&call.body, &reply);
        rv = ch_call_read(&call);
    }
    if (rv == CKR_OK) {
        CK_FLAGS ours = session->asynchronous ? CKF_ASYNC_SESSION : 0;
        *info = (CK_SESSION_INFO){reply.slot, reply.state, reply.flags | ours, reply.device_error};
    }
    ch_call_end(&call);
    return rv;
}
