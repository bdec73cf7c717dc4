#include <string.h>

#include "function_lists.h"
#include "padding.h"
#include "pending.h"
#include "session_call.h"

static CK_UTF8CHAR interface_name[] = "PKCS 11";

/* The first entry is the default. C_GetFunctionList returns 2.40, the only layout that its callers can expect. */
static CK_INTERFACE interfaces[] = {
    {interface_name, &ch_functions_3_2, CKF_INTERFACE_FORK_SAFE},
    {interface_name, &ch_functions_3_0, CKF_INTERFACE_FORK_SAFE},
    {interface_name, &ch_functions_2_40, CKF_INTERFACE_FORK_SAFE},
};

#define INTERFACES (sizeof interfaces / sizeof *interfaces)

static CK_RV check_arguments(const CK_C_INITIALIZE_ARGS *args) {
    if (args == NULL) {
        return CKR_OK;
    }
    int callbacks = (args->CreateMutex != NULL) + (args->DestroyMutex != NULL) + (args->LockMutex != NULL)
        + (args->UnlockMutex != NULL);
    if (args->pReserved != NULL || (callbacks != 0 && callbacks != 4)) {
        return CKR_ARGUMENTS_BAD;
    }
    if (callbacks == 4 && (args->flags & CKF_OS_LOCKING_OK) == 0) {
        return CKR_CANT_LOCK; /* OS locks are forbidden, and there are no callbacks for condition variables */
    }
    return CKR_OK;
}

CK_RV C_Initialize(void *args) {
    CK_RV rv = check_arguments(args);
    return rv == CKR_OK ? ch_gate_open() : rv;
}

CK_RV C_Finalize(void *reserved) {
    if (reserved == NULL) {
        return ch_gate_close();
    }
    struct ch_library *library = ch_enter();
    if (library == NULL) {
        return CKR_CRYPTOKI_NOT_INITIALIZED;
    }
    ch_leave(library);
    return CKR_ARGUMENTS_BAD;
}

CK_RV C_GetFunctionList(CK_FUNCTION_LIST **list) {
    if (list == NULL) {
        return CKR_ARGUMENTS_BAD;
    }
    *list = &ch_functions_2_40;
    return CKR_OK;
}

CK_RV C_GetInterfaceList(CK_INTERFACE *list, CK_ULONG *count) {
    if (count == NULL) {
        return CKR_ARGUMENTS_BAD;
    }
    CK_ULONG room = *count;
    *count = INTERFACES;
    if (list != NULL && room < INTERFACES) {
        return CKR_BUFFER_TOO_SMALL;
    }
    if (list != NULL) {
        memcpy(list, interfaces, sizeof interfaces);
    }
    return CKR_OK;
}

CK_RV C_GetInterface(CK_UTF8CHAR *name, CK_VERSION *version, CK_INTERFACE **found, CK_FLAGS flags) {
    if (found == NULL) {
        return CKR_ARGUMENTS_BAD;
    }
    for (size_t i = 0; i < INTERFACES; i++) {
        /* Every function list begins with its version. */
        const CK_VERSION *own = interfaces[i].pFunctionList;
        bool named = name == NULL || strcmp((const char *)name, (const char *)interface_name) == 0;
        bool fits = version == NULL || (version->major == own->major && version->minor == own->minor);
        if (named && fits && (interfaces[i].flags & flags) == flags) {
            *found = &interfaces[i];
            return CKR_OK;
        }
    }
    return CKR_FUNCTION_FAILED; /* the standard's code for "no such interface" */
}

CK_RV C_GetInfo(CK_INFO *info) {
    struct ch_library *library = ch_enter();
    if (library == NULL) {
        return CKR_CRYPTOKI_NOT_INITIALIZED;
    }
    CK_RV rv = CKR_ARGUMENTS_BAD;
    if (info != NULL) {
        /* Reports the highest supported interface version. */
        *info = (CK_INFO){.cryptokiVersion = {3, 2}, .libraryVersion = {2, 0}};
        ch_pad(info->manufacturerID, sizeof info->manufacturerID, ch_bytes_of("Craton", 6));
        const char *description = library->transport.config.is_absent ? "Craton HSM (not configured)" : "Craton HSM";
        ch_pad(info->libraryDescription, sizeof info->libraryDescription, ch_bytes_of(description, strlen(description)));
        rv = CKR_OK;
    }
    ch_leave(library);
    return rv;
}

/* Slots do not change while the library is initialised, so there are no events. A blocking wait ends at C_Finalize. */
CK_RV C_WaitForSlotEvent(CK_FLAGS flags, CK_SLOT_ID *slot, void *reserved) {
    struct ch_library *library = ch_enter();
    if (library == NULL) {
        return CKR_CRYPTOKI_NOT_INITIALIZED;
    }
    CK_RV rv = CKR_NO_EVENT;
    if (slot == NULL || reserved != NULL) {
        rv = CKR_ARGUMENTS_BAD;
    } else if ((flags & CKF_DONT_BLOCK) == 0) {
        ch_wait_for_end(&library->transport);
        rv = CKR_CRYPTOKI_NOT_INITIALIZED;
    }
    ch_leave(library);
    return rv;
}

/* The two legacy functions do not look at their session (PKCS#11 3.2, section 5.20). */
static CK_RV not_parallel(CK_SESSION_HANDLE handle) {
    (void)handle;
    struct ch_library *library = ch_enter();
    if (library == NULL) {
        return CKR_CRYPTOKI_NOT_INITIALIZED;
    }
    ch_leave(library);
    return CKR_FUNCTION_NOT_PARALLEL;
}

CK_RV C_GetFunctionStatus(CK_SESSION_HANDLE handle) {
    return not_parallel(handle);
}

CK_RV C_CancelFunction(CK_SESSION_HANDLE handle) {
    return not_parallel(handle);
}

/* Ends the operations that the flags name. */
CK_RV C_SessionCancel(CK_SESSION_HANDLE handle, CK_FLAGS flags) {
    static const struct {
        CK_FLAGS flag;
        CK_FLAGS of_messages;
        uint8_t kind;
    } kinds[] = {
        {CKF_ENCRYPT, CKF_MESSAGE_ENCRYPT, CH_OPERATION_ENCRYPT},
        {CKF_DECRYPT, CKF_MESSAGE_DECRYPT, CH_OPERATION_DECRYPT},
        {CKF_DIGEST, 0, CH_OPERATION_DIGEST},
        {CKF_SIGN, CKF_MESSAGE_SIGN, CH_OPERATION_SIGN},
        {CKF_VERIFY, CKF_MESSAGE_VERIFY, CH_OPERATION_VERIFY},
        {CKF_SIGN_RECOVER, 0, CH_OPERATION_SIGN_RECOVER},
        {CKF_VERIFY_RECOVER, 0, CH_OPERATION_VERIFY_RECOVER},
    };
    struct ch_session *session;
    CK_RV rv = ch_session_find(handle, &session);
    if (rv != CKR_OK) {
        return rv;
    }
    for (size_t i = 0; i < sizeof kinds / sizeof *kinds; i++) {
        if ((flags & kinds[i].flag) != 0) {
            ch_operation_abandon(session, &session->operations[kinds[i].kind]);
        }
        if ((flags & kinds[i].of_messages) != 0) {
            ch_messages_abandon(session, kinds[i].kind);
        }
    }
    if ((flags & CKF_SIGN) != 0) {
        ch_async_cancel_sign(session);
    }
    if ((flags & CKF_FIND_OBJECTS) != 0) {
        ch_search_end(&session->search);
    }
    return ch_session_leave(session, CKR_OK);
}

CK_RV C_GetSessionValidationFlags(CK_SESSION_HANDLE handle, CK_SESSION_VALIDATION_FLAGS_TYPE type, CK_FLAGS *flags) {
    struct ch_session *session;
    CK_RV rv = ch_session_enter(handle, &session);
    if (rv != CKR_OK) {
        return rv;
    }
    if (type != CKS_LAST_VALIDATION_OK || flags == NULL) {
        return ch_session_leave(session, CKR_ARGUMENTS_BAD);
    }
    *flags = session->approved ? 1 : 0; /* the CKA_VALIDATION_FLAG of approved mode */
    return ch_session_leave(session, CKR_OK);
}
