/* Code shared by the functions that create keys. */
#ifndef CRATON_KEYGEN_H
#define CRATON_KEYGEN_H

#include "attributes.h"
#include "buffer.h"
#include "session.h"

/* Checks that the token supports the mechanism for this usage (a CKF_ flag). */
CK_RV ch_check_mechanism(struct ch_session *session, const CK_MECHANISM *mechanism, CK_FLAGS usage);
/* Like ch_check_mechanism, and encodes the parameters. The caller frees the buffer. */
CK_RV ch_read_mechanism(struct ch_session *session, const CK_MECHANISM *mechanism, CK_FLAGS usage, struct ch_buffer *parameters);
/* C_GenerateKey with CKM_PKCS5_PBKD2. */
CK_RV ch_generate_from_password(struct ch_session *session, const CK_MECHANISM *mechanism, const struct ch_template *template, CK_OBJECT_HANDLE *key);

#endif
