/*
 * The return values that PKCS#11 3.2 (section 5) lists for each function, except those that any function can return and
 * those that this product never returns (docs/reference/errors.md lists them).
 */
#include <stdio.h>
#include <string.h>

#include "conformance.h"

#define MAX_CODES 24

#define TEMPLATE CKR_ATTRIBUTE_READ_ONLY, CKR_ATTRIBUTE_TYPE_INVALID, CKR_ATTRIBUTE_VALUE_INVALID, CKR_TEMPLATE_INCONSISTENT
#define RECOVERS \
    CKR_KEY_FUNCTION_NOT_PERMITTED, CKR_KEY_HANDLE_INVALID, CKR_KEY_TYPE_INCONSISTENT, CKR_MECHANISM_INVALID, CKR_OPERATION_ACTIVE
#define USES_KEY RECOVERS, CKR_MECHANISM_PARAM_INVALID
#define GOES_ON CKR_OPERATION_ACTIVE, CKR_OPERATION_NOT_INITIALIZED
#define PRODUCES CKR_BUFFER_TOO_SMALL, GOES_ON
#define JUDGES CKR_SIGNATURE_INVALID, CKR_SIGNATURE_LEN_RANGE, CKR_OPERATION_NOT_INITIALIZED
#define OPENS CKR_ENCRYPTED_DATA_INVALID, CKR_ENCRYPTED_DATA_LEN_RANGE

struct entry {
    const char *function;
    CK_RV codes[MAX_CODES];
};

/* Codes that any function can return. */
static const CK_RV general[MAX_CODES] = {
    CKR_OK, CKR_ARGUMENTS_BAD, CKR_CRYPTOKI_NOT_INITIALIZED, CKR_SESSION_HANDLE_INVALID, CKR_DEVICE_ERROR, CKR_DEVICE_MEMORY,
    CKR_DEVICE_REMOVED, CKR_HOST_MEMORY, CKR_FUNCTION_NOT_SUPPORTED,
};

static const struct entry entries[] = {
    {"C_Initialize", {CKR_CANT_LOCK, CKR_CRYPTOKI_ALREADY_INITIALIZED}},
    {"C_Finalize", {0}},
    {"C_GetInfo", {0}},
    {"C_GetFunctionList", {0}},
    {"C_GetInterfaceList", {CKR_BUFFER_TOO_SMALL}},
    {"C_GetInterface", {CKR_FUNCTION_FAILED}},
    {"C_GetSlotList", {CKR_BUFFER_TOO_SMALL}},
    {"C_GetSlotInfo", {CKR_SLOT_ID_INVALID}},
    {"C_GetTokenInfo", {CKR_SLOT_ID_INVALID}},
    {"C_WaitForSlotEvent", {CKR_NO_EVENT}},
    {"C_GetMechanismList", {CKR_BUFFER_TOO_SMALL, CKR_SLOT_ID_INVALID}},
    {"C_GetMechanismInfo", {CKR_MECHANISM_INVALID, CKR_SLOT_ID_INVALID}},
    {"C_InitToken", {CKR_PIN_INCORRECT, CKR_SESSION_EXISTS, CKR_SLOT_ID_INVALID}},
    {"C_InitPIN", {CKR_PIN_LEN_RANGE, CKR_USER_NOT_LOGGED_IN}},
    {"C_SetPIN", {CKR_PIN_INCORRECT, CKR_PIN_LEN_RANGE, CKR_SESSION_READ_ONLY}},
    {"C_OpenSession", {CKR_SESSION_PARALLEL_NOT_SUPPORTED, CKR_SESSION_READ_WRITE_SO_EXISTS, CKR_SLOT_ID_INVALID}},
    {"C_CloseSession", {0}},
    {"C_CloseAllSessions", {CKR_SLOT_ID_INVALID}},
    {"C_GetSessionInfo", {0}},
    {"C_SessionCancel", {0}},
    {"C_GetOperationState", {CKR_BUFFER_TOO_SMALL, CKR_OPERATION_NOT_INITIALIZED, CKR_STATE_UNSAVEABLE}},
    {"C_SetOperationState", {CKR_KEY_CHANGED, CKR_KEY_NOT_NEEDED, CKR_SAVED_STATE_INVALID}},
    {"C_Login", {CKR_OPERATION_NOT_INITIALIZED, CKR_PIN_INCORRECT, CKR_SESSION_READ_ONLY_EXISTS, CKR_USER_ALREADY_LOGGED_IN,
                 CKR_USER_ANOTHER_ALREADY_LOGGED_IN, CKR_USER_PIN_NOT_INITIALIZED, CKR_USER_TYPE_INVALID}},
    {"C_LoginUser", {CKR_OPERATION_NOT_INITIALIZED, CKR_PIN_INCORRECT, CKR_SESSION_READ_ONLY_EXISTS, CKR_USER_ALREADY_LOGGED_IN,
                     CKR_USER_ANOTHER_ALREADY_LOGGED_IN, CKR_USER_PIN_NOT_INITIALIZED, CKR_USER_TYPE_INVALID}},
    {"C_Logout", {CKR_USER_NOT_LOGGED_IN}},
    {"C_GetSessionValidationFlags", {0}},
    {"C_CreateObject", {TEMPLATE, CKR_CURVE_NOT_SUPPORTED, CKR_PARAMETER_SET_NOT_SUPPORTED, CKR_SESSION_READ_ONLY, CKR_TEMPLATE_INCOMPLETE, CKR_USER_NOT_LOGGED_IN}},
    {"C_CopyObject", {TEMPLATE, CKR_ACTION_PROHIBITED, CKR_OBJECT_HANDLE_INVALID, CKR_SESSION_READ_ONLY}},
    {"C_DestroyObject", {CKR_ACTION_PROHIBITED, CKR_OBJECT_HANDLE_INVALID, CKR_SESSION_READ_ONLY}},
    {"C_GetObjectSize", {CKR_OBJECT_HANDLE_INVALID}},
    {"C_GetAttributeValue", {CKR_ATTRIBUTE_SENSITIVE, CKR_ATTRIBUTE_TYPE_INVALID, CKR_BUFFER_TOO_SMALL, CKR_OBJECT_HANDLE_INVALID}},
    {"C_SetAttributeValue", {TEMPLATE, CKR_ACTION_PROHIBITED, CKR_OBJECT_HANDLE_INVALID, CKR_SESSION_READ_ONLY}},
    {"C_FindObjectsInit", {CKR_OPERATION_ACTIVE}},
    {"C_FindObjects", {CKR_OPERATION_NOT_INITIALIZED}},
    {"C_FindObjectsFinal", {CKR_OPERATION_NOT_INITIALIZED}},
    {"C_EncryptInit", {USES_KEY}},
    {"C_Encrypt", {PRODUCES, CKR_DATA_LEN_RANGE}},
    {"C_EncryptUpdate", {PRODUCES, CKR_DATA_LEN_RANGE}},
    {"C_EncryptFinal", {PRODUCES}},
    {"C_DecryptInit", {USES_KEY}},
    {"C_Decrypt", {PRODUCES, OPENS, CKR_USER_NOT_LOGGED_IN}},
    {"C_DecryptUpdate", {PRODUCES, CKR_ENCRYPTED_DATA_LEN_RANGE}},
    {"C_DecryptFinal", {PRODUCES, OPENS}},
    {"C_DigestInit", {CKR_MECHANISM_INVALID, CKR_OPERATION_ACTIVE}},
    {"C_Digest", {PRODUCES}},
    {"C_DigestUpdate", {GOES_ON}},
    {"C_DigestKey", {GOES_ON, CKR_KEY_HANDLE_INVALID, CKR_KEY_INDIGESTIBLE, CKR_KEY_SIZE_RANGE}},
    {"C_DigestFinal", {PRODUCES}},
    {"C_SignInit", {USES_KEY}},
    {"C_Sign", {PRODUCES, CKR_DATA_LEN_RANGE, CKR_KEY_EXHAUSTED, CKR_PENDING, CKR_USER_NOT_LOGGED_IN}},
    {"C_SignUpdate", {GOES_ON, CKR_DATA_LEN_RANGE, CKR_USER_NOT_LOGGED_IN}},
    {"C_SignFinal", {PRODUCES, CKR_USER_NOT_LOGGED_IN}},
    {"C_SignRecoverInit", {RECOVERS}},
    {"C_SignRecover", {CKR_BUFFER_TOO_SMALL, CKR_OPERATION_NOT_INITIALIZED, CKR_DATA_LEN_RANGE, CKR_USER_NOT_LOGGED_IN}},
    {"C_VerifyInit", {USES_KEY}},
    {"C_Verify", {JUDGES, CKR_OPERATION_ACTIVE, CKR_DATA_LEN_RANGE}},
    {"C_VerifyUpdate", {CKR_OPERATION_NOT_INITIALIZED, CKR_DATA_LEN_RANGE}},
    {"C_VerifyFinal", {JUDGES}},
    {"C_VerifyRecoverInit", {RECOVERS}},
    {"C_VerifyRecover", {CKR_BUFFER_TOO_SMALL, JUDGES}},
    {"C_VerifySignatureInit", {USES_KEY, CKR_SIGNATURE_LEN_RANGE}},
    {"C_VerifySignature", {CKR_SIGNATURE_INVALID, CKR_OPERATION_ACTIVE, CKR_OPERATION_NOT_INITIALIZED, CKR_DATA_LEN_RANGE}},
    {"C_VerifySignatureUpdate", {CKR_OPERATION_NOT_INITIALIZED, CKR_DATA_LEN_RANGE}},
    {"C_VerifySignatureFinal", {CKR_SIGNATURE_INVALID, CKR_OPERATION_NOT_INITIALIZED}},
    {"C_DigestEncryptUpdate", {PRODUCES, CKR_DATA_LEN_RANGE}},
    {"C_DecryptDigestUpdate", {PRODUCES, CKR_ENCRYPTED_DATA_LEN_RANGE}},
    {"C_SignEncryptUpdate", {PRODUCES, CKR_DATA_LEN_RANGE}},
    {"C_DecryptVerifyUpdate", {PRODUCES, CKR_ENCRYPTED_DATA_LEN_RANGE}},
    {"C_MessageEncryptInit", {CKR_KEY_FUNCTION_NOT_PERMITTED, CKR_KEY_HANDLE_INVALID, CKR_KEY_TYPE_INCONSISTENT, CKR_MECHANISM_INVALID, CKR_OPERATION_ACTIVE}},
    {"C_EncryptMessage", {PRODUCES, CKR_DATA_LEN_RANGE, CKR_MECHANISM_PARAM_INVALID}},
    {"C_EncryptMessageBegin", {GOES_ON, CKR_MECHANISM_PARAM_INVALID}},
    {"C_EncryptMessageNext", {CKR_BUFFER_TOO_SMALL, CKR_OPERATION_NOT_INITIALIZED, CKR_DATA_LEN_RANGE, CKR_MECHANISM_PARAM_INVALID}},
    {"C_MessageEncryptFinal", {GOES_ON}},
    {"C_MessageDecryptInit", {CKR_KEY_FUNCTION_NOT_PERMITTED, CKR_KEY_HANDLE_INVALID, CKR_KEY_TYPE_INCONSISTENT, CKR_MECHANISM_INVALID, CKR_OPERATION_ACTIVE}},
    {"C_DecryptMessage", {PRODUCES, CKR_ENCRYPTED_DATA_LEN_RANGE, CKR_AEAD_DECRYPT_FAILED, CKR_MECHANISM_PARAM_INVALID}},
    {"C_DecryptMessageBegin", {GOES_ON, CKR_MECHANISM_PARAM_INVALID}},
    {"C_DecryptMessageNext", {CKR_BUFFER_TOO_SMALL, CKR_OPERATION_NOT_INITIALIZED, CKR_ENCRYPTED_DATA_LEN_RANGE, CKR_AEAD_DECRYPT_FAILED, CKR_MECHANISM_PARAM_INVALID}},
    {"C_MessageDecryptFinal", {GOES_ON}},
    {"C_MessageSignInit", {USES_KEY}},
    {"C_SignMessage", {PRODUCES, CKR_DATA_LEN_RANGE, CKR_MECHANISM_PARAM_INVALID, CKR_USER_NOT_LOGGED_IN}},
    {"C_SignMessageBegin", {GOES_ON, CKR_MECHANISM_PARAM_INVALID}},
    {"C_SignMessageNext", {CKR_BUFFER_TOO_SMALL, CKR_OPERATION_NOT_INITIALIZED, CKR_DATA_LEN_RANGE, CKR_MECHANISM_PARAM_INVALID, CKR_USER_NOT_LOGGED_IN}},
    {"C_MessageSignFinal", {GOES_ON}},
    {"C_MessageVerifyInit", {USES_KEY}},
    {"C_VerifyMessage", {JUDGES, CKR_OPERATION_ACTIVE, CKR_DATA_LEN_RANGE, CKR_MECHANISM_PARAM_INVALID}},
    {"C_VerifyMessageBegin", {GOES_ON, CKR_MECHANISM_PARAM_INVALID}},
    {"C_VerifyMessageNext", {JUDGES, CKR_DATA_LEN_RANGE, CKR_MECHANISM_PARAM_INVALID}},
    {"C_MessageVerifyFinal", {GOES_ON}},
    {"C_GenerateKey", {TEMPLATE, CKR_MECHANISM_INVALID, CKR_MECHANISM_PARAM_INVALID, CKR_OPERATION_ACTIVE, CKR_PENDING, CKR_SESSION_READ_ONLY, CKR_TEMPLATE_INCOMPLETE, CKR_USER_NOT_LOGGED_IN}},
    {"C_GenerateKeyPair", {TEMPLATE, CKR_CURVE_NOT_SUPPORTED, CKR_PARAMETER_SET_NOT_SUPPORTED, CKR_MECHANISM_INVALID, CKR_PENDING, CKR_SESSION_READ_ONLY,
                           CKR_TEMPLATE_INCOMPLETE, CKR_USER_NOT_LOGGED_IN}},
    {"C_WrapKey", {CKR_BUFFER_TOO_SMALL, CKR_KEY_FUNCTION_NOT_PERMITTED, CKR_KEY_HANDLE_INVALID, CKR_KEY_NOT_WRAPPABLE, CKR_KEY_SIZE_RANGE,
                   CKR_KEY_UNEXTRACTABLE, CKR_MECHANISM_INVALID, CKR_MECHANISM_PARAM_INVALID, CKR_WRAPPING_KEY_HANDLE_INVALID,
                   CKR_WRAPPING_KEY_SIZE_RANGE, CKR_WRAPPING_KEY_TYPE_INCONSISTENT}},
    {"C_UnwrapKey", {TEMPLATE, CKR_CURVE_NOT_SUPPORTED, CKR_KEY_FUNCTION_NOT_PERMITTED, CKR_MECHANISM_INVALID, CKR_MECHANISM_PARAM_INVALID,
                     CKR_SESSION_READ_ONLY, CKR_TEMPLATE_INCOMPLETE, CKR_UNWRAPPING_KEY_HANDLE_INVALID, CKR_UNWRAPPING_KEY_SIZE_RANGE,
                     CKR_UNWRAPPING_KEY_TYPE_INCONSISTENT, CKR_USER_NOT_LOGGED_IN, CKR_WRAPPED_KEY_INVALID, CKR_WRAPPED_KEY_LEN_RANGE}},
    {"C_WrapKeyAuthenticated", {CKR_BUFFER_TOO_SMALL, CKR_KEY_FUNCTION_NOT_PERMITTED, CKR_KEY_HANDLE_INVALID, CKR_KEY_NOT_WRAPPABLE,
                                CKR_KEY_UNEXTRACTABLE, CKR_MECHANISM_INVALID, CKR_MECHANISM_PARAM_INVALID, CKR_WRAPPING_KEY_HANDLE_INVALID,
                                CKR_WRAPPING_KEY_SIZE_RANGE, CKR_WRAPPING_KEY_TYPE_INCONSISTENT}},
    {"C_UnwrapKeyAuthenticated", {TEMPLATE, CKR_CURVE_NOT_SUPPORTED, CKR_KEY_FUNCTION_NOT_PERMITTED, CKR_MECHANISM_INVALID,
                                  CKR_MECHANISM_PARAM_INVALID, CKR_SESSION_READ_ONLY, CKR_TEMPLATE_INCOMPLETE,
                                  CKR_UNWRAPPING_KEY_HANDLE_INVALID, CKR_UNWRAPPING_KEY_SIZE_RANGE, CKR_UNWRAPPING_KEY_TYPE_INCONSISTENT,
                                  CKR_USER_NOT_LOGGED_IN, CKR_WRAPPED_KEY_INVALID, CKR_WRAPPED_KEY_LEN_RANGE}},
    {"C_DeriveKey", {TEMPLATE, CKR_CURVE_NOT_SUPPORTED, CKR_KEY_FUNCTION_NOT_PERMITTED, CKR_KEY_HANDLE_INVALID, CKR_KEY_SIZE_RANGE,
                     CKR_KEY_TYPE_INCONSISTENT, CKR_MECHANISM_INVALID, CKR_MECHANISM_PARAM_INVALID, CKR_SESSION_READ_ONLY,
                     CKR_TEMPLATE_INCOMPLETE, CKR_USER_NOT_LOGGED_IN}},
    {"C_EncapsulateKey", {TEMPLATE, CKR_BUFFER_TOO_SMALL, CKR_KEY_FUNCTION_NOT_PERMITTED, CKR_KEY_HANDLE_INVALID, CKR_KEY_TYPE_INCONSISTENT,
                          CKR_MECHANISM_INVALID, CKR_MECHANISM_PARAM_INVALID, CKR_SESSION_READ_ONLY, CKR_USER_NOT_LOGGED_IN}},
    {"C_DecapsulateKey", {TEMPLATE, CKR_KEY_FUNCTION_NOT_PERMITTED, CKR_MECHANISM_INVALID, CKR_MECHANISM_PARAM_INVALID, CKR_SESSION_READ_ONLY,
                          CKR_UNWRAPPING_KEY_HANDLE_INVALID, CKR_UNWRAPPING_KEY_TYPE_INCONSISTENT, CKR_USER_NOT_LOGGED_IN,
                          CKR_WRAPPED_KEY_LEN_RANGE}},
    {"C_SeedRandom", {0}},
    {"C_GenerateRandom", {0}},
    {"C_GetFunctionStatus", {CKR_FUNCTION_NOT_PARALLEL}},
    {"C_CancelFunction", {CKR_FUNCTION_NOT_PARALLEL}},
    {"C_AsyncComplete", {CKR_OPERATION_NOT_INITIALIZED, CKR_PENDING}},
    {"C_AsyncGetID", {CKR_OPERATION_NOT_INITIALIZED, CKR_STATE_UNSAVEABLE}},
    {"C_AsyncJoin", {CKR_BUFFER_TOO_SMALL, CKR_FUNCTION_FAILED, CKR_SAVED_STATE_INVALID}},
};

#define ENTRIES (sizeof entries / sizeof *entries)

static bool seen[ENTRIES][MAX_CODES], seen_general[ENTRIES][MAX_CODES];

/* Returns the index of a code in a list, or -1. CKR_OK ends a list, except as the first entry of the general list. */
static int place(const CK_RV *codes, int first, CK_RV code) {
    for (int i = first; i < MAX_CODES && codes[i] != CKR_OK; i++) {
        if (codes[i] == code) {
            return i;
        }
    }
    return -1;
}

bool answered(const char *function, CK_RV code) {
    for (size_t i = 0; i < ENTRIES; i++) {
        if (strcmp(entries[i].function, function) == 0) {
            int own = place(entries[i].codes, 0, code);
            int common = code == CKR_OK ? 0 : place(general, 1, code);
            if (own >= 0) {
                seen[i][own] = true;
            } else if (common >= 0) {
                seen_general[i][common] = true;
            }
            return own >= 0 || common >= 0;
        }
    }
    return code == CKR_FUNCTION_NOT_SUPPORTED || code == CKR_CRYPTOKI_NOT_INITIALIZED;
}

unsigned print_coverage(void) {
    unsigned pairs = 0, missing = 0;
    for (size_t i = 0; i < ENTRIES; i++) {
        const struct entry *entry = &entries[i];
        printf("%-28s", entry->function);
        for (int code = 0; code < MAX_CODES; code++) {
            if (seen_general[i][code]) {
                printf(" %s", name_of(general[code]));
                pairs++;
            }
        }
        for (int code = 0; code < MAX_CODES && entry->codes[code] != CKR_OK; code++) {
            printf(seen[i][code] ? " %s" : " (not seen: %s)", name_of(entry->codes[code]));
            pairs += seen[i][code];
            missing += !seen[i][code];
        }
        printf("\n");
    }
    printf("%zu functions, %u pairs of function and code seen, %u not seen\n", ENTRIES, pairs, missing);
    return pairs;
}
