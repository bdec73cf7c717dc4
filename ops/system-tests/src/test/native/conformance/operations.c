/*
 * Encryption, decryption, signatures and digests: rejected initialisation, output length, single-part and multi-part
 * calls, and what ends an operation.
 */
#include <string.h>

#include "conformance.h"

static CK_BYTE iv[16], text[100] = "what is signed, digested and encrypted", out[512], sealed[512];
static CK_MECHANISM cbc = {CKM_AES_CBC_PAD, iv, 16}, sha = {CKM_SHA256, NULL, 0}, hmac = {CKM_SHA256_HMAC, NULL, 0};
static CK_MECHANISM rsa = {CKM_RSA_PKCS, NULL, 0}, unknown = {0x7fffffff, NULL, 0};

/* Every C_*Init that takes a mechanism and a key rejects the same arguments. */
#define REFUSES_USE(init, good, key, other_type, not_permitted) \
    do { \
        IS(CKR_MECHANISM_INVALID, init, s, &unknown, key); \
        IS(CKR_KEY_HANDLE_INVALID, init, s, &(good), NO_OBJECT); \
        IS(CKR_KEY_TYPE_INCONSISTENT, init, s, &(good), other_type); \
        IS(CKR_KEY_FUNCTION_NOT_PERMITTED, init, s, &(good), not_permitted); \
        IS(CKR_ARGUMENTS_BAD, init, s, NULL, 0); \
        OK(init, s, &(good), key); \
        IS(CKR_OPERATION_ACTIVE, init, s, &(good), key); \
        OK(init, s, NULL, 0); \
    } while (0)

/* Also checks invalid parameters, for mechanisms that take parameters. */
#define REFUSES(init, good, key, other_type, not_permitted, odd) \
    do { \
        IS(CKR_MECHANISM_PARAM_INVALID, init, s, &(odd), key); \
        REFUSES_USE(init, good, key, other_type, not_permitted); \
    } while (0)

/* An AES key with no permitted usage. */
static CK_OBJECT_HANDLE useless(CK_SESSION_HANDLE s) {
    CK_MECHANISM generate = {CKM_AES_KEY_GEN, NULL, 0};
    CK_ULONG length = 16;
    CK_BBOOL no = CK_FALSE;
    CK_ATTRIBUTE template[] = {{CKA_VALUE_LEN, &length, sizeof(CK_ULONG)}, {CKA_ENCRYPT, &no, 1}, {CKA_DECRYPT, &no, 1}};
    CK_OBJECT_HANDLE key = 0;
    OK(C_GenerateKey, s, &generate, template, 3, &key);
    return key;
}

void test_ciphers(void) {
    CK_SESSION_HANDLE s = open_session();
    CK_MECHANISM odd = {CKM_AES_CBC_PAD, iv, 15};
    CK_BYTE again[64];
    CK_ULONG size = 0, length = 1, rest;
    CK_OBJECT_HANDLE idle = useless(s);
    REFUSES(C_EncryptInit, cbc, keys.aes, keys.secret, idle, odd);
    REFUSES(C_DecryptInit, cbc, keys.aes, keys.secret, idle, odd);
    IS(CKR_OPERATION_NOT_INITIALIZED, C_Encrypt, s, text, 32, out, &size);
    IS(CKR_OPERATION_NOT_INITIALIZED, C_EncryptUpdate, s, text, 32, out, &size);
    IS(CKR_OPERATION_NOT_INITIALIZED, C_EncryptFinal, s, out, &size);
    OK(C_EncryptInit, s, &cbc, keys.aes);
    OK(C_Encrypt, s, text, 32, NULL, &size);
    HOLDS(size == 48);
    IS(CKR_BUFFER_TOO_SMALL, C_Encrypt, s, text, 32, sealed, &length);
    OK(C_Encrypt, s, text, 32, sealed, &size);
    IS(CKR_OPERATION_NOT_INITIALIZED, C_Encrypt, s, text, 32, sealed, &size);
    OK(C_EncryptInit, s, &cbc, keys.aes);
    IS(CKR_DATA_LEN_RANGE, C_Encrypt, s, text, ~(CK_ULONG)0, out, &size);
    OK(C_EncryptInit, s, &cbc, keys.aes);
    IS(CKR_DATA_LEN_RANGE, C_EncryptUpdate, s, text, ~(CK_ULONG)0, out, &size);
    OK(C_EncryptInit, s, &cbc, keys.aes);
    length = sizeof out;
    OK(C_EncryptUpdate, s, text, 32, out, &length);
    IS(CKR_OPERATION_ACTIVE, C_Encrypt, s, text, 32, out, &length);
    OK(C_EncryptInit, s, &cbc, keys.aes);
    length = 3;
    IS(CKR_BUFFER_TOO_SMALL, C_EncryptUpdate, s, text, 32, out, &length);
    OK(C_EncryptUpdate, s, text, 32, out, &length);
    rest = 1;
    IS(CKR_BUFFER_TOO_SMALL, C_EncryptFinal, s, out + length, &rest);
    OK(C_EncryptFinal, s, out + length, &rest);
    HOLDS(length + rest == size && memcmp(out, sealed, size) == 0);
    OK(C_EncryptInit, s, &cbc, keys.aes);
    OK(C_Encrypt, s, text, 32, NULL, &length);
    IS(CKR_OPERATION_ACTIVE, C_EncryptUpdate, s, text, 32, out, &length);
    OK(C_EncryptInit, s, &cbc, keys.aes);
    OK(C_Encrypt, s, text, 32, NULL, &length);
    IS(CKR_OPERATION_ACTIVE, C_EncryptFinal, s, out, &length);

    IS(CKR_OPERATION_NOT_INITIALIZED, C_Decrypt, s, sealed, size, out, &length);
    IS(CKR_OPERATION_NOT_INITIALIZED, C_DecryptUpdate, s, sealed, size, out, &length);
    IS(CKR_OPERATION_NOT_INITIALIZED, C_DecryptFinal, s, out, &length);
    OK(C_DecryptInit, s, &cbc, keys.aes);
    length = 1;
    IS(CKR_BUFFER_TOO_SMALL, C_Decrypt, s, sealed, size, out, &length);
    OK(C_Decrypt, s, sealed, size, out, &length);
    HOLDS(length == 32 && memcmp(out, text, 32) == 0);
    length = sizeof out;
    OK(C_DecryptInit, s, &cbc, keys.aes);
    IS(CKR_ENCRYPTED_DATA_LEN_RANGE, C_Decrypt, s, sealed, size - 1, out, &length);
    OK(C_DecryptInit, s, &cbc, keys.aes);
    IS(CKR_ENCRYPTED_DATA_INVALID, C_Decrypt, s, sealed, 32, out, &length);
    OK(C_DecryptInit, s, &cbc, keys.aes);
    IS(CKR_ENCRYPTED_DATA_LEN_RANGE, C_DecryptUpdate, s, sealed, ~(CK_ULONG)0, out, &length);
    OK(C_DecryptInit, s, &cbc, keys.aes);
    length = sizeof out;
    OK(C_DecryptUpdate, s, sealed, size, out, &length);
    IS(CKR_OPERATION_ACTIVE, C_Decrypt, s, sealed, size, out, &length);
    OK(C_DecryptInit, s, &cbc, keys.aes);
    length = 1;
    IS(CKR_BUFFER_TOO_SMALL, C_DecryptUpdate, s, sealed, size, out, &length);
    OK(C_DecryptUpdate, s, sealed, size, out, &length);
    rest = sizeof out - length;
    OK(C_DecryptFinal, s, out + length, &rest);
    HOLDS(length + rest == 32 && memcmp(out, text, 32) == 0);
    OK(C_EncryptInit, s, &cbc, keys.aes);
    rest = sizeof again;
    OK(C_Encrypt, s, text, 20, again, &rest);
    OK(C_DecryptInit, s, &cbc, keys.aes);
    length = sizeof out;
    OK(C_DecryptUpdate, s, again, rest, out, &length);
    rest = 3; /* four bytes are left */
    IS(CKR_BUFFER_TOO_SMALL, C_DecryptFinal, s, out + length, &rest);
    OK(C_DecryptFinal, s, out + length, &rest);
    HOLDS(length + rest == 20 && memcmp(out, text, 20) == 0);
    length = sizeof out;
    OK(C_DecryptInit, s, &cbc, keys.aes);
    OK(C_DecryptUpdate, s, sealed, size - 1, out, &length);
    IS(CKR_ENCRYPTED_DATA_LEN_RANGE, C_DecryptFinal, s, out, &length);
    length = sizeof out;
    OK(C_DecryptInit, s, &cbc, keys.aes);
    OK(C_DecryptUpdate, s, sealed, 32, out, &length);
    length = sizeof out;
    IS(CKR_ENCRYPTED_DATA_INVALID, C_DecryptFinal, s, out, &length);
    OK(C_DecryptInit, s, &cbc, keys.aes);
    OK(C_Decrypt, s, sealed, size, NULL, &length);
    IS(CKR_OPERATION_ACTIVE, C_DecryptUpdate, s, sealed, size, out, &length);
    OK(C_DecryptInit, s, &cbc, keys.aes);
    OK(C_Decrypt, s, sealed, size, NULL, &length);
    IS(CKR_OPERATION_ACTIVE, C_DecryptFinal, s, out, &length);
    OK(C_CloseSession, s);
}

static void signs(CK_SESSION_HANDLE s) {
    CK_MECHANISM odd = {CKM_RSA_PKCS_PSS, iv, 3}, digest_too = {CKM_SHA256_RSA_PKCS, NULL, 0};
    CK_ULONG size = 0;
    REFUSES(C_SignInit, rsa, keys.rsa_private, keys.ec_private, keys.rsa_public, odd);
    REFUSES(C_VerifyInit, rsa, keys.rsa_public, keys.ec_public, keys.rsa_private, odd);
    IS(CKR_OPERATION_NOT_INITIALIZED, C_Sign, s, text, 32, out, &size);
    IS(CKR_OPERATION_NOT_INITIALIZED, C_SignUpdate, s, text, 32);
    IS(CKR_OPERATION_NOT_INITIALIZED, C_SignFinal, s, out, &size);
    OK(C_SignInit, s, &rsa, keys.rsa_private);
    OK(C_Sign, s, text, 32, NULL, &size);
    HOLDS(size == 256);
    size = 255;
    IS(CKR_BUFFER_TOO_SMALL, C_Sign, s, text, 32, out, &size);
    OK(C_Sign, s, text, 32, out, &size);
    OK(C_SignInit, s, &rsa, keys.rsa_private);
    IS(CKR_DATA_LEN_RANGE, C_Sign, s, sealed, 246, out, &size); /* the padding leaves at most 245 bytes */
    OK(C_SignInit, s, &rsa, keys.rsa_private);
    OK(C_Sign, s, sealed, 245, out, &size);
    OK(C_SignInit, s, &digest_too, keys.rsa_private);
    IS(CKR_DATA_LEN_RANGE, C_SignUpdate, s, text, ~(CK_ULONG)0);
    OK(C_SignInit, s, &digest_too, keys.rsa_private);
    OK(C_SignUpdate, s, text, 32);
    IS(CKR_OPERATION_ACTIVE, C_Sign, s, text, 32, out, &size);
    OK(C_SignInit, s, &digest_too, keys.rsa_private);
    OK(C_SignUpdate, s, text, 32);
    size = 1;
    IS(CKR_BUFFER_TOO_SMALL, C_SignFinal, s, out, &size);
    OK(C_SignFinal, s, out, &size);
    OK(C_VerifyInit, s, &digest_too, keys.rsa_public);
    OK(C_Verify, s, text, 32, out, size);
    OK(C_SignInit, s, &hmac, keys.secret);
    OK(C_Sign, s, text, 32, NULL, &size);
    IS(CKR_OPERATION_ACTIVE, C_SignUpdate, s, text, 32);
    OK(C_SignInit, s, &hmac, keys.secret);
    OK(C_Sign, s, text, 32, NULL, &size);
    IS(CKR_OPERATION_ACTIVE, C_SignFinal, s, out, &size);
}

static void verifies(CK_SESSION_HANDLE s) {
    CK_ULONG size = sizeof out;
    OK(C_SignInit, s, &hmac, keys.secret);
    OK(C_Sign, s, text, 32, out, &size);
    IS(CKR_OPERATION_NOT_INITIALIZED, C_Verify, s, text, 32, out, size);
    IS(CKR_OPERATION_NOT_INITIALIZED, C_VerifyUpdate, s, text, 32);
    IS(CKR_OPERATION_NOT_INITIALIZED, C_VerifyFinal, s, out, size);
    OK(C_VerifyInit, s, &hmac, keys.secret);
    IS(CKR_SIGNATURE_INVALID, C_Verify, s, text, 33, out, size);
    OK(C_VerifyInit, s, &hmac, keys.secret);
    IS(CKR_SIGNATURE_LEN_RANGE, C_Verify, s, text, 32, out, size - 1);
    OK(C_VerifyInit, s, &hmac, keys.secret);
    IS(CKR_DATA_LEN_RANGE, C_Verify, s, text, ~(CK_ULONG)0, out, size);
    OK(C_VerifyInit, s, &hmac, keys.secret);
    IS(CKR_DATA_LEN_RANGE, C_VerifyUpdate, s, text, ~(CK_ULONG)0);
    OK(C_VerifyInit, s, &hmac, keys.secret);
    OK(C_VerifyUpdate, s, text, 30);
    IS(CKR_OPERATION_ACTIVE, C_Verify, s, text, 32, out, size);
    OK(C_VerifyInit, s, &hmac, keys.secret);
    OK(C_VerifyUpdate, s, text, 30);
    OK(C_VerifyUpdate, s, text + 30, 2);
    OK(C_VerifyFinal, s, out, size);
    OK(C_VerifyInit, s, &hmac, keys.secret);
    IS(CKR_SIGNATURE_INVALID, C_VerifyFinal, s, out, size);
    OK(C_VerifyInit, s, &hmac, keys.secret);
    IS(CKR_SIGNATURE_LEN_RANGE, C_VerifyFinal, s, out, size + 1);
}

static void verifies_what_comes_first(CK_SESSION_HANDLE s) {
    CK_MECHANISM odd = {CKM_SHA256_HMAC_GENERAL, iv, 3};
    CK_ULONG size = sizeof out;
    OK(C_SignInit, s, &hmac, keys.secret);
    OK(C_Sign, s, text, 32, out, &size);
    IS(CKR_MECHANISM_INVALID, C_VerifySignatureInit, s, &unknown, keys.secret, out, size);
    IS(CKR_MECHANISM_PARAM_INVALID, C_VerifySignatureInit, s, &odd, keys.secret, out, size);
    IS(CKR_KEY_HANDLE_INVALID, C_VerifySignatureInit, s, &hmac, NO_OBJECT, out, size);
    IS(CKR_KEY_TYPE_INCONSISTENT, C_VerifySignatureInit, s, &hmac, keys.aes, out, size);
    IS(CKR_KEY_FUNCTION_NOT_PERMITTED, C_VerifySignatureInit, s, &rsa, keys.rsa_private, out, size);
    IS(CKR_SIGNATURE_LEN_RANGE, C_VerifySignatureInit, s, &hmac, keys.secret, out, size - 1);
    IS(CKR_OPERATION_NOT_INITIALIZED, C_VerifySignature, s, text, 32);
    IS(CKR_OPERATION_NOT_INITIALIZED, C_VerifySignatureUpdate, s, text, 32);
    IS(CKR_OPERATION_NOT_INITIALIZED, C_VerifySignatureFinal, s);
    OK(C_VerifySignatureInit, s, &hmac, keys.secret, out, size);
    IS(CKR_OPERATION_ACTIVE, C_VerifySignatureInit, s, &hmac, keys.secret, out, size);
    OK(C_VerifySignature, s, text, 32);
    OK(C_VerifySignatureInit, s, &hmac, keys.secret, out, size);
    IS(CKR_SIGNATURE_INVALID, C_VerifySignature, s, text, 31);
    OK(C_VerifySignatureInit, s, &hmac, keys.secret, out, size);
    IS(CKR_DATA_LEN_RANGE, C_VerifySignature, s, text, ~(CK_ULONG)0);
    OK(C_VerifySignatureInit, s, &hmac, keys.secret, out, size);
    IS(CKR_DATA_LEN_RANGE, C_VerifySignatureUpdate, s, text, ~(CK_ULONG)0);
    OK(C_VerifySignatureInit, s, &hmac, keys.secret, out, size);
    OK(C_VerifySignatureUpdate, s, text, 32);
    IS(CKR_OPERATION_ACTIVE, C_VerifySignature, s, text, 32);
    OK(C_VerifySignatureInit, s, &hmac, keys.secret, out, size);
    OK(C_VerifySignatureUpdate, s, text, 32);
    OK(C_VerifySignatureFinal, s);
    OK(C_VerifySignatureInit, s, &hmac, keys.secret, out, size);
    IS(CKR_SIGNATURE_INVALID, C_VerifySignatureFinal, s);
}

static void recovers(CK_SESSION_HANDLE s) {
    CK_MECHANISM hashes = {CKM_SHA256_RSA_PKCS, NULL, 0};
    CK_BYTE signature[256], data[256];
    CK_ULONG size = 1, length = 1;
    REFUSES_USE(C_SignRecoverInit, rsa, keys.rsa_private, keys.ec_private, keys.rsa_public);
    REFUSES_USE(C_VerifyRecoverInit, rsa, keys.rsa_public, keys.ec_public, keys.rsa_private);
    IS(CKR_MECHANISM_INVALID, C_SignRecoverInit, s, &hashes, keys.rsa_private);
    IS(CKR_OPERATION_NOT_INITIALIZED, C_SignRecover, s, text, 32, signature, &size);
    IS(CKR_OPERATION_NOT_INITIALIZED, C_VerifyRecover, s, signature, 256, data, &length);
    OK(C_SignRecoverInit, s, &rsa, keys.rsa_private);
    IS(CKR_BUFFER_TOO_SMALL, C_SignRecover, s, text, 32, signature, &size);
    OK(C_SignRecover, s, text, 32, signature, &size);
    OK(C_VerifyRecoverInit, s, &rsa, keys.rsa_public);
    IS(CKR_BUFFER_TOO_SMALL, C_VerifyRecover, s, signature, size, data, &length);
    OK(C_VerifyRecover, s, signature, size, data, &length);
    HOLDS(length == 32 && memcmp(data, text, 32) == 0);
    OK(C_SignRecoverInit, s, &rsa, keys.rsa_private);
    IS(CKR_DATA_LEN_RANGE, C_SignRecover, s, sealed, 246, signature, &size);
    OK(C_VerifyRecoverInit, s, &rsa, keys.rsa_public);
    length = 1; /* a short buffer does not hide a bad signature */
    IS(CKR_SIGNATURE_LEN_RANGE, C_VerifyRecover, s, signature, size - 1, data, &length);
    signature[100] ^= 1;
    OK(C_VerifyRecoverInit, s, &rsa, keys.rsa_public);
    length = 1;
    IS(CKR_SIGNATURE_INVALID, C_VerifyRecover, s, signature, size, data, &length);
}

void test_signatures(void) {
    CK_SESSION_HANDLE s = open_session();
    signs(s);
    verifies(s);
    verifies_what_comes_first(s);
    recovers(s);
    OK(C_CloseSession, s);
}

/* Imports a secret key, sensitive or not. */
static CK_OBJECT_HANDLE import(CK_SESSION_HANDLE s, CK_ULONG length, CK_BBOOL sensitive) {
    CK_OBJECT_CLASS class = CKO_SECRET_KEY;
    CK_KEY_TYPE type = CKK_GENERIC_SECRET;
    CK_BBOOL extractable = !sensitive;
    CK_ATTRIBUTE template[] = {
        {CKA_CLASS, &class, sizeof(CK_ULONG)}, {CKA_KEY_TYPE, &type, sizeof(CK_ULONG)}, {CKA_VALUE, text, length}, {CKA_SENSITIVE, &sensitive, 1}, {CKA_EXTRACTABLE, &extractable, 1},
    };
    CK_OBJECT_HANDLE key = 0;
    OK(C_CreateObject, s, template, 5, &key);
    return key;
}

void test_digests(void) {
    CK_SESSION_HANDLE s = open_session();
    CK_MECHANISM odd = {CKM_SHA256, iv, 3};
    CK_BYTE digest[32], again[32];
    CK_ULONG size = 1;
    IS(CKR_MECHANISM_INVALID, C_DigestInit, s, &cbc);
    OK(C_DigestInit, s, &odd); /* parameters are ignored if the mechanism takes none */
    OK(C_DigestInit, s, NULL);
    IS(CKR_OPERATION_NOT_INITIALIZED, C_Digest, s, text, 32, digest, &size);
    IS(CKR_OPERATION_NOT_INITIALIZED, C_DigestUpdate, s, text, 32);
    IS(CKR_OPERATION_NOT_INITIALIZED, C_DigestKey, s, keys.aes);
    IS(CKR_OPERATION_NOT_INITIALIZED, C_DigestFinal, s, digest, &size);
    OK(C_DigestInit, s, &sha);
    IS(CKR_OPERATION_ACTIVE, C_DigestInit, s, &sha);
    IS(CKR_BUFFER_TOO_SMALL, C_Digest, s, text, 40, digest, &size);
    OK(C_Digest, s, text, 40, digest, &size);
    /* The same digest, with part of the text supplied as a key's value. */
    OK(C_DigestInit, s, &sha);
    OK(C_DigestUpdate, s, text, 0);
    IS(CKR_KEY_HANDLE_INVALID, C_DigestKey, s, NO_OBJECT);
    OK(C_DigestInit, s, &sha);
    IS(CKR_KEY_INDIGESTIBLE, C_DigestKey, s, keys.rsa_private);
    OK(C_DigestInit, s, &sha);
    IS(CKR_KEY_SIZE_RANGE, C_DigestKey, s, import(s, 5, CK_TRUE)); /* the value could be brute-forced from its digest */
    OK(C_DigestInit, s, &sha);
    OK(C_DigestUpdate, s, text, 5);
    IS(CKR_OPERATION_ACTIVE, C_Digest, s, text, 32, again, &size);
    OK(C_DigestInit, s, &sha);
    OK(C_DigestKey, s, import(s, 5, CK_FALSE));
    OK(C_DigestUpdate, s, text + 5, 35);
    size = 1;
    IS(CKR_BUFFER_TOO_SMALL, C_DigestFinal, s, again, &size);
    OK(C_DigestFinal, s, again, &size);
    HOLDS(memcmp(digest, again, 32) == 0);
    OK(C_DigestInit, s, &sha);
    OK(C_DigestKey, s, import(s, 40, CK_TRUE));
    OK(C_DigestFinal, s, again, &size);
    HOLDS(memcmp(digest, again, 32) == 0);
    for (unsigned i = 0; i < 3; i++) {
        OK(C_DigestInit, s, &sha);
        OK(C_Digest, s, text, 40, NULL, &size);
        if (i == 0) {
            IS(CKR_OPERATION_ACTIVE, C_DigestUpdate, s, text, 32);
        } else if (i == 1) {
            IS(CKR_OPERATION_ACTIVE, C_DigestKey, s, keys.aes);
        } else {
            IS(CKR_OPERATION_ACTIVE, C_DigestFinal, s, digest, &size);
        }
    }
    memcpy(again, digest, sizeof again);
    OK(C_GenerateRandom, s, again, sizeof again);
    HOLDS(memcmp(digest, again, 32) != 0);
    OK(C_SeedRandom, s, text, 32);
    OK(C_CloseSession, s);
}
