/* What the encoders of mechanism parameters share. */
#ifndef CRATON_STRUCTURES_H
#define CRATON_STRUCTURES_H

#include <string.h>

#include "mechanism.h"
#include "wire.h"

/* Copies the parameter structure, which may be unaligned. Returns false if it does not have the given size. */
static inline bool ch_read_structure(const CK_MECHANISM *mechanism, void *structure, size_t size) {
    if (mechanism->pParameter == NULL || mechanism->ulParameterLen != size) {
        return false;
    }
    memcpy(structure, mechanism->pParameter, size);
    return true;
}

/* Whether size is within the limit and data is non-NULL unless size is 0. */
static inline bool ch_is_valid_buffer(const void *data, CK_ULONG size, uint32_t limit) {
    return size <= limit && (data != NULL || size == 0);
}

/* Encodes a structure of the rule's form. Sets *tag_bytes if the structure specifies a tag or MAC length. */
CK_RV ch_encode_structure(const struct ch_rule *rule, const CK_MECHANISM *mechanism, struct ch_aliases *aliases, struct ch_buffer *encoded, uint32_t *tag_bytes);
/* The same for key derivations and RSA-AES key wrap. */
CK_RV ch_encode_derivation(enum ch_parameters form, const CK_MECHANISM *mechanism, struct ch_aliases *aliases, struct ch_writer *out);
/* The same for TLS 1.2. */
CK_RV ch_encode_tls(enum ch_parameters form, const CK_MECHANISM *mechanism, struct ch_writer *out, uint32_t *tag_bytes);
/* CKM_TLS12_KEY_SAFE_DERIVE ignores the IV size. */
CK_ULONG ch_tls_iv_bits(const CK_MECHANISM *mechanism, const CK_TLS12_KEY_MAT_PARAMS *params);

#endif
