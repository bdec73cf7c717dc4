/* Key wrapping, unwrapping and derivation. */
#include <string.h>

#include "conformance.h"

static CK_BBOOL yes = CK_TRUE;
static CK_ULONG sixteen = 16;
static CK_OBJECT_CLASS secret_key = CKO_SECRET_KEY;
static CK_KEY_TYPE aes_type = CKK_AES;
static CK_MECHANISM wraps = {CKM_AES_KEY_WRAP, NULL, 0}, sha = {CKM_SHA256, NULL, 0};

#define FLAG(type) {type, &yes, sizeof yes}

/* Generates a 16-byte key with two additional usage flags. */
static CK_OBJECT_HANDLE able(CK_SESSION_HANDLE s, CK_MECHANISM_TYPE type, CK_ATTRIBUTE_TYPE one, CK_ATTRIBUTE_TYPE another) {
    CK_MECHANISM generate = {type, NULL, 0};
    CK_ATTRIBUTE template[] = {{CKA_VALUE_LEN, &sixteen, sizeof sixteen}, FLAG(one), FLAG(another)};
    CK_OBJECT_HANDLE key = 0;
    OK(C_GenerateKey, s, &generate, template, 3, &key);
    return key;
}

static void wraps_and_unwraps(CK_SESSION_HANDLE s) {
    CK_MECHANISM odd = {CKM_AES_KEY_WRAP, &sixteen, 3};
    CK_OBJECT_HANDLE wrapping = able(s, CKM_AES_KEY_GEN, CKA_WRAP, CKA_UNWRAP), key = able(s, CKM_AES_KEY_GEN, CKA_EXTRACTABLE, CKA_ENCRYPT), back;
    CK_ATTRIBUTE template[] = {{CKA_CLASS, &secret_key, sizeof secret_key}, {CKA_KEY_TYPE, &aes_type, sizeof aes_type}};
    CK_BYTE wrapped[64];
    CK_ULONG size = 1;
    IS(CKR_MECHANISM_INVALID, C_WrapKey, s, &sha, wrapping, key, wrapped, &size);
    IS(CKR_MECHANISM_PARAM_INVALID, C_WrapKey, s, &odd, wrapping, key, wrapped, &size);
    IS(CKR_WRAPPING_KEY_HANDLE_INVALID, C_WrapKey, s, &wraps, NO_OBJECT, key, wrapped, &size);
    IS(CKR_WRAPPING_KEY_TYPE_INCONSISTENT, C_WrapKey, s, &wraps, keys.secret, key, wrapped, &size);
    IS(CKR_KEY_HANDLE_INVALID, C_WrapKey, s, &wraps, wrapping, NO_OBJECT, wrapped, &size);
    IS(CKR_KEY_UNEXTRACTABLE, C_WrapKey, s, &wraps, wrapping, keys.aes, wrapped, &size);
    IS(CKR_BUFFER_TOO_SMALL, C_WrapKey, s, &wraps, wrapping, key, wrapped, &size);
    HOLDS(size == 24);
    OK(C_WrapKey, s, &wraps, wrapping, key, wrapped, &size);

    IS(CKR_MECHANISM_INVALID, C_UnwrapKey, s, &sha, wrapping, wrapped, size, template, 2, &back);
    IS(CKR_MECHANISM_PARAM_INVALID, C_UnwrapKey, s, &odd, wrapping, wrapped, size, template, 2, &back);
    IS(CKR_UNWRAPPING_KEY_HANDLE_INVALID, C_UnwrapKey, s, &wraps, NO_OBJECT, wrapped, size, template, 2, &back);
    IS(CKR_UNWRAPPING_KEY_TYPE_INCONSISTENT, C_UnwrapKey, s, &wraps, keys.secret, wrapped, size, template, 2, &back);
    IS(CKR_TEMPLATE_INCOMPLETE, C_UnwrapKey, s, &wraps, wrapping, wrapped, size, template, 1, &back);
    IS(CKR_WRAPPED_KEY_LEN_RANGE, C_UnwrapKey, s, &wraps, wrapping, wrapped, size - 1, template, 2, &back);
    OK(C_UnwrapKey, s, &wraps, wrapping, wrapped, size, template, 2, &back);
    wrapped[3] ^= 1;
    IS(CKR_WRAPPED_KEY_INVALID, C_UnwrapKey, s, &wraps, wrapping, wrapped, size, template, 2, &back);
}

static CK_BYTE vector[12], seal[16], bound[] = "what the key is for";
#define BOUND bound, sizeof bound

/* A readable key: only those can be wrapped with an IV that the application supplies. */
static CK_OBJECT_HANDLE readable_key(CK_SESSION_HANDLE s) {
    CK_MECHANISM aes = {CKM_AES_KEY_GEN, NULL, 0};
    CK_BBOOL on = CK_TRUE, off = CK_FALSE;
    CK_ATTRIBUTE template[] = {{CKA_VALUE_LEN, &sixteen, sizeof sixteen}, {CKA_EXTRACTABLE, &on, sizeof on}, {CKA_ENCRYPT, &on, sizeof on}, {CKA_SENSITIVE, &off, sizeof off}};
    CK_OBJECT_HANDLE key = NO_OBJECT;
    OK(C_GenerateKey, s, &aes, template, 4, &key);
    return key;
}

/* For both mechanisms: the token generates the IV, and unwrapping requires the same IV, tag and associated data. */
static void seals_and_opens(CK_SESSION_HANDLE s, CK_MECHANISM *made, CK_MECHANISM *counted, CK_MECHANISM *bad) {
    CK_OBJECT_HANDLE wrapping = able(s, CKM_AES_KEY_GEN, CKA_WRAP, CKA_UNWRAP), key = readable_key(s), back;
    CK_ATTRIBUTE template[] = {{CKA_CLASS, &secret_key, sizeof secret_key}, {CKA_KEY_TYPE, &aes_type, sizeof aes_type}, {CKA_VALUE, "x", 1}};
    CK_BYTE wrapped[64], first[12];
    CK_ULONG size = 1;
    IS(CKR_MECHANISM_INVALID, C_WrapKeyAuthenticated, s, &wraps, wrapping, key, BOUND, wrapped, &size);
    IS(CKR_MECHANISM_PARAM_INVALID, C_WrapKeyAuthenticated, s, bad, wrapping, key, BOUND, wrapped, &size);
    IS(CKR_MECHANISM_PARAM_INVALID, C_WrapKeyAuthenticated, s, counted, wrapping, key, BOUND, wrapped, &size);
    IS(CKR_WRAPPING_KEY_HANDLE_INVALID, C_WrapKeyAuthenticated, s, made, NO_OBJECT, key, BOUND, wrapped, &size);
    IS(CKR_WRAPPING_KEY_TYPE_INCONSISTENT, C_WrapKeyAuthenticated, s, made, keys.secret, key, BOUND, wrapped, &size);
    IS(CKR_KEY_FUNCTION_NOT_PERMITTED, C_WrapKeyAuthenticated, s, made, key, key, BOUND, wrapped, &size);
    IS(CKR_KEY_HANDLE_INVALID, C_WrapKeyAuthenticated, s, made, wrapping, NO_OBJECT, BOUND, wrapped, &size);
    IS(CKR_KEY_NOT_WRAPPABLE, C_WrapKeyAuthenticated, s, made, wrapping, keys.ec_public, BOUND, wrapped, &size);
    IS(CKR_KEY_UNEXTRACTABLE, C_WrapKeyAuthenticated, s, made, wrapping, keys.aes, BOUND, wrapped, &size);
    memset(vector, 0, sizeof vector);
    IS(CKR_BUFFER_TOO_SMALL, C_WrapKeyAuthenticated, s, made, wrapping, key, BOUND, wrapped, &size);
    HOLDS(size == 16 && memcmp(vector, (CK_BYTE[12]){0}, 12) == 0);
    OK(C_WrapKeyAuthenticated, s, made, wrapping, key, BOUND, wrapped, &size);
    memcpy(first, vector, sizeof vector);
    OK(C_WrapKeyAuthenticated, s, made, wrapping, key, BOUND, wrapped, &size);
    HOLDS(memcmp(first, vector, sizeof vector) != 0);

    IS(CKR_MECHANISM_INVALID, C_UnwrapKeyAuthenticated, s, &wraps, wrapping, wrapped, size, template, 2, BOUND, &back);
    IS(CKR_MECHANISM_PARAM_INVALID, C_UnwrapKeyAuthenticated, s, bad, wrapping, wrapped, size, template, 2, BOUND, &back);
    IS(CKR_UNWRAPPING_KEY_HANDLE_INVALID, C_UnwrapKeyAuthenticated, s, made, NO_OBJECT, wrapped, size, template, 2, BOUND, &back);
    IS(CKR_UNWRAPPING_KEY_TYPE_INCONSISTENT, C_UnwrapKeyAuthenticated, s, made, keys.secret, wrapped, size, template, 2, BOUND, &back);
    IS(CKR_KEY_FUNCTION_NOT_PERMITTED, C_UnwrapKeyAuthenticated, s, made, key, wrapped, size, template, 2, BOUND, &back);
    IS(CKR_TEMPLATE_INCOMPLETE, C_UnwrapKeyAuthenticated, s, made, wrapping, wrapped, size, template, 1, BOUND, &back);
    IS(CKR_ATTRIBUTE_READ_ONLY, C_UnwrapKeyAuthenticated, s, made, wrapping, wrapped, size, template, 3, BOUND, &back);
    IS(CKR_WRAPPED_KEY_LEN_RANGE, C_UnwrapKeyAuthenticated, s, made, wrapping, wrapped, 70000, template, 2, BOUND, &back);
    IS(CKR_WRAPPED_KEY_INVALID, C_UnwrapKeyAuthenticated, s, made, wrapping, wrapped, size, template, 2, bound, 4, &back);
    OK(C_UnwrapKeyAuthenticated, s, made, wrapping, wrapped, size, template, 2, BOUND, &back);
    seal[3] ^= 1;
    IS(CKR_WRAPPED_KEY_INVALID, C_UnwrapKeyAuthenticated, s, made, wrapping, wrapped, size, template, 2, BOUND, &back);
}

/* C_WrapKey with a generated IV: the tag follows the wrapped key. */
static void seals_whole(CK_SESSION_HANDLE s, CK_MECHANISM *made) {
    CK_OBJECT_HANDLE wrapping = able(s, CKM_AES_KEY_GEN, CKA_WRAP, CKA_UNWRAP), key = readable_key(s), back;
    CK_ATTRIBUTE template[] = {{CKA_CLASS, &secret_key, sizeof secret_key}, {CKA_KEY_TYPE, &aes_type, sizeof aes_type}};
    CK_BYTE wrapped[64];
    CK_ULONG size = sizeof wrapped;
    memset(vector, 0, sizeof vector);
    OK(C_WrapKey, s, made, wrapping, key, wrapped, &size);
    HOLDS(size == 32 && memcmp(vector, (CK_BYTE[12]){0}, 12) != 0);
    OK(C_UnwrapKey, s, made, wrapping, wrapped, size, template, 2, &back);
    vector[0] ^= 1;
    IS(CKR_WRAPPED_KEY_INVALID, C_UnwrapKey, s, made, wrapping, wrapped, size, template, 2, &back);
}

#define USES(name, type, parameters) CK_MECHANISM name = {type, &(parameters), sizeof(parameters)}

static void authenticates(CK_SESSION_HANDLE s) {
    CK_GCM_MESSAGE_PARAMS gcm = {vector, 12, 0, CKG_GENERATE, seal, 128}, gcm_counter = {vector, 12, 0, CKG_GENERATE_COUNTER, seal, 128},
                          gcm_bad = {vector, 0, 0, CKG_GENERATE, seal, 128};
    CK_CCM_MESSAGE_PARAMS ccm = {0, vector, 12, 0, CKG_GENERATE_RANDOM, seal, 16}, ccm_counter = {0, vector, 12, 0, CKG_GENERATE_COUNTER_XOR, seal, 16},
                          ccm_bad = {0, vector, 12, 0, CKG_GENERATE, NULL, 16};
    CK_GCM_WRAP_PARAMS gcm_whole = {vector, 12, 0, CKG_GENERATE, BOUND, 128};
    CK_CCM_WRAP_PARAMS ccm_whole = {0, vector, 12, 0, CKG_GENERATE, BOUND, 16};
    USES(with_gcm, CKM_AES_GCM, gcm);
    USES(with_gcm_counter, CKM_AES_GCM, gcm_counter);
    USES(with_gcm_bad, CKM_AES_GCM, gcm_bad);
    USES(with_ccm, CKM_AES_CCM, ccm);
    USES(with_ccm_counter, CKM_AES_CCM, ccm_counter);
    USES(with_ccm_bad, CKM_AES_CCM, ccm_bad);
    USES(with_gcm_whole, CKM_AES_GCM, gcm_whole);
    USES(with_ccm_whole, CKM_AES_CCM, ccm_whole);
    seals_and_opens(s, &with_gcm, &with_gcm_counter, &with_gcm_bad);
    seals_and_opens(s, &with_ccm, &with_ccm_counter, &with_ccm_bad);
    seals_whole(s, &with_gcm_whole);
    seals_whole(s, &with_ccm_whole);
}

static void derives(CK_SESSION_HANDLE s) {
    CK_HKDF_PARAMS parameters = {.bExtract = CK_TRUE, .bExpand = CK_TRUE, .prfHashMechanism = CKM_SHA256, .ulSaltType = CKF_HKDF_SALT_NULL};
    CK_MECHANISM hkdf = {CKM_HKDF_DERIVE, &parameters, sizeof parameters}, odd = {CKM_HKDF_DERIVE, &parameters, 3};
    CK_ATTRIBUTE template[] = {{CKA_VALUE_LEN, &sixteen, sizeof sixteen}, {CKA_VALUE, "x", 1}};
    CK_OBJECT_HANDLE base = able(s, CKM_GENERIC_SECRET_KEY_GEN, CKA_DERIVE, CKA_SIGN), key;
    IS(CKR_MECHANISM_INVALID, C_DeriveKey, s, &sha, base, template, 1, &key);
    IS(CKR_MECHANISM_PARAM_INVALID, C_DeriveKey, s, &odd, base, template, 1, &key);
    IS(CKR_KEY_HANDLE_INVALID, C_DeriveKey, s, &hkdf, NO_OBJECT, template, 1, &key);
    IS(CKR_KEY_TYPE_INCONSISTENT, C_DeriveKey, s, &hkdf, keys.ec_private, template, 1, &key);
    IS(CKR_ATTRIBUTE_READ_ONLY, C_DeriveKey, s, &hkdf, base, template, 2, &key);
    OK(C_DeriveKey, s, &hkdf, base, template, 1, &key);
}

static void encapsulates(CK_SESSION_HANDLE s) {
    CK_MECHANISM generate = {CKM_ML_KEM_KEY_PAIR_GEN, NULL, 0}, kem = {CKM_ML_KEM, NULL, 0}, odd = {CKM_RSA_PKCS_OAEP, &sixteen, 3};
    CK_ULONG set = CKP_ML_KEM_768, none = 9, size = 0;
    CK_BBOOL no = CK_FALSE;
    CK_ATTRIBUTE parameters = {CKA_PARAMETER_SET, &set, sizeof set}, other = {CKA_PARAMETER_SET, &none, sizeof none};
    CK_ATTRIBUTE open[] = {FLAG(CKA_EXTRACTABLE), {CKA_SENSITIVE, &no, sizeof no}, {CKA_VALUE, "x", 1}};
    CK_BYTE ciphertext[1088], here_value[32], there_value[32];
    CK_ATTRIBUTE read_here = {CKA_VALUE, here_value, sizeof here_value}, read_there = {CKA_VALUE, there_value, sizeof there_value};
    CK_OBJECT_HANDLE public_key, private_key, here, there;
    IS(CKR_PARAMETER_SET_NOT_SUPPORTED, C_GenerateKeyPair, s, &generate, &other, 1, NULL, 0, &public_key, &private_key);
    OK(C_GenerateKeyPair, s, &generate, &parameters, 1, NULL, 0, &public_key, &private_key);

    OK(C_EncapsulateKey, s, &kem, public_key, open, 2, NULL, &size, &here);
    HOLDS(size == sizeof ciphertext);
    size--;
    IS(CKR_BUFFER_TOO_SMALL, C_EncapsulateKey, s, &kem, public_key, open, 2, ciphertext, &size, &here);
    HOLDS(size == sizeof ciphertext);
    IS(CKR_MECHANISM_INVALID, C_EncapsulateKey, s, &sha, public_key, open, 2, ciphertext, &size, &here);
    IS(CKR_MECHANISM_PARAM_INVALID, C_EncapsulateKey, s, &odd, public_key, open, 2, ciphertext, &size, &here);
    IS(CKR_KEY_HANDLE_INVALID, C_EncapsulateKey, s, &kem, NO_OBJECT, open, 2, ciphertext, &size, &here);
    IS(CKR_KEY_TYPE_INCONSISTENT, C_EncapsulateKey, s, &kem, keys.ec_public, open, 2, ciphertext, &size, &here);
    IS(CKR_KEY_FUNCTION_NOT_PERMITTED, C_EncapsulateKey, s, &kem, private_key, open, 2, ciphertext, &size, &here);
    IS(CKR_ATTRIBUTE_READ_ONLY, C_EncapsulateKey, s, &kem, public_key, open, 3, ciphertext, &size, &here);
    OK(C_EncapsulateKey, s, &kem, public_key, open, 2, ciphertext, &size, &here);

    IS(CKR_MECHANISM_INVALID, C_DecapsulateKey, s, &sha, private_key, open, 2, ciphertext, size, &there);
    IS(CKR_MECHANISM_PARAM_INVALID, C_DecapsulateKey, s, &odd, private_key, open, 2, ciphertext, size, &there);
    IS(CKR_UNWRAPPING_KEY_HANDLE_INVALID, C_DecapsulateKey, s, &kem, NO_OBJECT, open, 2, ciphertext, size, &there);
    IS(CKR_UNWRAPPING_KEY_TYPE_INCONSISTENT, C_DecapsulateKey, s, &kem, keys.ec_private, open, 2, ciphertext, size, &there);
    IS(CKR_KEY_FUNCTION_NOT_PERMITTED, C_DecapsulateKey, s, &kem, public_key, open, 2, ciphertext, size, &there);
    IS(CKR_ATTRIBUTE_READ_ONLY, C_DecapsulateKey, s, &kem, private_key, open, 3, ciphertext, size, &there);
    IS(CKR_WRAPPED_KEY_LEN_RANGE, C_DecapsulateKey, s, &kem, private_key, open, 2, ciphertext, size - 1, &there);
    OK(C_DecapsulateKey, s, &kem, private_key, open, 2, ciphertext, size, &there);
    OK(C_GetAttributeValue, s, here, &read_here, 1);
    OK(C_GetAttributeValue, s, there, &read_there, 1);
    HOLDS(read_here.ulValueLen == 32 && memcmp(here_value, there_value, 32) == 0);
}

static CK_OBJECT_HANDLE made_with(CK_SESSION_HANDLE s, CK_MECHANISM_TYPE type, void *parameters, CK_ULONG size, CK_OBJECT_HANDLE base, CK_ATTRIBUTE *template, CK_ULONG count) {
    CK_MECHANISM mechanism = {type, parameters, size};
    CK_OBJECT_HANDLE key = 0;
    OK(C_DeriveKey, s, &mechanism, base, template, count, &key);
    return key;
}

static void has(CK_SESSION_HANDLE s, CK_OBJECT_HANDLE object, const CK_BYTE *value, CK_ULONG size) {
    CK_BYTE found[64];
    CK_ATTRIBUTE read = {CKA_VALUE, found, sizeof found};
    OK(C_GetAttributeValue, s, object, &read, 1);
    HOLDS(read.ulValueLen == size && memcmp(found, value, size) == 0);
}

#define MADE_WITH(type, parameters, base, template, count) made_with(s, type, &(parameters), sizeof(parameters), base, template, count)

/* The examples from the standard and from NIST, with readable keys. */
static void derives_what_is_known(CK_SESSION_HANDLE s) {
    static CK_BBOOL no = CK_FALSE;
    static CK_KEY_TYPE generic = CKK_GENERIC_SECRET;
    static CK_BYTE four[] = {0x01, 0x23, 0x45, 0x67}, more[] = {0x89, 0xab, 0xcd, 0xef}, eights[] = {0x88, 0x88, 0x88, 0x88},
                   twice[] = {0x01, 0x23, 0x45, 0x67, 0x01, 0x23, 0x45, 0x67},
                   ki[] = {0xdf, 0xf1, 0xe5, 0x0a, 0xc0, 0xb6, 0x9d, 0xc4, 0x0f, 0x10, 0x51, 0xd4, 0x6c, 0x2b, 0x06, 0x9c},
                   fixed[] = {0xc1, 0x6e, 0x6e, 0x02, 0xc5, 0xa3, 0xdc, 0xc8, 0xd7, 0x8b, 0x9a, 0xc1, 0x30, 0x68, 0x77, 0x76, 0x13, 0x10, 0x45, 0x5b,
                              0x4e, 0x41, 0x46, 0x99, 0x51, 0xd9, 0xe6, 0xc2, 0x24, 0x5a, 0x06, 0x4b, 0x33, 0xfd, 0x8c, 0x3b, 0x01, 0x20, 0x3a, 0x78,
                              0x24, 0x48, 0x5b, 0xf0, 0xa6, 0x40, 0x60, 0xc4, 0x64, 0x8b, 0x70, 0x7d, 0x26, 0x07, 0x93, 0x56, 0x99, 0x31, 0x6e, 0xa5},
                   ko[] = {0x8b, 0xe8, 0xf0, 0x86, 0x9b, 0x3c, 0x0b, 0xa9, 0x7b, 0x71, 0x86, 0x3d, 0x1b, 0x9f, 0x78, 0x13};
    CK_ATTRIBUTE create[] = {{CKA_CLASS, &secret_key, sizeof secret_key}, {CKA_KEY_TYPE, &generic, sizeof generic}, {CKA_VALUE, four, 4},
                             FLAG(CKA_DERIVE), FLAG(CKA_EXTRACTABLE), {CKA_SENSITIVE, &no, 1}};
    CK_ATTRIBUTE open[] = {FLAG(CKA_EXTRACTABLE), {CKA_SENSITIVE, &no, 1}, {CKA_VALUE_LEN, &sixteen, sizeof sixteen}};
    CK_KEY_DERIVATION_STRING_DATA string = {more, 4};
    CK_SP800_108_COUNTER_FORMAT counter = {CK_FALSE, 8};
    CK_PRF_DATA_PARAM fields[] = {{CK_SP800_108_ITERATION_VARIABLE, &counter, sizeof counter}, {CK_SP800_108_BYTE_ARRAY, fixed, sizeof fixed}};
    CK_SP800_108_KDF_PARAMS kdf = {CKM_AES_CMAC, 2, fields, 0, NULL}, empty = {CKM_AES_CMAC, 0, fields, 0, NULL};
    CK_OBJECT_HANDLE base = 0, aes = 0, key;
    OK(C_CreateObject, s, create, 6, &base);
    has(s, MADE_WITH(CKM_XOR_BASE_AND_DATA, string, base, open, 2), eights, 4);
    has(s, MADE_WITH(CKM_CONCATENATE_BASE_AND_KEY, base, base, open, 2), twice, 8);
    create[1] = (CK_ATTRIBUTE){CKA_KEY_TYPE, &aes_type, sizeof aes_type};
    create[2] = (CK_ATTRIBUTE){CKA_VALUE, ki, sizeof ki};
    OK(C_CreateObject, s, create, 6, &aes);
    has(s, MADE_WITH(CKM_SP800_108_COUNTER_KDF, kdf, aes, open, 3), ko, 16);
    IS(CKR_MECHANISM_PARAM_INVALID, C_DeriveKey, s, &(CK_MECHANISM){CKM_SP800_108_COUNTER_KDF, &empty, sizeof empty}, aes, open, 3, &key);
}

/* RFC 7914, section 11, with both the current and the older parameter structure. */
static void makes_keys_of_passwords(CK_SESSION_HANDLE s) {
    static CK_BBOOL no = CK_FALSE;
    static CK_BYTE expected[] = {0x55, 0xac, 0x04, 0x6e, 0x56, 0xe3, 0x08, 0x9f, 0xec, 0x16, 0x91, 0xc2, 0x25, 0x44, 0xb6, 0x05};
    CK_ULONG six = 6;
    CK_PKCS5_PBKD2_PARAMS2 now = {CKZ_SALT_SPECIFIED, "salt", 4, 1, CKP_PKCS5_PBKD2_HMAC_SHA256, NULL, 0, (CK_UTF8CHAR *)"passwd", 6};
    CK_PKCS5_PBKD2_PARAMS before = {CKZ_SALT_SPECIFIED, "salt", 4, 1, CKP_PKCS5_PBKD2_HMAC_SHA256, NULL, 0, (CK_UTF8CHAR *)"passwd", &six};
    CK_MECHANISM with_now = {CKM_PKCS5_PBKD2, &now, sizeof now}, with_before = {CKM_PKCS5_PBKD2, &before, sizeof before};
    CK_ATTRIBUTE template[] = {{CKA_VALUE_LEN, &sixteen, sizeof sixteen}, {CKA_KEY_TYPE, &aes_type, sizeof aes_type}, FLAG(CKA_EXTRACTABLE), {CKA_SENSITIVE, &no, 1}};
    CK_OBJECT_HANDLE key = 0;
    OK(C_GenerateKey, s, &with_now, template, 4, &key);
    has(s, key, expected, 16);
    OK(C_GenerateKey, s, &with_before, template, 4, &key);
    has(s, key, expected, 16);
    IS(CKR_TEMPLATE_INCOMPLETE, C_GenerateKey, s, &with_now, template, 1, &key);
    now.iterations = 50000000;
    IS(CKR_MECHANISM_PARAM_INVALID, C_GenerateKey, s, &with_now, template, 4, &key);
}

/* A key that is too long for plain RSA can still be wrapped under an RSA key. */
static void wraps_with_two_keys(CK_SESSION_HANDLE s) {
    CK_RSA_PKCS_OAEP_PARAMS oaep = {CKM_SHA256, CKG_MGF1_SHA256, CKZ_DATA_SPECIFIED, NULL, 0};
    CK_RSA_AES_KEY_WRAP_PARAMS both = {256, &oaep};
    CK_MECHANISM mechanism = {CKM_RSA_AES_KEY_WRAP, &both, sizeof both}, generate = {CKM_RSA_PKCS_KEY_PAIR_GEN, NULL, 0};
    CK_ULONG bits = 2048, size = 4000;
    CK_BBOOL no = CK_FALSE;
    CK_OBJECT_CLASS private_key = CKO_PRIVATE_KEY;
    CK_KEY_TYPE rsa = CKK_RSA;
    CK_BYTE wrapped[4000];
    CK_ATTRIBUTE public_template[] = {{CKA_MODULUS_BITS, &bits, sizeof bits}, FLAG(CKA_WRAP)}, private_template[] = {FLAG(CKA_UNWRAP), FLAG(CKA_EXTRACTABLE), {CKA_SENSITIVE, &no, 1}};
    CK_ATTRIBUTE template[] = {{CKA_CLASS, &private_key, sizeof private_key}, {CKA_KEY_TYPE, &rsa, sizeof rsa}};
    CK_OBJECT_HANDLE public_half = 0, private_half = 0, back;
    OK(C_GenerateKeyPair, s, &generate, public_template, 2, private_template, 3, &public_half, &private_half);
    OK(C_WrapKey, s, &mechanism, public_half, private_half, wrapped, &size);
    OK(C_UnwrapKey, s, &mechanism, private_half, wrapped, size, template, 2, &back);
    wrapped[size - 1] ^= 1;
    IS(CKR_WRAPPED_KEY_INVALID, C_UnwrapKey, s, &mechanism, private_half, wrapped, size, template, 2, &back);
    both.ulAESKeyBits = 100;
    IS(CKR_MECHANISM_PARAM_INVALID, C_WrapKey, s, &mechanism, public_half, private_half, wrapped, &size);
}

void test_transport(void) {
    CK_SESSION_HANDLE s = open_session();
    wraps_and_unwraps(s);
    authenticates(s);
    wraps_with_two_keys(s);
    derives(s);
    encapsulates(s);
    derives_what_is_known(s);
    makes_keys_of_passwords(s);
    OK(C_CloseSession, s);
}
