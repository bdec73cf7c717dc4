/*
 * Login and PIN functions. A PIN is copied into one request, which is then wiped. Only a deferred login keeps a copy
 * until it is sent.
 */
#include "session_call.h"

/* A PIN is required, because there is no protected authentication path. The token's policy checks its length. */
static CK_RV check_pin(const CK_UTF8CHAR *pin, CK_ULONG size) {
    if (pin == NULL) {
        return CKR_ARGUMENTS_BAD;
    }
    return size > CH_MAX_PIN_BYTES ? CKR_PIN_LEN_RANGE : CKR_OK;
}

/* Tools truncate long labels at 32 bytes, possibly inside a UTF-8 character. Drops the incomplete character. */
static uint32_t whole_characters(const CK_UTF8CHAR *text, uint32_t length) {
    uint32_t last = length - 1;
    while (last > 0 && (text[last] & 0xc0) == 0x80) {
        last--;
    }
    uint32_t needed = text[last] >= 0xf0 ? 4 : text[last] >= 0xe0 ? 3 : text[last] >= 0xc0 ? 2 : 1;
    return length - last < needed ? last : length;
}

static CK_RV init_token(struct ch_library *library, CK_SLOT_ID slot, CK_UTF8CHAR *pin, CK_ULONG size, CK_UTF8CHAR *label) {
    if (slot >= CH_MAX_SLOTS) {
        return CKR_SLOT_ID_INVALID;
    }
    CK_RV rv = label == NULL ? CKR_ARGUMENTS_BAD : check_pin(pin, size);
    if (rv == CKR_PIN_LEN_RANGE) {
        rv = CKR_PIN_INCORRECT; /* C_InitToken may not return CKR_PIN_LEN_RANGE */
    }
    if (rv == CKR_OK) {
        rv = ch_parking_clear(library, (uint32_t)slot, CH_PARKED_ALL);
    }
    if (rv != CKR_OK) {
        return rv;
    }
    uint32_t length = whole_characters(label, CH_MAX_LABEL_BYTES); /* 32, padded with blanks */
    while (length > 0 && (label[length - 1] == ' ' || label[length - 1] == '\0')) {
        length--;
    }
    struct ch_call call;
    struct ch_init_token_request request = {.slot = slot, .so_pin = ch_bytes_of(pin, size), .label = {label, length}};
    ch_call_begin(&call, &library->transport, CH_TYPE_INIT_TOKEN);
    ch_put_init_token_request(&call.out, &request);
    rv = ch_call_finish(&call, CH_SLOW, (uint32_t)slot);
    ch_slot_changed(&library->slots, (uint32_t)slot);
    return rv;
}

CK_RV C_InitToken(CK_SLOT_ID slot, CK_UTF8CHAR *pin, CK_ULONG size, CK_UTF8CHAR *label) {
    struct ch_library *library = ch_enter();
    if (library == NULL) {
        return CKR_CRYPTOKI_NOT_INITIALIZED;
    }
    CK_RV rv = init_token(library, slot, pin, size, label);
    ch_leave(library);
    return rv;
}

CK_RV C_InitPIN(CK_SESSION_HANDLE handle, CK_UTF8CHAR *pin, CK_ULONG size) {
    struct ch_session *session;
    CK_RV rv = ch_session_enter(handle, &session);
    if (rv != CKR_OK) {
        return rv;
    }
    rv = check_pin(pin, size);
    if (rv == CKR_OK) {
        struct ch_call call;
        struct ch_init_pin_request request = {.session = session->handle, .pin = ch_bytes_of(pin, size)};
        ch_call_begin(&call, session->transport, CH_TYPE_INIT_PIN);
        ch_put_init_pin_request(&call.out, &request);
        rv = ch_call_finish(&call, CH_SLOW, session->slot);
    }
    return ch_session_leave(session, rv);
}

CK_RV C_SetPIN(CK_SESSION_HANDLE handle, CK_UTF8CHAR *old_pin, CK_ULONG old_size, CK_UTF8CHAR *new_pin, CK_ULONG new_size) {
    struct ch_session *session;
    CK_RV rv = ch_session_enter(handle, &session);
    if (rv != CKR_OK) {
        return rv;
    }
    rv = check_pin(old_pin, old_size);
    if (rv == CKR_PIN_LEN_RANGE) {
        rv = CKR_PIN_INCORRECT;
    }
    if (rv == CKR_OK) {
        rv = check_pin(new_pin, new_size);
    }
    if (rv == CKR_OK) {
        struct ch_call call;
        struct ch_set_pin_request request = {
            .session = session->handle,
            .old_pin = ch_bytes_of(old_pin, old_size),
            .new_pin = ch_bytes_of(new_pin, new_size),
        };
        ch_call_begin(&call, session->transport, CH_TYPE_SET_PIN);
        ch_put_set_pin_request(&call.out, &request);
        rv = ch_call_finish(&call, CH_SLOW, session->slot);
    }
    return ch_session_leave(session, rv);
}

/*
 * The most recent operation whose key has CKA_ALWAYS_AUTHENTICATE, or NULL. For a message-based process this is the
 * multi-part message in progress, or else the next message.
 */
static struct ch_operation *awaiting_pin(struct ch_session *session) {
    struct ch_operation *latest = NULL;
    for (unsigned kind = 0; kind < CH_OPERATION_KINDS; kind++) {
        struct ch_messages *messages = session->messages[kind];
        struct ch_operation *candidates[] = {
            &session->operations[kind],
            messages == NULL ? NULL : messages->message.stage == CH_PARTS ? &messages->message : &messages->process,
        };
        for (unsigned i = 0; i < 2; i++) {
            if (candidates[i] != NULL && candidates[i]->auth_order > (latest == NULL ? 0 : latest->auth_order)) {
                latest = candidates[i];
            }
        }
    }
    return latest;
}

/*
 * Many applications log in on every new session. The node can report an existing login from its lease, whereas a login
 * request goes to the token's leader and waits for the audit log.
 */
static CK_RV refuse_if_logged_in(struct ch_session *session) {
    CK_SESSION_INFO info;
    CK_RV rv = ch_session_info(session, &info);
    bool is_user = rv == CKR_OK && (info.state == CKS_RO_USER_FUNCTIONS || info.state == CKS_RW_USER_FUNCTIONS);
    return is_user ? CKR_USER_ALREADY_LOGGED_IN : rv;
}

static CK_RV login_user(struct ch_session *session, const CK_UTF8CHAR *pin, CK_ULONG size) {
    if (!ch_session_is_open(session) && ch_login_defer(session, pin, size)) {
        return CKR_OK;
    }
    CK_RV rv = ch_session_ensure_open(session);
    if (rv == CKR_OK && ch_login_was_accepted(session, pin, size)) {
        rv = refuse_if_logged_in(session);
    }
    if (rv == CKR_OK) {
        rv = ch_login_send(session, CKU_USER, pin, size, NULL);
    }
    if (rv == CKR_OK) {
        ch_login_accepted(session, pin, size);
    }
    return rv == CKR_DEVICE_ERROR && ch_login_defer(session, pin, size) ? CKR_OK : rv;
}

static CK_RV login(struct ch_session *session, CK_USER_TYPE user, CK_UTF8CHAR *pin, CK_ULONG size) {
    if (user != CKU_SO && user != CKU_USER && user != CKU_CONTEXT_SPECIFIC) {
        return CKR_USER_TYPE_INVALID;
    }
    CK_RV rv = check_pin(pin, size);
    if (rv != CKR_OK) {
        return rv == CKR_PIN_LEN_RANGE ? CKR_PIN_INCORRECT : rv;
    }
    if (user == CKU_USER) {
        return login_user(session, pin, size);
    }
    struct ch_operation *operation = user == CKU_CONTEXT_SPECIFIC ? awaiting_pin(session) : NULL;
    if (user == CKU_CONTEXT_SPECIFIC && operation == NULL) {
        return CKR_OPERATION_NOT_INITIALIZED;
    }
    rv = ch_session_ensure_open(session);
    if (rv == CKR_OK && user == CKU_SO) {
        rv = ch_parking_clear(session->library, session->slot, CH_PARKED_READ_ONLY);
    }
    return rv == CKR_OK ? ch_login_send(session, user, pin, size, operation) : rv;
}

CK_RV C_Login(CK_SESSION_HANDLE handle, CK_USER_TYPE user, CK_UTF8CHAR *pin, CK_ULONG size) {
    struct ch_session *session;
    CK_RV rv = ch_session_find(handle, &session);
    return rv != CKR_OK ? rv : ch_session_leave(session, login(session, user, pin, size));
}

/* Named users are not supported. Without a name this is the same as C_Login. */
CK_RV C_LoginUser(CK_SESSION_HANDLE handle, CK_USER_TYPE user, CK_UTF8CHAR *pin, CK_ULONG size, CK_UTF8CHAR *name, CK_ULONG name_size) {
    struct ch_session *session;
    CK_RV rv = ch_session_find(handle, &session);
    if (rv != CKR_OK) {
        return rv;
    }
    if (name_size > 0) {
        return ch_session_leave(session, name == NULL ? CKR_ARGUMENTS_BAD : CKR_FUNCTION_NOT_SUPPORTED);
    }
    return ch_session_leave(session, login(session, user, pin, size));
}

CK_RV C_Logout(CK_SESSION_HANDLE handle) {
    struct ch_session *session;
    CK_RV rv = ch_session_enter(handle, &session);
    if (rv != CKR_OK) {
        return rv;
    }
    struct ch_call call;
    struct ch_logout_request request = {.session = session->handle};
    ch_call_begin(&call, session->transport, CH_TYPE_LOGOUT);
    ch_put_logout_request(&call.out, &request);
    rv = ch_call_finish(&call, CH_SLOW, session->slot);
    ch_slot_changed(&session->library->slots, session->slot);
    if (rv == CKR_OK) {
        ch_login_forget(session);
    }
    return ch_session_leave(session, rv);
}
