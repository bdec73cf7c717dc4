/* Password-based key generation: CKM_PKCS5_PBKD2. */
#include <string.h>

#include "call.h"
#include "keygen.h"
#include "parameters.h"

/* Linux maps nothing below this address (vm.mmap_min_addr). Pointers are larger, password lengths smaller. */
#define LOWEST_POINTER 65536

/*
 * The last field of CK_PKCS5_PBKD2_PARAMS points to the password length. In its replacement from version 2.40,
 * CK_PKCS5_PBKD2_PARAMS2, that field is the length itself. Both are in use and have the same size.
 */
static CK_ULONG password_size(const CK_PKCS5_PBKD2_PARAMS2 *params) {
    CK_PKCS5_PBKD2_PARAMS former;
    CK_ULONG size = params->ulPasswordLen;
    if (size >= LOWEST_POINTER) {
        memcpy(&former, params, sizeof former);
        memcpy(&size, former.ulPasswordLen, sizeof size);
    }
    return size;
}

static CK_RV send(struct ch_session *session, const struct ch_password_key_request *request, CK_OBJECT_HANDLE *key) {
    struct ch_call call;
    ch_call_begin(&call, session->library, CH_TYPE_PASSWORD_KEY);
    ch_put_password_key_request(&call.out, request);
    return ch_call_number(&call, CH_LONG, session->slot, key);
}

CK_RV ch_generate_from_password(struct ch_session *session, const CK_MECHANISM *mechanism, const struct ch_template *template, CK_OBJECT_HANDLE *key) {
    CK_PKCS5_PBKD2_PARAMS2 params;
    CK_RV rv = ch_check_mechanism(session, mechanism, CKF_GENERATE);
    if (rv != CKR_OK) {
        return rv;
    }
    if (!ch_read_structure(mechanism, &params, sizeof params) || params.saltSource != CKZ_SALT_SPECIFIED || params.ulPrfDataLen != 0
        || params.iterations > INT32_MAX || !ch_is_valid_buffer(params.pSaltSourceData, params.ulSaltSourceDataLen, CH_MAX_SALT_BYTES)) {
        return CKR_MECHANISM_PARAM_INVALID;
    }
    CK_ULONG size = password_size(&params);
    if (!ch_is_valid_buffer(params.pPassword, size, CH_MAX_PASSWORD_BYTES)) {
        return CKR_MECHANISM_PARAM_INVALID;
    }
    struct ch_password_key_request request = {
        .session = session->handle,
        .prf = params.prf,
        .salt = ch_bytes_of(params.pSaltSourceData, params.ulSaltSourceDataLen),
        .iterations = (uint32_t)params.iterations,
        .password = ch_bytes_of(params.pPassword, size),
        .template = template->list,
    };
    return send(session, &request, key);
}
