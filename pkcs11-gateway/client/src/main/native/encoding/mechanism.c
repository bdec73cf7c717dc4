#include "mechanism.h"

#include <string.h>

#include "structures.h"
#include "wire_messages.h"

#define ANY CK_UNAVAILABLE_INFORMATION
/* SP 800-38D, section 5.2.1.2. Gateways reject shorter tags. */
#define CH_MIN_GCM_TAG_BITS 96

static const struct ch_rule rules[] = {
#include "mechanism_rules.inc"
};

static const struct ch_rule unknown = {ANY, CH_NO_PARAMETERS, CH_OUTPUT_UNKNOWN, 0, ANY, ANY, false};

const struct ch_rule *ch_rule_of(CK_MECHANISM_TYPE type) {
    for (size_t i = 0; i < sizeof rules / sizeof *rules; i++) {
        if (rules[i].type == type) {
            return &rules[i];
        }
    }
    return &unknown;
}

bool ch_rule_takes(const struct ch_rule *rule, CK_KEY_TYPE type) {
    return rule->key == ANY || rule->key == type || rule->other_key == type;
}

/* CK_GCM_PARAMS as it was before version 2.40 errata 1: without ulIvBits. Some applications still pass it. */
#pragma pack(push, 1) /* for Windows; on Linux, it has no gaps anyway */
struct short_gcm_params {
    CK_BYTE *pIv;
    CK_ULONG ulIvLen;
    CK_BYTE *pAAD;
    CK_ULONG ulAADLen;
    CK_ULONG ulTagBits;
};
#pragma pack(pop)

static bool read_gcm(const CK_MECHANISM *mechanism, CK_GCM_PARAMS *params) {
    if (mechanism->pParameter == NULL) {
        return false;
    }
    if (mechanism->ulParameterLen == sizeof *params) {
        memcpy(params, mechanism->pParameter, sizeof *params);
        return true;
    }
    if (mechanism->ulParameterLen == sizeof(struct short_gcm_params)) {
        struct short_gcm_params shorter;
        memcpy(&shorter, mechanism->pParameter, sizeof shorter);
        *params = (CK_GCM_PARAMS){
            .pIv = shorter.pIv,
            .ulIvLen = shorter.ulIvLen,
            .pAAD = shorter.pAAD,
            .ulAADLen = shorter.ulAADLen,
            .ulTagBits = shorter.ulTagBits,
        };
        return true;
    }
    return false;
}

CK_RV ch_encode_gcm(const CK_GCM_PARAMS *params, struct ch_buffer *encoded, uint32_t *tag_bytes) {
    return params->ulIvLen == 0 ? CKR_MECHANISM_PARAM_INVALID : ch_encode_gcm_message(params, encoded, tag_bytes);
}

CK_RV ch_encode_gcm_message(const CK_GCM_PARAMS *params, struct ch_buffer *encoded, uint32_t *tag_bytes) {
    uint8_t memory[512];
    struct ch_writer out;
    if (params->pIv == NULL || params->ulIvLen > CH_MAX_IV_BYTES || params->ulAADLen > CH_MAX_AAD_BYTES
        || (params->pAAD == NULL && params->ulAADLen > 0) || params->ulTagBits < CH_MIN_GCM_TAG_BITS || params->ulTagBits > 128
        || params->ulTagBits % 8 != 0) {
        return CKR_MECHANISM_PARAM_INVALID;
    }
    struct ch_gcm_parameters value = {
        .iv = {params->pIv, (uint32_t)params->ulIvLen},
        .aad = {params->pAAD, (uint32_t)params->ulAADLen},
        .tag_bits = (uint32_t)params->ulTagBits,
    };
    ch_writer_init(&out, memory, sizeof memory, CH_MAX_PARAMETER_BYTES);
    ch_put_gcm_parameters(&out, &value);
    bool kept = !out.failed && ch_buffer_append(encoded, out.data, out.size);
    ch_writer_wipe(&out);
    *tag_bytes = (uint32_t)params->ulTagBits / 8;
    return kept ? CKR_OK : CKR_HOST_MEMORY;
}

/* The nonce has 96 bits (RFC 8439). Its length is given in bytes. */
static CK_RV encode_poly1305(const CK_MECHANISM *mechanism, struct ch_buffer *encoded, uint32_t *tag_bytes) {
    CK_SALSA20_CHACHA20_POLY1305_PARAMS params;
    if (!ch_read_structure(mechanism, &params, sizeof params) || params.ulNonceLen != 12) {
        return CKR_MECHANISM_PARAM_INVALID;
    }
    CK_GCM_PARAMS gcm = {.pIv = params.pNonce, .ulIvLen = params.ulNonceLen, .pAAD = params.pAAD, .ulAADLen = params.ulAADLen, .ulTagBits = 128};
    return ch_encode_gcm(&gcm, encoded, tag_bytes);
}

/* The only valid ICV for KWP (SP 800-38F, section 6.3). */
static const uint8_t kwp_icv[] = {0xa6, 0x59, 0x59, 0xa6};

/* Copies a parameter of exactly this size. An optional one may be empty. */
static CK_RV encode_bytes(const CK_MECHANISM *mechanism, CK_ULONG size, bool optional, struct ch_buffer *encoded) {
    if (optional && mechanism->ulParameterLen == 0) {
        return CKR_OK;
    }
    if (mechanism->pParameter == NULL || mechanism->ulParameterLen != size) {
        return CKR_MECHANISM_PARAM_INVALID;
    }
    return ch_buffer_append(encoded, mechanism->pParameter, size) ? CKR_OK : CKR_HOST_MEMORY;
}

CK_RV ch_encode_parameters(const CK_MECHANISM *mechanism, struct ch_aliases *aliases, struct ch_buffer *encoded, uint32_t *tag_bytes) {
    const struct ch_rule *rule = ch_rule_of(mechanism->mechanism);
    CK_GCM_PARAMS gcm;
    *tag_bytes = 0;
    if (rule == &unknown && mechanism->ulParameterLen != 0) {
        /* A mechanism of a newer node. Dropping an optional parameter, such as a context, would change the result. */
        return CKR_MECHANISM_PARAM_INVALID;
    }
    switch (rule->parameters) {
        case CH_NO_PARAMETERS:
            return CKR_OK; /* ignored: some applications, such as PowerDNS, leave it uninitialised */
        case CH_IV_16:
            return encode_bytes(mechanism, 16, false, encoded);
        case CH_IV_12:
            return encode_bytes(mechanism, 12, false, encoded);
        case CH_ICV_8:
            return encode_bytes(mechanism, 8, true, encoded);
        case CH_ICV_4:
            if (mechanism->ulParameterLen == sizeof kwp_icv && mechanism->pParameter != NULL
                && memcmp(mechanism->pParameter, kwp_icv, sizeof kwp_icv) != 0) {
                return CKR_MECHANISM_PARAM_INVALID;
            }
            return encode_bytes(mechanism, sizeof kwp_icv, true, encoded);
        case CH_EDDSA:
        case CH_SIGN_CONTEXT:
            if (mechanism->ulParameterLen == 0) {
                return CKR_OK;
            }
            return ch_encode_structure(rule, mechanism, aliases, encoded, tag_bytes);
        case CH_GCM:
            return read_gcm(mechanism, &gcm) ? ch_encode_gcm(&gcm, encoded, tag_bytes) : CKR_MECHANISM_PARAM_INVALID;
        case CH_POLY1305:
            return encode_poly1305(mechanism, encoded, tag_bytes);
        case CH_COUNTER:
        case CH_CCM:
        case CH_MAC_LENGTH:
        case CH_PSS:
        case CH_OAEP:
        case CH_ECDH:
        case CH_HKDF:
        case CH_HASH_SIGN_CONTEXT:
        case CH_RSA_AES:
        case CH_STRING:
        case CH_IV_AND_STRING:
        case CH_OTHER_KEY:
        case CH_FIRST_BIT:
        case CH_COUNTER_KDF:
        case CH_TLS_MASTER:
        case CH_TLS_EXTENDED_MASTER:
        case CH_TLS_KEYS:
        case CH_TLS_EXPORT:
        case CH_TLS_FINISHED:
            return ch_encode_structure(rule, mechanism, aliases, encoded, tag_bytes);
    }
    return CKR_MECHANISM_PARAM_INVALID;
}
