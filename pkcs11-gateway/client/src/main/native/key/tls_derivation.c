#include "tls_derivation.h"

#include <string.h>

#include "call.h"
#include "keygen.h"
#include "parameters.h"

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

/* CKM_TLS12_KEY_SAFE_DERIVE ignores the IV size. */
static CK_ULONG iv_bits(const CK_MECHANISM *mechanism, const CK_TLS12_KEY_MAT_PARAMS *params) {
    return mechanism->mechanism == CKM_TLS12_KEY_SAFE_DERIVE ? 0 : params->ulIVSizeInBits;
}

static bool is_whole_bytes(CK_ULONG bits) {
    return bits <= MAX_BITS && bits % 8 == 0;
}

static CK_RV encode_keys(const CK_MECHANISM *mechanism, struct ch_writer *out) {
    CK_TLS12_KEY_MAT_PARAMS params;
    uint8_t randoms[2 * RANDOM_BYTES];
    if (!ch_read_structure(mechanism, &params, sizeof params) || !read_randoms(&params.RandomInfo, randoms) || params.bIsExport != CK_FALSE
        || !is_whole_bytes(params.ulMacSizeInBits) || !is_whole_bytes(params.ulKeySizeInBits) || !is_whole_bytes(iv_bits(mechanism, &params))) {
        return CKR_MECHANISM_PARAM_INVALID;
    }
    struct ch_tls_keys_parameters value = {
        .hash = params.prfHashMechanism,
        .randoms = {randoms, sizeof randoms},
        .mac_bytes = (uint32_t)params.ulMacSizeInBits / 8,
        .key_bytes = (uint32_t)params.ulKeySizeInBits / 8,
        .iv_bytes = (uint32_t)iv_bits(mechanism, &params) / 8,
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

/* The output fields of the mechanism parameters. */
struct outputs {
    CK_VERSION *version;
    CK_SSL3_KEY_MAT_OUT *material;
    CK_ULONG iv_size;
};

bool ch_is_tls_derivation(const CK_MECHANISM *mechanism) {
    if (mechanism == NULL) {
        return false;
    }
    return mechanism->mechanism == CKM_TLS12_KEY_AND_MAC_DERIVE || mechanism->mechanism == CKM_TLS12_KEY_SAFE_DERIVE
        || mechanism->mechanism == CKM_TLS12_MASTER_KEY_DERIVE || mechanism->mechanism == CKM_TLS12_EXTENDED_MASTER_KEY_DERIVE;
}

/* The parameters have already been encoded, so they are known to be valid. */
static CK_RV read_outputs(const CK_MECHANISM *mechanism, const CK_OBJECT_HANDLE *key, struct outputs *outputs) {
    CK_TLS12_KEY_MAT_PARAMS keys;
    CK_TLS12_MASTER_KEY_DERIVE_PARAMS master;
    CK_TLS12_EXTENDED_MASTER_KEY_DERIVE_PARAMS extended;
    *outputs = (struct outputs){0};
    switch (mechanism->mechanism) {
        case CKM_TLS12_MASTER_KEY_DERIVE:
            (void)ch_read_structure(mechanism, &master, sizeof master);
            outputs->version = master.pVersion;
            return key == NULL ? CKR_ARGUMENTS_BAD : CKR_OK;
        case CKM_TLS12_EXTENDED_MASTER_KEY_DERIVE:
            (void)ch_read_structure(mechanism, &extended, sizeof extended);
            outputs->version = extended.pVersion;
            return key == NULL ? CKR_ARGUMENTS_BAD : CKR_OK;
        default:
            (void)ch_read_structure(mechanism, &keys, sizeof keys);
            outputs->material = keys.pReturnedKeyMaterial;
            outputs->iv_size = iv_bits(mechanism, &keys) / 8;
            bool takes = outputs->material != NULL
                && (outputs->iv_size == 0 || (outputs->material->pIVClient != NULL && outputs->material->pIVServer != NULL));
            return takes ? CKR_OK : CKR_MECHANISM_PARAM_INVALID;
    }
}

static CK_RV deliver(const uint64_t *keys, size_t count, struct ch_bytes open, const struct outputs *outputs, CK_OBJECT_HANDLE *key) {
    CK_SSL3_KEY_MAT_OUT *material = outputs->material;
    if (material == NULL) {
        if (count != 1 || open.size != 2) {
            return CKR_DEVICE_ERROR;
        }
        *key = keys[0];
        if (outputs->version != NULL) {
            *outputs->version = (CK_VERSION){open.data[0], open.data[1]};
        }
        return CKR_OK;
    }
    if ((count != 2 && count != 4) || open.size != 2 * outputs->iv_size) {
        return CKR_DEVICE_ERROR;
    }
    material->hClientMacSecret = count == 4 ? keys[0] : CH_NO_KEY;
    material->hServerMacSecret = count == 4 ? keys[1] : CH_NO_KEY;
    material->hClientKey = keys[count - 2];
    material->hServerKey = keys[count - 1];
    if (outputs->iv_size > 0) {
        memcpy(material->pIVClient, open.data, outputs->iv_size);
        memcpy(material->pIVServer, open.data + outputs->iv_size, outputs->iv_size);
    }
    return CKR_OK;
}

static CK_RV send_derive(struct ch_session *session, const struct ch_derive_tls_keys_request *request, const struct outputs *outputs, CK_OBJECT_HANDLE *key) {
    struct ch_call call;
    struct ch_derive_tls_keys_reply reply;
    uint64_t keys[CH_MAX_TLS_KEYS];
    ch_call_begin(&call, session->library, CH_TYPE_DERIVE_TLS_KEYS);
    ch_put_derive_tls_keys_request(&call.out, request);
    CK_RV rv = ch_call_send(&call, CH_ORDINARY, session->slot);
    if (rv == CKR_OK) {
        ch_get_derive_tls_keys_reply(&call.body, &reply);
        rv = ch_call_read(&call);
    }
    if (rv == CKR_OK) {
        struct ch_reader in;
        ch_reader_init(&in, reply.keys.wire.data, reply.keys.wire.size);
        for (uint32_t i = 0; i < reply.keys.count; i++) {
            keys[i] = ch_get_u64(&in);
        }
        rv = deliver(keys, reply.keys.count, reply.open, outputs, key);
    }
    ch_call_end(&call);
    return rv;
}

CK_RV ch_derive_tls_keys(struct ch_session *session, const CK_MECHANISM *mechanism, CK_OBJECT_HANDLE base_key, const struct ch_template *template, CK_OBJECT_HANDLE *key) {
    struct ch_buffer parameters = {0};
    struct outputs outputs;
    CK_RV rv = ch_read_mechanism(session, mechanism, CKF_DERIVE, &parameters);
    if (rv == CKR_OK) {
        rv = read_outputs(mechanism, key, &outputs);
    }
    if (rv == CKR_OK) {
        struct ch_derive_tls_keys_request request = {
            .session = session->handle,
            .mechanism = {mechanism->mechanism, ch_bytes_of(parameters.data, parameters.size)},
            .base_key = base_key,
            .template = template->list,
        };
        rv = send_derive(session, &request, &outputs, key);
    }
    ch_buffer_free(&parameters);
    return rv;
}
