/* What the library needs to know about a mechanism: its parameter format and output length. */
#ifndef CRATON_MECHANISM_H
#define CRATON_MECHANISM_H

#include <stdbool.h>
#include <stdint.h>

#include "aliases.h"
#include "buffer.h"
#include "pkcs11.h"

enum ch_parameters {
    CH_NO_PARAMETERS,
    CH_IV_16,
    CH_IV_12,
    CH_ICV_8, /* this and the next are optional */
    CH_ICV_4,
    CH_GCM,
    CH_COUNTER,
    CH_CCM,
    CH_POLY1305,
    CH_MAC_LENGTH,
    CH_PSS,
    CH_OAEP,
    CH_ECDH,
    CH_HKDF,
    CH_EDDSA, /* this and the next are optional */
    CH_SIGN_CONTEXT,
    CH_HASH_SIGN_CONTEXT,
    CH_RSA_AES,
    CH_STRING,
    CH_IV_AND_STRING,
    CH_OTHER_KEY,
    CH_FIRST_BIT,
    CH_COUNTER_KDF,
    CH_TLS_MASTER,
    CH_TLS_EXTENDED_MASTER,
    CH_TLS_KEYS,
    CH_TLS_EXPORT,
    CH_TLS_FINISHED,
};

enum ch_output {
    CH_OUTPUT_UNKNOWN,  /* known only to the gateway */
    CH_OUTPUT_FIXED,    /* rule->size */
    CH_OUTPUT_KEY_SIZE, /* from the key facts; an upper bound for RSA decryption */
    CH_OUTPUT_TWO_ORDERS,
    CH_OUTPUT_TAGGED, /* the input length plus a tag */
    CH_OUTPUT_PADDED, /* padded to a multiple of 16, adding at least one byte */
    CH_OUTPUT_SAME,
    CH_OUTPUT_ASKED,   /* from the parameters; at most rule->size unless that is 0 */
    CH_OUTPUT_WRAPPED, /* rounded up to a multiple of 8, plus 8 */
};

struct ch_rule {
    CK_MECHANISM_TYPE type;
    enum ch_parameters parameters;
    enum ch_output output;
    uint32_t size;
    CK_KEY_TYPE key;       /* CK_UNAVAILABLE_INFORMATION: any key, or no key */
    CK_KEY_TYPE other_key; /* a second accepted type, or the same as key */
    bool whole;            /* single-part only */
};

/* A mechanism that is not in the table has no parameters and an unknown output length. */
const struct ch_rule *ch_rule_of(CK_MECHANISM_TYPE type);
bool ch_rule_takes(const struct ch_rule *rule, CK_KEY_TYPE type);
/* Encodes the application's parameters. Sets *tag_bytes if they specify a tag or MAC length. */
CK_RV ch_encode_parameters(const CK_MECHANISM *mechanism, struct ch_aliases *aliases, struct ch_buffer *encoded, uint32_t *tag_bytes);
CK_RV ch_encode_gcm(const CK_GCM_PARAMS *params, struct ch_buffer *encoded, uint32_t *tag_bytes);
/* Also takes an empty IV, which asks the node to generate one. */
CK_RV ch_encode_gcm_message(const CK_GCM_PARAMS *params, struct ch_buffer *encoded, uint32_t *tag_bytes);

#endif
