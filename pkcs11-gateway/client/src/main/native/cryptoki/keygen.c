#include "async.h"
#include "object.h"
#include "password_key.h"
#include "session_call.h"

static CK_RV send_generate(struct ch_session *session, const struct ch_generate_key_request *request, CK_OBJECT_HANDLE *key) {
    struct ch_call call;
    ch_call_begin(&call, session->transport, CH_TYPE_GENERATE_KEY);
    ch_put_generate_key_request(&call.out, request);
    return ch_send_creation(session, &call, CH_LONG, key);
}

static CK_RV generate(struct ch_session *session, CK_MECHANISM *mechanism, CK_ATTRIBUTE *attributes, CK_ULONG count, CK_OBJECT_HANDLE *key) {
    struct ch_template template;
    struct ch_buffer parameters = {0};
    CK_RV rv = key == NULL || mechanism == NULL ? CKR_ARGUMENTS_BAD : ch_read_template(attributes, count, &template);
    if (rv == CKR_OK && mechanism->mechanism == CKM_PKCS5_PBKD2) {
        return ch_generate_from_password(session, mechanism, &template, key);
    }
    if (rv == CKR_OK) {
        rv = ch_read_mechanism(session, mechanism, CKF_GENERATE, &parameters);
    }
    if (rv == CKR_OK) {
        struct ch_generate_key_request request = {
            .session = session->handle,
            .mechanism = {mechanism->mechanism, ch_bytes_of(parameters.data, parameters.size)},
            .template = template.list,
        };
        rv = session->asynchronous ? ch_async_generate_key(session, &request, key) : send_generate(session, &request, key);
    }
    ch_buffer_free(&parameters);
    return rv;
}

CK_RV C_GenerateKey(CK_SESSION_HANDLE handle, CK_MECHANISM *mechanism, CK_ATTRIBUTE *attributes, CK_ULONG count, CK_OBJECT_HANDLE *key) {
    struct ch_session *session;
    CK_RV rv = ch_session_enter(handle, &session);
    return rv != CKR_OK ? rv : ch_session_leave(session, generate(session, mechanism, attributes, count, key));
}

static CK_RV send_generate_pair(struct ch_session *session, const struct ch_generate_key_pair_request *request, CK_OBJECT_HANDLE *public_key, CK_OBJECT_HANDLE *private_key) {
    struct ch_call call;
    struct ch_generate_key_pair_reply reply;
    ch_call_begin(&call, session->transport, CH_TYPE_GENERATE_KEY_PAIR);
    ch_put_generate_key_pair_request(&call.out, request);
    CK_RV rv = ch_call_send(&call, CH_LONG, session->slot);
    if (rv == CKR_OK) {
        ch_get_generate_key_pair_reply(&call.body, &reply);
        rv = ch_call_read(&call);
    }
    if (rv == CKR_OK) {
        rv = ch_created_object(session, reply.public_key, public_key);
    }
    if (rv == CKR_OK) {
        rv = ch_created_object(session, reply.private_key, private_key);
    }
    ch_call_end(&call);
    return rv;
}

CK_RV C_GenerateKeyPair(CK_SESSION_HANDLE handle, CK_MECHANISM *mechanism, CK_ATTRIBUTE *public_attributes, CK_ULONG public_count, CK_ATTRIBUTE *private_attributes, CK_ULONG private_count, CK_OBJECT_HANDLE *public_key, CK_OBJECT_HANDLE *private_key) {
    struct ch_session *session;
    struct ch_template public_template;
    struct ch_template private_template;
    struct ch_buffer parameters = {0};
    CK_RV rv = ch_session_enter(handle, &session);
    if (rv != CKR_OK) {
        return rv;
    }
    rv = public_key == NULL || private_key == NULL || mechanism == NULL
        ? CKR_ARGUMENTS_BAD
        : ch_read_template(public_attributes, public_count, &public_template);
    if (rv == CKR_OK) {
        rv = ch_read_template(private_attributes, private_count, &private_template);
    }
    if (rv == CKR_OK) {
        rv = ch_read_mechanism(session, mechanism, CKF_GENERATE_KEY_PAIR, &parameters);
    }
    if (rv == CKR_OK) {
        struct ch_generate_key_pair_request request = {
            .session = session->handle,
            .mechanism = {mechanism->mechanism, ch_bytes_of(parameters.data, parameters.size)},
            .public_template = public_template.list,
            .private_template = private_template.list,
        };
        rv = session->asynchronous
            ? ch_async_generate_key_pair(session, &request, public_key, private_key)
            : send_generate_pair(session, &request, public_key, private_key);
    }
    ch_buffer_free(&parameters);
    return ch_session_leave(session, rv);
}
