/* The parameters of the mechanisms for TLS 1.2. */
#include <string.h>

#include "structures.h"
#include "wire_messages.h"

#define RANDOM_BYTES 32
#define MAX_BITS 4096

/* Writes the client random followed by the server random. */
static bool read_randoms(const CK_SSL3_RANDOM_DATA *info, uint8_t randoms[2 * RANDOM_BYTES]) {
    if (info->pClientRandom == NULL || info->pServerRandom == NULL || info->ulClientRandomLen != RANDOM_BYTES || info->ulServerRandomLen != RANDOM_BYTES) {
        return false;
    }
    memcpy(randoms, info->pClientRandom, RANDOM_BYTES);
    memcpy(randoms + RANDOM_BYTES, info->pServerRandom, RANDOM_BYTES);
    return true;
}

static CK_RV encode_master(const CK_MECHANISM *mechanism, struct ch_writer *out) {
    CK_TLS12_MASTER_KEY_DERIVE_PARAMS params;
    uint8_t randoms[2 * RANDOM_BYTES];
    if (!ch_read_structure(mechanism, &params, sizeof params) || !read_randoms(&params.RandomInfo, randoms)) {
        return CKR_MECHANISM_PARAM_INVALID;
    }
    struct ch_tls_master_parameters value = {.hash = params.prfHashMechanism, .seed = {randoms, sizeof randoms}};
    ch_put_tls_master_parameters(out, &value);
    return CKR_OK;
}

static CK_RV encode_extended_master(const CK_MECHANISM *mechanism, struct ch_writer *out) {
    CK_TLS12_EXTENDED_MASTER_KEY_DERIVE_PARAMS params;
    if (!ch_read_structure(mechanism, &params, sizeof params) || !ch_is_valid_buffer(params.pSessionHash, params.ulSessionHashLen, CH_MAX_IV_BYTES)) {
        return CKR_MECHANISM_PARAM_INVALID;
    }
    struct ch_tls_master_parameters value = {
        .hash = params.prfHashMechanism,
        .seed = {params.pSessionHash, (uint32_t)params.ulSessionHashLen},
    };
    ch_put_tls_master_parameters(out, &value);
    return CKR_OK;
}

CK_ULONG ch_tls_iv_bits(const CK_MECHANISM *mechanism, const CK_TLS12_KEY_MAT_PARAMS *params) {
    return mechanism->mechanism == CKM_TLS12_KEY_SAFE_DERIVE ? 0 : params->ulIVSizeInBits;
}

static bool is_whole_bytes(CK_ULONG bits) {
    return bits <= MAX_BITS && bits % 8 == 0;
}

static CK_RV encode_keys(const CK_MECHANISM *mechanism, struct ch_writer *out) {
    CK_TLS12_KEY_MAT_PARAMS params;
    uint8_t randoms[2 * RANDOM_BYTES];
    if (!ch_read_structure(mechanism, &params, sizeof params) || !read_randoms(&params.RandomInfo, randoms) || params.bIsExport != CK_FALSE
        || !is_whole_bytes(params.ulMacSizeInBits) || !is_whole_bytes(params.ulKeySizeInBits) || !is_whole_bytes(ch_tls_iv_bits(mechanism, &params))) {
        return CKR_MECHANISM_PARAM_INVALID;
    }
    struct ch_tls_keys_parameters value = {
        .hash = params.prfHashMechanism,
        .randoms = {randoms, sizeof randoms},
        .mac_bytes = (uint32_t)params.ulMacSizeInBits / 8,
        .key_bytes = (uint32_t)params.ulKeySizeInBits / 8,
        .iv_bytes = (uint32_t)ch_tls_iv_bits(mechanism, &params) / 8,
    };
    ch_put_tls_keys_parameters(out, &value);
    return CKR_OK;
}

static CK_RV encode_export(const CK_MECHANISM *mechanism, struct ch_writer *out) {
    CK_TLS_KDF_PARAMS params;
    uint8_t randoms[2 * RANDOM_BYTES];
    if (!ch_read_structure(mechanism, &params, sizeof params) || !read_randoms(&params.RandomInfo, randoms)
        || !ch_is_valid_buffer(params.pLabel, params.ulLabelLength, CH_MAX_IV_BYTES) || !ch_is_valid_buffer(params.pContextData, params.ulContextDataLength, CH_MAX_AAD_BYTES)) {
        return CKR_MECHANISM_PARAM_INVALID;
    }
    struct ch_tls_export_parameters value = {
        .hash = params.prfMechanism,
        .label = {params.pLabel, (uint32_t)params.ulLabelLength},
        .randoms = {randoms, sizeof randoms},
        .has_context = params.pContextData != NULL,
        .context = {params.pContextData, (uint32_t)params.ulContextDataLength},
    };
    ch_put_tls_export_parameters(out, &value);
    return CKR_OK;
}

static CK_RV encode_finished(const CK_MECHANISM *mechanism, struct ch_writer *out, uint32_t *tag_bytes) {
    CK_TLS_MAC_PARAMS params;
    if (!ch_read_structure(mechanism, &params, sizeof params) || params.ulMacLength > 64 || params.ulServerOrClient < 1 || params.ulServerOrClient > 2) {
        return CKR_MECHANISM_PARAM_INVALID;
    }
    struct ch_tls_finished_parameters value = {
        .hash = params.prfHashMechanism,
        .bytes = (uint32_t)params.ulMacLength,
        .by_server = params.ulServerOrClient == 1,
    };
    ch_put_tls_finished_parameters(out, &value);
    *tag_bytes = value.bytes;
    return CKR_OK;
}

CK_RV ch_encode_tls(enum ch_parameters form, const CK_MECHANISM *mechanism, struct ch_writer *out, uint32_t *tag_bytes) {
    switch (form) {
        case CH_TLS_MASTER:
            return encode_master(mechanism, out);
        case CH_TLS_EXTENDED_MASTER:
            return encode_extended_master(mechanism, out);
        case CH_TLS_KEYS:
            return encode_keys(mechanism, out);
        case CH_TLS_EXPORT:
            return encode_export(mechanism, out);
        case CH_TLS_FINISHED:
            return encode_finished(mechanism, out, tag_bytes);
        default:
            return CKR_MECHANISM_PARAM_INVALID;
    }
}
