/* TLS 1.2 derivations that return several keys or additional data through their parameters. */
#ifndef CRATON_TLS_DERIVATION_H
#define CRATON_TLS_DERIVATION_H

#include "attributes.h"
#include "session.h"

/*
 * Placeholder for the MAC keys of a cipher suite that has none. Java destroys unused keys, so C_DestroyObject accepts
 * it.
 */
#define CH_NO_KEY (~(CK_OBJECT_HANDLE)0 >> 1)

/* Whether the mechanism is one of these derivations. */
bool ch_is_tls_derivation(const CK_MECHANISM *mechanism);
/* C_DeriveKey for these mechanisms. key may be NULL if all keys are returned in the parameters. */
CK_RV ch_derive_tls_keys(struct ch_session *session, const CK_MECHANISM *mechanism, CK_OBJECT_HANDLE base_key, const struct ch_template *template, CK_OBJECT_HANDLE *key);

#endif
