#include "object.h"

#include "attributes.h"
#include "session_call.h"
#include "tls_derivation.h"

/* Maximum number of attributes read in one call. Far more than exist, so a larger count is a caller's bug. */
#define MAX_REQUESTED 4096

CK_RV ch_send_creation(struct ch_session *session, struct ch_call *call, enum ch_effort effort, CK_OBJECT_HANDLE *handle) {
    uint64_t object = 0;
    CK_RV rv = ch_call_number(call, effort, session->slot, &object);
    return rv == CKR_OK ? ch_created_object(session, object, handle) : rv;
}

CK_RV ch_object_create(struct ch_session *session, CK_ATTRIBUTE *attributes, CK_ULONG count, CK_OBJECT_HANDLE *object) {
    struct ch_template template;
    CK_RV rv = object == NULL ? CKR_ARGUMENTS_BAD : ch_read_template(attributes, count, &template);
    if (rv != CKR_OK) {
        return rv;
    }
    struct ch_call call;
    struct ch_create_object_request request = {.session = session->handle, .template = template.list};
    ch_call_begin(&call, session->transport, CH_TYPE_CREATE_OBJECT);
    ch_put_create_object_request(&call.out, &request);
    return ch_send_creation(session, &call, CH_LONG, object);
}

CK_RV C_CreateObject(CK_SESSION_HANDLE handle, CK_ATTRIBUTE *attributes, CK_ULONG count, CK_OBJECT_HANDLE *object) {
    struct ch_session *session;
    CK_RV rv = ch_session_enter(handle, &session);
    return rv != CKR_OK ? rv : ch_session_leave(session, ch_object_create(session, attributes, count, object));
}

static CK_RV copy(struct ch_session *session, CK_OBJECT_HANDLE source, CK_ATTRIBUTE *attributes, CK_ULONG count, CK_OBJECT_HANDLE *object) {
    struct ch_template template;
    CK_RV rv = object == NULL ? CKR_ARGUMENTS_BAD : ch_read_template(attributes, count, &template);
    if (rv != CKR_OK) {
        return rv;
    }
    struct ch_call call;
    struct ch_copy_object_request request = {
        .session = session->handle,
        .object = ch_object_of(session, source),
        .template = template.list,
    };
    ch_call_begin(&call, session->transport, CH_TYPE_COPY_OBJECT);
    ch_put_copy_object_request(&call.out, &request);
    return ch_send_creation(session, &call, CH_ORDINARY, object);
}

CK_RV C_CopyObject(CK_SESSION_HANDLE handle, CK_OBJECT_HANDLE source, CK_ATTRIBUTE *attributes, CK_ULONG count, CK_OBJECT_HANDLE *object) {
    struct ch_session *session;
    CK_RV rv = ch_session_enter(handle, &session);
    return rv != CKR_OK ? rv : ch_session_leave(session, copy(session, source, attributes, count, object));
}

CK_RV ch_object_destroy(struct ch_session *session, uint64_t object) {
    struct ch_call call;
    struct ch_destroy_object_request request = {.session = session->handle, .object = object};
    ch_call_begin(&call, session->transport, CH_TYPE_DESTROY_OBJECT);
    ch_put_destroy_object_request(&call.out, &request);
    CK_RV rv = ch_call_finish(&call, CH_SLOW, session->slot);
    ch_facts_forget(&session->library->facts, object);
    if (rv == CKR_OK) {
        ch_alias_drop(&session->library->aliases, session->slot, object);
    }
    return rv;
}

CK_RV C_DestroyObject(CK_SESSION_HANDLE handle, CK_OBJECT_HANDLE object) {
    struct ch_session *session;
    CK_RV rv = ch_session_enter(handle, &session);
    return rv != CKR_OK ? rv : ch_session_leave(session, object == CH_NO_KEY ? CKR_OK : ch_object_destroy(session, ch_object_of(session, object)));
}

CK_RV C_GetObjectSize(CK_SESSION_HANDLE handle, CK_OBJECT_HANDLE object, CK_ULONG *size) {
    struct ch_session *session;
    CK_RV rv = ch_session_enter(handle, &session);
    if (rv != CKR_OK) {
        return rv;
    }
    if (size == NULL) {
        return ch_session_leave(session, CKR_ARGUMENTS_BAD);
    }
    struct ch_call call;
    struct ch_get_object_size_request request = {.session = session->handle, .object = ch_object_of(session, object)};
    uint64_t bytes = 0;
    ch_call_begin(&call, session->transport, CH_TYPE_GET_OBJECT_SIZE);
    ch_put_get_object_size_request(&call.out, &request);
    rv = ch_call_number(&call, CH_ORDINARY, session->slot, &bytes);
    if (rv == CKR_OK) {
        *size = (CK_ULONG)bytes;
    }
    return ch_session_leave(session, rv);
}

/* Fills as many attributes as possible and returns the first error. */
static CK_RV fill_all(CK_ATTRIBUTE *attributes, CK_ULONG count, const struct ch_get_attributes_reply *reply) {
    struct ch_reader in;
    struct ch_attribute_result result;
    CK_RV rv = CKR_OK;
    ch_reader_init(&in, reply->attributes.wire.data, reply->attributes.wire.size);
    for (CK_ULONG i = 0; i < count; i++) {
        ch_get_attribute_result(&in, &result);
        CK_RV one = ch_fill_attribute(&attributes[i], &result);
        if (rv == CKR_OK) {
            rv = one;
        }
    }
    return rv;
}

/* At most CH_MAX_ATTRIBUTES. */
static CK_RV read_some(struct ch_session *session, uint64_t object, CK_ATTRIBUTE *attributes, CK_ULONG count) {
    uint64_t types[CH_MAX_ATTRIBUTES];
    for (CK_ULONG i = 0; i < count; i++) {
        types[i] = attributes[i].type;
    }
    struct ch_call call;
    struct ch_get_attributes_request request = {
        .session = session->handle,
        .object = object,
        .types = {.count = (uint32_t)count, .items = types},
    };
    struct ch_get_attributes_reply reply;
    ch_call_begin(&call, session->transport, CH_TYPE_GET_ATTRIBUTES);
    ch_put_get_attributes_request(&call.out, &request);
    CK_RV rv = ch_call_send(&call, CH_ORDINARY, session->slot);
    if (rv == CKR_OK) {
        ch_get_get_attributes_reply(&call.body, &reply);
        rv = ch_call_read(&call);
    }
    if (rv == CKR_OK) {
        rv = reply.attributes.count == count ? fill_all(attributes, count, &reply) : CKR_DEVICE_ERROR;
    }
    ch_call_end(&call);
    return rv;
}

/* Errors that concern a single attribute. The other attributes are still filled. */
static bool is_attribute_error(CK_RV rv) {
    return rv == CKR_ATTRIBUTE_SENSITIVE || rv == CKR_ATTRIBUTE_TYPE_INVALID || rv == CKR_BUFFER_TOO_SMALL;
}

CK_RV ch_object_read(struct ch_session *session, uint64_t object, CK_ATTRIBUTE *attributes, CK_ULONG count) {
    if (attributes == NULL || count == 0 || count > MAX_REQUESTED) {
        return CKR_ARGUMENTS_BAD;
    }
    CK_RV rv = CKR_OK;
    for (CK_ULONG at = 0; at < count; at += CH_MAX_ATTRIBUTES) {
        CK_ULONG left = count - at;
        CK_RV one = read_some(session, object, attributes + at, left < CH_MAX_ATTRIBUTES ? left : CH_MAX_ATTRIBUTES);
        if (one != CKR_OK && !is_attribute_error(one)) {
            return one;
        }
        rv = rv == CKR_OK ? one : rv;
    }
    return rv;
}

CK_RV C_GetAttributeValue(CK_SESSION_HANDLE handle, CK_OBJECT_HANDLE object, CK_ATTRIBUTE *attributes, CK_ULONG count) {
    struct ch_session *session;
    CK_RV rv = ch_session_enter(handle, &session);
    return rv != CKR_OK ? rv : ch_session_leave(session, ch_object_read(session, ch_object_of(session, object), attributes, count));
}

static CK_RV set(struct ch_session *session, uint64_t object, CK_ATTRIBUTE *attributes, CK_ULONG count) {
    struct ch_template template;
    CK_RV rv = attributes == NULL ? CKR_ARGUMENTS_BAD : ch_read_template(attributes, count, &template);
    if (rv != CKR_OK) {
        return rv;
    }
    struct ch_call call;
    struct ch_set_attributes_request request = {
        .session = session->handle,
        .object = object,
        .template = template.list,
    };
    ch_call_begin(&call, session->transport, CH_TYPE_SET_ATTRIBUTES);
    ch_put_set_attributes_request(&call.out, &request);
    rv = ch_call_finish(&call, CH_SLOW, session->slot);
    ch_facts_forget(&session->library->facts, object);
    return rv;
}

CK_RV C_SetAttributeValue(CK_SESSION_HANDLE handle, CK_OBJECT_HANDLE object, CK_ATTRIBUTE *attributes, CK_ULONG count) {
    struct ch_session *session;
    CK_RV rv = ch_session_enter(handle, &session);
    return rv != CKR_OK ? rv : ch_session_leave(session, set(session, ch_object_of(session, object), attributes, count));
}
