/* Password-based key generation. */
#ifndef CRATON_PASSWORD_KEY_H
#define CRATON_PASSWORD_KEY_H

#include "attributes.h"
#include "session.h"

/* C_GenerateKey with CKM_PKCS5_PBKD2. */
CK_RV ch_generate_from_password(struct ch_session *session, const CK_MECHANISM *mechanism, const struct ch_template *template, CK_OBJECT_HANDLE *key);

#endif
