#include "authenticated.h"

#include <string.h>

#include "attributes.h"
#include "message.h"
#include "session_call.h"
#include "structures.h"
#include "wrap_requests.h"

#define MAX_TAG_BYTES 16

/* The fields common to the GCM and CCM parameter structures. */
struct aead {
    CK_BYTE *iv;
    CK_ULONG iv_size;
    CK_ULONG fixed_bits;
    CK_GENERATOR_FUNCTION generator;
    CK_BYTE *aad;
    CK_ULONG aad_size;
    CK_BYTE *tag; /* NULL if the tag follows the wrapped key */
    CK_ULONG tag_bits;
};

static bool is_valid(const struct aead *aead) {
    return aead->iv != NULL && aead->iv_size > 0 && aead->iv_size <= CH_MAX_IV_BYTES && aead->tag_bits <= MAX_TAG_BYTES * 8
        && aead->tag_bits % 8 == 0;
}

/* Reads the parameters of C_WrapKeyAuthenticated and C_UnwrapKeyAuthenticated. The AAD is a separate argument. */
static CK_RV read_message(const CK_MECHANISM *mechanism, CK_BYTE *aad, CK_ULONG aad_size, struct aead *aead) {
    CK_GCM_MESSAGE_PARAMS gcm;
    CK_CCM_MESSAGE_PARAMS ccm;
    if (mechanism->mechanism == CKM_AES_GCM && ch_read_structure(mechanism, &gcm, sizeof gcm)) {
        *aead = (struct aead){gcm.pIv, gcm.ulIvLen, gcm.ulIvFixedBits, gcm.ivGenerator, aad, aad_size, gcm.pTag, gcm.ulTagBits};
    } else if (mechanism->mechanism == CKM_AES_CCM && ch_read_structure(mechanism, &ccm, sizeof ccm) && ccm.ulMACLen <= MAX_TAG_BYTES) {
        *aead = (struct aead){ccm.pNonce, ccm.ulNonceLen, ccm.ulNonceFixedBits, ccm.nonceGenerator, aad, aad_size, ccm.pMAC, ccm.ulMACLen * 8};
    } else {
        return CKR_MECHANISM_PARAM_INVALID;
    }
    return aead->tag != NULL && is_valid(aead) ? CKR_OK : CKR_MECHANISM_PARAM_INVALID;
}

bool ch_has_wrap_parameters(const CK_MECHANISM *mechanism) {
    return mechanism != NULL
        && ((mechanism->mechanism == CKM_AES_GCM && mechanism->ulParameterLen == sizeof(CK_GCM_WRAP_PARAMS))
            || (mechanism->mechanism == CKM_AES_CCM && mechanism->ulParameterLen == sizeof(CK_CCM_WRAP_PARAMS)));
}

static CK_RV read_wrap(const CK_MECHANISM *mechanism, struct aead *aead) {
    CK_GCM_WRAP_PARAMS gcm;
    CK_CCM_WRAP_PARAMS ccm;
    if (mechanism->mechanism == CKM_AES_GCM && ch_read_structure(mechanism, &gcm, sizeof gcm)) {
        *aead = (struct aead){gcm.pIv, gcm.ulIvLen, gcm.ulIvFixedBits, gcm.ivGenerator, gcm.pAAD, gcm.ulAADLen, NULL, gcm.ulTagBits};
    } else if (ch_read_structure(mechanism, &ccm, sizeof ccm) && ccm.ulMACLen <= MAX_TAG_BYTES) {
        *aead = (struct aead){ccm.pNonce, ccm.ulNonceLen, ccm.ulNonceFixedBits, ccm.nonceGenerator, ccm.pAAD, ccm.ulAADLen, NULL, ccm.ulMACLen * 8};
    } else {
        return CKR_MECHANISM_PARAM_INVALID;
    }
    return is_valid(aead) ? CKR_OK : CKR_MECHANISM_PARAM_INVALID;
}

/* Counter IVs are rejected: a key is used in many sessions, and each would restart the counter. */
static CK_RV generate_iv(struct ch_session *session, const struct aead *aead, uint8_t *iv) {
    struct ch_iv_counter none = {0};
    memcpy(iv, aead->iv, aead->iv_size);
    if (aead->generator == CKG_NO_GENERATE) {
        return CKR_OK;
    }
    if (aead->generator != CKG_GENERATE && aead->generator != CKG_GENERATE_RANDOM) {
        return CKR_MECHANISM_PARAM_INVALID;
    }
    CK_GCM_MESSAGE_PARAMS made = {iv, aead->iv_size, aead->fixed_bits, aead->generator, NULL, 0};
    return ch_next_iv(session, &none, &made);
}

/* Leaves the data length unset, because only the gateway knows the length of the key. */
static CK_RV encode(CK_MECHANISM_TYPE type, const struct aead *aead, uint8_t *iv, struct ch_buffer *parameters) {
    uint32_t tag_bytes;
    CK_GCM_PARAMS gcm = {.pIv = iv, .ulIvLen = aead->iv_size, .pAAD = aead->aad, .ulAADLen = aead->aad_size, .ulTagBits = aead->tag_bits};
    CK_CCM_PARAMS ccm = {.pNonce = iv, .ulNonceLen = aead->iv_size, .pAAD = aead->aad, .ulAADLen = aead->aad_size, .ulMACLen = aead->tag_bits / 8};
    CK_MECHANISM mechanism = {CKM_AES_CCM, &ccm, sizeof ccm};
    return type == CKM_AES_GCM ? ch_encode_gcm(&gcm, parameters, &tag_bytes) : ch_encode_structure(ch_rule_of(type), &mechanism, NULL, parameters, &tag_bytes);
}

/* Writes the IV and tag to the application only when it also receives the wrapped key. */
static CK_RV deliver(const struct aead *aead, const uint8_t *iv, const struct ch_buffer *output, CK_BYTE *wrapped, CK_ULONG *size) {
    CK_ULONG tag_bytes = aead->tag == NULL ? 0 : aead->tag_bits / 8;
    if (output->size < tag_bytes) {
        return CKR_DEVICE_ERROR;
    }
    size_t key_bytes = output->size - tag_bytes;
    CK_RV rv = ch_deliver_wrapped(output->data, key_bytes, wrapped, size);
    if (rv == CKR_OK && wrapped != NULL) {
        memcpy(aead->iv, iv, aead->iv_size);
        if (tag_bytes > 0) {
            memcpy(aead->tag, output->data + key_bytes, tag_bytes);
        }
    }
    return rv;
}

static CK_RV wrap(struct ch_session *session, CK_MECHANISM_TYPE type, const struct aead *aead, CK_OBJECT_HANDLE wrapping_key, CK_OBJECT_HANDLE key, CK_BYTE *wrapped, CK_ULONG *size) {
    uint8_t iv[CH_MAX_IV_BYTES];
    struct ch_buffer parameters = {0};
    struct ch_buffer output = {0};
    CK_RV rv = generate_iv(session, aead, iv);
    if (rv == CKR_OK) {
        rv = encode(type, aead, iv, &parameters);
    }
    if (rv == CKR_OK) {
        struct ch_wrap_key_request request = {
            .session = session->handle,
            .mechanism = {type, ch_bytes_of(parameters.data, parameters.size)},
            .wrapping_key = ch_object_of(session, wrapping_key),
            .key = ch_object_of(session, key),
        };
        rv = ch_send_wrap(session, &request, &output);
    }
    if (rv == CKR_OK) {
        rv = deliver(aead, iv, &output, wrapped, size);
    }
    ch_buffer_free(&output);
    ch_buffer_free(&parameters);
    return rv;
}

CK_RV ch_wrap_aead(struct ch_session *session, const CK_MECHANISM *mechanism, CK_OBJECT_HANDLE wrapping_key, CK_OBJECT_HANDLE key, CK_BYTE *wrapped, CK_ULONG *size) {
    struct aead aead;
    CK_RV rv = ch_check_mechanism(session, mechanism, CKF_WRAP);
    if (rv == CKR_OK) {
        rv = read_wrap(mechanism, &aead);
    }
    return rv == CKR_OK ? wrap(session, mechanism->mechanism, &aead, wrapping_key, key, wrapped, size) : rv;
}

CK_RV ch_read_aead_parameters(struct ch_session *session, const CK_MECHANISM *mechanism, struct ch_buffer *parameters) {
    struct aead aead;
    CK_RV rv = ch_check_mechanism(session, mechanism, CKF_UNWRAP);
    if (rv == CKR_OK) {
        rv = read_wrap(mechanism, &aead);
    }
    return rv == CKR_OK ? encode(mechanism->mechanism, &aead, aead.iv, parameters) : rv;
}

/* Checks that the mechanism supports this usage and is authenticated (GCM or CCM). */
static CK_RV check(struct ch_session *session, const CK_MECHANISM *mechanism, CK_FLAGS usage) {
    CK_RV rv = ch_check_mechanism(session, mechanism, usage);
    return rv == CKR_OK && mechanism->mechanism != CKM_AES_GCM && mechanism->mechanism != CKM_AES_CCM ? CKR_MECHANISM_INVALID : rv;
}

CK_RV C_WrapKeyAuthenticated(CK_SESSION_HANDLE handle, CK_MECHANISM *mechanism, CK_OBJECT_HANDLE wrapping_key, CK_OBJECT_HANDLE key, CK_BYTE *aad, CK_ULONG aad_size, CK_BYTE *wrapped, CK_ULONG *size) {
    struct ch_session *session;
    struct aead aead;
    CK_RV rv = ch_session_enter(handle, &session);
    if (rv != CKR_OK) {
        return rv;
    }
    rv = size == NULL || (aad == NULL && aad_size > 0) ? CKR_ARGUMENTS_BAD : check(session, mechanism, CKF_WRAP);
    if (rv == CKR_OK) {
        rv = read_message(mechanism, aad, aad_size, &aead);
    }
    if (rv == CKR_OK) {
        rv = wrap(session, mechanism->mechanism, &aead, wrapping_key, key, wrapped, size);
    }
    return ch_session_leave(session, rv);
}

/* Sends the wrapped key followed by its tag. */
static CK_RV unwrap(struct ch_session *session, CK_MECHANISM_TYPE type, const struct aead *aead, CK_OBJECT_HANDLE unwrapping_key, struct ch_bytes wrapped, const struct ch_template *template, CK_OBJECT_HANDLE *key) {
    struct ch_buffer parameters = {0};
    struct ch_buffer sealed = {0};
    CK_RV rv = encode(type, aead, aead->iv, &parameters);
    if (rv == CKR_OK && (!ch_buffer_append(&sealed, wrapped.data, wrapped.size) || !ch_buffer_append(&sealed, aead->tag, aead->tag_bits / 8))) {
        rv = CKR_HOST_MEMORY;
    }
    if (rv == CKR_OK) {
        struct ch_unwrap_key_request request = {
            .session = session->handle,
            .mechanism = {type, ch_bytes_of(parameters.data, parameters.size)},
            .unwrapping_key = ch_object_of(session, unwrapping_key),
            .data = ch_bytes_of(sealed.data, sealed.size),
            .template = template->list,
        };
        rv = ch_send_unwrap(session, &request, key);
    }
    ch_buffer_free(&sealed);
    ch_buffer_free(&parameters);
    return rv;
}

CK_RV C_UnwrapKeyAuthenticated(CK_SESSION_HANDLE handle, CK_MECHANISM *mechanism, CK_OBJECT_HANDLE unwrapping_key, CK_BYTE *wrapped, CK_ULONG size, CK_ATTRIBUTE *attributes, CK_ULONG count, CK_BYTE *aad, CK_ULONG aad_size, CK_OBJECT_HANDLE *key) {
    struct ch_session *session;
    struct ch_template template;
    struct aead aead;
    CK_RV rv = ch_session_enter(handle, &session);
    if (rv != CKR_OK) {
        return rv;
    }
    rv = key == NULL || wrapped == NULL || (aad == NULL && aad_size > 0) ? CKR_ARGUMENTS_BAD : ch_read_template(attributes, count, &template);
    if (rv == CKR_OK && size > CH_MAX_ATTRIBUTE_BYTES - MAX_TAG_BYTES) {
        rv = CKR_WRAPPED_KEY_LEN_RANGE;
    }
    if (rv == CKR_OK) {
        rv = check(session, mechanism, CKF_UNWRAP);
    }
    if (rv == CKR_OK) {
        rv = read_message(mechanism, aad, aad_size, &aead);
    }
    if (rv == CKR_OK) {
        rv = unwrap(session, mechanism->mechanism, &aead, unwrapping_key, ch_bytes_of(wrapped, size), &template, key);
    }
    return ch_session_leave(session, rv);
}
