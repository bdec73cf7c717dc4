/* Private keys that require the PIN for each use: CKA_ALWAYS_AUTHENTICATE and CKU_CONTEXT_SPECIFIC. */
#include <string.h>

#include "conformance.h"

#define LOG_IN(code) IS(code, C_Login, s, CKU_CONTEXT_SPECIFIC, USER_PIN, USER_PIN_SIZE)
#define COUNT(template) (sizeof(template) / sizeof *(template))
#define FLAG(type, value) {type, &(value), sizeof(value)}

static CK_BBOOL yes = CK_TRUE, no = CK_FALSE;
static CK_MECHANISM rsa = {CKM_RSA_PKCS, NULL, 0}, hashes = {CKM_SHA256_RSA_PKCS, NULL, 0};
static CK_BYTE text[1 << 21], out[256], sealed[256];
static CK_ULONG size;

static void makes(CK_SESSION_HANDLE s, CK_OBJECT_HANDLE *public_key, CK_OBJECT_HANDLE *private_key) {
    CK_ULONG bits = 2048;
    CK_BBOOL asks = CK_FALSE;
    CK_MECHANISM pair = {CKM_RSA_PKCS_KEY_PAIR_GEN, NULL, 0};
    CK_ATTRIBUTE public[] = {{CKA_MODULUS_BITS, &bits, sizeof bits}, FLAG(CKA_ENCRYPT, yes), FLAG(CKA_VERIFY, yes)};
    CK_ATTRIBUTE private[] = {
        FLAG(CKA_ALWAYS_AUTHENTICATE, yes), FLAG(CKA_TOKEN, yes), FLAG(CKA_SIGN, yes), FLAG(CKA_SIGN_RECOVER, yes),
        FLAG(CKA_DECRYPT, yes), FLAG(CKA_UNWRAP, yes), FLAG(CKA_EXTRACTABLE, yes), FLAG(CKA_PRIVATE, no),
    };
    CK_ATTRIBUTE read = FLAG(CKA_ALWAYS_AUTHENTICATE, asks), off = FLAG(CKA_ALWAYS_AUTHENTICATE, no);
    IS(CKR_TEMPLATE_INCONSISTENT, C_GenerateKeyPair, s, &pair, public, COUNT(public), private, COUNT(private), public_key, private_key);
    OK(C_GenerateKeyPair, s, &pair, public, COUNT(public), private, COUNT(private) - 1, public_key, private_key);
    OK(C_GetAttributeValue, s, *private_key, &read, 1);
    HOLDS(asks == CK_TRUE);
    IS(CKR_ATTRIBUTE_READ_ONLY, C_SetAttributeValue, s, *private_key, &off, 1);
}

static void signs(CK_SESSION_HANDLE s, CK_OBJECT_HANDLE key) {
    LOG_IN(CKR_OPERATION_NOT_INITIALIZED);
    OK(C_SignInit, s, &rsa, keys.rsa_private);
    LOG_IN(CKR_OPERATION_NOT_INITIALIZED); /* that key needs no PIN, and its operation stays active */
    size = sizeof out;
    OK(C_Sign, s, text, 32, out, &size);
    OK(C_SignInit, s, &rsa, key);
    IS(CKR_USER_NOT_LOGGED_IN, C_Sign, s, text, 32, out, &size);
    OK(C_SignInit, s, &rsa, key);
    IS(CKR_PIN_INCORRECT, C_Login, s, CKU_CONTEXT_SPECIFIC, SO_PIN, SO_PIN_SIZE);
    LOG_IN(CKR_OK);
    OK(C_Sign, s, text, 32, NULL, &size);
    size = 1;
    IS(CKR_BUFFER_TOO_SMALL, C_Sign, s, text, 32, out, &size);
    OK(C_Sign, s, text, 32, out, &size);
    OK(C_SignInit, s, &rsa, key);
    IS(CKR_USER_NOT_LOGGED_IN, C_Sign, s, text, 32, out, &size);
    OK(C_SignRecoverInit, s, &rsa, key);
    IS(CKR_USER_NOT_LOGGED_IN, C_SignRecover, s, text, 32, out, &size);
    OK(C_SignRecoverInit, s, &rsa, key);
    OK(C_LoginUser, s, CKU_CONTEXT_SPECIFIC, USER_PIN, USER_PIN_SIZE, NULL, 0);
    OK(C_SignRecover, s, text, 32, out, &size);
}

/* Small input is sent with the final call; large input is sent earlier. */
static void signs_in_parts(CK_SESSION_HANDLE s, CK_OBJECT_HANDLE public_key, CK_OBJECT_HANDLE key) {
    OK(C_SignInit, s, &hashes, key);
    OK(C_SignUpdate, s, text, 32);
    IS(CKR_USER_NOT_LOGGED_IN, C_SignFinal, s, out, &size);
    OK(C_SignInit, s, &hashes, key);
    IS(CKR_USER_NOT_LOGGED_IN, C_SignUpdate, s, text, sizeof text);
    for (CK_ULONG length = 32; length <= sizeof text; length += sizeof text - 32) {
        OK(C_SignInit, s, &hashes, key);
        LOG_IN(CKR_OK);
        OK(C_SignUpdate, s, text, length);
        size = sizeof out;
        OK(C_SignFinal, s, out, &size);
        OK(C_VerifyInit, s, &hashes, public_key);
        OK(C_VerifyUpdate, s, text, length);
        OK(C_VerifyFinal, s, out, size);
    }
}

static void signs_messages(CK_SESSION_HANDLE s, CK_OBJECT_HANDLE key) {
    OK(C_MessageSignInit, s, &hashes, key);
    LOG_IN(CKR_OK);
    OK(C_SignMessage, s, NULL, 0, text, 32, NULL, &size);
    OK(C_SignMessage, s, NULL, 0, text, 32, out, &size);
    IS(CKR_USER_NOT_LOGGED_IN, C_SignMessage, s, NULL, 0, text, 32, out, &size);
    OK(C_SignMessageBegin, s, NULL, 0);
    IS(CKR_USER_NOT_LOGGED_IN, C_SignMessageNext, s, NULL, 0, text, 32, out, &size);
    OK(C_SignMessageBegin, s, NULL, 0);
    LOG_IN(CKR_OK);
    OK(C_SignMessageNext, s, NULL, 0, text, 32, out, &size);
    OK(C_MessageSignFinal, s);
}

static void decrypts(CK_SESSION_HANDLE s, CK_OBJECT_HANDLE public_key, CK_OBJECT_HANDLE key) {
    CK_ULONG length = sizeof sealed;
    OK(C_EncryptInit, s, &rsa, public_key);
    OK(C_Encrypt, s, (CK_BYTE *)"secret", 6, sealed, &length);
    OK(C_DecryptInit, s, &rsa, key);
    IS(CKR_USER_NOT_LOGGED_IN, C_Decrypt, s, sealed, length, out, &size);
    OK(C_DecryptInit, s, &rsa, key);
    LOG_IN(CKR_OK);
    size = 1; /* the plaintext is kept until the buffer is large enough */
    IS(CKR_BUFFER_TOO_SMALL, C_Decrypt, s, sealed, length, out, &size);
    size = sizeof out;
    OK(C_Decrypt, s, sealed, length, out, &size);
    HOLDS(size == 6 && memcmp(out, "secret", 6) == 0);
}

/* These functions have no Init call that a context-specific login could follow. */
static void does_nothing_else(CK_SESSION_HANDLE s, CK_OBJECT_HANDLE key) {
    CK_OBJECT_CLASS class = CKO_SECRET_KEY;
    CK_KEY_TYPE type = CKK_AES;
    CK_ATTRIBUTE template[] = {FLAG(CKA_CLASS, class), FLAG(CKA_KEY_TYPE, type)};
    CK_MECHANISM wraps = {CKM_AES_KEY_WRAP_KWP, NULL, 0}, aes = {CKM_AES_KEY_GEN, NULL, 0};
    CK_ULONG sixteen = 16;
    CK_ATTRIBUTE wrapping[] = {{CKA_VALUE_LEN, &sixteen, sizeof sixteen}, FLAG(CKA_WRAP, yes)};
    CK_OBJECT_HANDLE made;
    IS(CKR_USER_NOT_LOGGED_IN, C_UnwrapKey, s, &rsa, key, sealed, sizeof sealed, template, COUNT(template), &made);
    OK(C_GenerateKey, s, &aes, wrapping, COUNT(wrapping), &made);
    IS(CKR_KEY_NOT_WRAPPABLE, C_WrapKey, s, &wraps, made, key, NULL, &size);
    IS(CKR_ACTION_PROHIBITED, C_CopyObject, s, key, NULL, 0, &made);
}

void test_reauthentication(void) {
    CK_SESSION_HANDLE s = open_session();
    CK_OBJECT_HANDLE public_key = 0, key = 0;
    makes(s, &public_key, &key);
    signs(s, key);
    signs_in_parts(s, public_key, key);
    signs_messages(s, key);
    decrypts(s, public_key, key);
    does_nothing_else(s, key);
    OK(C_DestroyObject, s, key);
    OK(C_CloseSession, s);
}
