/* Key wrapping with AES-GCM and AES-CCM, using the parameter structures that support IV generation. */
#ifndef CRATON_AUTHENTICATED_H
#define CRATON_AUTHENTICATED_H

#include "session.h"

/*
 * Whether the parameters are CK_GCM_WRAP_PARAMS or CK_CCM_WRAP_PARAMS. With these, C_WrapKey generates the IV and the
 * tag follows the wrapped key.
 */
bool ch_has_wrap_parameters(const CK_MECHANISM *mechanism);
/* C_WrapKey with such parameters. */
CK_RV ch_wrap_aead(struct ch_session *session, const CK_MECHANISM *mechanism, CK_OBJECT_HANDLE wrapping_key, CK_OBJECT_HANDLE key, CK_BYTE *wrapped, CK_ULONG *size);
/* Checks and encodes such parameters for C_UnwrapKey. */
CK_RV ch_read_aead_parameters(struct ch_session *session, const CK_MECHANISM *mechanism, struct ch_buffer *parameters);

#endif
