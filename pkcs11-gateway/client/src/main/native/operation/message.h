/*
 * Message-based processes (PKCS#11 3.0): one mechanism and key for many messages. A session may have one of each kind
 * in addition to its other operations.
 */
#ifndef CRATON_MESSAGE_H
#define CRATON_MESSAGE_H

#include "operation.h"

/* State of the counter IV generators. IVs are unique within one message-based process. */
struct ch_iv_counter {
    bool begun;
    CK_GENERATOR_FUNCTION generator;
    CK_ULONG size;
    CK_ULONG fixed_bits;
    uint64_t count;
    uint8_t base[CH_MAX_IV_BYTES]; /* each IV is base XOR count */
};

struct ch_messages {
    struct ch_operation process; /* the arguments of C_Message*Init; receives no input */
    struct ch_operation message; /* the current message */
    struct ch_iv_counter ivs;
    uint8_t tag[16]; /* tag of the current message, once it has ended */
};

/* Implements C_Message*Init. A NULL mechanism cancels the active process. */
CK_RV ch_messages_init(CK_SESSION_HANDLE handle, uint8_t kind, const CK_MECHANISM *mechanism, CK_OBJECT_HANDLE key);
/* Implements C_Message*Final. Returns CKR_OPERATION_ACTIVE while a multi-part message is incomplete. */
CK_RV ch_messages_final(CK_SESSION_HANDLE handle, uint8_t kind);
/* Frees the process without notifying the gateway. */
void ch_messages_end(struct ch_messages **messages);
/* Frees the process and cancels any partial message at the gateway. */
void ch_messages_abandon(struct ch_session *session, uint8_t kind);
/*
 * Begins a message. Returns CKR_OPERATION_ACTIVE during a multi-part message, and CKR_OPERATION_NOT_INITIALIZED without
 * a process.
 */
CK_RV ch_message_begin(struct ch_session *session, uint8_t kind, enum ch_stage stage);

/* Generates the next message's IV into parameters->pIv, if the application asked for that. */
CK_RV ch_next_iv(struct ch_session *session, struct ch_iv_counter *ivs, const CK_GCM_MESSAGE_PARAMS *parameters);

#endif
