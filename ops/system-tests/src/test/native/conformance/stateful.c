/* HSS and XMSS^MT: each signature uses one leaf, and nothing else does. */
#include <stdio.h>
#include <string.h>

#include "conformance.h"

#define VALUE(type, value) {type, &(value), sizeof(value)}
#define LEAVES 32
/* LMS_SHA256_M32_H5 with LMOTS_SHA256_N32_W2. */
#define HSS_BYTES 4464
/* The last byte of the leaf number in a signature. */
#define LEAF_AT 7
/* XMSSMT-SHA2_20/4_192. */
#define XMSS_BYTES 5403

static CK_BBOOL yes = CK_TRUE;
static CK_ULONG one = 1, lms_types[] = {5}, lmots_types[] = {2};
static CK_MECHANISM hss = {CKM_HSS, NULL, 0}, hss_generation = {CKM_HSS_KEY_PAIR_GEN, NULL, 0};
static CK_BYTE message[] = "firmware";
/* Longer than one request. */
static CK_BYTE image[1200000];
static CK_BYTE signature[XMSS_BYTES];

static CK_ULONG number(CK_SESSION_HANDLE s, CK_OBJECT_HANDLE key, CK_ATTRIBUTE_TYPE type) {
    CK_ULONG value = 0;
    CK_ATTRIBUTE wanted = VALUE(type, value);
    OK(C_GetAttributeValue, s, key, &wanted, 1);
    return value;
}

/* Asks for the length in both ways, and then signs. */
static CK_RV sign(CK_SESSION_HANDLE s, CK_OBJECT_HANDLE key, CK_BYTE *data, CK_ULONG size) {
    CK_ULONG length = 0;
    OK(C_SignInit, s, &hss, key);
    OK(C_Sign, s, data, size, NULL, &length);
    HOLDS(length == HSS_BYTES);
    length--;
    IS(CKR_BUFFER_TOO_SMALL, C_Sign, s, data, size, signature, &length);
    return p11->C_Sign(s, data, size, signature, &length);
}

/* A public key that is created from the value of another one verifies the latest signature. */
static void verify_with_created_key(CK_SESSION_HANDLE s, CK_OBJECT_HANDLE original) {
    CK_OBJECT_CLASS class = CKO_PUBLIC_KEY;
    CK_KEY_TYPE type = CKK_HSS;
    CK_BYTE value[60];
    CK_ATTRIBUTE template[] = {VALUE(CKA_VALUE, value), VALUE(CKA_CLASS, class), VALUE(CKA_KEY_TYPE, type)};
    CK_OBJECT_HANDLE key;
    OK(C_GetAttributeValue, s, original, template, 1);
    OK(C_CreateObject, s, template, 3, &key);
    HOLDS(number(s, key, CKA_HSS_LEVELS) == 1);
    HOLDS(number(s, key, CKA_HSS_LMS_TYPE) == lms_types[0]);
    HOLDS(number(s, key, CKA_HSS_LMOTS_TYPE) == lmots_types[0]);
    OK(C_VerifySignatureInit, s, &hss, key, signature, HSS_BYTES);
    OK(C_VerifySignatureUpdate, s, message, 3);
    OK(C_VerifySignatureUpdate, s, message + 3, sizeof message - 3);
    OK(C_VerifySignatureFinal, s);
    OK(C_VerifyInit, s, &hss, key);
    IS(CKR_SIGNATURE_INVALID, C_Verify, s, message, 3, signature, HSS_BYTES);
}

static void test_hss(CK_SESSION_HANDLE s) {
    CK_OBJECT_CLASS class = CKO_PRIVATE_KEY;
    CK_KEY_TYPE type = CKK_HSS;
    CK_BYTE seed[32] = {1};
    CK_ATTRIBUTE template[] = {
        VALUE(CKA_HSS_LEVELS, one), VALUE(CKA_HSS_LMS_TYPES, lms_types), VALUE(CKA_HSS_LMOTS_TYPES, lmots_types),
        VALUE(CKA_TOKEN, yes),      VALUE(CKA_CLASS, class),             VALUE(CKA_KEY_TYPE, type),
        VALUE(CKA_VALUE, seed)};
    CK_OBJECT_HANDLE public_key, key, other;
    IS(CKR_TEMPLATE_INCONSISTENT, C_GenerateKeyPair, s, &hss_generation, NULL, 0, template, 3, &public_key, &key);
    IS(CKR_TEMPLATE_INCONSISTENT, C_CreateObject, s, template, 7, &other);
    OK(C_GenerateKeyPair, s, &hss_generation, NULL, 0, template, 4, &public_key, &key);
    IS(CKR_ACTION_PROHIBITED, C_CopyObject, s, key, NULL, 0, &other);
    IS(CKR_ATTRIBUTE_SENSITIVE, C_GetAttributeValue, s, key, &template[6], 1);
    HOLDS(number(s, key, CKA_HSS_KEYS_REMAINING) == LEAVES);

    HOLDS(sign(s, key, image, sizeof image) == CKR_OK);
    OK(C_VerifyInit, s, &hss, public_key);
    OK(C_Verify, s, image, sizeof image, signature, HSS_BYTES);
    HOLDS(number(s, key, CKA_HSS_KEYS_REMAINING) < LEAVES);

    /* An election may cost a leaf. If length queries did, at most half of the leaves would sign. */
    unsigned made = 1;
    for (CK_BYTE last = signature[LEAF_AT]; made <= LEAVES && sign(s, key, message, sizeof message) == CKR_OK; made++) {
        HOLDS(signature[LEAF_AT] > last);
        last = signature[LEAF_AT];
    }
    HOLDS(made > LEAVES / 2 && made <= LEAVES);
    HOLDS(number(s, key, CKA_HSS_KEYS_REMAINING) == 0);
    verify_with_created_key(s, public_key);
    CK_ULONG length = sizeof signature;
    OK(C_SignInit, s, &hss, key);
    IS(CKR_KEY_EXHAUSTED, C_Sign, s, message, sizeof message, signature, &length);
    OK(C_DestroyObject, s, key);
}

static void test_xmss(CK_SESSION_HANDLE s) {
    CK_MECHANISM generation = {CKM_XMSSMT_KEY_PAIR_GEN, NULL, 0}, xmss = {CKM_XMSSMT, NULL, 0};
    CK_ULONG too_tall = 0x06, set = 0x22, length = sizeof signature;
    CK_ATTRIBUTE slow = VALUE(CKA_PARAMETER_SET, too_tall), wanted = VALUE(CKA_PARAMETER_SET, set);
    CK_ATTRIBUTE on_token = VALUE(CKA_TOKEN, yes);
    CK_OBJECT_HANDLE public_key, key;
    IS(CKR_PARAMETER_SET_NOT_SUPPORTED, C_GenerateKeyPair, s, &generation, &slow, 1, &on_token, 1, &public_key, &key);
    OK(C_GenerateKeyPair, s, &generation, &wanted, 1, &on_token, 1, &public_key, &key);
    HOLDS(number(s, key, CKA_PARAMETER_SET) == set);
    OK(C_SignInit, s, &xmss, key);
    OK(C_SignUpdate, s, message, sizeof message);
    OK(C_SignFinal, s, signature, &length);
    HOLDS(length == XMSS_BYTES);
    HOLDS(number(s, key, CKA_HSS_KEYS_REMAINING) < 1 << 20);
    OK(C_VerifyInit, s, &xmss, public_key);
    OK(C_Verify, s, message, sizeof message, signature, length);
    OK(C_DestroyObject, s, key);
}

void test_stateful(void) {
    CK_SESSION_HANDLE s = open_session();
    /* Only an operator can let these keys sign, and initialising the token has turned it off. */
    printf("allow stateful signing\n");
    fflush(stdout);
    HOLDS(getchar() == EOF);
    test_hss(s);
    test_xmss(s);
    OK(C_CloseSession, s);
}
