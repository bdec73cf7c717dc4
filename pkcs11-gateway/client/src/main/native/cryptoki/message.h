/* What the message-based functions share. A session may have one process of each kind besides its other operations. */
#ifndef CRATON_MESSAGE_H
#define CRATON_MESSAGE_H

#include "operation.h"

/* Implements C_Message*Init. A NULL mechanism cancels the active process. */
CK_RV ch_messages_init(CK_SESSION_HANDLE handle, uint8_t kind, const CK_MECHANISM *mechanism, CK_OBJECT_HANDLE key);
/* Implements C_Message*Final. Returns CKR_OPERATION_ACTIVE while a multi-part message is incomplete. */
CK_RV ch_messages_final(CK_SESSION_HANDLE handle, uint8_t kind);
/*
 * Begins a message. Returns CKR_OPERATION_ACTIVE during a multi-part message, and CKR_OPERATION_NOT_INITIALIZED without
 * a process.
 */
CK_RV ch_message_begin(struct ch_session *session, uint8_t kind, enum ch_stage stage);

/* Generates the next message's IV into parameters->pIv, if the application asked for that. */
CK_RV ch_next_iv(struct ch_session *session, struct ch_iv_counter *ivs, const CK_GCM_MESSAGE_PARAMS *parameters);

#endif
