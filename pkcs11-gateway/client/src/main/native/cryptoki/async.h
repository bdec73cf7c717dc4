/*
 * Functions in asynchronous sessions whose result the application fetches later. Only key generation and C_Sign can
 * take long enough to need this.
 */
#ifndef CRATON_ASYNC_H
#define CRATON_ASYNC_H

#include "session.h"
#include "wire_messages.h"

/*
 * Like C_GenerateKey, C_GenerateKeyPair and C_Sign. Return CKR_PENDING unless the result arrives almost immediately,
 * and CKR_OPERATION_ACTIVE while another function is pending in the session.
 */
CK_RV ch_async_generate_key(struct ch_session *session, const struct ch_generate_key_request *request, CK_OBJECT_HANDLE *key);
CK_RV ch_async_generate_key_pair(struct ch_session *session, const struct ch_generate_key_pair_request *request, CK_OBJECT_HANDLE *public_key, CK_OBJECT_HANDLE *private_key);
CK_RV ch_async_sign(struct ch_session *session, CK_BYTE *data, CK_ULONG size, CK_BYTE *signature, CK_ULONG *signature_size);

#endif
