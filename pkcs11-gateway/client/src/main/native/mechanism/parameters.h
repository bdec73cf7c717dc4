/* Wire encoding of mechanism parameter structures, except CK_GCM_PARAMS. */
#ifndef CRATON_PARAMETERS_H
#define CRATON_PARAMETERS_H

#include "mechanism.h"
#include "wire.h"

/* Copies the parameter structure, which may be unaligned. Returns false if it does not have the given size. */
bool ch_read_structure(const CK_MECHANISM *mechanism, void *structure, size_t size);
/* Encodes a structure of the given form. Sets *tag_bytes if the structure specifies a tag or MAC length. */
CK_RV ch_encode_structure(enum ch_parameters form, const CK_MECHANISM *mechanism, struct ch_buffer *encoded, uint32_t *tag_bytes);
/* The same for key derivations and RSA-AES key wrap. */
CK_RV ch_encode_derivation(enum ch_parameters form, const CK_MECHANISM *mechanism, struct ch_writer *out);
/* The same for TLS 1.2. */
CK_RV ch_encode_tls(enum ch_parameters form, const CK_MECHANISM *mechanism, struct ch_writer *out, uint32_t *tag_bytes);
/* Whether size is within the limit and data is non-NULL unless size is 0. */
bool ch_is_valid_buffer(const void *data, CK_ULONG size, uint32_t limit);

#endif
