/* Message-based functions, dual-function operations, and saving and restoring operation state. */
#include <string.h>

#include "conformance.h"

static CK_BYTE iv[16], tag[16], text[] = "what the message says, in more than one block", out[200], sealed[200];
static CK_MECHANISM gcm = {CKM_AES_GCM, NULL, 0}, hmac = {CKM_SHA256_HMAC, NULL, 0}, unknown = {0x7fffffff, NULL, 0};
static CK_MECHANISM cbc = {CKM_AES_CBC_PAD, iv, 16}, sha = {CKM_SHA256, NULL, 0};
static CK_GCM_MESSAGE_PARAMS made = {iv, 12, 0, CKG_GENERATE, tag, 128}, bad = {iv, 0, 0, CKG_GENERATE, tag, 128};

#define TEXT (sizeof text)
#define WITH(parameters) &(parameters), sizeof(parameters)

#define REFUSES(init, good, key, other_type, not_permitted) \
    do { \
        IS(CKR_MECHANISM_INVALID, init, s, &unknown, key); \
        IS(CKR_KEY_HANDLE_INVALID, init, s, &(good), NO_OBJECT); \
        IS(CKR_KEY_TYPE_INCONSISTENT, init, s, &(good), other_type); \
        IS(CKR_KEY_FUNCTION_NOT_PERMITTED, init, s, &(good), not_permitted); \
        OK(init, s, &(good), key); \
        IS(CKR_OPERATION_ACTIVE, init, s, &(good), key); \
    } while (0)

static CK_OBJECT_HANDLE useless(CK_SESSION_HANDLE s, CK_MECHANISM_TYPE type, CK_ATTRIBUTE_TYPE one, CK_ATTRIBUTE_TYPE other) {
    CK_MECHANISM generate = {type, NULL, 0};
    CK_ULONG length = 16;
    CK_BBOOL no = CK_FALSE;
    CK_ATTRIBUTE template[] = {{CKA_VALUE_LEN, &length, sizeof(CK_ULONG)}, {one, &no, 1}, {other, &no, 1}};
    CK_OBJECT_HANDLE key = 0;
    OK(C_GenerateKey, s, &generate, template, 3, &key);
    return key;
}

static void encrypts(CK_SESSION_HANDLE s, CK_OBJECT_HANDLE idle) {
    CK_ULONG size = 0, length = 1;
    IS(CKR_OPERATION_NOT_INITIALIZED, C_EncryptMessage, s, WITH(made), NULL, 0, text, TEXT, sealed, &size);
    IS(CKR_OPERATION_NOT_INITIALIZED, C_EncryptMessageBegin, s, WITH(made), NULL, 0);
    IS(CKR_OPERATION_NOT_INITIALIZED, C_EncryptMessageNext, s, WITH(made), text, TEXT, sealed, &size, 0);
    IS(CKR_OPERATION_NOT_INITIALIZED, C_MessageEncryptFinal, s);
    REFUSES(C_MessageEncryptInit, gcm, keys.aes, keys.secret, idle);
    IS(CKR_MECHANISM_PARAM_INVALID, C_EncryptMessage, s, WITH(bad), NULL, 0, text, TEXT, sealed, &(CK_ULONG){200});
    IS(CKR_MECHANISM_PARAM_INVALID, C_EncryptMessageBegin, s, WITH(bad), NULL, 0);
    IS(CKR_BUFFER_TOO_SMALL, C_EncryptMessage, s, WITH(made), text, 5, text, TEXT, sealed, &length);
    IS(CKR_DATA_LEN_RANGE, C_EncryptMessage, s, WITH(made), text, 5, text, ~(CK_ULONG)0, sealed, &length);
    OK(C_EncryptMessageBegin, s, WITH(made), text, 5);
    IS(CKR_OPERATION_ACTIVE, C_EncryptMessageBegin, s, WITH(made), text, 5);
    IS(CKR_OPERATION_ACTIVE, C_EncryptMessage, s, WITH(made), text, 5, text, TEXT, sealed, &size);
    IS(CKR_OPERATION_ACTIVE, C_MessageEncryptFinal, s);
    IS(CKR_DATA_LEN_RANGE, C_EncryptMessageNext, s, WITH(made), text, ~(CK_ULONG)0, sealed, &size, 0);
    OK(C_EncryptMessageBegin, s, WITH(made), text, 5);
    IS(CKR_MECHANISM_PARAM_INVALID, C_EncryptMessageNext, s, WITH(bad), text, 5, sealed, &size, 0);
    OK(C_EncryptMessageBegin, s, WITH(made), text, 5);
    length = 0;
    IS(CKR_BUFFER_TOO_SMALL, C_EncryptMessageNext, s, WITH(made), text, 20, sealed, &length, 0);
    OK(C_EncryptMessageNext, s, WITH(made), text, 20, sealed, &length, 0);
    size = sizeof sealed - length;
    OK(C_EncryptMessageNext, s, WITH(made), text + 20, TEXT - 20, sealed + length, &size, CKF_END_OF_MESSAGE);
    HOLDS(length + size == TEXT);
    OK(C_MessageEncryptFinal, s);
}

static void decrypts(CK_SESSION_HANDLE s, CK_OBJECT_HANDLE idle) {
    CK_ULONG size = 1;
    IS(CKR_OPERATION_NOT_INITIALIZED, C_DecryptMessage, s, WITH(made), text, 5, sealed, TEXT, out, &size);
    IS(CKR_OPERATION_NOT_INITIALIZED, C_DecryptMessageBegin, s, WITH(made), text, 5);
    IS(CKR_OPERATION_NOT_INITIALIZED, C_DecryptMessageNext, s, WITH(made), sealed, TEXT, out, &size, 0);
    IS(CKR_OPERATION_NOT_INITIALIZED, C_MessageDecryptFinal, s);
    REFUSES(C_MessageDecryptInit, gcm, keys.aes, keys.secret, idle);
    IS(CKR_BUFFER_TOO_SMALL, C_DecryptMessage, s, WITH(made), text, 5, sealed, TEXT, out, &size);
    IS(CKR_MECHANISM_PARAM_INVALID, C_DecryptMessage, s, WITH(bad), text, 5, sealed, TEXT, out, &size);
    OK(C_DecryptMessage, s, WITH(made), text, 5, sealed, TEXT, out, &size);
    HOLDS(size == TEXT && memcmp(out, text, TEXT) == 0);
    IS(CKR_AEAD_DECRYPT_FAILED, C_DecryptMessage, s, WITH(made), text, 4, sealed, TEXT, out, &size);
    IS(CKR_ENCRYPTED_DATA_LEN_RANGE, C_DecryptMessage, s, WITH(made), text, 5, sealed, ~(CK_ULONG)0, out, &size);
    IS(CKR_MECHANISM_PARAM_INVALID, C_DecryptMessageBegin, s, WITH(bad), text, 5);
    OK(C_DecryptMessageBegin, s, WITH(made), text, 5);
    IS(CKR_OPERATION_ACTIVE, C_DecryptMessageBegin, s, WITH(made), text, 5);
    IS(CKR_OPERATION_ACTIVE, C_DecryptMessage, s, WITH(made), text, 5, sealed, TEXT, out, &size);
    IS(CKR_OPERATION_ACTIVE, C_MessageDecryptFinal, s);
    IS(CKR_MECHANISM_PARAM_INVALID, C_DecryptMessageNext, s, WITH(bad), sealed, TEXT, out, &size, 0);
    OK(C_DecryptMessageBegin, s, WITH(made), text, 5);
    IS(CKR_ENCRYPTED_DATA_LEN_RANGE, C_DecryptMessageNext, s, WITH(made), sealed, ~(CK_ULONG)0, out, &size, 0);
    OK(C_DecryptMessageBegin, s, WITH(made), text, 5);
    OK(C_DecryptMessageNext, s, WITH(made), sealed, 20, out, &size, 0);
    HOLDS(size == 0); /* no output before the tag is verified */
    size = 1;
    IS(CKR_BUFFER_TOO_SMALL, C_DecryptMessageNext, s, WITH(made), sealed + 20, TEXT - 20, out, &size, CKF_END_OF_MESSAGE);
    OK(C_DecryptMessageNext, s, WITH(made), sealed + 20, TEXT - 20, out, &size, CKF_END_OF_MESSAGE);
    HOLDS(size == TEXT && memcmp(out, text, TEXT) == 0);
    OK(C_DecryptMessageBegin, s, WITH(made), text, 5);
    IS(CKR_AEAD_DECRYPT_FAILED, C_DecryptMessageNext, s, WITH(made), sealed, 20, out, &size, CKF_END_OF_MESSAGE);
    OK(C_MessageDecryptFinal, s);
}

static void signs(CK_SESSION_HANDLE s, CK_OBJECT_HANDLE idle) {
    CK_MECHANISM odd = {CKM_SHA256_HMAC_GENERAL, iv, 3}, rsa = {CKM_RSA_PKCS, NULL, 0};
    CK_BYTE signature[32], long_text[300] = {0};
    CK_ULONG size = 1;
    IS(CKR_OPERATION_NOT_INITIALIZED, C_SignMessage, s, NULL, 0, text, TEXT, signature, &size);
    IS(CKR_OPERATION_NOT_INITIALIZED, C_SignMessageBegin, s, NULL, 0);
    IS(CKR_OPERATION_NOT_INITIALIZED, C_SignMessageNext, s, NULL, 0, text, TEXT, signature, &size);
    IS(CKR_OPERATION_NOT_INITIALIZED, C_MessageSignFinal, s);
    IS(CKR_MECHANISM_PARAM_INVALID, C_MessageSignInit, s, &odd, keys.secret);
    OK(C_MessageSignInit, s, &rsa, keys.rsa_private);
    IS(CKR_DATA_LEN_RANGE, C_SignMessage, s, NULL, 0, long_text, 246, out, &(CK_ULONG){256});
    OK(C_MessageSignFinal, s);
    REFUSES(C_MessageSignInit, hmac, keys.secret, keys.aes, idle);
    IS(CKR_MECHANISM_PARAM_INVALID, C_SignMessage, s, WITH(made), text, TEXT, signature, &size);
    IS(CKR_BUFFER_TOO_SMALL, C_SignMessage, s, NULL, 0, text, TEXT, signature, &size);
    OK(C_SignMessage, s, NULL, 0, text, TEXT, signature, &size);
    IS(CKR_MECHANISM_PARAM_INVALID, C_SignMessageBegin, s, WITH(made));
    OK(C_SignMessageBegin, s, NULL, 0);
    IS(CKR_OPERATION_ACTIVE, C_SignMessageBegin, s, NULL, 0);
    IS(CKR_OPERATION_ACTIVE, C_SignMessage, s, NULL, 0, text, TEXT, out, &size);
    IS(CKR_OPERATION_ACTIVE, C_MessageSignFinal, s);
    IS(CKR_MECHANISM_PARAM_INVALID, C_SignMessageNext, s, WITH(made), text, 20, NULL, NULL);
    OK(C_SignMessageBegin, s, NULL, 0);
    IS(CKR_DATA_LEN_RANGE, C_SignMessageNext, s, NULL, 0, text, ~(CK_ULONG)0, NULL, NULL);
    OK(C_SignMessageBegin, s, NULL, 0);
    OK(C_SignMessageNext, s, NULL, 0, text, 20, NULL, NULL);
    size = 1;
    IS(CKR_BUFFER_TOO_SMALL, C_SignMessageNext, s, NULL, 0, text + 20, TEXT - 20, out, &size);
    OK(C_SignMessageNext, s, NULL, 0, text + 20, TEXT - 20, out, &size);
    HOLDS(size == 32 && memcmp(out, signature, 32) == 0);
    OK(C_MessageSignFinal, s);
}

static void verifies(CK_SESSION_HANDLE s, CK_OBJECT_HANDLE idle) {
    CK_MECHANISM odd = {CKM_SHA256_HMAC_GENERAL, iv, 3};
    IS(CKR_OPERATION_NOT_INITIALIZED, C_VerifyMessage, s, NULL, 0, text, TEXT, out, 32);
    IS(CKR_OPERATION_NOT_INITIALIZED, C_VerifyMessageBegin, s, NULL, 0);
    IS(CKR_OPERATION_NOT_INITIALIZED, C_VerifyMessageNext, s, NULL, 0, text, TEXT, out, 32);
    IS(CKR_OPERATION_NOT_INITIALIZED, C_MessageVerifyFinal, s);
    IS(CKR_MECHANISM_PARAM_INVALID, C_MessageVerifyInit, s, &odd, keys.secret);
    REFUSES(C_MessageVerifyInit, hmac, keys.secret, keys.aes, idle);
    OK(C_VerifyMessage, s, NULL, 0, text, TEXT, out, 32);
    IS(CKR_SIGNATURE_INVALID, C_VerifyMessage, s, NULL, 0, text, 5, out, 32);
    IS(CKR_SIGNATURE_LEN_RANGE, C_VerifyMessage, s, NULL, 0, text, TEXT, out, 31);
    IS(CKR_DATA_LEN_RANGE, C_VerifyMessage, s, NULL, 0, text, ~(CK_ULONG)0, out, 32);
    IS(CKR_MECHANISM_PARAM_INVALID, C_VerifyMessage, s, WITH(made), text, TEXT, out, 32);
    IS(CKR_MECHANISM_PARAM_INVALID, C_VerifyMessageBegin, s, WITH(made));
    OK(C_VerifyMessageBegin, s, NULL, 0);
    IS(CKR_OPERATION_ACTIVE, C_VerifyMessageBegin, s, NULL, 0);
    IS(CKR_OPERATION_ACTIVE, C_VerifyMessage, s, NULL, 0, text, TEXT, out, 32);
    IS(CKR_OPERATION_ACTIVE, C_MessageVerifyFinal, s);
    IS(CKR_MECHANISM_PARAM_INVALID, C_VerifyMessageNext, s, WITH(made), text, 20, NULL, 0);
    OK(C_VerifyMessageBegin, s, NULL, 0);
    IS(CKR_DATA_LEN_RANGE, C_VerifyMessageNext, s, NULL, 0, text, ~(CK_ULONG)0, NULL, 0);
    OK(C_VerifyMessageBegin, s, NULL, 0);
    OK(C_VerifyMessageNext, s, NULL, 0, text, 20, NULL, 0);
    OK(C_VerifyMessageNext, s, NULL, 0, text + 20, TEXT - 20, out, 32);
    OK(C_VerifyMessageBegin, s, NULL, 0);
    IS(CKR_SIGNATURE_INVALID, C_VerifyMessageNext, s, NULL, 0, text, 20, out, 32);
    OK(C_VerifyMessageBegin, s, NULL, 0);
    IS(CKR_SIGNATURE_LEN_RANGE, C_VerifyMessageNext, s, NULL, 0, text, TEXT, out, 31);
    OK(C_MessageVerifyFinal, s);
}

void test_messages(void) {
    CK_SESSION_HANDLE s = open_session();
    CK_OBJECT_HANDLE seals_nothing = useless(s, CKM_AES_KEY_GEN, CKA_ENCRYPT, CKA_DECRYPT);
    CK_OBJECT_HANDLE signs_nothing = useless(s, CKM_GENERIC_SECRET_KEY_GEN, CKA_SIGN, CKA_VERIFY);
    encrypts(s, seals_nothing);
    decrypts(s, seals_nothing);
    signs(s, signs_nothing);
    verifies(s, signs_nothing);
    OK(C_CloseSession, s);
}

/*
 * Tests a dual-function call: with one operation missing, after a length query of one, with a short buffer, and in
 * normal use.
 */
#define FEEDS_TWO(update, init_cipher, one_shot, init_other, input, length, too_long) \
    do { \
        size = 1; \
        IS(CKR_OPERATION_NOT_INITIALIZED, update, s, input, length, out, &size); \
        OK(init_cipher, s, &cbc, keys.aes); \
        IS(CKR_OPERATION_NOT_INITIALIZED, update, s, input, length, out, &size); \
        init_other; \
        OK(one_shot, s, input, length, NULL, &size); \
        IS(CKR_OPERATION_ACTIVE, update, s, input, length, out, &size); \
        OK(init_cipher, s, NULL, 0); \
        OK(init_cipher, s, &cbc, keys.aes); \
        IS(too_long, update, s, input, ~(CK_ULONG)0, out, &size); \
        OK(init_cipher, s, &cbc, keys.aes); \
        size = 1; \
        IS(CKR_BUFFER_TOO_SMALL, update, s, input, length, out, &size); \
        OK(update, s, input, length, out, &size); \
        OK(init_cipher, s, NULL, 0); \
    } while (0)

static void feeds_two(CK_SESSION_HANDLE s) {
    CK_BYTE digest[32], other[32];
    CK_ULONG size, cipher_size = sizeof sealed, length = 32;
    OK(C_EncryptInit, s, &cbc, keys.aes);
    OK(C_Encrypt, s, text, 32, sealed, &cipher_size);
    FEEDS_TWO(C_DigestEncryptUpdate, C_EncryptInit, C_Encrypt, OK(C_DigestInit, s, &sha), text, 32, CKR_DATA_LEN_RANGE);
    OK(C_DigestFinal, s, digest, &length);
    FEEDS_TWO(C_DecryptDigestUpdate, C_DecryptInit, C_Decrypt, OK(C_DigestInit, s, &sha), sealed, cipher_size, CKR_ENCRYPTED_DATA_LEN_RANGE);
    OK(C_DigestFinal, s, other, &length);
    HOLDS(memcmp(digest, other, 32) == 0);
    FEEDS_TWO(C_SignEncryptUpdate, C_EncryptInit, C_Encrypt, OK(C_SignInit, s, &hmac, keys.secret), text, 32, CKR_DATA_LEN_RANGE);
    OK(C_SignFinal, s, digest, &length);
    FEEDS_TWO(C_DecryptVerifyUpdate, C_DecryptInit, C_Decrypt, OK(C_VerifyInit, s, &hmac, keys.secret), sealed, cipher_size, CKR_ENCRYPTED_DATA_LEN_RANGE);
    OK(C_VerifyFinal, s, digest, length);
}

void test_states(void) {
    static CK_BYTE large[2 << 20];
    CK_SESSION_HANDLE s = open_session(), other = open_session();
    CK_BYTE state[1000], digest[32], again[32];
    CK_ULONG size = 1, length = 32;
    feeds_two(s);
    IS(CKR_OPERATION_NOT_INITIALIZED, C_GetOperationState, s, state, &size);
    OK(C_DigestInit, s, &sha);
    OK(C_DigestUpdate, s, text, 20);
    IS(CKR_BUFFER_TOO_SMALL, C_GetOperationState, s, state, &size);
    OK(C_GetOperationState, s, state, &size);
    OK(C_DigestUpdate, s, text + 20, 5);
    OK(C_DigestFinal, s, digest, &length);
    IS(CKR_KEY_NOT_NEEDED, C_SetOperationState, other, state, size, keys.aes, 0);
    IS(CKR_SAVED_STATE_INVALID, C_SetOperationState, other, state, size - 1, 0, 0);
    OK(C_SetOperationState, other, state, size, 0, 0);
    OK(C_DigestUpdate, other, text + 20, 5);
    OK(C_DigestFinal, other, again, &length);
    HOLDS(memcmp(digest, again, 32) == 0);
    OK(C_SignInit, s, &hmac, keys.secret);
    size = sizeof state;
    OK(C_GetOperationState, s, state, &size);
    IS(CKR_KEY_CHANGED, C_SetOperationState, s, state, size, 0, keys.aes);
    OK(C_SetOperationState, s, state, size, 0, keys.secret);
    OK(C_SignUpdate, s, large, sizeof large);
    IS(CKR_STATE_UNSAVEABLE, C_GetOperationState, s, state, &size);
    OK(C_CloseSession, s);
    OK(C_CloseSession, other);
}
