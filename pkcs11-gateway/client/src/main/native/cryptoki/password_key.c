#include "password_key.h"

#include <string.h>

#include "library.h"
#include "object.h"
#include "structures.h"

/* Linux maps nothing below this address (vm.mmap_min_addr). Pointers are larger, password lengths smaller. */
#define LOWEST_POINTER 65536

/*
 * The last field of CK_PKCS5_PBKD2_PARAMS points to the password length. In its replacement from version 2.40,
 * CK_PKCS5_PBKD2_PARAMS2, that field is the length itself. Both are in use, and on Linux they have the same size.
 */
static bool read_parameters(const CK_MECHANISM *mechanism, CK_PKCS5_PBKD2_PARAMS2 *params) {
    CK_PKCS5_PBKD2_PARAMS former;
    if (ch_read_structure(mechanism, params, sizeof *params) && params->ulPasswordLen < LOWEST_POINTER) {
        return true;
    }
    if (!ch_read_structure(mechanism, &former, sizeof former) || former.ulPasswordLen == NULL) {
        return false;
    }
    CK_ULONG size;
    memcpy(params, &former, sizeof *params);
    memcpy(&size, former.ulPasswordLen, sizeof size);
    params->ulPasswordLen = size;
    return true;
}

static CK_RV send(struct ch_session *session, const struct ch_password_key_request *request, CK_OBJECT_HANDLE *key) {
    struct ch_call call;
    ch_call_begin(&call, session->transport, CH_TYPE_PASSWORD_KEY);
    ch_put_password_key_request(&call.out, request);
    return ch_send_creation(session, &call, CH_LONG, key);
}

CK_RV ch_generate_from_password(struct ch_session *session, const CK_MECHANISM *mechanism, const struct ch_template *template, CK_OBJECT_HANDLE *key) {
    CK_PKCS5_PBKD2_PARAMS2 params;
    CK_RV rv = ch_check_mechanism(session, mechanism, CKF_GENERATE);
    if (rv != CKR_OK) {
        return rv;
    }
    if (!read_parameters(mechanism, &params) || params.saltSource != CKZ_SALT_SPECIFIED || params.ulPrfDataLen != 0
        || params.iterations > INT32_MAX || !ch_is_valid_buffer(params.pSaltSourceData, params.ulSaltSourceDataLen, CH_MAX_SALT_BYTES)) {
        return CKR_MECHANISM_PARAM_INVALID;
    }
    CK_ULONG size = params.ulPasswordLen;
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
