#include "tls_derivation.h"

#include <string.h>

#include "library.h"
#include "structures.h"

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
    CK_TLS12_KEY_MAT_PARAMS keys = {0};
    CK_TLS12_MASTER_KEY_DERIVE_PARAMS master = {0};
    CK_TLS12_EXTENDED_MASTER_KEY_DERIVE_PARAMS extended = {0};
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
            outputs->iv_size = ch_tls_iv_bits(mechanism, &keys) / 8;
            bool takes = outputs->material != NULL
                && (outputs->iv_size == 0 || (outputs->material->pIVClient != NULL && outputs->material->pIVServer != NULL));
            return takes ? CKR_OK : CKR_MECHANISM_PARAM_INVALID;
    }
}

static CK_RV deliver(const CK_OBJECT_HANDLE *keys, size_t count, struct ch_bytes open, const struct outputs *outputs, CK_OBJECT_HANDLE *key) {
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
    CK_OBJECT_HANDLE keys[CH_MAX_TLS_KEYS];
    ch_call_begin(&call, session->transport, CH_TYPE_DERIVE_TLS_KEYS);
    ch_put_derive_tls_keys_request(&call.out, request);
    CK_RV rv = ch_call_send(&call, CH_ORDINARY, session->slot);
    if (rv == CKR_OK) {
        ch_get_derive_tls_keys_reply(&call.body, &reply);
        rv = ch_call_read(&call);
    }
    if (rv == CKR_OK) {
        struct ch_reader in;
        ch_reader_init(&in, reply.keys.wire.data, reply.keys.wire.size);
        for (uint32_t i = 0; i < reply.keys.count && rv == CKR_OK; i++) {
            rv = ch_created_object(session, ch_get_u64(&in), &keys[i]);
        }
        rv = rv == CKR_OK ? deliver(keys, reply.keys.count, reply.open, outputs, key) : rv;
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
            .base_key = ch_object_of(session, base_key),
            .template = template->list,
        };
        rv = send_derive(session, &request, &outputs, key);
    }
    ch_buffer_free(&parameters);
    return rv;
}
