/* Key generation, and creating, copying, reading, changing, finding and destroying objects. */
#include <string.h>

#include "conformance.h"

static CK_BBOOL yes = CK_TRUE, no = CK_FALSE;
static CK_ULONG sixteen = 16, bits = 2048;
static CK_BYTE p256[] = {6, 8, 0x2a, 0x86, 0x48, 0xce, 0x3d, 3, 1, 7};
static CK_BYTE p256t1[] = {6, 9, 0x2b, 0x24, 3, 3, 2, 8, 1, 1, 8}; /* a Brainpool curve, which no token supports */

#define COUNT(template) (sizeof(template) / sizeof *(template))
#define FLAG(type, value) {type, &(value), sizeof(value)}

static void pair(CK_SESSION_HANDLE s, CK_MECHANISM_TYPE type, CK_ATTRIBUTE *public, CK_ULONG count, CK_OBJECT_HANDLE *public_key, CK_OBJECT_HANDLE *private_key) {
    CK_MECHANISM mechanism = {type, NULL, 0};
    CK_ATTRIBUTE private[] = {FLAG(CKA_TOKEN, yes), FLAG(CKA_SIGN, yes), FLAG(CKA_SIGN_RECOVER, yes)};
    OK(C_GenerateKeyPair, s, &mechanism, public, count, private, COUNT(private), public_key, private_key);
}

static void makes_pairs(CK_SESSION_HANDLE s, CK_SESSION_HANDLE read_only) {
    CK_MECHANISM ec = {CKM_EC_KEY_PAIR_GEN, NULL, 0}, rsa = {CKM_RSA_PKCS_KEY_PAIR_GEN, NULL, 0}, aes = {CKM_AES_KEY_GEN, NULL, 0};
    CK_ATTRIBUTE for_rsa[] = {{CKA_MODULUS_BITS, &bits, sizeof bits}, FLAG(CKA_TOKEN, yes), FLAG(CKA_VERIFY, yes), FLAG(CKA_VERIFY_RECOVER, yes)};
    CK_ATTRIBUTE for_ec[] = {{CKA_EC_PARAMS, p256, sizeof p256}, FLAG(CKA_TOKEN, yes), FLAG(CKA_VERIFY, yes)};
    CK_ATTRIBUTE other[] = {{CKA_EC_PARAMS, p256t1, sizeof p256t1}}, point[] = {for_ec[0], {CKA_EC_POINT, p256, 3}};
    CK_ATTRIBUTE unknown[] = {for_ec[0], {0x7fffffff, p256, 3}}, bad[] = {for_ec[0], {CKA_TOKEN, p256, 3}}, twisted[] = {for_ec[0], {CKA_KEY_TYPE, &bits, sizeof(CK_ULONG)}};
    CK_ATTRIBUTE rsa_type[] = {for_ec[0], {CKA_KEY_TYPE, &(CK_KEY_TYPE){CKK_RSA}, sizeof(CK_ULONG)}};
    CK_OBJECT_HANDLE a, b;
    pair(s, CKM_RSA_PKCS_KEY_PAIR_GEN, for_rsa, COUNT(for_rsa), &keys.rsa_public, &keys.rsa_private);
    pair(s, CKM_EC_KEY_PAIR_GEN, for_ec, COUNT(for_ec), &keys.ec_public, &keys.ec_private);
    IS(CKR_TEMPLATE_INCOMPLETE, C_GenerateKeyPair, s, &rsa, NULL, 0, NULL, 0, &a, &b);
    IS(CKR_CURVE_NOT_SUPPORTED, C_GenerateKeyPair, s, &ec, other, 1, NULL, 0, &a, &b);
    IS(CKR_MECHANISM_INVALID, C_GenerateKeyPair, s, &aes, for_ec, 1, NULL, 0, &a, &b);
    IS(CKR_ATTRIBUTE_READ_ONLY, C_GenerateKeyPair, s, &ec, point, 2, NULL, 0, &a, &b);
    IS(CKR_ATTRIBUTE_TYPE_INVALID, C_GenerateKeyPair, s, &ec, unknown, 2, NULL, 0, &a, &b);
    IS(CKR_ATTRIBUTE_VALUE_INVALID, C_GenerateKeyPair, s, &ec, bad, 2, NULL, 0, &a, &b);
    IS(CKR_ATTRIBUTE_VALUE_INVALID, C_GenerateKeyPair, s, &ec, twisted, 2, NULL, 0, &a, &b);
    IS(CKR_TEMPLATE_INCONSISTENT, C_GenerateKeyPair, s, &ec, rsa_type, 2, NULL, 0, &a, &b);
    IS(CKR_SESSION_READ_ONLY, C_GenerateKeyPair, read_only, &ec, for_ec, 2, NULL, 0, &a, &b);
}

static void makes_secret_keys(CK_SESSION_HANDLE s, CK_SESSION_HANDLE read_only) {
    CK_MECHANISM aes = {CKM_AES_KEY_GEN, NULL, 0}, secret = {CKM_GENERIC_SECRET_KEY_GEN, NULL, 0}, sha = {CKM_SHA256, NULL, 0};
    CK_ATTRIBUTE length = {CKA_VALUE_LEN, &sixteen, sizeof sixteen};
    CK_ATTRIBUTE for_aes[] = {length, FLAG(CKA_TOKEN, yes), FLAG(CKA_ENCRYPT, yes), FLAG(CKA_DECRYPT, yes)};
    CK_ATTRIBUTE for_secret[] = {length, FLAG(CKA_TOKEN, yes), FLAG(CKA_SIGN, yes), FLAG(CKA_VERIFY, yes)};
    CK_ATTRIBUTE value[] = {length, {CKA_VALUE, p256, 3}}, unknown[] = {length, {0x7fffffff, p256, 3}}, bad[] = {length, {CKA_TOKEN, p256, 3}};
    CK_ATTRIBUTE rsa_type[] = {length, {CKA_KEY_TYPE, &(CK_KEY_TYPE){CKK_RSA}, sizeof(CK_ULONG)}};
    CK_OBJECT_HANDLE key;
    OK(C_GenerateKey, s, &aes, for_aes, COUNT(for_aes), &keys.aes);
    OK(C_GenerateKey, s, &secret, for_secret, COUNT(for_secret), &keys.secret);
    IS(CKR_TEMPLATE_INCOMPLETE, C_GenerateKey, s, &aes, NULL, 0, &key);
    IS(CKR_MECHANISM_INVALID, C_GenerateKey, s, &sha, for_aes, 1, &key);
    IS(CKR_ATTRIBUTE_READ_ONLY, C_GenerateKey, s, &aes, value, 2, &key);
    IS(CKR_ATTRIBUTE_TYPE_INVALID, C_GenerateKey, s, &aes, unknown, 2, &key);
    IS(CKR_ATTRIBUTE_VALUE_INVALID, C_GenerateKey, s, &aes, bad, 2, &key);
    IS(CKR_TEMPLATE_INCONSISTENT, C_GenerateKey, s, &aes, rsa_type, 2, &key);
    IS(CKR_SESSION_READ_ONLY, C_GenerateKey, read_only, &aes, for_aes, 2, &key);
}

/* A key's attributes restrict its use. */
static void keeps_to_its_attributes(CK_SESSION_HANDLE s) {
    CK_MECHANISM aes = {CKM_AES_KEY_GEN, NULL, 0}, wraps = {CKM_AES_KEY_WRAP, NULL, 0}, ecb = {CKM_AES_ECB, NULL, 0}, cmac = {CKM_AES_CMAC, NULL, 0};
    CK_MECHANISM_TYPE allowed[] = {CKM_AES_CMAC, CKM_AES_GCM}, got[3];
    CK_ATTRIBUTE length = {CKA_VALUE_LEN, &sixteen, sizeof sixteen}, sensitive[] = {FLAG(CKA_SENSITIVE, yes)};
    CK_ATTRIBUTE limited[] = {length, FLAG(CKA_SIGN, yes), FLAG(CKA_ENCRYPT, yes), {CKA_ALLOWED_MECHANISMS, allowed, sizeof allowed}};
    CK_ATTRIBUTE wrapping[] = {length, FLAG(CKA_WRAP, yes), {CKA_WRAP_TEMPLATE, sensitive, sizeof sensitive}};
    CK_ATTRIBUTE torn[] = {length, FLAG(CKA_WRAP, yes), FLAG(CKA_DECRYPT, yes)}, decrypts = FLAG(CKA_DECRYPT, yes);
    CK_ATTRIBUTE open[] = {length, FLAG(CKA_EXTRACTABLE, yes), FLAG(CKA_SENSITIVE, no)}, closed[] = {length, FLAG(CKA_EXTRACTABLE, yes)};
    CK_ATTRIBUTE trusted[] = {length, FLAG(CKA_WRAP, yes), FLAG(CKA_TRUSTED, yes)};
    CK_BYTE wrapped[24], check_value[3];
    CK_BBOOL flag = 7;
    CK_ATTRIBUTE into = {0, &flag, sizeof flag};
    CK_ATTRIBUTE read[] = {{CKA_CHECK_VALUE, check_value, sizeof check_value}, {CKA_ALLOWED_MECHANISMS, got, sizeof got}};
    CK_ATTRIBUTE template = {CKA_WRAP_TEMPLATE, &into, sizeof into};
    CK_ULONG size = sizeof wrapped;
    CK_OBJECT_HANDLE key, one, other;
    OK(C_GenerateKey, s, &aes, limited, COUNT(limited), &key);
    OK(C_GetAttributeValue, s, key, read, COUNT(read));
    HOLDS(read[0].ulValueLen == 3 && read[1].ulValueLen == sizeof allowed && memcmp(got, allowed, sizeof allowed) == 0);
    IS(CKR_KEY_FUNCTION_NOT_PERMITTED, C_EncryptInit, s, &ecb, key);
    OK(C_SignInit, s, &cmac, key);
    OK(C_SignInit, s, NULL, 0);
    OK(C_GenerateKey, s, &aes, wrapping, COUNT(wrapping), &key);
    OK(C_GenerateKey, s, &aes, open, COUNT(open), &one);
    OK(C_GenerateKey, s, &aes, closed, COUNT(closed), &other);
    OK(C_GetAttributeValue, s, key, &template, 1);
    HOLDS(template.ulValueLen == sizeof into && into.type == CKA_SENSITIVE && flag == CK_TRUE);
    IS(CKR_KEY_HANDLE_INVALID, C_WrapKey, s, &wraps, key, one, wrapped, &size);
    OK(C_WrapKey, s, &wraps, key, other, wrapped, &size);
    IS(CKR_ATTRIBUTE_READ_ONLY, C_SetAttributeValue, s, key, &decrypts, 1);
    OK(C_GenerateKey, s, &aes, torn, COUNT(torn), &key);
    IS(CKR_KEY_NOT_WRAPPABLE, C_WrapKey, s, &wraps, key, other, wrapped, &size);
    IS(CKR_ATTRIBUTE_READ_ONLY, C_GenerateKey, s, &aes, trusted, COUNT(trusted), &key);
}

void test_keys(void) {
    CK_SESSION_HANDLE s = open_session(), read_only;
    CK_MECHANISM aes = {CKM_AES_KEY_GEN, NULL, 0}, ec = {CKM_EC_KEY_PAIR_GEN, NULL, 0};
    CK_ATTRIBUTE length = {CKA_VALUE_LEN, &sixteen, sizeof sixteen}, curve = {CKA_EC_PARAMS, p256, sizeof p256};
    CK_ATTRIBUTE private[] = {length, FLAG(CKA_PRIVATE, yes)};
    CK_OBJECT_HANDLE a, b;
    OK(C_OpenSession, slot, CKF_SERIAL_SESSION, NULL, NULL, &read_only);
    makes_pairs(s, read_only);
    makes_secret_keys(s, read_only);
    keeps_to_its_attributes(s);
    OK(C_Logout, s);
    OK(C_GenerateKey, s, &aes, &length, 1, &a); /* a public session object */
    IS(CKR_USER_NOT_LOGGED_IN, C_GenerateKey, s, &aes, private, 2, &a);
    IS(CKR_USER_NOT_LOGGED_IN, C_GenerateKeyPair, s, &ec, &curve, 1, private + 1, 1, &a, &b);
    OK(C_CloseAllSessions, slot);
}

static CK_OBJECT_HANDLE create(CK_SESSION_HANDLE s, CK_ATTRIBUTE_TYPE flag) {
    CK_OBJECT_CLASS class = CKO_DATA;
    CK_ATTRIBUTE template[] = {{CKA_CLASS, &class, sizeof class}, {CKA_LABEL, "data", 4}, {CKA_VALUE, "value", 5}, FLAG(flag, no)};
    CK_OBJECT_HANDLE object = 0;
    OK(C_CreateObject, s, template, COUNT(template), &object);
    return object;
}

static void creates(CK_SESSION_HANDLE s, CK_SESSION_HANDLE read_only) {
    CK_OBJECT_CLASS data = CKO_DATA, public = CKO_PUBLIC_KEY, secret = CKO_SECRET_KEY;
    CK_KEY_TYPE ec = CKK_EC;
    CK_ATTRIBUTE class = {CKA_CLASS, &data, sizeof data}, of_secret = {CKA_CLASS, &secret, sizeof secret};
    CK_ATTRIBUTE unique[] = {class, {CKA_UNIQUE_ID, "x", 1}}, modulus[] = {class, {CKA_MODULUS, "x", 1}}, bad[] = {class, {CKA_TOKEN, "xyz", 3}};
    CK_ATTRIBUTE twice[] = {class, {CKA_LABEL, "a", 1}, {CKA_LABEL, "b", 1}}, token[] = {class, FLAG(CKA_TOKEN, yes)};
    CK_ATTRIBUTE curve[] = {{CKA_CLASS, &public, sizeof public}, {CKA_KEY_TYPE, &ec, sizeof ec}, {CKA_EC_PARAMS, p256t1, sizeof p256t1}, {CKA_EC_POINT, "x", 1}};
    CK_OBJECT_HANDLE object;
    keys.data = create(s, CKA_TOKEN);
    IS(CKR_TEMPLATE_INCOMPLETE, C_CreateObject, s, &of_secret, 1, &object);
    IS(CKR_ATTRIBUTE_READ_ONLY, C_CreateObject, s, unique, 2, &object);
    IS(CKR_ATTRIBUTE_TYPE_INVALID, C_CreateObject, s, modulus, 2, &object);
    IS(CKR_ATTRIBUTE_VALUE_INVALID, C_CreateObject, s, bad, 2, &object);
    IS(CKR_TEMPLATE_INCONSISTENT, C_CreateObject, s, twice, 3, &object);
    IS(CKR_CURVE_NOT_SUPPORTED, C_CreateObject, s, curve, COUNT(curve), &object);
    IS(CKR_SESSION_READ_ONLY, C_CreateObject, read_only, token, 2, &object);
}

static void copies(CK_SESSION_HANDLE s, CK_SESSION_HANDLE read_only) {
    CK_ATTRIBUTE label = {CKA_LABEL, "copy", 4}, value = {CKA_VALUE, "other", 5}, modulus = {CKA_MODULUS, "x", 1}, bad = {CKA_TOKEN, "xyz", 3};
    CK_ATTRIBUTE token = FLAG(CKA_TOKEN, yes), public = FLAG(CKA_PRIVATE, no);
    CK_OBJECT_HANDLE copy;
    CK_ULONG size = 0, other = 0;
    OK(C_CopyObject, s, keys.data, &label, 1, &copy);
    OK(C_GetObjectSize, s, keys.data, &size);
    OK(C_GetObjectSize, s, copy, &other);
    HOLDS(size > 0 && size == other);
    IS(CKR_OBJECT_HANDLE_INVALID, C_GetObjectSize, s, NO_OBJECT, &size);
    OK(C_DestroyObject, s, copy);
    IS(CKR_OBJECT_HANDLE_INVALID, C_DestroyObject, s, copy);
    IS(CKR_OBJECT_HANDLE_INVALID, C_CopyObject, s, copy, &label, 1, &copy);
    IS(CKR_ATTRIBUTE_READ_ONLY, C_CopyObject, s, keys.data, &value, 1, &copy);
    IS(CKR_ATTRIBUTE_TYPE_INVALID, C_CopyObject, s, keys.data, &modulus, 1, &copy);
    IS(CKR_ATTRIBUTE_VALUE_INVALID, C_CopyObject, s, keys.data, &bad, 1, &copy);
    IS(CKR_TEMPLATE_INCONSISTENT, C_CopyObject, s, keys.aes, &public, 1, &copy);
    IS(CKR_SESSION_READ_ONLY, C_CopyObject, read_only, keys.data, &token, 1, &copy);
    IS(CKR_ACTION_PROHIBITED, C_CopyObject, s, create(s, CKA_COPYABLE), &label, 1, &copy);
}

static void changes(CK_SESSION_HANDLE s, CK_SESSION_HANDLE read_only) {
    CK_BYTE memory[64];
    CK_ATTRIBUTE label = {CKA_LABEL, "new", 3}, value = {CKA_VALUE, "other", 5}, modulus = {CKA_MODULUS, "x", 1}, bad = {CKA_PRIVATE, "xyz", 3};
    CK_ATTRIBUTE twice[] = {{CKA_LABEL, "a", 1}, {CKA_LABEL, "b", 1}};
    CK_ATTRIBUTE read[] = {{CKA_LABEL, memory, sizeof memory}}, sensitive = {CKA_VALUE, memory, sizeof memory}, small = {CKA_LABEL, memory, 1};
    OK(C_SetAttributeValue, s, keys.data, &label, 1);
    OK(C_GetAttributeValue, s, keys.data, read, 1);
    HOLDS(read[0].ulValueLen == 3 && memcmp(memory, "new", 3) == 0);
    IS(CKR_BUFFER_TOO_SMALL, C_GetAttributeValue, s, keys.data, &small, 1);
    IS(CKR_ATTRIBUTE_SENSITIVE, C_GetAttributeValue, s, keys.aes, &sensitive, 1);
    IS(CKR_ATTRIBUTE_TYPE_INVALID, C_GetAttributeValue, s, keys.data, &modulus, 1);
    IS(CKR_OBJECT_HANDLE_INVALID, C_GetAttributeValue, s, NO_OBJECT, read, 1);
    modulus = (CK_ATTRIBUTE){CKA_MODULUS, "x", 1};
    IS(CKR_ATTRIBUTE_READ_ONLY, C_SetAttributeValue, s, keys.data, &value, 1);
    IS(CKR_ATTRIBUTE_TYPE_INVALID, C_SetAttributeValue, s, keys.data, &modulus, 1);
    IS(CKR_ATTRIBUTE_VALUE_INVALID, C_SetAttributeValue, s, keys.data, &bad, 1);
    IS(CKR_TEMPLATE_INCONSISTENT, C_SetAttributeValue, s, keys.data, twice, 2);
    IS(CKR_OBJECT_HANDLE_INVALID, C_SetAttributeValue, s, NO_OBJECT, &label, 1);
    IS(CKR_SESSION_READ_ONLY, C_SetAttributeValue, read_only, keys.aes, &label, 1);
    IS(CKR_SESSION_READ_ONLY, C_DestroyObject, read_only, keys.aes);
    IS(CKR_ACTION_PROHIBITED, C_SetAttributeValue, s, create(s, CKA_MODIFIABLE), &label, 1);
    IS(CKR_ACTION_PROHIBITED, C_DestroyObject, s, create(s, CKA_DESTROYABLE));
}

static void finds(CK_SESSION_HANDLE s) {
    CK_OBJECT_HANDLE found[2];
    CK_ULONG count = 7;
    CK_ATTRIBUTE label = {CKA_LABEL, "new", 3};
    IS(CKR_OPERATION_NOT_INITIALIZED, C_FindObjects, s, found, 2, &count);
    OK(C_FindObjectsInit, s, &label, 1);
    IS(CKR_OPERATION_ACTIVE, C_FindObjectsInit, s, &label, 1);
    OK(C_FindObjects, s, found, 2, &count);
    HOLDS(count == 1 && found[0] == keys.data);
    OK(C_FindObjects, s, found, 2, &count);
    HOLDS(count == 0);
    OK(C_FindObjectsFinal, s);
    IS(CKR_OPERATION_NOT_INITIALIZED, C_FindObjectsFinal, s);
}

void test_objects(void) {
    CK_SESSION_HANDLE s = open_session(), read_only;
    CK_OBJECT_CLASS data = CKO_DATA;
    CK_ATTRIBUTE private[] = {{CKA_CLASS, &data, sizeof data}, FLAG(CKA_PRIVATE, yes)};
    OK(C_OpenSession, slot, CKF_SERIAL_SESSION, NULL, NULL, &read_only);
    creates(s, read_only);
    copies(s, read_only);
    changes(s, read_only);
    finds(s);
    OK(C_Logout, s);
    CK_OBJECT_HANDLE object;
    IS(CKR_USER_NOT_LOGGED_IN, C_CreateObject, s, private, 2, &object);
    OK(C_CloseAllSessions, slot);
}
