/* C_InitToken on a token that has been used. */
#include <stdio.h>
#include <string.h>

#include "conformance.h"

/* Continues as a new application, as the next run of a tool would. */
static void restart(void) {
    OK(C_Finalize, NULL);
    OK(C_Initialize, NULL);
}

static CK_UTF8CHAR *padded(const char *text) {
    static CK_UTF8CHAR label[32];
    memset(label, ' ', sizeof label);
    memcpy(label, text, strlen(text) < sizeof label ? strlen(text) : sizeof label);
    return label;
}

static bool has_label(const char *text) {
    CK_TOKEN_INFO info = {0};
    OK(C_GetTokenInfo, slot, &info);
    return memcmp(info.label, padded(text), sizeof info.label) == 0;
}

static void initialize_token(const char *label) {
    CK_SESSION_HANDLE s = 0;
    OK(C_InitToken, slot, SO_PIN, SO_PIN_SIZE, padded(label));
    OK(C_OpenSession, slot, CKF_SERIAL_SESSION | CKF_RW_SESSION, NULL, NULL, &s);
    OK(C_Login, s, CKU_SO, SO_PIN, SO_PIN_SIZE);
    OK(C_InitPIN, s, USER_PIN, USER_PIN_SIZE);
}

static void generate_pair(void) {
    CK_BBOOL yes = CK_TRUE;
    CK_BYTE p256[] = {6, 8, 0x2a, 0x86, 0x48, 0xce, 0x3d, 3, 1, 7};
    CK_MECHANISM generation = {CKM_EC_KEY_PAIR_GEN, NULL, 0};
    CK_ATTRIBUTE public[] = {{CKA_TOKEN, &yes, 1}, {CKA_EC_PARAMS, p256, sizeof p256}};
    CK_ATTRIBUTE private[] = {{CKA_TOKEN, &yes, 1}, {CKA_PRIVATE, &yes, 1}, {CKA_SIGN, &yes, 1}};
    CK_OBJECT_HANDLE public_key, private_key;
    OK(C_GenerateKeyPair, open_session(), &generation, public, 2, private, 3, &public_key, &private_key);
}

/* Returns how many objects of the class the session sees, up to two. */
static CK_ULONG find(CK_SESSION_HANDLE s, CK_OBJECT_CLASS class, CK_OBJECT_HANDLE found[2]) {
    CK_ATTRIBUTE template = {CKA_CLASS, &class, sizeof class};
    CK_ULONG count = 0;
    OK(C_FindObjectsInit, s, &template, 1);
    OK(C_FindObjects, s, found, 2, &count);
    OK(C_FindObjectsFinal, s);
    return count;
}

static void keeps_only_the_keys_created_afterwards(const char *label) {
    CK_MECHANISM ecdsa = {CKM_ECDSA, NULL, 0};
    CK_BYTE hash[32] = {1}, signature[64];
    CK_ULONG size = sizeof signature;
    CK_OBJECT_HANDLE found[2] = {0};
    CK_SESSION_HANDLE s = 0;
    initialize_token(label);
    restart();
    generate_pair();
    restart();
    OK(C_OpenSession, slot, CKF_SERIAL_SESSION, NULL, NULL, &s);
    HOLDS(find(s, CKO_PUBLIC_KEY, found) == 1);
    restart();
    s = open_session();
    HOLDS(find(s, CKO_PRIVATE_KEY, found) == 1);
    OK(C_SignInit, s, &ecdsa, found[0]);
    OK(C_Sign, s, hash, sizeof hash, signature, &size);
    restart();
    HOLDS(has_label(label));
}

/* Tools cut a label after 32 bytes, even in the middle of a character: the library drops that character. Other invalid text is rejected. */
static void handles_labels_that_are_not_utf8(void) {
    OK(C_InitToken, slot, SO_PIN, SO_PIN_SIZE, padded("thirty-one bytes come before it\xc3\xa9"));
    HOLDS(has_label("thirty-one bytes come before it"));
    IS(CKR_ARGUMENTS_BAD, C_InitToken, slot, SO_PIN, SO_PIN_SIZE, padded("caf\xe9 in Latin-1"));
}

void test_reinitialization(void) {
    restart();
    keeps_only_the_keys_created_afterwards("conformance again");
    keeps_only_the_keys_created_afterwards("conformance, caf\xc3\xa9");
    handles_labels_that_are_not_utf8();
    /* Several runs can share a cluster, in which labels should be unique. */
    char own[33];
    snprintf(own, sizeof own, "conformance in slot %lu", (unsigned long)slot);
    OK(C_InitToken, slot, SO_PIN, SO_PIN_SIZE, padded(own));
}
