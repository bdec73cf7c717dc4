#include <stdint.h>
#include <stdio.h>
#include <string.h>

#include "conformance.h"
#include "schema.h"

/*
 * Any function, called with the maximum number of word-sized arguments. A function ignores those that it does not
 * declare.
 */
typedef CK_RV (*any_function)(uintptr_t, uintptr_t, uintptr_t, uintptr_t, uintptr_t, uintptr_t, uintptr_t, uintptr_t, uintptr_t, uintptr_t);

static CK_RV call(unsigned index, const uintptr_t *a) {
    any_function function;
    memcpy(&function, (const char *)&p11->C_Initialize + index * sizeof function, sizeof function);
    return function(a[0], a[1], a[2], a[3], a[4], a[5], a[6], a[7], a[8], a[9]);
}

/*
 * Functions that would block, finalise the library, use up PIN attempts or remove what other calls need. They are
 * tested separately.
 */
static bool is_left_out(const char *name) {
    static const char *const names[] = {
        "C_Initialize", "C_Finalize", "C_WaitForSlotEvent", "C_InitToken", "C_InitPIN", "C_SetPIN", "C_Login",
        "C_LoginUser", "C_Logout", "C_CloseSession", "C_CloseAllSessions", "C_DestroyObject",
    };
    for (size_t i = 0; i < sizeof names / sizeof *names; i++) {
        if (strcmp(names[i], name) == 0) {
            return true;
        }
    }
    return false;
}

static CK_BYTE iv[16], tag[16], memory[1 << 16];
static CK_GCM_MESSAGE_PARAMS message = {iv, 12, 0, CKG_GENERATE, tag, 128};

static void go_on(CK_RV rv) {
    HOLDS(rv == CKR_OK || rv == CKR_OPERATION_ACTIVE);
}

/* Makes sure that every kind of operation is active in the session. */
static void make_busy(CK_SESSION_HANDLE s) {
    CK_MECHANISM cbc = {CKM_AES_CBC_PAD, iv, 16}, sha = {CKM_SHA256, NULL, 0}, hmac = {CKM_SHA256_HMAC, NULL, 0};
    CK_MECHANISM gcm = {CKM_AES_GCM, NULL, 0}, rsa = {CKM_RSA_PKCS, NULL, 0};
    go_on(p11->C_EncryptInit(s, &cbc, keys.aes));
    go_on(p11->C_DecryptInit(s, &cbc, keys.aes));
    go_on(p11->C_DigestInit(s, &sha));
    go_on(p11->C_SignInit(s, &hmac, keys.secret));
    go_on(p11->C_VerifyInit(s, &hmac, keys.secret));
    go_on(p11->C_SignRecoverInit(s, &rsa, keys.rsa_private));
    go_on(p11->C_VerifyRecoverInit(s, &rsa, keys.rsa_public));
    go_on(p11->C_MessageEncryptInit(s, &gcm, keys.aes));
    go_on(p11->C_MessageDecryptInit(s, &gcm, keys.aes));
    go_on(p11->C_MessageSignInit(s, &hmac, keys.secret));
    go_on(p11->C_MessageVerifyInit(s, &hmac, keys.secret));
    go_on(p11->C_FindObjectsInit(s, NULL, 0));
}

/* A valid argument of this type. */
static uintptr_t usual(const char *type, CK_SESSION_HANDLE session) {
    static CK_MECHANISM mechanism = {CKM_SHA256, NULL, 0};
    static CK_ATTRIBUTE template[8];
    static CK_ULONG lengths[4];
    for (unsigned i = 0; i < 8; i++) {
        template[i] = (CK_ATTRIBUTE){CKA_LABEL, memory, 3};
    }
    lengths[0] = 4096;
    if (strcmp(type, "CK_SESSION_HANDLE") == 0) {
        return session;
    }
    if (strcmp(type, "CK_SLOT_ID") == 0) {
        return slot;
    }
    if (strcmp(type, "CK_OBJECT_HANDLE") == 0) {
        return keys.aes;
    }
    if (strcmp(type, "CK_MECHANISM *") == 0) {
        return (uintptr_t)&mechanism;
    }
    if (strcmp(type, "CK_ATTRIBUTE *") == 0) {
        return (uintptr_t)template;
    }
    if (strcmp(type, "CK_ULONG *") == 0) {
        return (uintptr_t)lengths;
    }
    if (type[strlen(type) - 1] == '*') {
        return (uintptr_t)(strcmp(type, "void *") == 0 ? (void *)&message : memory);
    }
    return strcmp(type, "CK_ULONG") == 0 ? 8 : 0;
}

/* Calls the function at this index with one parameter replaced. */
static void try(CK_SESSION_HANDLE session, unsigned index, unsigned parameter, CK_ULONG value) {
    const struct function *function = &functions[index];
    uintptr_t arguments[MAX_PARAMETERS] = {0};
    for (unsigned i = 0; i < function->parameters; i++) {
        arguments[i] = i == parameter ? value : usual(function->types[i], session);
    }
    make_busy(session);
    CK_RV rv = call(index, arguments);
    if (!answered(function->name, rv)) {
        printf("  %s with parameter %u (%s) = 0x%lx is %s\n", function->name, parameter + 1, function->types[parameter], (unsigned long)value, name_of(rv));
        HOLDS(!"a return value of the function");
    }
}

void test_arguments(void) {
    CK_SESSION_HANDLE session = open_session();
    CK_SESSION_INFO info;
    HOLDS(function_count == (sizeof *p11 - offsetof(CK_FUNCTION_LIST_3_2, C_Initialize)) / sizeof(any_function));
    for (unsigned index = 0; index < function_count; index++) {
        const struct function *function = &functions[index];
        for (unsigned i = 0; i < function->parameters && !is_left_out(function->name); i++) {
            const char *type = function->types[i];
            if (type[strlen(type) - 1] == '*') {
                try(session, index, i, 0);
            } else if (strcmp(type, "CK_ULONG") == 0) {
                try(session, index, i, 0);
                try(session, index, i, ~(CK_ULONG)0);
                try(session, index, i, ~(CK_ULONG)0 - 15);
                try(session, index, i, (CK_ULONG)(1ULL << 32));
            } else {
                try(session, index, i, ~(CK_ULONG)0);
            }
        }
    }
    OK(C_GetSessionInfo, session, &info);
    OK(C_CloseSession, session);
}
