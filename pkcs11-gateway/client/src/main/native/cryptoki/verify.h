/* Verification, which the message-based functions share. */
#ifndef CRATON_VERIFY_H
#define CRATON_VERIFY_H

#include "session.h"

/* Implement C_Verify and C_VerifyFinal. */
CK_RV ch_operation_verify(struct ch_session *session, struct ch_operation *operation, CK_BYTE *data, CK_ULONG size, CK_BYTE *signature, CK_ULONG signature_size);
CK_RV ch_operation_verify_final(struct ch_session *session, struct ch_operation *operation, CK_BYTE *signature, CK_ULONG signature_size);

#endif
