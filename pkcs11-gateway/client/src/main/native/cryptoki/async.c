#include "async.h"

#include <stdlib.h>
#include <string.h>

#include "bytes.h"
#include "log.h"
#include "object.h"
#include "pending.h"
#include "session_call.h"

/* A call that finishes within this time returns its result instead of CKR_PENDING. */
#define IMMEDIATE_MS 5
/* How long C_AsyncComplete waits, so that an application polling in a loop does not spin. */
#define POLL_MS 20
/* Maximum number of connections held by pending functions. Beyond it, calls are synchronous. */
#define MAX_PENDING (CH_MAX_CONNECTIONS / 2)

static const struct ch_async_function functions[] = {
    {"C_GenerateKey", CH_TYPE_GENERATE_KEY},
    {"C_GenerateKeyPair", CH_TYPE_GENERATE_KEY_PAIR},
    {"C_Sign", CH_TYPE_SIGN},
};

static const struct ch_async_function *function_named(const CK_UTF8CHAR *name) {
    for (size_t i = 0; i < sizeof functions / sizeof *functions; i++) {
        if (strcmp((const char *)name, functions[i].name) == 0) {
            return &functions[i];
        }
    }
    return NULL;
}

/* ---- starting a function ---- */

static CK_RV prepare(struct ch_session *session, const char *name) {
    if (session->pending != NULL) {
        return CKR_OPERATION_ACTIVE;
    }
    session->pending = calloc(1, sizeof *session->pending);
    if (session->pending == NULL) {
        return CKR_HOST_MEMORY;
    }
    session->pending->function = function_named((const CK_UTF8CHAR *)name);
    session->pending->done = true; /* nothing was sent yet */
    return CKR_OK;
}

static CK_RV read_result(struct ch_pending *pending) {
    struct ch_call *call = &pending->call;
    if (call->type == CH_TYPE_SIGN) {
        struct ch_sign_reply reply;
        ch_get_sign_reply(&call->body, &reply);
        CK_RV rv = ch_call_read(call);
        return rv != CKR_OK || ch_buffer_append(&pending->value, reply.signature.data, reply.signature.size) ? rv : CKR_HOST_MEMORY;
    }
    if (call->type == CH_TYPE_GENERATE_KEY) {
        struct ch_generate_key_reply reply;
        ch_get_generate_key_reply(&call->body, &reply);
        pending->object = reply.object;
    } else {
        struct ch_generate_key_pair_reply reply;
        ch_get_generate_key_pair_reply(&call->body, &reply);
        pending->object = reply.public_key;
        pending->additional = reply.private_key;
    }
    return ch_call_read(call);
}

/* Returns CKR_PENDING or the function's result. */
static CK_RV poll_result(struct ch_session *session, struct ch_pending *pending, uint32_t wait_ms) {
    if (pending->done) {
        return pending->rv;
    }
    CK_RV rv = ch_call_poll(&pending->attempt, wait_ms, session->slot);
    if (rv != CKR_PENDING) {
        pending->rv = rv == CKR_OK ? read_result(pending) : rv;
        pending->done = true;
        ch_call_end(&pending->call);
        ch_async_uncount(session, pending);
    }
    return rv == CKR_PENDING ? rv : pending->rv;
}

static CK_RV await_result(struct ch_session *session, struct ch_pending *pending) {
    CK_RV rv;
    do {
        rv = poll_result(session, pending, POLL_MS);
    } while (rv == CKR_PENDING);
    return rv;
}

/* Sends the request that was written to the pending call. */
static CK_RV start(struct ch_session *session) {
    struct ch_pending *pending = session->pending;
    CK_RV rv = ch_call_start(&pending->call, &pending->attempt);
    if (rv != CKR_OK) {
        ch_call_end(&pending->call);
        return rv;
    }
    pending->done = false;
    pending->counted = true;
    bool too_many = atomic_fetch_add(&session->library->pending, 1) >= MAX_PENDING;
    return too_many ? await_result(session, pending) : poll_result(session, pending, IMMEDIATE_MS);
}

/* Clears the pending state if the function returned its result immediately. */
static CK_RV end_unless_pending(struct ch_session *session, CK_RV rv) {
    if (rv != CKR_PENDING) {
        ch_async_end(session);
    }
    return rv;
}

static bool is_token_object(const struct ch_attribute_list *template) {
    for (uint32_t i = 0; i < template->count; i++) {
        const struct ch_attribute *attribute = &template->items[i];
        if (attribute->type == CKA_TOKEN) {
            return attribute->value.size == sizeof(CK_BBOOL) && attribute->value.data[0] == CK_TRUE;
        }
    }
    return false;
}

static CK_RV deliver_objects(struct ch_session *session, const struct ch_pending *pending, CK_OBJECT_HANDLE *object, CK_OBJECT_HANDLE *additional) {
    CK_RV rv = ch_created_object(session, pending->object, object);
    return rv == CKR_OK ? ch_created_object(session, pending->additional, additional) : rv;
}

CK_RV ch_async_generate_key(struct ch_session *session, const struct ch_generate_key_request *request, CK_OBJECT_HANDLE *key) {
    CK_RV rv = prepare(session, "C_GenerateKey");
    if (rv != CKR_OK) {
        return rv;
    }
    struct ch_pending *pending = session->pending;
    pending->persistent = is_token_object(&request->template);
    ch_call_begin(&pending->call, session->transport, CH_TYPE_GENERATE_KEY);
    ch_put_generate_key_request(&pending->call.out, request);
    rv = start(session);
    if (rv == CKR_OK) {
        rv = ch_created_object(session, pending->object, key);
    }
    return end_unless_pending(session, rv);
}

CK_RV ch_async_generate_key_pair(struct ch_session *session, const struct ch_generate_key_pair_request *request, CK_OBJECT_HANDLE *public_key, CK_OBJECT_HANDLE *private_key) {
    CK_RV rv = prepare(session, "C_GenerateKeyPair");
    if (rv != CKR_OK) {
        return rv;
    }
    struct ch_pending *pending = session->pending;
    pending->persistent = is_token_object(&request->public_template) && is_token_object(&request->private_template);
    ch_call_begin(&pending->call, session->transport, CH_TYPE_GENERATE_KEY_PAIR);
    ch_put_generate_key_pair_request(&pending->call.out, request);
    rv = start(session);
    if (rv == CKR_OK) {
        rv = deliver_objects(session, pending, public_key, private_key);
    }
    return end_unless_pending(session, rv);
}

/* Whether the call is a single request whose output will fit. Any other call is handled synchronously. */
static bool may_be_pending(const struct ch_operation *operation, const CK_BYTE *data, CK_ULONG size, const CK_BYTE *signature, const CK_ULONG *signature_size) {
    uint64_t length = 0;
    return operation->active && operation->stage != CH_PARTS && !operation->holds && signature != NULL && signature_size != NULL
        && ch_check_input(operation, data, size) == CKR_OK && ch_fits_one_shot(operation, size)
        && ch_output_length(operation, size, &length) == CH_LENGTH_EXACT && *signature_size >= length;
}

CK_RV ch_async_sign(struct ch_session *session, CK_BYTE *data, CK_ULONG size, CK_BYTE *signature, CK_ULONG *signature_size) {
    struct ch_operation *operation = &session->operations[CH_OPERATION_SIGN];
    if (session->pending == NULL && !may_be_pending(operation, data, size, signature, signature_size)) {
        return ch_operation_one_shot(session, operation, data, size, signature, signature_size);
    }
    CK_RV rv = prepare(session, "C_Sign");
    if (rv != CKR_OK) {
        return rv;
    }
    struct ch_pending *pending = session->pending;
    pending->persistent = true;
    pending->out = signature;
    operation->stage = CH_ONE_SHOT;
    ch_put_one_shot(&pending->call, session, operation, ch_bytes_of(data, size));
    rv = start(session);
    if (rv == CKR_PENDING) {
        return rv;
    }
    if (rv == CKR_OK) {
        rv = ch_operation_deliver(operation, ch_bytes_of(pending->value.data, pending->value.size), signature, signature_size);
    }
    ch_async_end(session);
    return ch_operation_conclude(session, operation, rv);
}

/* ---- saved results: data objects on the token, with the usual persistence and access control ---- */

static CK_UTF8CHAR application[] = "Craton HSM: result of an asynchronous function";

static void put_result(struct ch_writer *out, const struct ch_pending *pending) {
    ch_put_u64(out, pending->rv);
    ch_put_u64(out, pending->object);
    ch_put_u64(out, pending->additional);
    ch_put_bytes(out, ch_bytes_of(pending->value.data, pending->value.size), CH_MAX_SIGNATURE_BYTES);
}

static bool get_result(struct ch_pending *pending, const CK_ATTRIBUTE *value) {
    struct ch_reader in;
    ch_reader_init(&in, value->pValue, value->ulValueLen);
    pending->rv = ch_get_u64(&in);
    pending->object = ch_get_u64(&in);
    pending->additional = ch_get_u64(&in);
    struct ch_bytes bytes = ch_get_bytes(&in, CH_MAX_SIGNATURE_BYTES);
    return ch_reader_done(&in) && ch_buffer_append(&pending->value, bytes.data, bytes.size);
}

static CK_RV save_result(struct ch_session *session, const struct ch_pending *pending, CK_OBJECT_HANDLE *record) {
    CK_OBJECT_CLASS class = CKO_DATA;
    CK_BBOOL yes = CK_TRUE, no = CK_FALSE;
    struct ch_writer value;
    uint8_t memory[1024];
    ch_writer_init(&value, memory, sizeof memory, CH_MAX_ATTRIBUTE_BYTES);
    put_result(&value, pending);
    CK_ATTRIBUTE template[] = {
        {CKA_CLASS, &class, sizeof class},
        {CKA_TOKEN, &yes, sizeof yes},
        {CKA_MODIFIABLE, &no, sizeof no},
        {CKA_APPLICATION, application, sizeof application - 1},
        {CKA_LABEL, (void *)pending->function->name, strlen(pending->function->name)},
        {CKA_VALUE, value.data, value.size},
        {CKA_PRIVATE, &yes, sizeof yes},
    };
    CK_ULONG count = sizeof template / sizeof *template;
    CK_RV rv = value.failed ? CKR_HOST_MEMORY : ch_object_create(session, template, count, record);
    if (rv == CKR_USER_NOT_LOGGED_IN) { /* the function did not need a login either */
        template[count - 1].pValue = &no;
        rv = ch_object_create(session, template, count, record);
    }
    ch_writer_wipe(&value);
    return rv;
}

/* Reads what save_result wrote. Any other object gives CKR_SAVED_STATE_INVALID. */
static CK_RV load_result(struct ch_session *session, struct ch_pending *pending) {
    CK_OBJECT_CLASS class = 0;
    CK_UTF8CHAR owner[sizeof application] = "", name[32] = "";
    CK_BYTE *value = malloc(CH_MAX_ATTRIBUTE_BYTES);
    CK_ATTRIBUTE found[] = {
        {CKA_CLASS, &class, sizeof class},
        {CKA_APPLICATION, owner, sizeof owner - 1},
        {CKA_LABEL, name, sizeof name - 1},
        {CKA_VALUE, value, CH_MAX_ATTRIBUTE_BYTES},
    };
    if (value == NULL) {
        return CKR_HOST_MEMORY;
    }
    CK_RV rv = ch_object_read(session, pending->record, found, sizeof found / sizeof *found);
    if (rv == CKR_OBJECT_HANDLE_INVALID || rv == CKR_ATTRIBUTE_TYPE_INVALID || rv == CKR_ATTRIBUTE_SENSITIVE || rv == CKR_BUFFER_TOO_SMALL) {
        rv = CKR_SAVED_STATE_INVALID;
    }
    if (rv == CKR_OK) {
        bool ours = class == CKO_DATA && memcmp(owner, application, sizeof application) == 0
            && strcmp((const char *)name, pending->function->name) == 0 && get_result(pending, &found[3]);
        rv = ours ? CKR_OK : CKR_SAVED_STATE_INVALID;
        ch_wipe(value, found[3].ulValueLen);
    }
    free(value);
    return rv;
}

/* ---- C_AsyncComplete, C_AsyncGetID, C_AsyncJoin ---- */

/* The function that is pending under this name, or NULL. */
static struct ch_pending *find_pending(struct ch_session *session, const CK_UTF8CHAR *name) {
    struct ch_pending *pending = session->pending;
    return pending != NULL && pending->function == function_named(name) ? pending : NULL;
}

/* Clears the pending function and ends the signature operation that started it, if any. */
static void forget(struct ch_session *session, CK_RV rv) {
    bool signs = session->pending->function->type == CH_TYPE_SIGN && session->pending->record == 0;
    if (ch_indicator == 0 || session->pending->record != 0) {
        ch_indicator = CH_FLAG_NOT_APPROVED; /* a saved result has no indicator */
    }
    ch_async_end(session);
    if (signs) {
        (void)ch_operation_conclude(session, &session->operations[CH_OPERATION_SIGN], rv);
    }
}

static CK_RV complete(struct ch_session *session, const CK_UTF8CHAR *function, CK_ASYNC_DATA *result) {
    struct ch_pending *pending = function == NULL ? NULL : find_pending(session, function);
    if (function == NULL || (pending != NULL && (result == NULL || result->ulVersion != 0))) {
        return CKR_ARGUMENTS_BAD;
    }
    if (pending == NULL) {
        return CKR_OPERATION_NOT_INITIALIZED;
    }
    CK_RV rv = poll_result(session, pending, POLL_MS);
    if (rv == CKR_PENDING) {
        return rv;
    }
    result->pValue = pending->out;
    if (rv == CKR_OK) {
        if (pending->value.size > 0) {
            memcpy(pending->out, pending->value.data, pending->value.size);
        }
        result->ulValue = pending->value.size;
        CK_OBJECT_HANDLE object = 0, additional = 0; /* the fields of the result may be unaligned */
        rv = deliver_objects(session, pending, &object, &additional);
        result->hObject = object;
        result->hAdditionalObject = additional;
    }
    if (pending->record != 0 && ch_object_destroy(session, pending->record) != CKR_OK) {
        ch_log(&session->transport->config, "could not delete the saved result of %s (object %llu)", pending->function->name,
            (unsigned long long)pending->record);
    }
    forget(session, rv);
    return rv;
}

CK_RV C_AsyncComplete(CK_SESSION_HANDLE handle, CK_UTF8CHAR *function, CK_ASYNC_DATA *result) {
    struct ch_session *session;
    CK_RV rv = ch_session_enter(handle, &session);
    return rv != CKR_OK ? rv : ch_session_leave(session, complete(session, function, result));
}

/* The token stores only finished results, so this waits for the function. */
static CK_RV get_id(struct ch_session *session, const CK_UTF8CHAR *function, CK_ULONG *id) {
    if (function == NULL || id == NULL) {
        return CKR_ARGUMENTS_BAD;
    }
    struct ch_pending *pending = find_pending(session, function);
    if (pending == NULL) {
        return CKR_OPERATION_NOT_INITIALIZED;
    }
    if (!pending->persistent) {
        return CKR_STATE_UNSAVEABLE;
    }
    CK_RV result = await_result(session, pending);
    CK_RV rv = pending->record == 0 ? save_result(session, pending, id) : ch_found_object(session, pending->record, id);
    if (rv != CKR_OK) {
        return rv == CKR_SESSION_READ_ONLY ? CKR_STATE_UNSAVEABLE : rv; /* the session keeps the result */
    }
    forget(session, result);
    return CKR_OK;
}

CK_RV C_AsyncGetID(CK_SESSION_HANDLE handle, CK_UTF8CHAR *function, CK_ULONG *id) {
    struct ch_session *session;
    CK_RV rv = ch_session_enter(handle, &session);
    return rv != CKR_OK ? rv : ch_session_leave(session, get_id(session, function, id));
}

static CK_RV join(struct ch_session *session, const CK_UTF8CHAR *function, CK_ULONG id, CK_BYTE *data, CK_ULONG size) {
    if (function == NULL) {
        return CKR_ARGUMENTS_BAD;
    }
    if (function_named(function) == NULL) {
        return CKR_SAVED_STATE_INVALID;
    }
    CK_RV rv = prepare(session, (const char *)function);
    if (rv != CKR_OK) {
        return rv == CKR_OPERATION_ACTIVE ? CKR_FUNCTION_FAILED : rv; /* the standard allows no better code here */
    }
    struct ch_pending *pending = session->pending;
    pending->persistent = true;
    pending->record = ch_object_of(session, id);
    pending->out = data;
    rv = load_result(session, pending);
    if (rv == CKR_OK && pending->value.size > 0 && (data == NULL || size < pending->value.size)) {
        rv = CKR_BUFFER_TOO_SMALL;
    }
    if (rv != CKR_OK) {
        ch_async_end(session);
    }
    return rv;
}

CK_RV C_AsyncJoin(CK_SESSION_HANDLE handle, CK_UTF8CHAR *function, CK_ULONG id, CK_BYTE *data, CK_ULONG size) {
    struct ch_session *session;
    CK_RV rv = ch_session_enter(handle, &session);
    return rv != CKR_OK ? rv : ch_session_leave(session, join(session, function, id, data, size));
}
