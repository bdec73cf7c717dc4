#include <string.h>

#include "attributes.h"
#include "object.h"
#include "session_call.h"

static CK_RV encapsulate(struct ch_session *session, const struct ch_encapsulate_key_request *request, CK_BYTE *ciphertext, CK_ULONG *size, CK_OBJECT_HANDLE *key) {
    struct ch_call call;
    struct ch_encapsulate_key_reply reply;
    ch_call_begin(&call, session->transport, CH_TYPE_ENCAPSULATE_KEY);
    ch_put_encapsulate_key_request(&call.out, request);
    CK_RV rv = ch_call_send(&call, CH_ORDINARY, session->slot);
    if (rv == CKR_OK) {
        ch_get_encapsulate_key_reply(&call.body, &reply);
        rv = ch_call_read(&call);
    }
    if (rv == CKR_OK && reply.ciphertext.size > *size) {
        rv = CKR_DEVICE_ERROR; /* longer than the key facts predicted */
    }
    if (rv == CKR_OK) {
        memcpy(ciphertext, reply.ciphertext.data, reply.ciphertext.size);
        *size = reply.ciphertext.size;
        rv = ch_created_object(session, reply.object, key);
    }
    ch_call_end(&call);
    return rv;
}

/*
 * Computes the ciphertext length from the public key, so that no key is created if the caller's buffer is too small.
 * Sets *is_query if the caller only asked for the length.
 */
static CK_RV check_length(struct ch_session *session, CK_MECHANISM_TYPE mechanism, CK_OBJECT_HANDLE public_key, const CK_BYTE *ciphertext, CK_ULONG *size, bool *is_query) {
    struct ch_key_facts_reply facts;
    CK_RV rv = ch_facts_of_key(session, ch_object_of(session, public_key), &facts);
    if (rv != CKR_OK || !ch_rule_takes(ch_rule_of(mechanism), facts.key_type)) {
        return rv == CKR_OK ? CKR_KEY_TYPE_INCONSISTENT : rv;
    }
    /* On a Weierstrass curve the ciphertext is an uncompressed point. */
    CK_ULONG needed = facts.key_type == CKK_EC ? 1 + 2 * (CK_ULONG)facts.size_bytes : facts.size_bytes;
    if (ciphertext != NULL && *size >= needed) {
        return CKR_OK;
    }
    *size = needed;
    *is_query = ciphertext == NULL;
    return *is_query ? CKR_OK : CKR_BUFFER_TOO_SMALL;
}

CK_RV C_EncapsulateKey(CK_SESSION_HANDLE handle, CK_MECHANISM *mechanism, CK_OBJECT_HANDLE public_key, CK_ATTRIBUTE *attributes, CK_ULONG count, CK_BYTE *ciphertext, CK_ULONG *size, CK_OBJECT_HANDLE *key) {
    struct ch_session *session;
    struct ch_template template;
    struct ch_buffer parameters = {0};
    bool is_query = false;
    CK_RV rv = ch_session_enter(handle, &session);
    if (rv != CKR_OK) {
        return rv;
    }
    rv = size == NULL || (key == NULL && ciphertext != NULL) ? CKR_ARGUMENTS_BAD : ch_read_template(attributes, count, &template);
    if (rv == CKR_OK) {
        rv = ch_read_mechanism(session, mechanism, CKF_ENCAPSULATE, &parameters);
    }
    if (rv == CKR_OK) {
        rv = check_length(session, mechanism->mechanism, public_key, ciphertext, size, &is_query);
    }
    if (rv == CKR_OK && !is_query) {
        struct ch_encapsulate_key_request request = {
            .session = session->handle,
            .mechanism = {mechanism->mechanism, ch_bytes_of(parameters.data, parameters.size)},
            .public_key = ch_object_of(session, public_key),
            .template = template.list,
        };
        rv = encapsulate(session, &request, ciphertext, size, key);
    }
    ch_buffer_free(&parameters);
    return ch_session_leave(session, rv);
}

static CK_RV decapsulate(struct ch_session *session, const struct ch_decapsulate_key_request *request, CK_OBJECT_HANDLE *key) {
    struct ch_call call;
    ch_call_begin(&call, session->transport, CH_TYPE_DECAPSULATE_KEY);
    ch_put_decapsulate_key_request(&call.out, request);
    return ch_send_creation(session, &call, CH_ORDINARY, key);
}

CK_RV C_DecapsulateKey(CK_SESSION_HANDLE handle, CK_MECHANISM *mechanism, CK_OBJECT_HANDLE private_key, CK_ATTRIBUTE *attributes, CK_ULONG count, CK_BYTE *ciphertext, CK_ULONG size, CK_OBJECT_HANDLE *key) {
    struct ch_session *session;
    struct ch_template template;
    struct ch_buffer parameters = {0};
    CK_RV rv = ch_session_enter(handle, &session);
    if (rv != CKR_OK) {
        return rv;
    }
    rv = key == NULL || ciphertext == NULL ? CKR_ARGUMENTS_BAD : ch_read_template(attributes, count, &template);
    if (rv == CKR_OK && size > CH_MAX_ATTRIBUTE_BYTES) {
        rv = CKR_WRAPPED_KEY_LEN_RANGE;
    }
    if (rv == CKR_OK) {
        rv = ch_read_mechanism(session, mechanism, CKF_DECAPSULATE, &parameters);
    }
    if (rv == CKR_OK) {
        struct ch_decapsulate_key_request request = {
            .session = session->handle,
            .mechanism = {mechanism->mechanism, ch_bytes_of(parameters.data, parameters.size)},
            .private_key = ch_object_of(session, private_key),
            .ciphertext = ch_bytes_of(ciphertext, size),
            .template = template.list,
        };
        rv = decapsulate(session, &request, key);
    }
    ch_buffer_free(&parameters);
    return ch_session_leave(session, rv);
}
