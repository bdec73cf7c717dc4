#include "structures.h"
#include "wire_messages.h"

#define MAX_KDF_FIELDS 32

static CK_RV encode_rsa_aes(const CK_MECHANISM *mechanism, struct ch_writer *out) {
    CK_RSA_AES_KEY_WRAP_PARAMS params;
    CK_RSA_PKCS_OAEP_PARAMS oaep;
    if (!ch_read_structure(mechanism, &params, sizeof params) || params.pOAEPParams == NULL || params.ulAESKeyBits > 256) {
        return CKR_MECHANISM_PARAM_INVALID;
    }
    memcpy(&oaep, params.pOAEPParams, sizeof oaep);
    if (!ch_is_valid_buffer(oaep.pSourceData, oaep.ulSourceDataLen, CH_MAX_AAD_BYTES)
        || (oaep.source != CKZ_DATA_SPECIFIED && (oaep.source != 0 || oaep.ulSourceDataLen > 0))) {
        return CKR_MECHANISM_PARAM_INVALID;
    }
    struct ch_rsa_aes_parameters value = {
        .aes_bits = (uint32_t)params.ulAESKeyBits,
        .hash = oaep.hashAlg,
        .mask = oaep.mgf,
        .label = {oaep.pSourceData, (uint32_t)oaep.ulSourceDataLen},
    };
    ch_put_rsa_aes_parameters(out, &value);
    return CKR_OK;
}

static CK_RV encode_string(const CK_MECHANISM *mechanism, struct ch_writer *out) {
    CK_KEY_DERIVATION_STRING_DATA params;
    if (!ch_read_structure(mechanism, &params, sizeof params) || params.ulLen == 0 || !ch_is_valid_buffer(params.pData, params.ulLen, CH_MAX_AAD_BYTES)) {
        return CKR_MECHANISM_PARAM_INVALID;
    }
    ch_put_raw(out, (struct ch_bytes){params.pData, (uint32_t)params.ulLen});
    return CKR_OK;
}

static CK_RV encode_iv_and_string(const CK_MECHANISM *mechanism, struct ch_writer *out) {
    CK_AES_CBC_ENCRYPT_DATA_PARAMS params;
    if (!ch_read_structure(mechanism, &params, sizeof params) || !ch_is_valid_buffer(params.pData, params.length, CH_MAX_AAD_BYTES)) {
        return CKR_MECHANISM_PARAM_INVALID;
    }
    ch_put_raw(out, (struct ch_bytes){params.iv, sizeof params.iv});
    ch_put_raw(out, (struct ch_bytes){params.pData, (uint32_t)params.length});
    return CKR_OK;
}

static CK_RV encode_other_key(const CK_MECHANISM *mechanism, struct ch_aliases *aliases, struct ch_writer *out) {
    CK_OBJECT_HANDLE key;
    if (!ch_read_structure(mechanism, &key, sizeof key)) {
        return CKR_MECHANISM_PARAM_INVALID;
    }
    struct ch_other_key_parameters value = {.key = ch_alias_resolve(aliases, key)};
    ch_put_other_key_parameters(out, &value);
    return CKR_OK;
}

static CK_RV encode_first_bit(const CK_MECHANISM *mechanism, struct ch_writer *out) {
    CK_ULONG bit;
    if (!ch_read_structure(mechanism, &bit, sizeof bit) || bit > INT32_MAX) {
        return CKR_MECHANISM_PARAM_INVALID;
    }
    struct ch_first_bit_parameters value = {.bit = (uint32_t)bit};
    ch_put_first_bit_parameters(out, &value);
    return CKR_OK;
}

/* Reads one field of the SP 800-108 PRF input. */
static bool read_field(const CK_PRF_DATA_PARAM *param, struct ch_aliases *aliases, struct ch_kdf_field *field) {
    CK_SP800_108_COUNTER_FORMAT counter;
    CK_SP800_108_DKM_LENGTH_FORMAT length;
    CK_OBJECT_HANDLE key;
    CK_MECHANISM as_mechanism = {0, param->pValue, param->ulValueLen};
    *field = (struct ch_kdf_field){.kind = (uint8_t)param->type};
    switch (param->type) {
        case CK_SP800_108_ITERATION_VARIABLE:
            if (!ch_read_structure(&as_mechanism, &counter, sizeof counter) || counter.ulWidthInBits > 64) {
                return false;
            }
            field->little_endian = counter.bLittleEndian != CK_FALSE;
            field->bits = (uint32_t)counter.ulWidthInBits;
            return true;
        case CK_SP800_108_DKM_LENGTH:
            if (!ch_read_structure(&as_mechanism, &length, sizeof length) || length.ulWidthInBits > 64
                || (length.dkmLengthMethod != CK_SP800_108_DKM_LENGTH_SUM_OF_KEYS && length.dkmLengthMethod != CK_SP800_108_DKM_LENGTH_SUM_OF_SEGMENTS)) {
                return false;
            }
            field->of_blocks = length.dkmLengthMethod == CK_SP800_108_DKM_LENGTH_SUM_OF_SEGMENTS;
            field->little_endian = length.bLittleEndian != CK_FALSE;
            field->bits = (uint32_t)length.ulWidthInBits;
            return true;
        case CK_SP800_108_BYTE_ARRAY:
            field->value = (struct ch_bytes){param->pValue, (uint32_t)param->ulValueLen};
            return ch_is_valid_buffer(param->pValue, param->ulValueLen, CH_MAX_AAD_BYTES);
        case CK_SP800_108_KEY_HANDLE:
            if (!ch_read_structure(&as_mechanism, &key, sizeof key)) {
                return false;
            }
            field->key = ch_alias_resolve(aliases, key);
            return true;
        default:
            return false;
    }
}

/* Derives one key only. Additional derived keys are rejected. */
static CK_RV encode_counter_kdf(const CK_MECHANISM *mechanism, struct ch_aliases *aliases, struct ch_writer *out) {
    CK_SP800_108_KDF_PARAMS params;
    if (!ch_read_structure(mechanism, &params, sizeof params) || params.ulAdditionalDerivedKeys != 0 || params.ulNumberOfDataParams > MAX_KDF_FIELDS
        || params.pDataParams == NULL) {
        return CKR_MECHANISM_PARAM_INVALID;
    }
    struct ch_counter_kdf_parameters value = {.prf = params.prfType};
    ch_put_counter_kdf_parameters(out, &value);
    for (CK_ULONG i = 0; i < params.ulNumberOfDataParams; i++) {
        struct ch_kdf_field field;
        if (!read_field(&params.pDataParams[i], aliases, &field)) {
            return CKR_MECHANISM_PARAM_INVALID;
        }
        ch_put_kdf_field(out, &field);
    }
    return CKR_OK;
}

CK_RV ch_encode_derivation(enum ch_parameters form, const CK_MECHANISM *mechanism, struct ch_aliases *aliases, struct ch_writer *out) {
    switch (form) {
        case CH_RSA_AES:
            return encode_rsa_aes(mechanism, out);
        case CH_STRING:
            return encode_string(mechanism, out);
        case CH_IV_AND_STRING:
            return encode_iv_and_string(mechanism, out);
        case CH_OTHER_KEY:
            return encode_other_key(mechanism, aliases, out);
        case CH_FIRST_BIT:
            return encode_first_bit(mechanism, out);
        case CH_COUNTER_KDF:
            return encode_counter_kdf(mechanism, aliases, out);
        default:
            return CKR_MECHANISM_PARAM_INVALID;
    }
}
