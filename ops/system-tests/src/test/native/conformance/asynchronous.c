/* Asynchronous sessions: pending functions, and results fetched by another session. */
#include <string.h>

#include "conformance.h"

#define NAME(function) ((CK_UTF8CHAR *)(function))
#define ASYNCHRONOUS (CKF_SERIAL_SESSION | CKF_RW_SESSION | CKF_ASYNC_SESSION)

static CK_BBOOL yes = CK_TRUE, no = CK_FALSE;
static CK_ULONG bits = 3072, size_of_aes = 32; /* generation takes much longer than a call waits */
static CK_ATTRIBUTE value_length[] = {{CKA_VALUE_LEN, &size_of_aes, sizeof size_of_aes}};
static CK_MECHANISM rsa = {CKM_RSA_PKCS_KEY_PAIR_GEN, NULL, 0}, aes = {CKM_AES_KEY_GEN, NULL, 0};

static CK_RV completed(CK_SESSION_HANDLE s, const char *function, CK_ASYNC_DATA *result) {
    CK_RV rv;
    do {
        rv = p11->C_AsyncComplete(s, NAME(function), result);
        HOLDS(answered("C_AsyncComplete", rv));
    } while (rv == CKR_PENDING);
    return rv;
}

static void generate(CK_SESSION_HANDLE s, CK_BBOOL *where) {
    CK_OBJECT_HANDLE one = 0, two = 0;
    CK_ATTRIBUTE public_template[] = {{CKA_TOKEN, where, 1}, {CKA_MODULUS_BITS, &bits, sizeof bits}};
    CK_ATTRIBUTE private_template[] = {{CKA_TOKEN, where, 1}, {CKA_SIGN, &yes, 1}};
    IS(CKR_PENDING, C_GenerateKeyPair, s, &rsa, public_template, 2, private_template, 2, &one, &two);
}

/* Signing looks the same to the application even if the mechanism is slow enough to be pending. */
static void signs(CK_SESSION_HANDLE s, CK_OBJECT_HANDLE key) {
    CK_MECHANISM mechanism = {CKM_SHA256_RSA_PKCS, NULL, 0};
    CK_BYTE signature[384], wanted[384];
    CK_ULONG size = sizeof signature;
    CK_ASYNC_DATA result = {0};
    OK(C_SignInit, s, &mechanism, key);
    CK_RV rv = p11->C_Sign(s, NAME("text"), 4, signature, &size);
    if (rv == CKR_PENDING) {
        rv = completed(s, "C_Sign", &result);
        HOLDS(result.pValue == signature && result.ulValue == sizeof signature);
    }
    HOLDS(rv == CKR_OK);
    CK_SESSION_HANDLE other = open_session();
    OK(C_SignInit, other, &mechanism, key);
    OK(C_Sign, other, NAME("text"), 4, wanted, &size);
    HOLDS(memcmp(signature, wanted, sizeof wanted) == 0);
    OK(C_CloseSession, other);
}

/* The caller that fetches a signature supplies the buffer. SLH-DSA also takes much longer than a call waits. */
static void fetches_a_signature(CK_SESSION_HANDLE s) {
    CK_ULONG set = CKP_SLH_DSA_SHA2_128S, id = 0;
    CK_MECHANISM slh_dsa = {CKM_SLH_DSA_KEY_PAIR_GEN, NULL, 0}, mechanism = {CKM_SLH_DSA, NULL, 0};
    CK_ATTRIBUTE public_template[] = {{CKA_PARAMETER_SET, &set, sizeof set}, {CKA_VERIFY, &yes, 1}}, private_template = {CKA_SIGN, &yes, 1};
    CK_OBJECT_HANDLE public_key = 0, private_key = 0;
    CK_SESSION_HANDLE other = open_session();
    CK_BYTE first[7856], signature[7856];
    CK_ULONG size = sizeof first;
    CK_ASYNC_DATA result = {0};
    OK(C_GenerateKeyPair, other, &slh_dsa, public_template, 2, &private_template, 1, &public_key, &private_key);
    OK(C_SignInit, s, &mechanism, private_key);
    IS(CKR_PENDING, C_Sign, s, NAME("text"), 4, first, &size);
    OK(C_AsyncGetID, s, NAME("C_Sign"), &id);
    IS(CKR_BUFFER_TOO_SMALL, C_AsyncJoin, s, NAME("C_Sign"), id, signature, sizeof signature - 1);
    OK(C_AsyncJoin, s, NAME("C_Sign"), id, signature, sizeof signature);
    OK(C_AsyncComplete, s, NAME("C_Sign"), &result);
    HOLDS(result.pValue == signature && result.ulValue == sizeof signature);
    OK(C_VerifyInit, other, &mechanism, public_key);
    OK(C_Verify, other, NAME("text"), 4, signature, sizeof signature);
    OK(C_CloseSession, other);
}

void test_asynchronous(void) {
    CK_SESSION_HANDLE s = 0, logged_in = open_session(), later = 0;
    CK_ASYNC_DATA result = {0}, joined = {0};
    CK_TOKEN_INFO token;
    CK_ULONG id = 0;
    CK_OBJECT_HANDLE key = 0;
    OK(C_GetTokenInfo, slot, &token);
    HOLDS((token.flags & CKF_ASYNC_SESSION_SUPPORTED) != 0);
    OK(C_OpenSession, slot, ASYNCHRONOUS, NULL, NULL, &s);
    generate(s, &yes);
    IS(CKR_OPERATION_ACTIVE, C_GenerateKey, s, &aes, value_length, 1, &key);
    IS(CKR_ARGUMENTS_BAD, C_AsyncComplete, s, NAME("C_GenerateKeyPair"), NULL);
    IS(CKR_OPERATION_NOT_INITIALIZED, C_AsyncComplete, s, NAME("C_Sign"), &result);
    HOLDS(completed(s, "C_GenerateKeyPair", &result) == CKR_OK);
    signs(s, result.hAdditionalObject);

    generate(s, &no);
    IS(CKR_STATE_UNSAVEABLE, C_AsyncGetID, s, NAME("C_GenerateKeyPair"), &id);
    HOLDS(completed(s, "C_GenerateKeyPair", &joined) == CKR_OK);
    generate(s, &yes);
    OK(C_AsyncGetID, s, NAME("C_GenerateKeyPair"), &id);
    OK(C_CloseSession, s);
    OK(C_OpenSession, slot, ASYNCHRONOUS, NULL, NULL, &later);
    IS(CKR_SAVED_STATE_INVALID, C_AsyncJoin, later, NAME("C_Sign"), id, NULL, 0);
    OK(C_AsyncJoin, later, NAME("C_GenerateKeyPair"), id, NULL, 0);
    IS(CKR_FUNCTION_FAILED, C_AsyncJoin, later, NAME("C_GenerateKeyPair"), id, NULL, 0);
    OK(C_AsyncComplete, later, NAME("C_GenerateKeyPair"), &joined);
    signs(later, joined.hAdditionalObject);
    fetches_a_signature(later);
    IS(CKR_SAVED_STATE_INVALID, C_AsyncJoin, later, NAME("C_GenerateKeyPair"), id, NULL, 0); /* a result can be fetched only once */
    OK(C_DestroyObject, later, joined.hObject);
    OK(C_DestroyObject, later, joined.hAdditionalObject);
    OK(C_DestroyObject, later, result.hObject);
    OK(C_DestroyObject, later, result.hAdditionalObject);
    OK(C_CloseSession, later);
    OK(C_CloseSession, logged_in);
}
