/* Message-based encryption and decryption with AES-GCM: parameters, additional data and tag come with each message. */
#include <string.h>

#include "message.h"
#include "session_call.h"

#define NODE_IV_BYTES 12

static CK_RV read_parameters(const void *parameter, CK_ULONG size, CK_GCM_MESSAGE_PARAMS *parameters) {
    if (parameter == NULL || size != sizeof *parameters) {
        return CKR_MECHANISM_PARAM_INVALID;
    }
    memcpy(parameters, parameter, sizeof *parameters);
    bool good = parameters->pIv != NULL && parameters->ulIvLen > 0 && parameters->ulIvLen <= CH_MAX_IV_BYTES && parameters->pTag != NULL;
    return good ? CKR_OK : CKR_MECHANISM_PARAM_INVALID;
}

/*
 * Whether the node generates the IV. The encryption then needs no right to decrypt, and is an approved service (FIPS
 * 140-3 IG C.H). The message must fit one request: parts that are sent again after a fail-over would get another IV.
 */
static bool uses_node_iv(const struct ch_session *session, uint8_t kind, const CK_GCM_MESSAGE_PARAMS *parameters, CK_ULONG size) {
    return kind == CH_OPERATION_ENCRYPT
        && (parameters->ivGenerator == CKG_GENERATE_RANDOM
            || (parameters->ivGenerator == CKG_GENERATE && atomic_load(&session->transport->approved_mode)))
        && parameters->ulIvLen == NODE_IV_BYTES && parameters->ulIvFixedBits == 0
        && size <= CH_MAX_DATA_BYTES - CH_MAX_PARAMETER_BYTES;
}

/* Begins a message. An IV that the library generates is written to the application's parameters. */
static CK_RV begin(struct ch_session *session, uint8_t kind, enum ch_stage stage, const CK_GCM_MESSAGE_PARAMS *parameters, bool node_iv, CK_BYTE *aad, CK_ULONG aad_size) {
    CK_RV rv = ch_message_begin(session, kind, stage);
    if (rv != CKR_OK) {
        return rv;
    }
    struct ch_messages *messages = session->messages[kind];
    if (kind == CH_OPERATION_ENCRYPT && !node_iv) {
        rv = ch_next_iv(session, &messages->ivs, parameters);
    }
    if (rv == CKR_OK) {
        CK_GCM_PARAMS whole = {
            .pIv = parameters->pIv,
            .ulIvLen = node_iv ? 0 : parameters->ulIvLen,
            .pAAD = aad,
            .ulAADLen = aad_size,
            .ulTagBits = parameters->ulTagBits,
        };
        rv = ch_encode_gcm_message(&whole, &messages->message.parameters, &messages->message.tag_bytes);
    }
    return rv == CKR_OK ? rv : ch_operation_conclude(session, &messages->message, rv);
}

/* Message functions report invalid ciphertext as an authentication failure. */
static CK_RV map_error(uint8_t kind, CK_RV rv) {
    return kind == CH_OPERATION_DECRYPT && rv == CKR_ENCRYPTED_DATA_INVALID ? CKR_AEAD_DECRYPT_FAILED : rv;
}

/* ---- single-part messages: the output is as long as the input ---- */

/* On the wire, the tag follows the ciphertext, and the node's IV precedes it. */
static CK_RV run(struct ch_session *session, struct ch_operation *message, const CK_GCM_MESSAGE_PARAMS *parameters, bool node_iv, const CK_BYTE *data, CK_ULONG size, CK_BYTE *out) {
    size_t start = node_iv ? NODE_IV_BYTES : 0;
    bool encrypts = message->kind == CH_OPERATION_ENCRYPT;
    struct ch_buffer sealed = {0};
    struct ch_buffer output = {0};
    CK_RV rv = CKR_OK;
    if (encrypts) {
        rv = ch_run_whole(session, message, data, size, &output);
    } else if (ch_buffer_append(&sealed, data, size) && ch_buffer_append(&sealed, parameters->pTag, message->tag_bytes)) {
        rv = ch_run_whole(session, message, sealed.data, sealed.size, &output);
    } else {
        rv = CKR_HOST_MEMORY;
    }
    if (rv == CKR_OK && output.size != start + size + (encrypts ? message->tag_bytes : 0)) {
        rv = CKR_DEVICE_ERROR;
    }
    if (rv == CKR_OK && size > 0) {
        memcpy(out, output.data + start, size);
    }
    if (rv == CKR_OK && encrypts) {
        memcpy(parameters->pIv, output.data, start);
        memcpy(parameters->pTag, output.data + start + size, message->tag_bytes);
    }
    ch_buffer_free(&sealed);
    ch_buffer_free(&output);
    return map_error(message->kind, rv);
}

static CK_RV whole(CK_SESSION_HANDLE handle, uint8_t kind, void *parameter, CK_ULONG parameter_size, CK_BYTE *aad, CK_ULONG aad_size, CK_BYTE *data, CK_ULONG size, CK_BYTE *out, CK_ULONG *out_size) {
    struct ch_session *session;
    CK_GCM_MESSAGE_PARAMS parameters;
    CK_RV rv = ch_session_enter(handle, &session);
    if (rv != CKR_OK) {
        return rv;
    }
    if (session->messages[kind] == NULL) {
        rv = CKR_OPERATION_NOT_INITIALIZED;
    } else if (session->messages[kind]->message.stage == CH_PARTS) {
        rv = CKR_OPERATION_ACTIVE;
    } else if (out_size == NULL) {
        rv = CKR_ARGUMENTS_BAD;
    } else {
        rv = ch_check_input(&session->messages[kind]->process, data, size);
    }
    if (rv == CKR_OK && (out == NULL || *out_size < size)) {
        *out_size = size; /* no message is begun and no IV is used up */
        return ch_session_leave(session, out == NULL ? CKR_OK : CKR_BUFFER_TOO_SMALL);
    }
    if (rv == CKR_OK) {
        rv = read_parameters(parameter, parameter_size, &parameters);
    }
    bool node_iv = rv == CKR_OK && uses_node_iv(session, kind, &parameters, size);
    if (rv == CKR_OK) {
        rv = begin(session, kind, CH_ONE_SHOT, &parameters, node_iv, aad, aad_size);
    }
    if (rv == CKR_OK) {
        struct ch_operation *message = &session->messages[kind]->message;
        rv = ch_operation_conclude(session, message, run(session, message, &parameters, node_iv, data, size, out));
    }
    if (rv == CKR_OK) {
        *out_size = size;
    }
    return ch_session_leave(session, rv);
}

/* ---- multi-part messages ---- */

static CK_RV start(CK_SESSION_HANDLE handle, uint8_t kind, void *parameter, CK_ULONG parameter_size, CK_BYTE *aad, CK_ULONG aad_size) {
    struct ch_session *session;
    CK_GCM_MESSAGE_PARAMS parameters;
    CK_RV rv = ch_session_enter(handle, &session);
    if (rv != CKR_OK) {
        return rv;
    }
    if (session->messages[kind] == NULL) {
        rv = CKR_OPERATION_NOT_INITIALIZED;
    } else {
        rv = read_parameters(parameter, parameter_size, &parameters);
    }
    if (rv == CKR_OK) {
        rv = begin(session, kind, CH_PARTS, &parameters, false, aad, aad_size);
    }
    return ch_session_leave(session, rv);
}

static CK_RV feed(struct ch_session *session, struct ch_operation *message, const CK_BYTE *data, CK_ULONG size, struct ch_buffer *output) {
    CK_RV rv = ch_stream_feed(session, message, data, size, output);
    if (rv == CKR_OK) {
        rv = ch_stream_keep(session, message, data, size);
    }
    message->total_in += size;
    return rv;
}

/* Ends the message. Encryption splits the tag off the output; decryption appends it to the input. */
static CK_RV end(struct ch_session *session, struct ch_messages *messages, const CK_GCM_MESSAGE_PARAMS *parameters, struct ch_buffer *output) {
    struct ch_operation *message = &messages->message;
    struct ch_bytes none = {NULL, 0};
    CK_RV rv = CKR_OK;
    if (message->kind == CH_OPERATION_DECRYPT) {
        rv = feed(session, message, parameters->pTag, message->tag_bytes, output);
    }
    if (rv == CKR_OK) {
        rv = ch_stream_finish(session, message, NULL, 0, none, output);
    }
    if (rv == CKR_OK && message->kind == CH_OPERATION_ENCRYPT) {
        if (output->size < message->tag_bytes) {
            return CKR_DEVICE_ERROR;
        }
        output->size -= message->tag_bytes;
        memcpy(messages->tag, output->data + output->size, message->tag_bytes);
    }
    message->finished = rv == CKR_OK;
    return map_error(message->kind, rv);
}

/* Processes a part and holds its output until the application fetches it. */
static CK_RV take(struct ch_session *session, struct ch_messages *messages, const CK_GCM_MESSAGE_PARAMS *parameters, const CK_BYTE *data, CK_ULONG size, bool last) {
    struct ch_operation *message = &messages->message;
    struct ch_buffer output = {0};
    CK_RV rv = feed(session, message, data, size, &output);
    if (rv == CKR_OK && last) {
        rv = end(session, messages, parameters, &output);
    }
    if (rv == CKR_OK && !ch_buffer_append(&message->held, output.data, output.size)) {
        rv = CKR_HOST_MEMORY;
    }
    message->holds = rv == CKR_OK;
    ch_buffer_free(&output);
    return rv;
}

static CK_RV next(struct ch_session *session, struct ch_messages *messages, const CK_GCM_MESSAGE_PARAMS *parameters, const CK_BYTE *data, CK_ULONG size, CK_BYTE *out, CK_ULONG *out_size, bool last) {
    struct ch_operation *message = &messages->message;
    if (!message->holds && out == NULL) {
        *out_size = message->total_in + size - message->total_out; /* at most */
        return CKR_OK;
    }
    CK_RV rv = message->holds ? CKR_OK : take(session, messages, parameters, data, size, last);
    if (rv == CKR_OK) {
        rv = ch_operation_deliver_held(message, out, out_size);
    }
    if (rv == CKR_BUFFER_TOO_SMALL || (rv == CKR_OK && (out == NULL || !message->finished))) {
        return rv;
    }
    if (rv == CKR_OK && message->kind == CH_OPERATION_ENCRYPT) {
        memcpy(parameters->pTag, messages->tag, message->tag_bytes);
    }
    return ch_operation_conclude(session, message, rv);
}

static CK_RV continue_message(CK_SESSION_HANDLE handle, uint8_t kind, void *parameter, CK_ULONG parameter_size, CK_BYTE *data, CK_ULONG size, CK_BYTE *out, CK_ULONG *out_size, CK_FLAGS flags) {
    struct ch_session *session;
    CK_GCM_MESSAGE_PARAMS parameters;
    CK_RV rv = ch_session_enter(handle, &session);
    if (rv != CKR_OK) {
        return rv;
    }
    struct ch_messages *messages = session->messages[kind];
    if (messages == NULL || messages->message.stage != CH_PARTS) {
        return ch_session_leave(session, CKR_OPERATION_NOT_INITIALIZED);
    }
    rv = out_size == NULL ? CKR_ARGUMENTS_BAD : ch_check_input(&messages->process, data, size);
    if (rv == CKR_OK) {
        rv = read_parameters(parameter, parameter_size, &parameters);
    }
    if (rv != CKR_OK) {
        return ch_session_leave(session, ch_operation_conclude(session, &messages->message, rv));
    }
    bool last = (flags & CKF_END_OF_MESSAGE) != 0;
    return ch_session_leave(session, next(session, messages, &parameters, data, size, out, out_size, last));
}

CK_RV C_MessageEncryptInit(CK_SESSION_HANDLE handle, CK_MECHANISM *mechanism, CK_OBJECT_HANDLE key) {
    return ch_messages_init(handle, CH_OPERATION_ENCRYPT, mechanism, key);
}

CK_RV C_EncryptMessage(CK_SESSION_HANDLE handle, void *parameter, CK_ULONG parameter_size, CK_BYTE *aad, CK_ULONG aad_size, CK_BYTE *data, CK_ULONG size, CK_BYTE *out, CK_ULONG *out_size) {
    return whole(handle, CH_OPERATION_ENCRYPT, parameter, parameter_size, aad, aad_size, data, size, out, out_size);
}

CK_RV C_EncryptMessageBegin(CK_SESSION_HANDLE handle, void *parameter, CK_ULONG parameter_size, CK_BYTE *aad, CK_ULONG aad_size) {
    return start(handle, CH_OPERATION_ENCRYPT, parameter, parameter_size, aad, aad_size);
}

CK_RV C_EncryptMessageNext(CK_SESSION_HANDLE handle, void *parameter, CK_ULONG parameter_size, CK_BYTE *data, CK_ULONG size, CK_BYTE *out, CK_ULONG *out_size, CK_FLAGS flags) {
    return continue_message(handle, CH_OPERATION_ENCRYPT, parameter, parameter_size, data, size, out, out_size, flags);
}

CK_RV C_MessageEncryptFinal(CK_SESSION_HANDLE handle) {
    return ch_messages_final(handle, CH_OPERATION_ENCRYPT);
}

CK_RV C_MessageDecryptInit(CK_SESSION_HANDLE handle, CK_MECHANISM *mechanism, CK_OBJECT_HANDLE key) {
    return ch_messages_init(handle, CH_OPERATION_DECRYPT, mechanism, key);
}

CK_RV C_DecryptMessage(CK_SESSION_HANDLE handle, void *parameter, CK_ULONG parameter_size, CK_BYTE *aad, CK_ULONG aad_size, CK_BYTE *data, CK_ULONG size, CK_BYTE *out, CK_ULONG *out_size) {
    return whole(handle, CH_OPERATION_DECRYPT, parameter, parameter_size, aad, aad_size, data, size, out, out_size);
}

CK_RV C_DecryptMessageBegin(CK_SESSION_HANDLE handle, void *parameter, CK_ULONG parameter_size, CK_BYTE *aad, CK_ULONG aad_size) {
    return start(handle, CH_OPERATION_DECRYPT, parameter, parameter_size, aad, aad_size);
}

CK_RV C_DecryptMessageNext(CK_SESSION_HANDLE handle, void *parameter, CK_ULONG parameter_size, CK_BYTE *data, CK_ULONG size, CK_BYTE *out, CK_ULONG *out_size, CK_FLAGS flags) {
    return continue_message(handle, CH_OPERATION_DECRYPT, parameter, parameter_size, data, size, out, out_size, flags);
}

CK_RV C_MessageDecryptFinal(CK_SESSION_HANDLE handle) {
    return ch_messages_final(handle, CH_OPERATION_DECRYPT);
}
