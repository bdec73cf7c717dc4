/* C_WrapKey, C_UnwrapKey and C_DeriveKey. */
#include "attributes.h"
#include "authenticated.h"
#include "session_call.h"
#include "tls_derivation.h"
#include "wrap_requests.h"

CK_RV C_WrapKey(CK_SESSION_HANDLE handle, CK_MECHANISM *mechanism, CK_OBJECT_HANDLE wrapping_key, CK_OBJECT_HANDLE key, CK_BYTE *wrapped, CK_ULONG *size) {
    struct ch_session *session;
    struct ch_buffer parameters = {0};
    struct ch_buffer output = {0};
    CK_RV rv = ch_session_enter(handle, &session);
    if (rv != CKR_OK) {
        return rv;
    }
    if (size != NULL && ch_has_wrap_parameters(mechanism)) {
        return ch_session_leave(session, ch_wrap_aead(session, mechanism, wrapping_key, key, wrapped, size));
    }
    rv = size == NULL ? CKR_ARGUMENTS_BAD : ch_read_mechanism(session, mechanism, CKF_WRAP, &parameters);
    if (rv == CKR_OK) {
        struct ch_wrap_key_request request = {
            .session = session->handle,
            .mechanism = {mechanism->mechanism, ch_bytes_of(parameters.data, parameters.size)},
            .wrapping_key = ch_object_of(session, wrapping_key),
            .key = ch_object_of(session, key),
        };
        rv = ch_send_wrap(session, &request, &output);
    }
    if (rv == CKR_OK) {
        rv = ch_deliver_wrapped(output.data, output.size, wrapped, size);
    }
    ch_buffer_free(&output);
    ch_buffer_free(&parameters);
    return ch_session_leave(session, rv);
}

static CK_RV check_wrapped(const CK_BYTE *wrapped, CK_ULONG size) {
    if (wrapped == NULL) {
        return CKR_ARGUMENTS_BAD;
    }
    return size > CH_MAX_ATTRIBUTE_BYTES ? CKR_WRAPPED_KEY_LEN_RANGE : CKR_OK;
}

CK_RV C_UnwrapKey(CK_SESSION_HANDLE handle, CK_MECHANISM *mechanism, CK_OBJECT_HANDLE unwrapping_key, CK_BYTE *wrapped, CK_ULONG size, CK_ATTRIBUTE *attributes, CK_ULONG count, CK_OBJECT_HANDLE *key) {
    struct ch_session *session;
    struct ch_template template;
    struct ch_buffer parameters = {0};
    CK_RV rv = ch_session_enter(handle, &session);
    if (rv != CKR_OK) {
        return rv;
    }
    rv = key == NULL ? CKR_ARGUMENTS_BAD : check_wrapped(wrapped, size);
    if (rv == CKR_OK) {
        rv = ch_read_template(attributes, count, &template);
    }
    if (rv == CKR_OK) {
        rv = ch_has_wrap_parameters(mechanism) ? ch_read_aead_parameters(session, mechanism, &parameters)
                                               : ch_read_mechanism(session, mechanism, CKF_UNWRAP, &parameters);
    }
    if (rv == CKR_OK) {
        struct ch_unwrap_key_request request = {
            .session = session->handle,
            .mechanism = {mechanism->mechanism, ch_bytes_of(parameters.data, parameters.size)},
            .unwrapping_key = ch_object_of(session, unwrapping_key),
            .data = ch_bytes_of(wrapped, size),
            .template = template.list,
        };
        rv = ch_send_unwrap(session, &request, key);
    }
    ch_buffer_free(&parameters);
    return ch_session_leave(session, rv);
}

static CK_RV derive(struct ch_session *session, const struct ch_derive_key_request *request, CK_OBJECT_HANDLE *key) {
    struct ch_call call;
    struct ch_derive_key_reply reply;
    struct ch_facts_epoch epoch = ch_facts_epoch(session);
    ch_call_begin(&call, session->transport, CH_TYPE_DERIVE_KEY);
    ch_put_derive_key_request(&call.out, request);
    CK_RV rv = ch_call_send(&call, CH_ORDINARY, session->slot);
    if (rv == CKR_OK) {
        ch_get_derive_key_reply(&call.body, &reply);
        rv = ch_call_read(&call);
    }
    if (rv == CKR_OK) {
        ch_facts_of_new_key(session, epoch, reply.object, reply.key_type, reply.usage, reply.size_bytes);
        rv = ch_created_object(session, reply.object, key);
    }
    ch_call_end(&call);
    return rv;
}

CK_RV C_DeriveKey(CK_SESSION_HANDLE handle, CK_MECHANISM *mechanism, CK_OBJECT_HANDLE base_key, CK_ATTRIBUTE *attributes, CK_ULONG count, CK_OBJECT_HANDLE *key) {
    struct ch_session *session;
    struct ch_template template;
    struct ch_buffer parameters = {0};
    CK_RV rv = ch_session_enter(handle, &session);
    if (rv != CKR_OK) {
        return rv;
    }
    bool of_tls = ch_is_tls_derivation(mechanism);
    rv = key == NULL && !of_tls ? CKR_ARGUMENTS_BAD : ch_read_template(attributes, count, &template);
    if (rv == CKR_OK && of_tls) {
        return ch_session_leave(session, ch_derive_tls_keys(session, mechanism, base_key, &template, key));
    }
    if (rv == CKR_OK) {
        rv = ch_read_mechanism(session, mechanism, CKF_DERIVE, &parameters);
    }
    if (rv == CKR_OK) {
        struct ch_derive_key_request request = {
            .session = session->handle,
            .mechanism = {mechanism->mechanism, ch_bytes_of(parameters.data, parameters.size)},
            .base_key = ch_object_of(session, base_key),
            .template = template.list,
        };
        rv = derive(session, &request, key);
    }
    ch_buffer_free(&parameters);
    return ch_session_leave(session, rv);
}
