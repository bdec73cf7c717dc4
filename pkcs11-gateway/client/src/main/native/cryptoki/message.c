#include "message.h"

#include <stdlib.h>

#include "session_call.h"

/* The flag that a mechanism needs for each kind of process. */
static const CK_FLAGS flags[CH_OPERATION_KINDS] = {
    [CH_OPERATION_ENCRYPT] = CKF_MESSAGE_ENCRYPT,
    [CH_OPERATION_DECRYPT] = CKF_MESSAGE_DECRYPT,
    [CH_OPERATION_SIGN] = CKF_MESSAGE_SIGN,
    [CH_OPERATION_VERIFY] = CKF_MESSAGE_VERIFY,
};

static CK_RV fill_process(struct ch_session *session, struct ch_operation *process, uint8_t kind, const CK_MECHANISM *mechanism, CK_OBJECT_HANDLE key) {
    struct ch_mechanism_entry entry;
    CK_RV rv = ch_slot_mechanism(session->library, session->slot, mechanism->mechanism, flags[kind], &entry);
    if (rv == CKR_OK && (entry.flags & flags[kind]) == 0) {
        rv = CKR_MECHANISM_INVALID;
    }
    if (rv != CKR_OK) {
        return rv;
    }
    /* Encryption and decryption receive their parameters with each message. */
    return kind == CH_OPERATION_ENCRYPT || kind == CH_OPERATION_DECRYPT
        ? ch_operation_prepare(session, process, kind, mechanism->mechanism, ch_object_of(session, key))
        : ch_operation_init(session, process, kind, mechanism, key);
}

static CK_RV init(struct ch_session *session, uint8_t kind, const CK_MECHANISM *mechanism, CK_OBJECT_HANDLE key) {
    if (mechanism == NULL) {
        if (session->messages[kind] == NULL) {
            return CKR_ARGUMENTS_BAD;
        }
        ch_messages_abandon(session, kind);
        return CKR_OK;
    }
    if (session->messages[kind] != NULL) {
        return CKR_OPERATION_ACTIVE;
    }
    struct ch_messages *messages = calloc(1, sizeof *messages);
    if (messages == NULL) {
        return CKR_HOST_MEMORY;
    }
    CK_RV rv = fill_process(session, &messages->process, kind, mechanism, key);
    if (rv == CKR_OK) {
        session->messages[kind] = messages;
    } else {
        ch_messages_end(&messages);
    }
    return rv;
}

CK_RV ch_messages_init(CK_SESSION_HANDLE handle, uint8_t kind, const CK_MECHANISM *mechanism, CK_OBJECT_HANDLE key) {
    struct ch_session *session;
    CK_RV rv = ch_session_enter(handle, &session);
    if (rv != CKR_OK) {
        return rv;
    }
    return ch_session_leave(session, init(session, kind, mechanism, key));
}

static CK_RV final(struct ch_session *session, uint8_t kind) {
    if (session->messages[kind] == NULL) {
        return CKR_OPERATION_NOT_INITIALIZED;
    }
    if (session->messages[kind]->message.stage == CH_PARTS) {
        return CKR_OPERATION_ACTIVE;
    }
    ch_messages_abandon(session, kind);
    return CKR_OK;
}

CK_RV ch_messages_final(CK_SESSION_HANDLE handle, uint8_t kind) {
    struct ch_session *session;
    CK_RV rv = ch_session_enter(handle, &session);
    return rv != CKR_OK ? rv : ch_session_leave(session, final(session, kind));
}

CK_RV ch_message_begin(struct ch_session *session, uint8_t kind, enum ch_stage stage) {
    struct ch_messages *messages = session->messages[kind];
    if (messages == NULL || (stage == CH_PARTS && messages->process.rule->whole)) {
        return CKR_OPERATION_NOT_INITIALIZED;
    }
    struct ch_operation *process = &messages->process;
    struct ch_operation *message = &messages->message;
    if (message->stage == CH_PARTS) {
        return CKR_OPERATION_ACTIVE;
    }
    if (message->holds && stage == CH_ONE_SHOT) {
        return CKR_OK; /* the call is repeated to fetch its output */
    }
    /* A context-specific login covers one message. A length query does not use it up. */
    uint64_t use = process->use != 0 ? process->use : message->use;
    process->use = 0;
    ch_operation_end(message);
    *message = (struct ch_operation){
        .active = true,
        .kind = process->kind,
        .stage = stage,
        .rule = process->rule,
        .mechanism = process->mechanism,
        .key = process->key,
        .key_bytes = process->key_bytes,
        .tag_bytes = process->tag_bytes,
        .auth_order = process->auth_order,
        .use = use,
    };
    if (!ch_buffer_append(&message->parameters, process->parameters.data, process->parameters.size)) {
        ch_operation_end(message);
        return CKR_HOST_MEMORY;
    }
    return CKR_OK;
}
