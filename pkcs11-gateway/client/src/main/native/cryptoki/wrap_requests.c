#include "wrap_requests.h"

#include <string.h>

#include "library.h"

CK_RV ch_deliver_wrapped(const uint8_t *data, size_t data_size, CK_BYTE *wrapped, CK_ULONG *size) {
    CK_ULONG room = *size;
    *size = data_size;
    if (wrapped == NULL) {
        return CKR_OK;
    }
    if (room < data_size) {
        return CKR_BUFFER_TOO_SMALL;
    }
    memcpy(wrapped, data, data_size);
    return CKR_OK;
}

CK_RV ch_send_wrap(struct ch_session *session, const struct ch_wrap_key_request *request, struct ch_buffer *wrapped) {
    struct ch_call call;
    struct ch_wrap_key_reply reply;
    ch_call_begin(&call, session->transport, CH_TYPE_WRAP_KEY);
    ch_put_wrap_key_request(&call.out, request);
    CK_RV rv = ch_call_send(&call, CH_ORDINARY, session->slot);
    if (rv == CKR_OK) {
        ch_get_wrap_key_reply(&call.body, &reply);
        rv = ch_call_read(&call);
    }
    if (rv == CKR_OK && !ch_buffer_append(wrapped, reply.data.data, reply.data.size)) {
        rv = CKR_HOST_MEMORY;
    }
    ch_call_end(&call);
    return rv;
}

CK_RV ch_send_unwrap(struct ch_session *session, const struct ch_unwrap_key_request *request, CK_OBJECT_HANDLE *key) {
    struct ch_call call;
    struct ch_unwrap_key_reply reply;
    struct ch_facts_epoch epoch = ch_facts_epoch(session);
    ch_call_begin(&call, session->transport, CH_TYPE_UNWRAP_KEY);
    ch_put_unwrap_key_request(&call.out, request);
    CK_RV rv = ch_call_send(&call, CH_LONG, session->slot);
    if (rv == CKR_OK) {
        ch_get_unwrap_key_reply(&call.body, &reply);
        rv = ch_call_read(&call);
    }
    if (rv == CKR_OK) {
        ch_facts_of_new_key(session, epoch, reply.object, reply.key_type, reply.usage, reply.size_bytes);
        rv = ch_created_object(session, reply.object, key);
    }
    ch_call_end(&call);
    return rv;
}
