/* Multi-part encryption and decryption, which the dual-function operations share. */
#ifndef CRATON_CIPHER_H
#define CRATON_CIPHER_H

#include "session.h"

/* Implements C_EncryptUpdate and C_DecryptUpdate. */
CK_RV ch_operation_cipher(struct ch_session *session, struct ch_operation *operation, CK_BYTE *data, CK_ULONG size, CK_BYTE *out, CK_ULONG *out_size);

#endif
