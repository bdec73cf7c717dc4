/* C_GetSessionValidationFlags. The fake gateway echoes the mechanism and usage. */
#include <signal.h>

#include "harness.h"

#define USED(mechanism, usage) ((CK_FLAGS)(mechanism) << 32 | (usage))
#define NOTHING 0

static CK_BYTE data[40] = {1, 2, 3}, iv[16] = {7};
static CK_MECHANISM ecdsa = {CKM_ECDSA, NULL, 0}, hmac = {CKM_SHA256_HMAC, NULL, 0}, sha = {CKM_SHA256, NULL, 0};
static CK_MECHANISM cbc = {CKM_AES_CBC_PAD, iv, 16}, gcm = {CKM_AES_GCM, NULL, 0}, kw = {CKM_AES_KEY_WRAP, NULL, 0};
static CK_MECHANISM pairs = {CKM_EC_KEY_PAIR_GEN, NULL, 0}, aes = {CKM_AES_KEY_GEN, NULL, 0};

static CK_FLAGS last(CK_SESSION_HANDLE session) {
    CK_FLAGS flags = 99;
    OK(p11->C_GetSessionValidationFlags(session, CKS_LAST_VALIDATION_OK, &flags));
    return flags;
}

static void tells_of_the_last_operation(void) {
    CK_BYTE out[100];
    CK_ULONG size = sizeof out, small = 1;
    CK_FLAGS flags;
    start_node(0, NULL);
    CK_SESSION_HANDLE s = begin(1, NULL), other = open_session();
    CHECK(last(s) == NOTHING && seen(0, CH_TYPE_VALIDATION_FLAGS) == 0);
    CHECK_RV(p11->C_GetSessionValidationFlags(s, 2, &flags), CKR_ARGUMENTS_BAD);
    CHECK_RV(p11->C_GetSessionValidationFlags(s, CKS_LAST_VALIDATION_OK, NULL), CKR_ARGUMENTS_BAD);
    OK(sign(s));
    CHECK(last(s) == USED(CKM_ECDSA, CKF_SIGN) && last(other) == NOTHING);
    OK(p11->C_DigestInit(s, &sha));
    CHECK_RV(p11->C_Digest(s, data, sizeof data, out, &small), CKR_BUFFER_TOO_SMALL);
    CHECK(last(s) == USED(CKM_ECDSA, CKF_SIGN)); /* the digest goes on */
    OK(p11->C_Digest(s, data, sizeof data, out, &size));
    CHECK(last(s) == USED(CKM_SHA256, CKF_DIGEST));
    OK(p11->C_EncryptInit(s, &cbc, AES_KEY));
    size = sizeof out;
    OK(p11->C_EncryptUpdate(s, data, sizeof data, out, &size));
    CHECK(last(s) == USED(CKM_SHA256, CKF_DIGEST));
    size = sizeof out;
    OK(p11->C_EncryptFinal(s, out, &size));
    CHECK(last(s) == USED(CKM_AES_CBC_PAD, CKF_ENCRYPT));
    OK(p11->C_VerifyInit(s, &hmac, SECRET_KEY));
    CHECK_RV(p11->C_Verify(s, data, sizeof data, out, 32), CKR_SIGNATURE_INVALID);
    CHECK(last(s) == NOTHING);
    OK(p11->C_Finalize(NULL));
}

static void tells_nothing_after_an_operation_that_was_refused(void) {
    CK_MECHANISM unknown = {CKM_DES_CBC, NULL, 0};
    start_node(0, NULL);
    CK_SESSION_HANDLE s = begin(1, NULL);
    OK(sign(s));
    CHECK_RV(p11->C_SignInit(s, &unknown, EC_KEY), CKR_MECHANISM_INVALID);
    CHECK(last(s) == NOTHING);
    OK(sign(s));
    CHECK_RV(p11->C_DigestInit(s, &unknown), CKR_MECHANISM_INVALID);
    CHECK(last(s) == NOTHING);
    OK(sign(s));
    CHECK_RV(p11->C_MessageEncryptInit(s, &unknown, AES_KEY), CKR_MECHANISM_INVALID);
    CHECK(last(s) == NOTHING);
    OK(p11->C_Finalize(NULL));
}

static void tells_of_messages(void) {
    CK_BYTE out[100], tag[16], signature[32];
    CK_ULONG size = sizeof out;
    CK_GCM_MESSAGE_PARAMS parameters = {iv, 12, 0, CKG_NO_GENERATE, tag, 128};
    start_node(0, NULL);
    CK_SESSION_HANDLE s = begin(1, NULL);
    OK(p11->C_MessageEncryptInit(s, &gcm, AES_KEY));
    CHECK(last(s) == NOTHING);
    OK(p11->C_EncryptMessage(s, &parameters, sizeof parameters, NULL, 0, data, sizeof data, out, &size));
    CHECK(last(s) == USED(CKM_AES_GCM, CKF_ENCRYPT));
    size = sizeof signature;
    OK(p11->C_MessageSignInit(s, &hmac, SECRET_KEY));
    OK(p11->C_SignMessageBegin(s, NULL, 0));
    OK(p11->C_SignMessageNext(s, NULL, 0, data, 5, NULL, NULL));
    CHECK(last(s) == USED(CKM_AES_GCM, CKF_ENCRYPT));
    OK(p11->C_SignMessageNext(s, NULL, 0, data, 5, signature, &size));
    CHECK(last(s) == USED(CKM_SHA256_HMAC, CKF_SIGN));
    OK(p11->C_Finalize(NULL));
}

static void tells_of_functions_that_make_and_wrap_keys(void) {
    CK_BYTE wrapped[100];
    CK_ULONG size = sizeof wrapped;
    CK_OBJECT_HANDLE one, two;
    start_node(0, NULL);
    CK_SESSION_HANDLE s = begin(1, NULL);
    OK(p11->C_GenerateKey(s, &aes, NULL, 0, &one));
    CHECK(last(s) == USED(CKM_AES_KEY_GEN, CKF_GENERATE));
    OK(p11->C_GenerateKeyPair(s, &pairs, NULL, 0, NULL, 0, &one, &two));
    CHECK(last(s) == USED(CKM_EC_KEY_PAIR_GEN, CKF_GENERATE_KEY_PAIR));
    OK(p11->C_WrapKey(s, &kw, AES_KEY, SECRET_KEY, wrapped, &size));
    CHECK(last(s) == USED(CKM_AES_KEY_WRAP, CKF_WRAP));
    OK(p11->C_UnwrapKey(s, &kw, AES_KEY, wrapped, size, NULL, 0, &one));
    CHECK(last(s) == USED(CKM_AES_KEY_WRAP, CKF_UNWRAP));
    CHECK_RV(p11->C_GenerateKey(s, NULL, NULL, 0, &one), CKR_ARGUMENTS_BAD);
    CHECK(last(s) == NOTHING);
    OK(p11->C_Finalize(NULL));
}

static void tells_of_a_pending_function_once_it_is_complete(void) {
    CK_BYTE signature[64];
    CK_ULONG size = sizeof signature;
    CK_OBJECT_HANDLE one, two;
    CK_SESSION_HANDLE s = 0;
    CK_ASYNC_DATA result = {0};
    CK_RV rv;
    start_node(0, "late=3"); /* OpenSession, MechanismList, GenerateKeyPair */
    configure(1, NULL);
    OK(initialize());
    OK(p11->C_OpenSession(0, CKF_SERIAL_SESSION | CKF_RW_SESSION | CKF_ASYNC_SESSION, NULL, NULL, &s));
    CHECK_RV(p11->C_GenerateKeyPair(s, &pairs, NULL, 0, NULL, 0, &one, &two), CKR_PENDING);
    CHECK(last(s) == NOTHING);
    while ((rv = p11->C_AsyncComplete(s, (CK_UTF8CHAR *)"C_GenerateKeyPair", &result)) == CKR_PENDING) {
    }
    CHECK(rv == CKR_OK && last(s) == USED(CKM_EC_KEY_PAIR_GEN, CKF_GENERATE_KEY_PAIR));
    OK(p11->C_SignInit(s, &ecdsa, EC_KEY));
    rv = p11->C_Sign(s, data, 32, signature, &size);
    while (rv == CKR_PENDING) {
        rv = p11->C_AsyncComplete(s, (CK_UTF8CHAR *)"C_Sign", &result);
    }
    CHECK(rv == CKR_OK && last(s) == USED(CKM_ECDSA, CKF_SIGN));
    OK(p11->C_Finalize(NULL));
}

/* Another node may be in another mode. */
static void tells_nothing_of_what_another_node_did(void) {
    pid_t node = start_node(0, NULL);
    start_node(1, NULL);
    CK_SESSION_HANDLE s = begin(2, NULL);
    OK(sign(s));
    CHECK(last(s) == USED(CKM_ECDSA, CKF_SIGN));
    stop_node(node, SIGKILL);
    CHECK(last(s) == NOTHING && seen(1, CH_TYPE_VALIDATION_FLAGS) == 1);
    OK(sign(s));
    CHECK(last(s) == USED(CKM_ECDSA, CKF_SIGN));
    OK(p11->C_Finalize(NULL));
}

static void tells_nothing_after_the_use_of_an_inactive_key(void) {
    start_node(0, "inactive=1");
    CK_SESSION_HANDLE s = begin(1, NULL);
    OK(sign(s));
    CHECK(last(s) == NOTHING);
    OK(sign(s));
    CHECK(last(s) == USED(CKM_ECDSA, CKF_SIGN));
    OK(p11->C_Finalize(NULL));
}

const struct test validation_tests[] = {
    {"tells_nothing_after_the_use_of_an_inactive_key", tells_nothing_after_the_use_of_an_inactive_key},
    {"tells_of_the_last_operation", tells_of_the_last_operation},
    {"tells_nothing_after_an_operation_that_was_refused", tells_nothing_after_an_operation_that_was_refused},
    {"tells_of_messages", tells_of_messages},
    {"tells_of_functions_that_make_and_wrap_keys", tells_of_functions_that_make_and_wrap_keys},
    {"tells_of_a_pending_function_once_it_is_complete", tells_of_a_pending_function_once_it_is_complete},
    {"tells_nothing_of_what_another_node_did", tells_nothing_of_what_another_node_did},
    {NULL, NULL},
};
