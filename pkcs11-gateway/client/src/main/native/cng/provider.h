/* The functions of the provider, and what they share. All are thread-safe. */
#ifndef CRATON_PROVIDER_H
#define CRATON_PROVIDER_H

#include <stdbool.h>
#include <string.h>

#include "ksp.h"

/* storage.c */
ksp_open_key_fn ksp_open_key;
ksp_create_key_fn ksp_create_key;
ksp_import_key_fn ksp_import_key;
ksp_export_key_fn ksp_export_key;
ksp_change_key_fn ksp_finalize_key, ksp_delete_key;
ksp_enum_keys_fn ksp_enum_keys;
/* properties.c */
ksp_get_provider_property_fn ksp_get_provider_property;
ksp_set_provider_property_fn ksp_set_provider_property;
ksp_get_key_property_fn ksp_get_key_property;
ksp_set_key_property_fn ksp_set_key_property;
/* operations.c */
ksp_sign_fn ksp_sign;
ksp_verify_fn ksp_verify;
ksp_cipher_fn ksp_encrypt, ksp_decrypt;
/* agreement.c */
ksp_agree_fn ksp_agree;
ksp_derive_fn ksp_derive;

/* The provider shows no dialogs, so every function accepts NCRYPT_SILENT_FLAG. */
static inline bool has_other_flags(DWORD flags, DWORD allowed) {
    return (flags & ~(allowed | NCRYPT_SILENT_FLAG)) != 0;
}

/* The caller's buffer for a result. Without data, the caller asks only for the size. */
struct output {
    BYTE *data;
    DWORD room;
    DWORD *size;
};

/* Reports the size of a result that is yet to be computed. */
static inline SECURITY_STATUS announce(struct output out, size_t size) {
    *out.size = (DWORD)size;
    return out.data != NULL && out.room < size ? NTE_BUFFER_TOO_SMALL : ERROR_SUCCESS;
}

static inline SECURITY_STATUS deliver(struct output out, const void *data, size_t size) {
    SECURITY_STATUS status = announce(out, size);
    if (status == ERROR_SUCCESS && out.data != NULL) {
        memcpy(out.data, data, size);
    }
    return status;
}

/* Whether the list and each of its buffers can be read. No list is an empty one. */
static inline bool are_valid_parameters(const NCryptBufferDesc *list) {
    bool is_valid = list == NULL || (list->ulVersion == NCRYPTBUFFER_VERSION && (list->cBuffers == 0 || list->pBuffers != NULL));
    for (ULONG i = 0; is_valid && list != NULL && i < list->cBuffers; i++) {
        is_valid = list->pBuffers[i].pvBuffer != NULL || list->pBuffers[i].cbBuffer == 0;
    }
    return is_valid;
}

/* The first parameter of this type, or NULL. */
static inline const NCryptBuffer *parameter_of(const NCryptBufferDesc *list, ULONG type) {
    for (ULONG i = 0; list != NULL && i < list->cBuffers; i++) {
        if (list->pBuffers[i].BufferType == type) {
            return &list->pBuffers[i];
        }
    }
    return NULL;
}

/* Copies text of `size` bytes, which may lack its terminating zero. Returns false if it does not fit. */
static inline bool copy_text(const void *text, DWORD size, wchar_t *target, size_t room) {
    size_t length = size / sizeof *target;
    size_t copied = length < room ? length : room;
    if (copied > 0) {
        memcpy(target, text, copied * sizeof *target);
    }
    if (copied < room) {
        target[copied] = L'\0';
    }
    return wcsnlen(target, room) < room;
}

#endif
