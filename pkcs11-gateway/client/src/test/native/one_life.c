/*
 * One application from C_Initialize to C_Finalize, using the configured gateway. Every result is checked, so that a
 * test that disturbs the gateway can see whether the application notices.
 *
 *   one_life MODULE
 *
 * The first slot must hold a token with the PIN 1234. Exits with 0 on success.
 */
#include <dlfcn.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "pkcs11.h"

#define OBJECTS 3
#define LIMIT_SECONDS 60

static CK_FUNCTION_LIST *p11;
static CK_SESSION_HANDLE session;
static CK_BBOOL yes = CK_TRUE;
static CK_BYTE text[100];

static void require(CK_RV got, CK_RV wanted, const char *what) {
    if (got != wanted) {
        printf("%s: 0x%lx, not 0x%lx\n", what, got, wanted);
        exit(1);
    }
}

#define OK(call) require((call), CKR_OK, #call)
#define SAME(one, other) require((CK_RV)(one), (CK_RV)(other), #one)

static void load(const char *module) {
    CK_C_GetFunctionList get = NULL;
    void *library = dlopen(module, RTLD_NOW | RTLD_LOCAL);
    void *symbol = library == NULL ? NULL : dlsym(library, "C_GetFunctionList");
    memcpy(&get, &symbol, sizeof get);
    if (get == NULL) {
        printf("%s\n", dlerror());
        exit(2);
    }
    OK(get(&p11));
}

static void expect_state(CK_STATE state) {
    CK_SESSION_INFO info;
    OK(p11->C_GetSessionInfo(session, &info));
    SAME(info.state, state);
}

static void digest_in_parts(void) {
    CK_MECHANISM sha = {CKM_SHA256, NULL, 0};
    CK_BYTE whole[32], parts[32];
    CK_ULONG size = sizeof whole;
    OK(p11->C_DigestInit(session, &sha));
    OK(p11->C_Digest(session, text, sizeof text, whole, &size));
    OK(p11->C_DigestInit(session, &sha));
    OK(p11->C_DigestUpdate(session, text, 50));
    OK(p11->C_DigestUpdate(session, text + 50, 50));
    OK(p11->C_DigestFinal(session, parts, &size));
    SAME(memcmp(whole, parts, sizeof whole), 0);
}

static CK_OBJECT_HANDLE create_secret(void) {
    CK_OBJECT_CLASS class = CKO_SECRET_KEY;
    CK_KEY_TYPE type = CKK_GENERIC_SECRET;
    CK_BYTE value[32] = {1, 2, 3};
    CK_ATTRIBUTE template[] = {
        {CKA_CLASS, &class, sizeof class}, {CKA_KEY_TYPE, &type, sizeof type}, {CKA_VALUE, value, sizeof value},
        {CKA_SIGN, &yes, sizeof yes}, {CKA_VERIFY, &yes, sizeof yes},
    };
    CK_OBJECT_HANDLE key = 0;
    OK(p11->C_CreateObject(session, template, 5, &key));
    return key;
}

/* Computes and verifies a multi-part MAC. */
static void authenticate_in_parts(void) {
    CK_MECHANISM hmac = {CKM_SHA256_HMAC, NULL, 0};
    CK_OBJECT_HANDLE key = create_secret();
    CK_BYTE whole[32], parts[32];
    CK_ULONG size = sizeof whole;
    OK(p11->C_SignInit(session, &hmac, key));
    OK(p11->C_Sign(session, text, sizeof text, whole, &size));
    OK(p11->C_SignInit(session, &hmac, key));
    OK(p11->C_SignUpdate(session, text, 60));
    OK(p11->C_SignUpdate(session, text + 60, 40));
    OK(p11->C_SignFinal(session, parts, &size));
    SAME(memcmp(whole, parts, sizeof whole), 0);
    OK(p11->C_VerifyInit(session, &hmac, key));
    OK(p11->C_VerifyUpdate(session, text, 10));
    OK(p11->C_VerifyUpdate(session, text + 10, 90));
    OK(p11->C_VerifyFinal(session, parts, size));
}

static void encrypt_in_parts(void) {
    CK_ULONG bytes = 32, sealed_size, opened_size, more;
    CK_ATTRIBUTE template[] = {{CKA_VALUE_LEN, &bytes, sizeof bytes}, {CKA_ENCRYPT, &yes, sizeof yes}, {CKA_DECRYPT, &yes, sizeof yes}};
    CK_MECHANISM make = {CKM_AES_KEY_GEN, NULL, 0};
    CK_BYTE iv[16] = {7}, sealed[128], opened[128];
    CK_MECHANISM cbc = {CKM_AES_CBC_PAD, iv, sizeof iv};
    CK_OBJECT_HANDLE key = 0;
    OK(p11->C_GenerateKey(session, &make, template, 3, &key));
    OK(p11->C_EncryptInit(session, &cbc, key));
    sealed_size = sizeof sealed;
    OK(p11->C_EncryptUpdate(session, text, 50, sealed, &sealed_size));
    more = sizeof sealed - sealed_size;
    OK(p11->C_EncryptUpdate(session, text + 50, 50, sealed + sealed_size, &more));
    sealed_size += more;
    more = sizeof sealed - sealed_size;
    OK(p11->C_EncryptFinal(session, sealed + sealed_size, &more));
    sealed_size += more;
    SAME(sealed_size, 112);
    OK(p11->C_DecryptInit(session, &cbc, key));
    opened_size = sizeof opened;
    OK(p11->C_DecryptUpdate(session, sealed, sealed_size, opened, &opened_size));
    more = sizeof opened - opened_size;
    OK(p11->C_DecryptFinal(session, opened + opened_size, &more));
    SAME(opened_size + more, sizeof text);
    SAME(memcmp(opened, text, sizeof text), 0);
    OK(p11->C_DestroyObject(session, key));
}

static void sign_with_a_new_pair(void) {
    CK_BYTE curve[] = {0x06, 0x08, 0x2a, 0x86, 0x48, 0xce, 0x3d, 0x03, 0x01, 0x07};
    CK_ATTRIBUTE public_key[] = {{CKA_EC_PARAMS, curve, sizeof curve}, {CKA_VERIFY, &yes, sizeof yes}};
    CK_ATTRIBUTE private_key[] = {{CKA_SIGN, &yes, sizeof yes}};
    CK_MECHANISM make = {CKM_EC_KEY_PAIR_GEN, NULL, 0}, ecdsa = {CKM_ECDSA, NULL, 0};
    CK_OBJECT_HANDLE verifies = 0, signs = 0;
    CK_BYTE signature[64];
    CK_ULONG size = sizeof signature;
    OK(p11->C_GenerateKeyPair(session, &make, public_key, 2, private_key, 1, &verifies, &signs));
    OK(p11->C_SignInit(session, &ecdsa, signs));
    OK(p11->C_Sign(session, text, 32, signature, &size));
    OK(p11->C_VerifyInit(session, &ecdsa, verifies));
    OK(p11->C_Verify(session, text, 32, signature, size));
}

static CK_ATTRIBUTE label = {CKA_LABEL, "of one life", 11};

static CK_ULONG find(CK_OBJECT_HANDLE found[OBJECTS + 1]) {
    CK_ULONG count = 0, more = 1;
    OK(p11->C_FindObjectsInit(session, &label, 1));
    while (more > 0 && count <= OBJECTS) {
        OK(p11->C_FindObjects(session, found + count, 1, &more));
        count += more;
    }
    OK(p11->C_FindObjectsFinal(session));
    return count;
}

/* Each object is created and destroyed once, however often the request was resent. */
static void make_find_and_destroy(void) {
    CK_OBJECT_CLASS class = CKO_DATA;
    CK_ATTRIBUTE template[] = {{CKA_CLASS, &class, sizeof class}, label, {CKA_VALUE, text, sizeof text}};
    CK_OBJECT_HANDLE made[OBJECTS], found[OBJECTS + 1];
    for (unsigned i = 0; i < OBJECTS; i++) {
        OK(p11->C_CreateObject(session, template, 3, &made[i]));
    }
    SAME(find(found), OBJECTS);
    for (unsigned i = 0; i < OBJECTS; i++) {
        OK(p11->C_DestroyObject(session, made[i]));
    }
    SAME(find(found), 0);
}

int main(int count, char **arguments) {
    CK_C_INITIALIZE_ARGS locking = {.flags = CKF_OS_LOCKING_OK};
    CK_UTF8CHAR pin[] = "1234";
    if (count != 2) {
        return 2;
    }
    alarm(LIMIT_SECONDS);
    memset(text, 't', sizeof text);
    load(arguments[1]);
    OK(p11->C_Initialize(&locking));
    OK(p11->C_OpenSession(0, CKF_SERIAL_SESSION | CKF_RW_SESSION, NULL, NULL, &session));
    OK(p11->C_Login(session, CKU_USER, pin, 4));
    expect_state(CKS_RW_USER_FUNCTIONS);
    digest_in_parts();
    authenticate_in_parts();
    encrypt_in_parts();
    sign_with_a_new_pair();
    make_find_and_destroy();
    expect_state(CKS_RW_USER_FUNCTIONS);
    OK(p11->C_Logout(session));
    expect_state(CKS_RW_PUBLIC_SESSION);
    OK(p11->C_CloseSession(session));
    OK(p11->C_Finalize(NULL));
    return 0;
}
