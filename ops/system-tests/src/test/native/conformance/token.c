/* Library life cycle, slots, the token, sessions and logins. Creates the token that the other groups use. */
#include <string.h>

#include "conformance.h"

#define RW (CKF_SERIAL_SESSION | CKF_RW_SESSION)

void test_life(void) {
    CK_INFO info;
    CK_INTERFACE list[3], *found;
    CK_ULONG count = 0;
    CK_FUNCTION_LIST *functions;
    CK_C_INITIALIZE_ARGS arguments = {.flags = CKF_OS_LOCKING_OK};
    IS(CKR_CRYPTOKI_NOT_INITIALIZED, C_GetInfo, &info);
    IS(CKR_CRYPTOKI_NOT_INITIALIZED, C_Finalize, NULL);
    IS(CKR_CRYPTOKI_NOT_INITIALIZED, C_GetSessionInfo, 1, NULL);
    OK(C_GetFunctionList, &functions);
    HOLDS(functions->version.major == 2 && functions->version.minor == 40);
    IS(CKR_ARGUMENTS_BAD, C_GetFunctionList, NULL);
    OK(C_GetInterfaceList, NULL, &count);
    HOLDS(count == 3);
    count = 2;
    IS(CKR_BUFFER_TOO_SMALL, C_GetInterfaceList, list, &count);
    OK(C_GetInterfaceList, list, &count);
    OK(C_GetInterface, NULL, NULL, &found, CKF_INTERFACE_FORK_SAFE);
    IS(CKR_FUNCTION_FAILED, C_GetInterface, (CK_UTF8CHAR *)"PKCS 12", NULL, &found, 0);
    arguments.pReserved = list;
    IS(CKR_ARGUMENTS_BAD, C_Initialize, &arguments);
    arguments.pReserved = NULL;
    arguments.CreateMutex = (CK_CREATEMUTEX)test_life;
    IS(CKR_ARGUMENTS_BAD, C_Initialize, &arguments); /* only one of the four callbacks */
    arguments = (CK_C_INITIALIZE_ARGS){
        .CreateMutex = (CK_CREATEMUTEX)test_life,
        .DestroyMutex = (CK_DESTROYMUTEX)test_life,
        .LockMutex = (CK_LOCKMUTEX)test_life,
        .UnlockMutex = (CK_UNLOCKMUTEX)test_life,
    };
    IS(CKR_CANT_LOCK, C_Initialize, &arguments);
    OK(C_Initialize, NULL);
    IS(CKR_CRYPTOKI_ALREADY_INITIALIZED, C_Initialize, NULL);
    IS(CKR_ARGUMENTS_BAD, C_Finalize, list);
    OK(C_GetInfo, &info);
    HOLDS(info.cryptokiVersion.major == 3 && info.cryptokiVersion.minor == 2);
    OK(C_Finalize, NULL);
    OK(C_Initialize, NULL);
}

static void lists_slots(void) {
    CK_SLOT_ID slots[256], event;
    CK_SLOT_INFO info;
    CK_TOKEN_INFO token;
    CK_MECHANISM_TYPE types[1024];
    CK_MECHANISM_INFO mechanism;
    CK_ULONG count = 0, mechanisms = 0;
    OK(C_GetSlotList, CK_FALSE, NULL, &count);
    count = 0;
    IS(CKR_BUFFER_TOO_SMALL, C_GetSlotList, CK_TRUE, slots, &count);
    OK(C_GetSlotList, CK_TRUE, slots, &count);
    OK(C_GetSlotInfo, slot, &info);
    IS(CKR_SLOT_ID_INVALID, C_GetSlotInfo, 4711, &info);
    OK(C_GetTokenInfo, slot, &token);
    IS(CKR_SLOT_ID_INVALID, C_GetTokenInfo, 4711, &token);
    IS(CKR_NO_EVENT, C_WaitForSlotEvent, CKF_DONT_BLOCK, &event, NULL);
    IS(CKR_ARGUMENTS_BAD, C_WaitForSlotEvent, CKF_DONT_BLOCK, &event, &event);
    OK(C_GetMechanismList, slot, NULL, &mechanisms);
    count = mechanisms - 1;
    IS(CKR_BUFFER_TOO_SMALL, C_GetMechanismList, slot, types, &count);
    OK(C_GetMechanismList, slot, types, &count);
    IS(CKR_SLOT_ID_INVALID, C_GetMechanismList, 4711, NULL, &count);
    for (CK_ULONG i = 0; i < mechanisms; i++) {
        OK(C_GetMechanismInfo, slot, types[i], &mechanism);
        HOLDS(mechanism.ulMinKeySize <= mechanism.ulMaxKeySize && mechanism.flags != 0);
    }
    IS(CKR_MECHANISM_INVALID, C_GetMechanismInfo, slot, 0x7fffffff, &mechanism);
    IS(CKR_SLOT_ID_INVALID, C_GetMechanismInfo, 4711, types[0], &mechanism);
}

static void makes_the_token(void) {
    CK_UTF8CHAR label[32];
    CK_SESSION_HANDLE so, other = 0;
    memset(label, ' ', sizeof label);
    memcpy(label, "conformance", 11);
    OK(C_InitToken, slot, SO_PIN, SO_PIN_SIZE, label);
    IS(CKR_PIN_INCORRECT, C_InitToken, slot, USER_PIN, USER_PIN_SIZE, label);
    IS(CKR_SLOT_ID_INVALID, C_InitToken, 4711, SO_PIN, SO_PIN_SIZE, label);
    OK(C_OpenSession, slot, RW, NULL, NULL, &so);
    IS(CKR_SESSION_EXISTS, C_InitToken, slot, SO_PIN, SO_PIN_SIZE, label);
    IS(CKR_USER_PIN_NOT_INITIALIZED, C_Login, so, CKU_USER, USER_PIN, USER_PIN_SIZE);
    IS(CKR_USER_PIN_NOT_INITIALIZED, C_LoginUser, so, CKU_USER, USER_PIN, USER_PIN_SIZE, NULL, 0);
    IS(CKR_USER_NOT_LOGGED_IN, C_InitPIN, so, USER_PIN, USER_PIN_SIZE);
    OK(C_OpenSession, slot, CKF_SERIAL_SESSION, NULL, NULL, &other);
    IS(CKR_SESSION_READ_ONLY_EXISTS, C_Login, so, CKU_SO, SO_PIN, SO_PIN_SIZE);
    IS(CKR_SESSION_READ_ONLY_EXISTS, C_LoginUser, so, CKU_SO, SO_PIN, SO_PIN_SIZE, NULL, 0);
    OK(C_CloseSession, other);
    OK(C_Login, so, CKU_SO, SO_PIN, SO_PIN_SIZE);
    IS(CKR_SESSION_READ_WRITE_SO_EXISTS, C_OpenSession, slot, CKF_SERIAL_SESSION, NULL, NULL, &other);
    IS(CKR_PIN_LEN_RANGE, C_InitPIN, so, USER_PIN, 1);
    OK(C_InitPIN, so, USER_PIN, USER_PIN_SIZE);
    IS(CKR_USER_ANOTHER_ALREADY_LOGGED_IN, C_Login, so, CKU_USER, USER_PIN, USER_PIN_SIZE);
    IS(CKR_USER_ANOTHER_ALREADY_LOGGED_IN, C_LoginUser, so, CKU_USER, USER_PIN, USER_PIN_SIZE, NULL, 0);
    OK(C_Logout, so);
    IS(CKR_USER_NOT_LOGGED_IN, C_Logout, so);
    OK(C_CloseSession, so);
    IS(CKR_SESSION_HANDLE_INVALID, C_CloseSession, so);
}

static void logs_in_and_out(void) {
    CK_SESSION_HANDLE s, read_only;
    CK_SESSION_INFO info;
    CK_FLAGS flags = 7;
    CK_ULONG id;
    IS(CKR_SLOT_ID_INVALID, C_OpenSession, 4711, RW, NULL, NULL, &s);
    IS(CKR_SESSION_PARALLEL_NOT_SUPPORTED, C_OpenSession, slot, CKF_RW_SESSION, NULL, NULL, &s);
    OK(C_OpenSession, slot, RW, NULL, NULL, &s);
    OK(C_OpenSession, slot, CKF_SERIAL_SESSION, NULL, NULL, &read_only);
    OK(C_GetSessionInfo, s, &info);
    HOLDS(info.slotID == slot && info.state == CKS_RW_PUBLIC_SESSION && info.flags == RW);
    IS(CKR_USER_TYPE_INVALID, C_Login, s, 9, USER_PIN, USER_PIN_SIZE);
    IS(CKR_USER_TYPE_INVALID, C_LoginUser, s, 9, USER_PIN, USER_PIN_SIZE, NULL, 0);
    IS(CKR_PIN_INCORRECT, C_Login, s, CKU_USER, SO_PIN, SO_PIN_SIZE);
    IS(CKR_PIN_INCORRECT, C_LoginUser, s, CKU_USER, SO_PIN, SO_PIN_SIZE, NULL, 0);
    IS(CKR_FUNCTION_NOT_SUPPORTED, C_LoginUser, s, CKU_USER, USER_PIN, USER_PIN_SIZE, USER_PIN, 4);
    IS(CKR_OPERATION_NOT_INITIALIZED, C_Login, s, CKU_CONTEXT_SPECIFIC, USER_PIN, USER_PIN_SIZE);
    IS(CKR_OPERATION_NOT_INITIALIZED, C_LoginUser, s, CKU_CONTEXT_SPECIFIC, USER_PIN, USER_PIN_SIZE, NULL, 0);
    OK(C_LoginUser, s, CKU_USER, USER_PIN, USER_PIN_SIZE, NULL, 0);
    IS(CKR_USER_ALREADY_LOGGED_IN, C_Login, read_only, CKU_USER, USER_PIN, USER_PIN_SIZE);
    IS(CKR_USER_ALREADY_LOGGED_IN, C_LoginUser, read_only, CKU_USER, USER_PIN, USER_PIN_SIZE, NULL, 0);
    OK(C_GetSessionInfo, read_only, &info);
    HOLDS(info.state == CKS_RO_USER_FUNCTIONS);
    IS(CKR_PIN_INCORRECT, C_SetPIN, s, SO_PIN, SO_PIN_SIZE, USER_PIN, USER_PIN_SIZE);
    IS(CKR_PIN_LEN_RANGE, C_SetPIN, s, USER_PIN, USER_PIN_SIZE, USER_PIN, 1);
    IS(CKR_SESSION_READ_ONLY, C_SetPIN, read_only, USER_PIN, USER_PIN_SIZE, USER_PIN, USER_PIN_SIZE);
    OK(C_SetPIN, s, USER_PIN, USER_PIN_SIZE, USER_PIN, USER_PIN_SIZE);
    OK(C_GetSessionValidationFlags, s, CKS_LAST_VALIDATION_OK, &flags);
    HOLDS(flags == 0);
    IS(CKR_FUNCTION_NOT_PARALLEL, C_GetFunctionStatus, s);
    IS(CKR_FUNCTION_NOT_PARALLEL, C_CancelFunction, s);
    IS(CKR_OPERATION_NOT_INITIALIZED, C_AsyncComplete, s, (CK_UTF8CHAR *)"C_Sign", NULL);
    IS(CKR_OPERATION_NOT_INITIALIZED, C_AsyncGetID, s, (CK_UTF8CHAR *)"C_Sign", &id);
    IS(CKR_SAVED_STATE_INVALID, C_AsyncJoin, s, (CK_UTF8CHAR *)"C_Sign", 1, NULL, 0);
    OK(C_SessionCancel, s, 0);
    IS(CKR_SLOT_ID_INVALID, C_CloseAllSessions, 4711);
    OK(C_CloseAllSessions, slot);
    IS(CKR_SESSION_HANDLE_INVALID, C_GetSessionInfo, s, &info);
    OK(C_OpenSession, slot, RW, NULL, NULL, &s); /* closing the last session logged the user out */
    OK(C_GetSessionInfo, s, &info);
    HOLDS(info.state == CKS_RW_PUBLIC_SESSION);
    OK(C_CloseSession, s);
}

void test_token(void) {
    lists_slots();
    makes_the_token();
    logs_in_and_out();
}
