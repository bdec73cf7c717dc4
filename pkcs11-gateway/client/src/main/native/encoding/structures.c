#include "structures.h"

#include <stddef.h>

#include "wire_messages.h"

/* RFC 8032, FIPS 204 and FIPS 205 write the length of a context in one byte. */
#define CH_MAX_CONTEXT 255

_Static_assert(offsetof(CK_HASH_SIGN_ADDITIONAL_CONTEXT, hash) == sizeof(CK_SIGN_ADDITIONAL_CONTEXT), "both structures must start with the same fields");

/* Moves the writer's content into the buffer. */
static CK_RV keep(struct ch_writer *out, struct ch_buffer *encoded) {
    bool kept = !out->failed && ch_buffer_append(encoded, out->data, out->size);
    ch_writer_wipe(out);
    return kept ? CKR_OK : CKR_HOST_MEMORY;
}

static CK_RV encode_counter(const CK_MECHANISM *mechanism, struct ch_writer *out) {
    CK_AES_CTR_PARAMS params;
    if (!ch_read_structure(mechanism, &params, sizeof params) || params.ulCounterBits > 128) {
        return CKR_MECHANISM_PARAM_INVALID;
    }
    struct ch_counter_parameters value = {
        .counter_bits = (uint32_t)params.ulCounterBits,
        .block = {params.cb, sizeof params.cb},
    };
    ch_put_counter_parameters(out, &value);
    return CKR_OK;
}

static CK_RV encode_ccm(const CK_MECHANISM *mechanism, struct ch_writer *out, uint32_t *tag_bytes) {
    CK_CCM_PARAMS params;
    if (!ch_read_structure(mechanism, &params, sizeof params) || params.ulDataLen > INT32_MAX || params.ulMACLen < 4 || params.ulMACLen > 16
        || params.ulMACLen % 2 != 0 || !ch_is_valid_buffer(params.pNonce, params.ulNonceLen, CH_MAX_IV_BYTES) || !ch_is_valid_buffer(params.pAAD, params.ulAADLen, CH_MAX_AAD_BYTES)) {
        return CKR_MECHANISM_PARAM_INVALID;
    }
    struct ch_ccm_parameters value = {
        .data_bytes = (uint32_t)params.ulDataLen,
        .nonce = {params.pNonce, (uint32_t)params.ulNonceLen},
        .aad = {params.pAAD, (uint32_t)params.ulAADLen},
        .tag_bytes = (uint32_t)params.ulMACLen,
    };
    ch_put_ccm_parameters(out, &value);
    *tag_bytes = value.tag_bytes;
    return CKR_OK;
}

/* CK_MAC_GENERAL_PARAMS is a number. */
static CK_RV encode_mac_length(const struct ch_rule *rule, const CK_MECHANISM *mechanism, struct ch_writer *out, uint32_t *tag_bytes) {
    CK_ULONG bytes;
    if (!ch_read_structure(mechanism, &bytes, sizeof bytes) || bytes == 0 || bytes > rule->size) {
        return CKR_MECHANISM_PARAM_INVALID;
    }
    struct ch_mac_parameters value = {.bytes = (uint32_t)bytes};
    ch_put_mac_parameters(out, &value);
    *tag_bytes = value.bytes;
    return CKR_OK;
}

static CK_RV encode_pss(const CK_MECHANISM *mechanism, struct ch_writer *out) {
    CK_RSA_PKCS_PSS_PARAMS params;
    if (!ch_read_structure(mechanism, &params, sizeof params) || params.sLen > INT32_MAX) {
        return CKR_MECHANISM_PARAM_INVALID;
    }
    struct ch_pss_parameters value = {.hash = params.hashAlg, .mask = params.mgf, .salt_bytes = (uint32_t)params.sLen};
    ch_put_pss_parameters(out, &value);
    return CKR_OK;
}

/* With an empty label, source may be 0 or CKZ_DATA_SPECIFIED. */
static CK_RV encode_oaep(const CK_MECHANISM *mechanism, struct ch_writer *out) {
    CK_RSA_PKCS_OAEP_PARAMS params;
    if (!ch_read_structure(mechanism, &params, sizeof params) || !ch_is_valid_buffer(params.pSourceData, params.ulSourceDataLen, CH_MAX_AAD_BYTES)
        || (params.source != CKZ_DATA_SPECIFIED && (params.source != 0 || params.ulSourceDataLen > 0))) {
        return CKR_MECHANISM_PARAM_INVALID;
    }
    struct ch_oaep_parameters value = {
        .hash = params.hashAlg,
        .mask = params.mgf,
        .label = {params.pSourceData, (uint32_t)params.ulSourceDataLen},
    };
    ch_put_oaep_parameters(out, &value);
    return CKR_OK;
}

static CK_RV encode_ecdh(const CK_MECHANISM *mechanism, struct ch_writer *out) {
    CK_ECDH1_DERIVE_PARAMS params;
    if (!ch_read_structure(mechanism, &params, sizeof params) || !ch_is_valid_buffer(params.pSharedData, params.ulSharedDataLen, CH_MAX_AAD_BYTES)
        || !ch_is_valid_buffer(params.pPublicData, params.ulPublicDataLen, CH_MAX_IV_BYTES)) {
        return CKR_MECHANISM_PARAM_INVALID;
    }
    struct ch_ecdh_parameters value = {
        .kdf = params.kdf,
        .shared_data = {params.pSharedData, (uint32_t)params.ulSharedDataLen},
        .public_data = {params.pPublicData, (uint32_t)params.ulPublicDataLen},
    };
    ch_put_ecdh_parameters(out, &value);
    return CKR_OK;
}

static CK_RV encode_hkdf(const CK_MECHANISM *mechanism, struct ch_aliases *aliases, struct ch_writer *out) {
    CK_HKDF_PARAMS params;
    if (!ch_read_structure(mechanism, &params, sizeof params) || !ch_is_valid_buffer(params.pInfo, params.ulInfoLen, CH_MAX_AAD_BYTES)) {
        return CKR_MECHANISM_PARAM_INVALID;
    }
    bool salted = params.bExtract && params.ulSaltType == CKF_HKDF_SALT_DATA;
    bool salted_by_key = params.bExtract && params.ulSaltType == CKF_HKDF_SALT_KEY;
    if ((params.bExtract && !salted && !salted_by_key && params.ulSaltType != CKF_HKDF_SALT_NULL)
        || (salted_by_key && params.hSaltKey == 0)
        || (salted && !ch_is_valid_buffer(params.pSalt, params.ulSaltLen, CH_MAX_IV_BYTES))) {
        return CKR_MECHANISM_PARAM_INVALID;
    }
    struct ch_hkdf_parameters value = {
        .extract = params.bExtract != CK_FALSE,
        .expand = params.bExpand != CK_FALSE,
        .hash = params.prfHashMechanism,
        .salt = {salted ? params.pSalt : NULL, salted ? (uint32_t)params.ulSaltLen : 0},
        .info = {params.pInfo, (uint32_t)params.ulInfoLen},
        .salt_key = salted_by_key ? ch_alias_resolve(aliases, params.hSaltKey) : 0,
    };
    ch_put_hkdf_parameters(out, &value);
    return CKR_OK;
}

static CK_RV encode_eddsa(const CK_MECHANISM *mechanism, struct ch_writer *out) {
    CK_EDDSA_PARAMS params;
    if (!ch_read_structure(mechanism, &params, sizeof params) || !ch_is_valid_buffer(params.pContextData, params.ulContextDataLen, CH_MAX_CONTEXT)) {
        return CKR_MECHANISM_PARAM_INVALID;
    }
    struct ch_eddsa_parameters value = {
        .prehash = params.phFlag != CK_FALSE,
        .context = {params.pContextData, (uint32_t)params.ulContextDataLen},
    };
    ch_put_eddsa_parameters(out, &value);
    return CKR_OK;
}

/* CK_HASH_SIGN_ADDITIONAL_CONTEXT is CK_SIGN_ADDITIONAL_CONTEXT and a hash. */
static CK_RV encode_signing(const CK_MECHANISM *mechanism, bool of_hash, struct ch_writer *out) {
    CK_HASH_SIGN_ADDITIONAL_CONTEXT params = {0};
    if (!ch_read_structure(mechanism, &params, of_hash ? sizeof params : sizeof(CK_SIGN_ADDITIONAL_CONTEXT))
        || !ch_is_valid_buffer(params.pContext, params.ulContextLen, CH_MAX_CONTEXT)) {
        return CKR_MECHANISM_PARAM_INVALID;
    }
    struct ch_signing_parameters value = {
        .hedge = params.hedgeVariant,
        .context = {params.pContext, (uint32_t)params.ulContextLen},
        .hash = params.hash,
    };
    ch_put_signing_parameters(out, &value);
    return CKR_OK;
}

static CK_RV encode(const struct ch_rule *rule, const CK_MECHANISM *mechanism, struct ch_aliases *aliases, struct ch_writer *out, uint32_t *tag_bytes) {
    switch (rule->parameters) {
        case CH_COUNTER:
            return encode_counter(mechanism, out);
        case CH_CCM:
            return encode_ccm(mechanism, out, tag_bytes);
        case CH_MAC_LENGTH:
            return encode_mac_length(rule, mechanism, out, tag_bytes);
        case CH_PSS:
            return encode_pss(mechanism, out);
        case CH_OAEP:
            return encode_oaep(mechanism, out);
        case CH_ECDH:
            return encode_ecdh(mechanism, out);
        case CH_HKDF:
            return encode_hkdf(mechanism, aliases, out);
        case CH_EDDSA:
            return encode_eddsa(mechanism, out);
        case CH_SIGN_CONTEXT:
            return encode_signing(mechanism, false, out);
        case CH_HASH_SIGN_CONTEXT:
            return encode_signing(mechanism, true, out);
        case CH_TLS_MASTER:
        case CH_TLS_EXTENDED_MASTER:
        case CH_TLS_KEYS:
        case CH_TLS_EXPORT:
        case CH_TLS_FINISHED:
            return ch_encode_tls(rule->parameters, mechanism, out, tag_bytes);
        default:
            return ch_encode_derivation(rule->parameters, mechanism, aliases, out);
    }
}

CK_RV ch_encode_structure(const struct ch_rule *rule, const CK_MECHANISM *mechanism, struct ch_aliases *aliases, struct ch_buffer *encoded, uint32_t *tag_bytes) {
    uint8_t memory[512];
    struct ch_writer out;
    ch_writer_init(&out, memory, sizeof memory, CH_MAX_PARAMETER_BYTES);
    CK_RV rv = encode(rule, mechanism, aliases, &out, tag_bytes);
    CK_RV kept = keep(&out, encoded);
    return rv == CKR_OK ? kept : rv;
}
