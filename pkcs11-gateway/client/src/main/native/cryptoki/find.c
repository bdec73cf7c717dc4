#include <stdlib.h>
#include <string.h>

#include "attributes.h"
#include "session_call.h"

/* Even a busy node must fill a page within attempt_timeout_ms, because each attempt begins the page again. */
#define PAGE_HANDLES 256

/* Drops the returned handles. Allocates twice what is needed, so that a long search copies in linear time. */
static bool make_room(struct ch_search *search, uint32_t more) {
    uint32_t left = search->count - search->given;
    uint64_t capacity = 2 * ((uint64_t)left + more);
    uint64_t *handles = capacity > UINT32_MAX ? NULL : calloc(capacity, sizeof *handles);
    if (handles == NULL) {
        return false;
    }
    if (left > 0) {
        memcpy(handles, search->handles + search->given, left * sizeof *handles);
    }
    free(search->handles);
    search->handles = handles;
    search->capacity = (uint32_t)capacity;
    search->count = left;
    search->given = 0;
    return true;
}

/* Appends a page to the handles that have not been returned yet. */
static CK_RV add_page(struct ch_search *search, const struct ch_find_objects_reply *reply) {
    struct ch_reader in;
    if (reply->handles.count > search->capacity - search->count && !make_room(search, reply->handles.count)) {
        return CKR_HOST_MEMORY;
    }
    ch_reader_init(&in, reply->handles.wire.data, reply->handles.wire.size);
    for (uint32_t i = 0; i < reply->handles.count; i++) {
        search->handles[search->count++] = ch_get_u64(&in);
    }
    search->cursor = reply->cursor;
    return CKR_OK;
}

static CK_RV fetch_page(struct ch_session *session, const struct ch_attribute_list *template, uint64_t cursor) {
    struct ch_call call;
    struct ch_find_objects_request request = {
        .session = session->handle,
        .template = *template,
        .cursor = cursor,
        .max_handles = PAGE_HANDLES,
    };
    struct ch_find_objects_reply reply;
    ch_call_begin(&call, session->transport, CH_TYPE_FIND_OBJECTS);
    ch_put_find_objects_request(&call.out, &request);
    CK_RV rv = ch_call_send(&call, CH_ORDINARY, session->slot);
    if (rv == CKR_OK) {
        ch_get_find_objects_reply(&call.body, &reply);
        rv = ch_call_read(&call);
    }
    if (rv == CKR_OK) {
        rv = add_page(&session->search, &reply);
    }
    ch_call_end(&call);
    return rv;
}

/* Copies the template for later pages, because the application may free its values before then. */
static CK_RV keep_template(struct ch_search *search, const struct ch_template *template) {
    struct ch_writer out;
    uint8_t memory[512];
    ch_writer_init(&out, memory, sizeof memory, CH_MAX_FRAME_BYTES);
    for (uint32_t i = 0; i < template->list.count; i++) {
        ch_put_attribute(&out, &template->items[i]);
    }
    uint8_t *kept = out.failed ? NULL : malloc(out.size == 0 ? 1 : out.size);
    if (kept != NULL) {
        memcpy(kept, out.data, out.size);
        search->template = kept;
        search->template_size = (uint32_t)out.size;
        search->template_count = template->list.count;
    }
    ch_writer_wipe(&out);
    return kept == NULL ? CKR_HOST_MEMORY : CKR_OK;
}

static CK_RV find_init(struct ch_session *session, CK_ATTRIBUTE *attributes, CK_ULONG count) {
    struct ch_search *search = &session->search;
    struct ch_template template;
    if (search->active) {
        return CKR_OPERATION_ACTIVE;
    }
    CK_RV rv = ch_read_template(attributes, count, &template);
    if (rv == CKR_OK) {
        rv = fetch_page(session, &template.list, 0);
    }
    if (rv == CKR_OK && search->cursor != 0) {
        rv = keep_template(search, &template);
    }
    if (rv == CKR_OK) {
        search->active = true;
    } else {
        ch_search_end(search);
    }
    return rv;
}

CK_RV C_FindObjectsInit(CK_SESSION_HANDLE handle, CK_ATTRIBUTE *attributes, CK_ULONG count) {
    struct ch_session *session;
    CK_RV rv = ch_session_enter(handle, &session);
    return rv != CKR_OK ? rv : ch_session_leave(session, find_init(session, attributes, count));
}

static CK_RV next_page(struct ch_session *session) {
    struct ch_search *search = &session->search;
    struct ch_attribute_list template = {
        .count = search->template_count,
        .wire = {search->template, search->template_size},
    };
    return fetch_page(session, &template, search->cursor);
}

static CK_RV find(struct ch_session *session, CK_OBJECT_HANDLE *objects, CK_ULONG most, CK_ULONG *count) {
    struct ch_search *search = &session->search;
    if (!search->active) {
        return CKR_OPERATION_NOT_INITIALIZED;
    }
    if (objects == NULL || count == NULL) {
        return CKR_ARGUMENTS_BAD;
    }
    while (search->count - search->given < most && search->cursor != 0) {
        CK_RV rv = next_page(session);
        if (rv != CKR_OK) {
            return rv; /* nothing was returned, so the next call resumes here */
        }
    }
    uint32_t left = search->count - search->given;
    uint32_t wanted = left < most ? left : (uint32_t)most;
    for (uint32_t i = 0; i < wanted; i++) {
        CK_RV rv = ch_found_object(session, search->handles[search->given + i], &objects[i]);
        if (rv != CKR_OK) {
            return rv;
        }
    }
    *count = wanted;
    search->given += wanted;
    return CKR_OK;
}

CK_RV C_FindObjects(CK_SESSION_HANDLE handle, CK_OBJECT_HANDLE *objects, CK_ULONG most, CK_ULONG *count) {
    struct ch_session *session;
    CK_RV rv = ch_session_enter(handle, &session);
    return rv != CKR_OK ? rv : ch_session_leave(session, find(session, objects, most, count));
}

CK_RV C_FindObjectsFinal(CK_SESSION_HANDLE handle) {
    struct ch_session *session;
    CK_RV rv = ch_session_enter(handle, &session);
    if (rv != CKR_OK) {
        return rv;
    }
    rv = session->search.active ? CKR_OK : CKR_OPERATION_NOT_INITIALIZED;
    ch_search_end(&session->search);
    return ch_session_leave(session, rv);
}
