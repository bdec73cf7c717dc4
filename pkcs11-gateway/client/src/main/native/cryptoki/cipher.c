#include "cipher.h"

#include "session_call.h"

/* The most by which a part's output can exceed its input: one buffered block. */
#define BLOCK 16

/* Output goes directly into the application's buffer, unless it would overwrite input that may have to be resent. */
static struct ch_buffer output_for(const CK_BYTE *data, CK_ULONG size, CK_BYTE *out, CK_ULONG room) {
    uintptr_t from = (uintptr_t)data;
    uintptr_t to = (uintptr_t)out;
    bool overlap = from < to + size + BLOCK && to < from + size;
    return overlap ? (struct ch_buffer){0} : (struct ch_buffer){.data = out, .capacity = room, .is_borrowed = true};
}

static CK_RV update(struct ch_session *session, struct ch_operation *operation, CK_BYTE *data, CK_ULONG size, CK_BYTE *out, CK_ULONG *out_size) {
    if (operation->holds) {
        return ch_operation_deliver_held(operation, out, out_size); /* the call is repeated with a larger buffer */
    }
    if (out == NULL) {
        *out_size = size + BLOCK;
        return CKR_OK;
    }
    struct ch_buffer output = output_for(data, size, out, *out_size);
    CK_RV rv = ch_stream_feed(session, operation, data, size, &output);
    if (rv == CKR_OK) {
        rv = ch_stream_keep(session, operation, data, size);
    }
    if (rv == CKR_OK) {
        operation->total_in += size;
    }
    if (rv == CKR_OK && output.is_borrowed) {
        *out_size = output.size;
        return CKR_OK;
    }
    if (rv == CKR_OK) {
        rv = ch_operation_deliver(operation, ch_bytes_of(output.data, output.size), out, out_size);
    }
    ch_buffer_free(&output);
    return rv;
}

CK_RV ch_operation_cipher(struct ch_session *session, struct ch_operation *operation, CK_BYTE *data, CK_ULONG size, CK_BYTE *out, CK_ULONG *out_size) {
    if (!operation->active) {
        return CKR_OPERATION_NOT_INITIALIZED;
    }
    if (operation->stage == CH_ONE_SHOT) {
        return ch_operation_conclude(session, operation, CKR_OPERATION_ACTIVE);
    }
    if (operation->rule->whole) {
        return ch_operation_conclude(session, operation, CKR_OPERATION_NOT_INITIALIZED);
    }
    CK_RV rv = out_size == NULL ? CKR_ARGUMENTS_BAD : ch_check_input(operation, data, size);
    if (rv != CKR_OK) {
        return ch_operation_conclude(session, operation, rv);
    }
    if (operation->finished) {
        return ch_operation_conclude(session, operation, CKR_OPERATION_ACTIVE);
    }
    operation->stage = CH_PARTS;
    rv = update(session, operation, data, size, out, out_size);
    return rv == CKR_OK || rv == CKR_BUFFER_TOO_SMALL ? rv : ch_operation_conclude(session, operation, rv);
}

/* The length of the remaining output, as far as the input length determines it. */
static enum ch_length rest(const struct ch_operation *operation, uint64_t *length) {
    enum ch_length known = ch_output_length(operation, operation->total_in, length);
    *length = *length > operation->total_out ? *length - operation->total_out : 0;
    return known;
}

static CK_RV final(struct ch_session *session, struct ch_operation *operation, CK_BYTE *out, CK_ULONG *out_size) {
    if (operation->finished) {
        return ch_operation_deliver_held(operation, out, out_size);
    }
    uint64_t length = 0;
    enum ch_length known = rest(operation, &length);
    length += operation->held.size; /* output that the application has not fetched */
    if (out == NULL && known != CH_LENGTH_UNKNOWN) {
        *out_size = length;
        return CKR_OK;
    }
    if (known == CH_LENGTH_EXACT && *out_size < length) {
        *out_size = length;
        return CKR_BUFFER_TOO_SMALL;
    }
    struct ch_buffer output = {0};
    struct ch_bytes none = {NULL, 0};
    CK_RV rv = ch_stream_finish(session, operation, NULL, 0, none, &output);
    if (rv == CKR_OK && !ch_buffer_append(&operation->held, output.data, output.size)) {
        rv = CKR_HOST_MEMORY;
    }
    if (rv == CKR_OK) {
        operation->finished = true;
        rv = ch_operation_deliver_held(operation, out, out_size);
    }
    ch_buffer_free(&output);
    return rv;
}

static CK_RV cipher_final(struct ch_session *session, struct ch_operation *operation, CK_BYTE *out, CK_ULONG *out_size) {
    if (!operation->active) {
        return CKR_OPERATION_NOT_INITIALIZED;
    }
    if (operation->stage == CH_ONE_SHOT) {
        return ch_operation_conclude(session, operation, CKR_OPERATION_ACTIVE);
    }
    if (out_size == NULL) {
        return ch_operation_conclude(session, operation, CKR_ARGUMENTS_BAD);
    }
    operation->stage = CH_PARTS;
    CK_RV rv = final(session, operation, out, out_size);
    if (rv == CKR_BUFFER_TOO_SMALL || (rv == CKR_OK && out == NULL)) {
        return rv;
    }
    return ch_operation_conclude(session, operation, rv);
}

CK_RV C_EncryptInit(CK_SESSION_HANDLE handle, CK_MECHANISM *mechanism, CK_OBJECT_HANDLE key) {
    struct ch_session *session;
    CK_RV rv = ch_session_enter(handle, &session);
    if (rv != CKR_OK) {
        return rv;
    }
    return ch_session_leave(session, ch_operation_init(session, &session->operations[CH_OPERATION_ENCRYPT], CH_OPERATION_ENCRYPT, mechanism, key));
}

CK_RV C_Encrypt(CK_SESSION_HANDLE handle, CK_BYTE *data, CK_ULONG size, CK_BYTE *out, CK_ULONG *out_size) {
    struct ch_session *session;
    CK_RV rv = ch_session_enter(handle, &session);
    if (rv != CKR_OK) {
        return rv;
    }
    return ch_session_leave(session, ch_operation_one_shot(session, &session->operations[CH_OPERATION_ENCRYPT], data, size, out, out_size));
}

CK_RV C_EncryptUpdate(CK_SESSION_HANDLE handle, CK_BYTE *data, CK_ULONG size, CK_BYTE *out, CK_ULONG *out_size) {
    struct ch_session *session;
    CK_RV rv = ch_session_enter(handle, &session);
    if (rv != CKR_OK) {
        return rv;
    }
    return ch_session_leave(session, ch_operation_cipher(session, &session->operations[CH_OPERATION_ENCRYPT], data, size, out, out_size));
}

CK_RV C_EncryptFinal(CK_SESSION_HANDLE handle, CK_BYTE *out, CK_ULONG *out_size) {
    struct ch_session *session;
    CK_RV rv = ch_session_enter(handle, &session);
    if (rv != CKR_OK) {
        return rv;
    }
    return ch_session_leave(session, cipher_final(session, &session->operations[CH_OPERATION_ENCRYPT], out, out_size));
}

CK_RV C_DecryptInit(CK_SESSION_HANDLE handle, CK_MECHANISM *mechanism, CK_OBJECT_HANDLE key) {
    struct ch_session *session;
    CK_RV rv = ch_session_enter(handle, &session);
    if (rv != CKR_OK) {
        return rv;
    }
    return ch_session_leave(session, ch_operation_init(session, &session->operations[CH_OPERATION_DECRYPT], CH_OPERATION_DECRYPT, mechanism, key));
}

CK_RV C_Decrypt(CK_SESSION_HANDLE handle, CK_BYTE *data, CK_ULONG size, CK_BYTE *out, CK_ULONG *out_size) {
    struct ch_session *session;
    CK_RV rv = ch_session_enter(handle, &session);
    if (rv != CKR_OK) {
        return rv;
    }
    return ch_session_leave(session, ch_operation_one_shot(session, &session->operations[CH_OPERATION_DECRYPT], data, size, out, out_size));
}

CK_RV C_DecryptUpdate(CK_SESSION_HANDLE handle, CK_BYTE *data, CK_ULONG size, CK_BYTE *out, CK_ULONG *out_size) {
    struct ch_session *session;
    CK_RV rv = ch_session_enter(handle, &session);
    if (rv != CKR_OK) {
        return rv;
    }
    return ch_session_leave(session, ch_operation_cipher(session, &session->operations[CH_OPERATION_DECRYPT], data, size, out, out_size));
}

CK_RV C_DecryptFinal(CK_SESSION_HANDLE handle, CK_BYTE *out, CK_ULONG *out_size) {
    struct ch_session *session;
    CK_RV rv = ch_session_enter(handle, &session);
    if (rv != CKR_OK) {
        return rv;
    }
    return ch_session_leave(session, cipher_final(session, &session->operations[CH_OPERATION_DECRYPT], out, out_size));
}
